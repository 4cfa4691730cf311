// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

// BMC records, laid out exactly as in the standard.
namespace BmcRecords
{
// A full record of a voltage sensor: 12 V in steps of 0.06 V, so m = 6, k2 = -2.
inline QByteArray fullRecord(quint8 number = 3, const QByteArray &name = "12V")
{
    QByteArray record(47, '\0');
    record[0] = char(number);
    record[2] = 0x51;
    record[3] = 0x01;
    record[5] = 0x20;
    record[7] = char(number);
    record[12] = 0x02; // voltage
    record[13] = 0x01;
    record[21] = 4; // V
    record[24] = 6; // m
    record[29] = char(0xe0); // k2 = -2
    record += char(0xc0 | name.size());
    record += name;
    record[4] = char(record.size() - 5);
    return record;
}

inline QByteArray supplyRecord(quint8 number = 9)
{
    QByteArray record(31, '\0');
    record[0] = char(number);
    record[2] = 0x51;
    record[3] = 0x02;
    record[5] = 0x20;
    record[7] = char(number);
    record[12] = 0x08;
    record[13] = 0x6f;
    record += char(0xc3);
    record += "PS1";
    record[4] = char(record.size() - 5);
    return record;
}

inline QByteArray entry(quint16 id, quint8 offset)
{
    QByteArray bytes(16, '\0');
    bytes[0] = char(id & 0xff);
    bytes[1] = char(id >> 8);
    bytes[2] = 0x02;
    bytes[6] = 0x52; // 2013
    bytes[7] = 0x20;
    bytes[10] = 0x08;
    bytes[11] = 9;
    bytes[12] = 0x6f;
    bytes[13] = char(offset);
    return bytes;
}
} // namespace BmcRecords
