// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/membership.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/quorumnode.h"

#include <algorithm>

namespace Core
{
namespace
{
// The tool ran to completion and reported a failure. A timeout, a lost connection or missing rights
// prove nothing.
template <typename T> bool reportedFailure(const Machine &node, const Observed<T> &fact)
{
    return isMachineReachable(node) && fact.error && fact.error->kind == ErrorKind::CommandFailed
        && !loginLacksRights(node);
}
} // namespace

std::optional<bool> countsQuorumDisk(const Machine &node, const ClusterSnapshot &snapshot)
{
    if (!node.quorum.value)
        return std::nullopt;
    const std::optional<int> ownDiskVotes = quorumServerVotesOf(node, snapshot);
    if (!ownDiskVotes || *ownDiskVotes > 0 || node.corosync.value) // a QDevice has no master
        return ownDiskVotes.value_or(0) > 0;
    const bool another = std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::quorum), [](const NodeFact<QuorumState> &report) {
            return report.reported.quorumDeviceVotes.value_or(0) > 0;
        });
    return another ? std::optional(true) : std::nullopt;
}

bool loginLacksRights(const Machine &node)
{
    const auto isDenied = [](const std::optional<Error> &error) {
        return error && error->detail.contains(QStringLiteral("Permission denied"));
    };
    return isDenied(node.quorum.error) || isDenied(node.pveHa.error);
}

bool isOutsideCluster(const Machine &node)
{
    const QuorumState *quorum = freshFact(node, node.quorum);
    return quorum ? quorum->membership == MemberState::NotInCluster
                  : reportedFailure(node, node.quorum);
}

bool isOutsideFenceDomain(const Machine &node)
{
    const QuorumState *quorum = freshFact(node, node.quorum);
    if (!quorum || !quorum->quorate)
        return false;
    const FenceDomain *domain = freshFact(node, node.fenceDomain);
    return domain ? !domain->members.contains(quorum->nodeId)
                  : reportedFailure(node, node.fenceDomain);
}

bool isWithoutHaManager(const Machine &node, const ClusterSnapshot &snapshot)
{
    const HaStatus *ha = freshFact(node, node.ha);
    const bool needsHaManager
        = snapshot.configuration && !snapshot.configuration->haGuests.isEmpty();
    return needsHaManager && ha && !ha->managerResponds;
}

bool isDroppedByPeer(const Machine &node, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::members), [&node](const NodeFact<Members> &other) {
            const Member *reported = firstWith(other.reported, &Member::name, node.name);
            return other.machine.name != node.name && reported
                && reported->state != MemberState::Member;
        });
}

bool hasRedundantLink(const Machine &node)
{
    const CorosyncLinks *links = freshFact(node, node.corosyncLinks);
    return links && std::ranges::any_of(links->peers, [](const CorosyncPeer &peer) {
               return std::ranges::count(peer.links, true, &CorosyncLink::connected) > 1;
           });
}

bool isLost(const Machine &node, const ClusterSnapshot &snapshot)
{
    return isOutsideCluster(node) || (!isMachineReachable(node) && isDroppedByPeer(node, snapshot));
}

bool isAnyQuorate(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(snapshot.machines, [](const Machine &machine) {
        return machine.kind == MachineKind::Node && machine.quorum.known()
            && machine.quorum.value->quorate;
    });
}

bool isListedAsMember(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::members), [&node](const NodeFact<Members> &list) {
            const Member *member = firstWith(list.reported, &Member::name, node);
            return member && member->state == MemberState::Member;
        });
}

bool isFencingPending(const ClusterSnapshot &snapshot)
{
    const auto isPending
        = [](const FenceEvent &event) { return event.outcome == FenceOutcome::Pending; };
    return std::any_of(
        snapshot.machines.cbegin(), snapshot.machines.cend(), [&](const Machine &machine) {
            const QList<FenceEvent> events
                = machine.pacemaker.value ? machine.pacemaker.value->fencing : QList<FenceEvent>();
            return (machine.fenceDomain.value && machine.fenceDomain.value->victimCount > 0)
                || std::any_of(events.cbegin(), events.cend(), isPending);
        });
}

bool reportsQuorum(const Machine &node)
{
    const QuorumState *quorum = freshFact(node, node.quorum);
    return quorum && quorum->quorate;
}

bool haveAllNodesJoined(const ClusterSnapshot &snapshot)
{
    const qsizetype nodes = nodesOf(snapshot).size();
    return std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::quorum), [&](const NodeFact<QuorumState> &node) {
            return node.reported.quorate && pairMemberCountOf(node.machine, snapshot) >= nodes;
        });
}

qsizetype reachableNodeCount(const ClusterSnapshot &snapshot)
{
    return std::ranges::count_if(snapshot.machines, [](const Machine &machine) {
        return machine.kind == MachineKind::Node && isMachineReachable(machine);
    });
}

bool expectsQuorumServer(const ClusterSnapshot &snapshot)
{
    const std::optional<ClusterConfig> &config = snapshot.configuration;
    return config && (config->quorumDisk || config->quorumServer || quorumNodeOf(snapshot));
}

bool areNodesSeparated(const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    return !nodes.isEmpty() && std::ranges::all_of(nodes, [&snapshot](const NodeName &name) {
        const Machine &node = machineOf(snapshot, name);
        return isMachineReachable(node) && isDroppedByPeer(node, snapshot);
    });
}

qsizetype countNodesByServerVote(const ClusterSnapshot &snapshot, bool counted)
{
    return std::ranges::count_if(reportsOfFact(snapshot, &Machine::quorum),
                                 [&](const NodeFact<QuorumState> &node) {
                                     return countsQuorumDisk(node.machine, snapshot) == counted;
                                 });
}

QList<PacemakerBan> bindingBansOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    QList<PacemakerBan> bans;
    for (const NodeFact<PacemakerStatus> &status : reportsOfFact(snapshot, &Machine::pacemaker)) {
        if (status.machine.name == node || status.reported.quorate == true)
            bans << status.reported.bans;
    }
    bans.removeIf([&node](const PacemakerBan &ban) { return ban.node != node; });
    return bans;
}
} // namespace Core
