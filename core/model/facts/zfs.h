// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/statewords.h"

#include <QDateTime>
#include <QList>
#include <QMap>
#include <QStringList>

#include <optional>

namespace Core
{
// The space that datasets can use, which excludes parity and counts reservations as used.
struct ZfsSpace {
    Bytes used;
    Bytes available;
    friend bool operator==(const ZfsSpace &, const ZfsSpace &) = default;
};

// A pool that is imported on the queried node.
struct ZfsPool {
    QString name;
    QString health; // as ZFS reports it: "ONLINE", "DEGRADED", "SUSPENDED"
    std::optional<ZfsSpace> space = {}; // unset if the pool cannot be queried in this state
    friend bool operator==(const ZfsPool &, const ZfsPool &) = default;
};
using ZfsPools = QList<ZfsPool>;

// A disk of a pool, including its log, cache and spare disks.
struct ZfsDisk {
    QString name;
    QString state; // as ZFS reports it: "ONLINE", "FAULTED"; "AVAIL" for a spare
    qint64 readErrors = 0; // ZFS rounds a count above 1023
    qint64 writeErrors = 0;
    qint64 checksumErrors = 0;
    bool isCacheOrSpare = false; // the pool stays ONLINE without it

    bool hasErrors() const { return readErrors > 0 || writeErrors > 0 || checksumErrors > 0; }
    bool works() const { return state == u"ONLINE" || state == u"AVAIL" || state == u"INUSE"; }
    friend bool operator==(const ZfsDisk &, const ZfsDisk &) = default;
};

// ZFS keeps only the latest scan. Other means paused, cancelled or not reported.
enum class ZfsScan : quint8 { Other, Scrubbing, Scrubbed, Resilvering, Resilvered };
template <>
inline constexpr auto enumWords<ZfsScan> = std::array{"", "scrubbing", "scrubbed", "resilvering",
                                                      "resilvered"};

// One pool of `zpool status -v`.
struct ZfsPoolReport {
    QString name;
    QList<ZfsDisk> disks = {};
    ZfsScan scan = ZfsScan::Other;
    QDateTime scannedAt = {}; // the end of a finished scan; invalid if unknown
    std::optional<int> scanPercent = {}; // the progress of a running scan
    bool hasDataErrors = false; // permanent errors, which no redundancy could repair
    QList<int> damagedGuests = {}; // ascending
    QStringList unbootableDisks
        = {}; // members of the root pool without a registered boot partition
    friend bool operator==(const ZfsPoolReport &, const ZfsPoolReport &) = default;
};
using ZfsPoolReports = QList<ZfsPoolReport>;

// The replication snapshots of a guest on the queried node.
struct ZfsReplica {
    int guest = 0;
    // The snapshot time of the disk with the oldest data, in UTC by the source node's clock.
    QDateTime takenAt;
    friend bool operator==(const ZfsReplica &, const ZfsReplica &) = default;
};
using ZfsReplicas = QList<ZfsReplica>;

struct ReplicationSnapshot {
    QDateTime takenAt; // the start of its run, by the clock of the node that sent it
    quint64 guid = 0; // the same on both nodes
    std::optional<Bytes> writtenSince = {}; // to this node's copy of the volume
    friend bool operator==(const ReplicationSnapshot &, const ReplicationSnapshot &) = default;
};
using ReplicationSnapshots = QList<ReplicationSnapshot>; // the newest first

// A node's relation to a guest while its volumes were listed.
enum class VolumeRole : quint8 {
    Replica, // the guest is on another node
    Owner, // has the guest, and ran its job last
    Migrated, // has the guest, and got the job's state from the previous node
    Unsynced, // has the guest, and no record of a successful run
    Moving, // the guest was arriving or leaving
};
template <>
inline constexpr auto enumWords<VolumeRole> = std::array{"replica", "owner", "migrated", "unsynced",
                                                         "moving"};

// A read-only copy of a guest's volume, with the writes that a failover had left behind.
struct ZfsSavedCopy {
    QString dataset; // "rpool/data/binome-saved/1767225600-vm-100-disk-0"
    QString volume; // the dataset that it was copied from
    int guest = 0;
    QDateTime takenAt; // by the node's clock; in release 1.1, the time of the last replication
    Bytes size;
    friend bool operator==(const ZfsSavedCopy &, const ZfsSavedCopy &) = default;
};

// The guest volumes on the ZFS storages of the queried node.
struct ZfsVolumes {
    QDateTime listedAt = {}; // the start of the listing, by the node's clock
    QDateTime observedAt = {}; // the same moment by the workstation's clock; invalid if unknown
    QStringList storages = {}; // the datasets whose volumes were listed: "rpool/data"
    QStringList unavailableStorages = {}; // their pool is not imported, or some pool is suspended
    QMap<QString, ReplicationSnapshots> volumes = {}; // by dataset: "rpool/data/vm-100-disk-0"
    QMap<int, VolumeRole> roles = {}; // by guest; omits Replica
    QList<ZfsSavedCopy> savedCopies = {};
    QStringList savedVolumes = {}; // the datasets that have not changed since a saved copy
    // Only in a predicted snapshot: the plan replicates these guests, which outdates their volumes.
    QList<int> plannedGuests = {};
    friend bool operator==(const ZfsVolumes &, const ZfsVolumes &) = default;
};
} // namespace Core
