// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/newercopy.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/drbdfencing.h"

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

    bool isUpToDate() const { return state.disk == DiskState::UpToDate; }
    bool isLinked() const { return isConnected(connectionOf(state)); }
    bool isSuspended() const { return state.flags.startsWith(u's'); }
    bool canWrite() const { return state.role == Role::Primary && !isSuspended(); }
    qint64 outOfSync() const { return state.counters.outOfSync.value_or(Bytes()).value; }
    bool isUnchanged() const { return !canWrite() && outOfSync() == 0; }
    bool hasFencedPeer() const { return state.peers.value(0).disk == DiskState::Outdated; }
};

ComparedCopy comparedCopyOn(const NodeName &node, const ReplicationView &view, const Apart &apart,
                            const ClusterSnapshot &snapshot)
{
    const bool isFirst = !apart.sides.isEmpty() && apart.sides.firstKey() == node;
    return {.node = node,
            .state = view.sides.value(node),
            .isFresh = view.sides.contains(node) && freshFact(snapshot, node, &Machine::drbd),
            .wasPrimary = apart.sides.value(node).wasPrimary,
            .isBanned = isBannedByFenceHandler(view.name, node, snapshot),
            .hasLaterGeneration
            = apart.dataAncestry == (isFirst ? Ancestry::FirstIsNewer : Ancestry::SecondIsNewer)};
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
    return apart.kind == DisconnectCause::SplitBrain
        || (mayHaveOwnGeneration(a, b) && mayHaveOwnGeneration(b, a));
}

// A Consistent disk is not known to be behind: it may be that of a Primary that has rebooted.
bool isNewerByDiskState(const ComparedCopy &copy, const ComparedCopy &other)
{
    const DiskState otherDisk = other.isFresh ? other.state.disk : copy.state.peers.value(0).disk;
    if (otherDisk == DiskState::Inconsistent || otherDisk == DiskState::Outdated)
        return copy.isUpToDate() && (copy.isFresh || other.isFresh);
    // While disconnected, a lost disk may have taken later writes with it.
    const bool isLost = otherDisk == DiskState::Diskless || otherDisk == DiskState::Failed;
    return isLost && copy.isFresh && copy.isUpToDate() && copy.isLinked();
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
constexpr std::array newerCopyTests{isNewerByDiskState, isNewerByGeneration, isNewerByWrites,
                                    isNewerByConstraint};

CopyComparison orderedCopies(const ComparedCopy &newer, const ComparedCopy &older)
{
    return {.order = CopyOrder::OneIsNewer,
            .newer = newer.node,
            .older = older.node,
            .isOlderBanned = older.isBanned};
}

bool hasNoExclusiveWrites(const ComparedCopy &copy)
{
    return copy.isFresh && copy.isUpToDate() && copy.state.counters.outOfSync == Bytes()
        && (copy.isLinked() || !copy.canWrite());
}
} // namespace

CopyComparison compareCopies(const ReplicationView &view, const Apart &apart,
                             const ClusterSnapshot &snapshot)
{
    QList<NodeName> nodes = nodesOf(snapshot);
    if (nodes.size() > 2)
        nodes.removeIf([&view](const NodeName &node) { return !view.sides.contains(node); });
    if (nodes.size() < 2)
        return {};
    const ComparedCopy a = comparedCopyOn(nodes[0], view, apart, snapshot);
    const ComparedCopy b = comparedCopyOn(nodes[1], view, apart, snapshot);
    if (haveDiverged(apart, a, b))
        return {.order = CopyOrder::Diverged};
    if (apart.kind == DisconnectCause::UnrelatedData)
        return {};
    for (const auto test : newerCopyTests) {
        if (test(a, b))
            return orderedCopies(a, b);
        if (test(b, a))
            return orderedCopies(b, a);
    }
    if (hasNoExclusiveWrites(a) && hasNoExclusiveWrites(b))
        return {.order = CopyOrder::Same};
    return {};
}
} // namespace Core
