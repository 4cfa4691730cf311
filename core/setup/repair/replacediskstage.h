// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Rebuilds the DRBD volumes of a failed disk on a new one, while the guests keep running.
Stage replaceDiskStage();
// Its steps up to the start of the copy. Also sets the confirmation of `plan`.
std::vector<Step> newVolumeSteps(const SetupState &state, ActionPlan &plan);
} // namespace Core
