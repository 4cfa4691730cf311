// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/discovery.h"

#include "core/setup/survey.h"

#include <algorithm>

namespace Core
{
namespace
{
// Each section of the output ends with a line that no tool prints, so truncation is detected.
constexpr auto sectionEndMarker = "\n--binome-end-of-answer--\n";
constexpr int maxConfigBytes = 1024 * 1024;
constexpr qsizetype mostPeerAddresses = 8;

// The sections that precede those of the stacks.
enum DiscoverySection : quint8 { OwnHostName, LabRoots, HostsFile, OwnAddresses, FirstOfStacks };

QByteArrayList splitDiscoveryOutput(const QByteArray &output)
{
    QByteArrayList answers;
    for (qsizetype from = 0, end = 0; (end = output.indexOf(sectionEndMarker, from)) >= 0;
         from = end + qsizetype(qstrlen(sectionEndMarker)))
        answers << output.sliced(from, end - from);
    return answers;
}

// The name of the only node that passes the test, or else an empty name.
template <typename Test> NodeName onlyNodeThat(const ClusterConfig &config, const Test &test)
{
    if (std::ranges::count_if(config.nodes, test) != 1)
        return {};
    return std::ranges::find_if(config.nodes, test)->name;
}

// A stopped cluster names no node. The host name and the addresses then decide, as they do when
// the cluster software starts.
NodeName findOwnNodeName(const DiscoveredNode &machine)
{
    const auto withName = [&machine](const QString &name) {
        const NodeName exact = onlyNodeThat(machine.configuration, [&](const ConfiguredNode &node) {
            return node.name.text() == name;
        });
        if (!exact.isEmpty())
            return exact;
        return onlyNodeThat(machine.configuration, [&](const ConfiguredNode &node) {
            return isSameHostName(node.name.text(), name);
        });
    };
    for (const QString &name : {machine.self.text(), machine.hostName}) {
        if (const NodeName found = withName(name); !found.isEmpty())
            return found;
    }
    return onlyNodeThat(machine.configuration, [&machine](const ConfiguredNode &node) {
        return machine.network.isOwn(node.address.isEmpty() ? node.name.text() : node.address);
    });
}

ProfileMachine withFirstNodeSettings(const ProfileMachine &first, const NodeName &name,
                                     const QString &address)
{
    ProfileMachine machine = first;
    machine.name = name;
    machine.rootPrefix.clear();
    machine.address = address;
    return machine;
}

} // namespace

Command discoveryCommand(const ProfileMachine &first)
{
    // A training cluster machine has its "/" in its home folder, next to those of the others.
    QByteArray script
        = "export LC_ALL=C PATH=\"$PATH:/usr/sbin:/sbin\"; R=" + quoted(first.rootPrefix)
        + "; L=; if test -z \"$R\" && test -n \"$BINOME_LAB_NODE\"; then R=$HOME; L=${HOME%/*}; fi";
    const QByteArray end = "; printf '" + QByteArray(sectionEndMarker).replace("\n", "\\n") + '\'';
    script += "; uname -n" + end + "; printf %s \"$L\"" + end
        + "; head -c 200000 \"$R/etc/hosts\" 2>/dev/null" + end + "; ip -o addr 2>/dev/null" + end;
    for (const Stack *stack : allStacks()) {
        QByteArrayList queries = stack->peerQueries();
        queries.first() = "{ " + queries.first() + "; } || exit";
        script += "; " + queries.join(end + "; ") + end;
    }
    Command command
        = scriptCommand(QString::fromUtf8(script), {}, first.elevation == Elevation::Sudo);
    command.outputCap = maxConfigBytes;
    return command;
}

Expected<DiscoveredNode> readDiscovery(const CommandOutput &output)
{
    const QByteArrayList answers = splitDiscoveryOutput(output.out);
    qsizetype next = FirstOfStacks;
    const Stack *found = nullptr;
    QByteArrayList stackOutputs;
    for (const Stack *stack : allStacks()) {
        const qsizetype count = stack->peerQueries().size();
        if (!found && !answers.value(next).trimmed().isEmpty()) {
            found = stack;
            stackOutputs = answers.mid(next, count);
        }
        next += count;
    }
    if (output.exitCode != 0 && output.err.contains("Permission denied"))
        return failure(ErrorKind::CommandFailed,
                       Message::tr("This user is not allowed to read the cluster configuration. "
                                   "Log in as root, or enable sudo."),
                       QString::fromUtf8(output.err));
    if (output.exitCode != 0 || answers.size() != next)
        return failure(ErrorKind::CommandFailed,
                       Message::tr("The machine did not return its configuration."),
                       QString::fromUtf8(output.err));
    DiscoveredNode machine;
    machine.hostName = QString::fromUtf8(answers.at(OwnHostName)).trimmed();
    if (!found || isDebianDefault(stackOutputs.first())) {
        machine.self = NodeName(machine.hostName);
        machine.isBare = true;
        return machine;
    }
    const Expected<Peers> peers = found->parsePeers(stackOutputs);
    if (!peers)
        return tl::unexpected(peers.error());
    static_cast<Peers &>(machine) = *peers;
    machine.network = NodeNetwork(answers.at(HostsFile), answers.at(OwnAddresses));
    machine.roots = QString::fromUtf8(answers.at(LabRoots));
    if (machine.configuration.nodes.isEmpty()) {
        machine.configuration.nodes.append({.name = NodeName(machine.hostName)});
        machine.notes << Message::tr(
            "The configuration lists no nodes, and the cluster is not "
            "running. Start it, then add it again to find the other node.");
    }
    machine.self = findOwnNodeName(machine);
    return machine;
}

QString likelyHostNameOf(const NodeName &peer, const DiscoveredNode &knowledge)
{
    const QString host = knowledge.hostName.section(u'.', 0, 0);
    const QString own = knowledge.self.text().section(u'.', 0, 0);
    const qsizetype at = own.indexOf(host, 0, Qt::CaseInsensitive);
    if (at < 0 || own.size() == host.size())
        return {};
    const QString prefix = own.first(at);
    const QString suffix = own.sliced(at + host.size());
    const QString name = peer.text().section(u'.', 0, 0);
    if (!name.startsWith(prefix) || !name.sliced(at).endsWith(suffix))
        return {};
    return name.sliced(at).chopped(suffix.size());
}

QStringList peerAddresses(const ConfiguredNode &peer, const ProfileMachine &first,
                          const DiscoveredNode &knowledge)
{
    const NodeNetwork &network = knowledge.network;
    QStringList hosts{knowledge.addresses.value(peer.name), peer.address, peer.name.text()};
    hosts << peer.otherAddresses << likelyHostNameOf(peer.name, knowledge);
    hosts.removeAll(QString());
    QStringList addresses;
    // The node's own table goes first, because this computer may not know the name.
    for (const QString &host : std::as_const(hosts))
        addresses << network.addressesOf(host) << host;
    addresses.removeDuplicates();
    // The subnet of the address that answered is known to be reachable.
    std::stable_partition(addresses.begin(), addresses.end(), [&](const QString &address) {
        return network.areOnOneSubnet(first.address, address);
    });
    return addresses.mid(0, mostPeerAddresses);
}

Discovery proposedDiscovery(const ProfileMachine &first, const DiscoveredNode &knowledge)
{
    Discovery found;
    found.isBare = knowledge.isBare;
    if (knowledge.isBare)
        found.profile.machines << withFirstNodeSettings(first, knowledge.self, first.address);
    found.profile.name = knowledge.configuration.name;
    for (const ConfiguredNode &node : knowledge.configuration.nodes) {
        const bool self = node.name == knowledge.self;
        found.profile.machines << withFirstNodeSettings(
            first, node.name, self ? first.address : peerAddresses(node, first, knowledge).first());
        found.profile.machines.last().bmc = knowledge.bmcs.value(node.name);
        if (self)
            found.profile.machines.last().rootPrefix = first.rootPrefix;
    }
    if (!knowledge.quorumServer.isEmpty()) {
        found.profile.machines << withFirstNodeSettings(first, NodeName(QStringLiteral("quorum")),
                                                        knowledge.quorumServer);
        found.profile.machines.last().kind = ProfileMachineKind::QuorumServer;
    }
    if (!knowledge.roots.isEmpty()) {
        for (ProfileMachine &machine : found.profile.machines)
            machine.rootPrefix = knowledge.roots + u'/' + machine.name.text();
    }
    found.notes = knowledge.notes;
    if (knowledge.self.isEmpty())
        found.notes << Message::tr("%1 has the host name %2, and matches no node of its cluster "
                                   "configuration. Check the address of each node.",
                                   {first.address, knowledge.hostName});
    return found;
}
} // namespace Core
