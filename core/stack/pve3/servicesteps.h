// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdsteps.h"
#include "core/action/node/nodedraft.h"

// A node's cluster services stopped and started by their init scripts, in the order in which the
// cluster lets go of it: rgmanager, fence domain, cman. Each is verified by the script's own status
// and by the word of the node that stays.
namespace Core
{
// Unless rgmanager is known not to run there: it keeps a node from leaving the fence domain. Not
// sent while it owns something there, when `emptied` or when it tells nothing.
void addStopOfRgmanager(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
                        bool emptied);
Step startRgmanagerStep(const NodeName &node);

// Sent only while the cluster keeps its quorum without the node and nobody is being fenced, by a
// picture asked for at that moment (rule 2).
Step leaveDomainStep(const NodeName &node, const NodeName &stays);
Step stopCmanStep(const NodeName &node, const NodeName &stays);
// The last one: nobody is left to keep a quorum for, or to tell of it.
Step stopLastCmanStep(const NodeName &node);

// cman, then the fence domain: the init script joins it only when FENCE_JOIN says so.
Step startCmanStep(const NodeName &node, const NodeName &stays);
Step joinDomainStep(const NodeName &node, const NodeName &stays);
// The node is back when the one that stayed sees it so and its copies are on their way. %1 of the
// title is the node.
void addReturn(NodeDraft &draft, const char *title, Condition isBack);
} // namespace Core
