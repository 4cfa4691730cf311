// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/journalentry.h"

#include "core/base/messagejson.h"
#include "core/model/facts/jobjson.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace Core
{
template <>
inline constexpr auto enumWords<JournalEvent> = std::array{"begin", "output", "progress", "note",
                                                           "end"};
template <>
inline constexpr auto enumWords<OutcomeKind> = std::array{"done",      "notConfirmed", "failed",
                                                          "cancelled", "refused",      "unknown"};

namespace
{
using namespace Qt::StringLiterals;

QString timeText(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODateWithMs);
}

QDateTime parseJournalTime(const QJsonValue &text)
{
    return QDateTime::fromString(text.toString(), Qt::ISODateWithMs);
}

QByteArray compactJsonLine(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

// Converts a list element by element.
template <typename T, typename Json> QJsonArray arrayOf(const QList<T> &list, Json json)
{
    QJsonArray array;
    for (const T &item : list)
        array << json(item);
    return array;
}

template <typename From> auto mapJsonArray(const QJsonValue &array, From from)
{
    QList<decltype(from(QJsonValue()))> list;
    for (const QJsonValue item : array.toArray())
        list << from(item);
    return list;
}

QJsonObject effectJson(const StepEffect &effect)
{
    return {{u"kind"_s, word(effect.kind)},
            {u"node"_s, effect.node.text()},
            {u"guest"_s, effect.guest},
            {u"object"_s, effect.object},
            {u"file"_s, effect.file}};
}

StepEffect stepEffectFromJson(const QJsonValue &json)
{
    return {.kind = stateFromName<EffectKind>(json[u"kind"_s].toString()),
            .node = NodeName(json[u"node"_s].toString()),
            .guest = json[u"guest"_s].toInt(),
            .object = json[u"object"_s].toString(),
            .file = json[u"file"_s].toString()};
}

QJsonObject stepJson(const JournalStep &step)
{
    QJsonObject json{{u"title"_s, toJson(step.title)},
                     {u"preview"_s, step.preview},
                     {u"pointOfNoReturn"_s, step.pointOfNoReturn},
                     {u"effect"_s, effectJson(step.effect)}};
    if (!step.ifInterrupted.isEmpty())
        json.insert(u"ifInterrupted"_s, toJson(step.ifInterrupted));
    return json;
}

JournalStep journalStepFromJson(const QJsonValue &step)
{
    return {messageFromJson(step[u"title"_s].toObject()), step[u"preview"_s].toString(),
            step[u"pointOfNoReturn"_s].toBool(), stepEffectFromJson(step[u"effect"_s]),
            messageFromJson(step[u"ifInterrupted"_s].toObject())};
}

QJsonObject findingJson(const Finding &finding)
{
    return {{u"id"_s, finding.id},
            {u"severity"_s, QString::fromLatin1(word(finding.severity))},
            {u"text"_s, toJson(finding.text)}};
}

Finding journalFindingFromJson(const QJsonValue &json)
{
    Finding finding;
    finding.id = json[u"id"_s].toString();
    finding.severity = stateFromName<Severity>(json[u"severity"_s].toString());
    finding.text = messageFromJson(json[u"text"_s].toObject());
    return finding;
}

JournalEntry journalEntryFromJson(qint64 number, const QJsonObject &json)
{
    JournalEntry entry;
    entry.id = number;
    entry.user = json[u"user"_s].toString();
    entry.host = json[u"host"_s].toString();
    entry.cluster = json[u"cluster"_s].toString();
    entry.at = parseJournalTime(json[u"at"_s]);
    entry.title = messageFromJson(json[u"title"_s].toObject());
    entry.touches = mapJsonArray(json[u"touches"_s],
                                 [](const QJsonValue &name) { return NodeName(name.toString()); });
    entry.findings = mapJsonArray(json[u"findings"_s], journalFindingFromJson);
    entry.steps = mapJsonArray(json[u"steps"_s], journalStepFromJson);
    entry.reason = json[u"reason"_s].toString();
    entry.userRequest = json[u"wish"_s].toObject();
    if (json.contains(u"job"_s))
        entry.job = jobIntentFromJson(json[u"job"_s].toObject());
    return entry;
}

JournalLine journalEventFromJson(const QJsonObject &json, JournalEvent event)
{
    JournalLine line;
    line.event = event;
    line.at = parseJournalTime(json[u"at"_s]);
    line.step = json[u"step"_s].toInt(-1);
    line.machine = NodeName(json[u"machine"_s].toString());
    line.text = json[u"text"_s].toString();
    line.message = messageFromJson(json[u"message"_s].toObject());
    return line;
}

void readOutcomeInto(JournalEntry &entry, const QJsonObject &json)
{
    Outcome outcome;
    const OutcomeKind kind = stateFromName<OutcomeKind>(json[u"outcome"_s].toString());
    outcome.kind = json[u"outcome"_s] == word(kind) ? kind : OutcomeKind::Unknown;
    outcome.step = json[u"step"_s].toInt(-1);
    if (json.contains(u"error"_s))
        outcome.error = errorFromJson(json[u"error"_s].toObject());
    if (json.contains(u"result"_s))
        outcome.result = messageFromJson(json[u"result"_s].toObject());
    entry.outcome = outcome;
    entry.endedAt = parseJournalTime(json[u"at"_s]);
    entry.foundAtStart = json[u"foundAtStart"_s].toBool();
}
} // namespace

QByteArray intentLine(const JournalEntry &entry)
{
    QJsonObject json{
        {u"kind"_s, u"intend"_s},
        {u"user"_s, entry.user},
        {u"host"_s, entry.host},
        {u"cluster"_s, entry.cluster},
        {u"at"_s, timeText(entry.at)},
        {u"title"_s, toJson(entry.title)},
        {u"touches"_s, arrayOf(entry.touches, [](const NodeName &name) { return name.text(); })},
        {u"findings"_s, arrayOf(entry.findings, findingJson)},
        {u"steps"_s, arrayOf(entry.steps, stepJson)},
        {u"reason"_s, entry.reason}};
    if (entry.job)
        json.insert(u"job"_s, jobIntentToJson(*entry.job));
    if (!entry.userRequest.isEmpty())
        json.insert(u"wish"_s, entry.userRequest);
    return compactJsonLine(json);
}

QByteArray eventLine(qint64 action, const JournalLine &line)
{
    QJsonObject json{{u"kind"_s, word(line.event)},
                     {u"action"_s, action},
                     {u"at"_s, timeText(line.at)},
                     {u"step"_s, line.step}};
    if (!line.machine.isEmpty())
        json.insert(u"machine"_s, line.machine.text());
    if (!line.text.isEmpty())
        json.insert(u"text"_s, line.text);
    if (!line.message.isEmpty())
        json.insert(u"message"_s, toJson(line.message));
    return compactJsonLine(json);
}

QByteArray outcomeJsonLine(qint64 action, const Outcome &outcome, const QDateTime &at,
                           bool foundAtStart)
{
    QJsonObject json{{u"kind"_s, u"conclude"_s},
                     {u"action"_s, action},
                     {u"at"_s, timeText(at)},
                     {u"outcome"_s, word(outcome.kind)},
                     {u"step"_s, outcome.step}};
    if (outcome.error)
        json.insert(u"error"_s, toJson(*outcome.error));
    if (!outcome.result.isEmpty())
        json.insert(u"result"_s, toJson(outcome.result));
    if (foundAtStart)
        json.insert(u"foundAtStart"_s, true);
    return compactJsonLine(json);
}

JournalEntry *JournalReader::entryOf(const QJsonObject &line)
{
    const qint64 id = line[u"action"_s].toInteger();
    const auto found = std::find_if(m_entries.rbegin(), m_entries.rend(),
                                    [id](const JournalEntry &entry) { return entry.id == id; });
    return found == m_entries.rend() ? nullptr : &*found;
}

void JournalReader::take(qint64 number, const QByteArray &line)
{
    const QJsonObject json = QJsonDocument::fromJson(line).object();
    if (json[u"kind"_s] == u"intend"_s) {
        m_entries << journalEntryFromJson(number, json);
        return;
    }
    JournalEntry *entry = entryOf(json);
    if (!entry)
        return;
    if (json[u"kind"_s] == u"conclude"_s) {
        readOutcomeInto(*entry, json);
        return;
    }
    const JournalEvent event = stateFromName<JournalEvent>(json[u"kind"_s].toString());
    if (json[u"kind"_s] == word(event))
        entry->lines << journalEventFromJson(json, event);
}
} // namespace Core
