// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// The stages of the setup, their checks and their plans. Pure; any thread.
namespace Core
{
const QList<Stage> &allStages(); // in order
const Stage *stageNamed(const QString &id); // null: no such stage

StageReport checkStage(const Stage &stage, const SetupState &state);

enum class StageDirection : quint8 { Apply, Undo };
// A plan with nothing to do is blocked, and says so.
ActionPlan planStage(const Stage &stage, StageDirection direction, const StageRequest &request);
// Its plans survey the machines, when they are shown and again just before they run.
Planner stagePlanner(const Stage &stage, StageDirection direction, const SetupSpec &spec,
                     const BmcPasswords &passwords = {});

// Whether the nodes have reported their software, and it is Pacemaker or no cluster at all.
bool isSetupSupported(const ClusterSnapshot &snapshot);
} // namespace Core
