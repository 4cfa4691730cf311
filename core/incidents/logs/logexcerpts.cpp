// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/logexcerpts.h"

#include "core/base/nodescript.h"
#include "core/incidents/incidentmerge.h"
#include "core/parse/logrules.h"

#include <QRegularExpression>
#include <QSet>

using namespace Qt::StringLiterals;

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto excerptLead = 2min;
constexpr auto excerptTail = 30s; // an inferred start precedes the first reaction
constexpr qsizetype mostPlainLines = 5;

// Log files have no priorities. For awk and PCRE, on lower case.
constexpr auto warningWording
    = "err(or|no|:)|warn|fail|crit|alert|emerg|fatal|panic|oops|bug:|"
      "timed? ?out|expire|denied|refused|"
      "reject|unable|cannot|could ?n.?t|could not|can.t|lost|[ "
      "_]down|dead|kill|segfault|hung|[^c]hang|blocked|"
      "lockup|[^n]stall|[^p]reset|abort|corrupt|degraded|[^e]fault|offline|"
      "unreachable|not respond|no space|"
      "out of memory|too long|throttl|fenc|retransmit|no active|not "
      "scheduled|split.brain|exceed|invalid";

bool isWarningLine(const LogLine &line)
{
    static const QRegularExpression wording(QString::fromLatin1(warningWording),
                                            QRegularExpression::CaseInsensitiveOption);
    return line.hasWarningPriority || line.text.contains(wording);
}

// A key that is equal for the same line in two logs, and for its repeats.
QString shapeOfLine(const QString &text)
{
    static const QRegularExpression varying(uR"(^\[[ \d.]+\]|[\d\s]+)"_s);
    return QString(text).remove(varying);
}

struct ExcerptCandidates {
    QList<LogLine> warnings;
    QList<LogLine> plain;
    bool isCut = false;
};

ExcerptCandidates candidatesFor(const IncidentRecord &record, const NodeName &node,
                                const QList<LogLine> &lines)
{
    QSet<QString> quoted;
    for (const TimelineEntry &entry : record.timeline) {
        if (entry.machine == node.text() && !isLogExcerpt(entry))
            quoted << shapeOfLine(entry.quote);
    }
    const ExcerptPeriod period = excerptPeriodOf(record);
    ExcerptCandidates found;
    for (const LogLine &line : lines) {
        if (line.at < period.from || line.at > period.until)
            continue;
        if (line.at > record.from && line.text.contains(u"Linux version "))
            break; // a boot is full of warnings
        found.isCut = found.isCut || line.text.isEmpty();
        const QString shape = shapeOfLine(line.text);
        if (line.text.isEmpty() || quoted.contains(shape))
            continue;
        if (isWarningLine(line))
            found.warnings << line;
        else if (line.at <= record.from + 1s)
            found.plain << line;
        else
            continue;
        quoted << shape;
    }
    return found;
}
} // namespace

ExcerptPeriod excerptPeriodOf(const IncidentRecord &record)
{
    return {record.from - excerptLead, record.from + excerptTail};
}

Command logExcerptCommand(const QList<ExcerptPeriod> &periods, const QDateTime &now,
                          const QString &rootPrefix)
{
    QStringList times;
    QDateTime oldest = now;
    for (const ExcerptPeriod &period : periods) {
        times << u"%1-%2"_s.arg(period.from.toSecsSinceEpoch())
                     .arg(period.until.toSecsSinceEpoch() + 1);
        oldest = std::min(oldest, period.from);
    }
    const QStringList arguments{rootPrefix, QString::number(oldest.secsTo(now) / 60 + 2),
                                QString::fromLatin1(warningWording), faultReportingPrograms()};
    Command command = scriptCommand(nodeScript(u"log-files.sh"_s) + u'\n'
                                        + nodeScript(u"incident-excerpts.sh"_s),
                                    arguments + times);
    command.timeout = 120s;
    command.outputCap = 48 * 1024 * 1024;
    return command;
}

QList<TimelineEntry> excerptsFor(const IncidentRecord &record, const NodeName &node,
                                 const QList<LogLine> &lines)
{
    ExcerptCandidates found = candidatesFor(record, node, lines);
    // A fault is logged before its effects, so the lines nearest before the start are kept first.
    std::ranges::stable_sort(found.warnings, {}, [&record](const LogLine &line) {
        const qint64 early = line.at.msecsTo(record.from);
        return std::pair(early < -5000, std::abs(early));
    });
    found.isCut = found.isCut || found.warnings.size() > mostExcerptLines;
    // One verbose program must not displace the others.
    QList<LogLine> kept;
    QList<LogLine> surplus;
    for (const LogLine &line : std::as_const(found.warnings))
        (std::ranges::count(kept, line.program, &LogLine::program) < mostExcerptLines / 2 ? kept
                                                                                          : surplus)
            << line;
    kept = (kept + surplus).mid(0, mostExcerptLines);
    kept << found.plain.last(
        std::min({found.plain.size(), mostPlainLines, mostExcerptLines - kept.size()}));
    std::ranges::stable_sort(kept, std::less(), &LogLine::at);

    QList<TimelineEntry> entries;
    for (const LogLine &line : std::as_const(kept))
        entries << logExcerpt(line.at, node, line.program, line.text);
    if (found.isCut)
        entries << logExcerpt(record.from, node, {}, {});
    return entries;
}
} // namespace Core
