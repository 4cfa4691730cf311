// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Plans in which the user declares a node dead instead of the cluster (rules 5 and 7). They require
// an administrator, a typed confirmation and a reason. A BMC that reports on, or a node that
// responds, blocks them. A BMC that reports off is read twice more before anything is sent. Without
// a BMC reading, the user vouches for the state by typing "absolutely NODE".
namespace Core
{
// Gives quorum to `verb.node` alone, which lacks it. Only the verb's node is used. Pure; any
// thread.
ActionPlan planLowerVotes(const Verb &verb, const ClusterSnapshot &snapshot);

// For the stack-specific overrides. Checks that the node is dead: it is unreachable and its BMC
// reports off, or the user vouches for it.
void checkNodeIsDead(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
                     const char *rule);
// The same check, plus the steps that query the BMC again. If pending fencing prevents a BMC
// reading from being refreshed, a step repeats the reading, because it would otherwise block the
// plan forever.
void requireNodeIsDead(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
                       const char *rule);
// `kind` is used to look up the result if the program dies during the action.
void requireOverrideConfirmation(ActionPlan &plan, VerbKind kind);
// Adds a table of the guests that HA will start once `node` counts as fenced.
void listGuestsToRecover(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core
