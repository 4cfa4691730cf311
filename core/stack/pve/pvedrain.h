// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Handles the guests that could not leave a node, or return to it.
namespace Core
{
// Waits while the HA manager tries by itself. A guest that is then down is moved to `node` and
// started.
Expected<void> restartGuestsOn(Shell &shell, const NodeName &node, const QList<int> &guests);
Expected<void> undoPveMaintenance(Shell &shell, const NodeName &node, const QList<int> &guests);
// The manager tries only once to move a guest back after a maintenance. If a guest was locked, this
// step migrates the guests that did not return.
Step withLockedGuestReturn(Step step, const NodeName &node, const QList<int> &guests);

// The running guests that HA's load balancer may move while both nodes are in service.
QList<GuestView> rebalancedGuestsOf(const ClusterSnapshot &snapshot);
} // namespace Core
