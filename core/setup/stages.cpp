// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/stages.h"

#include "core/action/safety/copyguard.h"
#include "core/action/steps/steps.h"
#include "core/model/health/jobs.h"
#include "core/setup/hoststeps.h"
#include "core/setup/reboot.h"
#include "core/setup/repair/volumesurvey.h"
#include "core/setup/slowmachines.h"
#include "core/setup/stagefailover.h"
#include "core/setup/standbyjoin.h"
#include "core/setup/surveyscript.h"
#include "core/setup/trainingroot.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Returns a report that explains why the stage cannot be checked, or nullopt if it can.
std::optional<StageReport> unusableSurveyReport(const Stage &stage, const SetupState &state)
{
    StageReport report{.summary = Message::tr("Not checked")};
    for (const NodeName &node : state.spec.nodeNames()) {
        const Platform *platform = platformNamed(state.of(node).value("platform"));
        if (!state.surveys.contains(node) && stage.checksAbsentNode
            && state.surveys.contains(state.spec.peerOf(node).name))
            continue;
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

// A check that runs for each node or volume can find the same cause several times.
QList<Finding> withoutRepeats(const QList<Finding> &findings)
{
    QList<Finding> distinct;
    for (const Finding &finding : findings) {
        const auto isSame = [&finding](const Finding &other) {
            return other.id == finding.id && other.text == finding.text;
        };
        if (std::ranges::none_of(distinct, isSame))
            distinct << finding;
    }
    return distinct;
}

ActionPlan emptyPlan(const Stage &stage, const SetupSpec &spec)
{
    ActionPlan plan;
    plan.title = Message::tr("Setup: %1", {MessageList{stage.title}});
    plan.touches = spec.nodeNames();
    plan.confirmation.kind = ConfirmationKind::OneClick;
    plan.needs = UserRole::Administrator;
    plan.job = jobOfStage(stage);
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

// "NODE:DEVICE" for a disk replacement, else empty.
QString newDiskOperand(const Stage &stage, const SetupSpec &spec)
{
    for (const SetupNode &node : spec.nodes) {
        const QString disk = node.settings[newDiskSetting()];
        if (QLatin1StringView(stage.id).startsWith(u"replace-") && !disk.isEmpty())
            return node.name.text() + u':' + disk;
    }
    return {};
}

void describeStageJob(const Stage &stage, StageDirection direction, const StageRequest &request,
                      ActionPlan &plan)
{
    // A stage may take over the plan of a verb, which has its own kind.
    plan.job.kind = jobOfStage(stage).kind;
    plan.job.subject = jobOfStage(stage).subject;
    plan.job.undoesStage = direction == StageDirection::Undo;
    plan.job.newDisk = newDiskOperand(stage, request.state.spec);
    // A console that was killed during the last step leaves the record of a stage that is done.
    for (const Job &job : jobsOf(request.snapshot)) {
        const Stage *other = stageNamed(job.intent.subject, platformOf(request.state));
        if (job.state == JobState::Unfinished && job.intent.kind == JobKind::Setup
            && !job.intent.undoesStage && other
            && checkStage(*other, request.state).state == StageState::Done)
            plan.finishesJobs << job.id();
    }
}

// Every stage reads its progress from the machines, so the same command resumes it.
SafeState resumeStageSafeState(const Stage &stage, StageDirection direction,
                               const SetupState &state)
{
    const QString id = QString::fromLatin1(stage.id);
    const bool applies = direction == StageDirection::Apply;
    QStringList args{applies ? u"apply"_s : u"undo"_s, id};
    if (applies && stage.check(state).needsPasswords)
        args << (id == u"second-fencing" ? u"--pdu-password-file"_s : u"--bmc-password-file"_s)
             << u"FILE"_s;
    if (const QString disk = newDiskOperand(stage, state.spec); !disk.isEmpty())
        args << u"--new-disk"_s << disk;
    const MessageList title{stage.title};
    return {applies ? Message::tr("the stage “%1” is done", {title})
                    : Message::tr("the stage “%1” is undone", {title}),
            binomectlLine(u"setup"_s, args)};
}

void completeSteps(const Stage &stage, StageDirection direction, const SetupState &state,
                   ActionPlan &plan)
{
    allowForSlowMachines(plan);
    confineSteps(plan.steps, state.spec);
    // Once the cluster exists, a node joins only after a reboot.
    const NodeName joining = plan.changes.nodes.key(NodeChange::Joins);
    if (!joining.isEmpty() && QLatin1StringView(stage.id) != u"cluster")
        plan.steps.push_back(recheckStagesStep(state, joining));
    const SafeState resumed = resumeStageSafeState(stage, direction, state);
    for (Step &step : plan.steps) {
        if (step.info.safeState == SafeState())
            step.info.safeState = resumed;
    }
}

// No stage ends a standby or a maintenance.
bool leavesNodeOutOfService(const SetupState &state, const ActionPlan &plan)
{
    const auto isOut = [&state](const NodeName &node) {
        return isSurveyedInStandby(state, node) || state.of(node).has("ha-maintenance");
    };
    return std::ranges::any_of(state.spec.nodeNames(), isOut)
        || std::ranges::count(plan.findings, u"setup.cluster.standby"_s, &Finding::id) > 0;
}

// Surveys one machine for each query, then makes the plan.
struct SurveyingPlanner {
    const Stage *stage;
    PlanMaker makePlan;
    BmcPasswords passwords;
    SnapshotPtr snapshot;

    ActionPlan readWatcher(const SetupState &state) const
    {
        ActionPlan plan = emptyPlan(*stage, state.spec);
        plan.query
            = PlanQuery{state.spec.watcher(), watcherSurveyCommand(),
                        [planner = *this, state](const Expected<CommandOutput> &output) {
                            SetupState more = state;
                            more.watcher = output.and_then(parseWatcherState);
                            return planner.makePlan(*planner.stage, {more, *planner.snapshot});
                        }};
        return plan;
    }

    ActionPlan next(const SetupState &state) const
    {
        const qsizetype surveyed = state.surveys.size() + state.failures.size();
        const NodeName machine = state.spec.machines().value(surveyed);
        if (machine.isEmpty() && stage->readsWatcher && !state.watcher
            && !state.spec.watcher().isEmpty())
            return readWatcher(state);
        if (machine.isEmpty())
            return makePlan(*stage, {state, *snapshot, passwords});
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

JobIntent jobOfStage(const Stage &stage)
{
    const QString id = QString::fromLatin1(stage.id);
    return {.kind = id == u"replace-disk" ? JobKind::DiskReplacement : JobKind::Setup,
            .subject = id};
}

StageReport checkStage(const Stage &stage, const SetupState &state)
{
    if (const std::optional<StageReport> unusable = unusableSurveyReport(stage, state))
        return *unusable;
    StageReport report = stage.check(state);
    report.findings = withoutRepeats(report.findings);
    // The stage that fixes the host settings is checked only on request.
    if (QLatin1StringView(stage.id) == u"servers")
        report.findings << hostFindings(surveyedHosts(state));
    return report;
}

ActionPlan planStage(const Stage &stage, StageDirection direction, const StageRequest &request)
{
    ActionPlan plan = emptyPlan(stage, request.state.spec);
    if (const std::optional<StageReport> unusable = unusableSurveyReport(stage, request.state))
        plan.findings = unusable->findings;
    else if (direction == StageDirection::Apply)
        addApplySteps(stage, request, plan);
    else if (stage.undo)
        stage.undo(request, plan);
    plan.findings = withoutRepeats(plan.findings);
    if (plan.steps.empty() && !plan.blocked())
        block(plan, "setup.nothing", Message::tr("There is nothing to undo."));
    if (!plan.steps.empty())
        completeSteps(stage, direction, request.state, plan);
    guardCopies(plan, request.snapshot);
    describeStageJob(stage, direction, request, plan);
    if (plan.verb || plan.blocked())
        return plan;
    if (leavesNodeOutOfService(request.state, plan))
        plan.changes.failover = Verdict{VerdictState::Warning, Message::tr("No failover yet")};
    else
        plan.changes.failover
            = failoverAfterStage(stage, direction, plan.changes, request.snapshot);
    return plan;
}

Planner stagePlanner(const Stage &stage, StageDirection direction, const SetupSpec &spec,
                     const BmcPasswords &passwords)
{
    return surveyingPlanner(stage, spec, passwords,
                            [direction](const Stage &planned, const StageRequest &request) {
                                return planStage(planned, direction, request);
                            });
}

Planner surveyingPlanner(const Stage &stage, const SetupSpec &spec, const BmcPasswords &passwords,
                         const PlanMaker &makePlan)
{
    return [stage = &stage, makePlan, spec, passwords](const ClusterSnapshot &snapshot) {
        const SurveyingPlanner planner{stage, makePlan, passwords,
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
