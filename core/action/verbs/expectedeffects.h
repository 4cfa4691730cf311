// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// The problems that a plan is meant to cause. Any other problem is announced as if no action were
// running. Pure.
namespace Core
{
ExpectedEffects expectedEffects(const ActionPlan &plan, const ClusterSnapshot &snapshot);
// Adds the loss of failover that the plan has shown to the user. This takes a full prediction.
ExpectedEffects expectedEffectsWithFailover(const ActionPlan &plan,
                                            const ClusterSnapshot &snapshot);

struct Problem;
// Whether an action with these effects causes the problem, or is fixing it.
bool isAmongEffects(const Problem &problem, const ExpectedEffects &effects);
} // namespace Core
