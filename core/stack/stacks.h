// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stack.h"

// The registry of stacks, and functions that dispatch to a snapshot's stack. Pure; any thread.
namespace Core
{
const QList<const Stack *> &allStacks();
// Chosen by the providers found on the nodes, never by a version number. Until one is detected,
// returns the snapshot's last known stack, or else the first stack.
const Stack &stackOf(const ClusterSnapshot &snapshot);
// Stores the detected stack in the snapshot, where lower layers read it with kindOf().
ClusterSnapshot withDetectedStack(ClusterSnapshot snapshot);
// "Proxmox VE 9". The version is left out unless the nodes agree. Empty until a stack is detected.
QString platformNameOf(const ClusterSnapshot &snapshot);

Providers allProviders(); // the providers of all stacks, plus the generic ones
// The node probe with this id, or null.
const Probe *probeOf(const ProbeId &id);

// Plans the request with the snapshot's stack.
ActionPlan planVerb(const Verb &verb, const ClusterSnapshot &snapshot);
// Whether the snapshot's stack supports the action. Unsupported actions are not offered.
bool hasVerb(VerbKind kind, const ClusterSnapshot &snapshot);

ActionPlan planActivation(const ActivationRequest &request, const ClusterSnapshot &snapshot);
Planner activationPlannerFor(const ActivationRequest &request);
// Returns nullopt if a node has quorum, no node is reachable, or the stack recovers by forcing
// quorum on one node instead.
std::optional<Planner> rescuePlannerFor(const ActivationRequest &request,
                                        const ClusterSnapshot &snapshot);
// The file that one of these planners writes; null for any other action.
const QByteArray *configurationIn(const Planner &planner);
} // namespace Core
