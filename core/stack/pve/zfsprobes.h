// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// The pools of a Proxmox VE node, and its guest volumes with their replication snapshots.
QList<Probe> zfsProbes(const MachineContext &context);
} // namespace Core
