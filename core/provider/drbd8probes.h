// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// DRBD 8: the states from /proc/drbd, which knows minor numbers only, and the names of the
// resources from drbdadm; its files, its data generations and its lines of the kernel log. DRBD 9
// leaves a file there that lists nothing (DrbdStatus::stub).
QList<Probe> drbd8Probes(const MachineContext &context);
} // namespace Core
