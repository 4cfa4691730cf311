// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Checks the names, clocks and releases of both nodes. There is nothing to install.
Stage pveServersStage();
} // namespace Core
