// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// A volume group on one disk of each node, and a DRBD resource for the first guest.
Stage debianStorageStage();
} // namespace Core
