// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/drbd.h"

// The DRBD 9 state reported by one node. Unlike in 8.x, a connection serves all volumes of a
// resource, and each volume has its own replication state on that connection.
namespace Core
{
enum class Drbd9Connection : quint8 {
    Unknown,
    StandAlone,
    Disconnecting,
    Unconnected,
    Timeout,
    BrokenPipe,
    NetworkFailure,
    ProtocolError,
    TearDown,
    Connecting,
    Connected,
};
template <>
inline constexpr auto enumWords<Drbd9Connection> = std::array{
    "",         "StandAlone", "Disconnecting",  "Unconnected",
    "Timeout",  "BrokenPipe", "NetworkFailure", "ProtocolError",
    "TearDown", "Connecting", "Connected"};
static_assert(enumWords<Drbd9Connection>.size() == size_t(Drbd9Connection::Connected) + 1);

enum class Drbd9Replication : quint8 {
    Unknown,
    Off,
    Established,
    StartingSyncS,
    StartingSyncT,
    WFBitMapS,
    WFBitMapT,
    WFSyncUUID,
    SyncSource,
    SyncTarget,
    VerifyS,
    VerifyT,
    PausedSyncS,
    PausedSyncT,
    Ahead,
    Behind,
};
template <>
inline constexpr auto enumWords<Drbd9Replication> = std::array{
    "",          "Off",       "Established", "StartingSyncS", "StartingSyncT",
    "WFBitMapS", "WFBitMapT", "WFSyncUUID",  "SyncSource",    "SyncTarget",
    "VerifyS",   "VerifyT",   "PausedSyncS", "PausedSyncT",   "Ahead",
    "Behind"};
static_assert(enumWords<Drbd9Replication>.size() == size_t(Drbd9Replication::Behind) + 1);

// Why a resync is paused.
struct Drbd9Pause {
    bool here = false; // paused on this node
    bool there = false; // paused on the peer
    bool others = false; // waiting for other resources
    friend bool operator==(const Drbd9Pause &, const Drbd9Pause &) = default;
};

struct Drbd9PeerVolume {
    int volume = 0;
    Drbd9Replication replication = Drbd9Replication::Unknown;
    DiskState disk = DiskState::Unknown;
    bool client = false; // diskless on purpose
    std::optional<Drbd9Pause> paused; // unset if not reported
    // The data that one side has and the other lacks. For a diskless peer this is the whole volume
    // and is meaningless.
    std::optional<Bytes> outOfSync;
    std::optional<double> percentDone; // progress of the resync or verify, if one is running
    std::optional<std::chrono::seconds> finish;
    std::optional<Bytes> total; // the size of the running resync or verify
    // Rates of the running resync or verify, per second.
    std::optional<Bytes> speed, average, wanted;
    std::optional<quint64> sent, received, pending, unacknowledged; // as in DrbdCounters
    friend bool operator==(const Drbd9PeerVolume &, const Drbd9PeerVolume &) = default;
};

struct Drbd9Peer {
    int id = -1;
    NodeName name;
    Drbd9Connection connection = Drbd9Connection::Unknown;
    Role role = Role::Unknown;
    QList<Drbd9PeerVolume> volumes;
    friend bool operator==(const Drbd9Peer &, const Drbd9Peer &) = default;
};

struct Drbd9Volume {
    int volume = 0;
    int minor = -1;
    DiskState disk = DiskState::Unknown;
    bool client = false; // diskless on purpose
    std::optional<bool> quorum; // the quorum of this volume alone, if reported
    std::optional<Bytes> size;
    std::optional<quint64> read, written, logWrites; // as in DrbdCounters
    friend bool operator==(const Drbd9Volume &, const Drbd9Volume &) = default;
};

struct Drbd9Resource {
    ResourceName name;
    Role role = Role::Unknown;
    bool suspended = false; // I/O is suspended, for any reason
    bool suspendedByQuorum = false;
    QList<Drbd9Volume> volumes;
    QList<Drbd9Peer> peers;
    friend bool operator==(const Drbd9Resource &, const Drbd9Resource &) = default;
};
using Drbd9Status = QList<Drbd9Resource>;

// Converts to the DRBD 8 form that all replication views use: one entry per volume, with the peers
// that hold a replica first. Volumes that this node uses as a diskless client are listed apart.
DrbdStatus drbdStatusOf(const Drbd9Status &drbd9State);

constexpr auto drbd9Connection = stateFromName<Drbd9Connection>;
constexpr auto drbd9Replication = stateFromName<Drbd9Replication>;
} // namespace Core
