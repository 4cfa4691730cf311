// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/volumereplica.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// A run's duration leaves out its wait for locks, and all times are whole seconds.
constexpr std::chrono::seconds listingMargin = 10s;
// Reading the files of a mounted replica updates their access times.
constexpr Bytes accessTimeWrites{256 * 1024};

// `time` is by the clock of `source`. The workstation's clock must agree on the order, because the
// clock of `node` may be ahead.
bool hasListedAfter(const Machine &node, const QDateTime &time, const Machine &source)
{
    if (!node.zfsVolumes.value)
        return false;
    const ZfsVolumes &listing = *node.zfsVolumes.value;
    const std::optional<ZfsVolumes> &reference = source.zfsVolumes.value;
    QDateTime listedAt = listing.listedAt;
    if (reference && reference->observedAt.isValid() && listing.observedAt.isValid())
        listedAt = std::min(
            listedAt,
            reference->listedAt.addSecs(reference->observedAt.secsTo(listing.observedAt)));
    return time.secsTo(listedAt) > listingMargin.count();
}

bool isMigrationTaskOf(int guest, const PveTask &task)
{
    return task.guest == guest && (task.type == u"qmigrate" || task.type == u"vzmigrate");
}

bool hasUnfinishedMigrationSince(const Machine &node, int guest, const QDateTime &time)
{
    return node.pveTasks.value
        && std::ranges::any_of(*node.pveTasks.value, [&](const PveTask &task) {
               return isMigrationTaskOf(guest, task)
                   && (task.state == PveTaskState::Running
                       || (task.state == PveTaskState::Failed && task.ended >= time));
           });
}

// One node's copy of a volume, in its last listing.
struct VolumeCopy {
    const Machine &node;
    bool isListed = false; // the listing covers its storage
    bool exists = false;
    ReplicationSnapshots snapshots = {};
    VolumeRole role = VolumeRole::Replica;

    bool hasSnapshotSince(const QDateTime &time) const
    {
        return !snapshots.isEmpty() && snapshots.first().takenAt >= time;
    }
    const ReplicationSnapshot *snapshotAt(const QDateTime &time) const
    {
        return firstWith(snapshots, &ReplicationSnapshot::takenAt, time);
    }
    bool shares(const ReplicationSnapshot &other) const
    {
        return firstWith(snapshots, &ReplicationSnapshot::guid, other.guid);
    }
};

VolumeCopy volumeCopyOn(const Machine &node, const GuestDisk &disk, const Storage &storage)
{
    if (!node.zfsVolumes.value)
        return {.node = node};
    const ZfsVolumes &listing = *node.zfsVolumes.value;
    // A linked clone is named "base-9000-disk-0/vm-100-disk-0".
    const QString dataset
        = storage.dataset + u'/' + disk.volume.mid(disk.volume.lastIndexOf(u'/') + 1);
    return {.node = node,
            .isListed = listing.storages.contains(storage.dataset),
            .exists = listing.volumes.contains(dataset),
            .snapshots = listing.volumes.value(dataset),
            .role = listing.roles.value(disk.guest)};
}

struct VolumeComparison {
    int guest = 0;
    VolumeCopy source;
    VolumeCopy target;
    PveReplicationRun run; // as last reported by the source; empty if it has no state for the job
    VolumeReplica result;

    void compareWithRun(const QDateTime &last);
    void compareWithoutRun();
    void checkAbsentReplica(const QDateTime &last);
    void checkAbsentOriginal();
    void checkTargetWrites(const ReplicationSnapshot &base);
    void awaitListing();
    void setFault(VolumeState state, const char *text);
    void setMissing();
    void setUnrelated();
    const ReplicationSnapshot *commonSnapshot() const;
    bool isListedSinceRun(const VolumeCopy &copy) const
    {
        return copy.isListed && hasListedSinceRun(copy.node, run, source.node);
    }
};

void VolumeComparison::setFault(VolumeState state, const char *text)
{
    result.state = state;
    result.detail = message(text, {result.target.text(), result.volume});
}

void VolumeComparison::setMissing()
{
    setFault(VolumeState::Missing, QT_TRANSLATE_NOOP("Core", "%2 is missing on %1"));
}

void VolumeComparison::setUnrelated()
{
    setFault(
        VolumeState::Diverged,
        QT_TRANSLATE_NOOP("Core", "%2 on %1 shares no replication snapshot with the original"));
}

void VolumeComparison::awaitListing()
{
    setFault(VolumeState::Unknown, QT_TRANSLATE_NOOP("Core", "%2 has not been read on %1 yet"));
    result.awaitsListing = true;
}

// Also counts a snapshot that the source sent after its listing, or dropped when its run failed.
const ReplicationSnapshot *VolumeComparison::commonSnapshot() const
{
    return firstOf(target.snapshots, [this](const ReplicationSnapshot &snapshot) {
        if (source.snapshotAt(snapshot.takenAt))
            return source.shares(snapshot);
        return (snapshot.takenAt == run.lastTry && run.lastTry != run.last) || !source.isListed
            || !hasListedAfter(source.node, snapshot.takenAt, source.node);
    });
}

// A live migration writes to both copies after its last snapshot, and so does one that is aborted.
void VolumeComparison::checkTargetWrites(const ReplicationSnapshot &base)
{
    if (target.role != VolumeRole::Replica || !base.writtenSince)
        return;
    if (*base.writtenSince <= rootBlockWrites) {
        result.writtenOnTarget = Bytes();
        return;
    }
    if (source.role == VolumeRole::Migrated || hasMigratedSince(target.node, guest, base.takenAt)
        || hasUnfinishedMigrationSince(source.node, guest, base.takenAt))
        return;
    const bool ownsGuest = source.role == VolumeRole::Owner || source.role == VolumeRole::Unsynced;
    if (!ownsGuest || !source.shares(base)) {
        result.awaitsListing = true;
        return;
    }
    result.writtenOnTarget = base.writtenSince;
    if (source.role == VolumeRole::Owner && *base.writtenSince <= accessTimeWrites)
        return;
    setFault(VolumeState::Diverged,
             QT_TRANSLATE_NOOP("Core", "%2 on %1 has writes that the original lacks"));
}

void VolumeComparison::checkAbsentReplica(const QDateTime &last)
{
    const bool wasSent = source.snapshotAt(last);
    const bool isNewVolume = isListedSinceRun(source) && !source.hasSnapshotSince(last);
    if (!isListedSinceRun(target) && !isNewVolume)
        awaitListing();
    else if (target.exists && wasSent && !run.running) // a first copy has no snapshot until it ends
        setUnrelated();
    else
        setMissing();
}

// A volume that was created after the source's listing may have been replicated since.
void VolumeComparison::checkAbsentOriginal()
{
    const bool hasGuest = source.role != VolumeRole::Replica && source.role != VolumeRole::Moving;
    if (!source.isListed || source.exists || !hasGuest || !target.exists)
        return;
    if (!target.snapshots.isEmpty()
        && !hasListedAfter(source.node, target.snapshots.first().takenAt, source.node)) {
        result.awaitsListing = true;
        return;
    }
    result.state = VolumeState::OnlyCopy;
    result.detail = Message::tr("%2 is missing on %3, so %1 has the only copy",
                                {result.target.text(), result.volume, source.node.name.text()});
}

void VolumeComparison::compareWithRun(const QDateTime &last)
{
    if (target.snapshots.isEmpty())
        return checkAbsentReplica(last);
    const bool hasLastRun = target.hasSnapshotSince(last);
    const ReplicationSnapshot *base = commonSnapshot();
    result.state = VolumeState::Current;
    result.takenAt = target.snapshots.first().takenAt;
    // The source was restored or rolled back.
    const bool hasLostBase
        = isListedSinceRun(source) && source.exists && source.snapshots.isEmpty();
    if (hasLostBase || (hasLastRun && !base && source.snapshotAt(*result.takenAt)))
        setUnrelated();
    else if (!hasLastRun && isListedSinceRun(target))
        setFault(VolumeState::Behind,
                 QT_TRANSLATE_NOOP("Core", "%2 on %1 lacks the last replication"));
    else if (!hasLastRun)
        result.takenAt = last; // the run has updated the replica since the listing
    else if (base && base->takenAt == result.takenAt)
        checkTargetWrites(*base);
}

// The job is new, its guest has failed over or is migrating, or its source cannot be read.
void VolumeComparison::compareWithoutRun()
{
    if (target.role != VolumeRole::Replica)
        return;
    const bool predatesSource = !source.snapshots.isEmpty()
        && !hasListedAfter(target.node, source.snapshots.last().takenAt, source.node);
    if (target.snapshots.isEmpty()) {
        if (!target.exists && !predatesSource)
            setMissing();
        return;
    }
    result.takenAt = target.snapshots.first().takenAt;
    if (source.role != VolumeRole::Unsynced || !source.isListed)
        return;
    const ReplicationSnapshot *base = commonSnapshot();
    if (base)
        checkTargetWrites(*base);
    else if (run.failures > 0 && !run.running)
        setUnrelated();
    if (result.writtenOnTarget == Bytes())
        result.state = VolumeState::Current;
}

VolumeReplica compareVolume(const GuestDisk &disk, const Storage &storage, const Machine &source,
                            const Machine &target)
{
    VolumeComparison volume{.guest = disk.guest,
                            .source = volumeCopyOn(source, disk, storage),
                            .target = volumeCopyOn(target, disk, storage),
                            .run = lastKnownRunOf(disk.guest, source, target.name),
                            .result
                            = {.volume = disk.storage + u':' + disk.volume, .target = target.name}};
    const ZfsVolumes *listing = freshFact(target, target.zfsVolumes);
    if (volume.target.isListed && volume.run.last)
        volume.compareWithRun(*volume.run.last);
    else if (volume.target.isListed)
        volume.compareWithoutRun();
    else if (listing && !listing->unavailableStorages.contains(storage.dataset))
        volume.awaitListing();
    volume.checkAbsentOriginal();

    VolumeReplica result = volume.result;
    result.existsOnTarget = volume.target.exists;
    if (const ReplicationSnapshot *sent
        = volume.source.snapshotAt(result.takenAt.value_or(QDateTime())))
        result.writtenSince = sent->writtenSince;
    if (!listing && result.state <= VolumeState::Unknown) {
        result.state = VolumeState::Unknown;
        result.detail = Message::tr("the volumes on %1 cannot be read", {target.name.text()});
    }
    result.awaitsListing = result.awaitsListing && listing;
    return result;
}
} // namespace

std::optional<std::chrono::milliseconds> VolumeReplica::ageAt(const QDateTime &now) const
{
    if (!takenAt)
        return std::nullopt;
    return std::chrono::seconds(std::max<qint64>(0, takenAt->secsTo(now)));
}

QList<VolumeReplica> volumeReplicasOf(const GuestReplication &job, const ClusterSnapshot &snapshot)
{
    const Machine &source = machineOf(snapshot, replicationSourceOf(job.guest, snapshot));
    // The scheduler reverses the job up to a minute after a failover.
    const Machine &target = machineOf(
        snapshot, job.target == source.name ? peerOf(snapshot, source.name) : job.target);
    const Observed<ZfsVolumes> &listing = target.zfsVolumes;
    const bool applies = listing.value ? !listing.value->plannedGuests.contains(job.guest)
                                       : listing.error && !target.zfsReplicas.value;
    const auto nodes = reportsOfFact(snapshot, &Machine::guestStorage);
    if (!applies || nodes.empty())
        return {};
    const GuestStorage &files = nodes.front().reported;
    QList<VolumeReplica> volumes;
    for (const GuestDisk &disk : startupOf(job.guest, files).disks) {
        const Storage *storage = firstWith(files.storages, &Storage::id, disk.storage);
        if (storage && isLocal(disk, *storage) && isReplicable(disk, *storage))
            volumes << compareVolume(disk, *storage, source, target);
    }
    return volumes;
}

Message onlyCopyText(int guest, const ClusterSnapshot &snapshot)
{
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        if (job.guest != guest)
            continue;
        for (const VolumeReplica &volume : volumeReplicasOf(job, snapshot)) {
            if (volume.state == VolumeState::OnlyCopy)
                return volume.detail;
        }
    }
    return {};
}

Message volumeStateName(VolumeState state)
{
    switch (state) {
    case VolumeState::Current:
        return Message::tr("Current");
    case VolumeState::Behind:
        return Message::tr("Behind");
    case VolumeState::Diverged:
        return Message::tr("Diverged");
    case VolumeState::Missing:
        return Message::tr("Missing");
    case VolumeState::OnlyCopy:
        return Message::tr("Only copy");
    case VolumeState::Unknown:
        break;
    }
    return Message::tr("Unknown");
}

NodeName replicationSourceOf(int guest, const ClusterSnapshot &snapshot)
{
    for (const NodeFact<VmPlacements> &node : reportsOfFact(snapshot, &Machine::placements)) {
        if (const VmPlacement *placement = firstWith(node.reported, &VmPlacement::id, guest))
            return placement->node;
    }
    return {};
}

bool hasListedSinceRun(const Machine &node, const PveReplicationRun &run, const Machine &source)
{
    // A run records its success before it cleans up, and its duration only afterwards.
    if (!run.last || (run.running && run.lastTry == run.last))
        return false;
    const std::chrono::seconds duration = run.failures == 0 ? run.duration : 0s;
    return hasListedAfter(node, run.last->addSecs(duration.count()), source);
}

bool hasMigratedSince(const Machine &node, int guest, const QDateTime &time)
{
    return node.pveTasks.value
        && std::ranges::any_of(*node.pveTasks.value, [&](const PveTask &task) {
               if (!isMigrationTaskOf(guest, task))
                   return false;
               if (task.state == PveTaskState::Running)
                   return isMachineReachable(node);
               return (task.state == PveTaskState::Succeeded
                       || task.state == PveTaskState::Warnings)
                   && task.ended >= time;
           });
}
} // namespace Core
