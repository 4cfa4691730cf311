// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/newsystem.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/nodehold.h"

#include <algorithm>

namespace Core
{
bool hasNewSystem(const Machine &node, const ClusterSnapshot &snapshot)
{
    const Machine &peer = machineOf(snapshot, peerOf(snapshot, node.name));
    const ClusterConfig *shared = freshFact(peer, peer.configuration);
    if (!isMachineReachable(node) || node.providers.isEmpty() || !shared
        || shared->nodes.size() < 2)
        return false;
    // Debian's corosync package starts a cluster of one node.
    if (const ClusterConfig *own = freshFact(node, node.configuration))
        return own->nodes.size() < 2;
    if (const std::optional<Error> &error = node.configuration.error)
        return error->detail.contains(u"No such file") && !loginLacksRights(node);
    const QString stack = QStringLiteral("corosync");
    return peer.providers.contains(stack) && !node.providers.contains(stack);
}

bool isReplacedNode(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const auto holdsNewSystem = [](const PacemakerBan &ban) {
        return ban.id.startsWith(holdIdPrefix(NodeHold::NewSystem));
    };
    return hasNewSystem(machineOf(snapshot, node), snapshot)
        || std::ranges::any_of(bindingBansOn(node, snapshot), holdsNewSystem);
}

bool hasUntrustedHostKey(const Machine &node)
{
    return node.contact.state == ContactState::Refused && node.contact.error
        && node.contact.error->kind == ErrorKind::HostKeyChanged;
}
} // namespace Core
