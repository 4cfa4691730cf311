// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for the members and HA manager of Proxmox VE 4 to 9. They read the files in /etc/pve,
// because each Proxmox command takes half a second to start Perl and hangs without quorum.
QList<Probe> pveProbes(const MachineContext &context);
} // namespace Core
