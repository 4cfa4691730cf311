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

Problem makeGuestProblem(ProblemKind kind, const GuestView &guest, Message consequence)
{
    Problem problem{.kind = kind,
                    .subject = shortGuestName(guest.id, guest.name),
                    .name = guestLabel(guest),
                    .consequence = std::move(consequence),
                    .evidence = guest.evidence,
                    .node = guest.hosts.value(0, guest.downWithNode),
                    .guest = guest.id};
    if (problem.node.isEmpty())
        problem.node = guest.service ? guest.service->owner.value_or(guest.home) : guest.home;
    return problem;
}

Problem runsTwiceProblem(const GuestView &guest)
{
    Problem problem = makeGuestProblem(
        ProblemKind::RunsTwice, guest,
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
    return makeGuestProblem(ProblemKind::GuestPaused, guest,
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
    Problem problem = makeGuestProblem(failed ? ProblemKind::GuestFailed : ProblemKind::GuestDown,
                                       guest, guestServiceReason(guest, snapshot));
    if (guest.offByCommand && !failed)
        problem.state = VerdictState::Warning;
    if (usesResourceTerms(snapshot))
        problem.title = Message::tr("Resource %1 is not running", {problem.name});
    problem.nextStep = failed ? Message::tr("Fix the cause, then reset its HA state")
                              : Message::tr("Find the cause in its log, then start it");
    if (waitsForSavedCopy(guest.id, snapshot)) {
        problem.cause = Message::tr("it stays stopped until its saved copy is restored or dropped");
        problem.nextStep = Message::tr("Decide on its saved copy, on the Replication page");
    } else if (failed) {
        problem.remedy = VerbKind::RecoverService;
    } else if (!guest.highlyAvailable) {
        problem.remedy = VerbKind::StartGuest;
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
        ProblemKind::GuestUnknown, guest,
        guest.ownerLost ? Message::tr("its node %1 is unreachable", {owner.text()})
                        : guestServiceReason(guest, snapshot));
    if (usesResourceTerms(snapshot))
        problem.title = Message::tr("Resource %1: state unknown", {problem.name});
    problem.node = {}; // any node that does not report may be running it
    return problem;
}

// The guest has a process, but no source reports whether that process is executing.
Problem unknownRunStateProblem(const GuestView &guest)
{
    Problem problem = makeGuestProblem(
        ProblemKind::GuestUnknown, guest,
        Message::tr(
            "pvestatd on %1 has stopped reporting, possibly because a storage is not responding",
            {guest.hosts.constFirst().text()}));
    problem.title = Message::tr("Guest %1 may be paused", {problem.name});
    return problem;
}

Problem unknownLocationProblem(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    Problem problem
        = makeGuestProblem(ProblemKind::GuestUnknown, guest, mayRunTwiceReason(guest, snapshot));
    problem.title = Message::tr("%1: location unknown", {problem.name});
    return problem;
}

Problem frozenGuestProblem(const GuestView &guest)
{
    Problem problem = makeGuestProblem(ProblemKind::GuestFrozen, guest,
                                       Message::tr("it will not be recovered if its node fails"));
    problem.remedy = VerbKind::ThawService;
    return problem;
}

Problem unknownServiceProblem(const Message &reason, const EvidenceRef &evidence = {})
{
    return makeProblem(ProblemKind::ServiceUnknown, {}, reason, evidence);
}

template <typename Test> bool anyReachableNode(const ClusterSnapshot &snapshot, Test test)
{
    return std::ranges::any_of(snapshot.machines, [&test](const Machine &machine) {
        return machine.kind == MachineKind::Node && isMachineReachable(machine) && test(machine);
    });
}

Problems problemsOfEachGuest(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    Problems halted;
    Problems stopped;
    Problems unknown;
    Problems doubled;
    Problems frozen;
    for (const GuestView &guest : guests) {
        if (guest.service && guest.service->frozen)
            frozen << frozenGuestProblem(guest);
        if (runsTwice(guest))
            doubled << runsTwiceProblem(guest);
        else if (isHaltedUnintentionally(guest))
            halted << haltedGuestProblem(guest);
        else if (isMissing(guest, snapshot)
                 && (guest.state == GuestState::Stopped || hasFailed(guest)))
            stopped << stoppedGuestProblem(guest, snapshot);
        else if (isMissing(guest, snapshot))
            unknown << unknownGuestProblem(guest, snapshot);
        else if (!guest.hosts.isEmpty() && guest.state == GuestState::Unknown)
            unknown << unknownRunStateProblem(guest);
        else if (guest.mayRunTwice)
            unknown << unknownLocationProblem(guest, snapshot);
    }
    return doubled + halted + frozen + withFailureSummary(stopped, snapshot) + unknown;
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
                                .name = view.name.text(),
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
                                          unlisted->running.evidence);
    return problems;
}

Problems blockedStorageProblems(const QList<GuestView> &guests,
                                const QList<ReplicationView> &replication,
                                const ClusterSnapshot &snapshot)
{
    Problems blocked;
    for (const GuestView &guest : guests) {
        const Machine &host = machineOf(snapshot, guest.hosts.value(0));
        const QString pool = unavailablePoolOf(guest.id, host);
        if (pool.isEmpty())
            continue;
        Problem problem = makeGuestProblem(
            ProblemKind::GuestBlocked, guest,
            Message::tr("pool %1 is not available on %2", {pool, host.name.text()}));
        problem.evidence = {host.zfsPools.evidence};
        blocked << problem;
    }
    return suspendedResourceProblems(replication, guests, snapshot) + drbdQuorumProblems(snapshot)
        + blocked;
}

Verdict okServiceVerdict(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    Verdict verdict = guestCountVerdict(guests, snapshot);
    if (const Machine *node = nodeNotReportingGuests(guests, snapshot))
        verdict.reason = missingGuestListText(*node);
    return verdict;
}
} // namespace Core
