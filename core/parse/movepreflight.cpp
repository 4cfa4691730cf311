// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/movepreflight.h"

#include "core/parse/jsontext.h"

#include <QJsonArray>
#include <QJsonObject>

namespace Core
{
namespace
{
QStringList texts(const QJsonValue &list)
{
    QStringList all;
    for (const QJsonValue one : list.toArray())
        all << one.toVariant().toString();
    return all;
}

// The one word has underscores for a virtual machine and hyphens for a container.
QJsonValue either(const QJsonObject &answer, const QString &key)
{
    const QJsonValue told = answer[key];
    return told.isUndefined() ? answer[QString(key).replace(u'_', u'-')] : told;
}

// "blocking-ha-resources": [{"sid": "vm:101", "cause": "resource-affinity"}]
QStringList blockingGuests(const QJsonValue &list)
{
    QStringList all;
    for (const QJsonValue one : list.toArray())
        all << one[QStringLiteral("sid")].toString();
    return all;
}

MoveObstacle obstacle(const QString &key, const QJsonValue &value)
{
    if (key == QStringLiteral("unavailable_storages"))
        return {MoveBar::Storage, texts(value)};
    if (key == QStringLiteral("unavailable-resources"))
        return {MoveBar::Device, texts(value)};
    if (key == QStringLiteral("blocking-ha-resources"))
        return {MoveBar::Guest, blockingGuests(value)};
    return {MoveBar::Other, {key}};
}

// A node without anything against it is listed too, with an empty object.
QMap<QString, QList<MoveObstacle>> obstaclesIn(const QJsonObject &nodes)
{
    QMap<QString, QList<MoveObstacle>> all;
    for (auto node = nodes.begin(); node != nodes.end(); ++node) {
        const QJsonObject reasons = node->toObject();
        for (auto reason = reasons.begin(); reason != reasons.end(); ++reason)
            all[node.key()] << obstacle(reason.key(), *reason);
    }
    return all;
}

// That of cloud-init is made by Proxmox VE and goes along.
bool isDisc(const QJsonObject &disk, const QString &volume)
{
    return disk[QStringLiteral("cdrom")].toVariant().toBool()
        && !volume.contains(QStringLiteral("-cloudinit"));
}

QList<LocalVolume> localVolumes(const QJsonValue &list)
{
    QList<LocalVolume> all;
    for (const QJsonValue one : list.toArray()) {
        const QJsonObject disk = one.toObject();
        LocalVolume volume;
        volume.volume = disk[QStringLiteral("volid")].toString();
        if (const qint64 size = disk[QStringLiteral("size")].toVariant().toLongLong(); size > 0)
            volume.size = Bytes{size};
        volume.stays = isDisc(disk, volume.volume);
        all << volume;
    }
    return all;
}

QStringList liveDevices(const QJsonObject &mapped)
{
    QStringList all;
    for (auto device = mapped.begin(); device != mapped.end(); ++device) {
        if (device->toObject()[QStringLiteral("live-migration")].toVariant().toBool())
            all << device.key();
    }
    return all;
}
} // namespace

Expected<MovePreflight> parseMovePreflight(QByteArrayView text)
{
    return parsed([&] {
        const QJsonObject answer = readJson(text).object();
        if (!answer.contains(QStringLiteral("running"))) // the one thing that every release tells
            throw failureAt(text, 0, valueFor("running"));
        MovePreflight told;
        told.devices = texts(answer[QStringLiteral("local_resources")]);
        if (!answer[QStringLiteral("running")].toVariant().toBool()) {
            // A mapped USB device is listed as local even though qm moves a stopped VM that has
            // one.
            for (const QString &mapped : texts(answer[QStringLiteral("mapped-resources")]))
                told.devices.removeAll(mapped);
        }
        told.liveDevices = liveDevices(answer[QStringLiteral("mapped-resource-info")].toObject());
        told.disks = localVolumes(answer[QStringLiteral("local_disks")]);
        told.followers = texts(answer[QStringLiteral("dependent-ha-resources")]);
        const QJsonValue nodes = either(answer, QStringLiteral("allowed_nodes"));
        if (nodes.isArray())
            told.allowed = texts(nodes);
        told.obstacles
            = obstaclesIn(either(answer, QStringLiteral("not_allowed_nodes")).toObject());
        return told;
    });
}
} // namespace Core
