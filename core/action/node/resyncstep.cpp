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

struct Copies {
    Message apart; // describes a resource that is not connected
    bool alone = false; // the disconnected resource will not reconnect by itself
    std::optional<SyncProgress> sync; // the resync with the most data remaining
    bool differ = false;
    QStringList withoutDisk; // on the survivor, so they cannot resync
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
    const bool same = side.disk == DiskState::UpToDate && !side.peers.isEmpty()
        && side.peers.constFirst().disk == DiskState::UpToDate;
    copies.differ = copies.differ || !same;
    if (view.sync && (!copies.sync || view.sync->left > copies.sync->left))
        copies.sync = view.sync;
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

void reportLostDisks(Shell &shell, const NodeName &node, const QStringList &volumes)
{
    if (!volumes.isEmpty())
        shell.reportFinding(
            {.id = QStringLiteral("resync.noDisk"),
             .severity = Severity::Warning,
             .text = Message::tr(
                 "%1 has no disk for %2, so the data still has only one copy. Replace that disk",
                 {node.text(), volumes.join(u", ")})});
}

Expected<void> followResync(Shell &shell, const NodeName &survivor)
{
    std::optional<std::chrono::milliseconds> since; // when all resources became connected
    for (SnapshotPtr now = shell.freshSnapshot();; now = shell.latestSnapshot()) {
        const Copies copies = replicationSummaryOn(survivor, *now);
        if (copies.alone)
            return conditionNotMetError(copies.apart);
        if (copies.apart.isEmpty() && !copies.differ) {
            reportLostDisks(shell, survivor, copies.withoutDisk);
            return {};
        }
        if (copies.apart.isEmpty() && !since)
            since = shell.clock().elapsed();
        if (copies.sync)
            shell.reportProgress(progressOf(*copies.sync));
        if (copies.apart.isEmpty() && copies.sync
            && shell.clock().elapsed() - *since > resyncFollowTime)
            return {};
        if (!shell.sleepFor(500ms))
            return !copies.apart.isEmpty()
                ? conditionNotMetError(copies.apart)
                : failure(ErrorKind::Timeout, Message::tr("The copies are not in sync yet"));
    }
}
} // namespace

Step awaitReplicationStep(const NodeName &rejoined, const NodeName &survivor)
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
        [survivor](Shell &shell) { return followResync(shell, survivor); });
}
} // namespace Core
