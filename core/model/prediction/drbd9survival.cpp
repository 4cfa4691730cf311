// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/drbd9survival.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/prediction/clusterkind.h"

#include <QVersionNumber>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// DRBD may call the other node by another name. It is then the first peer.
QList<DrbdPeer> thirdPeersOf(const DrbdResource &side, const NodeName &otherNode)
{
    QList<DrbdPeer> peers = side.peers;
    const qsizetype removed
        = peers.removeIf([&otherNode](const DrbdPeer &peer) { return peer.node == otherNode; });
    return removed > 0 ? peers : peers.mid(1);
}

bool hasDrbdVote(const DrbdPeer &peer, const DrbdResourceConfig &resource)
{
    for (const auto &[key, setting] : resource.settings.asKeyValueRange()) {
        if (key.startsWith(u"on %1/"_s.arg(peer.node.text())) && key.endsWith(u"/tiebreaker")
            && setting.value == u"no")
            return peer.disk == DiskState::UpToDate;
    }
    return isConnected(peer.connection);
}

// Interface addresses are not compared: a highly available controller has a floating one.
bool isOwnAddress(const QString &address, const Machine &node)
{
    const DrbdNames links = node.drbdNames.value.value_or(DrbdNames());
    const QString host = address.count(u':') == 1 ? address.section(u':', 0, 0) : address;
    return host == node.address || host.section(u'.', 0, 0) == node.name.text()
        || firstWith(links, &DrbdName::address, host)
        || node.quorum.value.value_or(QuorumState()).nodeAddresses.contains(host);
}
} // namespace

std::optional<GuestFate> drbdQuorumObstacle(const Machine &node, const DrbdResource &side,
                                            const ClusterSnapshot &snapshot)
{
    if (!node.drbd.value || !node.drbd.value->version.startsWith(u'9'))
        return std::nullopt;
    const QList<Argument> names{side.name.text(), node.name.text()};
    const DrbdConfig *files = freshFact(node, node.drbdConfig);
    const DrbdResourceConfig *resource = files ? resourceNamed(*files, side.name) : nullptr;
    if (!resource)
        return recoveryResult(
            Fate::Unknown,
            QT_TRANSLATE_NOOP("Core", "%2 has not reported the DRBD quorum setting of %1"), names,
            {});
    const DrbdSetting *quorum = settingOf(*resource, u"options/quorum"_s);
    if (!quorum)
        return std::nullopt;
    const qsizetype voters = side.peers.size() + 1;
    qsizetype needed = quorum->value.toInt(); // 0 for "off"
    if (quorum->value == u"majority")
        needed = voters / 2 + 1;
    else if (quorum->value == u"all")
        needed = voters;
    const qsizetype left = 1
        + std::ranges::count_if(thirdPeersOf(side, peerOf(snapshot, node.name)),
                                [resource](const DrbdPeer &peer) {
                                    return hasDrbdVote(peer, *resource);
                                });
    // A tiebreaker preserves quorum, but cannot restore it.
    if (left >= needed && !side.lacksQuorum)
        return std::nullopt;
    return recoveryResult(Fate::StaysDown,
                          QT_TRANSLATE_NOOP("Core", "%1 loses its DRBD quorum on %2"), names,
                          {node.drbdConfig.evidence});
}

bool readsOnlyFrom(const NodeName &otherNode, const DrbdResource &side)
{
    const auto hasCurrentData = [](const QList<DrbdPeer> &peers) {
        return firstWith(peers, &DrbdPeer::disk, DiskState::UpToDate) != nullptr;
    };
    return side.disk != DiskState::UpToDate && hasCurrentData(side.peers)
        && !hasCurrentData(thirdPeersOf(side, otherNode));
}

std::optional<GuestFate> effectOfDrbdPeerLoss(const QList<ResourceName> &resources,
                                              const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, node);
    const DrbdStatus *status = freshFact(machine, machine.drbd);
    if (!status)
        return std::nullopt;
    const NodeName lost = peerOf(snapshot, node);
    for (const DrbdResource &side : status->clients) {
        if (resources.contains(nameOf(side))
            && std::ranges::count(thirdPeersOf(side, lost), DiskState::UpToDate, &DrbdPeer::disk)
                == 0)
            return recoveryResult(Fate::StaysDown,
                                  QT_TRANSLATE_NOOP("Core", "the only copy of %1 is on %2"),
                                  {side.name.text(), lost.text()}, {machine.drbd.evidence});
    }
    for (const DrbdResource &side : status->resources) {
        if (!resources.contains(nameOf(side)))
            continue;
        if (std::optional<GuestFate> obstacle = drbdQuorumObstacle(machine, side, snapshot))
            return obstacle;
    }
    return std::nullopt;
}

std::optional<GuestFate> linstorControllerObstacle(const Storage &storage, const NodeName &to,
                                                   const ClusterSnapshot &snapshot)
{
    const Machine &lost = machineOf(snapshot, peerOf(snapshot, to));
    const auto isOnLostNode = [&](const QString &address) { return isOwnAddress(address, lost); };
    if (storage.controllers.isEmpty() || !std::ranges::all_of(storage.controllers, isOnLostNode))
        return std::nullopt;
    const NodeStorage *installed = freshFact(snapshot, to, &Machine::nodeStorage);
    const QVersionNumber plugin
        = QVersionNumber::fromString(installed ? installed->linstorPlugin : QString());
    if (plugin >= QVersionNumber(8, 3))
        return std::nullopt;
    return recoveryResult(plugin.isNull() ? Fate::Unknown : Fate::StaysDown,
                          QT_TRANSLATE_NOOP("Core",
                                            "the only LINSTOR controller is on %1, and before "
                                            "linstor-proxmox 8.3 no guest starts without it"),
                          {lost.name.text()}, {});
}
} // namespace Core
