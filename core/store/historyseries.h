// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/statewords.h"

#include <QDateTime>
#include <QList>

#include <QHashFunctions>

#include <array>
#include <tuple>

namespace Core
{
// The quantities that are stored over time. Rates are in bytes per second unless noted.
enum class Quantity : quint8 {
    OutOfSync, // bytes, as this side counts them
    ResyncRate, // over about 18 s, as DRBD prints it
    ResyncAverage, // since the resync began
    ResyncWanted, // the target of DRBD's rate controller
    NetworkSent,
    NetworkReceived,
    DiskWritten,
    DiskRead,
    Pending, // requests sent to the peer and not answered
    Unacknowledged, // requests received and not yet answered
    ActivityLogWrites, // per second
    InterfaceReceived, // traffic on a node's network interface
    InterfaceSent,
    ReplicaAge, // in seconds; the subject is a guest, and the node has its replica
    OldestReplicaAge, // the maximum over all enabled jobs to the node
    TransferTime, // of a guest's last replication to the node, in seconds
    LongestTransferTime, // the maximum over all jobs to the node
    ResilverProgress, // in percent; the subject is a pool
};
// These names are stored in files; never change them.
template <>
inline constexpr auto enumWords<Quantity> = std::array{"out-of-sync",
                                                       "resync-rate",
                                                       "resync-average",
                                                       "resync-wanted",
                                                       "network-sent",
                                                       "network-received",
                                                       "disk-written",
                                                       "disk-read",
                                                       "pending",
                                                       "unacknowledged",
                                                       "activity-log-writes",
                                                       "interface-received",
                                                       "interface-sent",
                                                       "replica-age",
                                                       "oldest-replica-age",
                                                       "transfer-time",
                                                       "longest-transfer-time",
                                                       "resilver-progress"};
static_assert(enumWords<Quantity>.size() == size_t(Quantity::ResilverProgress) + 1);

// Identifies one series that `node` reports for a resource ("r0", or "drbd3" while its name is
// unknown) or an interface ("eth0").
struct SeriesKey {
    NodeName node;
    QString subject;
    Quantity quantity = Quantity::OutOfSync;
    friend bool operator==(const SeriesKey &, const SeriesKey &) = default;
    friend bool operator<(const SeriesKey &a, const SeriesKey &b)
    {
        return std::tie(a.node, a.subject, a.quantity) < std::tie(b.node, b.subject, b.quantity);
    }
};
size_t qHash(const SeriesKey &key, size_t seed = 0);

struct SeriesValue {
    SeriesKey key;
    double value = 0;
    friend bool operator==(const SeriesValue &, const SeriesValue &) = default;
};

// Time is divided into slots of a tier's step, counted from the Unix epoch; a chunk of slots is one
// row of the file. Steps and retention: 1 s for three hours, 10 s for 30 hours, 1 min for eight
// days, 10 min for three months.
struct HistoryTier {
    qint64 step; // in seconds
    qint64 kept; // retention in seconds
};
inline constexpr std::array historyTiers{HistoryTier{1, 3 * 3600}, HistoryTier{10, 30 * 3600},
                                         HistoryTier{60, 8 * 86'400},
                                         HistoryTier{600, 92 * 86'400}};
inline constexpr int slotsPerChunk = 360;

// One slot, or several merged ones. Values have 24 bits of precision (64 KiB at 1 TiB).
struct HistoryPoint {
    qint64 at = 0; // start of the slot, in seconds since the epoch
    float minimum = 0;
    float mean = 0;
    float maximum = 0;
    friend bool operator==(const HistoryPoint &, const HistoryPoint &) = default;
};
struct HistoryQuery {
    QList<SeriesKey> series;
    qint64 from = 0; // seconds since the epoch
    qint64 to = 0;
    int points = 1000; // maximum per series
};
struct HistoryCurve {
    SeriesKey key;
    // Sorted by time. Points more than one step apart have a gap between them.
    QList<HistoryPoint> points;
};
struct HistoryResult {
    qint64 step = 1; // seconds between points
    QList<HistoryCurve> curves; // one per requested series; empty if it has no data
};

// The tier that serves a query, and how many of its slots form one point.
struct TierChoice {
    int tier = 0;
    int merged = 1;
};
TierChoice tierFor(const HistoryQuery &query, qint64 now);
} // namespace Core
