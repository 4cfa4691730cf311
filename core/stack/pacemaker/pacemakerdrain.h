// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Empties a node, and keeps the resources running when they cannot leave it.
namespace Core
{
// Starts the plan of a standby, a leave, a reboot or a shutdown with the drain of the verb's node.
// The drain migrates live every guest that can, then sets standby. Its impact is simulated.
ActionPlan withDrainFirst(ActionPlan plan, const Verb &verb, const ClusterSnapshot &snapshot);

// Implementations of UndoDrain.
Expected<void> undoStandby(Shell &shell, const NodeName &node, const QList<int> &guests);
Expected<void> undoLeave(Shell &shell, const NodeName &node, const QList<int> &guests);

// Reboots or shuts down a node only once its resources run on the peer. A plain shutdown would move
// them too, but could not move them back.
ActionPlan planDrainedShutdown(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
