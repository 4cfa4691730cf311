// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/plandraft.h"
#include "core/stack/pacemaker/pacemakerendstate.h"

// Plans that change the CIB. The change is first simulated on a copy of the CIB. The plan's impact
// comes from the simulated state, and the action is done when the cluster has reached that state.
namespace Core
{
struct PacemakerCommand {
    Message title;
    Command command;
};

struct PacemakerChange {
    NodeName on; // the node that runs the commands
    QList<PacemakerCommand> commands;
    // The requested result; the plan is blocked if the simulation does not reach it.
    ChangeGoal goal;
    QString subject; // typed to confirm a harmful side effect
    // Resources that may stop without a further confirmation, by displayName().
    QStringList intendedStops = {};
    // Simulates what the agents may report once the change has started them.
    std::optional<Command> laterReports = {};
    // Removes a constraint that the commands create. It always runs after a failure, and after a
    // success if the resources stay in place without the constraint.
    std::optional<Command> removeConstraint = {};
    CopyEffects copies = CopyEffects::none(); // besides the starts that the simulation predicts
};

// Adds the steps and the query for the simulation, unless the plan is blocked.
void addChange(PlanDraft &draft, const PacemakerChange &change);
Expected<PacemakerTrial> trialIn(const NodeName &on, const Command &simulation,
                                 const Expected<CommandOutput> &output);
void warnOfFailedSimulation(ActionPlan &plan, const Error &error);
void blockIfGoalIsMissed(ActionPlan &plan, const ChangeGoal &goal, const PacemakerTrial &trial);
ExpectedState simulatedState(const ChangeGoal &goal, const PacemakerTrial &trial);
// A step that runs the command and waits for the end state.
Step changeStep(const NodeName &on, const PacemakerCommand &command, const CopyEffects &copies,
                const ExpectedState &expected);
} // namespace Core
