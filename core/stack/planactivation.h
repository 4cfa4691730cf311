// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/activationwish.h"

namespace Core
{
// The way to the running configuration that the cluster's kind takes. Pure; any thread.
ActionPlan planActivation(const ActivationWish &wish, const ClusterSnapshot &snapshot);

// The same for the runner, and what it was made for; null: another kind of action.
Planner activationOf(ActivationWish wish);
const ActivationWish *activationIn(const Planner &planner);
} // namespace Core
