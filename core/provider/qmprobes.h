// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Guests of Proxmox VE: which node holds them (.vmlist), which run here (by the kernel and
// pid files), which start with their node, where their disks lie and what moving them depends on
// (their files; all without Perl, since `qm` takes a second and locks), what the node has for them,
// what `qm list` says, and whether one of them stands still.
QList<Probe> qmProbes(const MachineContext &context);
// What a node has for guests, whoever manages them.
Probe capacityProbe(const ProbeId &id, const MachineContext &context);
} // namespace Core
