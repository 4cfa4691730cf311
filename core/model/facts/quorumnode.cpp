// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/quorumnode.h"

#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
namespace
{
bool hasProxmoxVeNode(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(snapshot.machines, [](const Machine &machine) {
        return machine.kind == MachineKind::Node && machine.providers.contains(u"proxmoxve");
    });
}

// Null if the observer does not list the quorum node as a member.
const CorosyncNode *quorumNodeSeenBy(const Machine &observer, const ClusterSnapshot &snapshot)
{
    const ConfiguredNode *third = quorumNodeOf(snapshot);
    if (!third || !observer.corosync.value)
        return nullptr;
    return firstWith(observer.corosync.value->nodes, &CorosyncNode::id, quint32(third->id));
}
} // namespace

const ConfiguredNode *quorumNodeOf(const ClusterSnapshot &snapshot)
{
    const std::optional<ClusterConfig> &config = snapshot.configuration;
    if (!config || config->nodes.size() != 3 || !hasProxmoxVeNode(snapshot))
        return nullptr;
    const QList<NodeName> pair = nodesOf(snapshot);
    const auto isThird = [&pair](const ConfiguredNode &node) { return !pair.contains(node.name); };
    if (pair.size() != 2 || std::ranges::count_if(config->nodes, isThird) != 1)
        return nullptr;
    return firstOf(config->nodes, isThird);
}

bool isQuorumNode(const NodeName &name, const ClusterSnapshot &snapshot)
{
    const ConfiguredNode *third = quorumNodeOf(snapshot);
    return third && third->name == name;
}

std::optional<int> quorumServerVotesOf(const Machine &node, const ClusterSnapshot &snapshot)
{
    if (!node.quorum.value)
        return std::nullopt;
    if (!quorumNodeOf(snapshot) || (snapshot.configuration && snapshot.configuration->quorumServer))
        return node.quorum.value->quorumDeviceVotes;
    const CorosyncNode *member = quorumNodeSeenBy(node, snapshot);
    return member ? int(member->votes.value_or(0)) : 0;
}

int pairMemberCountOf(const Machine &node, const ClusterSnapshot &snapshot)
{
    if (!node.quorum.value)
        return 0;
    return node.quorum.value->memberCount - (quorumNodeSeenBy(node, snapshot) ? 1 : 0);
}

Message quorumNodeAdvice(const ClusterSnapshot &snapshot)
{
    if (nodesOf(snapshot).size() != 3 || !hasProxmoxVeNode(snapshot))
        return {};
    return Message::tr(
        "the profile lists three nodes. If one of them only provides a vote, set its “kind” to "
        "“quorumServer” in the profile's file, then reopen the cluster");
}

QString otherNodesText(const NodeName &node, const ClusterSnapshot &snapshot)
{
    QStringList names;
    for (const NodeName &other : nodesOf(snapshot)) {
        if (other != node)
            names << other.text();
    }
    return names.join(u" / ");
}
} // namespace Core
