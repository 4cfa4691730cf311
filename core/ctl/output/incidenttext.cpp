// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/incidenttext.h"

#include "core/base/messagejson.h"
#include "core/ctl/output/texttable.h"
#include "core/incidents/guestrecovery.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentjson.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/replicarestarts.h"
#include "core/report/keyfigures.h"
#include "core/report/milestones.h"

#include <QJsonArray>

#include <algorithm>

namespace Ctl
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

QString incidentTime(const QDateTime &time, TimeBasis basis = TimeBasis::Measured)
{
    const QString text = time.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss"_s);
    return basis == TimeBasis::Inferred ? rendered(Message::tr("%1 (inferred)", {text})) : text;
}

QString incidentDuration(const QDateTime &from, const QDateTime &until)
{
    return durationText(std::chrono::milliseconds(from.msecsTo(until)));
}

bool hasDuration(const IncidentRecord &record)
{
    return record.until.isValid() && !hasUnknownEnd(record);
}

QString incidentStatus(const IncidentRecord &record)
{
    QStringList words{
        rendered(record.until.isValid() ? Message::tr("ended") : Message::tr("ongoing"))};
    if (hasUnknownEnd(record))
        words = {rendered(Message::tr("end unknown"))};
    if (record.planned)
        words << rendered(Message::tr("planned"));
    if (record.acknowledgement)
        words << rendered(Message::tr("acknowledged"));
    return words.join(u", "_s);
}

// Every line gets the prefix, so that text from a node cannot pass for our own output.
QString prefixedLines(const QString &text, const QString &prefix)
{
    return text.isEmpty() ? QString() : prefix + text.split(u'\n').join(u'\n' + prefix) + u'\n';
}

QString incidentEntriesText(const QList<TimelineEntry> &entries)
{
    QString text;
    for (const TimelineEntry &entry : entries) {
        const QString actorText = entry.actor == Actor::Person && !entry.source.isEmpty()
            ? entry.source + u": "_s
            : QString();
        text += u"  "_s + incidentTime(entry.at, entry.basis) + u"  "_s + actorText
            + rendered(entry.text) + u'\n' + prefixedLines(entry.quote, u"      > "_s);
        for (const QString &command : entry.commands)
            text += prefixedLines(command, u"      $ "_s);
    }
    return text;
}

QString milestonesText(const IncidentRecord &record)
{
    if (record.timeline.size() <= maxMilestones)
        return {};
    QList<QStringList> rows;
    for (const Milestone &milestone : milestonesOf(record))
        rows << QStringList{incidentTime(milestone.entry.at, milestone.entry.basis),
                            rendered(milestone.entry.text).simplified()};
    return textTable(rows, u"  "_s);
}

QString endedOutageDuration(const IncidentOutage &outage)
{
    QString duration = incidentDuration(outage.from, outage.until);
    if (!outage.mayHaveBegunEarlier())
        return duration;
    return rendered(Message::tr("between %1 and %2",
                                {duration, incidentDuration(outage.cutOffAt, outage.until)}));
}

QString incidentOutagesText(const IncidentRecord &record)
{
    if (record.outages.isEmpty())
        return {};
    QList<QStringList> rows{{rendered(Message::tr("Name")), rendered(Message::tr("Start")),
                             rendered(Message::tr("End")), rendered(Message::tr("Duration")),
                             rendered(Message::tr("Predicted"))}};
    const QString noEnd
        = rendered(record.until.isValid() ? Message::tr("unknown") : Message::tr("ongoing"));
    for (const IncidentOutage &outage : openOutagesFirst(record.outages)) {
        const bool ended = outage.until.isValid();
        rows << QStringList{guestTitle(record, outage.guest),
                            incidentTime(outage.from, outage.fromBasis),
                            ended ? incidentTime(outage.until, outage.untilBasis) : noEnd,
                            ended ? endedOutageDuration(outage) : u"-"_s,
                            outage.predicted ? rendered(predictedRangeText(outage)) : u"-"_s};
    }
    return textTable(rows, u"  "_s);
}

QString incidentDataLossText(const IncidentRecord &record)
{
    Message loss = Message::tr("Data lost: unknown");
    if (record.dataLoss != DataLoss::Unknown)
        loss = record.dataLoss == DataLoss::Some ? Message::tr("Data lost: yes")
                                                 : Message::tr("Data lost: no");
    return rendered(loss) + u'\n' + prefixedLines(rendered(record.dataLossDetail), u"  "_s)
        + dataAgesText(record);
}

QString incidentNotesText(const IncidentRecord &record)
{
    const auto noteText = [](const IncidentNote &note, const QString &heading) {
        return u"  "_s + incidentTime(note.at) + u"  "_s + heading + u'\n'
            + prefixedLines(note.text, u"      > "_s);
    };
    QString text;
    for (const IncidentNote &note : record.notes)
        text += noteText(note, note.author);
    if (const std::optional<IncidentNote> &note = record.acknowledgement)
        text += noteText(*note, rendered(Message::tr("Acknowledged by %1", {note->author})));
    return text;
}

QString incidentSection(const Message &heading, const QString &body)
{
    return body.isEmpty() ? QString() : u'\n' + rendered(heading) + u'\n' + body;
}

QJsonValue withRenderedMessages(const QJsonValue &value)
{
    static const QStringList messageKeys{u"title"_s, u"cause"_s, u"dataLossDetail"_s,
                                         u"text"_s,  u"state"_s, u"nextStep"_s};
    if (value.isArray()) {
        QJsonArray array;
        for (const QJsonValue item : value.toArray())
            array << withRenderedMessages(item);
        return array;
    }
    if (!value.isObject())
        return value;
    QJsonObject object = value.toObject();
    for (const QString &key : object.keys()) {
        const QJsonValue member = object.value(key);
        if (member.isObject() && messageKeys.contains(key))
            object.insert(key, rendered(messageFromJson(member.toObject())));
        else
            object.insert(key, withRenderedMessages(member));
    }
    return object;
}
} // namespace

QString dataAgesText(const IncidentRecord &record)
{
    QList<QStringList> rows{{rendered(Message::tr("Guest")), rendered(Message::tr("Replica from")),
                             rendered(Message::tr("Data age"))}};
    for (const IncidentOutage &outage : record.outages) {
        if (const auto age = dataAgeOf(outage))
            rows << QStringList{guestTitle(record, outage.guest), incidentTime(outage.replicaAt),
                                durationText(*age)};
    }
    return rows.size() > 1 ? textTable(rows, u"  "_s) : QString();
}

QString incidentListText(const QList<IncidentRecord> &records)
{
    if (records.isEmpty())
        return rendered(Message::tr("No incidents have been recorded for this cluster.")) + u'\n';
    QList<QStringList> rows{{u"ID"_s, rendered(Message::tr("Start")),
                             rendered(Message::tr("Duration")), rendered(Message::tr("Status")),
                             rendered(Message::tr("Incident"))}};
    for (const IncidentRecord &record : records)
        rows << QStringList{record.id, incidentTime(record.from),
                            hasDuration(record) ? incidentDuration(
                                record.from, lastRecoveryTime(record, record.until))
                                                : u"-"_s,
                            incidentStatus(record), rendered(record.title).simplified()};
    return textTable(rows);
}

QString incidentText(const IncidentRecord &record)
{
    QList<QStringList> facts{{u"ID"_s, record.id},
                             {rendered(Message::tr("Status")), incidentStatus(record)},
                             {rendered(Message::tr("Start")), incidentTime(record.from)}};
    if (hasDuration(record))
        facts << QStringList{rendered(Message::tr("End")),
                             incidentTime(lastRecoveryTime(record, record.until))}
              << QStringList{rendered(Message::tr("Duration")),
                             incidentDuration(record.from, lastRecoveryTime(record, record.until))};
    return rendered(record.title) + u'\n' + textTable(facts, u"  "_s)
        + incidentSection(Message::tr("Milestones"), milestonesText(record))
        + incidentSection(Message::tr("Likely cause"),
                          prefixedLines(rendered(record.cause), u"  "_s)
                              + incidentEntriesText(record.causeEvidence))
        + incidentSection(Message::tr("Next step"),
                          prefixedLines(rendered(record.nextStep), u"  "_s))
        + incidentSection(Message::tr("Downtime"), incidentOutagesText(record)) + u'\n'
        + incidentDataLossText(record)
        + incidentSection(Message::tr("Timeline"), incidentEntriesText(record.timeline))
        + incidentSection(Message::tr("Notes"), incidentNotesText(record));
}

QJsonObject incidentOutputJson(const IncidentRecord &record)
{
    return withRenderedMessages(incidentToJson(record)).toObject();
}
} // namespace Ctl
