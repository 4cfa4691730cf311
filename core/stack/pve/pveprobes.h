// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// The members and the HA manager of Proxmox VE 4 to 9, from the files of /etc/pve: its commands
// start half a second of Perl each, and hang where there is no quorum.
QList<Probe> pveProbes(const MachineContext &context);
} // namespace Core
