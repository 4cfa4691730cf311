// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Starts a guest whose configuration is on a lost node. The plans are provisional until the
// surviving node has reported its evidence.
namespace Core
{
// For a guest outside HA: moves its configuration to the surviving node and starts it there, if
// it can start. Also for any guest whose node answers, but whose disks are on the other one.
ActionPlan planTakeOver(const Verb &verb, const ClusterSnapshot &snapshot);

// For an HA guest that is disabled or in error, which the HA manager leaves on the lost node. Once
// the guest is requested to start, the manager fences that node and recovers the guest.
bool needsHaRecovery(const Verb &verb, const ClusterSnapshot &snapshot);
ActionPlan planHaRecovery(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
