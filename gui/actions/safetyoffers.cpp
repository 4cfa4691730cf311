// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/safetyoffers.h"

#include "core/action/safety/safestate.h"
#include "core/model/facts/firstof.h"
#include "core/stack/stacks.h"
#include "gui/actions/actionrecord.h"

namespace Gui
{
namespace
{
std::optional<ActionOffer> offerUnlessBlocked(const Core::Verb &verb,
                                              const Core::ClusterSnapshot &snapshot)
{
    const Core::Planner planner
        = [verb](const Core::ClusterSnapshot &now) { return Core::planVerb(verb, now); };
    const Core::ActionPlan plan = planner(snapshot);
    if (plan.blocked())
        return std::nullopt;
    return ActionOffer{verb, plan, planner};
}
} // namespace

std::optional<ActionOffer> unblockingOffer(const Core::ActionPlan &plan,
                                           const Core::ClusterSnapshot &snapshot)
{
    const Core::Finding *blocker
        = Core::firstWith(plan.findings, &Core::Finding::id, QStringLiteral("start.twice"));
    if (!blocker)
        return std::nullopt;
    return offerUnlessBlocked({.kind = Core::VerbKind::ShutdownGuest, .vmid = blocker->guest},
                              snapshot);
}

Core::SafeState pendingSafeStateOf(const ActionRecord &record,
                                   const Core::ClusterSnapshot &snapshot)
{
    const QList<Core::Finding> &notes = record.notes();
    const int failed = record.outcome() ? record.outcome()->step : -1;
    if (failed < 0 || size_t(failed) >= record.plan().steps.size()
        || !Core::firstWith(notes, &Core::Finding::id, QStringLiteral("action.safeStatePending")))
        return {};
    return Core::adaptSafeState(record.plan().steps[size_t(failed)].info.safeState, snapshot);
}

std::optional<ActionOffer> safeStateOffer(const ActionRecord &record,
                                          const Core::ClusterSnapshot &snapshot)
{
    const Core::SafeState state = pendingSafeStateOf(record, snapshot);
    return state.verb ? offerUnlessBlocked(*state.verb, snapshot) : std::nullopt;
}
} // namespace Gui
