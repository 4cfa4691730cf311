// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/drbd9.h"

#include <algorithm>

namespace Core
{
namespace
{
DrbdConnection toDrbd8State(const Drbd9Peer &peer, const Drbd9PeerVolume &volume)
{
    if (peer.connection == Drbd9Connection::Connecting)
        return DrbdConnection::WFConnection;
    if (peer.connection != Drbd9Connection::Connected)
        return drbdConnection(word(peer.connection).toLatin1());
    const DrbdConnection busy = drbdConnection(word(volume.replication).toLatin1());
    return busy == DrbdConnection::Unknown ? DrbdConnection::Connected : busy;
}

std::optional<SyncProgress> progressOf(const Drbd9PeerVolume &volume)
{
    if (!volume.percentDone)
        return std::nullopt;
    SyncProgress sync;
    const bool verifies = volume.replication == Drbd9Replication::VerifyS
        || volume.replication == Drbd9Replication::VerifyT;
    sync.kind = verifies ? SyncKind::Verify : SyncKind::Resync;
    sync.percent = *volume.percentDone;
    sync.left = volume.outOfSync.value_or(Bytes());
    const double rest = std::clamp(1 - sync.percent / 100, 0.0, 1.0);
    sync.total = volume.total.value_or(rest > 0 ? Bytes{qint64(double(sync.left.value) / rest)}
                                                : sync.left);
    if (verifies) // outOfSync holds the differences found, not the work left
        sync.left = Bytes{qint64(double(sync.total.value) * rest)};
    sync.finish = volume.finish;
    sync.speed = volume.speed;
    sync.average = volume.average;
    sync.wanted = volume.wanted;
    return sync;
}

// In the format of DRBD 8's /proc/drbd: "r/s a p u d s".
QString flagsOf(const Drbd9Resource &drbd9State, const std::optional<Drbd9Pause> &paused)
{
    if (!paused)
        return {};
    const auto flag = [](bool is, char16_t letter) { return QChar(is ? letter : u'-'); };
    return QString(QChar(drbd9State.suspended ? u's' : u'r')) + flag(paused->others, u'a')
        + flag(paused->there, u'p') + flag(paused->here, u'u') + QStringLiteral("--");
}

// Omits the I/O counters in the steady state: the output is then refreshed rarely, so rates derived
// from it would be wrong.
DrbdCounters countersOf(const Drbd9Volume &localVolume, const Drbd9PeerVolume &peer)
{
    if (peer.replication == Drbd9Replication::Established)
        return {.outOfSync = peer.outOfSync};
    return {.ns = peer.sent,
            .nr = peer.received,
            .dw = localVolume.written,
            .dr = localVolume.read,
            .al = localVolume.logWrites,
            .pe = peer.pending,
            .ua = peer.unacknowledged,
            .outOfSync = peer.outOfSync};
}

bool holdsReplica(const DrbdPeer &peer)
{
    return peer.disk != DiskState::Diskless;
}

DrbdResource toDrbd8Volume(const Drbd9Resource &drbd9State, const Drbd9Volume &localVolume)
{
    DrbdResource side;
    side.name = drbd9State.name;
    side.volume = localVolume.volume;
    side.minor = localVolume.minor;
    side.role = drbd9State.role;
    side.disk = localVolume.disk;
    side.lacksQuorum = localVolume.quorum == false;
    side.size = localVolume.size.value_or(Bytes());
    for (const Drbd9Peer &peer : drbd9State.peers) {
        for (const Drbd9PeerVolume &volume : peer.volumes) {
            if (volume.volume != localVolume.volume)
                continue;
            side.peers << DrbdPeer{peer.name, toDrbd8State(peer, volume), peer.role, volume.disk,
                                   progressOf(volume)};
            if (!holdsReplica(side.peers.last()))
                continue; // a diskless peer counts the whole volume as out of sync
            if (!side.counters.outOfSync)
                side.counters = countersOf(localVolume, volume);
            if (side.flags.isEmpty())
                side.flags = flagsOf(drbd9State, volume.paused);
        }
    }
    std::stable_partition(side.peers.begin(), side.peers.end(), holdsReplica);
    return side;
}
} // namespace

DrbdStatus drbdStatusOf(const Drbd9Status &drbd9State)
{
    DrbdStatus status;
    status.version = QStringLiteral("9");
    for (const Drbd9Resource &resource : drbd9State) {
        for (const Drbd9Volume &volume : resource.volumes) {
            (volume.client ? status.clients : status.resources) << toDrbd8Volume(resource, volume);
        }
    }
    return status;
}
} // namespace Core
