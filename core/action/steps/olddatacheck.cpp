// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/olddatacheck.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/serviceorder.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/divergence.h"
#include "core/model/health/policyoutcome.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr const char *rule = "rule 13";
// The time from a dead node's last report until the peer's DRBD notices the loss: up to 11 s, plus
// the clock difference.
constexpr qint64 lossDetectionSeconds = 60;

// The data available to a guest on the node where it starts.
enum class DataAvailability : quint8 {
    Everything,
    OverNetwork, // missing blocks are read from the peer
    Older, // the other side has newer data
    Banned, // older, and a constraint of DRBD's fence-peer handler prevents the start
    PerhapsOlder, // unknown whether the other side has newer data
    NoCopy, // DRBD refuses access
};

struct Side {
    NodeName node;
    std::optional<DrbdResource> state; // as last reported
    bool fresh = false;

    bool connected() const
    {
        return state && !state->peers.isEmpty()
            && isConnected(state->peers.constFirst().connection);
    }
    DiskState disk() const { return state ? state->disk : DiskState::DUnknown; }
    DiskState peerDisk() const
    {
        return connected() ? state->peers.constFirst().disk : DiskState::DUnknown;
    }
    // Bytes written to this side only, or nullopt if unknown.
    std::optional<Bytes> exclusiveWriteSize() const
    {
        return state && !connected() ? state->counters.outOfSync : std::nullopt;
    }
};

Side sideOn(const NodeName &node, const ReplicationView &view, const ClusterSnapshot &snapshot)
{
    const auto side = view.sides.constFind(node);
    const Machine machine = snapshot.machines.value(node);
    return {node, side == view.sides.cend() ? std::nullopt : std::optional(*side),
            freshFact(machine, machine.drbd) != nullptr};
}

// Whether the node last reported being connected, and its peer lost the connection at the same time
// as this console did. Until then, every write reached both sides.
bool failedWhileConnected(const NodeName &node, const ReplicationView &view,
                          const ClusterSnapshot &snapshot)
{
    const Machine machine = snapshot.machines.value(node);
    const auto side = view.sides.constFind(node);
    if (isMachineReachable(machine) || !machine.contact.since || side == view.sides.cend()
        || side->disk != DiskState::UpToDate || side->peers.isEmpty()
        || side->peers.constFirst().disk != DiskState::UpToDate
        || side->peers.constFirst().connection != DrbdConnection::Connected)
        return false;
    const QList<Apart> all = disconnectedResources(snapshot);
    return std::ranges::any_of(all, [&](const Apart &apart) {
        return apart.volume == view.name && apart.since.isValid()
            && std::abs(machine.contact.since->secsTo(apart.since)) <= lossDetectionSeconds;
    });
}

// Neither copy is newer as a whole, but a guest writes only to its own disks.
DataAvailability availableDataWhileDisconnected(const GuestView &guest, const Side &here,
                                                const Side &there)
{
    if (there.disk() != DiskState::Unknown && there.disk() < DiskState::DUnknown)
        return DataAvailability::Everything; // the other copy is unusable
    // The guest writes to the other copy until it stops.
    const bool runsThere = !guest.hosts.isEmpty() && !guest.hosts.contains(here.node);
    const bool newerThere = runsThere || there.exclusiveWriteSize().value_or(Bytes()).value > 0;
    const bool newerHere = here.exclusiveWriteSize().value_or(Bytes()).value > 0;
    if (!runsThere && guest.home == here.node && (newerHere || !newerThere))
        return DataAvailability::Everything; // the guest last wrote to its disks here
    if (newerThere)
        return DataAvailability::Older;
    return there.fresh && there.exclusiveWriteSize() ? DataAvailability::Everything
                                                     : DataAvailability::PerhapsOlder;
}

DataAvailability availableDataFor(const GuestView &guest, const Side &here, const Side &there,
                                  const CopyComparison &copies)
{
    const bool together = here.connected() && (there.connected() || !there.fresh);
    if (!here.fresh
        || (here.disk() != DiskState::UpToDate && here.peerDisk() != DiskState::UpToDate))
        return DataAvailability::NoCopy;
    if (copies.isBannedOn(here.node))
        return DataAvailability::Banned;
    if (here.disk() != DiskState::UpToDate)
        return DataAvailability::OverNetwork;
    if (together || copies.isNewerOn(here.node))
        return DataAvailability::Everything;
    if (copies.isOlderOn(here.node))
        return DataAvailability::Older;
    return availableDataWhileDisconnected(guest, here, there);
}

// Returns the time at which the sides disconnected, as in "data of 2013-10-22 02:14". Includes the
// date, as it may be days ago.
Argument dataAgeText(const ReplicationView &view, const ClusterSnapshot &snapshot)
{
    for (const Apart &apart : disconnectedResources(snapshot)) {
        if (apart.volume == view.name && apart.since.isValid())
            return MessageList{Message::tr(
                "data from %1",
                {apart.since.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm"))})};
    }
    return MessageList{Message::tr("the existing data")};
}

struct Start {
    const ReplicationView &view;
    const Side here;
    const Side there;
};

// Reports the objection to starting on the local copy, for all guests with the same result.
void reportDataAvailability(ActionPlan &plan, DataAvailability found, const QStringList &guests,
                            const Start &start, const ClusterSnapshot &snapshot)
{
    const QString names = guests.join(QStringLiteral(", "));
    const QString resource = start.view.name.text();
    const QString here = start.here.node.text();
    const QString there = start.there.node.text();
    const auto addCopyFinding
        = [&](Severity severity, const char *id, const char *text, const QList<Argument> &args) {
              addFinding(plan, severity, id, message(text, args), rule, start.view.evidence);
          };
    switch (found) {
    case DataAvailability::Everything:
        return;
    case DataAvailability::OverNetwork:
        return addCopyFinding(
            Severity::Warning, "copy.incomplete",
            QT_TRANSLATE_NOOP("Core",
                              "%1 will access the only remaining copy over the network. If "
                              "%2 or the replication link fails, its guests stop"),
            {here, there});
    case DataAvailability::NoCopy:
        return addCopyFinding(
            Severity::Blocker, "copy.none",
            QT_TRANSLATE_NOOP("Core", "No valid copy of %1 on %2 (%3): %4 would not start there"),
            {resource, here, word(start.here.fresh ? start.here.disk() : DiskState::DUnknown),
             names});
    case DataAvailability::Banned:
        return addCopyFinding(
            Severity::Error, "copy.banned",
            QT_TRANSLATE_NOOP(
                "Core",
                "%1 cannot start on %2 until %3 has resynced. The current data is only on %4"),
            {names, here, resource, there});
    case DataAvailability::PerhapsOlder:
        return addCopyFinding(
            Severity::Warning, "copy.unheard",
            QT_TRANSLATE_NOOP("Core",
                              "%1 would start on %2 with %3. %4 may have written to %5 since then"),
            {names, here, dataAgeText(start.view, snapshot), there, resource});
    case DataAvailability::Older:
        break;
    }
    const bool isOtherReachable = isMachineReachable(snapshot.machines.value(start.there.node));
    addCopyFinding(
        isOtherReachable ? Severity::Blocker : Severity::Error, "copy.older",
        isOtherReachable
            ? QT_TRANSLATE_NOOP("Core",
                                "%1 would start on %2 with %3. Later writes by %4 to %5 would be "
                                "missing. Connect %5 first")
            : QT_TRANSLATE_NOOP("Core",
                                "%1 would start on %2 with %3. Later writes by %4 to %5 would be "
                                "missing. If %4 rejoins, only one of the two copies can be kept"),
        {names, here, dataAgeText(start.view, snapshot), there, resource});
}

// Whether HA would restart the guest elsewhere if its node is lost.
bool wouldRestartOnPeer(const GuestView &guest, const NodeName &node)
{
    return guest.service && guest.service->owner == node
        && guest.service->state != ServiceState::Disabled
        && guest.service->state != ServiceState::Failed;
}

void checkSavedCopiesOf(ActionPlan &plan, const QList<GuestView> &guests,
                        const ClusterSnapshot &snapshot)
{
    for (const RepairNotice &notice : repairNotices(snapshot)) {
        if (notice.kind == NoticeKind::Unreadable && !guests.isEmpty())
            warn(plan, "copy.records", notice.verdict.headline, "", notice.verdict.evidence);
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

// A Primary can still write, so it counts as having changes.
PolicySide policySideOf(const Side &side, Role role)
{
    const bool isPrimary = side.state && side.state->role == Role::Primary;
    return {side.node, role, isPrimary || side.exclusiveWriteSize().value_or(Bytes()).value > 0};
}
} // namespace

void checkStartsOn(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &node,
                   const ClusterSnapshot &snapshot)
{
    checkSavedCopiesOf(plan, guests, snapshot);
    for (const ReplicationView &view : replicationOf(snapshot)) {
        const Start start{view, sideOn(node, view, snapshot),
                          sideOn(peerOf(snapshot, node), view, snapshot)};
        const bool isCurrent = start.here.fresh && start.here.disk() == DiskState::UpToDate
            && failedWhileConnected(start.there.node, view, snapshot);
        const ResourceUse use = resourceUseOf(snapshot, view.name, view.minor);
        QMap<DataAvailability, QStringList> found;
        QStringList unplaced;
        // The other node uses data that is missing here, probably for one of these guests.
        bool inUse = false;
        for (const GuestView &guest : guests) {
            const DataAvailability availability = isCurrent
                ? DataAvailability::Everything
                : availableDataFor(guest, start.here, start.there, view.copies);
            if (use.guests.contains(guest.id))
                found[availability] << guestName(guest);
            else if (!use.guestsKnown && availability != DataAvailability::Everything)
                unplaced << guestName(guest);
            inUse = inUse
                || ((availability == DataAvailability::Older
                     || availability == DataAvailability::Banned
                     || availability == DataAvailability::NoCopy)
                    && guest.hosts.contains(start.there.node) && start.there.fresh
                    && start.there.state && start.there.state->role == Role::Primary);
        }
        for (auto entry = found.cbegin(); entry != found.cend(); ++entry)
            reportDataAvailability(plan, entry.key(), entry.value(), start, snapshot);
        if (!unplaced.isEmpty() && view.copies.isBannedOn(node))
            addFinding(plan, inUse ? Severity::Error : Severity::Warning, "copy.place",
                       copyOrderText(view, start.there.node), rule, view.evidence);
        else if (!unplaced.isEmpty() && inUse)
            addFinding(plan, Severity::Error, "copy.place",
                       Message::tr(
                           "%2 is in use on %3, and changes are not replicated to %4. If %1 is "
                           "stored on %2, it would start on %4 with outdated data or fail to start",
                           {unplaced.join(QStringLiteral(", ")), view.name.text(),
                            start.there.node.text(), node.text()}),
                       rule, view.evidence);
        else if (!unplaced.isEmpty())
            warn(plan, "copy.place",
                 Message::tr("%1 may be stored on %2, which is not in sync",
                             {unplaced.join(QStringLiteral(", ")), view.name.text()}),
                 rule, view.evidence);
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

void warnOfAutomaticDiscard(ActionPlan &plan, const NodeName &node, const ReplicationView &view,
                            const ClusterSnapshot &snapshot)
{
    const Side leaving = sideOn(node, view, snapshot);
    const Side staying = sideOn(peerOf(snapshot, node), view, snapshot);
    if (!leaving.state || !staying.state || staying.connected() || view.copies.isOlderBanned
        || failedWhileConnected(node, view, snapshot))
        return;
    // The node returns as Secondary. Its peer may be promoted for the guests meanwhile.
    const PolicySide returning = policySideOf(leaving, Role::Secondary);
    const PolicySide peer = policySideOf(staying, staying.state->role);
    const PolicySide promotedPeer{staying.node, Role::Primary, true};
    const auto warnIf = [&](const PolicySide &loser, const QList<PolicySide> &opponents) {
        for (const SplitPolicy &policy : knownPolicies(snapshot, leaving.state->name)) {
            for (const PolicySide &opponent : opponents) {
                const QString option = optionThatDiscards(policy, loser, opponent);
                if (!loser.hasChanges || option.isEmpty())
                    continue;
                return warn(
                    plan, "drbd.discards",
                    Message::tr(
                        "When %1 rejoins, DRBD may discard the changes made by %2 to %3 since the "
                        "link was lost, without saving them (%4). Repair or reconnect %3 first.",
                        {node.text(), loser.node.text(), view.name.text(), option}),
                    "rule 15", view.evidence);
            }
        }
    };
    warnIf(returning, {peer, promotedPeer});
    if (returning.hasChanges)
        warnIf(peer, {returning});
}

void reportDisconnected(ActionPlan &plan, const NodeName &node, const ReplicationView &view,
                        const ClusterSnapshot &snapshot)
{
    if (failedWhileConnected(node, view, snapshot))
        return;
    const ResourceUse use = resourceUseOf(snapshot, view.name, view.minor);
    QStringList restarted;
    for (const GuestView &guest : guestsOf(snapshot)) {
        if (wouldRestartOnPeer(guest, node) && use.guests.contains(guest.id))
            restarted << guestName(guest);
    }
    if (restarted.isEmpty() || view.copies.isOlderOn(node) || view.copies.isOlderBanned)
        return warn(plan, "copy.apart", copyOrderText(view, node), rule, view.evidence);
    const QList<Argument> args{view.name.text(), node.text(), restarted.join(QStringLiteral(", ")),
                               dataAgeText(view, snapshot), kindOf(snapshot).words().haManager};
    warn(plan, "copy.apart",
         Message::tr("%1 is disconnected. Without %2, %5 would start %3 on another node with %4",
                     args),
         rule, view.evidence);
    reportHowToKeepGuestStopped(plan, snapshot);
}
} // namespace Core
