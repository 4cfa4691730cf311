// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/virtualwatcher.h"

#include "core/incidents/incidentstore.h"

#include <sstream>

namespace Faults
{
using namespace Core;
using namespace std::chrono_literals;

namespace
{
// A poll is expensive, so it is skipped while this stays the same.
std::string stateDigest(FaultyCluster &cluster)
{
    const Lab::World &world = cluster.world();
    std::ostringstream digest;
    for (const Lab::Node &node : world.nodes) {
        digest << isReachable(world, node.id) << node.cman << node.rgmanager << node.view.totalVotes
               << node.fence.joined << node.fence.victims.size()
               << cluster.board().probeOutput(node.id);
        for (const Lab::Resource &resource : world.resources) {
            const Lab::DrbdSide &side = resource.side(node.id);
            digest << int(side.connection) << int(side.disk) << int(side.role);
        }
    }
    for (const Lab::Guest &guest : world.guests)
        digest << Lab::hostOf(guest);
    for (const Lab::Service &service : world.services)
        digest << int(service.state) << service.owner;
    return digest.str();
}
} // namespace

VirtualWatcher::VirtualWatcher(FaultyCluster &cluster)
    : m_cluster(cluster), m_snapshot(cluster.snapshot()),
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
    const std::string state = stateDigest(m_cluster);
    QList<Event> events;
    if (std::exchange(m_polledState, state) != state || m_cluster.now() - m_polledAt >= 30s) {
        m_polledAt = m_cluster.now();
        const SnapshotPtr before = std::exchange(m_snapshot, m_cluster.snapshot());
        events = diff(*before, *m_snapshot);
    }
    m_monitor.update(m_snapshot, events);
    return m_announcer.value().update(m_monitor.incidents().records(), m_cluster.clock().now());
}
} // namespace Faults
