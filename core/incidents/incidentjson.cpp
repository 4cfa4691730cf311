// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentjson.h"

#include "core/base/messagejson.h"

#include <QJsonArray>
#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace Core
{
namespace
{
using namespace Qt::StringLiterals;

// Stored values, in the order of their enumerations.
constexpr std::array incidentTypeCodes{"node-failure"_L1,
                                       "fencing-failure"_L1,
                                       "fence-loop"_L1,
                                       "quorum-lost"_L1,
                                       "quorum-server-lost"_L1,
                                       "split-brain"_L1,
                                       "replication-lost"_L1,
                                       "guest-failure"_L1,
                                       "guest-runs-twice"_L1,
                                       "failover-not-ready"_L1,
                                       "cluster-unreachable"_L1,
                                       "maintenance"_L1,
                                       "problem"_L1};
static_assert(incidentTypeCodes.size() == size_t(IncidentType::Problem) + 1);
constexpr std::array originCodes{"observed"_L1, "logs"_L1, "watcher"_L1};
constexpr std::array severityCodes{"unknown"_L1, "ok"_L1, "warning"_L1, "bad"_L1};
constexpr std::array basisCodes{"measured"_L1, "inferred"_L1};
constexpr std::array actorCodes{"cluster"_L1, "hardware"_L1, "person"_L1};
constexpr std::array dataLossCodes{"unknown"_L1, "none"_L1, "some"_L1};

template <typename Enum, size_t size>
std::optional<Enum> decoded(const std::array<QLatin1StringView, size> &codes,
                            const QJsonValue &code)
{
    const auto found = std::ranges::find(codes, code.toString());
    return found == codes.end() ? std::nullopt : std::optional(Enum(found - codes.begin()));
}

TimeBasis timeBasisFromJson(const QJsonValue &code)
{
    return decoded<TimeBasis>(basisCodes, code).value_or(TimeBasis::Inferred);
}

QJsonValue isoTime(const QDateTime &time)
{
    return time.isValid() ? QJsonValue(time.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue();
}

QDateTime isoTimeFrom(const QJsonValue &text)
{
    return QDateTime::fromString(text.toString(), Qt::ISODateWithMs).toUTC();
}

QJsonValue messageOrNull(const Message &text)
{
    return text.isEmpty() ? QJsonValue() : QJsonValue(toJson(text));
}

Message messageOrEmpty(const QJsonValue &json)
{
    return json.isObject() ? messageFromJson(json.toObject()) : Message();
}

template <typename T> QJsonArray arrayOf(const QList<T> &items, QJsonObject (*write)(const T &))
{
    QJsonArray array;
    for (const T &item : items)
        array << write(item);
    return array;
}

template <typename T>
QList<T> listFromJsonArray(const QJsonValue &array, T (*read)(const QJsonObject &))
{
    QList<T> items;
    for (const QJsonValue item : array.toArray())
        items << read(item.toObject());
    return items;
}

QStringList stringListFromJson(const QJsonValue &array)
{
    QStringList texts;
    for (const QJsonValue text : array.toArray())
        texts << text.toString();
    return texts;
}

QJsonObject guestNamesJson(const QMap<QString, QString> &names)
{
    QJsonObject json;
    for (auto name = names.cbegin(); name != names.cend(); ++name)
        json.insert(name.key(), name.value());
    return json;
}

QMap<QString, QString> guestNamesFrom(const QJsonObject &json)
{
    QMap<QString, QString> names;
    for (const QString &guest : json.keys()) {
        const QString name = json.value(guest).toString();
        if (guest.toInt() > 0 && !name.isEmpty())
            names.insert(guest, name);
    }
    return names;
}

QJsonObject timelineEntryJson(const TimelineEntry &entry)
{
    return {{u"at"_s, isoTime(entry.at)},
            {u"basis"_s, basisCodes[size_t(entry.basis)]},
            {u"actor"_s, actorCodes[size_t(entry.actor)]},
            {u"text"_s, messageOrNull(entry.text)},
            {u"source"_s, entry.source},
            {u"machine"_s, entry.machine},
            {u"quote"_s, entry.quote},
            {u"commands"_s, QJsonArray::fromStringList(entry.commands)}};
}

TimelineEntry timelineEntryFrom(const QJsonObject &json)
{
    return {.at = isoTimeFrom(json["at"_L1]),
            .basis = timeBasisFromJson(json["basis"_L1]),
            .actor = decoded<Actor>(actorCodes, json["actor"_L1]).value_or(Actor::Cluster),
            .text = messageOrEmpty(json["text"_L1]),
            .source = json["source"_L1].toString(),
            .machine = json["machine"_L1].toString(),
            .quote = json["quote"_L1].toString(),
            .commands = stringListFromJson(json["commands"_L1])};
}

QJsonObject incidentOutageJson(const IncidentOutage &outage)
{
    QJsonObject json{
        {u"guest"_s, outage.guest},
        {u"from"_s, isoTime(outage.from)},
        {u"until"_s, isoTime(outage.until)},
        {u"fromBasis"_s, basisCodes[size_t(outage.fromBasis)]},
        {u"untilBasis"_s, basisCodes[size_t(outage.untilBasis)]},
        {u"replicaAt"_s, isoTime(outage.replicaAt)},
        {u"predictedMs"_s,
         outage.predicted ? QJsonValue(qint64(outage.predicted->count())) : QJsonValue()}};
    if (outage.predictedLeast)
        json.insert(u"predictedLeastMs"_s, qint64(outage.predictedLeast->count()));
    if (outage.mayHaveBegunEarlier())
        json.insert(u"cutOffAt"_s, isoTime(outage.cutOffAt));
    return json;
}

IncidentOutage incidentOutageFrom(const QJsonObject &json)
{
    IncidentOutage outage{.guest = json["guest"_L1].toString(),
                          .from = isoTimeFrom(json["from"_L1]),
                          .until = isoTimeFrom(json["until"_L1]),
                          .fromBasis = timeBasisFromJson(json["fromBasis"_L1]),
                          .untilBasis = timeBasisFromJson(json["untilBasis"_L1]),
                          .replicaAt = isoTimeFrom(json["replicaAt"_L1]),
                          .cutOffAt = isoTimeFrom(json["cutOffAt"_L1])};
    if (const QJsonValue predicted = json["predictedMs"_L1]; predicted.isDouble())
        outage.predicted = std::chrono::milliseconds(predicted.toInteger());
    if (const QJsonValue least = json["predictedLeastMs"_L1]; least.isDouble())
        outage.predictedLeast = std::chrono::milliseconds(least.toInteger());
    return outage;
}

QJsonObject incidentNoteJson(const IncidentNote &note)
{
    return {{u"at"_s, isoTime(note.at)}, {u"author"_s, note.author}, {u"text"_s, note.text}};
}

IncidentNote incidentNoteFrom(const QJsonObject &json)
{
    return {.at = isoTimeFrom(json["at"_L1]),
            .author = json["author"_L1].toString(),
            .text = json["text"_L1].toString()};
}

tl::unexpected<Error> invalidIncidentField(const QString &key)
{
    return failure(ErrorKind::ParseFailed,
                   Message::tr("The incident has no valid \"%1\" field", {key}));
}
} // namespace

QString incidentTypeCode(IncidentType type)
{
    return incidentTypeCodes[size_t(type)];
}

QJsonObject incidentToJson(const IncidentRecord &record)
{
    const std::optional<IncidentNote> &acknowledgement = record.acknowledgement;
    return {{u"id"_s, record.id},
            {u"type"_s, incidentTypeCode(record.type)},
            {u"subject"_s, record.subject},
            {u"origin"_s, originCodes[size_t(record.origin)]},
            {u"severity"_s, severityCodes[size_t(record.severity)]},
            {u"planned"_s, record.planned},
            {u"drill"_s, record.drill},
            {u"plannedUntil"_s, isoTime(record.plannedUntil)},
            {u"from"_s, isoTime(record.from)},
            {u"until"_s, isoTime(record.until)},
            {u"title"_s, messageOrNull(record.title)},
            {u"cause"_s, messageOrNull(record.cause)},
            {u"causeEvidence"_s, arrayOf(record.causeEvidence, timelineEntryJson)},
            {u"outages"_s, arrayOf(record.outages, incidentOutageJson)},
            {u"dataLoss"_s, dataLossCodes[size_t(record.dataLoss)]},
            {u"dataLossDetail"_s, messageOrNull(record.dataLossDetail)},
            {u"timeline"_s, arrayOf(record.timeline, timelineEntryJson)},
            {u"notes"_s, arrayOf(record.notes, incidentNoteJson)},
            {u"acknowledgement"_s,
             acknowledgement ? QJsonValue(incidentNoteJson(*acknowledgement)) : QJsonValue()},
            {u"before"_s, topologyToJson(record.before)},
            {u"during"_s, topologyToJson(record.during)},
            {u"after"_s, topologyToJson(record.after)},
            {u"problems"_s, QJsonArray::fromStringList(record.problems)},
            {u"guests"_s, QJsonArray::fromStringList(record.guests)},
            {u"guestNames"_s, guestNamesJson(record.guestNames)},
            {u"nextStep"_s, messageOrNull(record.nextStep)},
            {u"causeIsStated"_s, record.causeIsStated},
            {u"dataLossIsAudited"_s, record.dataLossIsAudited},
            {u"dataLossIsObserved"_s, record.dataLossIsObserved},
            {u"announcedLosses"_s, QJsonArray::fromStringList(record.announcedLosses)},
            {u"endedByAcceptance"_s, record.endedByAcceptance}};
}

Expected<IncidentRecord> incidentFromJson(const QJsonObject &object)
{
    static const QRegularExpression validId(uR"(\A[A-Za-z0-9-]{1,100}\z)"_s);
    const std::optional<IncidentType> type
        = decoded<IncidentType>(incidentTypeCodes, object["type"_L1]);
    if (!type)
        return invalidIncidentField(u"type"_s);
    IncidentRecord record{
        .id = object["id"_L1].toString(),
        .type = *type,
        .subject = object["subject"_L1].toString(),
        .origin = decoded<IncidentOrigin>(originCodes, object["origin"_L1])
                      .value_or(IncidentOrigin::Observed),
        .severity = decoded<VerdictState>(severityCodes, object["severity"_L1])
                        .value_or(VerdictState::Unknown),
        .planned = object["planned"_L1].toBool(),
        .from = isoTimeFrom(object["from"_L1]),
        .until = isoTimeFrom(object["until"_L1]),
        .title = messageOrEmpty(object["title"_L1]),
        .cause = messageOrEmpty(object["cause"_L1]),
        .causeEvidence = listFromJsonArray(object["causeEvidence"_L1], timelineEntryFrom),
        .outages = listFromJsonArray(object["outages"_L1], incidentOutageFrom),
        .dataLoss
        = decoded<DataLoss>(dataLossCodes, object["dataLoss"_L1]).value_or(DataLoss::Unknown),
        .dataLossDetail = messageOrEmpty(object["dataLossDetail"_L1]),
        .timeline = listFromJsonArray(object["timeline"_L1], timelineEntryFrom),
        .notes = listFromJsonArray(object["notes"_L1], incidentNoteFrom),
        .before = topologyFromJson(object["before"_L1].toObject()),
        .during = topologyFromJson(object["during"_L1].toObject()),
        .after = topologyFromJson(object["after"_L1].toObject()),
        .problems = stringListFromJson(object["problems"_L1]),
        .guests = stringListFromJson(object["guests"_L1]),
        .nextStep = messageOrEmpty(object["nextStep"_L1]),
        .causeIsStated = object["causeIsStated"_L1].toBool(),
        .dataLossIsAudited = object["dataLossIsAudited"_L1].toBool(),
        .endedByAcceptance = object["endedByAcceptance"_L1].toBool(),
        .drill = object["drill"_L1].toString(),
        .guestNames = guestNamesFrom(object["guestNames"_L1].toObject()),
        .plannedUntil = isoTimeFrom(object["plannedUntil"_L1]),
        .dataLossIsObserved = object["dataLossIsObserved"_L1].toBool(),
        .announcedLosses = stringListFromJson(object["announcedLosses"_L1])};
    if (const QJsonValue acknowledgement = object["acknowledgement"_L1]; acknowledgement.isObject())
        record.acknowledgement = incidentNoteFrom(acknowledgement.toObject());
    if (!validId.match(record.id).hasMatch())
        return invalidIncidentField(u"id"_s);
    if (!record.from.isValid())
        return invalidIncidentField(u"from"_s);
    return record;
}
} // namespace Core
