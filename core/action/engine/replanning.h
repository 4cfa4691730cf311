// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionshell.h"
#include "core/action/run/runplan.h"

namespace Core
{

// Plans the request again on a fresh snapshot, and runs the plan's queries. Fails with Timeout if
// the snapshot or a query came too late to compare the plan with `shown`.
Expected<FreshPlan> planAgain(ActionShell &shell, const Planner &planner, const ActionPlan &shown);
// Fails with Stale if the fresh plan is not the one that the user approved.
Expected<void> checkRunnable(const ActionPlan &fresh, const ActionPlan &shown);
} // namespace Core
