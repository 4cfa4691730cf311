// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/jobcourse.h"

#include "core/action/node/restoreplan.h"
#include "core/action/run/jobrecord.h"
#include "core/action/steps/steps.h"
#include "core/action/steps/testedstep.h"
#include "core/base/messagecatalog.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/newsystem.h"
#include "core/model/health/jobs.h"
#include "core/plan/jobstages.h"
#include "core/setup/platform.h"
#include "core/stack/jobplans.h"
#include "core/stack/stacks.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
const QString nodeReplacementId = u"replace-node"_s;
const QString watcherStageId = u"alerts"_s;

QString restorationJobId()
{
    return JobIntent{JobKind::Restore}.jobId();
}

// In the record of a restoration, this stage is also the promise to run it.
Message watcherRenewalStage()
{
    return Message::tr("Give the watcher the new key");
}

bool hasManagedWatcher(const SetupSpec &spec)
{
    return !spec.isTraining() && !spec.watcher().isEmpty() && spec.profile.watcherData.isEmpty();
}

std::optional<Job> unfinishedJobWithId(const QString &id, const ClusterSnapshot &snapshot)
{
    const Jobs jobs = jobsOf(snapshot);
    const Job *job = firstWith(jobs, &Job::id, id);
    return job && job->state == JobState::Unfinished ? std::optional(*job) : std::nullopt;
}

// The planner adds those of the recorded guests that can still be moved.
std::optional<Verb> restorationWithoutGuests(const ClusterSnapshot &snapshot)
{
    const std::optional<Verb> recorded = recordedRestoration(snapshot);
    return recorded ? std::optional(Verb{recorded->kind, recorded->node}) : std::nullopt;
}

std::optional<Verb> restorationOfNewNode(const ClusterSnapshot &snapshot)
{
    std::optional<Verb> found;
    for (const NodeName &node : nodesOf(snapshot)) {
        const Verb verb{VerbKind::RestoreNode, node};
        if (isReplacedNode(node, snapshot) || hasUntrustedHostKey(machineOf(snapshot, node)))
            return verb;
        if (stageBeforeRestoration(planVerb(verb, snapshot)) == nodeReplacementId)
            found = verb;
    }
    return found;
}

// The new node may have nowhere to store it yet, so the record goes to its peer.
Step recordRestorationStep(const Verb &verb, const QList<Message> &promised,
                           const ClusterSnapshot &snapshot)
{
    const Job job{.intent = {JobKind::Restore},
                  .title = Message::tr("Restore redundancy with %1", {verb.node.text()}),
                  .request = requestToJson(verb),
                  .node = verb.node,
                  .remaining = promised};
    const NodeName peer = peerOf(snapshot, verb.node);
    const QString file = sharedRecordFile(job.intent);
    const Command store = storeJobRecordCommand(file, job);
    return selfVerifyingStep(
        {.title = Message::tr("Record what the restoration must do afterwards"),
         .copies = CopyEffects::none(),
         .preview = peer.text() + u"# cat >"_s + file,
         .effect = {.kind = EffectKind::Record},
         .safeState = {Message::tr("this action has changed nothing")}},
        [peer, store](Shell &shell) { return runExpectingSuccess(shell, peer, store); });
}

// A replacement takes several plans, and its own record is gone between them.
ActionPlan withPromises(ActionPlan plan, const Verb &verb, const QList<Message> &promised,
                        const ClusterSnapshot &snapshot)
{
    if (promised.isEmpty() || plan.blocked() || plan.steps.empty())
        return plan;
    plan.laterStages << promised;
    plan.finishesJobs.removeAll(restorationJobId());
    const std::optional<Job> record = unfinishedJobWithId(restorationJobId(), snapshot);
    if (record && record->remaining == promised && record->request == requestToJson(verb))
        return plan;
    Step step = recordRestorationStep(verb, promised, snapshot);
    step.info.stage = plan.steps.front().info.stage;
    plan.steps.insert(plan.steps.begin(), std::move(step));
    for (ExpectedEffect &effect : plan.job.effects) {
        ++effect.firstStep;
        effect.lastStep += effect.lastStep < ExpectedEffect().lastStep ? 1 : 0;
    }
    return plan;
}

ActionPlan withLaterStages(ActionPlan plan, const QList<Message> &stages)
{
    plan.laterStages = stages;
    return withCompletion(std::move(plan), [stages](const ActionPlan &completed) {
        return withLaterStages(completed, stages);
    });
}

ActionPlan planWatcherRenewal(const Stage &stage, const StageRequest &request)
{
    ActionPlan plan = planStage(stage, StageDirection::Apply, request);
    closeStage(plan.steps, watcherRenewalStage());
    plan.finishesJobs << restorationJobId();
    return plan;
}
} // namespace

JobCourse JobCourse::resuming(const QString &id, const ClusterSnapshot &snapshot)
{
    JobCourse course;
    if (const std::optional<Job> job = unfinishedJobWithId(id, snapshot))
        course = of(job->intent, restorationWithoutGuests(snapshot), snapshot).value_or(course);
    course.m_resumedJob = id;
    return course;
}

std::optional<JobCourse> JobCourse::of(const JobIntent &job, const std::optional<Verb> &verb,
                                       const ClusterSnapshot &snapshot)
{
    JobCourse course;
    if (job.kind == JobKind::Restore && verb && verb->kind == VerbKind::RestoreNode) {
        course.m_restoration = verb;
    } else if (isReplacement(job)) {
        course.m_part = Part::Replacement;
        course.m_stage = job.subject;
        course.m_restoration = restorationWithoutGuests(snapshot);
        if (!course.m_restoration && job.subject == nodeReplacementId)
            course.m_restoration = restorationOfNewNode(snapshot);
    } else {
        return std::nullopt;
    }
    course.m_renewsWatcher = course.owesAlerts(snapshot);
    return course;
}

bool JobCourse::includes(const ActionPlan &plan) const
{
    if (plan.job.kind == JobKind::Restore)
        return m_part == Part::Restoration && plan.verb && plan.verb->node == node();
    if (isReplacement(plan.job))
        return m_part == Part::Replacement && plan.job.subject == m_stage;
    return m_part == Part::Alerts && plan.job.subject == watcherStageId;
}

QString JobCourse::neededStage(const ClusterSnapshot &snapshot) const
{
    if (!m_stage.isEmpty() || !m_restoration || m_isRestored)
        return m_stage;
    // A new disk that fails in its turn is not overwritten again and again.
    const QString stage = stageBeforeRestoration(planVerb(*m_restoration, snapshot));
    return m_doneStages.contains(stage) ? QString() : stage;
}

bool JobCourse::owesAlerts(const ClusterSnapshot &snapshot) const
{
    const auto isRenewal
        = [](const Message &stage) { return codeOf(stage) == codeOf(watcherRenewalStage()); };
    const std::optional<Job> record = unfinishedJobWithId(restorationJobId(), snapshot);
    return m_renewsWatcher
        || (m_restoration && record && std::ranges::any_of(record->remaining, isRenewal));
}

QString JobCourse::stageToSurvey(const ClusterSnapshot &snapshot) const
{
    const QString stage = neededStage(snapshot);
    return stage.isEmpty() && owesAlerts(snapshot) ? watcherStageId : stage;
}

// Returns nullopt if the stage has nothing to do.
std::optional<NextPlan> JobCourse::nextOfStage(const QString &id, Part part, const JobFacts &facts)
{
    const Stage *stage = facts.setup ? stageNamed(id, platformOf(*facts.setup)) : nullptr;
    if (!stage)
        return std::nullopt;
    NextPlan next{.stage = stage, .report = checkStage(*stage, *facts.setup)};
    const StageReport &report = next.report;
    if (report.state == StageState::Done || report.state == StageState::Skipped)
        return std::nullopt;
    // A plan that leaves its stage unchanged is not run again, because it might be a fence test.
    if (m_part == part && m_outcome == OutcomeKind::Done && report.summary == m_summary)
        return next;
    m_part = part;
    m_outcome.reset();
    m_summary = report.summary;
    next.needsInput
        = report.state != StageState::Ready || (report.needsPasswords && facts.passwords.isEmpty());
    const SetupSpec &spec = facts.setup->spec;
    if (part == Part::Alerts) {
        next.planner = surveyingPlanner(*stage, spec, {}, planWatcherRenewal);
        return next;
    }
    m_stage = id;
    m_renewsWatcher = m_renewsWatcher || (id == nodeReplacementId && hasManagedWatcher(spec));
    Verb verb = m_restoration.value_or(Verb());
    if (verb.moreGuests.isEmpty())
        verb.moreGuests = guestsPromisedTo(verb.node, facts.snapshot);
    QList<Message> promised;
    if (!verb.moreGuests.isEmpty())
        promised << moveBackStage();
    if (m_restoration && m_renewsWatcher)
        promised << watcherRenewalStage();
    next.planner = surveyingPlanner(
        *stage, spec, facts.passwords, [=](const Stage &planned, const StageRequest &request) {
            return withPromises(planStage(planned, StageDirection::Apply, request), verb, promised,
                                request.snapshot);
        });
    // Without a trusted key there is no survey, and the restoration's own blocker says why.
    if (m_restoration && hasUntrustedHostKey(machineOf(facts.snapshot, verb.node))) {
        next.planner = std::bind_front(planVerb, verb);
        next.report.state = StageState::Blocked;
        next.needsInput = true;
    }
    return next;
}

NextPlan JobCourse::nextOfRestoration(const JobFacts &facts)
{
    if (!m_restoration || m_isRestored)
        return {};
    const Verb verb = *m_restoration;
    // A new request for a healthy cluster gets the plan that explains why it is refused.
    const bool isNewRequest = !m_hasDonePlan && m_resumedJob.isEmpty() && !m_renewsWatcher;
    const bool hasRun = m_part == Part::Restoration && m_outcome;
    if (hasRun && m_outcome != OutcomeKind::Refused)
        return {};
    if (!isNewRequest && hasNothingToRestore(planVerb(verb, facts.snapshot))) {
        m_isRestored = true;
        return {};
    }
    if (hasRun)
        return {};
    m_part = Part::Restoration;
    m_outcome.reset();
    const QList<Message> later = m_renewsWatcher ? QList{watcherRenewalStage()} : QList<Message>();
    return {.planner = [verb, later](const ClusterSnapshot &now) {
        return withLaterStages(planVerb(verb, now), later);
    }};
}

// A console that was killed in the last step has left a record without work.
NextPlan JobCourse::closingPlan(const ClusterSnapshot &snapshot)
{
    for (const QString &id : {m_resumedJob, m_restoration ? restorationJobId() : QString()}) {
        if (m_finishedJobs.contains(id) || !unfinishedJobWithId(id, snapshot))
            continue;
        m_finishedJobs << id;
        m_part = Part::Last;
        m_outcome.reset();
        return {.planner = std::bind_front(planJobClosing, id)};
    }
    return {.isComplete = true};
}

NextPlan JobCourse::next(const JobFacts &facts)
{
    const ClusterSnapshot &snapshot = facts.snapshot;
    if (!m_restoration && m_stage.isEmpty() && !m_isRestored) {
        m_part = Part::Last;
        return {.planner = std::bind_front(planJobResumption, m_resumedJob)};
    }
    m_renewsWatcher = owesAlerts(snapshot);
    if (const QString stage = neededStage(snapshot); !stage.isEmpty()) {
        if (const std::optional<NextPlan> next = nextOfStage(stage, Part::Replacement, facts))
            return *next;
        if (!facts.setup && !m_restoration)
            return {};
        m_doneStages << stage;
        m_stage.clear();
        m_isRestored = !m_restoration;
    }
    if (NextPlan next = nextOfRestoration(facts); next.planner || !m_isRestored)
        return next;
    if (m_renewsWatcher && !facts.setup)
        return {};
    if (const auto next
        = m_renewsWatcher ? nextOfStage(watcherStageId, Part::Alerts, facts) : std::nullopt)
        return *next;
    return closingPlan(snapshot);
}

void JobCourse::noteEnd(OutcomeKind outcome, const QStringList &finishedJobs)
{
    m_outcome = outcome;
    if (outcome != OutcomeKind::Done)
        return;
    m_hasDonePlan = true;
    m_finishedJobs << finishedJobs;
    m_isRestored = m_isRestored || m_part == Part::Restoration;
}

bool JobCourse::mayContinue() const
{
    const bool isDone = m_outcome == OutcomeKind::Done;
    switch (m_part) {
    case Part::Replacement:
        return isDone;
    case Part::Restoration:
        if (isDone)
            return m_renewsWatcher;
        // The cluster may have copied the data by itself since the replacement.
        if (m_outcome == OutcomeKind::Refused)
            return m_hasDonePlan;
        // A blank disk or a new system shows only once the node has booted.
        return m_outcome == OutcomeKind::Failed || m_outcome == OutcomeKind::NotConfirmed;
    case Part::Alerts:
    case Part::Last:
        break;
    }
    return false;
}
} // namespace Core
