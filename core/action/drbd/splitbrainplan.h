// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/splitbrain.h"

namespace Core
{
// The repair; where the sides are together again, the rest of one that stopped half way.
ActionPlan planSplitBrain(const SplitBrainWish &wish, const ClusterSnapshot &snapshot);
} // namespace Core
