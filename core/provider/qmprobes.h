// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for the guests of Proxmox VE: placement (.vmlist), running guests (from the kernel and pid
// files), start at boot, and storage and migration constraints. These read files directly, because
// `qm` takes a second and acquires locks. Further probes report the node's capacity, `qm list` and
// paused guests.
QList<Probe> qmProbes(const MachineContext &context);
// The capacity of a node for guests, regardless of which stack manages them.
Probe capacityProbe(const ProbeId &id, const MachineContext &context);
} // namespace Core
