// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/guestproblems.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/drbd9problems.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/resourceterms.h"
#include "core/model/health/savedcopies.h"
#include "core/model/health/secondinstance.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
QString guestLabel(const GuestView &guest)
{
    return longGuestName(guest.id, guest.name);
}

// Why the guest does not run, or what the HA manager is doing about it.
Message guestServiceReason(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    if (isQuorumNode(guest.home, snapshot))
        return Message::tr("it is on the quorum server %1, whose guests are not monitored",
                           {guest.home.text()});
    if (!guest.service && !guest.downWithNode.isEmpty())
        return Message::tr("it was running on %1, which is powered off",
                           {guest.downWithNode.text()});
    if (!guest.service && guest.startsAtBoot && guest.state == GuestState::Stopped)
        return Message::tr("it is set to start at boot and should be running");
    if (!guest.service)
        return guest.state == GuestState::Stopped
            ? Message::tr("no running process was found on any node")
            : Message::tr("no running process was found on the reachable nodes");
    return Message::tr("%1 reports %2", {kindOf(snapshot).words().haManager, word(*guest.service)});
}

Problem makeGuestProblem(ProblemKind kind, const GuestView &guest, VerdictState state,
                         const char *title, Message consequence)
{
    Problem problem{.kind = kind,
                    .subject = shortGuestName(guest.id, guest.name),
                    .verdict = VerdictKind::Service,
                    .state = state,
                    .title = message(title, {guestLabel(guest)}),
                    .consequence = std::move(consequence),
                    .evidence = guest.evidence,
                    .node = guest.hosts.value(0, guest.downWithNode),
                    .guest = guest.id};
    if (problem.node.isEmpty())
        problem.node = guest.service ? guest.service->owner.value_or(guest.home) : guest.home;
    return problem;
}

// Guests with the same problem. The verdict counts and names all of them, not only the first.
class GuestGroup
{
public:
    explicit GuestGroup(const char *several) : m_several(several) { }

    void add(const GuestView &guest, const Problem &problem)
    {
        m_problems << problem;
        m_labels << guestLabel(guest);
    }

    Problems problems() const
    {
        if (m_problems.size() < 2)
            return m_problems;
        Verdict wording{.headline = message(m_several, {}, int(m_problems.size())),
                        .reason = message("%1", {shortList(m_labels)})};
        for (const Problem &problem : m_problems)
            wording.evidence << problem.evidence;
        Problems all = m_problems;
        for (Problem &problem : all)
            problem.wording = wording;
        return all;
    }

private:
    const char *m_several;
    Problems m_problems;
    QStringList m_labels;
};

Problem runsTwiceProblem(const GuestView &guest)
{
    Problem problem = makeGuestProblem(
        ProblemKind::RunsTwice, guest, VerdictState::Bad,
        QT_TRANSLATE_NOOP("Core", "Guest %1 running on both nodes"),
        Message::tr("two instances are running and no migration is in progress"));
    problem.summary
        = Message::tr("Guest %1 is running on both %2 and %3: both instances write to its disk",
                      {problem.subject, guest.hosts[0].text(), guest.hosts[1].text()});
    problem.nextStep = Message::tr("Stop the guest on one node immediately");
    problem.node = {};
    return problem;
}

// A pause counts as intentional if the guest is not required to run. A disk error never does.
bool isHaltedUnintentionally(const GuestView &guest)
{
    return guest.state == GuestState::IoError
        || (guest.state == GuestState::Paused && shouldRun(guest));
}

Problem haltedGuestProblem(const GuestView &guest)
{
    return makeGuestProblem(ProblemKind::GuestPaused, guest, VerdictState::Bad,
                            QT_TRANSLATE_NOOP("Core", "Guest %1 is paused"),
                            guest.state == GuestState::IoError
                                ? Message::tr("its disk reported an error")
                                : Message::tr("it is not responding"));
}

// A guest outside HA whose state is unknown may have been running, so it counts too.
// So does one that a repair has stopped.
bool isMissing(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const bool intentIsKnown = guest.highlyAvailable || guest.state != GuestState::Unknown;
    return guest.hosts.isEmpty()
        && (!intentIsKnown || shouldRun(guest) || waitsForSavedCopy(guest.id, snapshot));
}

bool hasFailed(const GuestView &guest)
{
    return guest.service && guest.service->state == ServiceState::Failed && shouldRun(guest);
}

Problem stoppedGuestProblem(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const bool failed = hasFailed(guest);
    Problem problem = makeGuestProblem(
        failed ? ProblemKind::GuestFailed : ProblemKind::GuestDown, guest,
        guest.offByCommand && !failed ? VerdictState::Warning : VerdictState::Bad,
        usesResourceTerms(snapshot) ? QT_TRANSLATE_NOOP("Core", "Resource %1 is not running")
                                    : QT_TRANSLATE_NOOP("Core", "Guest %1 is not running"),
        guestServiceReason(guest, snapshot));
    problem.nextStep = failed ? Message::tr("Fix the cause, then reset its HA state")
                              : Message::tr("Find the cause in its log, then start it");
    if (waitsForSavedCopy(guest.id, snapshot)) {
        problem.cause = Message::tr("it stays stopped until its saved copy is restored or dropped");
        problem.nextStep = Message::tr("Decide on its saved copy, on the Replication page");
    } else if (failed) {
        problem.remedy = Remedy::ResetService;
    } else if (!guest.highlyAvailable) {
        problem.remedy = Remedy::StartGuest;
    }
    return problem;
}

// The banner names all failed guests together.
Problems withFailureSummary(Problems problems, const ClusterSnapshot &snapshot)
{
    QStringList names;
    for (const Problem &problem : std::as_const(problems)) {
        if (problem.kind == ProblemKind::GuestFailed)
            names << problem.subject;
    }
    const char *text = usesResourceTerms(snapshot)
        ? QT_TRANSLATE_N_NOOP("Core",
                              "Pacemaker failed to recover %n resource(s) (%1): down until "
                              "the failures are cleaned up")
        : QT_TRANSLATE_N_NOOP(
            "Core", "HA failed to recover %n guest(s) (%1): down until the HA state is reset");
    const Message summary = message(text, {shortList(names)}, int(names.size()));
    for (Problem &problem : problems) {
        if (problem.kind == ProblemKind::GuestFailed)
            problem.summary = summary;
    }
    return problems;
}

Problem unknownGuestProblem(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const NodeName owner = guest.service ? guest.service->owner.value_or(NodeName()) : NodeName();
    Problem problem = makeGuestProblem(
        ProblemKind::GuestUnknown, guest, VerdictState::Unknown,
        usesResourceTerms(snapshot) ? QT_TRANSLATE_NOOP("Core", "Resource %1: state unknown")
                                    : QT_TRANSLATE_NOOP("Core", "Guest %1: state unknown"),
        guest.ownerLost ? Message::tr("its node %1 is unreachable", {owner.text()})
                        : guestServiceReason(guest, snapshot));
    problem.node = {}; // any node that does not report may be running it
    return problem;
}

// The guest has a process, but no source reports whether that process is executing.
Problem unknownRunStateProblem(const GuestView &guest)
{
    return makeGuestProblem(
        ProblemKind::GuestUnknown, guest, VerdictState::Unknown,
        QT_TRANSLATE_NOOP("Core", "Guest %1 may be paused"),
        Message::tr(
            "pvestatd on %1 has stopped reporting, possibly because a storage is not responding",
            {guest.hosts.constFirst().text()}));
}

Problem frozenGuestProblem(const GuestView &guest)
{
    Problem problem = makeGuestProblem(ProblemKind::GuestFrozen, guest, VerdictState::Warning,
                                       QT_TRANSLATE_NOOP("Core", "Guest %1 is frozen"),
                                       Message::tr("it will not be recovered if its node fails"));
    problem.remedy = Remedy::Unfreeze;
    return problem;
}

Problem unknownServiceProblem(const Message &reason, const QList<EvidenceRef> &evidence = {})
{
    const Verdict wording = unknownStateVerdict(reason, evidence);
    Problem problem
        = problemFromVerdict(ProblemKind::ServiceUnknown, {}, VerdictKind::Service, wording);
    problem.title = Message::tr("State of the guests unknown");
    problem.wording = wording;
    return problem;
}

template <typename Test> bool anyReachableNode(const ClusterSnapshot &snapshot, Test test)
{
    return std::ranges::any_of(snapshot.machines, [&test](const Machine &machine) {
        return machine.kind == MachineKind::Node && isMachineReachable(machine) && test(machine);
    });
}

Problems problemsOfEachGuest(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    const bool resources = usesResourceTerms(snapshot);
    GuestGroup halted(QT_TRANSLATE_N_NOOP("Core", "%n guest(s) are paused"));
    GuestGroup unwatched(QT_TRANSLATE_N_NOOP("Core", "%n guest(s) may be paused"));
    GuestGroup stopped(resources ? QT_TRANSLATE_N_NOOP("Core", "%n resource(s) not running")
                                 : QT_TRANSLATE_N_NOOP("Core", "%n guest(s) not running"));
    GuestGroup unknownGuests(resources
                                 ? QT_TRANSLATE_N_NOOP("Core", "State of %n resource(s) unknown")
                                 : QT_TRANSLATE_N_NOOP("Core", "State of %n guest(s) unknown"));
    Problems doubled;
    Problems frozen;
    Problems doubtful;
    for (const GuestView &guest : guests) {
        if (guest.service && guest.service->frozen)
            frozen << frozenGuestProblem(guest);
        if (runsTwice(guest))
            doubled << runsTwiceProblem(guest);
        else if (isHaltedUnintentionally(guest))
            halted.add(guest, haltedGuestProblem(guest));
        else if (isMissing(guest, snapshot)
                 && (guest.state == GuestState::Stopped || hasFailed(guest)))
            stopped.add(guest, stoppedGuestProblem(guest, snapshot));
        else if (isMissing(guest, snapshot))
            unknownGuests.add(guest, unknownGuestProblem(guest, snapshot));
        else if (!guest.hosts.isEmpty() && guest.state == GuestState::Unknown)
            unwatched.add(guest, unknownRunStateProblem(guest));
        else if (guest.mayRunTwice)
            doubtful << makeGuestProblem(ProblemKind::GuestUnknown, guest, VerdictState::Unknown,
                                         QT_TRANSLATE_NOOP("Core", "%1: location unknown"),
                                         mayRunTwiceReason(guest, snapshot));
    }
    return doubled + halted.problems() + frozen + unwatched.problems()
        + withFailureSummary(stopped.problems(), snapshot) + unknownGuests.problems() + doubtful;
}

// Pacemaker reports the resources of all nodes.
const Machine *nodeNotReportingGuests(const QList<GuestView> &guests,
                                      const ClusterSnapshot &snapshot)
{
    return guests.isEmpty() || usesResourceTerms(snapshot) ? nullptr
                                                           : nodeWithoutGuestList(snapshot);
}

Message missingGuestListText(const Machine &node)
{
    return Message::tr("%1 does not report its running guests", {node.name.text()});
}

Message suspensionText(const NodeName &node, const QList<GuestView> &guests)
{
    QStringList frozen;
    for (const GuestView &guest : guests) {
        if (guest.isSuspended && guest.hosts.contains(node))
            frozen << shortGuestName(guest.id, guest.name);
    }
    const Message blocks = Message::tr("DRBD blocks all reads and writes on %1", {node.text()});
    return frozen.isEmpty()
        ? blocks
        : Message::tr("%1. Not responding: %2", {MessageList{blocks}, shortList(frozen)});
}

// With two Primaries, the side without the guest is suspended too, and stops nothing.
bool isUsedOnlyByPeer(const NodeName &node, const ReplicationView &view,
                      const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    const ResourceUse use = resourceUseOf(snapshot, view.name, view.minor);
    const auto runsOnPeer = [&](int id) {
        const GuestView *guest = firstWith(guests, &GuestView::id, id);
        return guest && !guest->hosts.isEmpty() && !guest->hosts.contains(node);
    };
    return use.guestsKnown && !use.guests.isEmpty() && std::ranges::all_of(use.guests, runsOnPeer);
}

Problems suspendedResourceProblems(const QList<ReplicationView> &replication,
                                   const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const ReplicationView &view : replication) {
        for (const auto &[node, side] : view.sides.asKeyValueRange()) {
            const Machine &machine = machineOf(snapshot, node);
            if (side.role != Role::Primary || !side.flags.startsWith(u's')
                || !freshFact(machine, machine.drbd)
                || isUsedOnlyByPeer(node, view, guests, snapshot))
                continue;
            problems << Problem{.kind = ProblemKind::IoSuspended,
                                .subject = view.name.text() + u'@' + node.text(),
                                .verdict = VerdictKind::Service,
                                .state = VerdictState::Bad,
                                .title = Message::tr("I/O suspended on %1", {view.name.text()}),
                                .consequence = suspensionText(node, guests),
                                .evidence = {evidenceOf(machine, side)},
                                .node = node,
                                .resource = view.name};
        }
    }
    return problems;
}

Verdict guestCountVerdict(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    int expected = 0;
    int running = 0;
    QList<EvidenceRef> evidence;
    for (const GuestView &guest : guests) {
        const bool runs = !guest.hosts.isEmpty() && !isHalted(guest.state);
        running += runs ? 1 : 0;
        expected += runs || shouldRun(guest) ? 1 : 0;
        addEvidence(evidence, guest.evidence);
    }
    if (expected == 0)
        return {VerdictState::Ok,
                message(usesResourceTerms(snapshot)
                            ? QT_TRANSLATE_NOOP("Core", "No resources configured to run")
                            : QT_TRANSLATE_NOOP("Core", "No guests configured to run")),
                {},
                evidence};
    const GuestView *moving
        = firstOf(guests, [](const GuestView &guest) { return !guest.movingTo.isEmpty(); });
    return {VerdictState::Ok,
            message(usesResourceTerms(snapshot)
                        ? QT_TRANSLATE_N_NOOP("Core", "%1 of %n resource(s) running")
                        : QT_TRANSLATE_N_NOOP("Core", "%1 of %n guest(s) running"),
                    {qint64(running)}, expected),
            moving
                ? Message::tr("%1 is moving to %2", {guestLabel(*moving), moving->movingTo.text()})
                : Message::tr("each runs on exactly one node"),
            evidence};
}
} // namespace

Problems guestProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    if (!anyReachableNode(snapshot, [](const Machine &) { return true; }))
        return {unknownServiceProblem(Message::tr("no node is reachable"))};
    if (!anyReachableNode(
            snapshot, [](const Machine &node) { return node.running.known() || node.vms.known(); }))
        return {unknownServiceProblem(Message::tr("no node reports its running guests"))};
    Problems problems = problemsOfEachGuest(guests, snapshot);
    const Machine *unlisted = nodeNotReportingGuests(guests, snapshot);
    // Without the HA files, a stopped guest may be one that should run.
    if (!mostReliableHaStatus(snapshot) && firstWith(guests, &GuestView::state, GuestState::Stopped)
        && anyReachableNode(snapshot,
                            [](const Machine &node) { return node.pveHa.error.has_value(); }))
        problems.prepend(
            unknownServiceProblem(Message::tr("the HA manager has not reported its status")));
    // A lost node is reported separately, and must not hide that its guests were recovered.
    else if (unlisted && isMachineReachable(*unlisted))
        problems << unknownServiceProblem(missingGuestListText(*unlisted),
                                          {unlisted->running.evidence});
    return problems;
}

Problems blockedStorageProblems(const QList<GuestView> &guests,
                                const QList<ReplicationView> &replication,
                                const ClusterSnapshot &snapshot)
{
    GuestGroup blocked(QT_TRANSLATE_N_NOOP("Core", "%n guest(s) cannot reach their disks"));
    for (const GuestView &guest : guests) {
        const Machine &host = machineOf(snapshot, guest.hosts.value(0));
        const QString pool = unavailablePoolOf(guest.id, host);
        if (pool.isEmpty())
            continue;
        Problem problem = makeGuestProblem(
            ProblemKind::GuestBlocked, guest, VerdictState::Bad,
            QT_TRANSLATE_NOOP("Core", "Guest %1 cannot reach its disk"),
            Message::tr("pool %1 is not available on %2", {pool, host.name.text()}));
        problem.evidence = {host.zfsPools.evidence};
        blocked.add(guest, problem);
    }
    return suspendedResourceProblems(replication, guests, snapshot) + drbdQuorumProblems(snapshot)
        + blocked.problems();
}

Verdict okServiceVerdict(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    Verdict verdict = guestCountVerdict(guests, snapshot);
    if (const Machine *node = nodeNotReportingGuests(guests, snapshot))
        verdict.reason = missingGuestListText(*node);
    return verdict;
}
} // namespace Core
