// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/patch.h"
#include "core/monitor/clustermonitor.h"
#include "gui/base/clustersource.h"

// Sample snapshots of a two-node cluster with a quorum server. Each function returns one situation,
// which tests can modify further.
namespace SampleCluster
{
using namespace Core;

inline const ResourceName r1(QStringLiteral("r1"));

inline NodeName node(int id)
{
    return NodeName(QStringLiteral("node%1").arg(id));
}

// The time of the samples: 2013-10-22, 02:58:00 UTC.
inline QDateTime now()
{
    return QDateTime(QDate(2013, 10, 22), QTime(2, 58), Qt::UTC);
}

template <typename T> Observed<T> observedValue(const NodeName &by, const char *probe, T value)
{
    return {std::move(value), std::nullopt, {by, ProbeId(QString::fromLatin1(probe)), 0, 0}};
}

Machine machine(int id);
Machine quorumServer();
ClusterSnapshot healthy();
ClusterSnapshot resyncing(); // r1 from node1 to node2, 85 %
ClusterSnapshot silentNode2(); // unreachable since 02:57:12; node1 still lists it
ClusterSnapshot fencedNode2(); // node1 lost it, its BMC reports off, a guest failed over
ClusterSnapshot splitBrain(); // r1 StandAlone on both sides, both wrote
// r1 is split, as node1's kernel log proves; r2 was disconnected manually on node2.
ClusterSnapshot provenSplit();
ClusterSnapshot disagreeing(); // each node counts the other as lost; node2 without quorum
ClusterSnapshot unpolled(); // a newly opened profile, before the first poll
ClusterSnapshot counted(ClusterSnapshot snapshot); // a moment later: only counters changed
ClusterSnapshot unreachable(); // node2 was never reached
ClusterSnapshot named(ClusterSnapshot snapshot, const QString &name);

DrbdResource &drbd(ClusterSnapshot &snapshot, int node, int minor);

// A source that returns the snapshots supplied by the test.
class Source : public Gui::ClusterSource
{
public:
    explicit Source(ClusterSnapshot snapshot);
    SnapshotPtr snapshot() const override { return m_snapshot; }
    ClusterMonitor &monitor() override; // created on first use: it calls virtual functions
    const QList<IncidentRecord> &incidents() const override;
    ProbeResult evidence(const EvidenceRef &ref) const override;
    std::optional<std::chrono::milliseconds> age(const EvidenceRef &ref) const override;
    PathState path(const NodeName &machine) const override;
    QDateTime now() const override { return m_now; }

    void publish(ClusterSnapshot snapshot); // also emits the events from diff()
    void pass(std::chrono::milliseconds time) { m_now = m_now.addMSecs(time.count()); }

private:
    SnapshotPtr m_snapshot;
    QDateTime m_now = SampleCluster::now();
    std::unique_ptr<ClusterMonitor> m_monitor;
};
} // namespace SampleCluster
