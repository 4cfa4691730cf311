// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/alert.h"

#include "core/action/safety/verbcommand.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentjson.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/newerwritesfate.h"
#include "core/model/facts/firstof.h"

#include <QSysInfo>
#include <QUuid>

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

// Together these limits keep a message below ntfy's limit of 4096 bytes.
constexpr qsizetype longestAlertLine = 300;
constexpr qsizetype longestAlertMessage = 3500; // bytes
constexpr qsizetype maxGuestLines = 12;

const QStringList eventCodes{u"opened"_s, u"worsened"_s, u"ended"_s, u"test"_s};

// Text from a node must not start a new line or a new mail header.
QString toSingleAlertLine(QString text)
{
    for (QChar &character : text) {
        if (character.category() == QChar::Other_Control)
            character = u' ';
    }
    text = text.simplified();
    if (text.size() <= longestAlertLine)
        return text;
    const bool splitsPair = text.at(longestAlertLine - 1).isHighSurrogate();
    return text.left(longestAlertLine - (splitsPair ? 1 : 0)) + u'…';
}

QString joinedLines(const MessageList &lines)
{
    QString text;
    for (const Message &line : lines) {
        const QString next = toSingleAlertLine(rendered(line)) + u'\n';
        if ((text + next).toUtf8().size() > longestAlertMessage)
            break;
        text += next;
    }
    return text.trimmed();
}

QString localTimeText(const QDateTime &at)
{
    return at.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss t"_s);
}

std::chrono::milliseconds wholeSeconds(const QDateTime &from, const QDateTime &until)
{
    return std::chrono::seconds(std::max<qint64>(1, (from.msecsTo(until) + 500) / 1000));
}

Message outageLine(const IncidentOutage &outage, const IncidentRecord &record)
{
    const QString guest = guestTitle(record, outage.guest);
    if (isLeftDown(outage, record))
        return Message::tr("%1: down since %2", {guest, localTimeText(outage.from)});
    if (!outage.until.isValid())
        return Message::tr("%1: went down at %2, and the end of its outage was not observed",
                           {guest, localTimeText(outage.from)});
    if (outage.mayHaveBegunEarlier())
        return Message::tr("%1: was down for between %2 and %3",
                           {guest, wholeSeconds(outage.from, outage.until),
                            wholeSeconds(outage.cutOffAt, outage.until)});
    return Message::tr("%1: was down for %2", {guest, wholeSeconds(outage.from, outage.until)});
}

Message alertTitle(AlertEvent event, const QString &cluster, const IncidentRecord &record)
{
    const QList<Argument> arguments{cluster, MessageList{record.title}};
    if (event == AlertEvent::Ended && hasEndedWithGuestDown(record))
        return record.dataLoss == DataLoss::Some
            ? Message::tr("[%1] Ended with data loss and a guest still down: %2", arguments)
            : Message::tr("[%1] Ended with a guest still down: %2", arguments);
    if (event == AlertEvent::Ended && record.dataLoss == DataLoss::Some)
        return record.endedByAcceptance
            ? Message::tr("[%1] Accepted with data loss: %2", arguments)
            : Message::tr("[%1] Resolved with data loss: %2", arguments);
    if (record.dataLossIsObserved)
        return Message::tr("[%1] Data loss: %2", arguments);
    if (event == AlertEvent::Ended && record.endedByAcceptance)
        return Message::tr("[%1] Accepted: %2", arguments);
    if (event == AlertEvent::Ended)
        return Message::tr("[%1] Resolved: %2", arguments);
    if (event == AlertEvent::Worsened)
        return Message::tr("[%1] Worse: %2", arguments);
    return record.severity == VerdictState::Bad ? Message::tr("[%1] Critical: %2", arguments)
                                                : Message::tr("[%1] Warning: %2", arguments);
}

Message causeLine(const IncidentRecord &record)
{
    const QList<Argument> cause{MessageList{record.cause}};
    if (record.causeIsStated)
        return Message::tr("Cause: %1", cause);
    if (record.type == IncidentType::Problem || record.type == IncidentType::FailoverNotReady)
        return Message::tr("Details: %1", cause);
    return Message::tr("Likely cause: %1", cause);
}

Message markedIfEstimated(const IncidentOutage &outage, const IncidentRecord &record)
{
    const bool isEstimate = outage.fromBasis == TimeBasis::Inferred
        || (outage.until.isValid() && outage.untilBasis == TimeBasis::Inferred);
    const Message line = outageLine(outage, record);
    return isEstimate ? Message::tr("%1 (estimate)", {MessageList{line}}) : line;
}

// Guests with an outage have their own line.
QStringList otherGuestsOf(const IncidentRecord &record)
{
    QStringList guests = record.guests;
    guests.removeIf([&record](const QString &guest) {
        return guest == record.subject || firstWith(record.outages, &IncidentOutage::guest, guest);
    });
    return guests;
}

MessageList alertLines(const IncidentRecord &record)
{
    MessageList lines;
    if (!record.cause.isEmpty())
        lines << causeLine(record);
    if (!record.nextStep.isEmpty() && !record.until.isValid())
        lines << Message::tr("Next step: %1", {MessageList{record.nextStep}});
    if (const QStringList guests = otherGuestsOf(record); !guests.isEmpty())
        lines << Message::tr("Affected guests: %1", {guestTitles(record, guests)});
    lines << Message::tr("Start time: %1", {localTimeText(record.from)});
    if (record.until.isValid() && !hasUnknownEnd(record))
        lines << Message::tr(
            "End time: %1, after %2",
            {localTimeText(record.until), wholeSeconds(record.from, record.until)});
    if (record.dataLoss == DataLoss::Some)
        lines << Message::tr("Data loss: %1", {MessageList{record.dataLossDetail}});
    // The next alert may be the last one, and the failed node may stay away for days.
    else if (const QStringList guests = guestsWithNewerWrites(record);
             !guests.isEmpty() && !record.until.isValid())
        lines << Message::tr("Data loss: expected for %1, because a replica lacks the writes since "
                             "the last replication",
                             {guestTitles(record, guests)});
    for (const IncidentOutage &outage : openOutagesFirst(record.outages).mid(0, maxGuestLines))
        lines << markedIfEstimated(outage, record);
    if (const qsizetype more = record.outages.size() - maxGuestLines; more > 0)
        lines << Message::tr("Other outages: %1", {qint64(more)});
    lines << Message::tr("Incident: %1", {record.id});
    return lines;
}

QString newAlertId()
{
    return QUuid::createUuid().toString(QUuid::Id128);
}
} // namespace

QString severityCode(VerdictState severity)
{
    return severity == VerdictState::Bad ? u"critical"_s : u"warning"_s;
}

Alert alertOf(AlertEvent event, const QString &cluster, const IncidentRecord &record,
              const QDateTime &now)
{
    return {.id = newAlertId(),
            .event = event,
            .at = now,
            .cluster = cluster,
            .incident = record.id,
            .type = incidentTypeCode(record.type),
            .subject = toSingleAlertLine(record.subject),
            .severity = severityCode(record.severity),
            .from = record.from,
            .until = record.until,
            .title = toSingleAlertLine(rendered(alertTitle(event, cluster, record))),
            .message = withClusterName(joinedLines(alertLines(record)), cluster)};
}

Alert summaryAlert(const QString &cluster, const QList<IncidentRecord> &records,
                   const QDateTime &now)
{
    MessageList lines;
    for (const IncidentRecord &record : records)
        lines << Message::tr("%1 (incident %2)", {MessageList{record.title}, record.id});
    const Message title
        = message(QT_TRANSLATE_N_NOOP("Core", "[%1] Warning: %n problem(s) found at startup"),
                  {cluster}, int(records.size()));
    return {.id = newAlertId(),
            .event = AlertEvent::Opened,
            .at = now,
            .cluster = cluster,
            .type = summaryType.toString(),
            .severity = severityCode(VerdictState::Warning),
            .from = now,
            .title = toSingleAlertLine(rendered(title)),
            .message = joinedLines(lines),
            .audience = AlertAudience::Reading};
}

Alert watcherAlert(AlertEvent event, QStringView type, const IncidentRecord &fault,
                   const QDateTime &now)
{
    const QString source = rendered(Message::tr("Watcher on %1", {QSysInfo::machineHostName()}));
    Alert alert = alertOf(event, source, fault, now);
    alert.cluster.clear();
    alert.type = type.toString();
    return alert;
}

Alert testAlert(const QDateTime &now)
{
    return {.id = newAlertId(),
            .event = AlertEvent::Test,
            .at = now,
            .severity = u"info"_s,
            .from = now,
            .title = rendered(Message::tr("Test message from Binôme")),
            .message = rendered(Message::tr("The watcher on %1 can send alerts to this target.",
                                            {QSysInfo::machineHostName()}))};
}

QJsonObject toJson(const Alert &alert)
{
    const auto time = [](const QDateTime &at) { return at.toUTC().toString(Qt::ISODateWithMs); };
    return {{u"id"_s, alert.id},
            {u"event"_s, eventCodes.at(int(alert.event))},
            {u"at"_s, time(alert.at)},
            {u"cluster"_s, alert.cluster},
            {u"incident"_s, alert.incident},
            {u"type"_s, alert.type},
            {u"subject"_s, alert.subject},
            {u"severity"_s, alert.severity},
            {u"previousSeverity"_s, alert.previousSeverity},
            {u"from"_s, time(alert.from)},
            {u"until"_s, time(alert.until)},
            {u"title"_s, alert.title},
            {u"message"_s, alert.message}};
}

Alert alertFromJson(const QJsonObject &json)
{
    const auto text = [&json](QStringView key) { return json.value(key).toString(); };
    const auto time
        = [&text](QStringView key) { return QDateTime::fromString(text(key), Qt::ISODateWithMs); };
    return {.id = text(u"id"),
            .event = AlertEvent(std::max<qsizetype>(0, eventCodes.indexOf(text(u"event")))),
            .at = time(u"at"),
            .cluster = text(u"cluster"),
            .incident = text(u"incident"),
            .type = text(u"type"),
            .subject = text(u"subject"),
            .severity = text(u"severity"),
            .previousSeverity = text(u"previousSeverity"),
            .from = time(u"from"),
            .until = time(u"until"),
            .title = text(u"title"),
            .message = text(u"message")};
}
} // namespace Watch
