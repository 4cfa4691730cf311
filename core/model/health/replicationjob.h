// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/verdict.h"
#include "core/model/health/volumereplica.h"

// The storage replication of Proxmox VE: whether each job keeps its replica current.
namespace Core
{
// From best to worst.
enum class ReplicaState : quint8 {
    Current,
    Unknown,
    FirstRun,
    Disabled,
    Overdue,
    Behind,
    Diverged,
    Missing,
    Failing,
    OnlyCopy
};
template <>
inline constexpr auto enumWords<ReplicaState> = std::array{
    "current", "unknown",  "first-run", "disabled", "overdue",
    "behind",  "diverged", "missing",   "failing",  "only-copy"};
static_assert(enumWords<ReplicaState>.size() == size_t(ReplicaState::OnlyCopy) + 1);

struct ReplicationJob {
    int guest = 0;
    ReplicaState state = ReplicaState::Unknown;
    bool hasReplica = false; // a run has completed, and no volume is missing
    std::optional<std::chrono::milliseconds> age = {}; // of its oldest volume, if known
    Message detail = {}; // why it is not current; for Unknown, the fact that is missing
    QList<EvidenceRef> evidence = {};
    QList<VolumeReplica> volumes = {};
    bool isRetriedInTime = false; // a run has failed, but the replica is intact and not yet overdue

    bool hasVolume(VolumeState wanted) const;
};

// Omits the jobs of deleted guests, which the scheduler skips.
QList<GuestReplication> replicationJobsOf(const ClusterSnapshot &snapshot);
// The job that copies the guest to that node; null if there is none.
const GuestReplication *replicationJobTo(int guest, const NodeName &target,
                                         const GuestStorage &files);
ReplicationJob assessReplicationJob(const GuestReplication &job, const ClusterSnapshot &snapshot);
// The time of the job's oldest volume, at most `lastRun`. Unset without a run, or if one is
// missing.
std::optional<QDateTime> replicaTimeOf(const ReplicationJob &job, std::optional<QDateTime> lastRun);
// The job's last run as reported by a reachable node, or null.
const PveReplicationRun *lastRunOf(const GuestReplication &job, const ClusterSnapshot &snapshot);
// The time of the data that `node` holds of a guest on `source`, by the clock of `source`. Uses the
// last report of `source` even if it is unreachable. Returns nullopt if no replica is known.
std::optional<QDateTime> replicaTimeOn(const NodeName &node, int guest, const NodeName &source,
                                       const ClusterSnapshot &snapshot);

bool reportsJobRuns(const Machine &source); // now, rather than before it became unreachable
// As last reported by `source`, even if it is unreachable. Empty if it had no state for the job.
PveReplicationRun lastKnownRunOf(int guest, const Machine &source, const NodeName &target);
// Whether `owner` has the guest, and a replication snapshot that none of its own runs accounts for.
// A migration hands the job's state to the new node, and a failover does not.
bool runsOnReceivedReplica(const Machine &owner, const ZfsReplica &replica);

// The replicas that one node has made of its guests.
struct SentReplicas {
    struct Replica {
        GuestReplication job;
        QDateTime takenAt;
    };
    QList<Replica> all = {};
    QDateTime nodeTime = {}; // when the node reported them
    EvidenceRef evidence = {};
};
SentReplicas replicasSentBy(const Machine &source); // empty unless the facts are fresh

// The local disks of a guest, by whether `target` has a replica of them.
struct LocalDisks {
    QList<GuestDisk> replicated;
    QList<GuestDisk> unreplicated;
};
LocalDisks localDisksOf(int guest, const NodeName &target, const ClusterSnapshot &snapshot);

// A guest with local disks that no job copies.
struct UnreplicatedGuest {
    int guest = 0;
    QList<GuestDisk> disks = {};
    bool hasJob = false; // a job exists, but it skips these disks
    bool needsOnlyJob = true; // adding a job would replicate all of these disks
};
// Sorted by guest. Templates are omitted.
QList<UnreplicatedGuest> unreplicatedGuestsOf(const ClusterSnapshot &snapshot);
Message unreplicatedReason(const UnreplicatedGuest &guest);
QStringList volumeNamesOf(const UnreplicatedGuest &guest); // "tank:vm-100-disk-0"
} // namespace Core
