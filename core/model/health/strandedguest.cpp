// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/strandedguest.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/replicationjob.h"

#include <algorithm>

namespace Core
{
namespace
{
struct LocalVolume {
    QString name;
    QString storage; // its dataset
    QString dataset;
};

// Also those that no job replicates.
QList<LocalVolume> localZfsVolumesOf(int guest, const GuestStorage &files)
{
    QList<LocalVolume> volumes;
    for (const GuestDisk &disk : startupOf(guest, files).disks) {
        const Storage *storage = firstWith(files.storages, &Storage::id, disk.storage);
        if (storage && isLocal(disk, *storage) && !storage->dataset.isEmpty() && !isCloudInit(disk))
            volumes.append({disk.storage + u':' + disk.volume, storage->dataset,
                            storage->dataset + u'/' + disk.volume.section(u'/', -1)});
    }
    return volumes;
}

bool coversAll(const ZfsVolumes *listing, const QList<LocalVolume> &volumes)
{
    return listing && std::ranges::all_of(volumes, [listing](const LocalVolume &volume) {
               return listing->storages.contains(volume.storage);
           });
}

// A volume that was created after the listing of its own node is not lost.
bool isLossProven(const StrandedGuest &stranded, const ClusterSnapshot &snapshot)
{
    const QList<GuestReplication> jobs = replicationJobsOf(snapshot);
    const GuestReplication *job = firstWith(jobs, &GuestReplication::guest, stranded.guest);
    return !job
        || std::ranges::none_of(volumeReplicasOf(*job, snapshot), [&](const VolumeReplica &volume) {
               return stranded.missing.contains(volume.volume)
                   && volume.state != VolumeState::OnlyCopy;
           });
}

bool readHolder(StrandedGuest &stranded, const ZfsVolumes &listing,
                const QList<LocalVolume> &volumes)
{
    stranded.isHolderRead = true;
    for (const LocalVolume &volume : volumes) {
        if (!listing.volumes.contains(volume.dataset))
            return false;
        const QDateTime taken = listing.volumes.value(volume.dataset).value(0).takenAt;
        if (taken.isValid() && (!stranded.replicatedAt.isValid() || taken < stranded.replicatedAt))
            stranded.replicatedAt = taken;
    }
    return true;
}
} // namespace

bool isUnchangedReplica(const ReplicationSnapshots &snapshots)
{
    return !snapshots.isEmpty() && snapshots.first().writtenSince
        && *snapshots.first().writtenSince <= rootBlockWrites;
}

std::optional<StrandedGuest> strandedGuestOf(const GuestView &guest,
                                             const ClusterSnapshot &snapshot)
{
    const ZfsVolumes *atHome = freshFact(snapshot, guest.home, &Machine::zfsVolumes);
    const GuestStorage *files = freshFact(snapshot, guest.home, &Machine::guestStorage);
    const VolumeRole role = atHome ? atHome->roles.value(guest.id) : VolumeRole::Replica;
    if (!guest.hosts.isEmpty() || !files || role == VolumeRole::Replica
        || role == VolumeRole::Moving)
        return std::nullopt;
    const QList<LocalVolume> volumes = localZfsVolumesOf(guest.id, *files);
    StrandedGuest stranded{guest.id, guest.home, peerOf(snapshot, guest.home)};
    if (volumes.isEmpty() || !coversAll(atHome, volumes) || stranded.holder.isEmpty())
        return std::nullopt;
    for (const LocalVolume &volume : volumes) {
        if (!atHome->volumes.contains(volume.dataset))
            stranded.missing << volume.name;
        else if (!isUnchangedReplica(atHome->volumes.value(volume.dataset)))
            stranded.hasWritesAtHome = true;
    }
    // Only a replica that is left unchanged proves that the guest has not run there.
    const bool hasNotRun = role == VolumeRole::Unsynced && !stranded.hasWritesAtHome
        && stranded.missing.size() < volumes.size();
    if (stranded.missing.isEmpty() && !(hasNotRun && mayHaveNewerWrites(guest.id, snapshot)))
        return std::nullopt;
    stranded.mayHaveLostWrites = !hasNotRun;
    stranded.cannotStart = !stranded.missing.isEmpty()
        || (guest.service && guest.service->state == ServiceState::Failed);
    const ZfsVolumes *onHolder = freshFact(snapshot, stranded.holder, &Machine::zfsVolumes);
    if (coversAll(onHolder, volumes)
        && !(readHolder(stranded, *onHolder, volumes) && isLossProven(stranded, snapshot)))
        return std::nullopt;
    return stranded;
}
} // namespace Core
