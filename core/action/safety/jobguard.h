// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Names the unfinished jobs on the nodes that a verb's plan changes. Blocks the plan if it would
// give guests to a node that such a job has left unfit, unless a service is down.
ActionPlan withUnfinishedJobs(ActionPlan plan, const ClusterSnapshot &snapshot);
} // namespace Core
