// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/platform.h"

// The stages of the setup, their checks and their plans. Pure; any thread.
namespace Core
{
JobIntent jobOfStage(const Stage &stage);
StageReport checkStage(const Stage &stage, const SetupState &state);

enum class StageDirection : quint8 { Apply, Undo };
// If there is nothing to do, the plan is blocked with that explanation.
ActionPlan planStage(const Stage &stage, StageDirection direction, const StageRequest &request);
// Returns a planner that surveys the machines when the plan is shown, and again just before it
// runs.
Planner stagePlanner(const Stage &stage, StageDirection direction, const SetupSpec &spec,
                     const BmcPasswords &passwords = {});

using PlanMaker = std::function<ActionPlan(const Stage &stage, const StageRequest &request)>;
// Like stagePlanner(), but uses a custom function to build the plan from the surveys.
Planner surveyingPlanner(const Stage &stage, const SetupSpec &spec, const BmcPasswords &passwords,
                         const PlanMaker &makePlan);

// Whether a node has connected and reported its software.
bool isSetupSupported(const ClusterSnapshot &snapshot);
} // namespace Core
