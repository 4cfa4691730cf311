// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/olddatacheck.h"

#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr const char *rule = "rule 13";

enum class StartObstacle : quint8 {
    None,
    OverNetwork, // missing blocks are read from the peer
    Banned, // a constraint of DRBD's fence-peer handler prevents the start
    NoCopy, // DRBD refuses access
};

DiskState freshDiskOn(const NodeName &node, const ReplicationView &view,
                      const ClusterSnapshot &snapshot)
{
    return view.sides.contains(node) && freshFact(snapshot, node, &Machine::drbd)
        ? view.sides.value(node).disk
        : DiskState::DUnknown;
}

StartObstacle startObstacleOn(const NodeName &node, const ReplicationView &view,
                              const ClusterSnapshot &snapshot)
{
    const DiskState disk = freshDiskOn(node, view, snapshot);
    const DrbdPeer peer = view.sides.value(node).peers.value(0);
    const bool readsFromPeer = disk != DiskState::DUnknown && isConnected(peer.connection)
        && peer.disk == DiskState::UpToDate;
    if (disk != DiskState::UpToDate && !readsFromPeer)
        return StartObstacle::NoCopy;
    if (view.copies.isBannedOn(node))
        return StartObstacle::Banned;
    return disk == DiskState::UpToDate ? StartObstacle::None : StartObstacle::OverNetwork;
}

void reportStartObstacle(ActionPlan &plan, StartObstacle obstacle, const QString &guests,
                         const NodeName &node, const ReplicationView &view,
                         const ClusterSnapshot &snapshot)
{
    const QString resource = view.name.text();
    const QString &here = node.text();
    const QString there = peerOf(snapshot, node).text();
    switch (obstacle) {
    case StartObstacle::None:
        return;
    case StartObstacle::OverNetwork:
        return warn(plan, "copy.incomplete",
                    Message::tr("%1 will access the only remaining copy over the network. If "
                                "%2 or the replication link fails, its guests stop",
                                {here, there}),
                    rule, view.evidence);
    case StartObstacle::NoCopy:
        return block(plan, "copy.none",
                     Message::tr("No valid copy of %1 on %2 (%3): %4 would not start there",
                                 {resource, here, word(freshDiskOn(node, view, snapshot)), guests}),
                     rule, view.evidence);
    case StartObstacle::Banned:
        return addFinding(
            plan, Severity::Error, "copy.banned",
            Message::tr(
                "%1 cannot start on %2 until %3 has resynced. The current data is only on %4",
                {guests, here, resource, there}),
            rule, view.evidence);
    }
}

void checkSavedCopiesOf(ActionPlan &plan, const QList<GuestView> &guests,
                        const ClusterSnapshot &snapshot)
{
    for (const Problem &notice : repairNotices(snapshot)) {
        if (notice.kind == ProblemKind::RepairUnreadable && !guests.isEmpty())
            warn(plan, "copy.records", notice.title, "", notice.evidence);
    }
    for (const SavedVersion &version : savedVersions(snapshot)) {
        const GuestView *guest = firstWith(guests, &GuestView::id, version.owner.guest);
        if (!guest || !guest->hosts.isEmpty() || !version.blocksStart())
            continue;
        const Message text = version.state == CopyState::PartlyRestored
            ? Message::tr("Guest %1 is partly restored. Restore it again first.",
                          {version.owner.text()})
            : Message::tr("Guest %1 would start without the data saved from %2 on %3. Restore or "
                          "drop that copy first.",
                          {version.owner.text(), version.node.text(),
                           formatLocalDateTime(version.savedAt())});
        addFinding(plan,
                   {.id = QStringLiteral("copy.saved"),
                    .severity = Severity::Blocker,
                    .text = text,
                    .guest = guest->id});
    }
}

// Describes the copies of a resource that is not in sync, for a plan in which `leaving` goes down.
Message copyOrderText(const ReplicationView &view, const NodeName &leaving)
{
    const CopyComparison &copies = view.copies;
    const QList<Argument> names{view.name.text(), copies.newer.text(), copies.older.text()};
    switch (copies.order) {
    case CopyOrder::Unknown:
        return Message::tr("%1 is disconnected, and it is unknown which copy is newer. Guests "
                           "started on another node may use outdated data",
                           names);
    case CopyOrder::Same:
        return Message::tr("%1 is disconnected. Neither copy has changed so far", names);
    case CopyOrder::Diverged:
        return Message::tr("%1 is disconnected. Each copy may have changes that the other lacks",
                           names);
    case CopyOrder::OneIsNewer:
        break;
    }
    if (copies.isNewerLost)
        return Message::tr("%1 is disconnected. Its latest writes were only on the lost disk of %2",
                           names.first(2));
    if (copies.isOlderOn(leaving))
        return Message::tr("%1 is disconnected. The current data is only on %2", names);
    if (copies.isOlderBanned)
        return Message::tr("Guests that use %1 cannot start on %3 until it has resynced. The "
                           "current data is only on %2",
                           names);
    return Message::tr("%1 is disconnected. Recent changes exist only on %2, so guests started "
                       "on another node would use outdated data",
                       names);
}

// For guests whose disks are unknown. If their node is Primary, it probably is so for one of them.
void reportUnplacedGuests(ActionPlan &plan, StartObstacle obstacle, const QList<GuestView> &guests,
                          const NodeName &node, const ReplicationView &view,
                          const ClusterSnapshot &snapshot)
{
    const NodeName peer = peerOf(snapshot, node);
    const auto runsOnPeer = [&peer](const GuestView &guest) { return guest.hosts.contains(peer); };
    const bool inUse = obstacle != StartObstacle::OverNetwork
        && std::ranges::any_of(guests, runsOnPeer) && freshFact(snapshot, peer, &Machine::drbd)
        && view.sides.value(peer).role == Role::Primary;
    if (view.copies.isBannedOn(node))
        addFinding(plan, inUse ? Severity::Error : Severity::Warning, "copy.place",
                   copyOrderText(view, peer), rule, view.evidence);
    else if (inUse)
        addFinding(
            plan, Severity::Error, "copy.place",
            Message::tr("%2 is in use on %3, and changes are not replicated to %4. If %1 is "
                        "stored on %2, it would start on %4 with outdated data or fail to start",
                        {namesOf(guests), view.name.text(), peer.text(), node.text()}),
            rule, view.evidence);
    else
        warn(plan, "copy.place",
             Message::tr("%1 may be stored on %2, which is not in sync",
                         {namesOf(guests), view.name.text()}),
             rule, view.evidence);
}
} // namespace

void checkStartsOn(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &node,
                   const ClusterSnapshot &snapshot)
{
    checkSavedCopiesOf(plan, guests, snapshot);
    for (const ReplicationView &view : replicationOf(snapshot)) {
        const StartObstacle obstacle = startObstacleOn(node, view, snapshot);
        if (obstacle == StartObstacle::None)
            continue;
        const ResourceUse use = resourceUseOf(snapshot, view.name, view.minor);
        QList<GuestView> stored;
        QList<GuestView> unplaced;
        for (const GuestView &guest : guests) {
            if (use.guests.contains(guest.id))
                stored << guest;
            else if (!use.guestsKnown)
                unplaced << guest;
        }
        if (!stored.isEmpty())
            reportStartObstacle(plan, obstacle, namesOf(stored), node, view, snapshot);
        if (!unplaced.isEmpty())
            reportUnplacedGuests(plan, obstacle, unplaced, node, view, snapshot);
    }
}

void warnOfBootWithoutCopy(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    for (const SavedVersion &version : savedVersions(snapshot)) {
        const std::optional<GuestView> guest = guestWithId(version.owner.guest, snapshot);
        if (version.blocksStart() && guest && guest->startsAtBoot && !guest->highlyAvailable
            && guest->home == node)
            warn(plan, "copy.saved",
                 Message::tr("Guest %1 will start when %2 boots, without the data from its saved "
                             "copy. Restore or drop the copy first.",
                             {version.owner.text(), node.text()}));
    }
}

void reportDisconnected(ActionPlan &plan, const NodeName &node, const ReplicationView &view,
                        const ClusterSnapshot &snapshot)
{
    const bool isKnownHarmless
        = view.copies.order == CopyOrder::Same || view.copies.isOlderOn(node);
    if (isMachineReachable(machineOf(snapshot, node)) || !isKnownHarmless)
        warn(plan, "copy.apart", copyOrderText(view, node), rule, view.evidence);
}
} // namespace Core
