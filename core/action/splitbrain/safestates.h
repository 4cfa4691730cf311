// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <vector>

// Where a repair, a restore or a drop must end after a failure. Binôme never goes there by itself,
// because each way forward overwrites data or starts a guest on one of two versions.
namespace Core
{
// Gives the state to each step that has none yet.
void declareSafeState(std::vector<Step> &steps, const SafeState &state);

// "binomectl split-brain CLUSTER ARGUMENT..."
QString splitBrainCommandLine(const QStringList &arguments);
SafeState nothingOverwritten();
SafeState repairFinished(const RepairRecord &record);
} // namespace Core
