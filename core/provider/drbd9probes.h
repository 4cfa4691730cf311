// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for DRBD 9, whose /proc/drbd has only the version.
QList<Probe> drbd9Probes(const MachineContext &context);
} // namespace Core
