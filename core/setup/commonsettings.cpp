// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/commonsettings.h"

namespace Core
{
Setting diskSetting()
{
    return {.key = "disk",
            .scope = SettingScope::Node,
            .label = Message::tr("Unused disk"),
            .example = "/dev/sdb",
            .pattern = R"(/dev(/\w[\w.:+-]*)+)",
            .invalid = Message::tr("“%1” must be a device, such as /dev/sdb.")};
}

Setting guestNameSetting()
{
    return {.key = "guestName",
            .label = Message::tr("Guest name"),
            .defaultValue = "vm1",
            .pattern = "[A-Za-z][A-Za-z0-9-]{0,29}[A-Za-z0-9]",
            .invalid = Message::tr("“%1” must start with a letter and have 2 to 31 letters, "
                                   "digits or hyphens.")};
}

Setting guestIdSetting()
{
    return {.key = "guestId",
            .label = Message::tr("Guest ID"),
            .example = "100",
            .pattern = "[1-9][0-9]{2,8}",
            .invalid = Message::tr("“%1” must be a number, 100 or higher.")};
}

Setting guestMemorySetting()
{
    return {.key = "guestMemory",
            .label = Message::tr("Memory (MiB)"),
            .defaultValue = "2048",
            .pattern = "[1-9][0-9]{1,6}",
            .invalid = Message::tr("“%1” must be a number of MiB, such as 2048.")};
}

Setting guestDiskSetting()
{
    return {.key = "guestDisk",
            .label = Message::tr("Guest disk size"),
            .defaultValue = "32G",
            .pattern = "[1-9][0-9]{0,5}[MG]?",
            .invalid = Message::tr("“%1” must be a size, such as 512M or 32G.")};
}

Setting guestBridgeSetting()
{
    return {.key = "guestBridge",
            .label = Message::tr("Network bridge"),
            .example = "vmbr0",
            .pattern = R"(\w[\w.-]{0,14})",
            .invalid = Message::tr("“%1” is not an interface name.")};
}

Setting guestImageSetting()
{
    return {.key = "guestImage",
            .label = Message::tr("ISO or disk image"),
            .example = "/srv/debian.iso",
            .pattern = R"([\w/][\w/.:+-]{0,254})",
            .invalid = Message::tr("“%1” must be a path without spaces.")};
}

qint64 mebibytesOf(const QString &size)
{
    if (size.endsWith(u'G'))
        return size.chopped(1).toLongLong() * 1024;
    return (size.endsWith(u'M') ? size.chopped(1) : size).toLongLong();
}
} // namespace Core
