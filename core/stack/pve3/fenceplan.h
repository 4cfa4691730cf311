// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Fencing of a node by the cluster itself.
namespace Core
{
// The state of the victim after a fence, according to the action of the last device in its first
// method.
enum class AfterFence : quint8 { NotKnown, Reboots, StaysOff };
AfterFence stateAfterFence(const NodeName &node, const ClusterSnapshot &snapshot);

// Runs `fence_node` on the surviving node, then verifies that the victim leaves and either returns
// or stays off. Pure; any thread.
ActionPlan planFence(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
