// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QString>

namespace Core
{
// Moves IP addresses to 240.0.0.0/4 and fd00::/8. Two addresses share as many leading bits as
// before, so they stay in the same subnet or in different ones. The last byte is kept, and so are
// netmasks and the first part of loopback, link-local and multicast addresses.
class AddressMap
{
public:
    quint32 ipv4(quint32 address);
    QString ipv6(const QString &address);

private:
    // Renumbers the bytes between the first `headSize` ones and the last one.
    QByteArray withRenumberedNetwork(const QByteArray &address, qsizetype headSize);

    QList<quint8> m_ipv4Heads;
    QByteArrayList m_ipv6Heads;
    QHash<QByteArray, bool> m_firstBitAfter; // by prefix
};
} // namespace Core
