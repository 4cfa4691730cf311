// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/splitbrainfinish.h"

#include "core/action/drbd/splitbrainfolder.h"
#include "core/action/drbd/splitbrainsaving.h"
#include "core/action/drbd/splitbrainsteps.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/outageestimate.h"

#include <algorithm>

// What a repair that stopped half way left undone, taken up again.
namespace Core
{
namespace
{
bool runsAnywhere(int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(snapshot.machines, [guest](const Machine &machine) {
        const RunningGuests *running = freshFact(machine, machine.running);
        return running && running->ids.contains(guest);
    });
}

// Of those that still exist and run nowhere. qm starts a guest only where its file is now.
QList<StoppedGuest> stillStopped(const QList<StoppedGuest> &stopped,
                                 const ClusterSnapshot &snapshot)
{
    QList<StoppedGuest> still;
    for (StoppedGuest one : stopped) {
        const std::optional<GuestView> guest = guestNumber(one.id, snapshot);
        if (!guest || runsAnywhere(one.id, snapshot))
            continue;
        if (!one.highlyAvailable && !guest->home.isEmpty())
            one.on = guest->home;
        still << one;
    }
    return still;
}

// As a machine that can read the device lists it; 0: nobody does now.
Bytes volumeSizeNow(const QString &volume, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        const LogicalVolumes *volumes = freshFact(machine, machine.logicalVolumes);
        for (const LogicalVolume &one : volumes ? *volumes : LogicalVolumes()) {
            if (one.group + u'/' + one.name == volume)
                return one.size;
        }
    }
    return {};
}

NodeName whereItStopped(const SplitBrainWish &wish, const SplitBrainPast &left)
{
    if (!wish.victim.isEmpty())
        return wish.victim;
    if (!left.lowered.isEmpty())
        return left.lowered.first();
    return left.returns.isEmpty() ? left.stopped.first().on : left.returns.first().on;
}

int minorOf(const ResourceName &resource, const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        if (const std::optional<DrbdResource> side = sideOf(snapshot, node, resource))
            return side->minor;
    }
    return -1;
}

// What the volume holds is not lost to what is written back over it: even where the kept side wrote
// nothing alone, its guest may run there while the copies become one.
VolumeReturn returnOf(const SplitBrainRepair &repair, const SplitVolume &volume)
{
    return {volume.path(),
            copyFile(repair, repair.victim.node, volume),
            volume.onlyHere ? QString() : copyFile(repair, repair.kept.node, volume),
            repair.victim.node,
            volume.size,
            volume.onlyHere};
}

// Where it finds its disks at the end: LVM reads no Secondary. qm starts a guest only where its
// file is, the HA manager on either node. Empty: nowhere.
NodeName startsOn(const SplitBrainRepair &repair, const StoppedGuest &guest)
{
    const ResourceUse &use = repair.brain.use;
    if (use.guestsKnown && !use.guests.contains(guest.id)) // its disks were moved away since
        return guest.on;
    const DrbdPair &pair = repair.pair;
    const bool own = pair.own.node == guest.on;
    const auto opens = [&repair](const DrbdSide &side) {
        return side.role() != Role::Secondary || repair.raised.contains(side.node);
    };
    if (opens(own ? pair.own : pair.peer))
        return guest.on;
    const DrbdSide &other = own ? pair.peer : pair.own;
    return guest.highlyAvailable && opens(other) ? other.node : NodeName();
}

// Once it is known who is made Primary.
void addStarts(SplitBrainRepair &repair, const QList<StoppedGuest> &guests)
{
    for (StoppedGuest guest : guests) {
        const NodeName node = startsOn(repair, guest);
        if (!node.isEmpty())
            guest.on = node;
        (node.isEmpty() ? repair.notStarted : repair.started) << guest;
    }
}
} // namespace

QList<int> ownersOf(const QString &volume, const ResourceUse &use)
{
    QList<int> guests;
    for (const GuestDisk &disk : use.disks) {
        if (volume.section(u'/', 1) == disk.volume && !guests.contains(disk.guest))
            guests << disk.guest;
    }
    return guests;
}

SplitBrainPast stillLeft(const SplitBrainPast &past, const ClusterSnapshot &snapshot,
                         const ResourceName &resource)
{
    const ResourceUse use = useOf(snapshot, resource, minorOf(resource, snapshot));
    SplitBrainPast left = past;
    left.stopped = stillStopped(past.stopped, snapshot);
    left.lowered.removeIf([&](const NodeName &node) {
        const std::optional<DrbdResource> side = sideOf(snapshot, node, resource);
        return side && side->role == Role::Primary;
    });
    left.returns.removeIf([&](const VolumeReturn &one) {
        const QList<int> guests = ownersOf(one.volume, use);
        return !one.begun && std::ranges::any_of(guests, [&](int guest) {
            return runsAnywhere(guest, snapshot);
        });
    });
    for (VolumeReturn &one : left.returns) {
        if (const Bytes size = volumeSizeNow(one.volume, snapshot); size.value > 0) {
            one.size = size;
            one.gone = false;
        }
        // Whatever was known when it was promised: a guest may have run and written there since.
        const QString replaced = one.file.chopped(4) + QStringLiteral("-replaced.raw");
        one.aside = one.gone ? QString()
                             : unusedFile(one.aside.isEmpty() ? replaced : one.aside, past.files);
    }
    return left;
}

// An earlier repair's promise goes first: its copy is the one that the guest ran on last.
void addHomecoming(SplitBrainRepair &repair, const SplitBrainPast &left)
{
    repair.returns = left.returns;
    for (const SplitVolume &volume : std::as_const(repair.saved)) {
        const bool promised = std::ranges::any_of(
            left.returns, [&](const VolumeReturn &one) { return one.volume == volume.path(); });
        if (!promised && repair.wish.putBack.contains(volume.path())
            && mayPutBack(repair.brain, repair.victim.node, volume))
            repair.returns << returnOf(repair, volume);
    }
    repair.raised = left.lowered;
    const bool writes = std::ranges::any_of(
        repair.returns, [&](const VolumeReturn &one) { return one.on == repair.victim.node; });
    if ((repair.pair.own.role() == Role::Primary || writes)
        && !repair.raised.contains(repair.victim.node))
        repair.raised << repair.victim.node;
    QList<StoppedGuest> stopped;
    for (const SplitGuest &guest : repair.victim.guests.value_or(QList<SplitGuest>())) {
        const bool disabled = guest.highlyAvailable && !guest.managedElsewhere;
        if (guest.twice && !disabled)
            continue; // it goes on there
        const bool there = guest.twice || (guest.managedElsewhere && !guest.highlyAvailable);
        stopped << StoppedGuest{guest.id, guest.highlyAvailable,
                                there ? repair.kept.node : repair.victim.node};
    }
    addStarts(repair, stopped + left.stopped);
}

bool goesOnWithItsOwn(const SplitBrainRepair &repair, int guest)
{
    const auto returned = [&](const GuestDisk &disk) {
        return std::ranges::any_of(repair.returns, [&](const VolumeReturn &one) {
            return one.volume.section(u'/', 1) == disk.volume;
        });
    };
    return std::ranges::all_of(repair.brain.use.disks, [&](const GuestDisk &disk) {
        return disk.guest != guest || returned(disk);
    });
}

void tellHomecoming(ActionPlan &plan, const SplitBrainRepair &repair, const SplitBrainPast &left)
{
    for (const VolumeReturn &one : repair.returns) {
        if (one.size.value == 0)
            block(plan, "splitbrain.volumes",
                  Message::tr("not known: the size of %1", {one.volume}));
        if (one.aside.isEmpty())
            note(plan, "splitbrain.returns",
                 Message::tr("At the end %1 is written back from %2", {one.volume, one.file}));
        else
            note(plan, "splitbrain.returns",
                 Message::tr(
                     "At the end %1 is written back from %2; what it held until then is in %3",
                     {one.volume, one.file, one.aside}));
    }
    for (const StoppedGuest &guest : std::as_const(repair.started)) {
        if (std::ranges::find(left.stopped, guest.id, &StoppedGuest::id) != left.stopped.cend())
            note(plan, "splitbrain.started",
                 Message::tr(
                     "Guest %1 was stopped for a repair that did not end: it starts again on %2",
                     {QString::number(guest.id), guest.on.text()}));
    }
    for (const StoppedGuest &guest : std::as_const(repair.notStarted))
        warn(plan, "splitbrain.notstarted",
             Message::tr("Guest %1 is not started again, since %2 is Secondary on %3: make it "
                         "Primary there or migrate the guest, then start it",
                         {QString::number(guest.id), repair.resource().text(), guest.on.text()}));
}

namespace
{

// LVM reads no Secondary. Where both are, one becomes Primary, and the rest is planned on what is
// seen then.
void addRest(SplitBrainRepair &repair, const SplitBrainPast &left)
{
    repair.raised = left.lowered;
    for (const VolumeReturn &one : left.returns) {
        const DrbdSide &side = repair.pair.own.node == one.on ? repair.pair.own : repair.pair.peer;
        if (side.role() == Role::Secondary && !repair.raised.contains(one.on))
            repair.raised << one.on;
    }
    const bool hidden = std::ranges::any_of(
        left.returns, [](const VolumeReturn &one) { return one.size.value == 0; });
    if (hidden && repair.pair.own.role() == Role::Secondary
        && repair.pair.peer.role() == Role::Secondary)
        return;
    repair.returns = left.returns;
    addStarts(repair, left.stopped);
}

void judgeMixtures(ActionPlan &plan, const SplitBrainRepair &repair)
{
    for (const VolumeReturn &one : repair.returns) {
        for (const int guest : ownersOf(one.volume, repair.brain.use)) {
            if (one.begun && runsAnywhere(guest, repair.snapshot))
                block(plan, "splitbrain.mixture",
                      Message::tr("Guest %1 runs on %2, which is a mixture of two copies: it was "
                                  "being written back from %3. Stop the guest first",
                                  {QString::number(guest), one.volume, one.file}));
        }
    }
}
} // namespace

// Both sides are together: nothing is thrown away any more.
ActionPlan planRest(const SplitBrainWish &wish, const ClusterSnapshot &snapshot,
                    const SplitBrainPast &left)
{
    const NodeName node = whereItStopped(wish, left);
    SplitBrainRepair repair{wish, snapshot, {}, pairOf(snapshot, node, wish.resource), {}, {}};
    repair.brain.resource = wish.resource;
    repair.brain.minor = repair.pair.minor;
    repair.brain.use = useOf(snapshot, wish.resource, repair.pair.minor);
    repair.victim.node = node;
    repair.kept.node = repair.pair.peer.node;
    addRest(repair, left);
    ActionPlan plan = planFor(Verb{VerbKind::Repair, node, {}, 0, wish.resource}, snapshot,
                              Message::tr("Finish the repair of %1", {wish.resource.text()}));
    plan.touches = nodesOf(snapshot);
    if (!repair.returns.isEmpty())
        plan.confirmation = {ConfirmationKind::TypeName, wish.resource.text(), true};
    feelNothing(plan);
    if (!kindOf(snapshot).haTool())
        block(plan, "cluster.kind",
              Message::tr("A cluster of %1 has no such action",
                          {kindOf(snapshot).words().haManager}));
    const DrbdPair &pair = repair.pair;
    if (!pair.trouble.isEmpty() || !pair.peer.state || !pair.peer.syntax)
        addFinding(plan, Severity::Blocker, "splitbrain.unknown",
                   pair.trouble.isEmpty()
                       ? Message::tr("not known: the state of %1 on %2",
                                     {wish.resource.text(), pair.peer.node.text()})
                       : pair.trouble);
    if (repair.returns != left.returns)
        tellReading(plan, wish.resource);
    else
        tellHomecoming(plan, repair, left);
    judgeMixtures(plan, repair);
    if (plan.blocked())
        return plan;
    plan.steps = folderSteps(repair);
    addReturn(plan.steps, repair);
    return plan;
}

void tellReading(ActionPlan &plan, const ResourceName &resource)
{
    note(plan, "splitbrain.reading",
         Message::tr("Both sides of %1 are Secondary, so that nobody can list its volumes. Nothing "
                     "is thrown away yet: plan the repair again afterwards",
                     {resource.text()}));
}

bool nobodyCanRead(const SplitBrainRepair &repair)
{
    const DrbdPair &pair = repair.pair;
    return repair.brain.apart.kind == ApartKind::SplitBrain && !repair.brain.use.groupsKnown
        && !repair.brain.whole && pair.trouble.isEmpty() && pair.peer.state
        && pair.own.role() == Role::Secondary && pair.peer.role() == Role::Secondary
        && pair.own.disk() == DiskState::UpToDate && !isConnected(pair.own.connection())
        && !isConnected(pair.peer.connection());
}

ActionPlan planReading(ActionPlan plan, const SplitBrainRepair &repair)
{
    plan.title = Message::tr("Make %1 Primary on %2 to see what it holds",
                             {repair.resource().text(), repair.victim.node.text()});
    plan.confirmation = {ConfirmationKind::OneClick, {}, false};
    feelNothing(plan);
    tellReading(plan, repair.resource());
    plan.steps = readingSteps(repair);
    return plan;
}
} // namespace Core
