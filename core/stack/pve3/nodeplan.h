// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// A node's cluster services, and the node itself, in the order that keeps anybody from being taken
// for dead (rules 2, 6 and 11). Pure; any thread.
namespace Core
{
// Maintenance: the node is emptied without an outage, then rgmanager stops, and the fence domain
// and cman are left. EndMaintenance: whatever of it is missing, back in the reverse order.
// StopHa, StartHa, LeaveCluster (with rgmanager and the fence domain), JoinCluster (with
// the fence domain): what stops and starts elsewhere is listed.
// ShutDownNode, RebootNode: out of the cluster first, then from within; a node with the only good
// copy never, unless no other node runs (lastnodeplan.h).
ActionPlan planNode(const Verb &verb, const ClusterSnapshot &snapshot);
QList<VerbKind> verbsOfNode();
} // namespace Core
