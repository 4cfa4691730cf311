// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/splitbrainrepair.h"

namespace Core
{
// With its title and what has to be typed.
ActionPlan begunRepair(const SplitBrainWish &wish, const NodeName &kept,
                       const ClusterSnapshot &snapshot);
// The steps in the order of rule 15.
std::vector<Step> repairSteps(const SplitBrainRepair &repair);
// The same where whole disks are saved: the victim is Secondary, and stays so.
std::vector<Step> wholeRepairSteps(const SplitBrainRepair &repair);
// The victim becomes Primary, so that LVM can read it.
std::vector<Step> readingSteps(const SplitBrainRepair &repair);
// From the resync on: Primary again, volumes written back, guests started.
void addReturn(std::vector<Step> &steps, const SplitBrainRepair &repair);
} // namespace Core
