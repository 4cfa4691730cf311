// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupchecks.h"
#include "gui/base/statusstyle.h"

namespace Gui
{
// A stage that has never passed is pending rather than failed, so it is not red.
Tone stageTone(const Core::StageStatus &status);
// The stages that passed earlier and no longer do.
qsizetype failingStageCount(const Core::SetupChecks &checks);
// Whether the running plan creates the cluster or tests a fence, and so is expected to cause the
// problem. `checks` may be null.
bool isEffectOfSetup(const Core::ActionPlan &plan, const Core::Problem &problem,
                     const Core::SetupChecks *checks);
// Stages with pending work take precedence over optional stages that were skipped.
QList<Core::StageStatus>::const_iterator firstOpenStage(const QList<Core::StageStatus> &stages);
} // namespace Gui
