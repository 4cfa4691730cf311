// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerchange.h"

#include "core/parse/pacemakersimulation.h"
#include "core/stack/pacemaker/pacemakerimpact.h"
#include "core/stack/pacemaker/pacemakerscripts.h"
#include "core/stack/pacemaker/pacemakersteps.h"

#include <atomic>

namespace Core
{
namespace
{
constexpr int invalidConfiguration = 78; // CRM_EX_CONFIG

// Happens after an upgrade: the tools write keywords that the CIB's older schema does not allow.
ActionPlan blockAsInvalidConfiguration(ActionPlan plan)
{
    block(plan, "impact.invalid",
          Message::tr("Pacemaker rejects this change as invalid for the CIB's schema. Check the "
                      "CIB with crm_verify, or upgrade it with cibadmin --upgrade."));
    return plan;
}

Step removeConstraintStep(const PacemakerChange &change, const ExpectedState &expected,
                          bool keepOnSuccess)
{
    const auto arrived = std::make_shared<std::atomic_bool>(false);
    const Command command = change.removeConstraint.value_or(Command());
    Step step = commandStep({.title = keepOnSuccess
                                 ? Message::tr("Remove the location constraint if the move failed")
                                 : Message::tr("Remove the location constraint"),
                             .copies = CopyEffects::none(),
                             .timeout = pacemakerTimeout,
                             .mayStopWatching = true,
                             .isRecoveryStep = true},
                            change.on, command);
    step.execute = [=, on = change.on](Shell &shell) {
        *arrived = endStateDifferenceText(expected, *shell.freshSnapshot()).isEmpty();
        return *arrived && keepOnSuccess ? Expected<void>()
                                         : runExpectingSuccess(shell, on, command);
    };
    step.verify = [=](Shell &shell) {
        return *arrived && !keepOnSuccess ? awaitEndState(shell, expected) : Expected<void>();
    };
    return step;
}

void addSteps(ActionPlan &plan, const PacemakerChange &change, const ExpectedState &expected,
              bool keepConstraint)
{
    const CopyEffects copies = change.copies + plannedStarts(plan.changes);
    for (const PacemakerCommand &command : change.commands) {
        if (&command == &change.commands.last())
            plan.steps.push_back(changeStep(change.on, command, copies, expected));
        else
            plan.steps.push_back(
                commandStep({.title = command.title, .copies = copies, .pointOfNoReturn = true},
                            change.on, command.command));
    }
    if (change.removeConstraint)
        plan.steps.push_back(removeConstraintStep(change, expected, keepConstraint));
}

// The agents may not report the same as on the other node, so either state can be the outcome.
PacemakerTrial withLaterReports(PacemakerTrial trial)
{
    const std::optional<PacemakerSimulation> later = std::exchange(trial.followUp, std::nullopt);
    if (!later || placementsOf(later->after) == placementsOf(trial.change.after))
        return trial;
    trial.change = {.after = later->after,
                    .restarted = trial.change.restarted + later->restarted,
                    .migrated = trial.change.migrated + later->migrated,
                    .interim = trial.change.initialPlacements()};
    return trial;
}

ActionPlan completeWithSimulation(ActionPlan plan, const PacemakerChange &change,
                                  const Expected<PacemakerTrial> &trial)
{
    if (!trial) {
        warnOfFailedSimulation(plan, trial.error());
        addSteps(plan, change, {.goal = change.goal}, true);
        return plan;
    }
    blockIfGoalIsMissed(plan, change.goal, *trial);
    if (plan.blocked())
        return plan;
    expectSimulatedChanges(plan, *trial, change.intendedStops);
    describeSimulatedChanges(plan, change.subject);
    const ExpectedState expected = simulatedState(change.goal, *trial);
    const bool keepConstraint
        = trial->followUp && placementsOf(trial->followUp->after) != expected.after;
    if (keepConstraint)
        warn(plan, "impact.constraint",
             Message::tr(
                 "A location constraint stays in place, because %1 would move back without it",
                 {change.subject}));
    addSteps(plan, change, expected, keepConstraint);
    return plan;
}
} // namespace

Expected<PacemakerTrial> trialIn(const NodeName &on, const Command &simulation,
                                 const Expected<CommandOutput> &output)
{
    return checkExitStatus(on, simulation, output).and_then([](const CommandOutput &answer) {
        return parsePacemakerTrial(answer.out);
    });
}

void warnOfFailedSimulation(ActionPlan &plan, const Error &error)
{
    warn(plan, "impact.unknown",
         Message::tr("The effect on other resources is unknown, because the simulation failed: %1",
                     {MessageList{error.what}}));
}

void blockIfGoalIsMissed(ActionPlan &plan, const ChangeGoal &goal, const PacemakerTrial &trial)
{
    if (const Message missed = goal(trial.change.after); !missed.isEmpty())
        block(plan, "impact.impossible",
              Message::tr("Pacemaker would not apply this change: %1", {MessageList{missed}}));
}

ExpectedState simulatedState(const ChangeGoal &goal, const PacemakerTrial &trial)
{
    return {.goal = goal,
            .before = placementsOf(trial.basis),
            .after = placementsOf(trial.change.after),
            .interim = placementsOf(trial.change.initialPlacements()),
            .migrated = trial.change.migrated,
            .basis = trial.basis};
}

Step changeStep(const NodeName &on, const PacemakerCommand &command, const CopyEffects &copies,
                const ExpectedState &expected)
{
    const auto reached = std::make_shared<std::atomic_bool>(false);
    Step step = commandStep({.title = command.title,
                             .copies = copies,
                             .timeout = pacemakerTimeout,
                             .pointOfNoReturn = true,
                             .mayStopWatching = true,
                             .runsUnattended = true},
                            on, command.command);
    const auto await = [expected](Shell &shell) {
        Expected<void> settled = awaitEndState(shell, expected);
        if (!settled || expected.migrated.isEmpty())
            return settled;
        return verifyLiveMigrations(expected, *shell.latestSnapshot());
    };
    // The wait is part of execute(), so that an unexpected end state is reported as a failure.
    step.execute = [=, send = step.execute](Shell &shell) {
        Expected<void> result = send(shell).and_then([&] { return await(shell); });
        *reached = result.has_value();
        return result;
    };
    step.verify = [=](Shell &shell) { return *reached ? Expected<void>() : await(shell); };
    return step;
}

void addChange(PlanDraft &draft, const PacemakerChange &change)
{
    if (draft.plan.blocked())
        return;
    draft.plan.changes.othersUnpredicted = true; // until the simulation has run
    QList<Command> simulated;
    for (const PacemakerCommand &command : change.commands)
        simulated << command.command;
    QList<Command> followUp;
    if (change.removeConstraint)
        followUp << *change.removeConstraint;
    else if (change.laterReports)
        followUp << *change.laterReports;
    const Command trial = cibSimulationCommand(simulated, followUp);
    auto complete = [plan = draft.plan, change, trial](const Expected<CommandOutput> &output) {
        if (output && output->exitCode == invalidConfiguration)
            return blockAsInvalidConfiguration(plan);
        const Expected<PacemakerTrial> result = trialIn(change.on, trial, output);
        return completeWithSimulation(plan, change,
                                      change.laterReports ? result.map(withLaterReports) : result);
    };
    addSteps(draft.plan, change, {.goal = change.goal}, false);
    draft.plan.query = PlanQuery{change.on, trial, std::move(complete)};
}
} // namespace Core
