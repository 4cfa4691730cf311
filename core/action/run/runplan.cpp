// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/runplan.h"

#include "core/action/run/actionwarnings.h"
#include "core/action/run/stepshell.h"
#include "core/action/safety/safestate.h"
#include "core/action/verbs/endstatecheck.h"

#include <algorithm>

namespace Core
{
namespace
{
// Guests may have to stop on one node and start on the other.
constexpr std::chrono::minutes actionRecoveryTimeout{15};

bool startsGuests(const ActionPlan &plan)
{
    return std::ranges::any_of(plan.steps,
                               [](const Step &step) { return step.info.starts != GuestStarts(); });
}

// Each step has verified its own effect. This verifies the state of the rest of the cluster.
Outcome withEndStateChecked(Outcome done, const FreshPlan &fresh, Environment &environment,
                            const Cancellation &cancellation)
{
    StepShell shell(environment.openShell({done.step, endStateTimeout, cancellation.watchToken()}));
    Expected<void> reached = fresh.plan.verb
        ? awaitEndState(shell, predictEndState(fresh.plan, *fresh.snapshot))
        : awaitSingleInstances(shell, *fresh.snapshot);
    if (reached)
        reached = shell.requireSnapshots();
    if (reached)
        return done;
    if (cancellation.watchToken().stop_requested())
        return monitoringStoppedOutcome(-1);
    return {OutcomeKind::NotConfirmed, -1, reached.error()};
}

// Nothing more is sent if the user stopped the action, or if another console may be acting.
void recoverFrom(const Outcome &outcome, const FreshPlan &fresh, Environment &environment,
                 const Cancellation &cancellation)
{
    if (outcome.step >= 0 && outcome.kind != OutcomeKind::Cancelled) {
        const Step &failed = fresh.plan.steps[size_t(outcome.step)];
        const bool mayAct = failed.recover && !cancellation.isMonitoringStopped()
            && environment.confirmLease(-1, {.copies = CopyEffects::none()});
        const auto shell = environment.openShell(
            {outcome.step, actionRecoveryTimeout, cancellation.watchToken()});
        if (const auto state
            = enterSafeState(*shell, failed, mayAct ? Recovery::Run : Recovery::OnlyReport))
            environment.note(*state);
    }
    const SnapshotPtr now
        = environment.openShell({outcome.step, planningTimeout, cancellation.endToken()})
              ->latestSnapshot();
    if (const auto down = reportGuestsDown(*fresh.snapshot, *now))
        environment.note(*down);
}
} // namespace

Outcome runPlan(const FreshPlan &fresh, Environment &environment, Cancellation &cancellation)
{
    const ActionPlan &plan = fresh.plan;
    int lastBegun = -1;
    Outcome outcome
        = runSteps(plan.steps, environment, cancellation, [&](int step) { lastBegun = step; });
    for (const Finding &warning : ActionWarnings::leftoverWarnings(plan, outcome, lastBegun))
        environment.note(warning);
    if (outcome.kind == OutcomeKind::Done && (plan.verb || startsGuests(plan)))
        outcome = withEndStateChecked(outcome, fresh, environment, cancellation);
    if (outcome.kind != OutcomeKind::Done && outcome.kind != OutcomeKind::Refused
        && !cancellation.cancelled() && !cancellation.abandoned())
        recoverFrom(outcome, fresh, environment, cancellation);
    if (const std::optional<Error> lost = environment.leaseLostError();
        lost && lost != outcome.error)
        environment.note(
            ActionWarnings::warningFromError(QStringLiteral("action.leaseLost"), *lost));
    if (cancellation.abandoned() && outcome.kind != OutcomeKind::Done)
        outcome.kind = OutcomeKind::Unknown;
    return outcome;
}
} // namespace Core
