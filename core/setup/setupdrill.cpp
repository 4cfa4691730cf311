// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupdrill.h"

#include "core/action/steps/steps.h"
#include "core/action/steps/testedstep.h"
#include "core/stack/stacks.h"

#include <algorithm>

namespace Core
{
void planActionWithRecord(const Verb &verb, const StageRequest &request, Step record,
                          ActionPlan &plan)
{
    const QList<Finding> stageFindings = plan.findings;
    plan = planVerb(verb, request.snapshot);
    for (const Finding &finding : stageFindings)
        addFinding(plan, finding);
    if (!plan.blocked())
        plan.steps.push_back(std::move(record));
}

void planMeasuredDrill(const NodeName &victim, const StageRequest &request,
                       const std::function<Step(const QString &seconds)> &record, ActionPlan &plan)
{
    // Only the nodes have to reach the BMCs, so the drill does not rely on one that never replied.
    ClusterSnapshot snapshot = request.snapshot;
    auto &bmcViews = snapshot.machines[victim].bmc;
    if (std::ranges::none_of(bmcViews, [](const auto &view) { return view.value.has_value(); }))
        bmcViews.clear();
    planActionWithRecord({VerbKind::DrillPowerLoss, victim}, {request.state, snapshot},
                         record(QStringLiteral("SECONDS")), plan);
    if (plan.blocked())
        return;
    plan.confirmation.reason = false;
    plan.steps.back().execute
        = [record, measured = plan.measuredOutage](Shell &shell) -> Expected<void> {
        const std::optional<std::chrono::seconds> outage = measured();
        if (!outage)
            return conditionNotMetError(
                Message::tr("The failover was not measured. Run the drill again."));
        return record(QString::number(outage->count())).execute(shell);
    };
}

std::vector<Step> manualDrillSteps(const SetupSpec &spec, const char *statusCommand)
{
    const NodeName &victim = spec.nodes[0].name;
    const NodeName &survivor = spec.nodes[1].name;
    return {
        stepWithStateTests({.title = Message::tr("Reset %1 without a shutdown", {victim.text()}),
                            .copies = CopyEffects::resets(victim)},
                           {{victim, visibleScript("echo b >/proc/sysrq-trigger")}}, {}),
        stepWithStateTests(
            {.title = Message::tr("Wait for %1 to fence %2 and recover the HA guests",
                                  {survivor.text(), victim.text()}),
             .copies = CopyEffects::none()},
            {{survivor, visibleScript(statusCommand)}}, {})};
}
} // namespace Core
