// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionwork.h"

#include "core/action/engine/locksetup.h"
#include "core/action/engine/replanning.h"
#include "core/action/run/actionwarnings.h"
#include "core/action/verbs/aftermath.h"

#include <algorithm>

namespace Core
{
bool hasSkippableStepAfter(const ActionPlan &plan, int step)
{
    const auto from = plan.steps.cbegin() + std::clamp(step + 1, 0, int(plan.steps.size()));
    return std::any_of(from, plan.steps.cend(),
                       [](const Step &later) { return later.info.isSkippable; });
}

ActionWork::ActionWork(ActionRun &run, QObject &main, ActionReach &reach, const ActionSetup &setup)
    : m_run(run), m_main(main), m_reach(reach), m_cancellation(run.m_cancellation), m_link(&run),
      m_lock(clusterLockSetup(setup, reach)), m_record(setup),
      m_shell(main, reach, m_cancellation->token(), {.closed = m_cancellation->endToken()}),
      m_lockShell(main, reach, m_cancellation->endToken(), {.closed = m_cancellation->endToken()}),
      m_origin{m_lock.run(), m_lock.owner(), setup.clock->now()}, m_shownOn(reach.latest())
{
}

bool ActionWork::isStepAbortRequested(int step)
{
    if (!m_cancellation->isStepAbortRequested(step))
        return false;
    if (m_recallReported.exchange(step) != step)
        note({.id = QStringLiteral("action.recall"),
              .text = Message::tr("Cancellation of this step was requested")});
    return true;
}

void ActionWork::reportRun(int step, const CommandTrace &trace)
{
    m_record.recordCommand(step, trace);
    if (trace.result)
        return;
    post([what = trace.result.error().what, step](ActionRun &to) {
        emit to.output(step, rendered(what));
    });
}

void ActionWork::reportProgress(int step, const StepProgress &progress)
{
    m_record.progressed(step, progress);
    const std::lock_guard lock(m_progressMutex);
    if (progress.fraction == 1.0)
        m_summary = progress.text;
    // A step reports at each poll, and a terminal would print a line for each.
    const StepProgress shown = std::exchange(m_shownProgress[step], progress);
    if (shown.text == progress.text && shown.fraction == progress.fraction)
        return;
    post([progress, step](ActionRun &to) { emit to.progressed(step, progress); });
}

void ActionWork::note(const Finding &finding)
{
    m_record.noted(finding);
    post([finding](ActionRun &to) { emit to.noted(finding); });
}

template <typename Call> void ActionWork::post(Call call)
{
    QMetaObject::invokeMethod(
        &m_run, [run = &m_run, call = std::move(call)] { call(*run); }, Qt::QueuedConnection);
}

Outcome ActionWork::outcome()
{
    // The effects are published with the lease, well before the first of them. An unfinished job
    // stays unfinished until its plan has been checked again.
    Job announced = jobOfPlan({m_run.plan(), m_shownOn}, m_origin);
    announced.intent = {.effects = announced.intent.effects, .run = m_origin.run};
    m_board.publish(announced);
    const Expected<void> locked = m_lock.acquire(m_lockShell);
    const Outcome outcome
        = locked ? runUnderLock() : Outcome{OutcomeKind::Refused, -1, locked.error()};
    m_released = m_lock.release(m_main, m_reach, m_cancellation->endToken());
    return outcome;
}

Outcome ActionWork::runUnderLock()
{
    const Expected<FreshPlan> now = planAgain(m_shell, m_run.planner(), m_run.plan());
    if (m_cancellation->cancelled())
        return {OutcomeKind::Cancelled, -1, {}};
    if (!now)
        return {OutcomeKind::Refused, -1, now.error()};
    if (const Expected<void> runnable = checkRunnable(now->plan, m_run.plan()); !runnable) {
        if (runnable.error().kind == ErrorKind::Stale)
            post([plan = now->plan](ActionRun &run) { emit run.changed(plan); });
        return {OutcomeKind::Refused, -1, runnable.error()};
    }
    return runApprovedPlan(*now);
}

Outcome ActionWork::runApprovedPlan(const FreshPlan &fresh)
{
    const ActionPlan &plan = fresh.plan;
    const Job job = jobOfPlan(fresh, m_origin);
    if (const Expected<void> logged = m_record.recordIntent(plan, job.intent, m_run.reason());
        !logged) {
        if (m_record.isRequired())
            return {OutcomeKind::Refused, -1, logged.error()};
        note(ActionWarnings::writeWarning(logged.error()));
    }
    for (const Finding &finding : m_lock.notes())
        note(finding);
    Outcome outcome = runJob(fresh, job, *this, m_board, *m_cancellation);
    if (outcome.kind == OutcomeKind::Done)
        outcome.result = result(plan);
    // If the program exits midway the entry stays open, and the next start reports it.
    if (outcome.kind == OutcomeKind::Unknown)
        return outcome;
    if (const Expected<void> logged = m_record.recordFinalOutcome(outcome); !logged)
        note(ActionWarnings::writeWarning(logged.error()));
    return outcome;
}

Message ActionWork::result(const ActionPlan &plan)
{
    if (!plan.verb)
        return {};
    m_lockShell.begin(planningTimeout);
    const Message seen = resultOf(*plan.verb, *m_lockShell.latestSnapshot());
    const std::lock_guard lock(m_progressMutex);
    if (isDrill(plan.verb->kind))
        return m_summary;
    if (m_lockShell.snapshotFailed() || plan.verb->kind != VerbKind::Migrate || m_summary.isEmpty())
        return m_lockShell.snapshotFailed() ? Message() : seen;
    return Message::tr("%1; %2", {MessageList{seen}, MessageList{m_summary}});
}

Expected<void> ActionWork::confirmLease(int /*index*/, const StepInfo & /*next*/)
{
    return m_lock.confirmBeforeStep(m_main, m_reach, m_cancellation->token());
}

Expected<void> ActionWork::stepBegan(int index, const StepInfo &step)
{
    if (Expected<void> logged = m_record.stepBegan(index); !logged) {
        if (m_record.isRequired() && (index == 0 || !m_cancellation->committed()))
            return logged;
        // A half-finished action is worse than an incomplete audit log.
        note(ActionWarnings::writeWarning(logged.error()));
    }
    {
        // The first step of a nested plan is reported by its title, which may be this one.
        const std::lock_guard lock(m_progressMutex);
        m_shownProgress[index] = {step.title, {}};
    }
    post([index](ActionRun &run) {
        run.m_step = index;
        emit run.stepBegan(index);
    });
    return {};
}

void ActionWork::stepEnded(int index)
{
    m_record.stepEnded(index);
    post([index](ActionRun &run) { emit run.stepEnded(index); });
}

std::unique_ptr<Shell> ActionWork::openShell(const ShellRequest &request)
{
    const int index = request.step;
    const auto print = [to = m_link, index](const QString &line) {
        if (to && !to->outcome())
            emit to->output(index, line);
    };
    const auto beginNestedStep = [this, index](const StepInfo &step) {
        m_cancellation->setNestedStepAbortable(!step.abortCommand.isEmpty());
        return confirmLease(index, step);
    };
    const ActionShell::Callbacks callbacks{
        .ran = [this, index](const CommandTrace &trace) { reportRun(index, trace); },
        .progressed = [this, index](const StepProgress &now) { reportProgress(index, now); },
        .printed = print,
        .isAbortRequested = [this, index] { return isStepAbortRequested(index); },
        .closed = m_cancellation->endToken(),
        .maySend
        = [this,
           stop = request.stop] { return m_lock.confirmBeforeCommand(m_main, m_reach, stop); },
        .found = [this](const Finding &finding) { note(finding); },
        .nestedStepBegins = beginNestedStep,
        .nestedStepEnded = [this] { m_cancellation->setNestedStepAbortable(false); }};
    auto shell = std::make_unique<ActionShell>(m_main, m_reach, request.stop, callbacks);
    shell->begin(request.limit);
    return shell;
}
} // namespace Core
