// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Enlarges the volume, the DRBD resource and the virtual disk of a running guest.
Stage growDiskStage();
Setting grownDiskSetting(); // see mebibytesOf()
} // namespace Core
