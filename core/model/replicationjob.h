// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/clustersnapshot.h"
#include "core/model/verdict.h"

// The storage replication of Proxmox VE: whether each job keeps its replica current.
namespace Core
{
// From best to worst.
enum class ReplicaState : quint8 { Current, Unknown, FirstRun, Disabled, Overdue, Failing };

struct ReplicationJob {
    int guest = 0;
    ReplicaState state = ReplicaState::Unknown;
    bool hasReplica = false; // a run has completed
    std::optional<std::chrono::milliseconds> age = {}; // of the replica; none: unknown
    Message detail = {}; // why it is not current; for Unknown, the fact that is missing
    QList<EvidenceRef> evidence = {};
};

// The job that copies the guest to that node; null: there is none.
const GuestCopy *replicationTo(int guest, const NodeName &target, const GuestStorage &files);
ReplicationJob judgeReplication(const GuestCopy &job, const ClusterSnapshot &snapshot);

// The local disks of a guest, by whether `target` has a replica of them.
struct LocalDisks {
    QList<GuestDisk> replicated;
    QList<GuestDisk> unreplicated;
};
LocalDisks localDisksOf(int guest, const NodeName &target, const ClusterSnapshot &snapshot);

// The Data verdict over all jobs; none: there is no job.
std::optional<Verdict> replicationJobsVerdict(const ClusterSnapshot &snapshot);
} // namespace Core
