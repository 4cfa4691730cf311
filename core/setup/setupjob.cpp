// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupjob.h"

#include "core/action/steps/steps.h"
#include "core/model/facts/firstof.h"
#include "core/setup/stagefailover.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString jobTableId(const Stage &stage)
{
    return u"setup.next."_s + QLatin1StringView(stage.id);
}

PlanTable upcomingStepsTable(const Stage &stage, const ActionPlan &plan)
{
    PlanTable table{
        .id = jobTableId(stage),
        .title = Message::tr("Then, without another confirmation: %1", {MessageList{plan.title}}),
        .columns = {Message::tr("Steps")},
        .rows = {}};
    for (const Step &step : plan.steps)
        table.rows.append(QList<Message>{step.info.title});
    return table;
}

// A step that is no longer needed may be left out.
bool isSubsetOfAnnouncedSteps(const PlanTable &actual, const PlanTable &announced)
{
    return actual.id == announced.id && actual.title == announced.title
        && std::ranges::all_of(actual.rows, [&](const QList<Message> &row) {
               return actual.rows.count(row) <= announced.rows.count(row);
           });
}

bool needsOwnConfirmation(const ActionPlan &plan)
{
    return plan.blocked() || plan.confirmation.kind != ConfirmationKind::OneClick
        || plan.confirmation.reason || !plan.changes.nodes.isEmpty();
}

QList<Finding> findingsExceptNotes(const ActionPlan &plan)
{
    QList<Finding> findings = plan.findings;
    findings.removeIf([](const Finding &finding) { return finding.severity == Severity::Note; });
    return findings;
}

ActionPlan withUpcomingSteps(ActionPlan plan, const QList<JobPart> &parts)
{
    if (plan.query)
        plan.query->complete
            = [parts, complete = plan.query->complete](const Expected<CommandOutput> &output) {
                  return withUpcomingSteps(complete(output), parts);
              };
    for (const JobPart &part : parts) {
        if (plan.blocked() || needsOwnConfirmation(part.plan))
            break;
        plan.tables << upcomingStepsTable(*part.stage, part.plan);
        addFindingsOnce(plan, findingsExceptNotes(part.plan));
        if (!plan.verb && addsHaGuest(*part.stage))
            plan.changes.failover = failoverWithNewGuest();
    }
    return plan;
}

Message withNodesSwapped(Message text, const SetupSpec &spec)
{
    for (Argument &argument : text.args) {
        QString *word = std::get_if<QString>(&argument);
        if (word && spec.nodeNames().contains(NodeName(*word)))
            *word = spec.peerOf(NodeName(*word)).name.text();
    }
    return text;
}
} // namespace

ActionPlan planJob(const Stage &stage, const StageRequest &request)
{
    ActionPlan first = planStage(stage, StageDirection::Apply, request);
    if (first.blocked())
        return first;
    const QList<JobPart> parts = platformOf(request.state).extendJob(stage, request, first);
    return withUpcomingSteps(std::move(first), parts);
}

Planner jobPlanner(const Stage &stage, const SetupSpec &spec, const BmcPasswords &passwords)
{
    return surveyingPlanner(stage, spec, passwords, planJob);
}

const Stage *nextStageOfJob(const ActionPlan &confirmed, const Platform &platform)
{
    for (const PlanTable &table : confirmed.tables) {
        for (const Stage &stage : platform.stages) {
            if (table.id == jobTableId(stage))
                return &stage;
        }
    }
    return nullptr;
}

// The plans that `next` announces must be covered too, so that every job terminates.
bool jobCovers(const ActionPlan &confirmed, const Stage &stage, const ActionPlan &next)
{
    if (next.query || needsOwnConfirmation(next)
        || next.impact().harm > std::max(Harm::Pause, confirmed.impact().harm))
        return false;
    const auto wasShown = [&confirmed](const Finding &finding) {
        return firstWith(confirmed.findings, &Finding::text, finding.text) != nullptr;
    };
    const QList<PlanTable> actual = QList<PlanTable>{upcomingStepsTable(stage, next)} + next.tables;
    return std::ranges::all_of(findingsExceptNotes(next), wasShown)
        && std::ranges::equal(actual, confirmed.tables.mid(0, actual.size()),
                              isSubsetOfAnnouncedSteps);
}

ActionPlan reversedMigration(const ActionPlan &migration, const SetupSpec &spec)
{
    ActionPlan back;
    back.title = withNodesSwapped(migration.title, spec);
    back.confirmation = migration.confirmation;
    for (const Step &step : migration.steps) {
        back.steps.push_back({.info = {.title = withNodesSwapped(step.info.title, spec),
                                       .copies = CopyEffects::none()}});
    }
    return back;
}
} // namespace Core
