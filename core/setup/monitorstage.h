// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Creates the read-only login on every machine. The undo removes it.
Stage monitorLoginStage();
QByteArray monitorLoginSurvey(); // the part of the survey script that the stage needs

// Adds a blocker for each machine that needs the login, but on which it could not be installed.
void checkMonitorLoginSupport(const SetupState &state, StageReport &report);
// Installs or updates the login on one machine. Empty if it is current.
std::vector<Step> missingMonitorLoginSteps(const SetupState &state, const NodeName &machine);
} // namespace Core
