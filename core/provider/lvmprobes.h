// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for volume groups, physical volumes and logical volumes. LVM opens every device and hangs
// if one does (a stuck clvmd, a suspended DRBD), so they run rarely, on the channel that may hang.
QList<Probe> lvmProbes(const MachineContext &context);
} // namespace Core
