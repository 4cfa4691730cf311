// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Runs `fence_ack_manual` on the node that is trying to fence `verb.node`, and only while it is
// trying. Only the verb's node is used. See overrideplan.h for permissions and checks. Pure; any
// thread.
ActionPlan planAckFence(const Verb &verb, const ClusterSnapshot &snapshot);
// Whether the machine reports that its fenced is currently trying to fence the victim.
bool isFencing(const Machine &machine, const NodeName &victim, const ClusterSnapshot &snapshot);
} // namespace Core
