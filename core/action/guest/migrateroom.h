// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/guest/migratedraft.h"

namespace Core
{
// Locks, devices, processors and memory as the picture has them: in the way, or a warning, or room
// enough; and a note of what the picture does not tell. The step below asks again.
void checkRoom(ActionPlan &plan, const QList<Move> &moves, const ClusterSnapshot &snapshot);
void checkLockAndDevices(ActionPlan &plan, const Move &move, const ClusterSnapshot &snapshot);
// Host devices without a cluster-wide mapping. Proxmox VE's own pre-check decides on mapped ones.
QStringList unmappedDevicesOf(const GuestSettings &guest);
const GuestSettings *settingsOf(const Move &move, const ClusterSnapshot &snapshot); // null: untold
bool usesHostProcessor(const GuestSettings &guest);

// Nothing is changed by it: the guests' files and the target are read, and it fails when a file is
// locked, a guest holds on to its node's devices or processor, or the target has too little memory.
Step roomStep(const QList<Move> &moves);
} // namespace Core
