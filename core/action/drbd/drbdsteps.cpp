// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdsteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto drbdResyncTimeout = 72h; // upper limit; the user may stop waiting earlier

tl::unexpected<Error> stateUnknownError(const NodeName &node, const ResourceName &resource)
{
    return undeterminedError(
        Message::tr("the state of %1 on %2 is unknown", {resource.text(), node.text()}));
}

struct Sides {
    std::optional<DrbdResource> a, b;
};

bool isSideInSync(const DrbdResource &side)
{
    return connectionOf(side) == DrbdConnection::Connected && side.disk == DiskState::UpToDate
        && side.counters.outOfSync.value_or(Bytes()).value == 0;
}

bool isStandAloneSide(const std::optional<DrbdResource> &side)
{
    return side && connectionOf(*side) == DrbdConnection::StandAlone;
}

const SyncProgress *syncProgressOf(const std::optional<DrbdResource> &side)
{
    return side && !side->peers.isEmpty() && side->peers.first().sync ? &*side->peers.first().sync
                                                                      : nullptr;
}

void reportSync(Shell &shell, const ResourceName &resource, const Sides &sides)
{
    const SyncProgress *sync
        = syncProgressOf(sides.a) ? syncProgressOf(sides.a) : syncProgressOf(sides.b);
    if (sync)
        return shell.reportProgress(progressOf(resource, *sync));
    if (sides.a && sides.b)
        shell.reportProgress(
            {message("%1 / %2", {word(connectionOf(*sides.a)), word(connectionOf(*sides.b))}),
             std::nullopt});
    else
        shell.reportProgress(
            {Message::tr("The DRBD state of a node is unknown. The resync continues unmonitored"),
             std::nullopt});
}

Condition fullySyncedCondition(const NodeName &node, const ResourceName &resource)
{
    return volumeCondition(
        node, resource,
        message("%1, %2", {word(DrbdConnection::Connected), word(DiskState::UpToDate)}),
        isSideInSync);
}

Expected<void> followSync(Shell &shell, const ResourceName &resource, const NodeName &a,
                          const NodeName &b, const SyncGuard &guard)
{
    for (SnapshotPtr now = shell.freshSnapshot();; now = shell.latestSnapshot()) {
        if (Expected<void> safe = guard ? guard(shell, *now) : Expected<void>(); !safe)
            return safe;
        const Sides sides{worstVolumeOn(*now, a, resource), worstVolumeOn(*now, b, resource)};
        if (isStandAloneSide(sides.a) || isStandAloneSide(sides.b))
            return conditionNotMetError(
                Message::tr("%1 dropped the connection of %2 again, after a new split "
                            "brain or a manual disconnect",
                            {isStandAloneSide(sides.a) ? a.text() : b.text(), resource.text()}));
        if (sides.a && sides.b && isSideInSync(*sides.a) && isSideInSync(*sides.b)) {
            shell.reportProgress({Message::tr("Both copies are in sync"), 1.0});
            return {};
        }
        reportSync(shell, resource, sides);
        if (!shell.sleepFor(1s))
            return fullySyncedCondition(a, resource)(*now).and_then(
                [&] { return fullySyncedCondition(b, resource)(*now); });
    }
}
} // namespace

StepProgress progressOf(const ResourceName &resource, const SyncProgress &sync)
{
    StepProgress progress;
    const qint64 total = std::max(sync.total.value, sync.left.value);
    const Bytes done{total - sync.left.value};
    if (total > 0)
        progress.fraction = double(done.value) / double(total);
    const Rate rate{double(sync.speed.value_or(Bytes()).value)};
    // DRBD rounds its estimate down to a second, so it prints zero while data is left.
    const std::chrono::milliseconds finish = sync.finish.value_or(0s);
    const Message amounts = finish > 0s && !sync.stalled
        ? Message::tr("%1 of %2, %3, %4 remaining", {done, Bytes{total}, rate, finish})
        : Message::tr("%1 of %2, %3", {done, Bytes{total}, rate});
    progress.text = Message::tr("%1: %2", {resource.text(), MessageList{amounts}});
    return progress;
}

Step syncStep(Message title, const DrbdPair &pair, const SyncGuard &guard)
{
    return watchStep({.title = std::move(title),
                      .copies = CopyEffects::none(),
                      .preview = pair.statusCommandLine(),
                      .timeout = drbdResyncTimeout,
                      .mayStopWatching = true},
                     [pair, guard](Shell &shell) {
                         return followSync(shell, pair.name, pair.local.node, pair.peer.node,
                                           guard);
                     });
}

Condition volumeCondition(const NodeName &node, const ResourceName &resource,
                          const Message &expectedText,
                          const std::function<bool(const DrbdResource &)> &predicate)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const QList<DrbdResource> volumes = volumesOf(now, node, resource);
        if (volumes.isEmpty())
            return stateUnknownError(node, resource);
        const auto other = std::find_if_not(volumes.cbegin(), volumes.cend(), predicate);
        if (other != volumes.cend())
            return conditionNotMetError(
                Message::tr("%1 on %2 is %3, %4, %5; expected: %6",
                            {resource.text(), node.text(), word(connectionOf(*other)),
                             word(other->role), word(other->disk), MessageList{expectedText}}));
        return {};
    };
}

Condition drbdRoleCondition(const NodeName &node, const ResourceName &resource, Role role)
{
    return volumeCondition(node, resource, message("%1", {word(role)}),
                           [role](const DrbdResource &side) { return side.role == role; });
}

Condition standAloneCondition(const NodeName &node, const ResourceName &resource)
{
    return volumeCondition(
        node, resource, message("%1", {word(DrbdConnection::StandAlone)}),
        [](const DrbdResource &side) { return connectionOf(side) == DrbdConnection::StandAlone; });
}

Condition connectingCondition(const NodeName &node, const ResourceName &resource)
{
    return volumeCondition(node, resource, message("%1", {word(DrbdConnection::WFConnection)}),
                           [](const DrbdResource &side) {
                               const DrbdConnection now = connectionOf(side);
                               return now == DrbdConnection::WFConnection
                                   || now == DrbdConnection::WFReportParams || isConnected(now);
                           });
}

Condition bothConnectedCondition(const NodeName &a, const NodeName &b, const ResourceName &resource)
{
    const auto sideSees = [&](const NodeName &node) {
        return volumeCondition(
            node, resource, message("%1", {word(DrbdConnection::Connected)}),
            [](const DrbdResource &side) { return isConnected(connectionOf(side)); });
    };
    return both(sideSees(a), sideSees(b));
}
} // namespace Core
