// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Crashes the node that runs the first guest, and measures the failover.
Stage debianDrillStage();
} // namespace Core
