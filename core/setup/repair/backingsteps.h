// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/repair/diskreplacement.h"

namespace Core
{
// Creates the missing backing devices on the new disk, and names them in the configuration of both
// nodes. Blocks `plan` if a configuration file cannot be changed.
std::vector<Step> backingSteps(const SetupState &state, const DiskReplacement &replacement,
                               ActionPlan &plan);
} // namespace Core
