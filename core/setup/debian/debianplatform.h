// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/platform.h"

namespace Core
{
// Debian with corosync, Pacemaker, DRBD and libvirt.
Platform debianPlatform();
} // namespace Core
