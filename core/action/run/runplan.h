// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/run/steploop.h"

namespace Core
{
struct FreshPlan {
    ActionPlan plan;
    SnapshotPtr snapshot; // from which the plan was made
};

// Runs the steps, then verifies the end state of the whole cluster. After a failure, takes the
// cluster to the step's safe state and names the guests that are down.
Outcome runPlan(const FreshPlan &fresh, Environment &environment, Cancellation &cancellation);
} // namespace Core
