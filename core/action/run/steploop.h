// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/run/cancellation.h"
#include "core/action/run/environment.h"
#include "core/store/outcome.h"

namespace Core
{
constexpr std::chrono::seconds planningTimeout{60}; // a hung machine is detected within this time

// Guards, executes and verifies each step once. After a failure, only the recovery steps run. A
// step starts when the previous one has ended, or earlier if both allow it; at most two run at
// once.
Outcome runSteps(const std::vector<Step> &steps, Environment &environment,
                 Cancellation &cancellation, const std::function<void(int step)> &onBegan = {});

Outcome monitoringStoppedOutcome(int step);
} // namespace Core
