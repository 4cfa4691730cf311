// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/guest/migratedraft.h"

namespace Core
{
// These checks read the snapshot. capacityCheckStep() checks again on the nodes.
void checkGuestLock(ActionPlan &plan, const Move &move, const ClusterSnapshot &snapshot);
// For a stack whose nodes do not report what a guest needs, so that misfitsOn() cannot decide.
void checkDevicesAndProcessor(ActionPlan &plan, const Move &move, const ClusterSnapshot &snapshot);
// Blocks unless all the VMs fit into the target's free memory. Adds nothing if that is unknown.
void checkTargetMemory(ActionPlan &plan, const QList<Move> &moves, const ClusterSnapshot &snapshot);
// Announces capacityCheckStep(), and whether it is the first check of these facts.
void noteCapacityCheck(ActionPlan &plan, const QList<Move> &moves, const ClusterSnapshot &snapshot);
// Host devices without a cluster-wide mapping. Proxmox VE's own pre-check decides on mapped ones.
QStringList unmappedDevicesOf(const GuestSettings &guest);
// Returns null if the settings are unknown.
const GuestSettings *settingsOf(const Move &move, const ClusterSnapshot &snapshot);

// A read-only step that reads the guests' configurations and the target's capacity. Fails if a
// guest is locked or depends on its node's devices or processor, or if the target lacks memory.
Step capacityCheckStep(const QList<Move> &moves);
} // namespace Core
