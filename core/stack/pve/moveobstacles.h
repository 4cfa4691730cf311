// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/plan/plan.h"

namespace Core
{
enum class MoveMode : quint8 { Live, Restart, Stopped };

// Blocks a move that Proxmox VE would refuse, or after which the guest could not start. Proxmox VE
// finds most of these obstacles only after it has stopped the guest. Also warns about the
// replication that the move runs.
void checkGuestCanMove(ActionPlan &plan, const GuestView &guest, const NodeName &target,
                       MoveMode mode, const ClusterSnapshot &snapshot);
// For all the guests that the plan moves to the node. Replaces an earlier result about a part of
// them, unless that blocks the plan.
void warnIfMemoryIsShort(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &target,
                         MoveMode modeOfVms, const ClusterSnapshot &snapshot);
// The obstacle that keeps a running guest on its node by design, such as a host device. Empty if
// there is none, or only a fault that the user should fix.
Message permanentMoveObstacleOf(const GuestView &guest, const NodeName &target,
                                const ClusterSnapshot &snapshot);
} // namespace Core
