// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/setup/setting.h"

// The settings that several platforms use.
namespace Core
{
Setting diskSetting(); // set for each node
Setting guestNameSetting();
Setting guestIdSetting();
Setting guestMemorySetting(); // MiB
Setting guestDiskSetting(); // see mebibytesOf()
Setting guestBridgeSetting();
Setting guestImageSetting();

// Converts a size to MiB: "512" and "512M" give 512, and "2G" gives 2048.
qint64 mebibytesOf(const QString &size);
} // namespace Core
