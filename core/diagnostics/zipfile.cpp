// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/zipfile.h"

#include <QtEndian>

#include <array>

namespace Core
{
namespace
{
constexpr quint16 zipVersionNeeded = 20; // version 2.0: deflate
constexpr quint16 utf8Names = 0x0800;
constexpr quint16 deflate = 8;
constexpr qsizetype maxZipFiles = 65'535;
constexpr qint64 maxZipBytes = 0xffff'fffe;

constexpr std::array<quint32, 256> makeCrcTable()
{
    std::array<quint32, 256> table{};
    for (quint32 i = 0; i < table.size(); ++i) {
        quint32 value = i;
        for (int bit = 0; bit < 8; ++bit)
            value = value & 1 ? 0xedb88320U ^ (value >> 1) : value >> 1;
        table[i] = value;
    }
    return table;
}
constexpr std::array<quint32, 256> table = makeCrcTable();

template <typename Number> void put(QByteArray &to, Number value)
{
    char bytes[sizeof value];
    qToLittleEndian(value, bytes);
    to.append(bytes, sizeof bytes);
}

// qCompress gives the length (4 bytes), then a zlib stream: a header of two bytes, the deflated
// data, a checksum of four.
QByteArray deflated(const QByteArray &bytes)
{
    if (bytes.isEmpty()) // qCompress gives no stream at all, which unzip rejects
        return QByteArrayLiteral("\x03\x00");
    const QByteArray zlib = qCompress(bytes);
    return zlib.sliced(6, zlib.size() - 10);
}

quint16 dosTime(const QTime &time)
{
    return quint16(time.hour() << 11 | time.minute() << 5 | time.second() / 2);
}

quint16 dosDate(const QDate &date)
{
    const int year = std::clamp(date.year(), 1980, 2107);
    return quint16((year - 1980) << 9 | date.month() << 5 | date.day());
}

// The fields shared by a file's local header and its central directory entry.
QByteArray commonHeaderFields(const ArchiveFile &file, const QByteArray &packed,
                              const QDateTime &at)
{
    QByteArray out;
    put<quint16>(out, zipVersionNeeded);
    put<quint16>(out, utf8Names);
    put<quint16>(out, deflate);
    put<quint16>(out, dosTime(at.time()));
    put<quint16>(out, dosDate(at.date()));
    put<quint32>(out, crc32(file.bytes));
    put<quint32>(out, quint32(packed.size()));
    put<quint32>(out, quint32(file.bytes.size()));
    put<quint16>(out, quint16(file.name.toUtf8().size()));
    put<quint16>(out, 0); // extra field
    return out;
}

QByteArray directoryEntry(const QByteArray &commonHeaderFields, const QByteArray &name, quint32 at)
{
    QByteArray out("PK\x01\x02", 4);
    put<quint16>(out, zipVersionNeeded);
    out += commonHeaderFields;
    put<quint16>(out, 0); // comment
    put<quint16>(out, 0); // disk
    put<quint16>(out, 0); // internal attributes
    put<quint32>(out, 0); // external attributes
    put<quint32>(out, at);
    return out + name;
}

QByteArray directoryEnd(quint16 files, quint32 size, quint32 at)
{
    QByteArray out("PK\x05\x06", 4);
    put<quint32>(out, 0); // disks
    put<quint16>(out, files);
    put<quint16>(out, files);
    put<quint32>(out, size);
    put<quint32>(out, at);
    put<quint16>(out, 0); // comment
    return out;
}
} // namespace

quint32 crc32(QByteArrayView bytes)
{
    quint32 value = 0xffff'ffff;
    for (const char byte : bytes)
        value = table[(value ^ quint8(byte)) & 0xff] ^ (value >> 8);
    return ~value;
}

Expected<QByteArray> buildZipArchive(const QList<ArchiveFile> &files, const QDateTime &at)
{
    qint64 total = 0;
    for (const ArchiveFile &file : files)
        total += file.bytes.size();
    if (files.size() > maxZipFiles || total > maxZipBytes / 2)
        return failure(ErrorKind::Refused, Message::tr("The archive would be too large"));
    QByteArray archive;
    QByteArray directory;
    for (const ArchiveFile &file : files) {
        const QByteArray packed = deflated(file.bytes);
        const QByteArray headerFields = commonHeaderFields(file, packed, at);
        const QByteArray name = file.name.toUtf8();
        directory += directoryEntry(headerFields, name, quint32(archive.size()));
        archive += QByteArray("PK\x03\x04", 4) + headerFields + name + packed;
    }
    const QByteArray end
        = directoryEnd(quint16(files.size()), quint32(directory.size()), quint32(archive.size()));
    return archive + directory + end;
}
} // namespace Core
