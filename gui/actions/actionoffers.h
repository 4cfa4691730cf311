// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "gui/base/clusterview.h"
#include "gui/base/subject.h"

namespace Gui
{
// An action offered for a subject. Its plan shows whether the action is blocked.
struct ActionOffer {
    Core::Verb verb;
    Core::ActionPlan plan; // planned on the current snapshot
    Core::Planner planner;
};

// For a machine: the node actions, then those of each resource on it. For a guest: the qm or HA
// service actions. For a resource: every verb on each of its sides, by node.
QList<ActionOffer> offersFor(const Subject &subject, const ClusterView &view);
QList<ActionOffer> allOffers(const ClusterView &view);
ActionOffer offerOf(const Core::Verb &request, const ClusterView &view);
// Returns the offer of one verb for the subject, or nullopt if the verb does not apply.
std::optional<ActionOffer> offerOf(Core::VerbKind kind, const Subject &subject,
                                   const ClusterView &view);
// The offer to move a guest to the given node, for example after drag and drop.
ActionOffer moveOffer(int guest, const Core::NodeName &target, const ClusterView &view);

// The title in each language, then with the other words for its verb.
QStringList searchNamesOf(const ActionOffer &offer);

// "Put guest 101 under HA", or the reverse. This is done by a cluster.conf recipe, not by a plan.
Core::Message haToggleLabel(const Core::GuestView &guest);

// The reason why the action cannot run now; empty if it is available.
QString disabledReason(const ActionOffer &offer);

// Returns the message in every supported language, starting with the current one.
QStringList namesInAllLanguages(const Core::Message &message);
} // namespace Gui
