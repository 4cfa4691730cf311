// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/clustersnapshot.h"

#include <algorithm>

namespace Core
{
namespace
{
Observed<Uptime> withoutCounters(Observed<Uptime> uptime)
{
    uptime.value.reset();
    return uptime;
}

Observed<CorosyncLinkStats> withoutCounters(Observed<CorosyncLinkStats> stats)
{
    if (stats.value) {
        stats.value->at = {};
        for (LinkStats &link : stats.value->links)
            link.latency.reset();
    }
    return stats;
}

Observed<NetInterfaces> withoutCounters(Observed<NetInterfaces> interfaces)
{
    if (interfaces.value) {
        for (NetInterface &interface : *interfaces.value)
            interface.rxBytes = interface.txBytes = 0;
    }
    return interfaces;
}

Observed<DrbdStatus> withoutCounters(Observed<DrbdStatus> drbd)
{
    if (drbd.value) {
        for (DrbdResource &resource : drbd.value->resources) {
            const auto outOfSync = resource.counters.outOfSync;
            resource.counters = {};
            resource.counters.outOfSync = outOfSync;
        }
    }
    return drbd;
}

template <typename T> void takeIfOnlyCountersDiffer(Observed<T> &fact, const Observed<T> &other)
{
    if (fact != other && withoutCounters(fact) == withoutCounters(other))
        fact = other;
}

// Runs after every poll, and a machine is large, so only one of them is copied.
bool sameStates(const Machine &a, const Machine &b)
{
    if (a.uptime == b.uptime && a.corosyncLinkStats == b.corosyncLinkStats
        && a.interfaces == b.interfaces && a.drbd == b.drbd)
        return a == b;
    Machine updated = a;
    takeIfOnlyCountersDiffer(updated.uptime, b.uptime);
    takeIfOnlyCountersDiffer(updated.corosyncLinkStats, b.corosyncLinkStats);
    takeIfOnlyCountersDiffer(updated.interfaces, b.interfaces);
    takeIfOnlyCountersDiffer(updated.drbd, b.drbd);
    return updated == b;
}

// Keeps whether anything is left, because an amount of zero decides a copy's state.
void forgetProgress(DrbdResource &resource)
{
    const auto anyOrNone = [](Bytes amount) { return Bytes{amount.value > 0 ? 1 : 0}; };
    for (DrbdPeer &peer : resource.peers) {
        if (!peer.sync)
            continue;
        peer.sync = SyncProgress{.kind = peer.sync->kind,
                                 .left = anyOrNone(peer.sync->left),
                                 .stalled = peer.sync->stalled};
        if (resource.counters.outOfSync)
            resource.counters.outOfSync = anyOrNone(*resource.counters.outOfSync);
    }
}

ClusterSnapshot withoutProgress(ClusterSnapshot snapshot)
{
    for (Machine &machine : snapshot.machines) {
        for (double &share : machine.moves)
            share = 0;
        if (machine.drbd.value)
            std::ranges::for_each(machine.drbd.value->resources, forgetProgress);
    }
    return snapshot;
}
} // namespace

bool equalIgnoringCounters(const ClusterSnapshot &a, const ClusterSnapshot &b)
{
    return a.clusterName == b.clusterName && a.links == b.links
        && a.configuration == b.configuration && a.doubled == b.doubled
        && a.acceptedRisks == b.acceptedRisks && a.acceptedSettings == b.acceptedSettings
        && a.machines.keys() == b.machines.keys()
        && std::equal(a.machines.cbegin(), a.machines.cend(), b.machines.cbegin(), sameStates);
}

bool equalIgnoringProgress(const ClusterSnapshot &a, const ClusterSnapshot &b)
{
    return equalIgnoringCounters(withoutProgress(a), withoutProgress(b));
}

QList<NodeName> nodesOf(const ClusterSnapshot &snapshot)
{
    QList<NodeName> nodes;
    for (const Machine &machine : snapshot.machines) {
        if (machine.kind == MachineKind::Node)
            nodes << machine.name;
    }
    return nodes;
}

NodeName peerOf(const ClusterSnapshot &snapshot, const NodeName &node)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    if (nodes.size() != 2 || !nodes.contains(node))
        return {};
    return nodes.first() == node ? nodes.last() : nodes.first();
}
} // namespace Core
