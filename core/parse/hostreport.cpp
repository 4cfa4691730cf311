// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/hostreport.h"

#include "core/parse/cursor.h"

namespace Core
{
namespace
{
BackingDisk readBackingDisk(const Lines &lines, const QString &value)
{
    bool hasMinor = false;
    BackingDisk disk{.minor = value.section(u' ', 0, 0).toInt(&hasMinor),
                     .device = value.section(u' ', 2),
                     .sectorSize = value.section(u' ', 1, 1).toInt()};
    if (!hasMinor || disk.sectorSize <= 0)
        throw lines.failure(1, Message::tr("a number"));
    return disk;
}

void readHostSetting(const Lines &lines, HostSettings &host)
{
    constexpr qsizetype longest = 4096; // bytes
    if (lines.line().size() > longest)
        throw lines.failure(1, Message::tr("the end of the line"));
    const QString line = QString::fromUtf8(lines.line());
    const QString name = line.section(u' ', 0, 0);
    const QString value = line.section(u' ', 1);
    if (name == u"outdated-handler")
        host.outdatedFenceHandlers << value;
    else if (name == u"missing-handler")
        host.missingFenceHandlers << value;
    else if (name == u"shadowed-interface")
        host.shadowedInterfaces << value;
    else if (name == u"leased-address")
        host.leasedAddresses << value;
    else if (name == u"unattended")
        host.unattendedPackages << value;
    else if (name == u"machine-id")
        host.machineId = value;
    else if (name == u"libvirt-guests")
        host.libvirtStopsGuests = true;
    else if (name == u"backing")
        host.backingDisks << readBackingDisk(lines, value);
    else if (name == u"open-disk")
        host.openDisks.append(
            {.device = value.section(u' ', 0, 0), .process = value.section(u' ', 1)});
}
} // namespace

Expected<HostSettings> parseHostSettings(QByteArrayView text)
{
    return parsed([text] {
        HostSettings host;
        Lines lines(text);
        while (lines.nextNonBlank()) {
            lines.limit(lines.number());
            if (lines.line() == QByteArrayView("checked yes"))
                return host;
            readHostSetting(lines, host);
        }
        throw lines.failure(1, Message::tr("the last line of the host checks"));
    });
}

QStringList failedHostTools(QByteArrayView text)
{
    QStringList tools;
    for (const QByteArray &line : text.toByteArray().split('\n')) {
        if (line.startsWith("failed "))
            tools << QString::fromUtf8(line).section(u' ', 1, 1);
    }
    return tools;
}
} // namespace Core
