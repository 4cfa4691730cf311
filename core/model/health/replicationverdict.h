// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/replicationjob.h"
#include "core/model/health/verdict.h"

namespace Core
{
// One verdict on the given jobs, without their pools; nullopt if there is no job.
std::optional<Verdict> replicationJobsVerdict(const QList<ReplicationJob> &jobs,
                                              const ClusterSnapshot &snapshot);

// Succeeds if every enabled job is on schedule and every pool that holds replicas is healthy. The
// error is Unreachable if a fact is missing, and Stale otherwise.
Expected<void> checkReplicationIsCurrent(const ClusterSnapshot &snapshot);
} // namespace Core
