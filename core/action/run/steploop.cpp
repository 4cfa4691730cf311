// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/steploop.h"

#include "core/action/run/actionwarnings.h"
#include "core/action/run/stepshell.h"
#include "core/action/run/stepthread.h"
#include "core/action/safety/copyguard.h"
#include "core/action/safety/startguard.h"

namespace Core
{
namespace
{
// After a lost connection or a timeout, it is unknown whether the command ran.
bool isOutcomeUncertain(ErrorKind kind)
{
    return kind == ErrorKind::Unreachable || kind == ErrorKind::Timeout
        || kind == ErrorKind::Cancelled;
}

class StepLoop
{
public:
    StepLoop(const std::vector<Step> &steps, Environment &environment, Cancellation &cancellation,
             std::function<void(int)> onBegan)
        : m_steps(steps), m_environment(environment), m_cancellation(cancellation),
          m_onBegan(std::move(onBegan))
    {
    }

    Outcome run();
    void runRecoverySteps(int after);

private:
    using LetNext = std::function<void()>;

    int count() const { return int(m_steps.size()); }
    const Step &stepAt(int index) const { return m_steps[size_t(index)]; }
    StepShell openShell(int index, bool onlyWatches, const LetNext &letNext);
    StepThread startOverlappingStep(int index);

    // These return nullopt if the plan may continue.
    std::optional<Outcome> leaseFailureOutcome(int index);
    std::optional<Outcome> reasonNotToStart(int index);
    std::optional<Outcome> runStep(int index, const LetNext &letNext = {});
    std::optional<Outcome> execute(int index, const LetNext &letNext);
    std::optional<Outcome> verify(int index, const LetNext &letNext);

    const std::vector<Step> &m_steps;
    Environment &m_environment;
    Cancellation &m_cancellation;
    const std::function<void(int)> m_onBegan;
};

Outcome StepLoop::run()
{
    // A step that is still running but has allowed the next step to start.
    std::optional<StepThread> ahead;
    for (int i = 0; i < count(); ++i) {
        std::optional<Outcome> ended = leaseFailureOutcome(i);
        if (!ended)
            ended = reasonNotToStart(i);
        const bool starts = !ended;
        std::optional<StepThread> current;
        if (starts && m_environment.allowsOverlap() && i + 1 < count()
            && stepAt(i + 1).info.mayBeginEarly)
            current.emplace(startOverlappingStep(i)).waitUntilNextStepAllowed();
        else if (starts)
            ended = runStep(i);

        const std::optional<Outcome> before = ahead ? ahead->end() : std::nullopt;
        if (current && (before || current->over()))
            ended = current->end();
        if (before && starts && ended && ended->error)
            m_environment.note(
                ActionWarnings::warningFromError(QStringLiteral("action.beside"), *ended->error));
        if (before)
            return *before;
        if (ended)
            return *ended;
        ahead = std::move(current);
    }
    return {OutcomeKind::Done, count() - 1, {}};
}

// The outcome remains that of the step that ended the action.
void StepLoop::runRecoverySteps(int after)
{
    for (int i = after + 1; i < count(); ++i) {
        const StepInfo &info = stepAt(i).info;
        if (!info.isRecoveryStep)
            continue;
        // The new lease holder may rely on the state it found, such as a node being powered off.
        if (!m_environment.confirmLease(i, info)) {
            m_environment.note(ActionWarnings::recoverySkippedWarning(info.title));
            continue;
        }
        if (reasonNotToStart(i))
            continue;
        if (const std::optional<Outcome> ended = runStep(i); ended && ended->error)
            m_environment.note(
                ActionWarnings::warningFromError(QStringLiteral("action.wayback"), *ended->error));
    }
}

std::optional<Outcome> StepLoop::leaseFailureOutcome(int index)
{
    const Expected<void> held = m_environment.confirmLease(index, stepAt(index).info);
    if (held)
        return std::nullopt;
    if (m_cancellation.cancelled())
        return Outcome{OutcomeKind::Cancelled, index, {}};
    if (index == 0)
        return Outcome{OutcomeKind::Refused, -1, held.error()};
    return Outcome{OutcomeKind::Failed, index, held.error()};
}

std::optional<Outcome> StepLoop::reasonNotToStart(int index)
{
    const StepInfo &info = stepAt(index).info;
    if (m_cancellation.cancelled() || (info.pointOfNoReturn && !m_cancellation.commit()))
        return Outcome{OutcomeKind::Cancelled, index, {}};
    if (m_cancellation.willStopBetweenSteps() && info.isSkippable)
        return Outcome{
            OutcomeKind::Cancelled, index,
            Error{.kind = ErrorKind::Cancelled,
                  .what = Message::tr("The action was cancelled before this step. Completed "
                                      "steps are not rolled back")}};
    if (m_cancellation.isMonitoringStopped())
        return monitoringStoppedOutcome(index);
    if (const Expected<void> logged = m_environment.stepBegan(index, info); !logged)
        return Outcome{OutcomeKind::Failed, index, logged.error()};
    if (m_onBegan)
        m_onBegan(index);
    return std::nullopt;
}

// When this step fails, the next one may have started already. It would hit the same problem, so it
// is aborted if possible.
StepThread StepLoop::startOverlappingStep(int index)
{
    return StepThread([this, index](const LetNext &letNext) {
        std::optional<Outcome> ended = runStep(index, letNext);
        if (ended && !stepAt(index + 1).info.abortCommand.isEmpty())
            m_cancellation.recall(index + 1);
        return ended;
    });
}

StepShell StepLoop::openShell(int index, bool onlyWatches, const LetNext &letNext)
{
    const std::stop_token stop = onlyWatches ? m_cancellation.watchToken() : m_cancellation.token();
    return StepShell(m_environment.openShell({index, stepAt(index).info.timeout, stop}), letNext);
}

std::optional<Outcome> StepLoop::runStep(int index, const LetNext &letNext)
{
    const auto guard = m_environment.openShell({index, planningTimeout, m_cancellation.token()});
    const StepInfo &info = stepAt(index).info;
    const Expected<void> safe
        = checkGuestStarts(*guard, info).and_then([&] { return checkCopies(*guard, info); });
    if (!safe)
        return Outcome{m_cancellation.cancelled() ? OutcomeKind::Cancelled : OutcomeKind::Failed,
                       index, safe.error()};
    if (std::optional<Outcome> ended = execute(index, letNext))
        return ended;
    if (std::optional<Outcome> ended = verify(index, letNext))
        return ended;
    m_environment.stepEnded(index);
    return std::nullopt;
}

std::optional<Outcome> StepLoop::execute(int index, const LetNext &letNext)
{
    const Step &step = stepAt(index);
    StepShell shell
        = openShell(index, step.info.runsUnattended && step.info.mayStopWatching, letNext);
    const Expected<void> done = step.execute(shell);
    if (done)
        return std::nullopt;
    if (step.info.runsUnattended && m_cancellation.isMonitoringStopped() && shell.sent())
        return monitoringStoppedOutcome(index);
    if (m_cancellation.cancelled())
        return Outcome{OutcomeKind::Cancelled, index, done.error()};
    // The step itself confirmed that the abort took effect in time.
    if (done.error().kind == ErrorKind::Cancelled && shell.isAbortRequested())
        return Outcome{OutcomeKind::Cancelled, index, done.error()};
    if (const std::optional<Error> lost = m_environment.leaseLostError())
        return Outcome{shell.sent() ? OutcomeKind::NotConfirmed : OutcomeKind::Failed, index, lost};
    if (!shell.sent() || !isOutcomeUncertain(done.error().kind)
        || step.info.effect.kind == EffectKind::Check)
        return Outcome{OutcomeKind::Failed, index, done.error()};
    // The command was sent but its reply was lost: verify its effect, and never repeat it.
    m_environment.note(ActionWarnings::unconfirmedResultWarning(done.error()));
    const std::optional<Outcome> seen = verify(index, letNext);
    return seen ? std::optional(Outcome{seen->kind, index, done.error()}) : std::nullopt;
}

std::optional<Outcome> StepLoop::verify(int index, const LetNext &letNext)
{
    const Step &step = stepAt(index);
    StepShell shell = openShell(index, step.info.mayStopWatching, letNext);
    const Expected<void> seen
        = step.verify(shell).and_then([&shell] { return shell.requireSnapshots(); });
    if (seen)
        return std::nullopt;
    if (m_cancellation.cancelled())
        return Outcome{OutcomeKind::Cancelled, index, {}};
    if (step.info.mayStopWatching && m_cancellation.isMonitoringStopped())
        return monitoringStoppedOutcome(index);
    return Outcome{OutcomeKind::NotConfirmed, index, seen.error()};
}
} // namespace

Outcome runSteps(const std::vector<Step> &steps, Environment &environment,
                 Cancellation &cancellation, const std::function<void(int step)> &onBegan)
{
    StepLoop loop(steps, environment, cancellation, onBegan);
    Outcome outcome = loop.run();
    if (outcome.kind != OutcomeKind::Done && cancellation.committed() && !cancellation.abandoned())
        loop.runRecoverySteps(outcome.step);
    return outcome;
}

Outcome monitoringStoppedOutcome(int step)
{
    return {OutcomeKind::NotConfirmed, step,
            Error{.kind = ErrorKind::Cancelled,
                  .what = Message::tr(
                      "Monitoring stopped on request. Commands already sent continue, and "
                      "any remaining steps were not run.")}};
}
} // namespace Core
