// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Sets up the watcher on the machine that the profile names, and adds this cluster to it.
Stage alertsStage();
} // namespace Core
