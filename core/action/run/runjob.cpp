// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/runjob.h"

#include "core/action/run/actionwarnings.h"
#include "core/action/safety/defaultsafestates.h"
#include "core/action/steps/forwardingshell.h"
#include "core/action/verbs/expectedeffects.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/jobs.h"
#include "core/plan/jobstages.h"

#include <algorithm>
#include <mutex>

namespace Core
{
namespace
{
// Tells progress from a repeated report.
class ProgressWatch final : public ForwardingShell
{
public:
    ProgressWatch(std::unique_ptr<Shell> shell, std::function<void()> advanced)
        : ForwardingShell(*shell), m_shell(std::move(shell)), m_advanced(std::move(advanced))
    {
    }

    void reportProgress(const StepProgress &progress) override
    {
        // The text beside a fraction has a rate, which changes even if the work is stalled.
        if (progress.fraction ? progress.fraction != m_last.fraction : progress.text != m_last.text)
            m_advanced();
        m_last = progress;
        inner().reportProgress(progress);
    }

private:
    const std::unique_ptr<Shell> m_shell;
    const std::function<void()> m_advanced;
    StepProgress m_last;
};

class JobRun final : public Environment
{
public:
    JobRun(const FreshPlan &fresh, Job job, Environment &inner, JobBoard &board)
        : m_fresh(fresh), m_earlier(jobsOf(*fresh.snapshot)), m_job(std::move(job)), m_inner(inner),
          m_board(board), m_file(sharedRecordFile(m_job.intent))
    {
        const Job *earlier = firstWith(m_earlier, &Job::file, m_file);
        if (earlier && earlier->state == JobState::Unreadable) // only the user may delete it
            m_file.clear();
    }

    std::unique_ptr<Shell> openShell(const ShellRequest &request) override
    {
        return std::make_unique<ProgressWatch>(m_inner.openShell(request),
                                               [this] { advance([](Job &) {}); });
    }
    bool allowsOverlap() const override { return m_inner.allowsOverlap(); }
    Expected<void> confirmLease(int index, const StepInfo &next) override;
    std::optional<Error> leaseLostError() const override { return m_inner.leaseLostError(); }
    Expected<void> stepBegan(int index, const StepInfo &step) override;
    void stepEnded(int index) override { m_inner.stepEnded(index); }
    void note(const Finding &finding) override { m_inner.note(finding); }

    void conclude(const Outcome &outcome, const Cancellation &cancellation);

private:
    Job advance(const std::function<void(Job &)> &change);
    void updateRecord(int step);
    bool hasDrillEndedCleanly(const Cancellation &cancellation);
    void warnUnless(const Expected<void> &written);

    const FreshPlan &m_fresh;
    const Jobs m_earlier;
    std::mutex m_mutex; // guards m_job
    Job m_job;
    Environment &m_inner;
    JobBoard &m_board;
    QString m_file;
    int m_lastBegun = -1;
    std::optional<Job> m_record; // as last written to the nodes
};

Job JobRun::advance(const std::function<void(Job &)> &change)
{
    const std::lock_guard lock(m_mutex);
    change(m_job);
    ++m_job.progress;
    m_board.publish(m_job);
    return m_job;
}

Expected<void> JobRun::confirmLease(int index, const StepInfo &next)
{
    if (index >= 0) {
        advance([&](Job &job) {
            job.step = index;
            job.phase = next.title;
        });
    }
    return m_inner.confirmLease(index, next);
}

Expected<void> JobRun::stepBegan(int index, const StepInfo &step)
{
    Expected<void> logged = m_inner.stepBegan(index, step);
    m_lastBegun = index;
    const bool changes = !QList{EffectKind::Check, EffectKind::Wait, EffectKind::Record}.contains(
        step.effect.kind);
    if (logged && !m_file.isEmpty() && (changes || m_record))
        updateRecord(index);
    return logged;
}

// Only a job with stages is recorded again as it advances: the others may be rebooting the nodes.
void JobRun::updateRecord(int step)
{
    const ActionPlan &plan = m_fresh.plan;
    const QList<Message> remaining
        = isStagedJob(plan) ? remainingStagesAt(plan, step) : QList<Message>();
    const QList<Message> leftovers
        = isStagedJob(plan) ? temporaryChangesAt(plan, {step}) : QList<Message>();
    if (m_record && m_record->remaining == remaining && m_record->leftovers == leftovers)
        return;
    m_record = advance([](Job &) {});
    m_record->phase = {}; // it would be wrong if the console were killed in a later step
    m_record->remaining = remaining;
    m_record->leftovers = leftovers;
    warnUnless(m_board.storeRecord(m_file, *m_record));
}

// A drill that failed is over if it has left nothing to undo.
bool JobRun::hasDrillEndedCleanly(const Cancellation &cancellation)
{
    if (m_job.intent.kind != JobKind::Drill || cancellation.isMonitoringStopped())
        return false;
    const SnapshotPtr now
        = m_inner.openShell({-1, planningTimeout, cancellation.endToken()})->latestSnapshot();
    return std::ranges::all_of(nodesOf(*m_fresh.snapshot), [&now](const NodeName &node) {
        return inServiceCondition(node)(*now).has_value();
    });
}

void JobRun::warnUnless(const Expected<void> &written)
{
    if (!written)
        note({.id = QStringLiteral("action.jobRecord"),
              .severity = Severity::Warning,
              .text = Message::tr("The record of this job could not be updated on the nodes: %1",
                                  {MessageList{written.error().what}})});
}

void JobRun::conclude(const Outcome &outcome, const Cancellation &cancellation)
{
    const ActionPlan &plan = m_fresh.plan;
    const bool isDone = outcome.kind == OutcomeKind::Done;
    Job ended = advance([&](Job &job) {
        job.state = cancellation.isMonitoringStopped() ? JobState::Unwatched : JobState::Unfinished;
        if (isDone)
            job.state = JobState::Done;
        job.phase = outcome.step >= 0 ? plan.steps[size_t(outcome.step)].info.title : Message();
    });
    if (isDone)
        ended.phase = {};
    const StopPoint stop = isDone || outcome.step < 0
        ? StopPoint{int(plan.steps.size())}
        : ActionWarnings::stopPointOf(outcome, m_lastBegun);
    if (isStagedJob(plan) && outcome.kind != OutcomeKind::Refused) {
        ended.remaining = remainingStagesAt(plan, stop.step);
        ended.leftovers = temporaryChangesAt(plan, stop);
    }
    if (!ended.remaining.isEmpty())
        note({.id = QStringLiteral("action.remaining"),
              .severity = isDone ? Severity::Note : Severity::Warning,
              .text = stillToDoText(ended.remaining)});
    if (cancellation.abandoned() || leaseLostError())
        return;
    // A stage of the setup has no record between its plans: it reads its progress from the nodes.
    const bool isOver
        = isDone && (ended.intent.kind != JobKind::Restore || ended.remaining.isEmpty());
    QStringList finished;
    for (const Job &job : m_earlier) {
        const bool isFinished
            = job.id() == ended.id() ? isOver : isDone && plan.finishesJobs.contains(job.id());
        if (isFinished && job.state == JobState::Unfinished)
            finished << sharedRecordFile(job.intent);
    }
    if (m_record && (isOver || hasDrillEndedCleanly(cancellation)))
        finished << m_file;
    else if (m_record)
        warnUnless(m_board.storeRecord(m_file, ended));
    finished.removeDuplicates();
    finished.removeAll(QString());
    for (const QString &file : std::as_const(finished))
        warnUnless(m_board.removeRecord(file));
}
} // namespace

Job jobOfPlan(const FreshPlan &fresh, const JobOrigin &origin)
{
    const ActionPlan &plan = fresh.plan;
    Job job{.intent = plan.job,
            .state = JobState::Running,
            .title = plan.title,
            .owner = origin.owner,
            .startedAt = origin.at,
            .steps = int(plan.steps.size())};
    job.intent.run = origin.run;
    job.intent.effects = expectedEffectsWithFailover(plan, *fresh.snapshot);
    if (plan.verb)
        job.request = requestToJson(*plan.verb);
    if (plan.changes.nodes.size() == 1)
        job.node = plan.changes.nodes.firstKey();
    return job;
}

Outcome runJob(const FreshPlan &fresh, const Job &job, Environment &environment, JobBoard &board,
               Cancellation &cancellation)
{
    JobRun run(fresh, job, environment, board);
    Outcome outcome = runPlan(fresh, run, cancellation);
    run.conclude(outcome, cancellation);
    return outcome;
}
} // namespace Core
