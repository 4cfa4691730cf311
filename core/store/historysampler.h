// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/store/counterrate.h"
#include "core/store/historyseries.h"

#include <QHash>

#include <functional>

namespace Core
{
struct SentReplicas;

// Returns the time (UTC) at which the probe result for a fact arrived, or an invalid time if there
// is none.
using AnsweredAt = std::function<QDateTime(const EvidenceRef &evidence)>;

// Turns successive snapshots into per-second values: amounts unchanged, counters as rates since the
// previous result. An unreachable machine, a fact that could not be refreshed or a result that is
// seconds overdue leaves a gap. A resource without a known name is skipped for a few seconds, so
// that its series does not start under its minor number.
class HistorySampler
{
public:
    QList<SeriesValue> sample(const ClusterSnapshot &snapshot, const AnsweredAt &answeredAt,
                              const QDateTime &now);

private:
    struct Counter {
        CounterReading reading;
        std::optional<double> rate; // computed from the last two results; valid until the next one
    };
    struct NodeClock {
        // The timestamp in the node's latest new output. The same output may later be served from a
        // cache.
        QDateTime shown;
        QDateTime at; // when that output was first sampled
    };
    struct Sampling;
    bool isWaitingForDrbdNames(const Machine &machine, std::chrono::milliseconds at);
    void addResource(Sampling &to, const DrbdResource &resource);
    void addInterface(Sampling &to, const NetInterface &interface);
    void addReplicaAges(QList<SeriesValue> &values, const SentReplicas &sent, const QDateTime &now);
    void addRate(Sampling &to, Quantity quantity, const std::optional<quint64> &value, double unit,
                 quint64 wrap);

    QHash<SeriesKey, Counter> m_counters;
    QHash<NodeName, std::chrono::milliseconds> m_namelessSince;
    QHash<NodeName, NodeClock> m_nodeClocks;
};
} // namespace Core
