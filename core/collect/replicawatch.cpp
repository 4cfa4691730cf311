// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/replicawatch.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"

#include <QHashFunctions>

#include <algorithm>
#include <utility>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr std::chrono::milliseconds replicaCheckInterval = 2s;
constexpr std::chrono::milliseconds shortestListingGap = 4s;
constexpr std::chrono::milliseconds longestListingRetry = 15min;

// Leaves out the successful runs, which a large cluster has every few seconds.
size_t replicaLayoutOf(const ClusterSnapshot &snapshot)
{
    size_t hash = 0;
    for (const NodeFact<VmPlacements> &node : reportsOfFact(snapshot, &Machine::placements)) {
        for (const VmPlacement &guest : node.reported)
            hash = qHashMulti(hash, guest.id, guest.node.text());
    }
    for (const NodeFact<GuestStorage> &node : reportsOfFact(snapshot, &Machine::guestStorage)) {
        for (const GuestDisk &disk : node.reported.disks)
            hash = qHashMulti(hash, disk.storage, disk.volume, disk.skipsReplication);
        for (const GuestReplication &job : node.reported.copies)
            hash = qHashMulti(hash, job.id, job.target.text());
    }
    for (const NodeFact<ZfsPools> &node : reportsOfFact(snapshot, &Machine::zfsPools)) {
        for (const ZfsPool &pool : node.reported)
            hash = qHashMulti(hash, pool.name, pool.health);
    }
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        if (const PveReplicationRun *run = lastRunOf(job, snapshot))
            hash = qHashMulti(hash, job.id, run->last.has_value(), run->failures > 0);
    }
    return hash;
}

QList<int> guestsAwaitingListing(const ClusterSnapshot &snapshot)
{
    QList<int> guests;
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        const QList<VolumeReplica> volumes = volumeReplicasOf(job, snapshot);
        if (firstWith(volumes, &VolumeReplica::awaitsListing, true))
            guests << job.guest;
    }
    return guests;
}
} // namespace

void ReplicaWatch::tick(const ClusterSnapshot &snapshot, std::chrono::milliseconds now)
{
    if (now < m_nextCheck || reportsOfFact(snapshot, &Machine::zfsVolumes).empty())
        return;
    m_nextCheck = now + replicaCheckInterval;
    const size_t layout = replicaLayoutOf(snapshot);
    const bool hasChanged = std::exchange(m_layout, layout).value_or(layout) != layout;
    const QList<int> unconfirmed = guestsAwaitingListing(snapshot);
    if (std::exchange(m_unconfirmedGuests, unconfirmed) != unconfirmed)
        m_retryDelay = 0ms;
    if (!hasChanged && (unconfirmed.isEmpty() || now < m_readAt + m_retryDelay))
        return;
    m_retryDelay = std::clamp(2 * m_retryDelay, shortestListingGap, longestListingRetry);
    readNow(snapshot, now);
}

void ReplicaWatch::readNow(const ClusterSnapshot &snapshot, std::chrono::milliseconds now)
{
    if (replicationJobsOf(snapshot).isEmpty())
        return;
    m_readAt = now;
    m_nextCheck = now + shortestListingGap;
    // A listing that has failed may hang again, and an action would wait for it.
    for (const NodeFact<ZfsVolumes> &node : reportsOfFact(snapshot, &Machine::zfsVolumes))
        m_poll(node.machine.name, node.evidence.probe);
}
} // namespace Core
