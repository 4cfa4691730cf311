// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/nodeproblems.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/newsystem.h"
#include "core/model/facts/powerproof.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/lostnodeadvice.h"
#include "core/model/health/nodedeparture.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/takeover.h"

#include <algorithm>

namespace Core
{
namespace
{
using namespace std::chrono_literals;

// The phases of a failover (rule 10), counted from the node's last sign of life.
constexpr std::chrono::milliseconds defaultToken = 10s; // if the configuration has none
constexpr auto fenceAgentTime = 20s; // time for fence_ipmilan to confirm the power-off
constexpr auto guestStartTime = 10s; // time for the HA manager to start the guest's process
constexpr auto longestFencing = 180s;
constexpr auto membershipLagAfterToken = 15s;
constexpr auto expectedPowerOnTime = 30s;
constexpr auto restartIsLateAfter = 30s;

// Guests that should run, and run nowhere.
struct MissingGuests {
    int count = 0;
    Argument names;
    QStringList subjects;
};

// Assesses one node from the reports of its peer and its BMC.
class NodeAssessment
{
public:
    NodeAssessment(const NodeName &name, const ClusterSnapshot &snapshot,
                   const QList<GuestView> &guests, QDateTime now)
        : m_snapshot(snapshot), m_guests(guests), m_now(std::move(now)),
          m_node(machineOf(snapshot, name)), m_peer(machineOf(snapshot, peerOf(snapshot, name)))
    {
    }

    std::optional<Problem> problem() const;

private:
    std::chrono::milliseconds totemTokenTimeout() const;
    bool hasTimeElapsed(const QDateTime &start, std::chrono::milliseconds time) const;
    template <typename Test> MissingGuests findMissingGuests(Test isSelectedGuest) const;
    MissingGuests strandedGuests() const;
    Problem makeProblem(ProblemKind kind) const;
    Problem withOutage(Problem problem, const MissingGuests &down) const;
    Message expectedRestartText(std::chrono::milliseconds delay) const;

    bool cannotFence() const;
    bool waitsForQuorumToFence() const;
    Problem fencingFailedProblem() const;
    Problem fencing() const;
    std::optional<Problem> watchdogWaitProblem() const;
    Problem afterFencingProblem() const;
    Problem poweredOffProblem() const;
    Problem restartingProblem() const;
    std::optional<Problem> unresponsiveProblem() const;
    std::optional<Problem> problemReportedByPeer() const;
    Problem nodeLostProblem() const;
    Problem unreachableProblem() const;

    const ClusterSnapshot &m_snapshot;
    const QList<GuestView> &m_guests;
    const QDateTime m_now;
    const Machine &m_node;
    const Machine &m_peer;
    const QList<Argument> m_names{otherNodesText(m_node.name, m_snapshot), m_node.name.text()};
};

std::chrono::milliseconds NodeAssessment::totemTokenTimeout() const
{
    if (m_snapshot.configuration && m_snapshot.configuration->totemToken)
        return *m_snapshot.configuration->totemToken;
    const ClusterKind &kind = kindOf(m_snapshot);
    const std::optional<FailoverTimes> times = kind.times(m_node.name, m_snapshot);
    return times && kind.fencesByBmc() ? times->noticed.most : defaultToken;
}

bool NodeAssessment::hasTimeElapsed(const QDateTime &start, std::chrono::milliseconds time) const
{
    return start.msecsTo(m_now) > time.count(); // 0 if either is invalid
}

template <typename Test> MissingGuests NodeAssessment::findMissingGuests(Test isSelectedGuest) const
{
    QStringList names;
    for (const GuestView &guest : m_guests) {
        if (guest.hosts.isEmpty() && shouldRun(guest) && isSelectedGuest(guest))
            names << shortGuestName(guest.id, guest.name);
    }
    return {int(names.size()), shortList(names), names};
}

MissingGuests NodeAssessment::strandedGuests() const
{
    return findMissingGuests([this](const GuestView &guest) {
        const bool frozen = guest.service && guest.service->frozen; // fencing does not start it
        return guest.highlyAvailable && !frozen
            && (guest.service ? guest.service->owner == m_node.name : guest.home == m_node.name);
    });
}

Problem NodeAssessment::makeProblem(ProblemKind kind) const
{
    Problem problem{.kind = kind, .subject = m_node.name.text(), .node = m_node.name};
    if (freshFact(m_peer, m_peer.members))
        problem.evidence << m_peer.members.evidence;
    if (!isMachineReachable(m_node) && m_node.contact.since)
        problem.since = Since{*m_node.contact.since};
    return problem;
}

Problem NodeAssessment::withOutage(Problem problem, const MissingGuests &down) const
{
    problem.state = VerdictState::Bad;
    problem.consequence = problem.summary;
    if (down.count == 0)
        return problem;
    problem.verdict = VerdictKind::Service;
    problem.outage.underHa = down.subjects;
    return problem;
}

Message NodeAssessment::expectedRestartText(std::chrono::milliseconds delay) const
{
    if (!m_node.contact.since)
        return {};
    const QList<ReplicationView> copies = replicationOf(m_snapshot);
    const Takeover takeover(m_snapshot, copies);
    const MissingGuests down = strandedGuests();
    const MissingGuests stuck = findMissingGuests([&](const GuestView &guest) {
        return down.subjects.contains(shortGuestName(guest.id, guest.name))
            && kindOf(m_snapshot).storage({guest, m_peer.name, false, takeover, m_snapshot}).fate
            == Fate::StaysDown;
    });
    const QDateTime expected = m_node.contact.since->addMSecs(delay.count());
    const Message restart = hasTimeElapsed(expected, restartIsLateAfter)
        ? Message::tr("The restart on %1 is taking longer than predicted", {m_peer.name.text()})
        : Message::tr("Restart on %1 expected at about %2", {m_peer.name.text(), expected});
    if (stuck.count == 0)
        return restart;
    const Message staysDown
        = Message::tr("%1 has no usable copy of %2. Bring %3 back, and keep its disks",
                      {m_peer.name.text(), stuck.names, m_node.name.text()});
    return stuck.count == down.count
        ? staysDown
        : Message::tr("%1. Other guests: %2", {MessageList{staysDown}, MessageList{restart}});
}

bool NodeAssessment::cannotFence() const
{
    const ClusterKind &kind = kindOf(m_snapshot);
    const Consequence fencing = kind.fencing(m_node.name, false, m_peer.name, m_snapshot);
    // fenced retries silently, whereas Pacemaker reports each attempt that fails.
    if (fencing.state == VerdictState::Warning || !kind.hasFenceDomain())
        return fencing.state == VerdictState::Warning;
    // This computer may have lost the node long before the cluster did.
    QDateTime lostAt = m_node.contact.since.value_or(QDateTime());
    const FenceDomain *domain = freshFact(m_peer, m_peer.fenceDomain);
    if (domain && domain->lastDeparture && lostAt.isValid())
        lostAt = std::max(lostAt, domain->lastDeparture->at.addMSecs(-totemTokenTimeout().count()));
    return m_node.bmc.value(Observer(m_peer.name)).error
        || hasTimeElapsed(lostAt, totemTokenTimeout() + longestFencing);
}

// Pacemaker lists the node as unclean, but does not fence it without quorum.
bool NodeAssessment::waitsForQuorumToFence() const
{
    const PacemakerStatus *status = freshFact(m_peer, m_peer.pacemaker);
    return status && status->quorate == false && status->options.withoutQuorum != u"ignore";
}

Problem NodeAssessment::fencingFailedProblem() const
{
    const MissingGuests down = strandedGuests();
    const QList<Argument> arguments = m_names + QList<Argument>{down.names};
    const char *text = usesResourceTerms(m_snapshot)
        ? QT_TRANSLATE_N_NOOP(
            "Core", "%1 cannot fence %2: %n resource(s) down (%3) until %2 is confirmed off")
        : QT_TRANSLATE_N_NOOP(
            "Core", "%1 cannot fence %2: %n guest(s) down (%3) until %2 is confirmed off");
    Problem problem = makeProblem(ProblemKind::FencingFails);
    problem.summary = down.count > 0
        ? message(text, arguments, down.count)
        : Message::tr("%1 cannot fence %2: HA is blocked until %2 is confirmed off", arguments);
    problem.nextStep = isConfirmedOff(m_node, m_snapshot)
        ? Message::tr("The BMC reports that %2 is powered off. Confirm that it is off", arguments)
        : Message::tr("Make sure that %2 is powered off, then confirm that it is off", arguments);
    problem.remedy = VerbKind::AckFence;
    return withOutage(problem, down);
}

Problem NodeAssessment::fencing() const
{
    const MissingGuests down = strandedGuests();
    const QList<Argument> arguments = m_names + QList<Argument>{down.names};
    Problem problem = makeProblem(ProblemKind::Fencing);
    const char *text = usesResourceTerms(m_snapshot)
        ? QT_TRANSLATE_N_NOOP("Core", "%2 unreachable, %1 is fencing it; %n resource(s) down (%3)")
        : QT_TRANSLATE_N_NOOP("Core", "%2 unreachable, %1 is fencing it; %n guest(s) down (%3)");
    problem.nextStep = hintForLostNode(m_node, m_snapshot);
    if (isMachineReachable(m_node)) {
        problem.summary = kindOf(m_snapshot).fenceReason(m_node.name, m_snapshot);
    } else if (down.count == 0) {
        problem.summary = Message::tr("%2 unreachable, %1 is fencing it", arguments);
    } else {
        problem.summary = message(text, arguments, down.count);
        problem.nextStep
            = expectedRestartText(totemTokenTimeout() + fenceAgentTime + guestStartTime);
    }
    return withOutage(problem, down);
}

// With watchdog fencing, time alone proves that the node is off, so the restart can be predicted.
std::optional<Problem> NodeAssessment::watchdogWaitProblem() const
{
    const PveHaStatus *ha = freshFact(m_peer, m_peer.pveHa);
    if (!ha || !isDroppedByPeer(m_node, m_snapshot))
        return std::nullopt;
    const MissingGuests down = strandedGuests();
    const bool canRestart = ha->stoppedUnits.isEmpty();
    const bool isWholeClusterAction
        = !canRestart && commandedState(m_node, m_snapshot) != CommandedState::None;
    if (down.count == 0 || isWholeClusterAction)
        return std::nullopt;
    Problem problem = makeProblem(ProblemKind::Fencing);
    problem.summary
        = message(QT_TRANSLATE_N_NOOP(
                      "Core", "%1 unreachable; %n guest(s) down (%2) until its watchdog expires"),
                  {m_node.name.text(), down.names}, down.count);
    const std::optional<FailoverTimes> times = kindOf(m_snapshot).times(m_node.name, m_snapshot);
    if (!canRestart)
        problem.nextStep = Message::tr("They restart only once the HA services run on %1. Start "
                                       "those, or wait for the end of its boot",
                                       {m_peer.name.text()});
    else if (times)
        problem.nextStep = expectedRestartText(times->noticed.most + times->fenced.most);
    return withOutage(problem, down);
}

// The node was fenced or has left. Its guests are starting or have started on the other node.
Problem NodeAssessment::afterFencingProblem() const
{
    const MissingGuests down = findMissingGuests([](const GuestView &guest) {
        return guest.service
            && (guest.service->state == ServiceState::Starting
                || guest.service->state == ServiceState::Recovering
                || guest.service->state == ServiceState::Recoverable);
    });
    const QList<Argument> arguments = m_names + QList<Argument>{down.names};
    Problem problem = nodeLostProblem();
    if (down.count > 0) {
        problem.kind = ProblemKind::GuestsStarting;
        problem.needs = down.subjects;
        problem.summary = message(
            usesResourceTerms(m_snapshot)
                ? QT_TRANSLATE_N_NOOP("Core", "%2 is offline; %n resource(s) starting on %1 (%3)")
                : QT_TRANSLATE_N_NOOP("Core", "%2 is offline; %n guest(s) starting on %1 (%3)"),
            arguments, down.count);
        return withOutage(problem, down);
    }
    problem.summary = Message::tr("No redundancy: %2 is offline, running on %1 only", arguments);
    problem.remedy = remedyForLostNode(m_node, m_peer, m_snapshot);
    if (!isConfirmedOff(m_node, m_snapshot))
        return problem;
    problem.nextStep = m_node.order && hasTimeElapsed(m_node.order->at, expectedPowerOnTime)
        ? Message::tr("%1 did not power on. Check its power supply", {m_node.name.text()})
        : Message::tr("The node is powered off. Find the cause, then power it on");
    return problem;
}

Problem NodeAssessment::poweredOffProblem() const
{
    Problem problem = nodeLostProblem();
    problem.kind = ProblemKind::SwitchedOff;
    problem.title = problemTitle(problem.kind, {problem.name});
    problem.summary = Message::tr(
        "No redundancy: %1 was powered off from this computer at %2, running on %3 only",
        {m_node.name.text(), m_node.order.value_or(PowerRequest()).at, m_peer.name.text()});
    problem.nextStep = {};
    if (!m_node.bmc.isEmpty())
        problem.remedy = VerbKind::PowerOn;
    else if (m_node.bmcEndpoint.host.isEmpty())
        problem.nextStep = Message::tr("The node has no BMC. Power it on by hand");
    else
        problem.nextStep = Message::tr("Check the BMC password, or power the node on by hand");
    return problem;
}

// A verified reset proves that the guests are down, long before the cluster notices.
Problem NodeAssessment::restartingProblem() const
{
    if (hasLeftCluster(m_node, m_snapshot)) {
        Problem problem = nodeLostProblem();
        problem.nextStep = Message::tr("Wait until %1 has restarted", {m_node.name.text()});
        return problem;
    }
    Problem problem = unreachableProblem();
    problem.kind = ProblemKind::NodeSilent;
    const PowerRequest order = m_node.order.value_or(PowerRequest());
    const MissingGuests down = strandedGuests();
    if (!order.seen || down.count == 0
        || hasTimeElapsed(order.at, totemTokenTimeout() + membershipLagAfterToken))
        return problem;
    problem = withOutage(problem, down);
    problem.state = VerdictState::Warning;
    return problem;
}

std::optional<Problem> NodeAssessment::unresponsiveProblem() const
{
    const Contact &contact = m_node.contact;
    const bool wasEverConnected
        = contact.state == ContactState::Silent || contact.state == ContactState::Lost;
    // After the token timeout, a node that is still a member is only cut off from this computer.
    if (!wasEverConnected || !contact.since
        || hasTimeElapsed(*contact.since, totemTokenTimeout() + membershipLagAfterToken))
        return std::nullopt;
    const QList<Argument> arguments{m_peer.name.text(),
                                    contact.since->addMSecs(totemTokenTimeout().count())};
    Problem problem = unreachableProblem();
    problem.kind = ProblemKind::NodeSilent;
    problem.state = VerdictState::Warning;
    problem.summary = Message::tr("%1 unreachable since %2", {m_node.name.text(), *contact.since});
    if (!isConfirmedOff(m_node, m_snapshot)) {
        problem.nextStep = Message::tr(
            "If it has failed, %1 will detect this at about %2 and try to fence it", arguments);
        return problem;
    }
    problem.nextStep = Message::tr(
        "Its BMC reports power off. %1 will detect the failure at about %2 and try to fence it",
        arguments);
    // The HA manager still lists its guests as started, but a machine without power runs nothing.
    const MissingGuests down = strandedGuests();
    if (down.count == 0)
        return problem;
    const Message names = Message::tr("Down: %1", {down.names});
    problem.summary = Message::tr("%1. %2", {MessageList{problem.summary}, MessageList{names}});
    return withOutage(problem, down);
}

std::optional<Problem> NodeAssessment::problemReportedByPeer() const
{
    if (std::optional<Problem> waiting = watchdogWaitProblem())
        return waiting;
    if (kindOf(m_snapshot).awaitsFencing(m_node.name, m_peer.name, m_snapshot)) {
        if (!waitsForQuorumToFence())
            return cannotFence() ? fencingFailedProblem() : fencing();
        Problem problem = nodeLostProblem();
        problem.consequence
            = Message::tr("%1 has no quorum, and so does not fence it", m_names.first(1));
        return problem;
    }
    const CommandedState commanded = commandedState(m_node, m_snapshot);
    // A node that is a member long after its shutdown has been powered on by hand.
    const bool isBack = commanded == CommandedState::Off && !hasLeftCluster(m_node, m_snapshot)
        && hasTimeElapsed(m_node.order->at, totemTokenTimeout() + membershipLagAfterToken);
    if (commanded != CommandedState::None && !isBack)
        return commanded == CommandedState::Off ? poweredOffProblem() : restartingProblem();
    return isDroppedByPeer(m_node, m_snapshot) ? afterFencingProblem() : unresponsiveProblem();
}

Problem NodeAssessment::nodeLostProblem() const
{
    Problem problem = makeProblem(ProblemKind::NodeLost);
    problem.consequence = Message::tr("if %1 also fails, all services stop", m_names.first(1));
    problem.nextStep = hintForLostNode(m_node, m_snapshot);
    return problem;
}

Problem NodeAssessment::unreachableProblem() const
{
    Problem problem = makeProblem(ProblemKind::NodeUnreachable);
    problem.consequence = m_node.contact.error
        ? m_node.contact.error->what
        : Message::tr("its guests and its copy of the data cannot be checked");
    problem.nextStep = hintForUnreachableNode(m_node, m_peer, m_snapshot);
    return problem;
}

std::optional<Problem> NodeAssessment::problem() const
{
    if (!isMachineReachable(m_node)) {
        if (std::optional<Problem> seen
            = isMachineReachable(m_peer) ? problemReportedByPeer() : std::nullopt)
            return seen;
        return hasLeftCluster(m_node, m_snapshot) ? nodeLostProblem() : unreachableProblem();
    }
    if (!kindOf(m_snapshot).fenceReason(m_node.name, m_snapshot).isEmpty())
        return fencing();
    Problem problem = nodeLostProblem();
    if (hasLeftCluster(m_node, m_snapshot) || hasNewSystem(m_node, m_snapshot)) {
        problem.remedy = remedyForLostNode(m_node, m_peer, m_snapshot);
        return problem;
    }
    if (!isOutsideCluster(m_node))
        return std::nullopt;
    problem.verdict = VerdictKind::None; // no cluster runs, so there is nothing to predict
    problem.consequence = Message::tr("its cluster services are not running");
    problem.evidence = {m_node.quorum.evidence};
    return problem;
}
} // namespace

Problems nodeProblems(const ClusterSnapshot &snapshot, const QList<GuestView> &guests,
                      const QDateTime &now)
{
    Problems problems;
    for (const NodeName &name : nodesOf(snapshot)) {
        if (const std::optional<Problem> problem
            = NodeAssessment(name, snapshot, guests, now).problem())
            problems << *problem;
    }
    return problems;
}
} // namespace Core
