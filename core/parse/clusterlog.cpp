// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/clusterlog.h"

#include "core/parse/cursor.h"
#include "core/parse/logrules.h"
#include "core/parse/logtime.h"
#include "core/parse/symptoms.h"

#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr qsizetype longestLogLine = 600; // bytes
constexpr auto clockTolerance = 2s; // smaller offsets are within the measurement error
// Largest difference between the timestamps of one message in two sources.
constexpr std::chrono::milliseconds sameLogMoment = 10s; // a busy logger writes late
constexpr auto earlyBoot = 5s; // lines of a new boot can precede the kernel's first line

struct NodeClock {
    QDateTime now;
    QTimeZone zone;
};

// The zone's name gives the right offset for lines from before a daylight saving change.
std::optional<NodeClock> nodeClockIn(QByteArrayView line)
{
    static const QRegularExpression header(
        uR"(^now (\d{1,11}) ([+-])(0\d|1[0-3])([0-5]\d)(?: \S*zoneinfo/([\w/+-]{1,60}))?)"_s);
    const QRegularExpressionMatch match = header.match(QString::fromLatin1(line));
    if (!match.hasMatch())
        return std::nullopt;
    const QDateTime now = QDateTime::fromSecsSinceEpoch(match.captured(1).toLongLong(), Qt::UTC);
    const int size = match.captured(3).toInt() * 3600 + match.captured(4).toInt() * 60;
    const int offset = match.captured(2) == u"-" ? -size : size;
    const QByteArray name = match.captured(5).toLatin1();
    if (const QTimeZone named(name);
        !name.isEmpty() && named.isValid() && named.offsetFromUtc(now) == offset)
        return NodeClock{now, named};
    return NodeClock{now, QTimeZone(offset)};
}

std::chrono::milliseconds nodeClockOffset(const NodeClock &clock, const LogReadTimes &times)
{
    if (clock.now >= times.sent - clockTolerance && clock.now <= times.answered + clockTolerance)
        return 0ms;
    return clock.now + 500ms - times.answered; // the node reports whole seconds
}

// A syslog stamp has no year, so this takes the last such date that is not in the future.
QDateTime logStampTime(QByteArrayView stamp, const NodeClock &clock)
{
    Cursor cursor(stamp);
    const QByteArrayView first = cursor.word();
    const int month = monthOf(first);
    if (month == 0)
        return QDateTime::fromString(QString::fromLatin1(first), Qt::ISODateWithMs).toUTC();
    cursor.skipBlanks();
    const int day = number<int>(cursor.word()).value_or(0);
    cursor.skipBlanks();
    const QTime time = QTime::fromString(QString::fromLatin1(cursor.word()), Qt::ISODateWithMs);
    const QDate latest = clock.now.date().addDays(2);
    QDate date(latest.year(), month, day);
    if (!date.isValid() || date > latest)
        date = QDate(latest.year() - 1, month, day);
    return date.isValid() && time.isValid() ? QDateTime(date, time, clock.zone).toUTC()
                                            : QDateTime();
}

QString printableLogText(QString text)
{
    // Pacemaker's own log file appends internal details.
    static const QRegularExpression details(uR"(\s+\| .*)"_s);
    text.remove(details);
    for (QChar &character : text) {
        if (!character.isPrint() && !character.isSurrogate())
            character = u' ';
    }
    return text.trimmed();
}

// Captures the program and its message.
QRegularExpressionMatch matchProgramAndMessage(QByteArrayView afterStamp)
{
    static const QRegularExpression layout(
        uR"(^(?|(corosync|fenced|qdiskd|rgmanager) )" // /var/log/cluster
        uR"(|\[\d+\] \S+ (corosync) \w+ )" // corosync.log
        uR"(|\S+ (pacemaker[\w-]*) *\[\d+\] \([^)]*\))" // pacemaker.log
        uR"(|\[\d+\] \S+ +([\w-]+): )" // pacemaker.log of version 1.1
        uR"(|\S+ ([\w./@-]+\([\w.:-]+\)|[\w./@()-]+)(?:\[\d+\])?:)(.*))"_s); // syslog and the
                                                                             // journal
    return layout.match(QString::fromUtf8(afterStamp));
}

std::optional<LogEvent> logMessageIn(QByteArrayView afterStamp)
{
    const QRegularExpressionMatch match = matchProgramAndMessage(afterStamp);
    if (!match.hasMatch())
        return std::nullopt;
    const QString text = printableLogText(match.captured(2));
    std::optional<LogEvent> event = classifiedLogLine(match.captured(1), text);
    if (event) {
        event->program = match.captured(1);
        event->text = text;
    }
    return event;
}

// A line that matches a rule is also in the output without the symptom mark.
std::optional<LogEvent> symptomIn(QByteArrayView afterStamp)
{
    const QRegularExpressionMatch match = matchProgramAndMessage(afterStamp);
    const QString program = match.captured(1);
    const QString text = printableLogText(match.captured(2));
    if (!symptomWeightOf(program, text) || classifiedLogLine(program, text))
        return std::nullopt;
    return LogEvent{.kind = LogEventKind::Symptom, .program = program, .text = text};
}

std::optional<LogEvent> logEventIn(QByteArrayView line, const NodeClock &clock)
{
    Cursor cursor(line.first(std::min(line.size(), longestLogLine)));
    const bool onlyTime = cursor.skip('~');
    const bool afterRepeats = cursor.skip('+');
    const auto classify = cursor.skip('!') ? symptomIn : logMessageIn;
    const qsizetype stampSize = leadingTimestampLength(cursor.rest());
    if (stampSize == 0)
        return std::nullopt;
    std::optional<LogEvent> event
        = onlyTime ? LogEvent() : classify(cursor.rest().sliced(stampSize));
    if (!event)
        return std::nullopt;
    event->afterRepeats = afterRepeats;
    event->written = logStampTime(cursor.rest().first(stampSize), clock);
    if (!event->written.isValid() || event->written > clock.now + 1min)
        return std::nullopt;
    return event;
}

std::optional<LogLine> logLineIn(QByteArrayView text, const NodeClock &clock)
{
    Cursor cursor(text.first(std::min(text.size(), longestLogLine)));
    const bool onlyTime = cursor.skip('~');
    const bool isWarning = cursor.skip('^');
    const qsizetype stampSize = leadingTimestampLength(cursor.rest());
    const QDateTime at
        = stampSize == 0 ? QDateTime() : logStampTime(cursor.rest().first(stampSize), clock);
    if (!at.isValid())
        return std::nullopt;
    if (onlyTime)
        return LogLine{at};
    const QRegularExpressionMatch match = matchProgramAndMessage(cursor.rest().sliced(stampSize));
    const LogLine line{at, match.captured(1), printableLogText(match.captured(2)), isWarning};
    return line.text.isEmpty() ? std::nullopt : std::optional(line);
}

Expected<NodeClock> readNodeClock(Lines &lines, QByteArrayView text)
{
    while (lines.next()) { // a login script may print something first
        if (const std::optional<NodeClock> clock = nodeClockIn(lines.line()))
            return *clock;
    }
    return parseFailure(1, 1, Message::tr("the time on the node"), Cursor(text).until('\n'));
}

void addSentReplica(ClusterLog &log, QByteArrayView line)
{
    static const QRegularExpression snapshot(
        uR"(^replica \(?__replicate_(\d{1,9})-\d+_(\d{1,11})__)"_s);
    const QRegularExpressionMatch match = snapshot.match(QString::fromLatin1(line));
    if (!match.hasMatch())
        return;
    const QDateTime taken = QDateTime::fromSecsSinceEpoch(match.captured(2).toLongLong(), Qt::UTC);
    log.sentReplicas.insert(match.captured(1), taken - log.clockAhead);
}

// Rejects the lines that an earlier source already has. A journal can have gaps, after a power loss
// or through its rate limit, so the period that it spans does not show which lines it has.
class LogCoverage
{
public:
    void beginSource() { m_earlier = m_all; }

    bool accepts(const LogEvent &event)
    {
        if (event.kind == LogEventKind::Alive)
            return true;
        const Key key{event.program, event.kind, event.subject};
        const qint64 written = event.written.toMSecsSinceEpoch();
        if (const auto earlier = m_earlier.find(key); earlier != m_earlier.end()) {
            const auto next = earlier->second.lower_bound(written - sameLogMoment.count());
            if (next != earlier->second.end() && *next <= written + sameLogMoment.count())
                return false;
        }
        m_all[key].insert(written);
        return true;
    }

private:
    using Key = std::tuple<QString, LogEventKind, QString>;
    std::map<Key, std::set<qint64>> m_earlier; // times in ms
    std::map<Key, std::set<qint64>> m_all;
};

// Drops the early lines of a boot, which would be mistaken for the last lines of the previous boot.
LogEvents withoutEarlyBootLines(const LogEvents &events)
{
    LogEvents kept;
    QDateTime nextBoot;
    for (auto event = events.crbegin(); event != events.crend(); ++event) {
        if (event->kind == LogEventKind::Booted)
            nextBoot = event->at;
        const bool isEarly = nextBoot.isValid() && event->at >= nextBoot - earlyBoot;
        if (event->kind != LogEventKind::Alive || !isEarly)
            kept.prepend(*event);
    }
    return kept;
}
} // namespace

Expected<ClusterLog> parseClusterLog(QByteArrayView text, const NodeName &machine,
                                     const LogReadTimes &times)
{
    Lines lines(text);
    const Expected<NodeClock> clock = readNodeClock(lines, text);
    if (!clock)
        return tl::unexpected(clock.error());

    ClusterLog log{.events = {}, .clockAhead = nodeClockOffset(*clock, times)};
    LogCoverage coverage;
    while (lines.next() && log.events.size() < mostLogEvents) {
        if (lines.line() == QByteArrayView("=="))
            coverage.beginSource();
        else if (lines.line().startsWith("replica "))
            addSentReplica(log, lines.line());
        std::optional<LogEvent> event = logEventIn(lines.line(), *clock);
        if (!event || !coverage.accepts(*event))
            continue;
        event->machine = machine;
        event->at = event->written - log.clockAhead;
        log.events << *event;
    }
    std::ranges::stable_sort(log.events, std::less(), &LogEvent::at);
    log.events = withoutEarlyBootLines(log.events);
    return log;
}

Expected<QList<LogLine>> parseLogLines(QByteArrayView text)
{
    Lines lines(text);
    const Expected<NodeClock> clock = readNodeClock(lines, text);
    if (!clock)
        return tl::unexpected(clock.error());
    QList<LogLine> all;
    while (lines.next() && all.size() < mostLogEvents) {
        if (const std::optional<LogLine> line = logLineIn(lines.line(), *clock))
            all << *line;
    }
    std::ranges::stable_sort(all, std::less(), &LogLine::at);
    return all;
}
} // namespace Core
