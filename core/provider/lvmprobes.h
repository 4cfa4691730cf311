// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Volume groups, physical and logical volumes. LVM opens every device and hangs where one does (a
// stuck clvmd, a suspended DRBD), so it is asked rarely and on the channel that may hang.
QList<Probe> lvmProbes(const MachineContext &context);
} // namespace Core
