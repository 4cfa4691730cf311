// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// The recent tasks, HA errors and backups of a Proxmox VE node. They read log files only, because
// each call to Proxmox's API costs about a second of CPU time.
QList<Probe> pveHistoryProbes(const MachineContext &context);
} // namespace Core
