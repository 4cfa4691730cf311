// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncproblems.h"

#include "core/model/health/problem.h"

#include <algorithm>

namespace Core
{
namespace
{
const char *missingQdeviceVoteText(const QdeviceFlags &node)
{
    if (!node.registered)
        return QT_TRANSLATE_NOOP(
            "Core", "corosync-qdevice is not running on %1, so the node has no QDevice vote");
    if (!node.alive)
        return QT_TRANSLATE_NOOP(
            "Core", "corosync-qdevice is not responding on %1, so the node has no QDevice vote");
    return QT_TRANSLATE_NOOP("Core", "%1 does not get the vote of the quorum server");
}

// The number of losses common to all links to a node. These are caused by the node itself, for
// example by a restart.
quint32 sharedLossCount(const LinkStats &link, const CorosyncLinkStats &stats)
{
    std::optional<quint32> sharedLosses;
    for (const LinkStats &other : stats.links) {
        if (other.peer == link.peer && other.number != link.number)
            sharedLosses = std::min(sharedLosses.value_or(link.recentLosses.count),
                                    other.recentLosses.count);
    }
    return sharedLosses.value_or(0);
}
} // namespace

Problems missingVoteProblems(const CorosyncQuorum &quorum, const EvidenceRef &evidence)
{
    ProblemCollector problems{evidence};
    for (const CorosyncNode &node : quorum.nodes) {
        const QdeviceFlags nodeQdeviceFlags = node.qdevice.value_or(QdeviceFlags());
        const bool getsVote = nodeQdeviceFlags.registered && nodeQdeviceFlags.alive
            && nodeQdeviceFlags.votes && quorum.qdevice && quorum.qdevice->votes > 0;
        if (node.qdevice && !getsVote)
            problems.add(ProblemKind::NoThirdVote, node.name.text(),
                         message(missingQdeviceVoteText(nodeQdeviceFlags), {node.name.text()}));
    }
    return problems.all;
}

Problems downLinkProblems(const CorosyncLinks &links, const EvidenceRef &evidence)
{
    ProblemCollector problems{evidence};
    for (const CorosyncPeer &peer : links.peers) {
        for (const CorosyncLink &link : peer.links) {
            if (!link.enabled || link.connected)
                continue;
            problems.add(
                ProblemKind::LinkDown, QString::number(link.number),
                message(
                    link.to.isEmpty() ? QT_TRANSLATE_NOOP(
                        "Core",
                        "Cluster link %1 is down on %2. The cluster is using the remaining links")
                                      : QT_TRANSLATE_NOOP(
                                          "Core",
                                          "Cluster link %1 is down from %2 to %3. The "
                                          "cluster is using the remaining links"),
                    {QString::number(link.number), link.from, link.to}));
        }
    }
    return problems.all;
}

Problems lostLinkProblems(const CorosyncLinkStats &stats, const EvidenceRef &evidence)
{
    constexpr quint32 flappingThreshold = 3; // moving a cable causes one or two losses
    ProblemCollector problems{evidence};
    for (const LinkStats &link : stats.links) {
        const quint32 lost = link.recentLosses.count - sharedLossCount(link, stats);
        const std::chrono::milliseconds within(
            link.recentLosses.since.msecsTo(link.recentLosses.last));
        if (link.connected && lost >= flappingThreshold)
            problems.add(ProblemKind::LinkFlapping, QString::number(link.number),
                         Message::tr("Cluster link %1 is flapping: down %2 times in %3",
                                     {QString::number(link.number), qint64(lost), within}));
    }
    return problems.all;
}
} // namespace Core
