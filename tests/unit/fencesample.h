// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/plan/plan.h"
#include "core/stack/stacks.h"

// Two members that share one resource and can fence each other through their BMCs.
namespace FenceSample
{
using namespace Core;
using namespace Qt::StringLiterals;

inline const NodeName node1(u"node1"_s);
inline const NodeName node2(u"node2"_s);

inline ClusterConfig configuration(const QString &action)
{
    ClusterConfig conf;
    for (const NodeName &name : {node1, node2}) {
        ConfiguredNode node;
        node.name = name;
        node.methods = {{u"ipmi"_s, {{u"ipmi-"_s + name.text(), {}}}}};
        conf.nodes << node;
        FenceDevice device;
        device.name = u"ipmi-"_s + name.text();
        device.action = action;
        conf.fenceDevices << device;
    }
    return conf;
}

inline DrbdResource resource(DiskState here, DiskState there, DrbdConnection connection)
{
    DrbdResource side;
    side.name = ResourceName(u"r1"_s);
    side.minor = 1;
    side.role = Role::Primary;
    side.disk = here;
    DrbdPeer peer;
    peer.connection = connection;
    peer.role = Role::Primary;
    peer.disk = there;
    side.peers = {peer};
    return side;
}

inline Machine node(const NodeName &name)
{
    Machine machine;
    machine.name = name;
    machine.contact.state = ContactState::Connected;
    QuorumState quorum;
    quorum.quorate = true;
    quorum.totalVotes = 3;
    quorum.quorum = 2;
    quorum.nodeVotes = 1;
    machine.quorum.value = quorum;
    machine.members.value
        = Members{{node1, 1, MemberState::Member, 4, {}}, {node2, 2, MemberState::Member, 8, {}}};
    machine.fenceDomain.value = FenceDomain();
    machine.configuration.value = configuration({});
    DrbdStatus drbd;
    drbd.resources
        = {resource(DiskState::UpToDate, DiskState::UpToDate, DrbdConnection::Connected)};
    machine.drbd.value = drbd;
    machine.drbdNames.value = DrbdNames{{ResourceName(u"r1"_s), 1, {}}};
    return machine;
}

inline ClusterSnapshot healthy()
{
    ClusterSnapshot snapshot = withDetectedStack({});
    snapshot.machines = {{node1, node(node1)}, {node2, node(node2)}};
    BmcState on;
    on.power = PowerState::On;
    for (Machine &machine : snapshot.machines)
        machine.bmc.insert(Workstation(), {on, std::nullopt, {}});
    return snapshot;
}

inline Verb verb(VerbKind kind)
{
    Verb verb;
    verb.kind = kind;
    verb.node = node2;
    return verb;
}

inline bool has(const ActionPlan &plan, const QString &id, Severity severity = Severity::Blocker)
{
    return std::any_of(plan.findings.cbegin(), plan.findings.cend(), [&](const Finding &finding) {
        return finding.id == id && finding.severity == severity;
    });
}

inline void part(ClusterSnapshot &snapshot, DiskState on1, DiskState on2, DrbdConnection connection)
{
    snapshot.machines[node1].drbd.value->resources = {resource(on1, on2, connection)};
    snapshot.machines[node2].drbd.value->resources = {resource(on2, on1, connection)};
}
} // namespace FenceSample
