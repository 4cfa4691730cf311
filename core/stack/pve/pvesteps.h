// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/model/facts/guests.h"
#include "core/stack/pve/hawatch.h"
#include "core/stack/pve/moveobstacles.h"

// Helpers shared by the Proxmox VE node and guest planners.
namespace Core
{
// A node to run HA commands on; any node with quorum will do. Empty if no node reports a working
// manager.
NodeName haManagerNode(const ClusterSnapshot &snapshot);
void blockWithoutHaManager(ActionPlan &plan);
// These add a blocker and return true if the manager would drop the command, or no daemon would run
// it.
bool checkArmed(ActionPlan &plan, const ClusterSnapshot &snapshot);
bool checkLrm(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
bool checkHaTarget(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);

QList<GuestView> guestsOfServices(const QList<ServiceName> &services,
                                  const ClusterSnapshot &snapshot);
// The manager moves these services to `target`: VMs live, containers with a restart. Adds the
// impact and the checks of their data to the plan, and returns their end state.
QList<HaServiceGoal> planHaMoves(ActionPlan &plan, const QList<ServiceName> &services,
                                 const NodeName &target, const ClusterSnapshot &snapshot,
                                 MoveMode modeOfVms = MoveMode::Live);
// Adds a note and returns true if `target` has a replica of each local disk of the guest.
bool noteReplicatedDisks(ActionPlan &plan, const GuestView &guest, const NodeName &target,
                         const ClusterSnapshot &snapshot);
} // namespace Core
