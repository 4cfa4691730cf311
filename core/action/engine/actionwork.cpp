// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionwork.h"

#include "core/action/engine/actionwarnings.h"
#include "core/action/engine/locksetup.h"
#include "core/action/engine/replanning.h"
#include "core/action/safety/safestate.h"
#include "core/action/safety/startguard.h"
#include "core/action/verbs/aftermath.h"
#include "core/action/verbs/endstatecheck.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto actionRecoveryTimeout
    = 15min; // guests may have to stop on one node and start on the other

// After a lost connection or a timeout, it is unknown whether the command ran.
bool isOutcomeUncertain(ErrorKind kind)
{
    return kind == ErrorKind::Unreachable || kind == ErrorKind::Timeout
        || kind == ErrorKind::Cancelled;
}

bool startsGuests(const ActionPlan &plan)
{
    return std::ranges::any_of(plan.steps,
                               [](const Step &step) { return step.info.starts != GuestStarts(); });
}

Error finalPollError()
{
    return {
        ErrorKind::Timeout, Message::tr("The machines could not be polled after the action"), {}};
}

Outcome monitoringStoppedOutcome(int step)
{
    return {OutcomeKind::NotConfirmed, step,
            Error{.kind = ErrorKind::Cancelled,
                  .what = Message::tr(
                      "Monitoring stopped on request. Commands already sent continue, and "
                      "any remaining steps were not run.")}};
}
} // namespace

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
      m_lockShell(main, reach, m_cancellation->endToken(), {.closed = m_cancellation->endToken()})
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
    if (progress.fraction == 1.0) {
        const std::lock_guard lock(m_summaryMutex);
        m_summary = progress.text;
    }
    m_record.progressed(step, progress);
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
    m_plannedOn = now->snapshot;
    return runApprovedPlan(now->plan);
}

Outcome ActionWork::runApprovedPlan(const ActionPlan &plan)
{
    if (const Expected<void> logged = m_record.recordIntent(plan, m_run.reason()); !logged) {
        if (m_record.isRequired())
            return {OutcomeKind::Refused, -1, logged.error()};
        note(ActionWarnings::writeWarning(logged.error()));
    }
    for (const Finding &finding : m_lock.notes())
        note(finding);
    Outcome outcome = runSteps(plan);
    if (outcome.kind != OutcomeKind::Done && m_cancellation->committed()
        && !m_cancellation->abandoned())
        runRecoverySteps(plan, outcome.step);
    if (outcome.kind == OutcomeKind::Cancelled) {
        for (const Finding &warning : ActionWarnings::leftoverWarnings(plan, outcome.step))
            note(warning);
    }
    if (outcome.kind == OutcomeKind::Done && (plan.verb || startsGuests(plan)))
        outcome = withEndStateChecked(plan, outcome);
    if (outcome.kind != OutcomeKind::Done && outcome.kind != OutcomeKind::Refused
        && !m_cancellation->cancelled() && !m_cancellation->abandoned())
        recover(plan, outcome);
    if (const std::optional<Error> lost = m_lock.leaseLostError(); lost && lost != outcome.error)
        note(ActionWarnings::warningFromError(QStringLiteral("action.leaseLost"), *lost));
    if (outcome.kind == OutcomeKind::Done)
        outcome.result = result(plan);
    // If the program exits midway the entry stays open, and the next start reports it.
    if (m_cancellation->abandoned() && outcome.kind != OutcomeKind::Done)
        return {OutcomeKind::Unknown, outcome.step, outcome.error};
    if (const Expected<void> logged = m_record.recordFinalOutcome(outcome); !logged)
        note(ActionWarnings::writeWarning(logged.error()));
    return outcome;
}

// Each step has verified its own effect. This verifies the state of the rest of the cluster.
Outcome ActionWork::withEndStateChecked(const ActionPlan &plan, Outcome done)
{
    ActionShell shell = makeStepShell(done.step, m_cancellation->watchToken(), {});
    shell.begin(endStateTimeout);
    const Expected<void> reached = plan.verb
        ? awaitEndState(shell, predictEndState(plan, *m_plannedOn))
        : awaitSingleInstances(shell, *m_plannedOn);
    if (reached && !shell.snapshotFailed())
        return done;
    if (m_cancellation->watchToken().stop_requested())
        return monitoringStoppedOutcome(-1);
    return {OutcomeKind::NotConfirmed, -1, reached ? finalPollError() : reached.error()};
}

Message ActionWork::result(const ActionPlan &plan)
{
    if (!plan.verb)
        return {};
    m_lockShell.begin(planningTimeout);
    const Message seen = resultOf(*plan.verb, *m_lockShell.latestSnapshot());
    const std::lock_guard lock(m_summaryMutex);
    if (isDrill(plan.verb->kind))
        return m_summary;
    if (m_lockShell.snapshotFailed() || plan.verb->kind != VerbKind::Migrate || m_summary.isEmpty())
        return m_lockShell.snapshotFailed() ? Message() : seen;
    return Message::tr("%1; %2", {MessageList{seen}, MessageList{m_summary}});
}

Outcome ActionWork::runSteps(const ActionPlan &plan)
{
    // A step that is still running but has allowed the next step to start.
    std::optional<StepThread> ahead;
    for (int i = 0; i < int(plan.steps.size()); ++i) {
        std::optional<Outcome> refused = leaseFailureOutcome(i);
        if (!refused)
            refused = reasonNotToStart(i, plan);
        std::optional<StepThread> stepThread;
        if (!refused)
            stepThread.emplace(startStepThread(i, plan)).waitUntilNextStepAllowed();
        if (const std::optional<Outcome> before = ahead ? ahead->end() : std::nullopt) {
            const std::optional<Outcome> parallelOutcome
                = stepThread ? stepThread->end() : std::nullopt;
            if (parallelOutcome && parallelOutcome->error)
                note(ActionWarnings::warningFromError(QStringLiteral("action.beside"),
                                                      *parallelOutcome->error));
            return *before;
        }
        ahead.reset();
        if (refused)
            return *refused;
        if (!stepThread->over())
            ahead = std::move(stepThread);
        else if (const std::optional<Outcome> ended = stepThread->end())
            return *ended;
    }
    return {OutcomeKind::Done, int(plan.steps.size()) - 1, {}};
}

// The outcome remains that of the step that ended the action.
void ActionWork::runRecoverySteps(const ActionPlan &plan, int after)
{
    for (int i = after + 1; i < int(plan.steps.size()); ++i) {
        const StepInfo &info = plan.steps[size_t(i)].info;
        if (!info.isRecoveryStep)
            continue;
        // The new lease holder may rely on the state it found, such as a node being powered off.
        if (!m_lock.confirmBeforeStep(m_main, m_reach, m_cancellation->token())) {
            note(ActionWarnings::recoverySkippedWarning(info.title));
            continue;
        }
        if (reasonNotToStart(i, plan))
            continue;
        const std::optional<Outcome> ended = startStepThread(i, plan).end();
        if (ended && ended->error)
            note(ActionWarnings::warningFromError(QStringLiteral("action.wayback"), *ended->error));
    }
}

// Nothing more is sent if the user stopped the action, or if another console may be acting.
void ActionWork::recover(const ActionPlan &plan, const Outcome &outcome)
{
    ActionShell shell = makeStepShell(outcome.step, m_cancellation->watchToken(), {});
    if (outcome.step >= 0 && outcome.kind != OutcomeKind::Cancelled) {
        const Step &failed = plan.steps[size_t(outcome.step)];
        const bool mayAct = failed.recover && !m_cancellation->isMonitoringStopped()
            && m_lock.confirmBeforeStep(m_main, m_reach, m_cancellation->token());
        shell.begin(actionRecoveryTimeout);
        if (const auto state
            = enterSafeState(shell, failed, mayAct ? Recovery::Run : Recovery::OnlyReport))
            note(*state);
    }
    m_lockShell.begin(planningTimeout);
    if (const auto down = reportGuestsDown(*m_plannedOn, *m_lockShell.latestSnapshot()))
        note(*down);
}

std::optional<Outcome> ActionWork::leaseFailureOutcome(int index)
{
    const Expected<void> held = m_lock.confirmBeforeStep(m_main, m_reach, m_cancellation->token());
    if (held)
        return std::nullopt;
    if (m_cancellation->cancelled())
        return Outcome{OutcomeKind::Cancelled, index, {}};
    if (index == 0)
        return Outcome{OutcomeKind::Refused, -1, held.error()};
    return Outcome{OutcomeKind::Failed, index, held.error()};
}

std::optional<Outcome> ActionWork::reasonNotToStart(int index, const ActionPlan &plan)
{
    const StepInfo &info = plan.steps[size_t(index)].info;
    if (m_cancellation->cancelled() || (info.pointOfNoReturn && !m_cancellation->commit()))
        return Outcome{OutcomeKind::Cancelled, index, {}};
    if (m_cancellation->willStopBetweenSteps() && info.isSkippable)
        return Outcome{
            OutcomeKind::Cancelled, index,
            Error{.kind = ErrorKind::Cancelled,
                  .what = Message::tr("The action was cancelled before this step. Completed "
                                      "steps are not rolled back")}};
    if (m_cancellation->isMonitoringStopped())
        return monitoringStoppedOutcome(index);
    // Continue anyway: a half-finished action is worse than an incomplete audit log.
    if (const Expected<void> logged = m_record.stepBegan(index); !logged) {
        if (m_record.isRequired() && (index == 0 || !m_cancellation->committed()))
            return Outcome{OutcomeKind::Failed, index, logged.error()};
        note(ActionWarnings::writeWarning(logged.error()));
    }
    post([index](ActionRun &run) {
        run.m_step = index;
        emit run.stepBegan(index);
    });
    return std::nullopt;
}

// When a step fails, the next one may have started already. It would hit the same problem, so it is
// aborted if possible.
StepThread ActionWork::startStepThread(int index, const ActionPlan &plan)
{
    const Step &step = plan.steps[size_t(index)];
    const StepInfo *next
        = index + 1 < int(plan.steps.size()) ? &plan.steps[size_t(index) + 1].info : nullptr;
    const bool early = next && next->mayBeginEarly;
    const bool abortsNextStep = early && !next->abortCommand.isEmpty();
    return StepThread(
        [this, index, &step, early, abortsNextStep](const std::function<void()> &letNext) {
            std::optional<Outcome> ended
                = runStep(index, step, early ? letNext : std::function<void()>());
            if (ended && abortsNextStep)
                m_cancellation->recall(index + 1);
            return ended;
        });
}

ActionShell ActionWork::makeStepShell(int index, std::stop_token stop,
                                      const std::function<void()> &letNext)
{
    const auto maySend
        = [this, stop] { return m_lock.confirmBeforeCommand(m_main, m_reach, stop); };
    return {m_main,
            m_reach,
            std::move(stop),
            {[this, index](const CommandTrace &trace) { reportRun(index, trace); },
             [this, index](const StepProgress &now) { reportProgress(index, now); },
             [to = m_link, index](const QString &line) {
                 if (to && !to->outcome())
                     emit to->output(index, line);
             },
             [this, index] { return isStepAbortRequested(index); }, letNext,
             m_cancellation->endToken(), maySend}};
}

std::optional<Outcome> ActionWork::runStep(int index, const Step &step,
                                           const std::function<void()> &letNext)
{
    ActionShell shell = makeStepShell(index, m_cancellation->token(), letNext);
    ActionShell watching = makeStepShell(
        index, step.info.mayStopWatching ? m_cancellation->watchToken() : m_cancellation->token(),
        letNext);
    shell.begin(planningTimeout);
    if (const Expected<void> safe = checkGuestStarts(shell, step.info); !safe)
        return Outcome{m_cancellation->cancelled() ? OutcomeKind::Cancelled : OutcomeKind::Failed,
                       index, safe.error()};
    if (std::optional<Outcome> ended = executeStep(shell, watching, index, step))
        return ended;
    if (std::optional<Outcome> ended = verifyStepEffect(watching, index, step))
        return ended;
    m_record.stepEnded(index);
    post([index](ActionRun &run) { emit run.stepEnded(index); });
    return std::nullopt;
}

std::optional<Outcome> ActionWork::executeStep(ActionShell &shell, ActionShell &watching, int index,
                                               const Step &step)
{
    ActionShell &sending = step.info.runsUnattended ? watching : shell;
    sending.begin(step.info.timeout);
    const Expected<void> done = step.execute(sending);
    if (done)
        return std::nullopt;
    if (step.info.runsUnattended && m_cancellation->isMonitoringStopped() && sending.sent())
        return monitoringStoppedOutcome(index);
    if (m_cancellation->cancelled())
        return Outcome{OutcomeKind::Cancelled, index, done.error()};
    // The step itself confirmed that the abort took effect in time.
    if (m_cancellation->isStepAbortRequested(index) && done.error().kind == ErrorKind::Cancelled)
        return Outcome{OutcomeKind::Cancelled, index, done.error()};
    if (const std::optional<Error> lost = m_lock.leaseLostError())
        return Outcome{sending.sent() ? OutcomeKind::NotConfirmed : OutcomeKind::Failed, index,
                       lost};
    // The command was sent but its reply was lost: verify its effect, and never repeat it.
    if (!sending.sent() || !isOutcomeUncertain(done.error().kind)
        || step.info.effect.kind == EffectKind::Check)
        return Outcome{OutcomeKind::Failed, index, done.error()};
    note(ActionWarnings::unconfirmedResultWarning(done.error()));
    const std::optional<Outcome> seen = verifyStepEffect(watching, index, step);
    return seen ? std::optional(Outcome{seen->kind, index, done.error()}) : std::nullopt;
}

std::optional<Outcome> ActionWork::verifyStepEffect(ActionShell &shell, int index, const Step &step)
{
    shell.begin(step.info.timeout);
    const Expected<void> seen = step.verify(shell);
    if (seen && !shell.snapshotFailed())
        return std::nullopt;
    if (m_cancellation->cancelled())
        return Outcome{OutcomeKind::Cancelled, index, {}};
    if (step.info.mayStopWatching && m_cancellation->isMonitoringStopped())
        return monitoringStoppedOutcome(index);
    return Outcome{OutcomeKind::NotConfirmed, index, seen ? finalPollError() : seen.error()};
}
} // namespace Core
