// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"

// Whether the HA daemons of a Proxmox VE node work.
namespace Core
{
// Whether the HA services of the node would start a guest that is recovered to it. Ok, Warning or
// Unknown; an idle manager is Ok.
Consequence haDaemonReadinessOf(const NodeName &node, const ClusterSnapshot &snapshot);

// Why pve-ha-lrm does not carry out commands on the node. Empty if no fault is known.
Message lrmFaultOf(const NodeName &node, const ClusterSnapshot &snapshot);
// Like lrmFaultOf(), but also covers the node's other HA daemons.
Message haDaemonFaultOf(const NodeName &node, const ClusterSnapshot &snapshot);

// Whether the node is unreachable, and its pve-ha-lrm has just reported a stop request.
bool hasAnnouncedShutdown(const NodeName &node, const ClusterSnapshot &snapshot);

int guestOfHaService(const ServiceName &service); // returns 100 for "vm:100"
bool isContainerService(const ServiceName &service);

// Whether the node resets itself when it loses quorum.
bool isWatchdogArmed(const NodeName &node, const PveHaStatus &status);

// The manager's current state, from the first node that reports it. Null if no node does.
const PveHaStatus *currentHaStatus(const ClusterSnapshot &snapshot);
// The HA manager's current entry for the node; nullopt if not reported.
std::optional<PveHaNode> haNodeOf(const NodeName &node, const ClusterSnapshot &snapshot);
bool isInHaMaintenance(const NodeName &node, const ClusterSnapshot &snapshot);
bool isQuorumNodeHaMaster(const ClusterSnapshot &snapshot); // also while it is lost
} // namespace Core
