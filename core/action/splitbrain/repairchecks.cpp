// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairchecks.h"

#include "core/action/splitbrain/copyowners.h"
#include "core/action/splitbrain/discardsteps.h"
#include "core/action/splitbrain/restart.h"
#include "core/action/splitbrain/savesteps.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/serviceorder.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/policyoutcome.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr const char *repairRule = "rule 15";

// Rounds the size up, so that a plan stays valid while guests write: 1, 2, 4, 8 MiB, then in steps
// of 16 and more. splitBrainOf() has the exact figures.
Bytes roundedUp(Bytes exact)
{
    constexpr qint64 mib = 1 << 20;
    qint64 step = mib;
    while (step < exact.value && (step < 16 * mib || exact.value / step >= 16))
        step *= 2;
    return {(exact.value + step - 1) / step * step};
}

template <typename Guest> QString idsOf(const QList<Guest> &guests)
{
    return listOf(guests, [](const Guest &guest) { return QString::number(guest.id); });
}

// The HA manager would undo a stop by qm.
void checkService(ActionPlan &plan, const Repair &repair, const SplitGuest &guest,
                  const ClusterSnapshot &snapshot)
{
    noteForcedStop(plan, snapshot);
    const QString id = QString::number(guest.id);
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    if (!ha || !ha->quorate || !ha->managerResponds)
        return block(
            plan, "splitbrain.ha",
            Message::tr("Guest %1 cannot be disabled: %2 is not responding on any node with quorum",
                        {id, kindOf(snapshot).words().haManager}));
    const HaService *service = firstWith(ha->services, &HaService::guest, guest.id);
    if (service && service->frozen)
        block(plan, "splitbrain.ha",
              Message::tr(
                  "Guest %1 is frozen: unfreeze it first (%2)",
                  {id, previewOf(repair.tool->command(ServiceCommand::Thaw, guest.id, {}, {}))}));
}

void checkGuest(ActionPlan &plan, const Repair &repair, const SplitGuest &guest,
                const ClusterSnapshot &snapshot)
{
    const QList<Argument> args{shortGuestName(guest.id, guest.name), repair.victimNode().text(),
                               repair.keptNode().text()};
    if (guest.twice)
        warn(
            plan, "splitbrain.guests",
            Message::tr("Guest %1 runs on both nodes. It is stopped on %2 and keeps running on %3.",
                        args));
    if (guest.managedElsewhere)
        warn(plan, "splitbrain.process",
             Message::tr("Guest %1 is managed on %3, so its process on %2 will be killed without a "
                         "clean shutdown.",
                         args));
    else if (guest.highlyAvailable)
        checkService(plan, repair, guest, snapshot);
}

void checkGuests(ActionPlan &plan, const Repair &repair, const ClusterSnapshot &snapshot)
{
    const QList<Argument> args{repair.resource().text(), repair.victimNode().text()};
    if (repair.victimIsPrimary()
        && (!repair.tool || (repair.victim.whole && !repair.victim.guests)))
        return block(
            plan, "splitbrain.primary",
            Message::tr(
                "%1 is Primary on %2. Stop or move the services that use it until it is Secondary.",
                args));
    if (!repair.victim.guests)
        return block(plan, "splitbrain.guests",
                     Message::tr("Cannot determine which guests on %2 have disks on %1", args));
    for (const SplitSide *side : {&repair.victim, &repair.kept}) {
        const QList<SplitGuest> guests = side->guests.value_or(QList<SplitGuest>());
        if (const SplitGuest *moving = firstWith(guests, &SplitGuest::moving, true))
            return block(
                plan, "splitbrain.moving",
                Message::tr("Guest %1 is being migrated. Plan the repair again afterwards.",
                            {QString::number(moving->id)}));
    }
    for (const SplitGuest &guest : *repair.victim.guests)
        checkGuest(plan, repair, guest, snapshot);
}

// After a split brain, a witness stays connected to one side, which reports whether the witness has
// a disk.
void checkThirdPeers(ActionPlan &plan, const Repair &repair)
{
    const QList<DrbdPeer> thirds = repair.pair.local.thirdPeers() + repair.pair.peer.thirdPeers();
    const DrbdPeer *copy = firstOf(thirds, [&thirds](const DrbdPeer &peer) {
        return std::ranges::none_of(thirds, [&peer](const DrbdPeer &seen) {
            return seen.node == peer.node && seen.disk == DiskState::Diskless;
        });
    });
    if (copy)
        block(plan, "splitbrain.third",
              Message::tr("%2 may hold a third copy of %1. The repair supports two copies only.",
                          {repair.resource().text(), copy->node.text()}));
}

void checkVolumes(ActionPlan &plan, const Repair &repair, const ClusterSnapshot &snapshot)
{
    const QString victim = repair.victimNode().text();
    const Machine &machine = machineOf(snapshot, repair.victimNode());
    const LogicalVolumes volumes = repair.victimIsPrimary()
        ? volumesOn(machine, repair.use).value_or(LogicalVolumes())
        : LogicalVolumes();
    for (const LogicalVolume &volume : volumes) {
        // A pool or an origin counts as open while the volumes on top of it are active.
        if (isOpen(volume) && isPlainVolume(volume)
            && !firstWith(repair.use.disks, &GuestDisk::volume, volume.name))
            block(plan, "splitbrain.open",
                  Message::tr("%1 is in use on %2. Unmount it or stop the processes that use it.",
                              {pathOf(volume), victim}));
    }
    if (repair.victim.whole)
        return;
    if ((repair.victimIsPrimary() && !repair.victim.volumes) || !repair.victim.mustSave)
        return block(
            plan, "splitbrain.volumes",
            Message::tr("The volumes of %1 on %2 are unknown", {repair.resource().text(), victim}));
    for (const QString &group : repair.use.groups) {
        const quint64 here = repair.victim.seqno.value(group);
        const quint64 there = repair.kept.seqno.value(group);
        if (here != 0 && there != 0 && here != there)
            warn(plan, "splitbrain.seqno",
                 Message::tr("Volume group %1 has changed since the split brain: its sequence "
                             "number is %2 on %3 and %4 on %5.",
                             {group, QString::number(here), victim, QString::number(there),
                              repair.keptNode().text()}));
    }
}

void checkSavedCopies(ActionPlan &plan, const Repair &repair, const ClusterSnapshot &snapshot)
{
    QList<SplitVolume> spare = repair.victim.keptOnly;
    spare.removeIf([&repair](const SplitVolume &volume) { return !repair.saved.contains(volume); });
    if (!spare.isEmpty())
        note(plan, "splitbrain.precaution",
             Message::tr("These volumes are saved only as a precaution, because their guests have "
                         "only run on %2. Leave them out to save time and space: %1",
                         {listOf(spare, &SplitVolume::path), repair.keptNode().text()}));
    if (repair.saved.isEmpty())
        return;
    const FolderNeed need = folderNeedOf(repair);
    const QList<Argument> args{listOf(repair.saved, &SplitVolume::path), need.node.text(),
                               need.folder};
    if (need.folder.isEmpty())
        return block(plan, "splitbrain.save",
                     Message::tr("%1 may contain changes that exist only on %2. Choose a folder on "
                                 "%2 for the copies.",
                                 args.first(2)));
    checkFolder(plan, need, snapshot);
    note(plan, "splitbrain.saves",
         Message::tr("The following will first be saved to %3 on %2: %1", args));
    if (repair.victim.whole)
        warn(plan, "splitbrain.whole",
             Message::tr("Entire disks will be saved, because %1. Binôme cannot restore an "
                         "individual guest from such a copy.",
                         {MessageList{repair.victim.wholeDiskReason}}));
}

void describeUnsavedVolumes(ActionPlan &plan, const Repair &repair)
{
    for (const SplitVolume &volume : repair.victim.mustSave.value_or(QList<SplitVolume>())) {
        if (!repair.record->givenUp.contains(volume.path()))
            continue;
        const int guest = volume.guests.value(0);
        addFinding(
            plan,
            {.id = QStringLiteral("splitbrain.givenup"),
             .severity = Severity::Warning,
             .text = Message::tr("Changes made to %2 on %1 will be discarded without a saved copy",
                                 {repair.victimNode().text(), volume.path()}),
             .source = QString::fromLatin1(repairRule),
             .guest = guest});
        if (guest > 0 && savesDataOf(guest, repair))
            warn(plan, "splitbrain.partial",
                 Message::tr(
                     "Guest %1 cannot be restored, because only some of its disks are saved.",
                     {QString::number(guest)}));
    }
}

void describeLoss(ActionPlan &plan, const Repair &repair)
{
    const SplitSide &victim = repair.victim;
    if (!victim.lost)
        return block(plan, "splitbrain.loss", victim.loss);
    if (repair.victimWroteNothing())
        return note(plan, "splitbrain.loss",
                    Message::tr("No data has been written on %1 since the split brain",
                                {victim.node.text()}));
    const bool grows = !victim.guests || !victim.guests->isEmpty();
    warn(plan, "splitbrain.loss",
         Message::tr(
             "Changes made on %2 since the split brain (up to %1) will be overwritten",
             {grows ? roundedUp(Bytes{std::max<qint64>(victim.lost->value, 1)}) : *victim.lost,
              victim.node.text()}),
         repairRule);
}

void describeChoice(ActionPlan &plan, const Repair &repair, const SplitBrain &brain)
{
    if (!brain.proposed)
        warn(plan, "splitbrain.choice",
             Message::tr("No recommendation: both nodes have unreplicated changes"));
    else if (*brain.proposed != repair.victimNode())
        warn(plan, "splitbrain.choice",
             Message::tr("Keeping the other node is recommended: %1", {MessageList{brain.why}}));
    else
        note(plan, "splitbrain.choice", Message::tr("Recommended: %1", {MessageList{brain.why}}));
}

void checkPolicies(ActionPlan &plan, const Repair &repair, const ClusterSnapshot &snapshot)
{
    const auto victimPolicy = effectivePolicy(snapshot, repair.victimNode(), repair.resource());
    const auto kept = effectivePolicy(snapshot, repair.keptNode(), repair.resource());
    if (victimPolicy && kept && *victimPolicy != *kept)
        block(
            plan, "splitbrain.policy",
            Message::tr("The after-sb options of %1 differ between the nodes, so DRBD would refuse "
                        "to connect. Make them the same first.",
                        {repair.resource().text()}));
    if (!repair.invalidates)
        return;
    QString option;
    for (const SplitPolicy &policy : knownPolicies(snapshot, repair.resource()))
        option = option.isEmpty() ? unsafeAfterSbOption(repair, policy, snapshot) : option;
    const QList<Argument> args{repair.keptNode().text(), repair.victimNode().text(), option};
    warn(plan, "splitbrain.policy",
         option.isEmpty()
             ? Message::tr("DRBD's after-sb policy is unknown and could overwrite %1. To prevent "
                           "this, %2 will be invalidated and fully resynced.",
                           args.first(2))
             : Message::tr("The option “%3” could make DRBD overwrite %1. To prevent this, %2 will "
                           "be invalidated and fully resynced.",
                           args),
         repairRule);
}
} // namespace

void checkSides(ActionPlan &plan, const Repair &repair)
{
    const DrbdPair &pair = repair.pair;
    if (!pair.trouble.isEmpty())
        return block(plan, "splitbrain.unknown", pair.trouble);
    if (!pair.peer.state || !pair.peer.syntax)
        return block(plan, "splitbrain.unknown",
                     Message::tr("the state of %1 on %2 is unknown",
                                 {repair.resource().text(), repair.keptNode().text()}));
    if (pair.local.disk() < DiskState::Inconsistent)
        block(plan, "splitbrain.victim",
              Message::tr("%1 has no disk to resync to (%2)",
                          {repair.victimNode().text(), word(pair.local.disk())}));
}

void checkDisconnected(ActionPlan &plan, const Repair &repair)
{
    for (const DrbdSide *side : {&repair.pair.local, &repair.pair.peer}) {
        if (isConnected(side->connection()))
            block(plan, "splitbrain.unknown",
                  Message::tr("unknown: %1 still reports %2",
                              {side->node.text(), word(side->connection())}));
    }
}

void checkHandshake(ActionPlan &plan, const Repair &repair, const Apart &apart,
                    const ClusterSnapshot &snapshot)
{
    if (repair.pair.peerDisk() != DiskState::UpToDate)
        block(plan, "splitbrain.kept",
              Message::tr("The disk of %1 is %2, so its data cannot be kept",
                          {repair.keptNode().text(), word(repair.pair.peerDisk())}));
    if (isLinkDown(apart, snapshot))
        block(plan, "splitbrain.link",
              Message::tr("The replication link is down. Restore it first."), repairRule,
              apart.evidence);
    checkThirdPeers(plan, repair);
    checkPolicies(plan, repair, snapshot);
    warn(plan, "splitbrain.final",
         Message::tr(
             "This cannot be undone: the data on %1 will be overwritten with the data from %2",
             {repair.victimNode().text(), repair.keptNode().text()}),
         repairRule, apart.evidence);
}

void reportSavePlan(ActionPlan &plan, const Repair &repair, const SplitBrain &brain,
                    const ClusterSnapshot &snapshot)
{
    checkGuests(plan, repair, snapshot);
    checkVolumes(plan, repair, snapshot);
    checkSavedCopies(plan, repair, snapshot);
    describeUnsavedVolumes(plan, repair);
    describeLoss(plan, repair);
    describeChoice(plan, repair, brain);
}

void describeRestarts(ActionPlan &plan, const Repair &repair)
{
    const QList<SplitGuest> running = repair.victim.guests.value_or(QList<SplitGuest>());
    const auto stopsNow = [&running](const StoppedGuest &guest) {
        const SplitGuest *candidate = firstWith(running, &SplitGuest::id, guest.id);
        return candidate && !candidate->twice;
    };
    const Message waits = repair.record->wholeDisks
        ? Message::tr("These guests will remain stopped until you extract their data manually and "
                      "drop the saved copies: %1",
                      {idsOf(repair.waiting)})
        : Message::tr(
            "These guests will remain stopped until you restore or drop their saved copies: %1",
            {idsOf(repair.waiting)});
    const Message restarts
        = Message::tr("After the repair, these guests will be restarted with the data from %2: %1",
                      {idsOf(repair.restarted), repair.keptNode().text()});
    if (!repair.waiting.isEmpty())
        warn(plan, "splitbrain.waiting", waits);
    if (!repair.restarted.isEmpty())
        warn(plan, "splitbrain.started", restarts);
    for (const StoppedGuest &guest : repair.stranded)
        warnNotRestarted(plan, guest);
    const auto expect = [&plan](const StoppedGuest &guest, GuestChange change) {
        change.name = QString::number(guest.id);
        plan.changes.guests.insert(guest.id, change);
    };
    for (const StoppedGuest &guest : repair.restarted)
        expect(guest,
               {.kind = stopsNow(guest) ? GuestChangeKind::Restarts : GuestChangeKind::Starts,
                .to = guest.on});
    for (const StoppedGuest &guest : repair.waiting + repair.stranded) {
        const StoppedUntil until
            = repair.waiting.contains(guest) ? StoppedUntil::CopyDecision : StoppedUntil::Started;
        if (stopsNow(guest))
            expect(guest, {.kind = GuestChangeKind::Stops, .until = until});
    }
}
} // namespace Core
