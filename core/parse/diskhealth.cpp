// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/diskhealth.h"

#include "core/parse/cursor.h"

namespace Core
{
Expected<SmartStatus> parseDiskHealth(QByteArrayView text)
{
    return parsed([text] {
        SmartStatus status;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(status.disks.size());
            Cursor cursor = lines.cursor();
            const QByteArrayView disk = cursor.word();
            cursor.skipBlanks();
            const QString name = QString::fromUtf8(cursor.word());
            if (name == u"array") {
                lines.limit(status.arrays.size());
                status.arrays << QString::fromUtf8(disk);
                continue;
            }
            const auto state = stateFromName<SmartState>(name);
            if (word(state) != name)
                throw cursor.failure(Message::tr("the SMART status of a disk"));
            cursor.skipBlanks();
            const QString serial = QString::fromUtf8(cursor.word());
            cursor.skipBlanks();
            status.disks << SmartDisk{QString::fromUtf8(disk), state, serial,
                                      Bytes{std::max(cursor.word().toLongLong(), 0LL)}};
        }
        return status;
    });
}
} // namespace Core
