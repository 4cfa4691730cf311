// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for Pacemaker 2 and 3. One output covers nodes, resources, fencing and leftover settings.
QList<Probe> pacemakerProbes(const MachineContext &context);
} // namespace Core
