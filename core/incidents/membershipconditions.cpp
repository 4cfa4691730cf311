// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/membershipconditions.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/affectednode.h"
#include "core/model/health/nodedeparture.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

constexpr auto membershipSettleTime = 3s; // the two nodes are polled at different moments
constexpr auto quorumSettleTime = 5s; // the quorum server needs a moment to pick a side
constexpr auto fenceRaceDuration = 30s;

bool reportsBeingAlone(const Machine &node, const ClusterSnapshot &snapshot)
{
    const QuorumState *quorum = freshFact(node, node.quorum);
    return quorum && pairMemberCountOf(node, snapshot) == 1;
}

Departure departureLoggedBy(const Machine &peer, const NodeName &node)
{
    const CorosyncDepartures *log = freshFact(peer, peer.corosyncDepartures);
    const Members *members = freshFact(peer, peer.members);
    const Member *member = members ? firstWith(*members, &Member::name, node) : nullptr;
    if (!log || !member || !log->sentLeaveMessage.contains(quint32(member->id)))
        return Departure::Unknown;
    return log->sentLeaveMessage.value(quint32(member->id)) ? Departure::Clean : Departure::Unclean;
}

CauseEvidence missingMemberEvidence(const Machine &observer, const Machine &missing)
{
    return {Message::tr("%1 no longer sees %2 in the cluster",
                        {observer.name.text(), missing.name.text()}),
            observer.members.evidence, missing.name.text()};
}

bool isAnyResourceStillDown(const ClusterView &view)
{
    const auto isLeftDown = [](const GuestView &guest) {
        const bool isStarting = guest.service && guest.service->state == ServiceState::Starting;
        return guest.hosts.isEmpty() && shouldRun(guest) && !isStarting;
    };
    return std::ranges::any_of(view.guests, isLeftDown)
        || firstWith(view.health.problems, &Problem::kind, ProblemKind::ResourceStopped) != nullptr;
}

class LostNode
{
public:
    LostNode(const Problem &problem, const ClusterView &view, const ConditionContext &context)
        : m_view(view), m_snapshot(*view.snapshot), m_context(context),
          m_node(machineOf(m_snapshot, affectedNodeOf(problem))),
          m_peer(machineOf(m_snapshot, peerOf(m_snapshot, affectedNodeOf(problem)))),
          m_fenceReason(kindOf(m_snapshot).fenceReason(affectedNodeOf(problem), m_snapshot)),
          m_cannotBeFenced(problem.kind == ProblemKind::FencingFails),
          m_awaitsFence(m_cannotBeFenced || problem.kind == ProblemKind::Fencing),
          m_isOff(isConfirmedOff(m_node, m_snapshot)),
          m_isDenied(isDroppedByPeer(m_node, m_snapshot)),
          m_leftCleanly(
              context.sawAllNodesJoined() && !isOutsideCluster(m_node)
              && kindOf(m_snapshot)
                     .hasLeftCleanly(affectedNodeOf(problem), context.allJoinedAt, m_snapshot))
    {
    }

    QList<IncidentCondition> conditions() const
    {
        if (!hasLeftCluster(m_node, m_snapshot) && !m_awaitsFence)
            return {};
        IncidentCondition lost{.subject = m_node.name.text(),
                               .cause = cause(),
                               .departure = departure(),
                               .isNodeDown = !isMachineReachable(m_node)};
        if (isOutsideCluster(m_node))
            lost.severity = VerdictState::Warning;
        else if (isMachineReachable(m_node) && !reportsBeingAlone(m_node, m_snapshot)
                 && m_fenceReason.isEmpty())
            lost.delay = membershipSettleTime;
        lost.leavesGuestsDown = m_leftCleanly && isAnyResourceStillDown(m_view);
        if (m_leftCleanly && !m_awaitsFence && !lost.leavesGuestsDown)
            lost.severity = VerdictState::Warning;
        if (m_context.sawAllNodesJoined() && !isMachineReachable(m_node))
            lost.since = m_node.contact.since.value_or(QDateTime());
        lost.planned = !m_context.sawAllNodesJoined() && m_node.order && m_node.order->off;
        if (!m_cannotBeFenced)
            return {lost};
        return {fencingFailureCondition(lost), lost};
    }

private:
    Departure departure() const
    {
        if (m_awaitsFence)
            return Departure::Unclean;
        if (const Departure logged = departureLoggedBy(m_peer, m_node.name);
            logged != Departure::Unknown)
            return logged;
        if (m_leftCleanly || isOutsideCluster(m_node) || !m_context.sawAllNodesJoined()
            || m_context.leftCleanly.contains(m_node.name.text()))
            return Departure::Clean;
        // A quick fence can fall between two polls. With a watchdog, an idle node is never fenced.
        return m_isDenied && !isMachineReachable(m_node) && kindOf(m_snapshot).fencesByBmc()
            ? Departure::Unclean
            : Departure::Unknown;
    }

    IncidentCondition fencingFailureCondition(IncidentCondition condition) const
    {
        const Consequence fencing
            = kindOf(m_snapshot).fencing(m_node.name, false, m_peer.name, m_snapshot);
        condition.type = IncidentType::FencingFailure;
        condition.severity = VerdictState::Bad;
        condition.cause.text = Message::tr("%1. %2 could not fence it",
                                           {MessageList{condition.cause.text}, m_peer.name.text()});
        if (fencing.state > VerdictState::Ok)
            condition.cause.evidence << CauseEvidence{
                sentenceOf(fencing), fencing.evidence.value(0), m_node.name.text()};
        return condition;
    }

    QList<CauseEvidence> bmcEvidence() const
    {
        const QList<Argument> name{m_node.name.text()};
        for (const Observed<BmcState> &view : m_node.bmc) {
            if (m_isOff && view.known() && view.value->power == PowerState::Off)
                return {{Message::tr("%1: BMC reports power off", name), view.evidence}};
        }
        if (isBmcLost())
            return {{Message::tr("the BMC of %1 stopped responding", name),
                     m_node.bmc.value(Observer(m_peer.name)).evidence}};
        return {};
    }

    bool isBmcLost() const
    {
        const auto stopped
            = [](const Observed<BmcState> &view) { return view.value && view.error; };
        return std::ranges::any_of(m_node.bmc, stopped)
            && powerProof(m_node.name, m_snapshot) == PowerProof::NotReported;
    }

    LikelyCause cause() const
    {
        const QList<Argument> names{m_node.name.text(), otherNodesText(m_node.name, m_snapshot)};
        QList<CauseEvidence> evidence = bmcEvidence();
        if (m_isDenied && !m_peer.name.isEmpty())
            evidence << missingMemberEvidence(m_peer, m_node);
        if (!m_fenceReason.isEmpty())
            return {m_fenceReason, evidence, CauseDetail::Stated};
        if (isOutsideCluster(m_node))
            return {stoppedServicesCause(m_node.name.text()), evidence,
                    CauseDetail::UnlessRebooted};
        // The cause is kept generic, so that it never replaces the cause of a crash whose fencing
        // history was cleared.
        if (m_leftCleanly)
            return {stoppedServicesCause(m_node.name.text()), evidence, CauseDetail::Generic};
        if (reportsBeingAlone(m_node, m_snapshot) || m_context.wereSeparated)
            return {Message::tr("%1 and %2 lost contact while both were running", names), evidence,
                    CauseDetail::UnlessRebooted};
        // Fencing powers a node off too.
        const bool mayBeFenced
            = m_isDenied && kindOf(m_snapshot).fencesByBmc() && !m_cannotBeFenced;
        if (m_isOff && !mayBeFenced)
            return {Message::tr("%1 lost power or was powered off", names), evidence,
                    CauseDetail::Specific};
        if (!isMachineReachable(m_node) && isBmcLost())
            return {Message::tr("%1 and its BMC both stopped responding, probably because of a "
                                "power failure",
                                names),
                    evidence, CauseDetail::Specific};
        return {Message::tr("%2 lost contact with %1", names), evidence};
    }

    const ClusterView &m_view;
    const ClusterSnapshot &m_snapshot;
    const ConditionContext &m_context;
    const Machine &m_node;
    const Machine &m_peer;
    const Message m_fenceReason;
    const bool m_cannotBeFenced;
    const bool m_awaitsFence; // a poll can show this before the new membership
    const bool m_isOff;
    const bool m_isDenied;
    const bool m_leftCleanly; // set even if no poll of the node shows its services stopped
};

std::optional<IncidentCondition> quorumCondition(const Machine &node,
                                                 const ClusterSnapshot &snapshot)
{
    const QuorumState *quorum = freshFact(node, node.quorum);
    const Machine &peer = machineOf(snapshot, peerOf(snapshot, node.name));
    if (!quorum || quorum->quorate || reportsQuorum(peer) || isRejoining(node, snapshot))
        return std::nullopt;
    const QList<Argument> names{peer.name.text(), node.name.text()};
    IncidentCondition condition{.type = IncidentType::QuorumLost, .delay = quorumSettleTime};
    if (peer.name.isEmpty() || (isMachineReachable(peer) && !isOutsideCluster(peer))) {
        condition.cause.text = Message::tr("The nodes lost contact, and neither has enough votes");
    } else {
        condition.subject = peer.name.text();
        condition.cause.text = expectsQuorumServer(snapshot)
            ? Message::tr("%1 was lost while %2 had no vote from the quorum server", names)
            : Message::tr("%1 was lost, and %2 has too few votes alone", names);
    }
    condition.cause.evidence << CauseEvidence{
        Message::tr("%1 has no quorum (votes: %2, required: %3)",
                    {node.name.text(), qint64(quorum->totalVotes), qint64(quorum->quorum)}),
        node.quorum.evidence, u"quor"_s};
    return condition;
}

QList<CauseEvidence> separationEvidence(const ClusterSnapshot &snapshot)
{
    QList<CauseEvidence> evidence;
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        if (isDroppedByPeer(node, snapshot))
            evidence << missingMemberEvidence(machineOf(snapshot, peerOf(snapshot, name)), node);
    }
    return evidence;
}

bool areAllNodesOutOfCluster(const ClusterSnapshot &snapshot)
{
    return std::ranges::all_of(nodesOf(snapshot), [&snapshot](const NodeName &name) {
        return isOutsideCluster(machineOf(snapshot, name));
    });
}
} // namespace

Message stoppedServicesCause(const QString &node)
{
    return Message::tr("The cluster services on %1 stopped", {node});
}

QList<IncidentCondition> membershipConditions(const Problem &problem, const ClusterView &view,
                                              const ConditionContext &context)
{
    const ClusterSnapshot &snapshot = *view.snapshot;
    if (isNodeProblem(problem.kind)) {
        if (!context.sawAllNodesJoined() || !areAllNodesOutOfCluster(snapshot))
            return LostNode(problem, view, context).conditions();
        return {{.type = IncidentType::QuorumLost,
                 .delay = quorumSettleTime,
                 .cause = {Message::tr("The cluster services stopped on all nodes")}}};
    }
    if (problem.kind == ProblemKind::QuorumLost) {
        if (auto quorum = quorumCondition(machineOf(snapshot, affectedNodeOf(problem)), snapshot)) {
            quorum->severity = problem.state;
            return {*quorum};
        }
    }
    if (problem.kind == ProblemKind::NodesSeparated)
        return {{.type = IncidentType::FencingFailure,
                 .delay = fenceRaceDuration,
                 .cause = {Message::tr("The nodes lost contact, and neither fenced the other"),
                           separationEvidence(snapshot)}}};
    if (problem.kind == ProblemKind::FenceLoop)
        return {{.type = IncidentType::FenceLoop,
                 .cause = {Message::tr("The cluster link is down, so each node fences the other "
                                       "after it restarts"),
                           separationEvidence(snapshot)}}};
    return {};
}

} // namespace Core
