// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stages.h"

namespace Core
{
// Whether the stage puts the first guest under HA.
bool addsHaGuest(const Stage &stage);
Verdict failoverWithNewGuest();

// The Failover verdict after a plan that has no verb. Pure.
Verdict failoverAfterStage(const Stage &stage, StageDirection direction,
                           const PlannedChanges &changes, const ClusterSnapshot &snapshot);
} // namespace Core
