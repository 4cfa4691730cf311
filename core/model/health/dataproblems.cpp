// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/dataproblems.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/diskproblems.h"
#include "core/model/health/drbd9problems.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/problemverdict.h"
#include "core/model/health/replicaadvice.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/replicationverdict.h"
#include "core/model/health/verdicts.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
Message syncReason(const ReplicationView &view)
{
    if (!view.sync || view.sync->left.value == 0)
        return {};
    if (view.sync->stalled)
        return Message::tr("the resync is stalled");
    const Bytes speed = view.sync->speed.value_or(Bytes());
    const Rate rate{static_cast<double>(speed.value)};
    // DRBD rounds its estimate down to a second, so zero says nothing.
    const std::chrono::milliseconds finish = view.sync->finish.value_or(std::chrono::seconds());
    if (finish.count() > 0 && view.source)
        return Message::tr("%1 remaining at %2, syncing from %3",
                           {finish, rate, view.source->text()});
    return Message::tr("%1 done", {QStringLiteral("%1 %").arg(view.sync->percent, 0, 'f', 1)});
}

Verdict inSyncVerdict(const QList<ReplicationView> &views)
{
    QSet<QString> resources; // "r3" and "r3/1" are volumes of one resource
    for (const ReplicationView &view : views)
        resources << view.name.text().section(u'/', 0, 0);
    Verdict verdict{VerdictState::Ok,
                    Message::tr("Both copies are in sync"),
                    message(QT_TRANSLATE_N_NOOP("Core", "%n resource(s), both sides UpToDate"), {},
                            static_cast<int>(resources.size())),
                    {}};
    for (const ReplicationView &view : views)
        addEvidence(verdict.evidence, view.evidence);
    return verdict;
}

// Requires a report from every node, because a resource that is down is still configured.
bool hasNoReplication(const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    const bool reachable = std::ranges::any_of(nodes, [&snapshot](const NodeName &name) {
        const Machine &node = machineOf(snapshot, name);
        return isMachineReachable(node) && holdsClusterFiles(node, snapshot);
    });
    return reachable && std::ranges::all_of(nodes, [&snapshot](const NodeName &name) {
               const Machine &node = machineOf(snapshot, name);
               const bool noDrbd = !node.providers.contains(u"drbd8")
                   || (node.drbdConfig.value && node.drbdConfig.value->resources.isEmpty());
               const bool noJobs = !node.providers.contains(u"proxmoxve")
                   || (node.pveReplicationRuns.value && node.pveReplicationRuns.value->isEmpty());
               return !node.providers.isEmpty() && noDrbd && noJobs;
           });
}

// A side that still reports Connected may have just died: its state predates the disconnection.
bool isWrittenOnBothSides(const Apart &apart)
{
    return apart.sides.size() == 2
        && std::ranges::all_of(apart.sides, [](const DisconnectedSide &side) {
               return side.role == Role::Primary && side.disk == DiskState::UpToDate
                   && side.connection != DrbdConnection::Connected;
           });
}

ProblemKind drbdProblemKind(const ReplicationView &view, const Apart *apart)
{
    if (apart && apart->kind == DisconnectCause::SplitBrain)
        return ProblemKind::SplitBrain;
    if (apart && view.copies.order == CopyOrder::Diverged && isWrittenOnBothSides(*apart))
        return ProblemKind::Diverging;
    if (hasLostDisk(view))
        return ProblemKind::DiskLost;
    if (view.state == VerdictState::Unknown)
        return ProblemKind::DataUnknown;
    if (view.target)
        return ProblemKind::Resync;
    return apart ? ProblemKind::ReplicationInterrupted : ProblemKind::OutOfSync;
}

Argument resourceNamesWithProblem(ProblemKind kind, const Problems &problems)
{
    QStringList names;
    for (const Problem &problem : problems) {
        if (problem.kind == kind)
            names << problem.resource.text();
    }
    names.removeDuplicates(); // each volume of a resource has its own problem
    return shortList(names);
}

void addDrbdAdvice(Problem &problem, const Problems &all, bool linkDown)
{
    const QList<Argument> resources{resourceNamesWithProblem(problem.kind, all)};
    if (problem.kind == ProblemKind::SplitBrain) {
        problem.summary = Message::tr(
            "Split brain on %1: the copies have diverged and will not reconnect automatically",
            resources);
        problem.nextStep = linkDown
            ? Message::tr("Restore the replication link, then choose the side to keep")
            : Message::tr("Choose the side to keep");
        problem.remedy = Remedy::RepairSplitBrain;
    } else if (problem.kind == ProblemKind::Diverging) {
        problem.summary = Message::tr(
            "%1 is not replicating and both nodes write to it: the copies are diverging",
            resources);
        problem.nextStep
            = Message::tr("Stop the guests that use this resource on one of the nodes. New "
                          "writes on that node will be lost during the repair");
    } else if (problem.kind == ProblemKind::DiskLost) {
        problem.nextStep = Message::tr("Replace the disk, then attach it");
    }
}

// The guests that use the resource, or the resource itself if none is known.
Argument dataOwnerNames(const ReplicationView &view, const ClusterSnapshot &snapshot)
{
    QStringList names;
    for (const int id : resourceUseOf(snapshot, view.name, view.minor).guests) {
        if (const std::optional<GuestView> guest = guestWithId(id, snapshot))
            names << shortGuestName(id, guest->name);
    }
    return shortList(names.isEmpty() ? QStringList{view.name.text()} : names);
}

void addInterruptionAdvice(Problem &problem, const ReplicationView &view, const Apart &apart,
                           const ClusterSnapshot &snapshot)
{
    const CopyComparison &copies = view.copies;
    // The constraint still names a node whose newer copy went with its old system.
    if (copies.isNewerLost && !apart.sides.contains(copies.newer)) {
        problem.nextStep = Message::tr("Finish the replacement of %1", {copies.newer.text()});
        return;
    }
    const bool needsOnlyLink = apart.kind == DisconnectCause::NetworkDown && apart.sides.size() == 2
        && (copies.order == CopyOrder::OneIsNewer || copies.order == CopyOrder::Same);
    problem.nextStep = needsOnlyLink
        ? Message::tr("Repair the replication link. DRBD then reconnects and resyncs automatically")
        : Message::tr("Check the replication link, then connect the resource");
    if (!copies.isOlderBanned || !apart.sides.contains(copies.older))
        return;
    const QList<Argument> names{dataOwnerNames(view, snapshot), copies.older.text(),
                                copies.newer.text()};
    problem.consequence = needsOnlyLink
        ? Message::tr("repairing the link is enough; keep DRBD's constraint, which stops %1 from "
                      "using the outdated copy on %2",
                      names)
        : Message::tr("the current data is on %3; keep DRBD's constraint, which stops %1 from "
                      "using the outdated copy on %2",
                      names);
}

void offerAttach(Problem &problem, const ReplicationView &view)
{
    for (const auto &[node, side] : view.sides.asKeyValueRange()) {
        if (side.disk == DiskState::Diskless) {
            problem.node = node;
            problem.remedy = VerbKind::Attach;
        }
    }
}

// With “on-io-error pass_on”, DRBD marks a disk Inconsistent after an error and keeps it attached.
void addInconsistencyAdvice(Problem &problem, const ReplicationView &view)
{
    for (const auto &[node, side] : view.sides.asKeyValueRange()) {
        if (side.disk != DiskState::Inconsistent || side.peers.size() != 1
            || side.peers.first().connection != DrbdConnection::Connected)
            continue;
        problem.nextStep = side.peers.first().disk == DiskState::UpToDate
            ? Message::tr(
                "Look for disk errors with “dmesg” on %1. Replace a failed disk. Otherwise "
                "detach the disk and attach it again, which resyncs this copy",
                {node.text()})
            : Message::tr("Look for disk errors with “dmesg” on both nodes. Save what can still be "
                          "read, and restore the rest from a backup");
    }
}

// Gives the reason if a reachable node does not report its DRBD state.
void addUnreadDrbdCause(Problem &problem, const ReplicationView &view,
                        const ClusterSnapshot &snapshot)
{
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        const bool mayHaveCopy = view.sides.contains(name) || view.sides.size() < 2;
        if (!mayHaveCopy || !isMachineReachable(node) || node.drbd.known())
            continue;
        const std::optional<Error> &error = node.drbd.error ? node.drbd.error : node.contact.error;
        if (!error && !problem.cause.isEmpty())
            continue;
        problem.cause = error
            ? Message::tr("DRBD cannot be read on %1: %2", {name.text(), MessageList{error->what}})
            : Message::tr("%1 has not reported a DRBD state yet", {name.text()});
        if (node.drbd.error && !problem.evidence.contains(node.drbd.evidence))
            problem.evidence << node.drbd.evidence;
    }
}

Problem resourceProblem(const ReplicationView &view, ProblemKind kind)
{
    const bool hasDiverged = kind == ProblemKind::SplitBrain || kind == ProblemKind::Diverging;
    return {.kind = kind,
            .subject = view.name.text(),
            .state = hasDiverged ? VerdictState::Bad : view.state,
            .title = Message::tr("%1: %2", {view.name.text(), MessageList{view.summary}}),
            .consequence = syncReason(view),
            .evidence = view.evidence};
}

Problems drbdProblems(const QList<ReplicationView> &replication, const QList<Apart> &allApart,
                      const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const ReplicationView &view : replication) {
        if (view.state == VerdictState::Ok)
            continue;
        if (const std::optional<Problem> single = singleCopyProblem(view, snapshot)) {
            problems << *single;
            continue;
        }
        const Apart *apart = firstWith(allApart, &Apart::volume, view.name);
        Problem problem = resourceProblem(view, drbdProblemKind(view, apart));
        if (apart && problem.kind == ProblemKind::ReplicationInterrupted)
            addInterruptionAdvice(problem, view, *apart, snapshot);
        problem.resource = apart ? apart->resource : view.name;
        if (problem.kind == ProblemKind::DiskLost)
            offerAttach(problem, view);
        if (problem.kind == ProblemKind::OutOfSync)
            addInconsistencyAdvice(problem, view);
        // A resync and a lost disk are known from one side, and a new system has no DRBD yet.
        if (problem.kind != ProblemKind::Resync && problem.kind != ProblemKind::DiskLost
            && !view.copies.isNewerLost)
            addUnreadDrbdCause(problem, view, snapshot);
        problem.isPassing
            = problem.kind == ProblemKind::Resync && !(view.sync && view.sync->stalled);
        problems << problem;
    }
    const bool linkDown = std::ranges::any_of(
        allApart, [&snapshot](const Apart &apart) { return isLinkDown(apart, snapshot); });
    const Problems all = problems;
    for (Problem &problem : problems)
        addDrbdAdvice(problem, all, linkDown);
    return problems;
}

// `downPools`: the evidence of the pools that accept no writes, which is why the jobs fail.
Problems replicaProblems(const QList<GuestReplication> &copies, const QList<ReplicationJob> &jobs,
                         const QList<EvidenceRef> &downPools, const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (qsizetype i = 0; i < jobs.size(); ++i) {
        const ReplicationJob &job = jobs[i];
        if (job.state == ReplicaState::Current)
            continue;
        Problem problem = replicaProblem(job, snapshot);
        const PveReplicationRun *run = lastRunOf(copies[i], snapshot);
        problem.evidence << downPools;
        problem.isPassing = job.state == ReplicaState::FirstRun && run && run->running;
        problem.nextStep = replicaAdvice(job.state);
        problems << problem;
    }
    return problems;
}

// Any pool can make the verdict critical, so the verdict must not be Ok while a pool's state is
// unknown. An unreachable node and a suspended pool have their own problems.
bool isUnknownPoolRelevant(const PoolStatus &status, const Machine &node)
{
    return status.holdsReplicas
        || (isMachineReachable(node) && !(node.zfsPools.known() && node.zfsReports.known()));
}

Verdict noReplicationVerdict(const ClusterSnapshot &snapshot)
{
    // The agent of a promotable database sets up that database's own replication.
    for (const NodeFact<PacemakerStatus> &node : reportsOfFact(snapshot, &Machine::pacemaker)) {
        if (!node.reported.promotableClones.isEmpty())
            return {.state = VerdictState::Ok,
                    .headline = Message::tr("Not checked"),
                    .reason = Message::tr("no DRBD resource; %1 may replicate its data itself",
                                          {shortList(node.reported.promotableClones)}),
                    .evidence = {node.evidence},
                    .applies = false};
    }
    return {.state = VerdictState::Ok,
            .headline = Message::tr("No replication"),
            .reason = Message::tr("the cluster has no DRBD resource and no replication job"),
            .applies = false};
}

} // namespace

DataHealth dataHealthOf(const ClusterSnapshot &snapshot, const QList<ReplicationView> &replication,
                        const QList<Apart> &apart)
{
    QList<PoolStatus> down; // these come first in the verdict, as they make the jobs fail
    QList<PoolStatus> nonFatalPools;
    QList<EvidenceRef> downEvidence;
    for (const PoolStatus &status : poolsOf(snapshot)) {
        const bool isDown = status.state >= PoolState::NotImported;
        if (isDown && status.holdsReplicas)
            downEvidence << status.verdict.evidence;
        if (status.state > PoolState::Unknown
            || (status.state == PoolState::Unknown
                && isUnknownPoolRelevant(status, machineOf(snapshot, status.node))))
            (isDown ? down : nonFatalPools) << status;
    }
    const QList<GuestReplication> copies = replicationJobsOf(snapshot);
    QList<ReplicationJob> jobs;
    for (const GuestReplication &copy : copies)
        jobs << assessReplicationJob(copy, snapshot);

    DataHealth health{.problems = drbdProblems(replication, apart, snapshot) + poolProblems(down)
                          + replicaProblems(copies, jobs, downEvidence, snapshot)
                          + poolProblems(nonFatalPools) + failingDiskProblems(snapshot),
                      .good = noReplicationVerdict(snapshot)};
    addNewerWritesProblems(health.problems, snapshot);
    if (!replication.isEmpty())
        health.good = inSyncVerdict(replication);
    else if (!jobs.isEmpty())
        health.good = currentReplicasVerdict(jobs, snapshot);
    else if (!hasNoReplication(snapshot))
        health.problems.prepend({.kind = ProblemKind::DataUnknown,
                                 .consequence = Message::tr("no replicated resource found")});
    return health;
}

Verdict resourceVerdict(const ReplicationView &resource)
{
    return verdictOf(resourceProblem(resource, ProblemKind::OutOfSync));
}

bool hasLostDisk(const ReplicationView &resource)
{
    return resource.state == VerdictState::Bad
        && std::ranges::any_of(resource.sides,
                               [](const DrbdResource &side) { return isDiskLost(side.disk); });
}
} // namespace Core
