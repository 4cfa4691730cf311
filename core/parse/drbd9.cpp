// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/drbd9.h"

#include "core/parse/jsontext.h"

#include <QJsonArray>
#include <QJsonObject>

namespace Core
{
namespace
{
QString stringMember(const QJsonObject &object, const char *key)
{
    return object[QLatin1StringView(key)].toString();
}

// drbd-utils 9.0 writes some booleans as "yes" and "no".
bool isTrue(const QJsonObject &object, const char *key)
{
    const QJsonValue value = object[QLatin1StringView(key)];
    return value.toBool() || value.toString() == u"yes";
}

// Returns nullopt above the largest volume size, because older tools print -1 for values that the
// kernel omits.
std::optional<Bytes> kibOf(const QJsonObject &object, const char *key)
{
    constexpr qint64 largest = 1LL << 50; // DRBD's own bound is 1 PiB
    const qint64 kib = object[QLatin1StringView(key)].toInteger(-1);
    return kib >= 0 && kib <= largest ? std::optional(fromKiB(kib)) : std::nullopt;
}

std::optional<quint64> countOf(const QJsonObject &object, const char *key)
{
    const qint64 count = object[QLatin1StringView(key)].toInteger(-1);
    return count >= 0 ? std::optional(quint64(count)) : std::nullopt;
}

// Reported in MiB per second.
std::optional<Bytes> speedOf(const QJsonObject &object, const char *key)
{
    const double mib = object[QLatin1StringView(key)].toDouble(-1);
    return mib >= 0 && mib < 1e9 ? std::optional(Bytes{qint64(mib * 1024 * 1024)}) : std::nullopt;
}

std::optional<std::chrono::seconds> estimatedTimeLeft(const QJsonObject &object)
{
    constexpr qint64 never = 987654321; // drbdsetup's value for "no progress"
    const qint64 seconds = object[QStringLiteral("estimated-seconds-to-finish")].toInteger(never);
    return seconds >= 0 && seconds < never ? std::optional(std::chrono::seconds(seconds))
                                           : std::nullopt;
}

// "no", "user", "user,peer,dependency"; "max-parallel" of DRBD 9.3 waits for others, too.
std::optional<Drbd9Pause> resyncPauseReason(const QJsonObject &statusObject)
{
    const QStringList by
        = stringMember(statusObject, "resync-suspended").split(u',', Qt::SkipEmptyParts);
    if (by.isEmpty())
        return std::nullopt;
    return Drbd9Pause{by.contains(u"user"), by.contains(u"peer"),
                      by.contains(u"dependency") || by.contains(u"max-parallel")};
}

Drbd9PeerVolume peerVolumeOf(const QJsonObject &statusObject)
{
    Drbd9PeerVolume volume;
    const QJsonValue oldDone = statusObject[QStringLiteral("resync-done")]; // drbd-utils 9.0
    const QJsonValue done
        = oldDone.isDouble() ? oldDone : statusObject[QStringLiteral("percent-resync-done")];
    volume.volume = statusObject[QStringLiteral("volume")].toInt();
    volume.replication = drbd9Replication(stringMember(statusObject, "replication-state"));
    volume.disk = drbdDisk(stringMember(statusObject, "peer-disk-state").toLatin1());
    volume.client = isTrue(statusObject, "peer-client");
    volume.paused = resyncPauseReason(statusObject);
    volume.outOfSync = kibOf(statusObject, "out-of-sync");
    volume.percentDone = done.isDouble() ? std::optional(done.toDouble()) : std::nullopt;
    volume.finish = estimatedTimeLeft(statusObject);
    if (const std::optional<Bytes> twice = kibOf(statusObject, "rs-total")) // in sectors
        volume.total = Bytes{twice->value / 2};
    volume.speed = speedOf(statusObject, "db1/dt1 [MiB/s]"); // the basis of DRBD's estimate
    volume.average = speedOf(statusObject, "db/dt [MiB/s]");
    if (const std::optional<Bytes> targetRate = speedOf(statusObject, "want");
        targetRate && targetRate->value > 0)
        volume.wanted = targetRate;
    volume.sent = countOf(statusObject, "sent");
    volume.received = countOf(statusObject, "received");
    volume.pending = countOf(statusObject, "pending");
    volume.unacknowledged = countOf(statusObject, "unacked");
    return volume;
}

Drbd9Volume volumeOf(const QJsonObject &statusObject)
{
    Drbd9Volume volume;
    const QJsonValue quorum = statusObject[QStringLiteral("quorum")];
    volume.volume = statusObject[QStringLiteral("volume")].toInt();
    volume.minor = statusObject[QStringLiteral("minor")].toInt(-1);
    volume.disk = drbdDisk(stringMember(statusObject, "disk-state").toLatin1());
    volume.client = isTrue(statusObject, "client");
    volume.quorum = quorum.isBool() ? std::optional(quorum.toBool()) : std::nullopt;
    volume.size = kibOf(statusObject, "size");
    volume.read = countOf(statusObject, "read");
    volume.written = countOf(statusObject, "written");
    volume.logWrites = countOf(statusObject, "al-writes");
    return volume;
}

Drbd9Peer peerOf(const QJsonObject &statusObject)
{
    Drbd9Peer peer;
    peer.id = statusObject[QStringLiteral("peer-node-id")].toInt(-1);
    peer.name = NodeName(stringMember(statusObject, "name"));
    peer.connection = drbd9Connection(stringMember(statusObject, "connection-state"));
    peer.role = drbdRole(stringMember(statusObject, "peer-role").toLatin1());
    for (const QJsonValue volume : statusObject[QStringLiteral("peer_devices")].toArray())
        peer.volumes.append(peerVolumeOf(volume.toObject()));
    return peer;
}

Drbd9Resource resourceOf(const QJsonObject &statusObject)
{
    Drbd9Resource resource;
    resource.name = ResourceName(stringMember(statusObject, "name"));
    resource.role = drbdRole(stringMember(statusObject, "role").toLatin1());
    resource.suspended = isTrue(statusObject, "suspended");
    resource.suspendedByQuorum = isTrue(statusObject, "suspended-quorum");
    for (const QJsonValue volume : statusObject[QStringLiteral("devices")].toArray())
        resource.volumes.append(volumeOf(volume.toObject()));
    for (const QJsonValue peer : statusObject[QStringLiteral("connections")].toArray())
        resource.peers.append(peerOf(peer.toObject()));
    return resource;
}
} // namespace

Expected<Drbd9Status> parseDrbd9Status(QByteArrayView text)
{
    return parsed([&] {
        const QJsonDocument document = readJson(text);
        if (!document.isArray())
            throw failureAt(text, 0, Message::tr("a list of resources"));
        Drbd9Status status;
        for (const QJsonValue jsonValue : document.array()) {
            const QJsonObject statusObject = jsonValue.toObject();
            for (const char *key : {"name", "role", "devices", "connections"}) {
                if (!statusObject.contains(QLatin1StringView(key)))
                    throw failureAtKey(text, stringMember(statusObject, "name"),
                                       expectedValueMessage(key));
            }
            status << resourceOf(statusObject);
        }
        return status;
    });
}
} // namespace Core
