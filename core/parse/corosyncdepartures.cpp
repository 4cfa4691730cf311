// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/corosyncdepartures.h"

namespace Core
{
namespace
{
QList<quint32> nodeIdsAfter(QByteArrayView label, const QByteArray &line)
{
    const qsizetype start = line.indexOf(label);
    if (start < 0)
        return {};
    QList<quint32> ids;
    for (const QByteArray &field : line.mid(start + label.size()).split(' ')) {
        const quint32 id = field.toUInt();
        if (id == 0)
            break;
        ids << id;
    }
    return ids;
}
} // namespace

// [TOTEM ] A new membership (2.43) was formed. Members joined: 3 left: 1
// [TOTEM ] Failed to receive the leave message. failed: 1
Expected<CorosyncDepartures> parseCorosyncDepartures(QByteArrayView text)
{
    CorosyncDepartures departures;
    for (const QByteArray &line : text.toByteArray().split('\n')) {
        for (const quint32 id : nodeIdsAfter("Failed to receive the leave message. failed: ", line))
            departures.sentLeaveMessage.insert(id, false);
        if (!line.contains("was formed. Members"))
            continue;
        for (const quint32 id : nodeIdsAfter(" left: ", line))
            departures.sentLeaveMessage.insert(id, true);
        for (const quint32 id : nodeIdsAfter(" joined: ", line))
            departures.sentLeaveMessage.remove(id);
    }
    return departures;
}
} // namespace Core
