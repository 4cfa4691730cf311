// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/missedactivation.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
std::optional<int> missedVersion(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const ClusterConfig *file = freshFact(snapshot, node, &Machine::configuration);
    const QuorumState *peer = freshFact(snapshot, peerOf(snapshot, node), &Machine::quorum);
    if (!file || !file->version || !peer || !isOutsideCluster(machineOf(snapshot, node))
        || qint64(*file->version) >= peer->configVersion)
        return std::nullopt;
    return peer->configVersion;
}

bool isHalfJoined(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const NodeName peer = peerOf(snapshot, node);
    const QuorumState *quorum = freshFact(snapshot, node, &Machine::quorum);
    const Members *ownList = freshFact(snapshot, node, &Machine::members);
    const Members *peerList = freshFact(snapshot, peer, &Machine::members);
    if (!kindOf(snapshot).hasFenceDomain() || !quorum || quorum->memberCount != 1 || !ownList
        || !peerList)
        return false;
    const Member *self = firstWith(*ownList, &Member::name, node);
    const Member *ignored = firstWith(*ownList, &Member::name, peer);
    const Member *counted = firstWith(*peerList, &Member::name, node);
    if (!self || !ignored || !counted)
        return false;
    // The incarnations rule out a split or a reboot that the peer has not noticed yet.
    return ignored->state != MemberState::Member && ignored->incarnation == 0
        && counted->state == MemberState::Member && counted->incarnation >= self->incarnation;
}

Message halfJoinedAdvice(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return Message::tr(
        "%2 counts %1, but %1 counts only itself, as happens after a missed activation. Restart "
        "its cluster services with “Join the cluster” in its menu, or with “binomectl node CLUSTER "
        "join %1”",
        {node.text(), peerOf(snapshot, node).text()});
}

QString corosyncRejoinCommand(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const ConfigurationFiles &files = kindOf(snapshot).files();
    const Machine &peer = machineOf(snapshot, peerOf(snapshot, node));
    const bool isProxmoxVe = files.committed != files.local;
    QStringList units{QStringLiteral("corosync")};
    if (snapshot.configuration && snapshot.configuration->quorumServer)
        units << QStringLiteral("corosync-qdevice");
    if (!isProxmoxVe)
        units << QStringLiteral("pacemaker");
    return QStringLiteral("scp %1:%2 %2 && systemctl start %3")
        .arg(peer.name.text(), files.local, units.join(u' '));
}
} // namespace Core
