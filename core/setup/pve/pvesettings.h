// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setting.h"

// The settings that only Proxmox VE has.
namespace Core
{
Setting zfsPoolSetting();
Setting replicationMinutesSetting();
} // namespace Core
