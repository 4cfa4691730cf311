// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdsteps.h"
#include "core/action/node/nodedraft.h"

// Stops and starts a node's cluster services through their init scripts. The stop order is
// rgmanager, fence domain, cman. Each step is verified by the script's status and by the remaining
// node.
namespace Core
{
// Adds the step unless rgmanager is known to be stopped, since it prevents leaving the fence
// domain. If `emptied` is set or rgmanager reports nothing, the command is not sent while it owns a
// service on the node.
void addRgmanagerStopStep(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
                          bool emptied);
Step startRgmanagerStep(const NodeName &node);

// Sent only if a fresh snapshot shows that the cluster keeps quorum without the node and no fencing
// is in progress (rule 2).
Step leaveDomainStep(const NodeName &node, const NodeName &survivor);
Step stopCmanStep(const NodeName &node, const NodeName &survivor);
// For the last node: no peer remains to need quorum or to confirm the stop.
Step stopLastCmanStep(const NodeName &node);

// Start cman, then join the fence domain; the init script joins only if FENCE_JOIN is set to do so.
Step startCmanStep(const NodeName &node, const NodeName &survivor);
Step joinDomainStep(const NodeName &node, const NodeName &survivor);
// The node is back once the remaining node sees it and its replicas are catching up. %1 in the
// title is the node.
void addWaitForReturn(NodeDraft &draft, const char *title, Condition isBack);
} // namespace Core
