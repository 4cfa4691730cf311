// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// Both stages run the plans of the ordinary actions, and record each success on a node.
namespace Core::Pve3
{
// The Live migration stage: moves the first guest to the other node and back.
Stage migrationTestStage();
// Platform::extendJob: the migration back.
QList<JobPart> extendMigrationJob(const Stage &stage, const StageRequest &request,
                                  ActionPlan &first);
// The Failover drill stage: the guest's node loses its network, and then its power.
Stage failoverTestStage();
} // namespace Core::Pve3
