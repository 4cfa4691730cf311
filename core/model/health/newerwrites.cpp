// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/newerwrites.h"

#include "core/base/command.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/savedwrites.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Unset unless the amount is known for every volume.
std::optional<Bytes> writtenOnOldNode(const QList<VolumeReplica> &volumes)
{
    std::optional<Bytes> sum;
    for (const VolumeReplica &volume : volumes) {
        if (!volume.writtenOnTarget && volume.state != VolumeState::Missing)
            return std::nullopt;
        sum = Bytes{sum.value_or(Bytes()).value + volume.writtenOnTarget.value_or(Bytes()).value};
    }
    return sum;
}

// A rollback destroys the replication snapshots, after which a failover resembles a new job. Only
// the other node's volumes tell them apart, and a first run creates those itself.
bool mayHaveLostItsBase(const GuestReplication &job, const Machine &owner, const Machine &old,
                        const QList<VolumeReplica> &volumes)
{
    const std::optional<ZfsVolumes> &listing = owner.zfsVolumes.value;
    const PveReplicationRun run = lastKnownRunOf(job.guest, owner, old.name);
    if (!listing || listing->roles.value(job.guest) != VolumeRole::Unsynced
        || !reportsJobRuns(owner) || run.last)
        return false;
    if (!old.zfsVolumes.value)
        return !isMachineReachable(old);
    return (!run.running || !isMachineReachable(old))
        && firstWith(volumes, &VolumeReplica::existsOnTarget, true);
}

std::optional<FailedOverGuest> failedOverGuestOf(const NodeFact<GuestStorage> &node,
                                                 const GuestReplication &job,
                                                 const ClusterSnapshot &snapshot)
{
    const Machine &owner = node.machine;
    // The scheduler reverses the job up to a minute after the failover.
    const NodeName oldNode = job.target == owner.name ? peerOf(snapshot, owner.name) : job.target;
    if (oldNode.isEmpty() || lastKnownRunOf(job.guest, owner, oldNode).last
        || replicationSourceOf(job.guest, snapshot) != owner.name)
        return std::nullopt;
    const Machine &old = machineOf(snapshot, oldNode);
    const QList<VolumeReplica> volumes = volumeReplicasOf(job, snapshot);
    // The last list is used even if the probe fails, because only a run ends the risk.
    const ZfsReplicas replicas = owner.zfsReplicas.value.value_or(ZfsReplicas());
    const ZfsReplica *replica = firstWith(replicas, &ZfsReplica::guest, job.guest);
    const bool hasBase = replica && runsOnReceivedReplica(owner, *replica);
    if (!hasBase && !mayHaveLostItsBase(job, owner, old, volumes))
        return std::nullopt;
    const std::optional<Bytes> written = writtenOnOldNode(volumes);
    // The scheduler may discard the job's state during a migration.
    if (written == Bytes() || areWritesSaved(job.guest, old, snapshot)
        || (replica && hasMigratedSince(old, job.guest, replica->takenAt)))
        return std::nullopt;
    return FailedOverGuest{.job = job,
                           .guestName
                           = longGuestName(job.guest, node.reported.settings.value(job.guest).name),
                           .oldNode = oldNode,
                           .owner = owner.name,
                           .evidence = {owner.zfsReplicas.evidence, replicasSentBy(owner).evidence},
                           .written = written,
                           .hasBase = hasBase};
}

bool areAllPaused(const QList<FailedOverGuest> &all)
{
    return std::ranges::all_of(all,
                               [](const FailedOverGuest &writes) { return writes.job.disabled; });
}

Problem newerWritesProblem(const FailedOverGuest &writes, const Message &advice)
{
    const QString oldNode = writes.oldNode.text();
    Problem problem{.kind = ProblemKind::NewerWrites,
                    .subject = QString::number(writes.job.guest),
                    .name = writes.guestName,
                    .consequence
                    = Message::tr("%1 failed over to its replica on %3, so %2 may hold newer "
                                  "writes. The next replication or migration to %2 erases them",
                                  {writes.guestName, oldNode, writes.owner.text()}),
                    .evidence = writes.evidence,
                    .nextStep = advice,
                    .node = writes.oldNode,
                    .guest = writes.job.guest};
    if (!writes.hasBase)
        problem.consequence
            = Message::tr("%1 has no replication snapshot on %3, so any newer writes on %2 cannot "
                          "be measured. The next replication or migration to %2 can erase them",
                          {writes.guestName, oldNode, writes.owner.text()});
    if (writes.written)
        problem.consequence
            = Message::tr("%1 failed over to its replica on %3, and %2 holds %4 of newer writes. "
                          "The next replication or migration to %2 erases them",
                          {writes.guestName, oldNode, writes.owner.text(), *writes.written});
    if (!writes.job.disabled)
        problem.summary = writes.written
            ? Message::tr("%1 holds newer writes, which the next replication erases", {oldNode})
            : Message::tr("%1 may hold newer writes, which the next replication erases", {oldNode});
    return problem;
}
} // namespace

QList<FailedOverGuest> newerWritesOf(const ClusterSnapshot &snapshot)
{
    QList<FailedOverGuest> all;
    for (const NodeFact<GuestStorage> &node : reportsOfFact(snapshot, &Machine::guestStorage)) {
        for (const GuestReplication &job : node.reported.copies) {
            if (const auto guest = failedOverGuestOf(node, job, snapshot))
                all << *guest;
        }
    }
    return all;
}

bool mayHaveNewerWrites(int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::guestStorage), [&](const NodeFact<GuestStorage> &node) {
            const GuestReplication *job
                = firstWith(node.reported.copies, &GuestReplication::guest, guest);
            return job && failedOverGuestOf(node, *job, snapshot);
        });
}

bool isCutOff(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, node);
    return isMachineReachable(machine) && !isOutsideCluster(machine) && !reportsQuorum(machine);
}

Message newerWritesAdvice(const QList<FailedOverGuest> &all)
{
    const QString oldNode = all.first().oldNode.text();
    if (areAllPaused(all))
        return Message::tr("Replication is paused. To save the writes and resume it, run "
                           "“binomectl node CLUSTER restore %1”",
                           {oldNode});
    QStringList commands;
    for (const FailedOverGuest &writes : all) {
        if (!writes.job.disabled)
            commands << QString::fromUtf8(shellLine({u"pvesr"_s, {u"disable"_s, writes.job.id}}));
    }
    return Message::tr("To keep the newer writes, pause replication now. Run “binomectl node "
                       "CLUSTER pause-replication %1”, or on %2: %3",
                       {oldNode, all.first().owner.text(), commands.join(u"; ")});
}

void addNewerWritesProblems(Problems &problems, const ClusterSnapshot &snapshot)
{
    const QList<FailedOverGuest> all = newerWritesOf(snapshot);
    for (const FailedOverGuest &writes : all) {
        // The guests of a node share one alert, which must name all of their jobs.
        QList<FailedOverGuest> ofNode = all;
        ofNode.removeIf(
            [&writes](const FailedOverGuest &other) { return other.oldNode != writes.oldNode; });
        const Message advice = newerWritesAdvice(ofNode);
        Problem atRisk = newerWritesProblem(writes, advice);
        const bool isBack = isMachineReachable(machineOf(snapshot, writes.oldNode))
            && !isCutOff(writes.oldNode, snapshot);
        atRisk.remedy
            = isBack || areAllPaused(ofNode) ? VerbKind::RestoreNode : VerbKind::PauseReplication;
        // The verdict shows the first of its worst problems.
        problems.insert(
            std::ranges::find_if(std::as_const(problems), isReplicaProblem, &Problem::kind),
            atRisk);
    }
}
} // namespace Core
