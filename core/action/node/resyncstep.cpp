// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/resyncstep.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/model/health/health.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto replicationConnectTimeout
    = 15min; // includes the node's boot, which waits for its peer
constexpr auto resyncFollowTime = 2min;
constexpr auto attachTime = 20s; // a node that boots may connect before it has attached its disk

struct Copies {
    Message apart; // describes a resource that is not connected
    bool alone = false; // the disconnected resource will not reconnect by itself
    std::optional<SyncProgress> sync; // the resync with the most data remaining
    ResourceName syncing; // its resource
    bool differ = false;
    QStringList withoutDisk; // on the survivor, so they cannot resync
    QStringList withoutPeerDisk;
};

void addToSummary(Copies &copies, const ReplicationView &view, const DrbdResource &side)
{
    const DrbdConnection connection = connectionOf(side);
    if (!isConnected(connection)) {
        copies.alone = copies.alone || connection == DrbdConnection::StandAlone;
        copies.apart
            = Message::tr("%1 has not reconnected: %2", {view.name.text(), word(connection)});
        return;
    }
    if (isDiskLost(side.disk) && side.peers.value(0).disk == DiskState::UpToDate) {
        copies.withoutDisk << view.name.text();
        return;
    }
    if (side.disk == DiskState::UpToDate && isDiskLost(side.peers.value(0).disk)) {
        copies.withoutPeerDisk << view.name.text();
        return;
    }
    const bool same = side.disk == DiskState::UpToDate && !side.peers.isEmpty()
        && side.peers.constFirst().disk == DiskState::UpToDate;
    copies.differ = copies.differ || !same;
    if (view.sync && (!copies.sync || view.sync->left > copies.sync->left)) {
        copies.sync = view.sync;
        copies.syncing = view.name;
    }
}

Copies replicationSummaryOn(const NodeName &survivor, const ClusterSnapshot &now)
{
    Copies copies;
    if (!freshFact(now, survivor, &Machine::drbd))
        copies.apart = Message::tr("%1 does not report its DRBD state", {survivor.text()});
    for (const ReplicationView &view : replicationOf(now)) {
        const auto side = view.sides.constFind(survivor);
        if (side != view.sides.cend() && !side->peers.isEmpty())
            addToSummary(copies, view, *side);
    }
    return copies;
}

Expected<void> reportLostDisks(Shell &shell, const NodeName &node, const QStringList &volumes,
                               OnLostDisk onLostDisk)
{
    if (volumes.isEmpty())
        return {};
    const Message text = Message::tr(
        "%1 has no disk for %2, so the data still has only one copy. Replace that disk",
        {node.text(), volumes.join(u", ")});
    if (onLostDisk == OnLostDisk::Fail)
        return conditionNotMetError(text);
    shell.reportFinding(
        {.id = QStringLiteral("resync.noDisk"), .severity = Severity::Warning, .text = text});
    return {};
}

bool hasWaitedEnough(const Copies &copies, std::chrono::milliseconds connectedFor)
{
    if (copies.differ)
        return copies.sync && connectedFor > resyncFollowTime;
    return copies.withoutPeerDisk.isEmpty() || connectedFor > attachTime;
}

Expected<void> followResync(Shell &shell, const NodeName &rejoined, const NodeName &survivor,
                            OnLostDisk onLostDisk)
{
    std::optional<std::chrono::milliseconds> since; // when all resources became connected
    for (SnapshotPtr now = shell.freshSnapshot();; now = shell.latestSnapshot()) {
        const Copies copies = replicationSummaryOn(survivor, *now);
        if (copies.alone)
            return conditionNotMetError(copies.apart);
        if (copies.apart.isEmpty() && !since)
            since = shell.clock().elapsed();
        if (copies.sync)
            shell.reportProgress(progressOf(copies.syncing, *copies.sync));
        if (since && copies.apart.isEmpty()
            && hasWaitedEnough(copies, shell.clock().elapsed() - *since)) {
            return reportLostDisks(shell, survivor, copies.withoutDisk, onLostDisk).and_then([&] {
                return reportLostDisks(shell, rejoined, copies.withoutPeerDisk, onLostDisk);
            });
        }
        if (!shell.sleepFor(500ms))
            return !copies.apart.isEmpty()
                ? conditionNotMetError(copies.apart)
                : failure(ErrorKind::Timeout, Message::tr("The copies are not in sync yet"));
    }
}
} // namespace

Step awaitReplicationStep(const NodeName &rejoined, const NodeName &survivor, OnLostDisk onLostDisk)
{
    return watchStep(
        {.title
         = Message::tr("Wait for the copies of %1 to reconnect and resync", {rejoined.text()}),
         .copies = CopyEffects::none(),
         .preview = QStringLiteral("cat /proc/drbd"),
         .timeout = replicationConnectTimeout,
         .mayStopWatching = true,
         .safeState
         = {Message::tr("no further command is sent. Move no guest to %1 until DRBD is in sync",
                        {rejoined.text()})}},
        [=](Shell &shell) { return followResync(shell, rejoined, survivor, onLostDisk); });
}
} // namespace Core
