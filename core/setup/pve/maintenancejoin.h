// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// A node that joins a cluster with HA guests has none of their disks, so it enters maintenance.
// The HA manager accepts that request only for an online node, so it follows the join. A record in
// /etc/pve lets an interrupted run make up for it. No stage ends the maintenance.
namespace Core
{
// Records the request, and pauses failback until it has taken effect.
std::vector<Step> holdBeforeJoinSteps(const NodeName &founder, const NodeName &joining);
// The node that has joined and has yet to enter maintenance; empty if there is none.
NodeName nodeAwaitingMaintenance(const SetupState &state);
std::vector<Step> maintenanceAfterJoinSteps(const SetupSpec &spec, const NodeName &joining);
void addMaintenanceAfterJoin(const SetupSpec &spec, const NodeName &joining, ActionPlan &plan);
Message endMaintenanceAdvice(const NodeName &node);
} // namespace Core
