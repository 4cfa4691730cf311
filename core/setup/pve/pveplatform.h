// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/platform.h"

namespace Core
{
// Proxmox VE 4 and later, with ZFS replication. Most plans require release 8.
Platform pvePlatform();
} // namespace Core
