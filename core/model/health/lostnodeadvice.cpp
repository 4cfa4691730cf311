// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/lostnodeadvice.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/newsystem.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/nodedeparture.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
bool hasLostDisk(const Machine &node)
{
    const DrbdStatus *drbd = freshFact(node, node.drbd);
    return drbd && std::ranges::any_of(drbd->resources, isDiskLost, &DrbdResource::disk);
}
} // namespace

Message hintForLostNode(const Machine &node, const ClusterSnapshot &snapshot)
{
    const QList<Argument> name{node.name.text()};
    if (hasNewSystem(node, snapshot))
        return Message::tr("%1 has a new system, without this cluster's configuration", name);
    if (hasUntrustedHostKey(node))
        return Message::tr("The host key of %1 is not trusted. It may have been reinstalled", name);
    return isMachineReachable(node)
        ? Message::tr("Check the cluster links and the cluster log of %1", name)
        : Message::tr("Check the power and the network of %1", name);
}

// Without a cluster on the peer, nothing shows that the node is running.
Message hintForUnreachableNode(const Machine &node, const Machine &peer,
                               const ClusterSnapshot &snapshot)
{
    return isOutsideCluster(peer)
        ? hintForLostNode(node, snapshot)
        : Message::tr("Check the network and the SSH service of %1", {node.name.text()});
}

Remedy remedyForLostNode(const Machine &node, const Machine &peer, const ClusterSnapshot &snapshot)
{
    const bool canRestore = kindOf(snapshot).canRestoreNodes() && reportsQuorum(peer)
        && nodesOf(snapshot).size() == 2;
    // No restoration of this node can end with two copies, so it only has to come back.
    if (canRestore && hasLostDisk(peer) && !hasNewSystem(node, snapshot)) {
        if (isMachineReachable(node))
            return kindOf(snapshot).hasFenceDomain() ? VerbKind::EndMaintenance
                                                     : VerbKind::JoinCluster;
    } else if (canRestore) {
        return VerbKind::RestoreNode;
    }
    return isConfirmedOff(node, snapshot) ? VerbKind::PowerOn : Remedy();
}
} // namespace Core
