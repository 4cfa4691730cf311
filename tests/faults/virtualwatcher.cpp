// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/virtualwatcher.h"

#include "core/incidents/incidentstore.h"

namespace Faults
{
using namespace Core;
using namespace std::chrono_literals;

VirtualWatcher::VirtualWatcher(FaultyCluster &cluster)
    : m_cluster(cluster), m_snapshot(cluster.watchedSnapshot()),
      m_monitor(
          m_snapshot, [&cluster] { return cluster.clock().now(); },
          [](const EvidenceRef &) { return std::optional(0ms); })
{
    if (!m_outbox.open())
        qFatal("The outbox cannot be opened");
    // The Article cluster has this risk whenever the guests of one resource are on both nodes.
    m_monitor.incidents().mergeAcceptances(
        {{.problem = QStringLiteral("failover.blocked:replication-link"),
          .state = VerdictState::Warning,
          .at = cluster.clock().now()}});
    m_announcer.emplace(QStringLiteral("lab"), m_outbox, cluster.clock().now());
}

QList<Watch::Alert> VirtualWatcher::tick()
{
    const std::string state = m_cluster.stateDigest();
    QList<Event> events;
    if (std::exchange(m_polledState, state) != state || m_cluster.now() - m_polledAt >= 30s) {
        m_polledAt = m_cluster.now();
        const SnapshotPtr before = std::exchange(m_snapshot, m_cluster.watchedSnapshot());
        events = diff(*before, *m_snapshot);
    }
    m_monitor.update(m_snapshot, events);
    return m_announcer.value().update(m_monitor.incidents().records(), m_cluster.clock().now());
}
} // namespace Faults
