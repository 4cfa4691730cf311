// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/splitbrainrepair.h"

namespace Core
{
// Each folder takes what the repair copies into it: it can be written to, has the room, lies on
// another disk, and holds no file of that name. Before anything is stopped: a guest that is down
// for a copy that cannot be made is down for nothing.
std::vector<Step> folderSteps(const SplitBrainRepair &repair);
} // namespace Core
