// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/pacemakersimulation.h"
#include "core/plan/plan.h"

// Decides when an action on Pacemaker is done, and when it has failed.
namespace Core
{
// Returns the part of the goal that the status does not meet yet. Empty if the goal is reached.
using ChangeGoal = std::function<Message(const PacemakerStatus &)>;

struct ExpectedState {
    ChangeGoal goal;
    Placements before = {};
    Placements after = {}; // empty if not simulated, in which case only the goal is checked
    Placements interim = {}; // also accepted; see PacemakerSimulation::interim
    QStringList migrated = {}; // the resources that must move without a restart
    PacemakerStatus basis = {}; // its failures are not caused by this action
};

// Returns an empty message if the cluster is in the expected state.
Message endStateDifferenceText(const ExpectedState &expected, const ClusterSnapshot &snapshot);
// Waits until Pacemaker is idle. Fails with the difference and the new failed actions if the
// cluster has then settled in another state.
Expected<void> awaitEndState(Shell &shell, const ExpectedState &expected);
// Pacemaker recovers from a failed live migration by a restart, which ends in the same placement.
Expected<void> verifyLiveMigrations(const ExpectedState &expected, const ClusterSnapshot &snapshot);
} // namespace Core
