// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/run/runplan.h"

// Runs the plan of another action inside a step, with every safeguard of a plan that runs alone.
// The plan is made when the step runs, because it depends on the results of the earlier steps.
namespace Core
{
// Plans from a fresh snapshot and runs the plan's queries. Fails if the plan is blocked or would
// need an override. Retries for a minute, because a blocker such as a guest lock may be temporary.
Expected<FreshPlan> planNested(Shell &shell, const Planner &planner);

Expected<void> runNested(Shell &shell, const FreshPlan &fresh);
Expected<void> runNested(Shell &shell, const Planner &planner); // calls planNested() first
Expected<void> runNestedStep(Shell &shell, const Step &step);
} // namespace Core
