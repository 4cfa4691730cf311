// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/replicationjob.h"

// The replication jobs of Proxmox VE as the Replication page and binomectl list them.
namespace Core
{
struct JobStatus {
    GuestReplication job;
    NodeName source; // the guest's node; empty if unknown
    ReplicationJob graded;
    std::optional<PveReplicationRun> run = {}; // unset if the source does not report the job
    std::optional<QDateTime> replicaAt = {}; // also known while the source is offline
    // A time in the past means that the job awaits the scheduler.
    std::optional<QDateTime> nextRun = {};

    // `now` is by the clock of the source.
    std::optional<std::chrono::milliseconds> ageAt(const QDateTime &now) const;
    Message
    nextRunText(const QDateTime &now) const; // "Running", "in 5 min"; empty if there is none
    std::optional<std::chrono::milliseconds> duration() const; // the duration of the last attempt
    Message details() const; // the error, or the fault of a volume; may be empty
};
// The worst first, then by guest.
QList<JobStatus> jobStatusesOf(const ClusterSnapshot &snapshot);
Message replicaStateName(ReplicaState state);
} // namespace Core
