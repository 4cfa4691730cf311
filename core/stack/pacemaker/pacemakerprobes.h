// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Pacemaker 2 and 3: nodes, resources, fencing and what somebody forgot, in one answer.
QList<Probe> pacemakerProbes(const MachineContext &context);
} // namespace Core
