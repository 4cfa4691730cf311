// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/setup/jobfollower.h"

#include "core/action/engine/planqueries.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/jobs.h"
#include "core/stack/jobplans.h"
#include "gui/actions/actioncenter.h"

#include <QScopedValueRollback>

namespace Gui
{
JobFollower::JobFollower(ActionCenter &center, QObject *parent) : QObject(parent), m_center(center)
{
    connect(&center, &ActionCenter::changed, this, &JobFollower::followRunningAction);
}

// Saving a setting reopens the cluster with new checks. The job must survive that.
void JobFollower::setCluster(const QString &name, Core::SetupChecks *checks)
{
    if (!name.isEmpty() && std::exchange(m_cluster, name) != name) {
        m_course.reset();
        m_record = nullptr;
        followRunningAction();
    }
    if (checks == m_checks)
        return;
    if (m_checks)
        disconnect(m_checks, nullptr, this, nullptr);
    m_checks = checks;
    m_awaitsSurvey = false;
    if (checks)
        connect(checks, &Core::SetupChecks::finished, this, &JobFollower::onSurveyed);
}

Core::SnapshotPtr JobFollower::snapshot() const
{
    const ClusterSource *facts = m_center.facts(m_cluster);
    return facts ? facts->snapshot() : nullptr;
}

bool JobFollower::takeOver(const Core::ActionPlan &plan)
{
    const Core::SnapshotPtr now = snapshot();
    if (m_isPresenting || !now || !m_checks || !m_checks->spec() || m_checks->spec()->isTraining()
        || plan.job.kind != Core::JobKind::Restore)
        return false;
    const std::optional<Core::JobCourse> course = Core::JobCourse::of(plan.job, plan.verb, *now);
    if (!course || course->stageToSurvey(*now).isEmpty())
        return false;
    begin(*course);
    return true;
}

void JobFollower::resume(const QString &jobId)
{
    const Core::SnapshotPtr now = snapshot();
    if (!now)
        return;
    const Core::Jobs jobs = Core::jobsOf(*now);
    const Core::Job *job = Core::firstWith(jobs, &Core::Job::id, jobId);
    // The other stages of the setup belong to its page, which has their settings.
    if (job && job->intent.kind == Core::JobKind::Setup && !Core::isReplacement(job->intent))
        return emit stageRequested(job->intent.subject);
    const Core::JobCourse course = Core::JobCourse::resuming(jobId, *now);
    if (m_checks && m_checks->spec() && !course.stageToSurvey(*now).isEmpty())
        return begin(course);
    m_course = course;
    const Core::Planner planner = m_course->next({*now}).planner;
    present(planner ? planner : std::bind_front(Core::planJobResumption, jobId));
}

void JobFollower::applyStage(const Core::Stage &stage, const Core::BmcPasswords &passwords)
{
    const Core::SnapshotPtr now = snapshot();
    if (!now)
        return;
    const Core::JobIntent job = Core::jobOfStage(stage);
    m_awaitsSurvey = false;
    Core::NextPlan next;
    if (m_course && m_course->includes({.job = job}))
        next = nextPlan(passwords);
    if (!next.planner) {
        m_course = Core::JobCourse::of(job, std::nullopt, *now);
        next = nextPlan(passwords);
    }
    if (next.planner)
        present(next.planner);
}

void JobFollower::begin(const Core::JobCourse &course)
{
    m_course = course;
    m_awaitsSurvey = true;
    emit stageRequested(course.stageToSurvey(*snapshot()));
    if (m_checks && !m_checks->isChecking())
        m_checks->check();
}

void JobFollower::followRunningAction()
{
    const ActionRecord *record
        = m_cluster.isEmpty() ? nullptr : m_center.runningActionOn(m_cluster);
    if (!record || record == m_record)
        return;
    m_record = record;
    m_awaitsSurvey = false;
    const Core::ActionPlan &plan = record->plan();
    if (!m_course || !m_course->includes(plan))
        m_course = Core::JobCourse::of(plan.job, plan.verb, *snapshot());
    connect(record, &ActionRecord::ended, this, [this, record] { onActionEnded(*record); });
}

void JobFollower::onActionEnded(const ActionRecord &record)
{
    const std::optional<Core::Outcome> &outcome = record.outcome();
    // The sheet shows a plan that has changed.
    if (&record != m_record || !m_course || !outcome || record.changedPlan())
        return;
    const Core::ActionPlan &plan = record.plan();
    QStringList finished = plan.finishesJobs;
    if (plan.job.kind != Core::JobKind::Restore || plan.laterStages.isEmpty())
        finished << plan.job.jobId();
    m_course->noteEnd(outcome->kind, finished);
    if (!m_checks || !m_checks->spec() || record.wasCancelRequested() || !m_course->mayContinue()
        || m_course->stageToSurvey(*snapshot()).isEmpty())
        return;
    m_awaitsSurvey = true;
    m_checks->check();
}

Core::NextPlan JobFollower::nextPlan(const Core::BmcPasswords &passwords)
{
    const Core::SnapshotPtr now = snapshot();
    if (!m_course || !m_checks || !now)
        return {};
    const std::optional<Core::SetupState> &state = m_checks->state();
    return m_course->next({*now, state ? &*state : nullptr, passwords});
}

void JobFollower::onSurveyed()
{
    if (!std::exchange(m_awaitsSurvey, false))
        return;
    const Core::NextPlan next = nextPlan();
    if (next.stage && (next.needsInput || !next.planner))
        return emit stageRequested(QString::fromLatin1(next.stage->id));
    if (!next.planner)
        return;
    Core::completePlan(m_checks->source(), next.planner(*snapshot()), this,
                       [this, next, cluster = m_cluster](const Core::ActionPlan &plan) {
                           const QScopedValueRollback presenting(m_isPresenting, true);
                           if (cluster == m_cluster && !m_center.hasRunningAction(cluster))
                               m_center.presentFollowUp(cluster, next.planner, plan);
                       });
}

void JobFollower::present(const Core::Planner &planner)
{
    const QScopedValueRollback presenting(m_isPresenting, true);
    m_center.presentPlan(m_cluster, planner);
}
} // namespace Gui
