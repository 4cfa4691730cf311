// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/plan/plan.h"

// The HA manager refuses the maintenance of an offline node, and moves guests to a preferred or
// idle node as soon as it joins. Until that node is in maintenance, only turning off failback and
// the load balancer keeps them away. `by` is any node with quorum.
namespace Core
{
Step pauseFailbackStep(const NodeName &by, const NodeName &joining);
Step maintenanceAfterJoinStep(const NodeName &by, const NodeName &joining);
// `copies` has the migrations that may follow if no node is in maintenance.
Step resumeFailbackStep(const NodeName &by, const CopyEffects &copies = CopyEffects::none());

bool isFailbackPaused(const ClusterSnapshot &snapshot);
// A pause that no job or other problem leads to end.
Problems pausedFailbackProblems(const ClusterSnapshot &snapshot);
} // namespace Core
