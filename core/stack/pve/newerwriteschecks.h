// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// What plans declare and say about the writes that a failover leaves on the old node. The copy
// guard decides whether any are lost.
namespace Core
{
// A migration runs the guest's replication job, even if that is paused.
CopyEffects copyEffectsOfMoves(const QList<int> &guests, const NodeName &target,
                               const ClusterSnapshot &snapshot);
// Adds those of the HA shutdown policy "migrate" to a plan that reboots or shuts down a node.
void declareMovesOfShutdown(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot);
// Those with newer writes on the node, which failback or the load balancer may move there.
QList<int> guestsThatHaMayMoveTo(const NodeName &node, const ClusterSnapshot &snapshot);
// The effects of these migrations. Adds the way to prevent them.
CopyEffects copyEffectsOfFailback(ActionPlan &plan, const NodeName &node,
                                  const ClusterSnapshot &snapshot);
// Adds them to the steps that bring the node back.
void declareFailback(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);

// For a plan that replicates or migrates the guest, or deletes its replica.
void adviseSavingWrites(ActionPlan &plan, int guest, const ClusterSnapshot &snapshot);
// For a plan that warns of a restart from the replica, so that no alert repeats the warning.
void expectNewerWrites(ActionPlan &plan, int guest);
// For a plan that cuts the power of a node with running guests.
void warnOfReplicaRestarts(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core
