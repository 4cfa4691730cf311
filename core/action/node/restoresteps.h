// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/node/restoreplan.h"
#include "core/model/facts/guests.h"

namespace Core
{
bool canRebuildNodes(const ClusterSnapshot &snapshot); // with the stage replace-node
// Why the job cannot continue with this system on the node. Empty if it can.
Message newSystemObstacle(const NodeName &node, const ClusterSnapshot &snapshot);
Message lostDiskObstacle(const RestoreStack &stack, const NodeName &node,
                         const ClusterSnapshot &snapshot);
bool areReplicasInSync(const ClusterSnapshot &snapshot);

// Runs another plan, unless it would stop or restart a guest.
Expected<void> runWithoutOutage(Shell &shell, const Planner &planner);

Step awaitSameSystemStep(const NodeName &node);
Step restoreMembershipStep(const RestoreStack &stack, const NodeName &node);
// Both copies must be readable to tell, so this comes after the return of the other node.
Step reconnectIfHarmlessStep(const ResourceName &resource, const NodeName &node);
Step awaitCopyStep(const RestoreStack &stack, const NodeName &node);
Step checkFitnessStep(const NodeHolding &holding, const NodeName &node);
// Stops rather than interrupt a guest that is not in `mayRestart`.
Step admissionStep(const NodeHolding &holding, const NodeName &node, const QList<int> &mayRestart);
// Leaves the guest where it is if it cannot move live.
Step moveBackStep(const RestoreStack &stack, const GuestView &guest, const NodeName &node);
} // namespace Core
