// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/updaterecord.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int updateRecordFormat = 1;

QString updatePhaseKeyword(UpdatePhase phase)
{
    return phase == UpdatePhase::Upgrading ? u"upgrading"_s : u"returning"_s;
}
} // namespace

int UpdateRecord::progress() const
{
    constexpr int writesPerNode = 3;
    return (node == first ? 0 : writesPerNode) + (isUntouched ? 0 : 1 + int(phase));
}

bool UpdateRecord::isAheadOf(const UpdateRecord &other) const
{
    return progress() > other.progress();
}

QByteArray updateRecordText(const UpdateRecord &record)
{
    QJsonArray guests;
    for (auto guest = record.guests.cbegin(); guest != record.guests.cend(); ++guest)
        guests << QJsonObject{{u"id"_s, guest.key()},
                              {u"home"_s, guest->home.text()},
                              {u"live"_s, guest->live},
                              {u"dependent"_s, guest->dependent},
                              {u"stays"_s, guest->stays}};
    QJsonObject modules;
    for (auto module = record.modules.cbegin(); module != record.modules.cend(); ++module)
        modules.insert(module.key(), *module);
    return QJsonDocument(QJsonObject{{u"formatVersion"_s, updateRecordFormat},
                                     {u"first"_s, record.first.text()},
                                     {u"node"_s, record.node.text()},
                                     {u"phase"_s, updatePhaseKeyword(record.phase)},
                                     {u"untouched"_s, record.isUntouched},
                                     {u"guests"_s, guests},
                                     {u"modules"_s, modules}})
        .toJson(QJsonDocument::Compact);
}

std::optional<UpdateRecord> parseUpdateRecord(const QByteArray &text)
{
    const QJsonObject json = QJsonDocument::fromJson(text).object();
    const QString phase = json[u"phase"_s].toString();
    UpdateRecord record{.first = NodeName(json[u"first"_s].toString()),
                        .node = NodeName(json[u"node"_s].toString())};
    if (phase == updatePhaseKeyword(UpdatePhase::Returning))
        record.phase = UpdatePhase::Returning;
    else
        record.isUntouched = json[u"untouched"_s].toBool();
    if (json[u"formatVersion"_s].toInt() != updateRecordFormat || record.first.isEmpty()
        || record.node.isEmpty() || phase != updatePhaseKeyword(record.phase))
        return std::nullopt;
    const QJsonArray guests = json[u"guests"_s].toArray();
    for (const auto &entry : guests) {
        const QJsonObject guest = entry.toObject();
        record.guests.insert(guest[u"id"_s].toInt(),
                             {.home = NodeName(guest[u"home"_s].toString()),
                              .live = guest[u"live"_s].toBool(),
                              .dependent = guest[u"dependent"_s].toBool(),
                              .stays = guest[u"stays"_s].toBool()});
    }
    const QJsonObject modules = json[u"modules"_s].toObject();
    for (auto module = modules.begin(); module != modules.end(); ++module)
        record.modules.insert(module.key(), module->toString());
    return record;
}
} // namespace Core
