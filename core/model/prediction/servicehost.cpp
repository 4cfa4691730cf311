// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/servicehost.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"

#include <algorithm>

namespace Core
{
namespace
{
bool isNameOrLinkOf(const NodeName &node, const QString &server, const ClusterSnapshot &snapshot)
{
    const ConfiguredNode *configured = snapshot.configuration
        ? firstWith(snapshot.configuration->nodes, &ConfiguredNode::name, node)
        : nullptr;
    return server.section(u'.', 0, 0) == node.text() || server == node.text()
        || (configured
            && (configured->address == server || configured->otherAddresses.contains(server)));
}

bool hasInterfaceWith(const QString &address, const Machine &node)
{
    return node.interfaces.value
        && std::ranges::any_of(*node.interfaces.value, [&address](const NetInterface &link) {
               return link.addresses.contains(address);
           });
}

int runningGuestWith(const QString &address, const Machine &node)
{
    if (!node.guestStorage.value || !node.running.value)
        return 0;
    const QMap<int, GuestSettings> &guests = node.guestStorage.value->settings;
    for (auto guest = guests.cbegin(); guest != guests.cend(); ++guest) {
        const bool isNamed = !guest->name.isEmpty()
            && guest->name.text().compare(address, Qt::CaseInsensitive) == 0;
        if ((isNamed || guest->addresses.contains(address))
            && node.running.value->ids.contains(guest.key()))
            return guest.key();
    }
    return 0;
}
} // namespace

bool isLoopbackServer(const QString &server)
{
    return server.startsWith(u"127.") || server == u"::1" || server == u"localhost";
}

Message ServiceHost::text() const
{
    return guest > 0 ? Message::tr("guest %1 on %2", {QString::number(guest), node.text()})
                     : message("%1", {node.text()});
}

std::optional<ServiceHost> hostOfServer(const QString &server, const ClusterSnapshot &snapshot)
{
    if (server.isEmpty() || isLoopbackServer(server))
        return std::nullopt;
    QList<ServiceHost> hosts;
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        if (isNameOrLinkOf(name, server, snapshot))
            return ServiceHost{name};
        if (const int guest = runningGuestWith(server, node); guest > 0)
            hosts.prepend({.node = name, .guest = guest});
        else if (hasInterfaceWith(server, node))
            hosts << ServiceHost{.node = name, .mayMove = true};
    }
    // An address that both nodes have, as on a local bridge, belongs to neither.
    if (hosts.isEmpty() || (hosts.size() > 1 && hosts.first().mayMove))
        return std::nullopt;
    return hosts.first();
}

std::optional<ServiceHost> hostOfQuorumServer(const ClusterSnapshot &snapshot)
{
    if (!snapshot.configuration)
        return std::nullopt;
    const std::optional<QuorumServer> &server = snapshot.configuration->quorumServer;
    if (server)
        return hostOfServer(server->host, snapshot);
    // Only the profile names the server of a quorum disk.
    for (const Machine &machine : snapshot.machines) {
        if (machine.kind == MachineKind::QuorumServer)
            return hostOfServer(machine.address, snapshot);
    }
    return std::nullopt;
}
} // namespace Core
