// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

namespace Core
{
// Keeps the node out of the cluster after its boot, until the failover has ended.
struct DrillHold {
    Step set;
    Step release; // also runs if the drill fails
    Command withdraw; // instead of `release`, if the last check calls the drill off
};

// The parts of a drill on a node that depend on the cluster type.
struct DrillMethod {
    std::vector<Step> preparation = {};
    // Makes the node reset itself, and so boot again. None: its BMC powers it off and on.
    std::optional<Command> reset = {};
    Condition isFenced; // as the surviving node reports it
    QString statusCommand; // for display
    std::optional<DrillHold> hold = {};
    std::vector<Step> recovery = {}; // from the node's boot until it is back in service
};
// May add its own checks to the plan.
using DrillMethodOf
    = DrillMethod (*)(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot);

// Blocks unless both nodes are sound, the data is in sync and the prediction is good.
void checkReadyForDrill(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot);
// A power or network loss of one node.
ActionPlan planNodeDrill(DrillMethodOf methodOf, const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
