// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// `fence_ack_manual` on the node that tries to fence `verb.node`, and only while it does. Of the
// verb its node alone counts; who may, and what is checked, as in overrideplan.h. Pure; any thread.
ActionPlan planAckFence(const Verb &verb, const ClusterSnapshot &snapshot);
// Its fenced tries to fence the victim now, by its own word.
bool isFencing(const Machine &machine, const NodeName &victim, const ClusterSnapshot &snapshot);
} // namespace Core
