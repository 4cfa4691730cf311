// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/zpoolstatus.h"

#include "core/model/facts/firstof.h"
#include "core/parse/cursor.h"

#include <QRegularExpression>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
QString zpoolText(QByteArrayView text)
{
    constexpr qsizetype longest = 1024;
    return QString::fromUtf8(text.first(std::min(text.size(), longest)));
}

// "24", or "1.52K".
qint64 zpoolErrorCount(Cursor &cursor)
{
    cursor.skipBlanks();
    const std::optional<double> count = isDigit(cursor.peek()) ? cursor.decimal() : std::nullopt;
    if (!count)
        throw cursor.failure(Message::tr("a number"));
    const qsizetype power = QByteArrayView("KMGTPE").indexOf(cursor.peek()) + 1;
    cursor.word();
    constexpr double largest = 1e18;
    return qint64(std::min(*count * std::pow(1024.0, double(power)), largest));
}

class ZpoolStatusReader
{
public:
    ZfsPoolReports read(QByteArrayView text)
    {
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(lines.number());
            if (lines.line() != QByteArrayView("no pools available"))
                takeLine(lines);
        }
        return m_pools;
    }

private:
    void takeLine(const Lines &lines)
    {
        // A heading is aligned to the right, and the lines below it are indented further.
        constexpr qsizetype headingWidth = 7;
        const QByteArrayView line = lines.line();
        const std::optional<KeyValue> pair = keyValue(line);
        const bool isHeading
            = pair && line[0] != '\t' && (line[0] != ' ' || line.indexOf(':') < headingWidth);
        if (isHeading)
            m_section = pair->key.toByteArray();
        if (isHeading && m_section == "pool")
            m_pools << ZfsPoolReport{.name = zpoolText(pair->value)};
        if (m_pools.isEmpty())
            throw lines.failure(1, expectedLineMessage("pool:"));
        if (m_section == "scan")
            takeScan(zpoolText(isHeading ? pair->value : line).simplified());
        else if (m_section == "config" && !isHeading)
            takeDevice(lines.cursor());
        else if (m_section == "unbootable" && isHeading)
            takeUnbootableDisk(zpoolText(pair->value));
        else if (m_section == "errors" && isHeading) // the list is withheld only if non-empty
            m_pools.last().hasDataErrors = !pair->value.startsWith("No known data errors");
        else if (m_section == "errors")
            takeDamagedFile(zpoolText(line));
    }

    void takeScan(const QString &text)
    {
        static const QRegularExpression running(uR"(^(scrub|resilver) (\S+ )?in progress)"_s);
        static const QRegularExpression finished(uR"(^(scrub|resilver).* errors on (.+)$)"_s);
        static const QRegularExpression progress(uR"((\d{1,3})\.\d+% done)"_s);
        ZfsPoolReport &pool = m_pools.last();
        const bool isScrub = text.startsWith(u"scrub");
        const bool isRunning = pool.scan == ZfsScan::Scrubbing || pool.scan == ZfsScan::Resilvering;
        if (text.contains(running)) {
            pool.scan = isScrub ? ZfsScan::Scrubbing : ZfsScan::Resilvering;
        } else if (const auto end = finished.match(text); end.hasMatch() && !isRunning) {
            pool.scan = isScrub ? ZfsScan::Scrubbed : ZfsScan::Resilvered;
            pool.scannedAt = QDateTime::fromString(end.captured(2) + u" GMT"_s, Qt::TextDate);
        } else if (const auto done = progress.match(text); done.hasMatch() && isRunning) {
            pool.scanPercent = done.captured(1).toInt();
        }
    }

    // Only the leaves of the tree are disks.
    void takeDevice(Cursor cursor)
    {
        QList<ZfsDisk> &disks = m_pools.last().disks;
        cursor.skipBlanks();
        const int depth = cursor.column();
        ZfsDisk disk{.name = zpoolText(cursor.word())};
        cursor.skipBlanks();
        disk.state = zpoolText(cursor.word());
        if (disk.state.isEmpty() || disk.state == u"STATE") { // "logs", or the column titles
            m_lastDepth.reset();
            m_inCacheOrSpares = disk.name == u"cache" || disk.name == u"spares";
            return;
        }
        disk.isCacheOrSpare = m_inCacheOrSpares;
        cursor.skipBlanks();
        if (isDigit(cursor.peek())) { // a spare has no counters
            disk.readErrors = zpoolErrorCount(cursor);
            disk.writeErrors = zpoolErrorCount(cursor);
            disk.checksumErrors = zpoolErrorCount(cursor);
        }
        if (m_lastDepth && depth > *m_lastDepth && !disks.isEmpty())
            disks.removeLast();
        m_lastDepth = depth;
        disks << disk;
    }

    // "POOL DISK", which the probe adds after the last pool.
    void takeUnbootableDisk(const QString &text)
    {
        if (ZfsPoolReport *pool
            = firstWith(m_pools, &ZfsPoolReport::name, text.section(u' ', 0, -2)))
            pool->unbootableDisks << text.section(u' ', -1);
    }

    void takeDamagedFile(const QString &path)
    {
        static const QRegularExpression volume(uR"(/(?:vm|subvol|base|basevol)-(\d{1,9})-)"_s);
        const int guest = volume.match(path).captured(1).toInt();
        QList<int> &guests = m_pools.last().damagedGuests;
        const auto place = std::lower_bound(guests.cbegin(), guests.cend(), guest);
        if (guest > 0 && (place == guests.cend() || *place != guest))
            guests.insert(place, guest);
    }

    ZfsPoolReports m_pools;
    QByteArray m_section;
    std::optional<int> m_lastDepth; // depth of the previous line, if it is a device
    bool m_inCacheOrSpares = false;
};
} // namespace

Expected<ZfsPoolReports> parseZpoolStatus(QByteArrayView text)
{
    return parsed([text] { return ZpoolStatusReader().read(text); });
}
} // namespace Core
