// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// A node taken out by the cluster itself.
namespace Core
{
// What the victim does after a fence, by the action of the last device of its first method.
enum class AfterFence : quint8 { NotKnown, Reboots, StaysOff };
AfterFence afterFence(const NodeName &node, const ClusterSnapshot &snapshot);

// `fence_node` on the node that stays; then the victim is seen to leave, and to come back or to
// stay off. Pure; any thread.
ActionPlan planFence(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
