// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/links.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/quorumnode.h"

#include <QHash>

#include <algorithm>

namespace Core
{
namespace
{
// The interface that has one of the addresses, with its state as the kernel reports it.
LinkEnd linkEndWithAddress(const Machine &machine, const QStringList &addresses)
{
    LinkEnd end;
    end.address = addresses.value(0);
    // Constant, because a loop over a temporary list would copy its elements.
    const NetInterfaces interfaces = machine.interfaces.value.value_or(NetInterfaces());
    for (const NetInterface &interface : interfaces) {
        for (const QString &address : addresses) {
            if (!interface.addresses.contains(address))
                continue;
            end.address = address;
            end.interface = interface.name;
            end.carrier = interface.carrier;
            end.speedMbit = interface.speedMbit;
        }
    }
    return end;
}

template <typename T> Observed<LinkEnd> observedLinkEnd(LinkEnd end, const Observed<T> &source)
{
    return {std::move(end), source.error, source.evidence};
}

// A link end is up if the node's cluster tools list the peer as a member.
Observed<LinkEnd> clusterEnd(const Machine &machine, const NodeName &peer)
{
    LinkEnd end = linkEndWithAddress(machine, clusterAddresses(machine));
    const Members members = machine.members.value.value_or(Members());
    for (const Member &member : members) {
        if (member.name == peer)
            end.up = member.state == MemberState::Member;
    }
    return observedLinkEnd(std::move(end), machine.members);
}

Link clusterLink(const Machine &a, const Machine &b)
{
    Link link{LinkKind::ClusterNetwork, a.name, b.name, {}, {}};
    link.ends.insert(a.name, clusterEnd(a, b.name));
    link.ends.insert(b.name, clusterEnd(b, a.name));
    return link;
}

using Addresses = QHash<int, QString>; // the local address of the replication link, by minor

Addresses replicationAddresses(const Machine &machine)
{
    Addresses addresses;
    const DrbdNames names = machine.drbdNames.value.value_or(DrbdNames());
    for (const DrbdName &name : names)
        addresses.insert(name.minor, name.address);
    return addresses;
}

Observed<LinkEnd> replicationEnd(const Machine &machine, const QString &address,
                                 const DrbdResource &resource)
{
    LinkEnd end
        = linkEndWithAddress(machine, address.isEmpty() ? QStringList() : QStringList(address));
    if (const DrbdConnection connectionState = connectionOf(resource);
        connectionState != DrbdConnection::Unknown)
        end.up = isConnected(connectionState);
    return observedLinkEnd(std::move(end), machine.drbd);
}

// Uses hash lookups: a cluster can have a thousand resources, and this runs for every probe result.
QList<Link> replicationLinks(const ClusterSnapshot &snapshot)
{
    QList<Link> links;
    QHash<ResourceName, qsizetype> known;
    for (const Machine &machine : snapshot.machines) {
        const NodeName peer = peerOf(snapshot, machine.name);
        if (peer.isEmpty() || !machine.drbd.value)
            continue;
        const Addresses addresses = replicationAddresses(machine);
        for (const DrbdResource &resource : machine.drbd.value->resources) {
            const ResourceName name = resource.name.isEmpty() ? nameOf(resource) : resource.name;
            const qsizetype at = known.value(name, links.size());
            if (at == links.size()) {
                const auto [a, b] = std::minmax(machine.name, peer);
                links.append(Link{LinkKind::Replication, a, b, name, {}});
                known.insert(name, at);
            }
            links[at].ends.insert(
                machine.name, replicationEnd(machine, addresses.value(resource.minor), resource));
        }
    }
    return links;
}

// From each observer to the BMC of `machine`.
QList<Link> ipmiLinks(const Machine &machine)
{
    QList<Link> links;
    for (auto view = machine.bmc.cbegin(); view != machine.bmc.cend(); ++view) {
        LinkEnd end;
        if (view->value || view->error)
            end.up = !view->error.has_value();
        const NodeName *from = std::get_if<NodeName>(&view.key());
        Link link{LinkKind::Ipmi, from ? *from : NodeName(), machine.name, {}, {}};
        link.ends.insert(view.key(), Observed<LinkEnd>{end, view->error, view->evidence});
        links << link;
    }
    return links;
}

// The state depends on whether the node gets the vote, not on a session or a round trip.
Link quorumServerLink(const Machine &node, const NodeName &server, const ClusterSnapshot &snapshot)
{
    LinkEnd end;
    const bool session = !node.iscsiSessions.value.value_or(IscsiSessions()).isEmpty();
    if (session)
        end.address = node.iscsiSessions.value->first().portal;
    end.up = countsQuorumDisk(node, snapshot);
    const bool disk = !snapshot.configuration
        || (!snapshot.configuration->quorumServer && !quorumNodeOf(snapshot));
    Link link{disk ? LinkKind::Iscsi : LinkKind::ThirdVote, node.name, server, {}, {}};
    link.ends.insert(node.name, observedLinkEnd(std::move(end), node.quorum));
    return link;
}
} // namespace

QStringList clusterAddresses(const Machine &machine)
{
    const CorosyncLinks links = machine.corosyncLinks.value.value_or(CorosyncLinks());
    if (!links.peers.isEmpty() && !links.peers.first().links.isEmpty())
        return {links.peers.first().links.first().from};
    return machine.quorum.value ? machine.quorum.value->nodeAddresses : QStringList();
}

QList<Link> linksOf(const ClusterSnapshot &snapshot)
{
    QList<Link> links;
    const QList<NodeName> nodes = nodesOf(snapshot);
    if (nodes.size() == 2)
        links << clusterLink(machineOf(snapshot, nodes[0]), machineOf(snapshot, nodes[1]));
    links << replicationLinks(snapshot);
    for (const Machine &machine : snapshot.machines)
        links << ipmiLinks(machine);
    const bool hasVote = expectsQuorumServer(snapshot);
    for (const Machine &server : snapshot.machines) {
        if (server.kind != MachineKind::QuorumServer)
            continue;
        for (const NodeName &node : nodes) {
            const Machine &machine = machineOf(snapshot, node);
            if (hasVote || machine.iscsiSessions.value)
                links << quorumServerLink(machine, server.name, snapshot);
        }
    }
    return links;
}
} // namespace Core
