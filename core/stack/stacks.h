// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stack.h"

// The kinds of cluster, and what is asked of whichever a picture shows. Pure; any thread.
namespace Core
{
const QList<const Stack *> &allStacks();
// By what was found on its nodes, never by a version number; the first one until something was.
const Stack &stackOf(const ClusterSnapshot &snapshot);
// With that as its kind: what lies below the stacks asks the picture, see kindOf().
ClusterSnapshot recognised(ClusterSnapshot snapshot);

Providers allProviders(); // of every kind, and of any machine
// The question of a node that has this id; null: none has.
const Probe *probeOf(const ProbeId &id);

// The plan of a wish as the cluster's kind carries it out.
ActionPlan planVerb(const Verb &verb, const ClusterSnapshot &snapshot);
// Whether that kind of cluster has such an action at all; where not, none is offered.
bool hasVerb(VerbKind kind, const ClusterSnapshot &snapshot);

ActionPlan planActivation(const ActivationRequest &wish, const ClusterSnapshot &snapshot);
Planner activationOf(const ActivationRequest &wish);
// None: a node has quorum, nobody answers, or this kind gives quorum to one node instead.
std::optional<Planner> rescueOf(const ActivationRequest &wish, const ClusterSnapshot &snapshot);
// The file that one of these planners writes; null: it is another action.
const QByteArray *configurationIn(const Planner &planner);
} // namespace Core
