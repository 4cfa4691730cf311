// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/plandraft.h"
#include "core/plan/plan.h"

namespace Core
{
// Runs the replication job of a guest now, and waits for a newer replica.
ActionPlan planReplicate(const Verb &verb, const ClusterSnapshot &snapshot);
// Reports the unhealthy pools that would hold the disks of the guest, on the nodes of the plan.
void checkJobPools(PlanDraft &draft, int guest, const GuestStorage &files);
// Blocks a plan that needs the guest's disks on its own node, if only a replica is left.
void requireOriginals(ActionPlan &plan, int guest, const ClusterSnapshot &snapshot);
} // namespace Core
