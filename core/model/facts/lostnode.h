// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"

// Conclusions about an unreachable node from the reports of the surviving node.
namespace Core
{
// Whether the node is unreachable, and its peer has quorum without it. The node may still be
// running.
bool isLostToPeer(const NodeName &node, const ClusterSnapshot &snapshot);

// Whether the guest cannot be running on the lost node. On Proxmox VE 4-9, only the node that holds
// a guest's configuration may run it, and HA moves that file only after fencing.
bool belongsToSurvivor(const GuestView &guest, const Machine &lost,
                       const ClusterSnapshot &snapshot);
} // namespace Core
