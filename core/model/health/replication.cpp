// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/replication.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/divergence.h"
#include "core/model/health/newercopy.h"

#include <QHash>

#include <algorithm>

// Rules 13 to 17 and 22: UpToDate with StandAlone is not Ok, "behind" applies only if one side has
// changed, and Diskless is critical.
namespace Core
{
namespace
{
struct Side {
    NodeName node;
    const DrbdResource *resource = nullptr;
    DrbdConnection connection() const { return connectionOf(*resource); }
    Bytes outOfSync() const { return resource->counters.outOfSync.value_or(Bytes()); }
    const std::optional<SyncProgress> &sync() const
    {
        static const std::optional<SyncProgress> none;
        return resource->peers.isEmpty() ? none : resource->peers.first().sync;
    }
};
using Sides = QList<Side>;

void setReplicationVerdict(ReplicationView &view, VerdictState state, const char *summary,
                           const QList<Argument> &arguments = {})
{
    view.state = state;
    view.summary = message(summary, arguments);
}

bool assessDiskStates(ReplicationView &view, const Sides &sides)
{
    const Side *broken
        = firstOf(sides, [](const Side &side) { return isDiskLost(side.resource->disk); });
    const bool noGoodCopy = sides.size() > 1 && std::ranges::all_of(sides, [](const Side &side) {
                                return side.resource->disk == DiskState::Inconsistent;
                            });
    if (broken)
        setReplicationVerdict(view, VerdictState::Bad,
                              QT_TRANSLATE_NOOP("Core", "%1 has lost its disk (%2)"),
                              {broken->node.text(), word(broken->resource->disk)});
    else if (noGoodCopy)
        setReplicationVerdict(
            view, VerdictState::Bad,
            QT_TRANSLATE_NOOP("Core", "no valid copy: both sides are Inconsistent"));
    return broken || noGoodCopy;
}

bool isResyncTargetState(DrbdConnection connection)
{
    return connection == DrbdConnection::SyncTarget || connection == DrbdConnection::PausedSyncT;
}

bool assessResync(ReplicationView &view, const Sides &sides, const NodeName &absent)
{
    for (const Side &side : sides) {
        if (!isSyncing(side.connection()))
            continue;
        const NodeName peer = sides.size() > 1
            ? (sides.first().node == side.node ? sides.last().node : sides.first().node)
            : absent;
        view.target = isResyncTargetState(side.connection()) ? side.node : peer;
        view.source = isResyncTargetState(side.connection()) ? peer : side.node;
        if (!view.sync || isResyncTargetState(side.connection()))
            view.sync = side.sync() ? side.sync() : view.sync;
        const Bytes left = view.sync ? view.sync->left : side.outOfSync();
        setReplicationVerdict(view, VerdictState::Warning,
                              left.value > 0 ? QT_TRANSLATE_NOOP("Core", "%1 is %2 behind")
                                             : QT_TRANSLATE_NOOP("Core", "%1 is almost in sync"),
                              {view.target->text(), left});
    }
    return view.target.has_value();
}

bool isPrimarySide(const Side &side)
{
    return side.resource->role == Role::Primary;
}

bool isUpToDate(const Side &side)
{
    return side.resource->disk == DiskState::UpToDate;
}

void assessDiverged(ReplicationView &view, const Side &a, const Side &b)
{
    if (a.outOfSync().value > 0 && b.outOfSync().value > 0)
        setReplicationVerdict(view, VerdictState::Bad,
                              QT_TRANSLATE_NOOP("Core", "diverged: %1 changed on %2, %3 on %4"),
                              {a.outOfSync(), a.node.text(), b.outOfSync(), b.node.text()});
    else
        setReplicationVerdict(
            view, VerdictState::Bad,
            QT_TRANSLATE_NOOP(
                "Core", "link lost in dual-primary: the nodes will not reconnect automatically"));
}

void assessDisconnected(ReplicationView &view, const Side &a, const Side &b, const Apart &apart)
{
    if (view.copies.order == CopyOrder::Diverged) {
        assessDiverged(view, a, b);
        return;
    }
    const Bytes differs{std::max(a.outOfSync().value, b.outOfSync().value)};
    const Side &older = view.copies.isOlderOn(a.node) ? a : b;
    const bool isBehind = view.copies.isOlderOn(older.node) && differs.value > 0;
    if (isBehind && isPrimarySide(older) && older.resource->disk == DiskState::Inconsistent) {
        setReplicationVerdict(
            view, VerdictState::Bad,
            QT_TRANSLATE_NOOP(
                "Core", "%1 is Primary, but its copy is %2 behind and replication has stopped"),
            {older.node.text(), differs});
    } else if (view.copies.isOlderBanned && apart.kind == DisconnectCause::NetworkDown) {
        setReplicationVerdict(view, VerdictState::Warning,
                              QT_TRANSLATE_NOOP("Core", "link down, current data on %1"),
                              {view.copies.newer.text()});
    } else if (isBehind) {
        setReplicationVerdict(view, VerdictState::Warning,
                              QT_TRANSLATE_NOOP("Core", "%1 is %2 behind, not replicating"),
                              {older.node.text(), differs});
    } else if (differs.value > 0) {
        setReplicationVerdict(view, VerdictState::Warning,
                              QT_TRANSLATE_NOOP("Core", "%1 out of sync, not replicating"),
                              {differs});
    } else {
        setReplicationVerdict(
            view, VerdictState::Warning,
            QT_TRANSLATE_NOOP("Core", "not replicating (%1 on %2, %3 on %4)"),
            {word(a.connection()), a.node.text(), word(b.connection()), b.node.text()});
    }
}

void assessConnected(ReplicationView &view, const Side &a, const Side &b)
{
    const Bytes differs{std::max(a.outOfSync().value, b.outOfSync().value)};
    view.sync = a.sync() ? a.sync() : b.sync();
    if (!isUpToDate(a) || !isUpToDate(b)) {
        const Side &outdatedSide = isUpToDate(a) ? b : a;
        setReplicationVerdict(view, VerdictState::Warning,
                              QT_TRANSLATE_NOOP("Core", "the copy on %1 is %2"),
                              {outdatedSide.node.text(), word(outdatedSide.resource->disk)});
    } else if (differs.value > 0) {
        setReplicationVerdict(view, VerdictState::Warning,
                              view.sync
                                  ? QT_TRANSLATE_NOOP("Core", "verifying, %1 out of sync so far")
                                  : QT_TRANSLATE_NOOP("Core", "connected, but %1 out of sync"),
                              {differs});
    } else {
        setReplicationVerdict(view, VerdictState::Ok, QT_TRANSLATE_NOOP("Core", "in sync"), {});
    }
}

// The node whose resync was interrupted by the link failure; empty if none. The out-of-sync amount
// is then the data that it still lacks, not new writes.
NodeName interruptedResyncTarget(const Side &side, const NodeName &absent)
{
    if (side.outOfSync().value == 0)
        return {};
    if (side.resource->disk == DiskState::Inconsistent)
        return side.node;
    return side.resource->peers.value(0).disk == DiskState::Inconsistent ? absent : NodeName();
}

// The summaries of a resource that only one node reports, by what is known of the other node.
struct AbsenceTexts {
    const char *stillConnected; // the reporting node, its connection state, the other node
    const char *hasOnlyCopy;
    const char *mayHaveOnlyCopy;
    const char *isBehind;
    const char *notReplicating;
    const char *splitBrain; // the amount changed, the reporting node, the other node
};

constexpr AbsenceTexts unreachablePeerTexts{
    .stillConnected = QT_TRANSLATE_NOOP("Core", "%1 reports %2, %3 is unreachable"),
    .hasOnlyCopy = QT_TRANSLATE_NOOP("Core", "%1 is unreachable and has the only current copy"),
    .mayHaveOnlyCopy
    = QT_TRANSLATE_NOOP("Core", "%1 is unreachable and may have the only current copy"),
    .isBehind = QT_TRANSLATE_NOOP("Core", "%1 is unreachable and at least %2 behind"),
    .notReplicating = QT_TRANSLATE_NOOP("Core", "not replicating, %1 is unreachable"),
    .splitBrain
    = QT_TRANSLATE_NOOP("Core", "split brain: %1 changed on %2, and %3 is unreachable")};

constexpr AbsenceTexts stoppedPeerTexts{
    .stillConnected = QT_TRANSLATE_NOOP("Core", "%1 reports %2, but DRBD is stopped on %3"),
    .hasOnlyCopy
    = QT_TRANSLATE_NOOP("Core", "%1 has the only current copy, and DRBD is stopped there"),
    .mayHaveOnlyCopy
    = QT_TRANSLATE_NOOP("Core", "%1 may have the only current copy, and DRBD is stopped there"),
    .isBehind = QT_TRANSLATE_NOOP("Core", "%1 is at least %2 behind, and DRBD is stopped there"),
    .notReplicating = QT_TRANSLATE_NOOP("Core", "not replicating, DRBD is stopped on %1"),
    .splitBrain
    = QT_TRANSLATE_NOOP("Core", "split brain: %1 changed on %2, and DRBD is stopped on %3")};

constexpr AbsenceTexts unreadPeerTexts{
    .stillConnected = QT_TRANSLATE_NOOP("Core", "%1 reports %2, the DRBD state on %3 is unknown"),
    .hasOnlyCopy
    = QT_TRANSLATE_NOOP("Core", "%1 has the only current copy, and its DRBD state is unknown"),
    .mayHaveOnlyCopy
    = QT_TRANSLATE_NOOP("Core", "%1 may have the only current copy, and its DRBD state is unknown"),
    .isBehind
    = QT_TRANSLATE_NOOP("Core", "%1 is at least %2 behind, and its DRBD state is unknown"),
    .notReplicating = QT_TRANSLATE_NOOP("Core", "not replicating, the DRBD state on %1 is unknown"),
    .splitBrain = QT_TRANSLATE_NOOP(
        "Core", "split brain: %1 changed on %2, and the DRBD state on %3 is unknown")};

const AbsenceTexts &absenceTextsFor(const Machine &other)
{
    if (!isMachineReachable(other))
        return unreachablePeerTexts;
    return other.drbd.known() ? stoppedPeerTexts : unreadPeerTexts;
}

// One side is absent, so the evidence comes from the other side only.
void assessOneSide(ReplicationView &view, const Side &side, const Machine &other)
{
    const NodeName &absent = other.name;
    const AbsenceTexts &texts = absenceTextsFor(other);
    if (isConnected(side.connection())) {
        setReplicationVerdict(view, VerdictState::Unknown, texts.stillConnected,
                              {side.node.text(), word(side.connection()), absent.text()});
    } else if (const NodeName waits = interruptedResyncTarget(side, absent); !waits.isEmpty()) {
        setReplicationVerdict(view, VerdictState::Warning,
                              QT_TRANSLATE_NOOP("Core", "%1 is %2 behind, not replicating"),
                              {waits.text(), side.outOfSync()});
    } else if (view.copies.isNewerOn(absent) && view.copies.isNewerLost) {
        setReplicationVerdict(
            view, VerdictState::Warning,
            QT_TRANSLATE_NOOP("Core", "%1 has a new system, without this resource"),
            {absent.text()});
    } else if (view.copies.isNewerOn(absent)) {
        setReplicationVerdict(view, VerdictState::Warning, texts.hasOnlyCopy, {absent.text()});
    } else if (side.resource->disk == DiskState::Consistent) {
        setReplicationVerdict(view, VerdictState::Warning, texts.mayHaveOnlyCopy, {absent.text()});
    } else if (side.outOfSync().value == 0 || !view.copies.isOlderOn(absent)) {
        setReplicationVerdict(view, VerdictState::Warning, texts.notReplicating, {absent.text()});
    } else {
        // DRBD's counter includes both verification differences and later writes.
        setReplicationVerdict(view, VerdictState::Warning, texts.isBehind,
                              {absent.text(), side.outOfSync()});
    }
}

// The peer is absent, but this side's log shows a split brain. The amount changed on the peer is
// unknown, but not zero.
void assessSplitBrain(ReplicationView &view, const Side &side, const Machine &other,
                      const Apart &apart)
{
    if (apart.kind != DisconnectCause::SplitBrain)
        return;
    setReplicationVerdict(view, VerdictState::Bad, absenceTextsFor(other).splitBrain,
                          {side.outOfSync(), side.node.text(), other.name.text()});
    view.evidence << apart.evidence;
}

// The sides in the view are earlier reports.
void assessNoSide(ReplicationView &view, const ClusterSnapshot &snapshot)
{
    QStringList unread;
    for (const NodeName &node : view.sides.keys()) {
        if (isMachineReachable(machineOf(snapshot, node)))
            unread << node.text();
    }
    if (unread.isEmpty())
        setReplicationVerdict(view, VerdictState::Unknown,
                              QT_TRANSLATE_NOOP("Core", "no node with this resource is reachable"));
    else
        setReplicationVerdict(view, VerdictState::Unknown,
                              QT_TRANSLATE_NOOP("Core", "the DRBD state on %1 is unknown"),
                              {unread.join(u", ")});
}

void assessBothSides(ReplicationView &view, const Side &a, const Side &b, const Apart &apart)
{
    if (isConnected(a.connection()) != isConnected(b.connection())) {
        setReplicationVerdict(
            view, VerdictState::Warning,
            QT_TRANSLATE_NOOP("Core", "conflicting states: %1 on %2, %3 on %4"),
            {word(a.connection()), a.node.text(), word(b.connection()), b.node.text()});
    } else if (isConnected(a.connection())) {
        assessConnected(view, a, b);
    } else {
        assessDisconnected(view, a, b, apart);
    }
}

void assessSides(ReplicationView &view, const Sides &sides, const Machine &other,
                 const Apart &apart)
{
    if (assessDiskStates(view, sides) || assessResync(view, sides, other.name))
        return;
    if (sides.size() == 1) {
        assessOneSide(view, sides.first(), other);
        if (sides.first().connection() == DrbdConnection::StandAlone)
            assessSplitBrain(view, sides.first(), other, apart);
    } else {
        assessBothSides(view, sides[0], sides[1], apart);
    }
}

QMap<ResourceName, ReplicationView> collectReplicationViews(const ClusterSnapshot &snapshot)
{
    QMap<ResourceName, ReplicationView> views;
    for (const Machine &machine : snapshot.machines) {
        for (const DrbdResource &resource : machine.drbd.value.value_or(DrbdStatus()).resources) {
            ReplicationView &view = views[nameOf(resource)];
            view.name = nameOf(resource);
            view.minor = resource.minor;
            view.sides.insert(machine.name, resource);
            view.evidence << evidenceOf(machine, resource);
        }
    }
    return views;
}
} // namespace

QList<ReplicationView> replicationOf(const ClusterSnapshot &snapshot)
{
    QMap<ResourceName, ReplicationView> views = collectReplicationViews(snapshot);
    QHash<ResourceName, Apart> apart; // by volume
    for (const Apart &disconnection : disconnectedResources(snapshot))
        apart.insert(disconnection.volume, disconnection);
    for (ReplicationView &view : views) {
        Sides fresh;
        NodeName absent;
        for (const NodeName &node : nodesOf(snapshot)) {
            const auto side = view.sides.constFind(node);
            if (side != view.sides.cend() && freshFact(snapshot, node, &Machine::drbd))
                fresh << Side{node, &*side};
            else
                absent = node;
        }
        view.copies = compareCopies(view, apart.value(view.name), snapshot);
        if (fresh.isEmpty())
            assessNoSide(view, snapshot);
        else
            assessSides(view, fresh, machineOf(snapshot, absent), apart.value(view.name));
    }
    return views.values();
}
} // namespace Core
