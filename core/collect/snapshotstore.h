// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/clock.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/patch.h"
#include "core/model/health/snapshotdiff.h"
#include "core/provider/provider.h"

#include <QHash>
#include <QObject>

#include <functional>

namespace Core
{
// The time of a probe's last result. The ages shown on screen are computed from it once a second.
struct LastSeen {
    QDateTime at; // arrival time by the workstation's clock, UTC
    std::chrono::milliseconds duration{0}; // run time of the probe on the machine
    std::chrono::milliseconds period{0}; // the polling interval
    bool overdue = false; // more than 1 s past its timeout, so its facts are stale
};

// Measurements of the connection to a machine. Not part of the snapshot, since they change with
// every reply.
struct PathState {
    std::optional<std::chrono::microseconds> roundTrip; // smoothed, request to answer
    std::optional<std::chrono::milliseconds> clockOffset; // machine's clock minus ours
    QDateTime lastByte; // UTC
};

// Holds the current snapshot, the last output of each probe as evidence, and the time of each
// observation. Main thread.
class SnapshotStore : public QObject
{
    Q_OBJECT
public:
    explicit SnapshotStore(const Clock &clock, QObject *parent = nullptr);

    SnapshotPtr current() const { return m_current; } // never null
    // The last output of a probe (redacted), for quoting; empty if the probe has never returned a
    // result.
    ProbeResult evidence(const NodeName &machine, const ProbeId &probe) const;
    std::optional<LastSeen> lastSeen(const NodeName &machine, const ProbeId &probe) const;
    // The current age of a fact, or nullopt if it was never observed.
    std::optional<std::chrono::milliseconds> age(const EvidenceRef &evidence) const;
    AgeOf ages() const; // age() as a function object; the store must outlive it
    // Copies of the ages and the evidence as they are now, which any thread can read.
    using EvidenceOf = std::function<ProbeResult(const EvidenceRef &)>;
    AgeOf frozenAges() const;
    EvidenceOf frozenEvidence() const;
    PathState path(const NodeName &machine) const;

    // Initializes the store with the profile's machines and no facts. `lastKnown` is the cluster
    // type until a node reports it.
    void reset(const QString &clusterName, const QList<Machine> &machines,
               const ClusterKind *lastKnown = nullptr);
    void apply(const QList<Patch> &patches); // publishes only when a fact changed
    void setEvidence(const ProbeResult &result, const LastSeen &seen);
    // Updates the last-seen record for an unchanged or late result, and keeps the evidence.
    void updateLastSeen(const NodeName &machine, const ProbeId &probe, const LastSeen &seen);
    void setPath(const NodeName &machine, const PathState &path);

signals:
    void published(const Core::SnapshotPtr &snapshot, const QList<Core::Event> &events);

private:
    const Clock &m_clock;
    SnapshotPtr m_current;
    QHash<std::pair<NodeName, ProbeId>, ProbeResult> m_evidence;
    QHash<std::pair<NodeName, ProbeId>, LastSeen> m_seen;
    QHash<NodeName, PathState> m_paths;
};
} // namespace Core
