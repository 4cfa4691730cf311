// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for DRBD 8: the states from /proc/drbd, which has only minor numbers, the resource names
// from drbdadm, the configuration files, the data generations and DRBD's kernel log lines. With
// DRBD 9, /proc/drbd lists nothing (DrbdStatus::stub).
QList<Probe> drbd8Probes(const MachineContext &context);
} // namespace Core
