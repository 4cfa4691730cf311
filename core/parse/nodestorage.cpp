// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/nodestorage.h"

#include "core/parse/cursor.h"

namespace Core
{
namespace
{
// LVM names the device GROUP-POOL or GROUP-POOL-tpool, and doubles the hyphens of both names.
QString pathOfThinPoolDevice(QString device)
{
    QStringList names = device.replace(QLatin1StringView("--"), QLatin1StringView(" ")).split(u'-');
    return names.replaceInStrings(u" ", u"-").mid(0, 2).join(u'/');
}

// "nfs4 192.0.2.9 /mnt/my\040disks", with "-" for an unknown server.
NetworkMount networkMountOf(QByteArrayView line)
{
    const QStringList words = QString::fromUtf8(line).split(u' ');
    return {.mountPoint
            = words.value(2).replace(QLatin1StringView("\\040"), QLatin1StringView(" ")),
            .type = words.value(0),
            .server = words.value(1) == u"-" ? QString() : words.value(1)};
}
} // namespace

Expected<NodeStorage> parseNodeStorage(QByteArrayView text)
{
    return parsed([text] {
        NodeStorage storage;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(storage.volumes.size() + storage.arrays.size() + storage.thinPools.size()
                        + storage.mounts.size() + storage.multipathDevices.size());
            Cursor cursor = lines.cursor();
            if (cursor.skip("volume ")) {
                storage.volumes << SystemVolume{.mountPoint = QString::fromUtf8(cursor.word()),
                                                .usedPercent = cursor.readRequired<int>(),
                                                .freeMib = cursor.readRequired<int>(),
                                                .isReadOnly = cursor.skip(" ro")};
            } else if (cursor.skip("raid ")) {
                const QString name = QString::fromUtf8(cursor.word());
                cursor.skipBlanks();
                storage.arrays << RaidArray{name, QString::fromUtf8(cursor.word())};
            } else if (cursor.skip("thin ")) {
                storage.thinPools << ThinPoolUsage{
                    .path = pathOfThinPoolDevice(QString::fromUtf8(cursor.word())),
                    .dataPercent = cursor.readRequired<int>(),
                    .metadataPercent = cursor.readRequired<int>()};
            } else if (cursor.skip("mount ")) {
                storage.mounts << networkMountOf(cursor.rest());
            } else if (cursor.skip("multipath ")) {
                storage.multipathDevices << QString::fromUtf8(cursor.word());
            } else if (cursor.skip("linstor ")) {
                storage.linstorPlugin = QString::fromUtf8(cursor.word());
            } else {
                throw cursor.failure(Message::tr("the state of a file or device"));
            }
        }
        return storage;
    });
}
} // namespace Core
