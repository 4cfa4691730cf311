// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

// The facts that a split-brain repair needs beyond DRBD's state.
namespace Core
{
Probe repairRecordsProbe(const MachineContext &context);
Probe fileSystemsProbe(const MachineContext &context);
Probe guestTasksProbe(const MachineContext &context);
} // namespace Core
