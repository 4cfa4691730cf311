// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// A node that joins a cluster with HA guests has none of their disks, so it enters maintenance.
// The HA manager accepts that request only for an online node, so it follows the join. A record in
// /etc/pve lets an interrupted run make up for it. Only the user ends the maintenance.
namespace Core
{
// Blocks if HA would move guests to `joining` before the request takes effect.
void checkNoFailbackOnJoin(const SetupState &state, const NodeName &joining, StageReport &report);
Step recordPendingMaintenanceStep(const NodeName &founder, const NodeName &joining);
// The node that has joined and has yet to enter maintenance; empty if there is none.
NodeName nodeAwaitingMaintenance(const SetupState &state);
void addMaintenanceAfterJoin(const SetupSpec &spec, const NodeName &joining, ActionPlan &plan);
Message endMaintenanceAdvice(const NodeName &node);
} // namespace Core
