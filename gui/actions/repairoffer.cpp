// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/repairoffer.h"

#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/restoreplan.h"

#include <algorithm>

namespace Gui
{
bool isPartOfRepair(const Core::ActionPlan &plan)
{
    return plan.verb && std::ranges::any_of(plan.steps, [](const Core::Step &step) {
               return step.info.effect.kind == Core::EffectKind::Record;
           });
}

std::optional<ActionOffer> nextRepairOffer(const Core::ClusterSnapshot &snapshot)
{
    QList<Core::Planner> planners;
    for (const Core::RepairRecord &record : Core::unfinishedRepairs(snapshot))
        planners << [resource = record.resource](const Core::ClusterSnapshot &now) {
            return Core::planRepair({resource}, now);
        };
    for (const Core::SavedVersion &version : Core::assessedVersions(snapshot)) {
        if (version.isRecommended())
            planners <<
                [request = Core::CopyRequest{version.owner, version.node}](
                    const Core::ClusterSnapshot &now) { return Core::planRestore(request, now); };
    }
    if (planners.isEmpty())
        return std::nullopt;
    const Core::ActionPlan plan = planners.first()(snapshot);
    return ActionOffer{plan.verb.value_or(Core::Verb()), plan, planners.first()};
}
} // namespace Gui
