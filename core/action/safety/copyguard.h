// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// The central check that no step loses a write, unless the user has confirmed that very loss.
namespace Core
{
// Shows the writes that the plan's steps would lose, and requires a typed confirmation that names
// them. Blocks a start on an older copy while the newer one can still be replicated.
void guardCopies(ActionPlan &plan, const ClusterSnapshot &snapshot);
bool losesWrites(const ActionPlan &plan); // after guardCopies()

// The same check on fresh facts, immediately before the step. Sends nothing for a step that affects
// no copy.
Expected<void> checkCopies(Shell &shell, const StepInfo &step);
} // namespace Core
