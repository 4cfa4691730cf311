// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/platform.h"

namespace Core
{
// Proxmox VE 3 with cman, rgmanager, dual-primary DRBD and a quorum disk.
Platform pve3Platform();
} // namespace Core
