// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// The pools of a Proxmox VE node, and its replicas while another node is offline.
QList<Probe> zfsProbes(const MachineContext &context);
} // namespace Core
