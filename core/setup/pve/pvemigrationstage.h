// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Migrates the guest to the other node and back, one plan each, and records both on the cluster.
Stage pveMigrationStage();
// Platform::extendJob. Only this stage takes more than one plan: the migration back.
QList<JobPart> extendPveJob(const Stage &stage, const StageRequest &request, ActionPlan &first);
} // namespace Core
