// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/newercopy.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/newsystem.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/health/lastwriter.h"

#include <array>

namespace Core
{
namespace
{
// One node's copy, as that node last reported it.
struct ComparedCopy {
    NodeName node;
    DrbdResource state;
    bool isFresh = false;
    bool wasPrimary = false;
    bool isBanned = false;
    bool hasLaterGeneration = false;
    bool isReplaced = false;

    bool isUpToDate() const { return state.disk == DiskState::UpToDate; }
    bool isLost() const { return isFresh && isDiskLost(state.disk); }
    bool isLinked() const { return isConnected(connectionOf(state)); }
    bool isSuspended() const { return state.flags.startsWith(u's'); }
    bool canWrite() const { return state.role == Role::Primary && !isSuspended(); }
    qint64 outOfSync() const { return state.counters.outOfSync.value_or(Bytes()).value; }
    bool isUnchanged() const { return !canWrite() && outOfSync() == 0; }
    bool hasFencedPeer() const { return state.peers.value(0).disk == DiskState::Outdated; }
};

// A detached disk keeps its metadata for as long as it can be read.
const DrbdGeneration *generationOn(const NodeName &node, const ReplicationView &view,
                                   const ClusterSnapshot &snapshot)
{
    const DrbdGenerations *known = freshFact(snapshot, node, &Machine::drbdGenerations);
    const DrbdResource volume = view.sides.isEmpty() ? DrbdResource() : view.sides.first();
    return !known ? nullptr : firstOf(known->list, [&volume](const DrbdGeneration &item) {
        return item.resource == volume.name && item.volume == volume.volume;
    });
}

bool hasLaterGenerationOnLostDisk(const NodeName &node, const ReplicationView &view,
                                  const ClusterSnapshot &snapshot)
{
    if (view.sides.contains(node) && !isDiskLost(view.sides.value(node).disk))
        return false;
    const DrbdGeneration *own = generationOn(node, view, snapshot);
    const DrbdGeneration *other = generationOn(peerOf(snapshot, node), view, snapshot);
    const Ancestry ancestry = own && other ? generationRelation(*own, *other) : Ancestry::Unknown;
    return ancestry == Ancestry::FirstIsNewer || ancestry == Ancestry::Diverged;
}

// A disk that is forced UpToDate makes DRBD take the peer for Outdated, whatever that has written.
// The log is read less often than the state, so it may end before the force, or before DRBD
// started. A log that cannot be read proves as little.
bool mayHaveBeenForced(const NodeName &node, const ReplicationView &view,
                       const ClusterSnapshot &snapshot)
{
    const DrbdLog *log = freshFact(snapshot, node, &Machine::drbdLog);
    const DrbdResource side = view.sides.value(node);
    if (side.disk != DiskState::UpToDate || isConnected(connectionOf(side)))
        return false;
    bool isInDoubt = side.peers.value(0).disk == DiskState::Outdated
        && !isBannedByFenceHandler(view.name, peerOf(snapshot, node), snapshot);
    if (!log)
        return isInDoubt;
    for (const DrbdLogEntry &entry : logEntriesForResource(side.name, side.minor, *log)) {
        using enum DrbdLogKind;
        if (entry.kind == Forced || entry.kind == DiskInDoubt)
            isInDoubt = true;
        else if (entry.kind == Connected || entry.kind == ConnectionLost
                 || entry.kind == Disconnecting)
            isInDoubt = false;
    }
    return isInDoubt;
}

ComparedCopy comparedCopyOn(const NodeName &node, const ReplicationView &view, const Apart &apart,
                            const ClusterSnapshot &snapshot)
{
    const bool isFirst = !apart.sides.isEmpty() && apart.sides.firstKey() == node;
    const Ancestry newer = isFirst ? Ancestry::FirstIsNewer : Ancestry::SecondIsNewer;
    return {.node = node,
            .state = view.sides.value(node),
            .isFresh = view.sides.contains(node) && freshFact(snapshot, node, &Machine::drbd),
            .wasPrimary = apart.sides.value(node).wasPrimary,
            .isBanned = isBannedByFenceHandler(view.name, node, snapshot),
            .hasLaterGeneration
            = apart.dataAncestry == newer || hasLaterGenerationOnLostDisk(node, view, snapshot),
            .isReplaced = isReplacedNode(node, snapshot)};
}

// A Primary starts a new data generation when it loses its peer, unless fencing suspends it first.
bool mayHaveOwnGeneration(const ComparedCopy &copy, const ComparedCopy &other)
{
    if (!copy.wasPrimary || !copy.isUpToDate())
        return false;
    if (copy.canWrite())
        return true;
    const bool wasHeld = copy.isSuspended() || copy.isBanned || other.hasFencedPeer();
    return !other.hasLaterGeneration && !(wasHeld && copy.isUnchanged());
}

// An interrupted resync resumes by itself, and both sides then count the same blocks as out of
// sync, so this is not divergence. The same applies after a verification.
bool haveDiverged(const Apart &apart, const ComparedCopy &a, const ComparedCopy &b)
{
    if (a.state.disk == DiskState::Inconsistent || b.state.disk == DiskState::Inconsistent)
        return false;
    const auto isLeftBehind = [](const ComparedCopy &lost, const ComparedCopy &other) {
        return lost.isLost() && lost.hasLaterGeneration && other.canWrite();
    };
    return apart.kind == DisconnectCause::SplitBrain || isLeftBehind(a, b) || isLeftBehind(b, a)
        || (mayHaveOwnGeneration(a, b) && mayHaveOwnGeneration(b, a));
}

// DRBD connects a diskless node without comparing its data, so only the constraint remains.
bool isNewerOnLostDisk(const ComparedCopy &copy, const ComparedCopy &other)
{
    return copy.isLost() && other.isBanned && !copy.isBanned;
}

// A Consistent disk is not known to be behind: it may be that of a Primary that has rebooted.
bool isNewerByDiskState(const ComparedCopy &copy, const ComparedCopy &other)
{
    const DiskState otherDisk = other.isFresh ? other.state.disk : copy.state.peers.value(0).disk;
    if (otherDisk == DiskState::Inconsistent || otherDisk == DiskState::Outdated)
        return copy.isUpToDate() && (copy.isFresh || other.isFresh);
    // While disconnected, a lost disk may have taken later writes with it.
    return isDiskLost(otherDisk) && copy.isFresh && copy.isUpToDate() && copy.isLinked()
        && !other.hasLaterGeneration && !isNewerOnLostDisk(other, copy);
}

bool isNewerByGeneration(const ComparedCopy &copy, const ComparedCopy &other)
{
    return copy.hasLaterGeneration && !other.canWrite();
}

// An unreachable node may have written since its last report, so only a fresh copy can be older.
bool isNewerByWrites(const ComparedCopy &copy, const ComparedCopy &other)
{
    if (!other.isFresh || other.canWrite() || other.isLinked() || copy.isLinked()
        || copy.state.disk < DiskState::Consistent || other.state.disk < DiskState::Consistent)
        return false;
    if (other.isUnchanged())
        return !copy.isUnchanged();
    // Both sides count the differences that a verification has found.
    return copy.canWrite() && !other.wasPrimary && copy.outOfSync() >= other.outOfSync();
}

bool isNewerByConstraint(const ComparedCopy &copy, const ComparedCopy &other)
{
    if (!other.isBanned || copy.isBanned || (copy.isFresh && copy.isLinked()))
        return false;
    return !other.isFresh || !other.canWrite();
}

// The strongest evidence comes first.
constexpr std::array newerCopyTests{isNewerByDiskState, isNewerByGeneration, isNewerOnLostDisk,
                                    isNewerByWrites, isNewerByConstraint};

CopyComparison orderedCopies(const ComparedCopy &newer, const ComparedCopy &older)
{
    return {.order = CopyOrder::OneIsNewer,
            .newer = newer.node,
            .older = older.node,
            .isOlderBanned = older.isBanned,
            .isNewerLost = newer.isFresh ? newer.isLost() : newer.isReplaced};
}

bool hasNoExclusiveWrites(const ComparedCopy &copy)
{
    return copy.isFresh && copy.isUpToDate() && copy.state.counters.outOfSync == Bytes()
        && (copy.isLinked() || !copy.canWrite());
}

// Only `copy` can be read.
bool isSurvivingCopy(const ComparedCopy &copy, const ComparedCopy &other)
{
    return copy.isFresh && copy.isUpToDate() && !copy.isLinked() && !copy.isBanned
        && (!other.isFresh || other.isLost()) && !other.hasLaterGeneration;
}
} // namespace

QList<NodeName> nodesWithCopies(const ReplicationView &view, const ClusterSnapshot &snapshot)
{
    QList<NodeName> nodes = nodesOf(snapshot);
    if (nodes.size() > 2)
        nodes.removeIf([&view](const NodeName &node) { return !view.sides.contains(node); });
    return nodes;
}

CopyComparison compareCopies(const ReplicationView &view, const Apart &apart,
                             const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesWithCopies(view, snapshot);
    if (nodes.size() < 2)
        return {};
    const ComparedCopy a = comparedCopyOn(nodes[0], view, apart, snapshot);
    const ComparedCopy b = comparedCopyOn(nodes[1], view, apart, snapshot);
    if (haveDiverged(apart, a, b))
        return {.order = CopyOrder::Diverged};
    if (apart.kind == DisconnectCause::UnrelatedData)
        return {};
    for (const auto &[copy, other] : {std::pair(a, b), std::pair(b, a)}) {
        if (!other.isFresh && !other.isReplaced && mayHaveBeenForced(copy.node, view, snapshot))
            return {};
    }
    for (const auto test : newerCopyTests) {
        if (test(a, b))
            return orderedCopies(a, b);
        if (test(b, a))
            return orderedCopies(b, a);
    }
    if (hasNoExclusiveWrites(a) && hasNoExclusiveWrites(b))
        return {.order = CopyOrder::Same};
    for (const auto &[copy, other] : {std::pair(a, b), std::pair(b, a)}) {
        if (isSurvivingCopy(copy, other)
            && hasWrittenNothingAlone(other.node, view, apart, snapshot))
            return copy.isUnchanged() && other.state.disk != DiskState::Inconsistent
                ? CopyComparison{.order = CopyOrder::Same}
                : orderedCopies(copy, other);
    }
    return {};
}
} // namespace Core
