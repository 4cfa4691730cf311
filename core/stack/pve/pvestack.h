// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stack.h"

namespace Core
{
// Proxmox VE 4 to 9: corosync counts, and a node without quorum resets itself. So the time that its
// watchdog needs is the proof that it is off, and no BMC is asked.
const Stack &pveStack();
} // namespace Core
