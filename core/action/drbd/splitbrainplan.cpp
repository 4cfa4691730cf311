// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/splitbrainplan.h"

#include "core/action/drbd/splitbrainfinish.h"
#include "core/action/drbd/splitbrainrepair.h"
#include "core/action/drbd/splitbrainsaving.h"
#include "core/action/drbd/splitbrainsteps.h"
#include "core/action/steps/outageestimate.h"
#include "core/action/steps/plandraft.h"
#include "core/action/steps/serviceorder.h"
#include "core/model/clusterkind.h"
#include "core/model/firstof.h"

#include <algorithm>

// What speaks against a repair, and what it costs.
namespace Core
{
namespace
{
// Rounded up, so that a plan stands while guests write: 1, 2, 4, 8 MiB, then in steps of 16 and
// more. The exact figures are in splitBrainOf().
Bytes roughly(Bytes exact)
{
    constexpr qint64 mib = 1 << 20;
    qint64 step = mib;
    while (step < exact.value && (step < 16 * mib || exact.value / step >= 16))
        step *= 2;
    return {(exact.value + step - 1) / step * step};
}

QString idsOf(const QList<SplitGuest> &guests)
{
    return listOf(guests, [](const SplitGuest &guest) { return QString::number(guest.id); });
}

struct SplitDraft : PlanDraft {
    const SplitBrainRepair &repair;
    const SplitSide &victim = repair.victim;
    const SplitSide &kept = repair.kept;
};

void judgeKind(SplitDraft &draft)
{
    const Apart &apart = draft.repair.brain.apart;
    if (apart.kind == ApartKind::SplitBrain)
        return;
    draft.block("splitbrain.kind",
                apart.kind == ApartKind::Unknown
                    ? Message::tr("not known to be a split brain: %1", {MessageList{apart.reason}})
                    : Message::tr("This is no split brain: %1", {MessageList{apart.reason}}));
}

void judgeSides(SplitDraft &draft)
{
    const DrbdPair &pair = draft.repair.pair;
    if (!pair.trouble.isEmpty())
        draft.find(Severity::Blocker, "splitbrain.unknown", pair.trouble);
    if (!pair.peer.state || !pair.peer.syntax || !draft.kept.answers)
        draft.block("splitbrain.unknown",
                    Message::tr("not known: the state of %1 on %2",
                                {draft.repair.resource().text(), draft.kept.node.text()}));
    else if (pair.peerDisk() != DiskState::UpToDate)
        draft.block("splitbrain.kept",
                    Message::tr("The copy of %1 is %2: it cannot be the one that is kept",
                                {draft.kept.node.text(), word(pair.peerDisk())}));
    for (const SplitSide *side : {&draft.victim, &draft.kept}) {
        if (isConnected(side->state.connection))
            draft.block("splitbrain.unknown",
                        Message::tr("not known: %1 still says %2",
                                    {side->node.text(), word(side->state.connection)}));
    }
    if (pair.own.state && pair.own.disk() < DiskState::Inconsistent)
        draft.block("splitbrain.victim",
                    Message::tr("%1 has no disk to copy to (%2)",
                                {draft.victim.node.text(), word(pair.own.disk())}));
}

// A guest that runs twice goes on where the copy is kept.
void tellDown(SplitDraft &draft, const QList<SplitGuest> &guests)
{
    if (!guests.isEmpty())
        draft.plan.feels(
            Harm::Outage,
            Message::tr("Down until both copies are the same again: %1", {idsOf(guests)}));
    else if (draft.victim.guests->isEmpty())
        feelNothing(draft.plan);
}

// Whichever of its two processes is ended, the guest may be in it.
void judgeMoves(SplitDraft &draft)
{
    QList<SplitGuest> moving;
    for (const SplitSide *side : {&draft.victim, &draft.kept}) {
        for (const SplitGuest &guest : side->guests.value_or(QList<SplitGuest>())) {
            if (guest.moving && !idsOf(moving).contains(QString::number(guest.id)))
                moving << guest;
        }
    }
    if (!moving.isEmpty())
        draft.block(
            "splitbrain.moving",
            Message::tr("Guest %1 is being migrated: plan the repair again once it has arrived",
                        {idsOf(moving)}));
}

// A stop by qm would be undone by the HA manager, so that there is no way round it.
void judgeService(SplitDraft &draft, const SplitGuest &guest, const HaStatus *ha)
{
    tellKilled(draft.plan, draft.snapshot);
    if (!ha || !ha->quorate || !ha->managerAnswers)
        return draft.block(
            "splitbrain.ha",
            Message::tr("Guest %1 cannot be disabled: no %2 with quorum answers",
                        {QString::number(guest.id), kindOf(draft.snapshot).words().haManager}));
    for (const HaService &service : ha->services) {
        if (service.guest == guest.id && service.frozen)
            draft.block("splitbrain.ha",
                        Message::tr("Guest %1 is frozen: unfreeze it first (%2)",
                                    {QString::number(guest.id),
                                     previewOf(draft.repair.tool().command(ServiceOrder::Thaw,
                                                                           guest.id, {}, {}))}));
    }
}

void judgeGuests(SplitDraft &draft)
{
    // Whoever runs on the kept side may use what is written back there.
    for (const SplitSide *side : {&draft.victim, &draft.kept}) {
        if (!side->guests && (side == &draft.victim || !draft.repair.returns.isEmpty()))
            return draft.block("splitbrain.guests",
                               Message::tr("not known: which guests on %1 have their disks on %2",
                                           {side->node.text(), draft.repair.resource().text()}));
    }
    judgeMoves(draft);
    QList<SplitGuest> own, others, twice, strangers, down;
    for (const SplitGuest &guest : *draft.victim.guests) {
        if (guest.managedElsewhere)
            strangers << guest;
        const bool stays
            = std::ranges::any_of(draft.repair.notStarted,
                                  [&guest](const StoppedGuest &one) { return one.id == guest.id; });
        if (stays)
            down << guest;
        else if (guest.twice)
            twice << guest;
        else
            (goesOnWithItsOwn(draft.repair, guest.id) ? own : others) << guest;
    }
    if (!twice.isEmpty())
        draft.warn("splitbrain.guests",
                   Message::tr("Runs on both nodes, stops on %2 and goes on on %3: %1",
                               {idsOf(twice), draft.victim.node.text(), draft.kept.node.text()}));
    if (!strangers.isEmpty())
        draft.warn("splitbrain.process",
                   Message::tr("Guest %1 belongs to %2 by its configuration or by %4: on %3 its "
                               "process is ended, for the guest like a power cut",
                               {idsOf(strangers), draft.kept.node.text(), draft.victim.node.text(),
                                kindOf(draft.snapshot).words().haManager}));
    if (!others.isEmpty())
        draft.warn("splitbrain.guests",
                   Message::tr("Stopped on %2, and started again at the end with what %3 has: %1",
                               {idsOf(others), draft.victim.node.text(), draft.kept.node.text()}));
    if (!own.isEmpty())
        draft.warn(
            "splitbrain.guests",
            Message::tr(
                "Stopped on %2, and started again at the end with what was written there: %1",
                {idsOf(own), draft.victim.node.text()}));
    tellDown(draft, own + others + down);
    const HaStatus *ha = haView(draft.snapshot);
    for (const SplitGuest &guest : *draft.victim.guests) {
        if (guest.highlyAvailable && !guest.managedElsewhere)
            judgeService(draft, guest, ha);
    }
}

// What lies on the device itself has no volume that could be copied.
void judgeBareDevice(SplitDraft &draft)
{
    const QString device = deviceOn(draft.victim.node, draft.repair.brain);
    if (draft.repair.proveUnwritten() || draft.repair.wish.giveUp.contains(device))
        return;
    draft.block("splitbrain.volumes",
                Message::tr("%1 holds no volume group, and what %2 wrote to it cannot be copied by "
                            "this repair: copy /dev/%3 there yourself",
                            {draft.repair.resource().text(), draft.victim.node.text(), device}));
}

void judgeDifference(SplitDraft &draft)
{
    for (const QString &group : draft.repair.brain.use.groups) {
        if (draft.victim.seqno.value(group) != draft.kept.seqno.value(group))
            draft.warn(
                "splitbrain.seqno",
                Message::tr(
                    "The volume group %1 was changed since: its number is %2 on %3, %4 on %5",
                    {group, QString::number(draft.victim.seqno.value(group)),
                     draft.victim.node.text(), QString::number(draft.kept.seqno.value(group)),
                     draft.kept.node.text()}));
    }
    for (const SplitVolume &volume : *draft.victim.volumes) {
        if (volume.onlyHere && !draft.repair.saved.contains(volume)
            && !draft.repair.wish.giveUp.contains(volume.path()))
            draft.block("splitbrain.onlyhere",
                        Message::tr("The volume %1 is on %2 only and would be gone: save it",
                                    {volume.path(), draft.victim.node.text()}));
    }
}

void judgeVolumes(SplitDraft &draft)
{
    if (!draft.repair.brain.use.groupsKnown)
        return draft.block("splitbrain.volumes",
                           Message::tr("not known: which volume groups lie on %1",
                                       {draft.repair.resource().text()}));
    if (draft.repair.brain.use.groups.isEmpty())
        return judgeBareDevice(draft);
    const bool readable = draft.repair.pair.own.role() == Role::Primary;
    if ((readable && !draft.victim.volumes) || !draft.victim.mustSave)
        return draft.block("splitbrain.volumes",
                           Message::tr("not known: the volumes of %1 on %2",
                                       {draft.repair.resource().text(), draft.victim.node.text()}));
    if (readable && draft.kept.volumes)
        judgeDifference(draft);
}

// Whatever runs on it is its manager's to stop, or a person's.
void judgeWhole(SplitDraft &draft)
{
    const DrbdPair &pair = draft.repair.pair;
    const QList<Argument> words{draft.repair.resource().text(), draft.victim.node.text()};
    if (pair.own.role() == Role::Primary)
        draft.block("splitbrain.primary",
                    Message::tr("%1 is Primary on %2: first stop what uses it there, or move that "
                                "to the other node, until it is Secondary",
                                words));
    // A witness stays with one side of a split brain: that one tells whether it has a disk.
    const QList<DrbdPeer> thirds = pair.own.thirdPeers() + pair.peer.thirdPeers();
    const DrbdPeer *copy = firstOf(thirds, [&thirds](const DrbdPeer &one) {
        return std::ranges::none_of(thirds, [&one](const DrbdPeer &seen) {
            return seen.node == one.node && seen.disk == DiskState::Diskless;
        });
    });
    if (copy)
        draft.block("splitbrain.third",
                    Message::tr("%2 may have a third copy of %1: this repair is for two",
                                {words.first(), copy->node.text()}));
    feelNothing(draft.plan);
}

void judgeSaving(SplitDraft &draft)
{
    if (draft.repair.saved.isEmpty())
        return;
    qint64 size = 0;
    for (const SplitVolume &volume : draft.repair.saved)
        size += volume.size.value;
    const QString &folder = draft.repair.wish.saveFolder;
    const QString names = listOf(draft.repair.saved, &SplitVolume::path);
    if (folder.isEmpty() && size == 0) // DRBD 8 does not tell it
        return draft.block("splitbrain.save",
                           Message::tr("%1 on %2 may hold what was written there alone: choose a "
                                       "folder of %2 to which it is copied before",
                                       {names, draft.victim.node.text()}));
    if (folder.isEmpty())
        return draft.block(
            "splitbrain.save",
            Message::tr("%1 on %2 may hold what was written there alone: choose a folder of %2, on "
                        "a disk of its own with %3 free, to which it is copied before",
                        {names, draft.victim.node.text(), Bytes{size}}));
    const bool plain = folder.startsWith(u'/') && !folder.contains(u'\n')
        && !folder.contains(QStringLiteral("/../")) && !folder.startsWith(QStringLiteral("/dev"));
    if (!plain)
        return draft.block("splitbrain.save", Message::tr("“%1” is no absolute folder", {folder}));
    const QString &node = draft.victim.node.text();
    draft.note(
        "splitbrain.saves",
        draft.repair.brain.whole ? Message::tr(
            "The whole disks below %1 are copied to %2 on %3 before. Nothing is written back",
            {names, folder, node})
                                 : Message::tr("%1 (%2) are copied to %3 on %4 before",
                                               {names, Bytes{size}, folder, node}));
}

void tellGivenUp(SplitDraft &draft)
{
    QStringList lost;
    for (const SplitVolume &volume : draft.victim.mustSave.value_or(QList<SplitVolume>())) {
        if (draft.repair.wish.giveUp.contains(volume.path()))
            lost << volume.path();
    }
    if (!lost.isEmpty())
        draft.warn("splitbrain.givenup",
                   Message::tr("Lost without a copy, as you chose: what %1 wrote to %2",
                               {draft.victim.node.text(), lost.join(QStringLiteral(", "))}));
}

void tellLoss(SplitDraft &draft)
{
    if (!draft.victim.lost)
        return draft.find(Severity::Blocker, "splitbrain.loss", draft.victim.loss);
    if (draft.victim.lost->value == 0)
        return draft.note("splitbrain.loss",
                          Message::tr("Lost: %1", {MessageList{draft.victim.loss}}));
    const bool grows = !draft.victim.guests || !draft.victim.guests->isEmpty();
    draft.warn(
        "splitbrain.loss",
        message(
            grows ? QT_TRANSLATE_NOOP("Core", "Overwritten: up to %1 that were written on %2 alone")
                  : QT_TRANSLATE_NOOP("Core", "Overwritten: %1 that were written on %2 alone"),
            {grows ? roughly(*draft.victim.lost) : *draft.victim.lost, draft.victim.node.text()}));
}

void tellChoice(SplitDraft &draft)
{
    const SplitBrain &brain = draft.repair.brain;
    if (!brain.proposed)
        draft.warn(
            "splitbrain.choice",
            Message::tr("Neither side is recommended: both hold writes that the other has not"));
    else if (*brain.proposed != draft.victim.node)
        draft.warn(
            "splitbrain.choice",
            Message::tr("The other side would be recommended: %1", {MessageList{brain.why}}));
    else
        draft.note("splitbrain.choice", Message::tr("Recommended: %1", {MessageList{brain.why}}));
}

void judge(SplitDraft &draft)
{
    judgeKind(draft);
    judgeSides(draft);
    if (draft.repair.brain.whole) {
        judgeWhole(draft);
    } else {
        judgeGuests(draft);
        judgeVolumes(draft);
    }
    judgeSaving(draft);
    tellGivenUp(draft);
    tellLoss(draft);
    tellChoice(draft);
    draft.warn("splitbrain.final",
               Message::tr("This cannot be undone: once %1 is connected, its own writes are "
                           "overwritten with what %2 has",
                           {draft.victim.node.text(), draft.kept.node.text()}));
}
} // namespace

ActionPlan planSplitBrain(const SplitBrainWish &wish, const ClusterSnapshot &snapshot)
{
    const std::optional<SplitBrain> brain = splitBrainOf(snapshot, wish.resource);
    const SplitBrainPast left = stillLeft(wish.past, snapshot, wish.resource);
    if (!brain && !left.leftNothing())
        return planRest(wish, snapshot, left);
    const DrbdPair pair = pairOf(snapshot, wish.victim, wish.resource);
    ActionPlan plan = begunRepair(wish, pair.peer.node, snapshot);
    SplitBrainRepair repair{wish, snapshot, brain.value_or(SplitBrain()), pair, {}, {}};
    for (const SplitSide &side : std::as_const(repair.brain.sides))
        (side.node == wish.victim ? repair.victim : repair.kept) = side;
    if (!brain || repair.victim.node.isEmpty() || repair.kept.node.isEmpty()) {
        addFinding(plan, Severity::Blocker, "splitbrain.unknown",
                   pair.trouble.isEmpty()
                       ? Message::tr("%1 is not apart: nothing to repair", {wish.resource.text()})
                       : pair.trouble);
        return plan;
    }
    if (nobodyCanRead(repair))
        return planReading(std::move(plan), repair);
    repair.saved = savedOf(repair.victim, wish);
    if (!repair.brain.whole)
        addHomecoming(repair, left);
    SplitDraft draft{{*plan.verb, snapshot, plan, repair.brain.apart.evidence, "rule 15"}, repair};
    judge(draft);
    tellHomecoming(draft.plan, repair, left);
    if (pair.trouble.isEmpty() && pair.peer.state && pair.peer.syntax)
        draft.add(repair.brain.whole ? wholeRepairSteps(repair) : repairSteps(repair));
    return draft.plan;
}
} // namespace Core
