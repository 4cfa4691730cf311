// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/jobjson.h"

#include "core/base/messagejson.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int jobFormat = 1;
constexpr int longestEffectSeconds = 3600;
constexpr int mostJobSteps = 100'000;

QJsonObject expectedEffectToJson(const ExpectedEffect &effect)
{
    QJsonArray guests;
    for (const int guest : effect.guests)
        guests << guest;
    return {{u"codes"_s, QJsonArray::fromStringList(effect.codes)},
            {u"subjects"_s, QJsonArray::fromStringList(effect.subjects)},
            {u"guests"_s, guests},
            {u"end"_s, word(effect.end)},
            {u"seconds"_s, qint64(effect.limit.count())},
            {u"firstStep"_s, effect.firstStep},
            {u"lastStep"_s, effect.lastStep}};
}

ExpectedEffect expectedEffectFromJson(const QJsonObject &json)
{
    ExpectedEffect effect{.codes = json["codes"_L1].toVariant().toStringList(),
                          .subjects = json["subjects"_L1].toVariant().toStringList(),
                          .end = stateFromName<EffectEnd>(json["end"_L1].toString()),
                          .limit = std::chrono::seconds(
                              std::clamp(json["seconds"_L1].toInt(), 0, longestEffectSeconds)),
                          .firstStep = std::max(0, json["firstStep"_L1].toInt()),
                          .lastStep = json["lastStep"_L1].toInt()};
    const QJsonArray guests = json["guests"_L1].toArray();
    for (const auto &guest : guests)
        effect.guests << guest.toInt();
    return effect;
}

QJsonArray jobMessagesToJson(const QList<Message> &messages)
{
    QJsonArray array;
    for (const Message &text : messages)
        array << toJson(text);
    return array;
}

QList<Message> jobMessagesFromJson(const QJsonArray &array)
{
    QList<Message> messages;
    for (const auto &text : array)
        messages << messageFromJson(text.toObject());
    return messages;
}
} // namespace

QJsonObject jobIntentToJson(const JobIntent &intent)
{
    QJsonArray effects;
    for (const ExpectedEffect &effect : intent.effects)
        effects << expectedEffectToJson(effect);
    return {{u"kind"_s, word(intent.kind)},
            {u"subject"_s, intent.subject},
            {u"undoesStage"_s, intent.undoesStage},
            {u"formsCluster"_s, intent.formsCluster},
            {u"newDisk"_s, intent.newDisk},
            {u"effects"_s, effects},
            {u"run"_s, intent.run}};
}

JobIntent jobIntentFromJson(const QJsonObject &json)
{
    JobIntent intent{.kind = stateFromName<JobKind>(json["kind"_L1].toString()),
                     .subject = json["subject"_L1].toString(),
                     .undoesStage = json["undoesStage"_L1].toBool(),
                     .formsCluster = json["formsCluster"_L1].toBool(),
                     .newDisk = json["newDisk"_L1].toString(),
                     .run = json["run"_L1].toString()};
    const QJsonArray effects = json["effects"_L1].toArray();
    for (const auto &effect : effects)
        intent.effects << expectedEffectFromJson(effect.toObject());
    return intent;
}

QByteArray jobText(const Job &job)
{
    const QJsonObject json{{u"formatVersion"_s, jobFormat},
                           {u"intent"_s, jobIntentToJson(job.intent)},
                           {u"state"_s, word(job.state)},
                           {u"title"_s, toJson(job.title)},
                           {u"owner"_s, job.owner},
                           {u"startedAt"_s, job.startedAt.toUTC().toString(Qt::ISODate)},
                           {u"request"_s, job.request},
                           {u"node"_s, job.node.text()},
                           {u"step"_s, job.step},
                           {u"steps"_s, job.steps},
                           {u"phase"_s, toJson(job.phase)},
                           {u"progress"_s, job.progress},
                           {u"remaining"_s, jobMessagesToJson(job.remaining)},
                           {u"leftovers"_s, jobMessagesToJson(job.leftovers)}};
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

std::optional<Job> parseJob(const QByteArray &text)
{
    const QJsonObject json = QJsonDocument::fromJson(text).object();
    if (json["formatVersion"_L1].toInt() != jobFormat || !json["intent"_L1].isObject())
        return std::nullopt;
    return Job{.intent = jobIntentFromJson(json["intent"_L1].toObject()),
               .state = stateFromName<JobState>(json["state"_L1].toString()),
               .title = messageFromJson(json["title"_L1].toObject()),
               .owner = json["owner"_L1].toString(),
               .startedAt = QDateTime::fromString(json["startedAt"_L1].toString(), Qt::ISODate),
               .request = json["request"_L1].toObject(),
               .node = NodeName(json["node"_L1].toString()),
               .step = std::clamp(json["step"_L1].toInt(), -1, mostJobSteps),
               .steps = json["steps"_L1].toInt(),
               .phase = messageFromJson(json["phase"_L1].toObject()),
               .progress = std::max(0, json["progress"_L1].toInt()),
               .remaining = jobMessagesFromJson(json["remaining"_L1].toArray()),
               .leftovers = jobMessagesFromJson(json["leftovers"_L1].toArray())};
}
} // namespace Core
