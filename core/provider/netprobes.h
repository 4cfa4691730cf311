// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for kernel data on any machine: interfaces with carrier, addresses and byte counters
// (fast, since only `ip` starts a process), and the uptime.
QList<Probe> netProbes(const MachineContext &context);
} // namespace Core
