// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <functional>

// Live migration of guests (rules P28 and P29). Pure; any thread.
namespace Core
{
// Migrates `vmid` to `target` (by default the other node), through its HA manager if it has one,
// else with qm. The plan follows the log, then verifies that the guest runs only on the target.
ActionPlan planMigrate(const Verb &verb, const ClusterSnapshot &snapshot);
// The same for a stack that decides by itself whether the guest can move to the target.
using MoveCheck = std::function<void(ActionPlan &plan, const NodeName &target)>;
ActionPlan planCheckedMigration(const Verb &verb, const ClusterSnapshot &snapshot,
                                const MoveCheck &checkMove);

// Migrates every guest running on `node` to the other node, one step each. The whole plan is
// blocked if any guest cannot move.
ActionPlan planEmptyNode(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
