// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Warnings for the plans that endanger the writes that a failover has left on the old node.
namespace Core
{
// For a plan that replicates or migrates the guest, or deletes its replica. If writes are at risk,
// the plan also requires a typed confirmation.
void warnOfErasedWrites(ActionPlan &plan, int guest, const ClusterSnapshot &snapshot);

// For a plan that brings the node back. Requires a typed confirmation if HA would
// erase them first.
void warnOfFailback(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
// For a plan that warns of a restart from the replica, so that no alert repeats the warning.
void expectNewerWrites(ActionPlan &plan, int guest);
// For a plan that cuts the power of a node with running guests.
void warnOfReplicaRestarts(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core
