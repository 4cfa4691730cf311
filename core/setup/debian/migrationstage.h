// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// An SSH login between the nodes, and a live migration in each direction.
Stage debianMigrationStage();
} // namespace Core
