// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/drbdlog.h"

#include "core/model/facts/drbd.h"
#include "core/parse/cursor.h"
#include "core/parse/logtime.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace Core
{
namespace
{
constexpr qsizetype longestName = 200; // bytes; drbdadm allows 128

struct LogClock {
    qint64 epoch = 0; // seconds
    int offset = 0; // seconds east of UTC
    double uptime = 0; // seconds
};

// "+0130" is 90 minutes.
std::optional<int> zoneOffset(QByteArrayView word)
{
    const std::optional<int> digits = word.size() == 5 ? number<int>(word.sliced(1)) : std::nullopt;
    if (!digits || (word[0] != '+' && word[0] != '-'))
        return std::nullopt;
    const int seconds = (*digits / 100 * 60 + *digits % 100) * 60;
    return word[0] == '-' ? -seconds : seconds;
}

Expected<LogClock> readLogClock(Cursor cursor)
{
    const auto failure
        = [&cursor] { return cursor.failure(Message::tr("now EPOCH OFFSET UPTIME")); };
    if (!cursor.skip(QByteArrayView("now ")))
        return failure();
    const std::optional<qint64> epoch = number<qint64>(cursor.word());
    cursor.skipBlanks();
    const std::optional<int> offset = zoneOffset(cursor.word());
    cursor.skipBlanks();
    const std::optional<double> uptime = number<double>(cursor.word());
    constexpr qint64 farthest = 1LL << 40;
    const bool clock = epoch && *epoch >= 0 && *epoch <= farthest && offset;
    if (!clock || !uptime || !(*uptime >= 0 && *uptime <= double(farthest))) // also rejects NaN
        return failure();
    return LogClock{*epoch, *offset, *uptime};
}

// "Nov 23 02:00:01" has no year and is in the machine's zone. Takes the last such date that is not
// in the future, with a day of tolerance for a clock that was set back.
QDateTime syslogTime(Cursor cursor, const LogClock &now)
{
    const int month = monthOf(cursor.word());
    cursor.skipBlanks();
    const std::optional<int> day = number<int>(cursor.word());
    cursor.skipBlanks();
    const QTime time
        = QTime::fromString(QString::fromLatin1(cursor.word()), QStringLiteral("hh:mm:ss"));
    if (month == 0 || !day || !time.isValid())
        return {};
    const QDateTime at = QDateTime::fromSecsSinceEpoch(now.epoch, Qt::OffsetFromUTC, now.offset);
    for (int year = at.date().year(); year > at.date().year() - 2; --year) {
        const QDateTime found(QDate(year, month, *day), time, Qt::OffsetFromUTC, now.offset);
        if (found.isValid() && found <= at.addDays(1))
            return found.toUTC();
    }
    return {};
}

// dmesg's "[  699.616886] " counts seconds since boot. The result has whole seconds, so that the
// same line has the same time when it is read again.
QDateTime dmesgTime(Cursor cursor, const LogClock &now)
{
    cursor.skip('[');
    cursor.skipBlanks();
    const std::optional<double> seconds = number<double>(withoutBlanks(cursor.until(']')));
    if (!seconds || !(*seconds >= 0 && *seconds <= now.uptime + 86'400)) // also rejects NaN
        return {};
    const qint64 since = now.epoch - std::llround(now.uptime);
    return QDateTime::fromSecsSinceEpoch(since + std::llround(*seconds), Qt::UTC);
}

QDateTime timeOf(QByteArrayView line, const std::optional<LogClock> &now)
{
    if (!line.isEmpty() && isDigit(line[0])) {
        const QString word = QString::fromLatin1(Cursor(line).until(' '));
        return QDateTime::fromString(word, Qt::ISODate).toUTC();
    }
    if (!now)
        return {};
    return line.startsWith('[') ? dmesgTime(Cursor(line), *now) : syslogTime(Cursor(line), *now);
}

// Returns 0 for "drbd0".
std::optional<int> minorOf(QByteArrayView word)
{
    constexpr QByteArrayView name("drbd");
    const std::optional<int> minor
        = word.startsWith(name) ? number<int>(word.sliced(name.size())) : std::nullopt;
    return minor && *minor >= 0 ? minor : std::nullopt;
}

// "drbd r1:", in 8.4.0 to 8.4.3 "d-con r1:" (drbd_int.h, the macros of connections).
bool isConnectionPrefix(QByteArrayView word)
{
    return word == QByteArrayView("drbd") || word == QByteArrayView("d-con");
}

// Reads the line's device or resource and moves past the prefix. False if the line is not DRBD's.
bool readPrefix(Cursor &cursor, DrbdLogEntry &entry)
{
    const QByteArrayView line = cursor.rest();
    const qsizetype colon = line.indexOf(": ");
    if (colon <= 0)
        return false;
    Cursor words(line.first(colon));
    const QByteArrayView first = words.word();
    words.skipBlanks();
    const QByteArrayView second = words.word();
    words.skipBlanks();
    const QByteArrayView third = words.word();
    if (first == QByteArrayView("block") && minorOf(second)) {
        entry.minor = *minorOf(second);
    } else if (second.isEmpty() && minorOf(first)) {
        entry.minor = *minorOf(first);
    } else if (isConnectionPrefix(first) && !second.isEmpty() && second.size() <= longestName) {
        entry.minor = minorOf(third).value_or(-1);
        entry.resource = ResourceName(QString::fromUtf8(Cursor(second).until('/')));
    } else {
        return false;
    }
    return cursor.skipPast(": ");
}

// The prefix follows the timestamp, the host name and "kernel:", or follows "[ 699.6]".
bool findPrefix(QByteArrayView line, DrbdLogEntry &entry, QByteArrayView &text)
{
    for (const QByteArrayView mark : {QByteArrayView("] "), QByteArrayView("kernel: ")}) {
        const qsizetype at = line.lastIndexOf(mark);
        if (at < 0)
            continue;
        Cursor cursor(line.sliced(at + mark.size()));
        if (readPrefix(cursor, entry)) {
            text = cursor.rest();
            return true;
        }
    }
    return false;
}

struct Words {
    QByteArrayView begin;
    DrbdLogKind kind;
};
constexpr std::array known{
    Words{"Split-Brain detected, dropping", DrbdLogKind::SplitBrain},
    Words{"Split-Brain detected but unresolved", DrbdLogKind::SplitBrain},
    Words{"Split-Brain detected during attach but unresolved", DrbdLogKind::SplitBrain},
    Words{"Split-Brain detected, ", DrbdLogKind::SplitBrainSolved},
    Words{"Unrelated data, aborting!", DrbdLogKind::UnrelatedData},
    Words{"Authentication of peer failed", DrbdLogKind::SecretMismatch},
    Words{"self ", DrbdLogKind::HandshakeSelf},
    Words{"peer ", DrbdLogKind::HandshakePeer},
    Words{"Resync done ", DrbdLogKind::ResyncDone},
    // Two blanks in 8.3, one in 8.4 (drbd_resync_finished).
    Words{"Online verify done ", DrbdLogKind::VerifyDone},
    Words{"Online verify  done ", DrbdLogKind::VerifyDone},
    Words{"Online verify found ", DrbdLogKind::VerifyFound},
    Words{"Starting Online Verify from sector ", DrbdLogKind::VerifyBegan},
    Words{"Out of sync: start=", DrbdLogKind::OutOfSync},
    Words{"Online-verify aborted", DrbdLogKind::VerifyAborted},
    Words{"Forced to consider local data as UpToDate", DrbdLogKind::Forced},
};

// Classifies the connection change in "... conn( FROM -> TO ) ...".
std::optional<DrbdLogKind> connectionChangeKind(QByteArrayView text)
{
    Cursor cursor(text);
    if (!cursor.skipPast("conn( "))
        return std::nullopt;
    const QByteArrayView before = cursor.word();
    const DrbdConnection from = drbdConnection(before);
    if (!cursor.skip(QByteArrayView(" -> ")))
        return std::nullopt;
    const DrbdConnection to = drbdConnection(cursor.word());
    // After a refused handshake, the kernel itself goes from WFReportParams to Disconnecting. DRBD
    // 9 does so from its waiting state, and appends the origin of the change.
    const bool waited = from == DrbdConnection::WFConnection || from == DrbdConnection::Unconnected
        || (before == QByteArrayView("Connecting") && text.endsWith("[disconnect]"));
    if (to == DrbdConnection::Disconnecting && (isConnected(from) || waited))
        return DrbdLogKind::Disconnecting;
    if (isConnected(from) && !isConnected(to))
        return DrbdLogKind::ConnectionLost;
    return !isConnected(from) && isConnected(to) ? std::optional(DrbdLogKind::Connected)
                                                 : std::nullopt;
}

// "disk( Attaching -> Consistent )"
bool putsDiskInDoubt(QByteArrayView text)
{
    Cursor cursor(text);
    if (!cursor.skipPast("disk( ") || !cursor.skipPast(" -> "))
        return false;
    const QByteArrayView state = cursor.word();
    return state == QByteArrayView("Consistent") || state == QByteArrayView("Outdated");
}

std::optional<DrbdLogKind> kindOf(QByteArrayView text)
{
    for (const Words &words : known) {
        if (text.startsWith(words.begin))
            return words.kind;
    }
    if (const std::optional<DrbdLogKind> kind = connectionChangeKind(text))
        return kind;
    return putsDiskInDoubt(text) ? std::optional(DrbdLogKind::DiskInDoubt) : std::nullopt;
}

// "self 8C5C1C4B0F1A2B3C:... bits:5120 flags:0", "Online verify found 768 4k block out of sync!"
std::optional<quint64> outOfSyncBlockCount(DrbdLogKind kind, QByteArrayView text)
{
    Cursor cursor(text);
    const QByteArrayView before
        = kind == DrbdLogKind::VerifyFound ? QByteArrayView(" found ") : QByteArrayView(" bits:");
    return cursor.skipPast(before) ? cursor.number<quint64>() : std::nullopt;
}

// "peer( Primary -> Unknown ) conn( Connected -> NetworkFailure )"
Role previousPeerRole(DrbdLogKind kind, QByteArrayView text)
{
    Cursor cursor(text);
    const bool parts = kind == DrbdLogKind::ConnectionLost || kind == DrbdLogKind::Disconnecting;
    return parts && cursor.skipPast("peer( ") ? drbdRole(cursor.word()) : Role::Unknown;
}

// "self 8C5C1C4B0F1A2B3D:..."
quint64 generationIn(DrbdLogKind kind, QByteArrayView text)
{
    Cursor cursor(text);
    if ((kind != DrbdLogKind::HandshakeSelf && kind != DrbdLogKind::HandshakePeer)
        || !cursor.skipPast(" "))
        return 0;
    const QByteArrayView digits = cursor.until(':');
    quint64 uuid = 0;
    std::from_chars(digits.begin(), digits.end(), uuid, 16);
    return withoutRoleBit(uuid);
}

// "Split-Brain detected, 1 primaries, automatically solved. Sync from peer node"
PolicyLoser policyLoserIn(DrbdLogKind kind, QByteArrayView text)
{
    Cursor cursor(text);
    if (kind != DrbdLogKind::SplitBrainSolved
        || !cursor.skipPast("automatically solved. Sync from "))
        return PolicyLoser::None;
    return cursor.rest().startsWith("peer") ? PolicyLoser::ThisNode : PolicyLoser::Peer;
}

bool hasBlockCount(DrbdLogKind kind)
{
    return kind == DrbdLogKind::HandshakeSelf || kind == DrbdLogKind::HandshakePeer
        || kind == DrbdLogKind::VerifyFound;
}

// "Starting Online Verify from sector 0" and "Out of sync: start=8388608, size=256 (sectors)".
// False if the line lacks its sector numbers.
bool takeSectors(QByteArrayView text, DrbdLogEntry &entry)
{
    Cursor cursor(text);
    if (entry.kind == DrbdLogKind::VerifyBegan) {
        cursor.skipPast("sector ");
        entry.sector = cursor.number<quint64>();
        return entry.sector.has_value();
    }
    if (entry.kind != DrbdLogKind::OutOfSync)
        return true;
    cursor.skipPast("start=");
    entry.sector = cursor.number<quint64>();
    if (!cursor.skip(QByteArrayView(", size=")))
        return false;
    entry.sectors = cursor.number<quint64>();
    return entry.sector && entry.sectors;
}

std::optional<DrbdLogEntry> readEntry(QByteArrayView line, int number,
                                      const std::optional<LogClock> &now)
{
    DrbdLogEntry entry;
    QByteArrayView text;
    if (!findPrefix(line, entry, text))
        return std::nullopt;
    const std::optional<DrbdLogKind> kind = kindOf(text);
    if (!kind)
        return std::nullopt;
    entry.kind = *kind;
    entry.peer = previousPeerRole(*kind, text);
    entry.bits = hasBlockCount(*kind) ? outOfSyncBlockCount(*kind, text) : std::nullopt;
    if ((hasBlockCount(*kind) && !entry.bits) || !takeSectors(text, entry))
        return std::nullopt;
    entry.generation = generationIn(*kind, text);
    entry.policyLoser = policyLoserIn(*kind, text);
    entry.at = timeOf(line, now);
    constexpr qsizetype longest = 200;
    entry.text = QString::fromUtf8(withoutBlanks(text.first(std::min(text.size(), longest))));
    entry.line = number;
    return entry;
}
} // namespace

Expected<DrbdLog> parseDrbdLog(QByteArrayView text)
{
    DrbdLog log;
    std::optional<LogClock> now;
    Lines lines(text);
    while (lines.next()) {
        if (lines.line().startsWith("now ")) { // starts one machine's log
            const Expected<LogClock> read = readLogClock(lines.cursor());
            if (!read)
                return tl::unexpected(read.error());
            now = *read;
            continue;
        }
        const std::optional<DrbdLogEntry> entry = readEntry(lines.line(), lines.number(), now);
        if (!entry)
            continue;
        if (log.entries.size() == maximumRows)
            return lines.failure(1, Message::tr("at most %1 rows", {qint64(maximumRows)}));
        log.entries << *entry;
    }
    if (!now && log.entries.isEmpty())
        return parseFailure(1, 1, Message::tr("DRBD messages from a kernel log"),
                            Cursor(text).until('\n'));
    return log;
}
} // namespace Core
