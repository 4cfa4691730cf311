// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"
#include "core/plan/plan.h"

// Checks for guests that would start on a copy that lacks the other side's writes (rule 13). Pure.
namespace Core
{
// The guests are about to start on `node`. An older copy there is a blocker while the other side is
// reachable, since the sides can be connected. Otherwise it is an error, which an administrator may
// override with a reason. An unknown state is a warning, or an error if a guest with unknown disks
// leaves the node on which such a resource is Primary. A stopped guest whose saved copy awaits a
// decision is a blocker. A start that DRBD's constraint prevents is an error: the guest stays down.
void checkStartsOn(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &node,
                   const ClusterSnapshot &snapshot);

// `node` is about to go down. Warns about guests that wait for a saved copy and start at its boot.
void warnOfBootWithoutCopy(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
// `node` is about to go down while the resource is disconnected. Warns if the after-sb policy may
// discard either side's writes when it rejoins.
void warnOfAutomaticDiscard(ActionPlan &plan, const NodeName &node, const ReplicationView &view,
                            const ClusterSnapshot &snapshot);

// `node` goes down while the resource is disconnected. Says which copy is newer, and names the HA
// guests that would restart on old data. Adds nothing if the node died while its copy was
// connected.
void reportDisconnected(ActionPlan &plan, const NodeName &node, const ReplicationView &view,
                        const ClusterSnapshot &snapshot);
} // namespace Core
