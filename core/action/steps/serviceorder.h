// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/model/prediction/clusterkind.h"

// Requests to any HA manager about one of its guests.
namespace Core
{
// Runs the HA tool on that node. Fails with CommandFailed and the tool's reason if it refuses.
Step haToolStep(Message title, const CopyEffects &copies, const NodeName &on, const HaTool &tool,
                const Command &command, Condition condition);

// Notes, once per plan, that the HA manager eventually kills a guest that ignores a stop.
void noteForcedStop(ActionPlan &plan, const ClusterSnapshot &snapshot);
// Notes, once per plan, how to keep a guest from being started and for how long.
void reportHowToKeepGuestStopped(ActionPlan &plan, const ClusterSnapshot &snapshot);
} // namespace Core
