// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/facts/job.h"
#include "core/model/health/problem.h"

namespace Core
{
// Adds the problems of unfinished and unattended jobs. The advice of a problem that a running job
// expects is replaced, because following it would interfere with the job.
void applyJobs(Problems &problems, const ClusterSnapshot &snapshot);

// Whether the running job is meant to cause the problem at its present step.
bool isExpectedBy(const Job &job, const Problem &problem);
// One problem for each reachable node whose jobs cannot be read; advice if the login lacks rights.
Problems unknownJobProblems(const ClusterSnapshot &snapshot);
// The id of the job that the problem is about. Empty unless it is unfinished or unreadable.
QString stoppedJobIdOf(const Problem &problem);
Message unfinishedJobTitle(const Job &job);
Message resumeOrAbandonAdvice(const Job &job);
} // namespace Core
