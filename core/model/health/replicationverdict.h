// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/model/health/replicationjob.h"

namespace Core
{
Problem replicaProblem(const ReplicationJob &job,
                       const ClusterSnapshot &snapshot); // it is not current
// The Data verdict if nothing is wrong. `jobs` is not empty.
Verdict currentReplicasVerdict(const QList<ReplicationJob> &jobs, const ClusterSnapshot &snapshot);

// Succeeds if every enabled job is on schedule and every pool that holds replicas is healthy. The
// error is Unreachable if a fact is missing, and Stale otherwise.
Expected<void> checkReplicationIsCurrent(const ClusterSnapshot &snapshot);
} // namespace Core
