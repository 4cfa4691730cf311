// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerchange.h"

#include "core/action/steps/outageestimate.h"
#include "core/parse/pacemakersimulation.h"
#include "core/stack/pacemaker/pacemakerscripts.h"
#include "core/stack/pacemaker/pacemakersteps.h"

#include <atomic>

namespace Core
{
namespace
{
// Resource names, as shown to the user.
struct ChangeImpact {
    QStringList stopped; // run or are promoted now, and nowhere afterwards
    QStringList moved; // stop, and start on another node
    QStringList migrated;
    QStringList restarted;
    QStringList started;
};

ChangeImpact impactOf(const PacemakerTrial &trial)
{
    const Placements before = placementsOf(trial.basis);
    const Placements after = placementsOf(trial.change.after);
    const auto among = [&trial](const QString &name, const QStringList &ids) {
        return std::ranges::any_of(
            resourcesNamed(name, trial.basis),
            [&ids](const PacemakerResource &one) { return ids.contains(baseId(one.id)); });
    };
    const auto leaves = [](const QStringList &was, const QStringList &will) {
        return !was.isEmpty() && std::ranges::none_of(was, [&will](const QString &node) {
            return will.contains(node);
        });
    };
    ChangeImpact impact;
    for (auto one = before.cbegin(); one != before.cend(); ++one) {
        const QString &name = one.key();
        const Placement then = after.value(name);
        const bool promoted = !one->promoted.isEmpty();
        const QStringList &was = promoted ? one->promoted : one->nodes;
        const QStringList &will = promoted ? then.promoted : then.nodes;
        if (!was.isEmpty() && will.isEmpty())
            impact.stopped << name;
        else if (leaves(was, will))
            (among(name, trial.change.migrated) ? impact.migrated : impact.moved)
                << name + QStringLiteral(" → ") + will.join(u'+');
        else if (!was.isEmpty() && among(name, trial.change.restarted))
            impact.restarted << name;
        else if (was.isEmpty() && !will.isEmpty())
            impact.started << name;
    }
    return impact;
}

void describeImpact(ActionPlan &plan, const ChangeImpact &impact, const PacemakerChange &change)
{
    const auto list = [](const QStringList &names) {
        return QList<Argument>{names.join(QStringLiteral(", "))};
    };
    const auto report = [&](Harm harm, const char *id, Message text) {
        plan.feels(harm, text);
        warn(plan, id, std::move(text));
    };
    plan.felt.reset();
    if (!impact.stopped.isEmpty())
        report(Harm::Down, "impact.stopped",
               Message::tr("Stopped, and started nowhere: %1", list(impact.stopped)));
    if (!impact.moved.isEmpty())
        report(Harm::Outage, "impact.moved",
               Message::tr("Moved with an outage: %1", list(impact.moved)));
    if (!impact.restarted.isEmpty())
        report(Harm::Outage, "impact.restarted",
               Message::tr("Restarted in place: %1", list(impact.restarted)));
    if (!impact.migrated.isEmpty())
        report(Harm::Pause, "impact.migrated",
               Message::tr("Migrated live: %1", list(impact.migrated)));
    if (!impact.started.isEmpty())
        note(plan, "impact.started", Message::tr("Started: %1", list(impact.started)));
    feelNothing(plan);

    QStringList unasked = impact.stopped;
    unasked.removeIf([&change](const QString &name) { return change.meantToStop.contains(name); });
    if (unasked.isEmpty())
        return;
    addFinding(
        plan, Severity::Error, "impact.unasked",
        Message::tr("This causes a lasting outage that you did not request: %1", list(unasked)));
    plan.confirmation = {ConfirmationKind::TypeName, change.subject, true};
}

Step removalStep(const PacemakerChange &change, const ExpectedState &expected, bool keepOnSuccess)
{
    const auto arrived = std::make_shared<std::atomic_bool>(false);
    const Command command = change.removeConstraint.value_or(Command());
    Step step = commandStep({.title = keepOnSuccess
                                 ? Message::tr("Remove the location constraint if the move failed")
                                 : Message::tr("Remove the location constraint"),
                             .timeout = pacemakerTakes,
                             .mayStopWatching = true,
                             .wayBack = true},
                            change.on, command);
    step.execute = [=, on = change.on](Shell &shell) {
        *arrived = differenceFrom(expected, *shell.freshSnapshot()).isEmpty();
        return *arrived && keepOnSuccess ? Expected<void>() : executed(shell, on, command);
    };
    step.verify = [=](Shell &shell) {
        return *arrived && !keepOnSuccess ? awaitEndState(shell, expected) : Expected<void>();
    };
    return step;
}

void addSteps(ActionPlan &plan, const PacemakerChange &change, const ExpectedState &expected,
              bool keepConstraint)
{
    for (const PacemakerCommand &one : change.commands) {
        if (&one == &change.commands.last())
            plan.steps.push_back(changeStep(change.on, one, expected));
        else
            plan.steps.push_back(
                commandStep({.title = one.title, .pointOfNoReturn = true}, change.on, one.command));
    }
    if (change.removeConstraint)
        plan.steps.push_back(removalStep(change, expected, keepConstraint));
}

ActionPlan completed(ActionPlan plan, const PacemakerChange &change,
                     const Expected<PacemakerTrial> &trial)
{
    ExpectedState expected{.goal = change.goal};
    if (!trial) {
        warn(plan, "impact.unknown",
             Message::tr(
                 "The effect on other resources is unknown, because the simulation failed: %1",
                 {MessageList{trial.error().what}}));
        addSteps(plan, change, expected, true);
        return plan;
    }
    if (const Message missed = change.goal(trial->change.after);
        !missed.isEmpty() && change.standIn.isEmpty()) {
        block(plan, "impact.impossible",
              Message::tr("Pacemaker would not carry this out: %1", {MessageList{missed}}));
        return plan;
    }
    describeImpact(plan, impactOf(*trial), change);
    expected.before = placementsOf(trial->basis);
    expected.after = placementsOf(trial->change.after);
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

Step changeStep(const NodeName &on, const PacemakerCommand &command, const ExpectedState &expected)
{
    const auto reached = std::make_shared<std::atomic_bool>(false);
    Step step = commandStep({.title = command.title,
                             .timeout = pacemakerTakes,
                             .pointOfNoReturn = true,
                             .mayStopWatching = true,
                             .goesOnAlone = true},
                            on, command.command);
    // The wait belongs to the execution, so that a different end state is reported as a failure.
    step.execute = [=, send = step.execute](Shell &shell) {
        Expected<void> result
            = send(shell).and_then([&] { return awaitEndState(shell, expected); });
        *reached = result.has_value();
        return result;
    };
    step.verify = [=](Shell &shell) {
        return *reached ? Expected<void>() : awaitEndState(shell, expected);
    };
    return step;
}

void addChange(PlanDraft &draft, const PacemakerChange &change)
{
    if (draft.plan.blocked())
        return;
    QList<Command> simulated = change.standIn;
    if (simulated.isEmpty()) {
        for (const PacemakerCommand &one : change.commands)
            simulated << one.command;
    }
    QList<Command> followUp;
    if (change.removeConstraint)
        followUp << *change.removeConstraint;
    const Command trial = trialCommand(simulated, followUp);
    auto complete = [plan = draft.plan, change, trial](const Expected<CommandOutput> &output) {
        return completed(
            plan, change,
            unlessRefused(change.on, trial, output).and_then([](const CommandOutput &answer) {
                return parsePacemakerTrial(answer.out);
            }));
    };
    addSteps(draft.plan, change, {.goal = change.goal}, false);
    draft.plan.query = PlanQuery{change.on, trial, std::move(complete)};
}
} // namespace Core
