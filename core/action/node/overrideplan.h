// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// What a person orders who takes a node for dead in the cluster's place (rules 5 and 7). It needs
// an administrator, a word typed and a reason. A BMC that says on, or a node that answers, blocks
// it; a BMC that says off is read twice again before anything is sent; where none tells, the person
// vouches for it by typing "absolutely NODE".
namespace Core
{
// Quorum for `verb.node` alone, which has none. Of the verb its node alone counts. Pure; any
// thread.
ActionPlan planLowerVotes(const Verb &verb, const ClusterSnapshot &snapshot);

// For such plans of one kind of cluster. Who is taken for dead must be: by its silence and its
// BMC, or by the word of a person.
void checkDead(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
               const char *rule);
// The same check, plus the steps that query the BMC again. A reading that pending fencing keeps
// from being renewed is repeated by a step, because it would otherwise block the plan forever.
void requireDead(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
                 const char *rule);
// kind: by which what became of it is looked up when the program died in the middle.
void askOverride(ActionPlan &plan, VerbKind kind);
} // namespace Core
