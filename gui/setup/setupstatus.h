// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupchecks.h"
#include "gui/base/statusstyle.h"

namespace Gui
{
// A stage that has never passed is pending rather than failed, so it is not red.
Tone stageTone(const Core::StageStatus &status);
// Whether a stage has work left. A machine that cannot be read does not reopen a finished setup.
bool isSetupUnfinished(const Core::SetupChecks &checks);
// The stages that passed earlier and no longer do.
qsizetype failingStageCount(const Core::SetupChecks &checks);
// Stages with pending work take precedence over optional stages that were skipped.
QList<Core::StageStatus>::const_iterator firstOpenStage(const QList<Core::StageStatus> &stages);
// The node that this stage would rebuild and that has not joined yet; empty if there is none.
Core::NodeName nodeBeingReplaced(const Core::Stage &stage, const Core::SetupChecks &checks);
} // namespace Gui
