// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/drbdcopies.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/newsystem.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/divergence.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/health/lastwriter.h"
#include "core/model/health/newercopy.h"
#include "core/model/health/policyoutcome.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
struct DrbdCopy {
    NodeName node;
    std::optional<DrbdResource> last; // as last reported, however long ago
    bool isFresh = false;
    bool isMissing = false;
    bool isBanned = false;
    bool runsGuest = false; // or may run one

    DiskState disk() const { return isFresh ? last->disk : DiskState::DUnknown; }
    DiskState peerDisk() const { return isFresh ? last->peers.value(0).disk : DiskState::DUnknown; }
    DrbdConnection connection() const
    {
        return isFresh ? connectionOf(*last) : DrbdConnection::Unknown;
    }
    bool isLinked() const { return isConnected(connection()); }
    bool isPrimary() const { return isFresh && last->role == Role::Primary; }
    bool wasSeenWritingAlone() const
    {
        return last && last->role == Role::Primary && !isConnected(connectionOf(*last))
            && last->counters.outOfSync.value_or(Bytes()).value > 0;
    }
    bool hasChanged() const { return isFresh && last->counters.outOfSync != Bytes(); }
};

DrbdCopy drbdCopyOn(const NodeName &node, const ReplicationView &view, const ResourceUse &use,
                    const ClusterSnapshot &snapshot)
{
    DrbdCopy copy{.node = node, .isBanned = isBannedByFenceHandler(view.name, node, snapshot)};
    if (view.sides.contains(node))
        copy.last = view.sides.value(node);
    copy.isFresh = copy.last && freshFact(snapshot, node, &Machine::drbd);
    copy.isMissing = copy.isFresh ? isDiskLost(copy.disk()) : isReplacedNode(node, snapshot);
    const std::optional<QList<int>> running = runningGuestsOn(machineOf(snapshot, node), use);
    copy.runsGuest = copy.isPrimary() && (!running || !running->isEmpty());
    return copy;
}

OwnWrites ownWritesWhileLinked(const DrbdCopy &copy, const DrbdCopy &other,
                               const CopyComparison &comparison)
{
    const DiskState disk = copy.isFresh ? copy.disk() : other.peerDisk();
    const DiskState otherDisk = other.isFresh ? other.disk() : copy.peerDisk();
    if (comparison.isNewerOn(copy.node) || comparison.order == CopyOrder::Diverged)
        return OwnWrites::Certain;
    if (comparison.isOlderOn(copy.node) && !copy.runsGuest && !other.runsGuest)
        return OwnWrites::None;
    return disk == DiskState::UpToDate && otherDisk != DiskState::UpToDate ? OwnWrites::Certain
                                                                           : OwnWrites::None;
}

OwnWrites ownWritesOf(const DrbdCopy &copy, const DrbdCopy &other, const CopyComparison &comparison)
{
    if (copy.isLinked() || other.isLinked()) {
        // Only one side may have noticed the disconnection yet.
        if (!copy.isFresh || !other.isFresh || copy.isLinked() == other.isLinked())
            return ownWritesWhileLinked(copy, other, comparison);
    }
    if (comparison.order == CopyOrder::Same || comparison.isOlderOn(copy.node))
        return OwnWrites::None;
    if (comparison.isNewerOn(copy.node))
        return OwnWrites::Certain;
    if (!copy.isFresh || copy.isMissing)
        return comparison.order == CopyOrder::Diverged || copy.wasSeenWritingAlone()
            ? OwnWrites::Certain
            : OwnWrites::Possible;
    if (copy.disk() < DiskState::Consistent || (!copy.hasChanged() && !copy.runsGuest))
        return OwnWrites::None;
    // A Primary that has crashed marks blocks that it may never have written.
    return copy.isPrimary() || comparison.order == CopyOrder::Diverged ? OwnWrites::Certain
                                                                       : OwnWrites::Possible;
}

NodeName servingNode(const DrbdCopy &copy, const DrbdCopy &other)
{
    if (copy.isBanned)
        return {};
    if (copy.disk() == DiskState::UpToDate)
        return copy.node;
    return copy.isLinked() && copy.peerDisk() == DiskState::UpToDate ? other.node : NodeName();
}

// The other side may be promoted for the guests before the two connect.
bool doesPolicyDiscard(const QList<SplitPolicy> &policies, const PolicySide &side,
                       const DrbdCopy &other, Role otherRole)
{
    const PolicySide opponent{other.node, otherRole, true};
    return std::ranges::any_of(policies, [&](const SplitPolicy &policy) {
        return !optionThatDiscards(policy, side, opponent).isEmpty();
    });
}

Reconnection reconnectionOf(const DrbdCopy &copy, const DrbdCopy &other,
                            const CopyComparison &comparison, const QList<SplitPolicy> &policies)
{
    // DRBD connects a diskless Secondary without comparing its data. The handler's constraint
    // allows its promotion, and the guest then starts on the other node's copy.
    if (copy.isMissing)
        return copy.isFresh && other.isBanned && !other.isLinked() ? Reconnection::Erases
                                                                   : Reconnection::Keeps;
    // Without writes on the other side, there is no split brain for a policy to resolve.
    const bool otherCannotWrite = other.isBanned || other.isMissing
        || other.disk() == DiskState::Inconsistent
        || (comparison.isOlderOn(other.node) && other.disk() != DiskState::UpToDate);
    if (otherCannotWrite || copy.isLinked() || other.connection() == DrbdConnection::StandAlone)
        return Reconnection::Keeps;
    const Role role = copy.isPrimary() ? Role::Primary : Role::Secondary;
    const Role otherRole = other.isPrimary() ? Role::Primary : Role::Secondary;
    if (!comparison.isOlderOn(other.node)
        && doesPolicyDiscard(policies, {copy.node, role, true}, other, otherRole))
        return Reconnection::Erases;
    return other.isFresh
            && doesPolicyDiscard(policies, {copy.node, Role::Secondary, true}, other, Role::Primary)
        ? Reconnection::ErasesAfterRestart
        : Reconnection::Keeps;
}

NodeCopy nodeCopyOf(const DrbdCopy &copy, const DrbdCopy &other, const ReplicationView &view,
                    const ClusterSnapshot &snapshot)
{
    NodeCopy result{.node = copy.node,
                    .ownWrites = ownWritesOf(copy, other, view.copies),
                    .isMissing = copy.isMissing,
                    .isReadable = copy.isFresh && !copy.isMissing,
                    .isIncomplete = copy.disk() == DiskState::Inconsistent,
                    .servedBy = servingNode(copy, other)};
    // On Proxmox VE 3 only the init script promotes a node, and it ends before the node joins.
    result.awaitsPromotion = copy.isFresh && !copy.isPrimary() && kindOf(snapshot).hasFenceDomain()
        && reportsQuorum(machineOf(snapshot, copy.node));
    // That script does not wait long for a peer that was already disconnected.
    if (!copy.isFresh && !other.isFresh && kindOf(snapshot).hasFenceDomain() && copy.last
        && copy.last->disk == DiskState::UpToDate && !isConnected(connectionOf(*copy.last)))
        result.servedBy = copy.node;
    if (copy.isFresh && hasReplacedDiskOfLoneWriter(copy.node, view, snapshot))
        return {.node = copy.node,
                .isMissing = true,
                .reconnection = other.connection() == DrbdConnection::StandAlone
                    ? Reconnection::HidesLossOnRequest
                    : Reconnection::HidesLoss};
    if (result.ownWrites == OwnWrites::None)
        return result;
    if (copy.last && !copy.isMissing && !isConnected(connectionOf(*copy.last))
        && copy.last->counters.outOfSync != Bytes())
        result.amount = copy.last->counters.outOfSync;
    const ResourceName resource(view.name.text().section(u'/', 0, 0));
    result.reconnection
        = reconnectionOf(copy, other, view.copies, knownPolicies(snapshot, resource));
    return result;
}
} // namespace

QList<VolumeCopies> drbdCopiesOf(const ClusterSnapshot &snapshot)
{
    const QList<Apart> disconnected = disconnectedResources(snapshot);
    QList<VolumeCopies> all;
    for (const ReplicationView &view : replicationOf(snapshot)) {
        const QList<NodeName> nodes = nodesWithCopies(view, snapshot);
        if (nodes.size() < 2)
            continue;
        const ResourceUse use = resourceUseOf(snapshot, view.name, view.minor);
        const DrbdCopy first = drbdCopyOn(nodes[0], view, use, snapshot);
        const DrbdCopy second = drbdCopyOn(nodes[1], view, use, snapshot);
        const Apart *apart = firstWith(disconnected, &Apart::volume, view.name);
        all.append({.volume = view.name.text(),
                    .guests = use.guests,
                    .areGuestsKnown = use.guestsKnown,
                    .copies = {nodeCopyOf(first, second, view, snapshot),
                               nodeCopyOf(second, first, view, snapshot)},
                    .since = apart ? apart->since : lastContactOfLostDisk(view, snapshot),
                    .evidence = view.evidence});
    }
    return all;
}

QList<AwaitedCopy> awaitedUnreadCopiesOf(const GuestView &guest, const QList<VolumeCopies> &copies,
                                         const ClusterSnapshot &snapshot)
{
    QList<AwaitedCopy> awaited;
    if (!guest.hosts.isEmpty())
        return awaited;
    for (const NodeFact<DrbdConfig> &files : reportsOfFact(snapshot, &Machine::drbdConfig)) {
        const NodeName node = files.machine.name;
        const NodeName peer = peerOf(snapshot, node);
        const DrbdStatus *status = freshFact(files.machine, files.machine.drbd);
        if (!status || peer.isEmpty() || isMachineReachable(machineOf(snapshot, peer)))
            continue;
        for (const DrbdResourceConfig &resource : files.reported.resources) {
            const DrbdHost *host = firstWith(resource.hosts, &DrbdHost::node, node);
            if (!host || firstWith(status->resources, &DrbdResource::name, resource.name)
                || !resourceUseOf(snapshot, resource.name, host->minor).guests.contains(guest.id))
                continue;
            const VolumeCopies unknown{
                .volume = resource.name.text(),
                .guests = {guest.id},
                .copies = {NodeCopy{node},
                           NodeCopy{.node = peer, .isMissing = isReplacedNode(peer, snapshot)}},
                .evidence = {files.machine.drbd.evidence}};
            const VolumeCopies *known = firstWith(copies, &VolumeCopies::volume, unknown.volume);
            if (!known || known->on(peer).ownWrites != OwnWrites::None)
                awaited.append({known ? *known : unknown, peer});
        }
    }
    return awaited;
}
} // namespace Core
