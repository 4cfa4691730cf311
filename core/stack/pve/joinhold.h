// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// The HA manager refuses the maintenance of an offline node, and moves guests back to a preferred
// node as soon as it joins. Until that node is in maintenance, only turning failback off
// keeps them away. `by` is any node with quorum.
namespace Core
{
Step pauseFailbackStep(const NodeName &by, const NodeName &joining);
Step maintenanceAfterJoinStep(const NodeName &by, const NodeName &joining);
Step resumeFailbackStep(const NodeName &by);
} // namespace Core
