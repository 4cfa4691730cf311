// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/lastwriter.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/pacemakerguests.h"
#include "core/model/health/drbdfencing.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// A Primary writes alone only after its handler has fenced or banned the peer.
bool isExcludedByHandler(const NodeName &peer, const ReplicationView &view,
                         const ClusterSnapshot &snapshot)
{
    // A Primary that has lost the race of the handlers is demoted, and stays suspended.
    const DrbdResource side = view.sides.value(peer);
    if (side.role == Role::Secondary && side.flags.startsWith(u's'))
        return false;
    switch (peerFencingOf(view.name, snapshot)) {
    case PeerFencing::None:
        break;
    case PeerFencing::Constraint:
        return isReportedByPacemaker(machineOf(snapshot, peer))
            && !isBannedByFenceHandler(view.name, peer, snapshot);
    case PeerFencing::OtherHandler:
        return true;
    }
    return false;
}

// No cluster manager promotes a node while its peer is the only Primary.
bool wasSecondaryOfPrimary(const DrbdResource &peerSide, const DrbdLog &peerLog)
{
    const QList<DrbdLogEntry> entries
        = logEntriesForResource(peerSide.name, peerSide.minor, peerLog);
    const auto hasRole = [](const DrbdLogEntry &entry) { return entry.peer != Role::Unknown; };
    const auto last = std::find_if(entries.crbegin(), entries.crend(), hasRole);
    return peerSide.role == Role::Primary && last != entries.crend()
        && last->peer == Role::Secondary;
}

// The node last reported being connected, and this console lost it when its peer did.
bool wasSeenToFailConnected(const Machine &node, const ReplicationView &view, const Apart &apart)
{
    // DRBD notices a dead peer within 11 s, and the clocks differ.
    constexpr qint64 toleranceSeconds = 30;
    const auto side = view.sides.constFind(node.name);
    return side != view.sides.cend() && connectionOf(*side) == DrbdConnection::Connected
        && node.contact.since
        && std::abs(node.contact.since->secsTo(apart.since)) <= toleranceSeconds;
}

// How long the node stayed in the cluster after DRBD had lost it, by the peer's clock. A dead node
// is dropped after the token and the consensus timeouts.
struct Departure {
    std::chrono::milliseconds afterDisconnection;
    std::chrono::milliseconds detection;
};

std::optional<Departure> departureOf(const NodeName &node, const NodeName &peer,
                                     const QDateTime &disconnection,
                                     const ClusterSnapshot &snapshot)
{
    const FenceDomain *domain = freshFact(snapshot, peer, &Machine::fenceDomain);
    const Members *members = freshFact(snapshot, peer, &Machine::members);
    const Member *member = members ? firstWith(*members, &Member::name, node) : nullptr;
    if (!domain || !member || !domain->lastDeparture || domain->lastDeparture->nodeId != member->id
        || !snapshot.configuration)
        return std::nullopt;
    const ClusterConfig &config = *snapshot.configuration;
    return Departure{.afterDisconnection
                     = std::chrono::milliseconds(disconnection.msecsTo(domain->lastDeparture->at)),
                     .detection = domain->lastDeparture->wasRequested
                         ? 0ms
                         : config.totemToken.value_or(10s) + config.totemConsensus.value_or(2s)
                             + 2s};
}

bool leftClusterWithConnection(const NodeName &node, const NodeName &peer, const Apart &apart,
                               const ClusterSnapshot &snapshot)
{
    // A node that has left is fenced or shut down within this time.
    constexpr auto longestFence = 60s;
    const std::optional<Departure> left = departureOf(node, peer, apart.since, snapshot);
    return left && apart.sinceBy == peer && left->afterDisconnection <= left->detection
        && left->afterDisconnection >= -longestFence;
}
} // namespace

bool hasWrittenNothingAlone(const NodeName &node, const ReplicationView &view, const Apart &apart,
                            const ClusterSnapshot &snapshot)
{
    const NodeName peer = peerOf(snapshot, node);
    if (isExcludedByHandler(peer, view, snapshot))
        return true;
    const DrbdLog *log = freshFact(snapshot, peer, &Machine::drbdLog);
    if (log && wasSecondaryOfPrimary(view.sides.value(peer), *log))
        return true;
    const Machine &machine = machineOf(snapshot, node);
    if (!apart.since.isValid() || freshFact(machine, machine.drbd))
        return false;
    // A report of the disconnection proves that the node outlived it.
    if (view.sides.contains(node) && !isConnected(connectionOf(view.sides.value(node))))
        return false;
    return wasSeenToFailConnected(machine, view, apart)
        || leftClusterWithConnection(node, peer, apart, snapshot);
}

bool hasReplacedDiskOfLoneWriter(const NodeName &node, const ReplicationView &view,
                                 const ClusterSnapshot &snapshot)
{
    const NodeName peer = peerOf(snapshot, node);
    const DrbdResource side = view.sides.value(peer);
    const DrbdLog *log = freshFact(snapshot, peer, &Machine::drbdLog);
    if (!log || view.sides.value(node).disk != DiskState::Inconsistent
        || isConnected(connectionOf(side)) || isExcludedByHandler(peer, view, snapshot))
        return false;
    const QList<DrbdLogEntry> entries = logEntriesForResource(side.name, side.minor, *log);
    const auto last = std::find_if(entries.crbegin(), entries.crend(), [](const auto &entry) {
        return entry.text.contains(u"pdsk( ") && !entry.text.contains(u"pdsk( DUnknown");
    });
    if (last == entries.crend() || last->peer != Role::Primary
        || !last->text.contains(u"pdsk( UpToDate -> DUnknown"))
        return false;
    const std::optional<Departure> left = departureOf(node, peer, last->at, snapshot);
    return left && left->afterDisconnection > left->detection;
}

QDateTime lastContactOfLostDisk(const ReplicationView &view, const ClusterSnapshot &snapshot)
{
    const DrbdLog *log = freshFact(snapshot, view.copies.older, &Machine::drbdLog);
    if (!log || !isDiskLost(view.sides.value(view.copies.newer).disk))
        return {};
    const DrbdResource side = view.sides.value(view.copies.older);
    QDateTime last;
    // The node was Primary when it began to write alone. Later connections found it without a disk.
    for (const DrbdLogEntry &entry : logEntriesForResource(side.name, side.minor, *log)) {
        if (entry.peer == Role::Primary && entry.text.contains(u"pdsk( UpToDate"))
            last = entry.at;
    }
    return last;
}
} // namespace Core
