// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for the guests of Proxmox VE: their nodes (.vmlist), which run here (from the kernel and
// pid files), which start at boot, their storage and migration constraints (from their files; all
// without Perl, since `qm` takes a second and locks), the node's capacity, `qm list`, and whether a
// guest is paused.
QList<Probe> qmProbes(const MachineContext &context);
// The capacity of a node for guests, regardless of which stack manages them.
Probe capacityProbe(const ProbeId &id, const MachineContext &context);
} // namespace Core
