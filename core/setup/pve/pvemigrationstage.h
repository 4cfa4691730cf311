// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Migrates the guest to the other node and back, one plan each, and records both on the cluster.
Stage pveMigrationStage();
} // namespace Core
