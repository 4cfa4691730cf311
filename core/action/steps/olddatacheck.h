// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"
#include "core/plan/plan.h"

// Checks for guests that could not start on a copy (rule 13). The copy guard checks whether a start
// loses writes. Pure.
namespace Core
{
// The guests are about to start on `node`. No valid copy there is a blocker, and so is a stopped
// guest whose saved copy awaits a decision. A start that DRBD's constraint prevents is an error:
// the guest stays down.
void checkStartsOn(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &node,
                   const ClusterSnapshot &snapshot);

// `node` is about to go down. Warns about guests that wait for a saved copy and start at its boot.
void warnOfBootWithoutCopy(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);

// `node` goes down while the resource is disconnected. Says which copy is newer. Adds nothing if
// the node has died without writes of its own.
void reportDisconnected(ActionPlan &plan, const NodeName &node, const ReplicationView &view,
                        const ClusterSnapshot &snapshot);
} // namespace Core
