// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvesettings.h"

namespace Core
{
// The name must be valid for a pool and for a storage.
Setting zfsPoolSetting()
{
    return {.key = "zfsPool",
            .label = Message::tr("ZFS pool"),
            .example = "rpool",
            .pattern = R"((?!mirror|raidz|draid|spare|log$)[A-Za-z][\w.-]{0,62}[A-Za-z0-9])",
            .invalid = Message::tr("“%1” is not a valid name for a ZFS pool.")};
}

Setting replicationMinutesSetting()
{
    return {.key = "replicationMinutes",
            .label = Message::tr("Replication interval (min)"),
            .defaultValue = "5",
            .pattern = "[1-9]|[12][0-9]|30",
            .invalid = Message::tr("“%1” must be a number of minutes from 1 to 30.")};
}
} // namespace Core
