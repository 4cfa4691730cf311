// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// The kernel's own facts of any machine: interfaces with carrier, addresses and byte counters
// (fast, without a process of their own but for `ip`), and the uptime.
QList<Probe> netProbes(const MachineContext &context);
} // namespace Core
