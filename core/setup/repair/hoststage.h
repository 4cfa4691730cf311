// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Fixes the host settings that the health checks report, on a cluster that is in service.
Stage hostSettingsStage();
} // namespace Core
