// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/zfscopies.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/savedwrites.h"
#include "core/model/health/strandedguest.h"

namespace Core
{
namespace
{
// Unset unless the node has listed the dataset's storage and still reports.
std::optional<bool> hasDatasetNow(const Machine &node, const QString &dataset)
{
    const ZfsVolumes *listing = freshFact(node, node.zfsVolumes);
    if (!listing || !listing->storages.contains(dataset.section(u'/', 0, -2)))
        return std::nullopt;
    return listing->volumes.contains(dataset);
}

// One guest, and the node that its job or its migration overwrites.
class ZfsPairing
{
public:
    ZfsPairing(int guest, const GuestReplication *job, const Machine &source, const Machine &target,
               const ClusterSnapshot &snapshot)
        : m_guest(guest), m_job(job), m_source(source), m_target(target),
          m_replicas(job ? volumeReplicasOf(*job, snapshot) : QList<VolumeReplica>()),
          m_hasRun(lastKnownRunOf(guest, source, target.name).last),
          m_hasFailedOver(job && !m_hasRun && mayHaveNewerWrites(guest, snapshot)),
          m_isSaved(areWritesSaved(guest, target, snapshot)),
          m_isStopped(job && !m_hasRun
                      && guestWithId(guest, snapshot).value_or(GuestView()).hosts.isEmpty())
    {
    }

    VolumeCopies copiesOf(const ReplicatedVolume &volume) const;

private:
    NodeCopy originalOf(const ReplicatedVolume &volume, const VolumeReplica &replica) const;
    NodeCopy replicaOf(const ReplicatedVolume &volume, const VolumeReplica &replica) const;
    OwnWrites writesOnTarget(const ReplicatedVolume &volume, const VolumeReplica &replica) const;
    bool couldMissFailover(const ReplicatedVolume &volume) const;
    bool isUnusedReplica(const ReplicatedVolume &volume) const;
    QDateTime lastReplication(const VolumeReplica &replica) const;

    int m_guest;
    const GuestReplication *m_job;
    const Machine &m_source;
    const Machine &m_target;
    QList<VolumeReplica> m_replicas;
    bool m_hasRun; // since the guest last ran on the target
    bool m_hasFailedOver;
    bool m_isSaved;
    bool m_isStopped; // and its job has not run from the source
};

// A job without a run is new, has just migrated or has failed over. The source's facts tell which.
bool ZfsPairing::couldMissFailover(const ReplicatedVolume &volume) const
{
    const ZfsVolumes *listing = freshFact(m_source, m_source.zfsVolumes);
    return !listing || !listing->roles.contains(m_guest)
        || !hasDatasetNow(m_source, volume.dataset).has_value() || !reportsJobRuns(m_source);
}

OwnWrites ZfsPairing::writesOnTarget(const ReplicatedVolume &volume,
                                     const VolumeReplica &replica) const
{
    if (replica.state == VolumeState::OnlyCopy)
        return OwnWrites::Certain;
    if (m_isSaved)
        return OwnWrites::None;
    if (replica.state == VolumeState::Diverged)
        return replica.writtenOnTarget ? OwnWrites::Certain : OwnWrites::Possible;
    if (!m_job || m_hasFailedOver || (!m_hasRun && couldMissFailover(volume)))
        return OwnWrites::Possible;
    return OwnWrites::None;
}

NodeCopy ZfsPairing::replicaOf(const ReplicatedVolume &volume, const VolumeReplica &replica) const
{
    const std::optional<bool> exists = hasDatasetNow(m_target, volume.dataset);
    NodeCopy copy{.node = m_target.name,
                  .ownWrites = exists == false ? OwnWrites::None : writesOnTarget(volume, replica),
                  .amount = replica.writtenOnTarget,
                  .isMissing = exists == false,
                  .isReadable = exists == true,
                  .servedBy = exists == false ? NodeName() : m_target.name,
                  .reconnection = Reconnection::ErasesOnRequest};
    if (copy.isReadable && copy.amount == Bytes())
        copy.ownWrites = OwnWrites::None;
    // The last writes went with the old node's volume. They matter until the guest starts again.
    if (copy.isMissing && isUnusedReplica(volume)) {
        copy.ownWrites = OwnWrites::Possible;
        copy.reconnection = Reconnection::HidesLossOnRequest;
        return copy;
    }
    if (replica.state == VolumeState::OnlyCopy) // a job without its original fails
        copy.reconnection = Reconnection::Keeps;
    else if (m_job && !m_job->disabled && !isMachineReachable(m_target))
        copy.reconnection = Reconnection::ErasesAfterRestart;
    return copy;
}

// A failover has given it the guest, which has not started since.
bool ZfsPairing::isUnusedReplica(const ReplicatedVolume &volume) const
{
    const ZfsVolumes *listing = freshFact(m_source, m_source.zfsVolumes);
    return m_isStopped && listing && listing->roles.value(m_guest) == VolumeRole::Unsynced
        && isUnchangedReplica(listing->volumes.value(volume.dataset));
}

// Otherwise the guest may have written since any listing.
NodeCopy ZfsPairing::originalOf(const ReplicatedVolume &volume, const VolumeReplica &replica) const
{
    if (isUnusedReplica(volume)
        && (m_hasFailedOver || hasDatasetNow(m_target, volume.dataset) == false))
        return {.node = m_source.name,
                .ownWrites = OwnWrites::None,
                .isReadable = true,
                .servedBy = m_source.name};
    const bool isMissing = replica.state == VolumeState::OnlyCopy;
    const bool hasChanged = replica.writtenSince.value_or(Bytes()) > rootBlockWrites
        || replica.state == VolumeState::Behind || replica.state == VolumeState::Missing;
    return {.node = m_source.name,
            .ownWrites = hasChanged ? OwnWrites::Certain : OwnWrites::Possible,
            .amount = replica.writtenSince,
            .isMissing = isMissing,
            .isReadable = hasDatasetNow(m_source, volume.dataset) == true,
            .servedBy = isMissing ? NodeName() : m_source.name};
}

QDateTime ZfsPairing::lastReplication(const VolumeReplica &replica) const
{
    if (replica.state == VolumeState::OnlyCopy) // all of its data is at stake
        return {};
    if (replica.takenAt)
        return *replica.takenAt;
    const ZfsReplicas received = m_source.zfsReplicas.value.value_or(ZfsReplicas());
    const ZfsReplica *base = firstWith(received, &ZfsReplica::guest, m_guest);
    return base && runsOnReceivedReplica(m_source, *base) ? base->takenAt : QDateTime();
}

VolumeCopies ZfsPairing::copiesOf(const ReplicatedVolume &volume) const
{
    const VolumeReplica *compared = firstWith(m_replicas, &VolumeReplica::volume, volume.name);
    const VolumeReplica replica = compared ? *compared : VolumeReplica();
    return {.volume = volume.name,
            .guests = {m_guest},
            .copies = {originalOf(volume, replica), replicaOf(volume, replica)},
            .since = lastReplication(replica),
            .isAsynchronous = true,
            .evidence = {m_source.zfsVolumes.evidence, m_target.zfsVolumes.evidence}};
}
} // namespace

QList<VolumeCopies> zfsCopiesOf(const ClusterSnapshot &snapshot)
{
    const auto nodes = reportsOfFact(snapshot, &Machine::guestStorage);
    if (nodes.empty())
        return {};
    const GuestStorage &files = nodes.front().reported;
    QList<VolumeCopies> all;
    for (const int guest : files.settings.keys()) {
        QList<ReplicatedVolume> volumes = replicatedVolumesOf(guest, files);
        if (volumes.isEmpty())
            continue;
        const GuestReplication *job = firstWith(files.copies, &GuestReplication::guest, guest);
        const NodeName source = replicationSourceOf(guest, snapshot);
        // The scheduler reverses the job up to a minute after a failover.
        const Machine &target = machineOf(
            snapshot, job && job->target != source ? job->target : peerOf(snapshot, source));
        volumes.removeIf([&](const ReplicatedVolume &volume) {
            return !job && hasDatasetNow(target, volume.dataset) != true;
        });
        if (volumes.isEmpty())
            continue;
        const ZfsPairing pairing(guest, job, machineOf(snapshot, source), target, snapshot);
        for (const ReplicatedVolume &volume : std::as_const(volumes))
            all << pairing.copiesOf(volume);
    }
    return all;
}
} // namespace Core
