// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stack.h"

namespace Core
{
// Proxmox VE 4 to 9. corosync provides quorum, and a node without it resets itself. The watchdog
// timeout therefore proves that the node is down, and no BMC is queried.
const Stack &pveStack();
} // namespace Core
