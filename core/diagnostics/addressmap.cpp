// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/addressmap.h"

#include <QHostAddress>
#include <QtEndian>

namespace Core
{
namespace
{
template <typename T> qsizetype positionAfterAdding(QList<T> &list, const T &value)
{
    if (!list.contains(value))
        list << value;
    return list.indexOf(value);
}
} // namespace

// After each prefix, the first address that is seen continues with 0, and the others with 1. The
// result therefore depends only on where the addresses diverge, and has no key to guess.
QByteArray AddressMap::withRenumberedNetwork(const QByteArray &address, qsizetype headSize)
{
    QByteArray result = address;
    QByteArray prefix = address.first(headSize).toHex() + '/';
    for (qsizetype i = headSize; i < address.size() - 1; ++i) {
        unsigned byte = 0;
        for (int shift = 7; shift >= 0; --shift) {
            const bool bit = (quint8(address[i]) >> shift & 1) != 0;
            if (!m_firstBitAfter.contains(prefix))
                m_firstBitAfter.insert(prefix, bit);
            byte = byte << 1 | (bit == m_firstBitAfter.value(prefix) ? 0U : 1U);
            prefix += bit ? '1' : '0';
        }
        result[i] = char(byte);
    }
    return result;
}

quint32 AddressMap::ipv4(quint32 address)
{
    constexpr quint32 firstReservedHead = 240;
    constexpr quint32 reservedHeads = 15;
    constexpr quint32 awayFromLocalhost = 0x00010100;
    const auto head = quint8(address >> 24);
    if (head == 0 || head == 255 || address >> 16 == 0x7f00)
        return address;
    const bool isLinkLocal = address >> 16 == 0xa9fe;
    QByteArray bytes(4, '\0');
    qToBigEndian(address, bytes.data());
    const auto moved
        = qFromBigEndian<quint32>(withRenumberedNetwork(bytes, isLinkLocal ? 2 : 1).constData());
    if (isLinkLocal)
        return moved;
    if (head == 127 || (head >= 224 && head < firstReservedHead))
        return moved ^ awayFromLocalhost;
    const auto position = quint32(positionAfterAdding(m_ipv4Heads, head));
    const quint32 newHead = position < reservedHeads ? firstReservedHead + position : position;
    return newHead << 24 | (moved & 0x00ffffff);
}

QString AddressMap::ipv6(const QString &address)
{
    const Q_IPV6ADDR parsed = QHostAddress(address).toIPv6Address();
    const QByteArray bytes(reinterpret_cast<const char *>(parsed.c), sizeof parsed.c);
    if (bytes.chopped(1).count('\0') == bytes.size() - 1) // "::1"
        return address;
    QByteArray moved = withRenumberedNetwork(bytes, 2);
    if (parsed[0] < 0xfe) {
        moved[0] = char(0xfd);
        moved[1] = char(positionAfterAdding(m_ipv6Heads, bytes.first(2)));
    }
    return QHostAddress(reinterpret_cast<const quint8 *>(moved.constData())).toString();
}
} // namespace Core
