// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "drbdoptions.h"
#include "eventqueue.h"
#include "syncrun.h"
#include "volumegroup.h"

#include <array>
#include <cstdint>
#include <set>
#include <string>

namespace Lab
{

// The values are in the kernel's order, which its rules rely on. The kernel has no separate
// Unconfigured state.
enum class Connection {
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
    VerifyS,
    VerifyT,
    PausedSyncS,
    PausedSyncT
};
enum class Role { Unknown, Primary, Secondary };
enum class Disk {
    Diskless,
    Attaching,
    Failed,
    Negotiating,
    Inconsistent,
    Outdated,
    DUnknown,
    Consistent,
    UpToDate
};

const char *word(Connection connection);
const char *word(Role role);
const char *word(Disk disk);

// The counters of /proc/drbd. They are in KiB, except al and bm (writes) and pe, ua and ap
// (requests in flight).
struct DrbdCounters {
    std::uint64_t ns = 0, nr = 0, dw = 0, dr = 0, al = 0, bm = 0;
    int lo = 0, pe = 0, ua = 0, ap = 0;
};

// DRBD's generation UUIDs. At the next handshake they alone decide which side is behind, and
// whether the copies have diverged.
struct Generations {
    std::uint64_t current = 0;
    std::uint64_t bitmap = 0;
    std::array<std::uint64_t, 2> history{}; // newest first

    friend bool operator==(const Generations &, const Generations &) = default;
};

// The state of the backing disk. A broken disk returns errors; a blank one has no metadata yet.
enum class Backing { Good, Broken, Blank };

// One node's view and data of one resource.
struct DrbdSide {
    Connection connection = Connection::Connected;
    Role role = Role::Primary;
    Disk disk = Disk::UpToDate;
    Disk metaDisk = Disk::UpToDate; // the state in the detached disk's metadata
    Role peerRole = Role::Primary;
    Disk peerDisk = Disk::UpToDate;
    DrbdCounters counters;
    std::uint64_t outOfSyncKiB = 0;
    SyncRun sync;
    Generations generations;
    DrbdOptions running; // the kernel's options; the files may have changed since
    Backing backing = Backing::Good;
    int diskKiBps = 300 * 1024; // throughput of the backing disk
    bool crashedPrimary = false;
    bool discardMyData = false;
    bool userPaused = false;
    bool afterPaused = false; // paused while another resource resyncs
    bool suspended = false; // I/O is frozen until the peer is known to be fenced
    bool degraded = false; // had no peer when its machine went down
    std::uint64_t verifiedKiB = 0; // where an aborted verification resumes
    Time connectedSince{0};
    VolumeGroup group; // the content of this disk
    std::set<std::string> active; // volumes that are mapped on this node and hold the device open
    std::set<std::string> mounted; // active volumes that a file system on this node holds open
    Time heldUntil{0}; // another process holds the device open until then
};

struct Resource {
    std::string name;
    int minor = 1;
    int port = 7788;
    std::string backingDisk;
    std::string volumeGroup; // empty until one is created
    bool inStorageConfig = true;
    std::uint64_t sizeKiB = 0;
    std::uint64_t workingSetKiB = 2 * 1024 * 1024;
    std::array<DrbdSide, 2> sides; // by node id - 1
    std::array<DrbdOptions, 2> files; // the options in each node's /etc/drbd.d

    // Internal metadata follow the data: 36 KiB, and a bit of bitmap for each 4 KiB.
    std::uint64_t backingKiB() const { return sizeKiB + 36 + (sizeKiB / 131072 + 1) * 4; }
    DrbdSide &side(int node) { return sides.at(static_cast<std::size_t>(node - 1)); }
    const DrbdSide &side(int node) const { return sides.at(static_cast<std::size_t>(node - 1)); }
    DrbdOptions &file(int node) { return files.at(static_cast<std::size_t>(node - 1)); }
    const DrbdOptions &file(int node) const { return files.at(static_cast<std::size_t>(node - 1)); }
};

bool connected(Connection connection);
bool resyncing(Connection connection);
bool paused(Connection connection);
bool verifying(Connection connection);
bool isSyncProgressing(const DrbdSide &side); // a resync or verification that makes progress
// Whether the connection is being taken down or has just been lost.
bool isConnectionClosing(Connection connection);

} // namespace Lab
