// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// A node that rejoins after a failover is overwritten by the reversed replication jobs.
namespace Core
{
// Makes a plan that brings nodes back pause those jobs first.
void pauseJobsBeforeReturn(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot);
// For a cold start, which can read and pause the jobs only once the cluster has quorum.
Step pauseErasingJobsStep();
} // namespace Core
