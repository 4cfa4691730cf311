// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/statewords.h"

#include <QList>

#include <chrono>
#include <optional>

// States use DRBD's names (drbd_strings of 8.0 to 9.2). A state added by a later release maps to
// Unknown, and its raw name stays in the evidence.
namespace Core
{
enum class DrbdConnection : quint8 {
    Unknown,
    Unconfigured,
    StandAlone,
    Disconnecting,
    Unconnected,
    Timeout,
    BrokenPipe,
    NetworkFailure,
    ProtocolError,
    TearDown,
    WFConnection,
    WFReportParams,
    Connected,
    StartingSyncS,
    StartingSyncT,
    WFBitMapS,
    WFBitMapT,
    WFSyncUUID,
    SyncSource,
    SyncTarget,
    PausedSyncS,
    PausedSyncT,
    VerifyS,
    VerifyT,
    Ahead,
    Behind,
};
template <>
inline constexpr auto enumWords<DrbdConnection> = std::array{
    "Unknown",      "Unconfigured",   "StandAlone",     "Disconnecting", "Unconnected",
    "Timeout",      "BrokenPipe",     "NetworkFailure", "ProtocolError", "TearDown",
    "WFConnection", "WFReportParams", "Connected",      "StartingSyncS", "StartingSyncT",
    "WFBitMapS",    "WFBitMapT",      "WFSyncUUID",     "SyncSource",    "SyncTarget",
    "PausedSyncS",  "PausedSyncT",    "VerifyS",        "VerifyT",       "Ahead",
    "Behind"};
static_assert(enumWords<DrbdConnection>.size() == size_t(DrbdConnection::Behind) + 1);
enum class Role : quint8 { Unknown, Primary, Secondary };
template <> inline constexpr auto enumWords<Role> = std::array{"Unknown", "Primary", "Secondary"};
enum class DiskState : quint8 {
    Unknown, // not reported; DUnknown is DRBD's own state for an unreachable peer
    Diskless,
    Attaching,
    Detaching,
    Failed,
    Negotiating,
    Inconsistent,
    Outdated,
    DUnknown,
    Consistent,
    UpToDate,
};
template <>
inline constexpr auto enumWords<DiskState> = std::array{
    "Unknown",      "Diskless", "Attaching", "Detaching",  "Failed",  "Negotiating",
    "Inconsistent", "Outdated", "DUnknown",  "Consistent", "UpToDate"};
static_assert(enumWords<DiskState>.size() == size_t(DiskState::UpToDate) + 1);

constexpr bool isDiskLost(DiskState disk)
{
    return disk == DiskState::Diskless || disk == DiskState::Failed;
}

enum class SyncKind : quint8 { Resync, Verify };
struct SyncProgress {
    SyncKind kind = SyncKind::Resync;
    double percent = 0; // progress of this run from 0 to 100, as DRBD prints it
    Bytes left;
    Bytes total; // the size of this run, not of the device
    std::optional<std::chrono::seconds> finish; // DRBD's estimate; none when it printed none
    std::optional<Bytes> speed; // per second, over about 18 s
    std::optional<Bytes> average; // per second, since the start
    std::optional<Bytes> wanted; // per second, target of the dynamic controller
    bool stalled = false;
    friend bool operator==(const SyncProgress &, const SyncProgress &) = default;
};

// Counters of /proc/drbd. ns, nr, dw, dr are KiB and wrap at 2 TiB (32-bit sector counters halved);
// the others count requests. A counter is unset if this release does not print it.
struct DrbdCounters {
    std::optional<quint64> ns, nr, dw, dr, al, bm, lo, pe, ua, ap, ep;
    std::optional<char> writeOrder; // b barrier, f flush, d drain, n none
    std::optional<Bytes> outOfSync; // as reported by this side
    friend bool operator==(const DrbdCounters &, const DrbdCounters &) = default;
};

struct DrbdPeer {
    NodeName node; // empty while unknown (8.x does not name the peer)
    DrbdConnection connection = DrbdConnection::Unknown;
    Role role = Role::Unknown;
    DiskState disk = DiskState::Unknown;
    std::optional<SyncProgress> sync;
    friend bool operator==(const DrbdPeer &, const DrbdPeer &) = default;
};

// Lines in a tool's output, from 1; 0 if unknown.
struct LineRange {
    int first = 0;
    int last = 0;
    friend bool operator==(const LineRange &, const LineRange &) = default;
};

// One volume of a resource, as reported by one machine.
struct DrbdResource {
    ResourceName name; // empty until `drbdadm sh-minor` reports it; /proc/drbd has only minors
    int volume = 0;
    int minor = -1;
    Role role = Role::Unknown;
    DiskState disk = DiskState::Unknown;
    std::optional<char> protocol; // A, B, C; none without a network configuration
    QString flags; // the positions r/s a p u d s of /proc/drbd, empty when not printed
    DrbdCounters counters;
    QList<DrbdPeer> peers; // exactly one in DRBD 8
    LineRange lines; // its position in /proc/drbd
    Bytes size; // 0 if not reported, as with /proc/drbd
    bool lacksQuorum = false; // DRBD 9's own quorum
    friend bool operator==(const DrbdResource &, const DrbdResource &) = default;
};

// Returns "r1", "r1/1" for an additional volume, or "drbd3" while the name is unknown. Unlike the
// minor, the name is the same on all nodes.
ResourceName nameOf(const DrbdResource &volume);
DrbdConnection connectionOf(const DrbdResource &volume); // the connection to the first peer

struct DrbdStatus {
    QString version; // "8.3.13"; empty when the header line is missing
    // True for DRBD 9, whose /proc/drbd lists no devices even if there are some.
    bool stub = false;
    QList<DrbdResource> resources;
    QList<DrbdResource> clients = {}; // the volumes that have no disk here, on purpose
    friend bool operator==(const DrbdStatus &, const DrbdStatus &) = default;
};

// Maps a minor number to its resource, from `drbdadm sh-resources` and `sh-minor`.
struct DrbdName {
    ResourceName name;
    int minor = -1;
    QString address; // the local address of the replication link; empty if not reported
    friend bool operator==(const DrbdName &, const DrbdName &) = default;
};
using DrbdNames = QList<DrbdName>;

constexpr auto drbdConnection = stateFromName<DrbdConnection>;
constexpr auto drbdRole = stateFromName<Role>;
constexpr auto drbdDisk = stateFromName<DiskState>;
bool isSyncing(DrbdConnection state); // SyncSource, SyncTarget and their paused states
bool isConnected(DrbdConnection state); // Connected and all later states
} // namespace Core
