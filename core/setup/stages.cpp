// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/stages.h"

#include "core/action/steps/steps.h"
#include "core/setup/surveyscript.h"
#include "core/setup/trainingroot.h"

#include <algorithm>

namespace Core
{
namespace
{
// Why the stage cannot be judged; none if it can.
std::optional<StageReport> unusableSurvey(const Stage &stage, const SetupState &state)
{
    StageReport report{.summary = Message::tr("Not checked")};
    for (const NodeName &node : state.spec.nodeNames()) {
        const Platform *platform = platformNamed(state.of(node).value("platform"));
        if (!state.surveys.contains(node))
            report.block("setup.unreachable",
                         Message::tr("%1 could not be checked: %2",
                                     {node.text(), MessageList{state.failures.value(node).what}}));
        else if (!platform || stageNamed(QString::fromLatin1(stage.id), *platform) != &stage)
            report.block("setup.platform",
                         Message::tr("The system on %1 is not supported, or differs from the "
                                     "system on the other node.",
                                     {node.text()}));
    }
    return report.isBlocked() ? std::optional(report) : std::nullopt;
}

ActionPlan emptyPlan(const Stage &stage, const SetupSpec &spec)
{
    ActionPlan plan;
    plan.title = Message::tr("Setup: %1", {MessageList{stage.title}});
    plan.touches = spec.nodeNames();
    plan.confirmation.kind = ConfirmationKind::OneClick;
    plan.needs = UserRole::Administrator;
    return plan;
}

void addApplySteps(const Stage &stage, const StageRequest &request, ActionPlan &plan)
{
    const StageReport report = stage.check(request.state);
    for (const Finding &finding : report.findings)
        addFinding(plan, finding);
    if (report.state == StageState::Ready)
        stage.plan(request, plan);
    else if (report.state == StageState::Done)
        block(plan, "setup.done", Message::tr("This stage is already done."));
    else if (!plan.blocked())
        block(plan, "setup.waiting", report.summary);
}

// Surveys one machine for each query, then makes the plan.
struct SurveyingPlanner {
    const Stage *stage;
    StageDirection direction;
    BmcPasswords passwords;
    SnapshotPtr snapshot;

    ActionPlan next(const SetupState &state) const
    {
        const qsizetype surveyed = state.surveys.size() + state.failures.size();
        const NodeName machine = state.spec.machines().value(surveyed);
        if (machine.isEmpty())
            return planStage(*stage, direction, {state, *snapshot, passwords});
        ActionPlan plan = emptyPlan(*stage, state.spec);
        plan.query
            = PlanQuery{machine, surveyCommand(state.spec, machine),
                        [planner = *this, state, machine](const Expected<CommandOutput> &output) {
                            SetupState more = state;
                            more.add(machine, output, QDateTime::currentDateTimeUtc());
                            return planner.next(more);
                        }};
        return plan;
    }
};
} // namespace

StageReport checkStage(const Stage &stage, const SetupState &state)
{
    const std::optional<StageReport> unusable = unusableSurvey(stage, state);
    return unusable ? *unusable : stage.check(state);
}

ActionPlan planStage(const Stage &stage, StageDirection direction, const StageRequest &request)
{
    ActionPlan plan = emptyPlan(stage, request.state.spec);
    if (const std::optional<StageReport> unusable = unusableSurvey(stage, request.state))
        plan.findings = unusable->findings;
    else if (direction == StageDirection::Apply)
        addApplySteps(stage, request, plan);
    else if (stage.undo)
        stage.undo(request, plan);
    if (plan.steps.empty() && !plan.blocked())
        block(plan, "setup.nothing", Message::tr("There is nothing to undo."));
    confineSteps(plan.steps, request.state.spec);
    return plan;
}

Planner stagePlanner(const Stage &stage, StageDirection direction, const SetupSpec &spec,
                     const BmcPasswords &passwords)
{
    return [stage = &stage, direction, spec, passwords](const ClusterSnapshot &snapshot) {
        const SurveyingPlanner planner{stage, direction, passwords,
                                       std::make_shared<const ClusterSnapshot>(snapshot)};
        return planner.next({spec});
    };
}

bool isSetupSupported(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(snapshot.machines, [](const Machine &machine) {
        return machine.kind == MachineKind::Node && !machine.providers.isEmpty();
    });
}
} // namespace Core
