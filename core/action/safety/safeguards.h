// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Applies the rules that hold for a verb's plan on every platform: no second copy of a guest, a
// safe state for each step, and an explicit confirmation if a service stops as a side effect or a
// write is lost. They are applied again when the plan's query completes it.
ActionPlan withSafeguards(ActionPlan plan, const ClusterSnapshot &snapshot);
} // namespace Core
