// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/splitbrain.h"

#include "core/action/drbd/drbdpair.h"
#include "core/model/clusterkind.h"
#include "core/model/firstof.h"
#include "core/model/freshfacts.h"
#include "core/model/health.h"

#include <algorithm>

namespace Core
{
namespace
{
bool isManagedOn(const GuestView &guest, const NodeName &node)
{
    if (guest.service)
        return guest.service->owner == node;
    return guest.home.isEmpty() || guest.home == node;
}

std::optional<QList<SplitGuest>> guestsOn(const Machine &machine, const ResourceUse &use,
                                          const QList<GuestView> &all)
{
    const std::optional<QList<int>> running = runningOn(machine, use);
    if (!running)
        return std::nullopt;
    QList<SplitGuest> guests;
    for (const int id : *running) {
        const auto view = std::ranges::find(all, id, &GuestView::id);
        if (view == all.cend())
            guests << SplitGuest{id};
        else
            guests << SplitGuest{id,
                                 view->name,
                                 view->highlyAvailable,
                                 runsTwice(*view),
                                 !view->movingTo.isEmpty(),
                                 !isManagedOn(*view, machine.name)};
    }
    return guests;
}

std::optional<QList<SplitVolume>> volumesOf(const Machine &machine, const ResourceUse &use)
{
    const std::optional<LogicalVolumes> told = volumesOn(machine, use);
    if (!told)
        return std::nullopt;
    QList<SplitVolume> volumes;
    for (const LogicalVolume &one : *told) {
        SplitVolume volume{one.group, one.name, one.size, {}, isActive(one), false};
        for (const GuestDisk &disk : use.disks) {
            if (disk.volume == one.name && !volume.guests.contains(disk.guest))
                volume.guests << disk.guest;
        }
        volumes << volume;
    }
    return volumes;
}

// Nobody writes to a Secondary.
void takeWhole(SplitSide &side, const QList<DrbdResource> &volumes)
{
    if (side.state.role == Role::Secondary)
        side.guests.emplace();
    side.volumes.emplace();
    for (const DrbdResource &volume : volumes)
        *side.volumes << SplitVolume{{}, QStringLiteral("drbd%1").arg(volume.minor), volume.size};
}

SplitSide sideOn(const Machine &machine, const SplitBrain &brain, const QList<GuestView> &guests)
{
    SplitSide side;
    side.node = machine.name;
    side.state = brain.apart.sides.value(machine.name);
    side.answers = brain.apart.sides.contains(machine.name);
    side.guests = guestsOn(machine, brain.use, guests);
    // LVM reads the device of a Primary only; what it told before that is old.
    if (!side.answers || side.state.role != Role::Primary)
        return side;
    side.volumes = volumesOf(machine, brain.use);
    for (const QString &group : brain.use.groups) {
        if (const std::optional<quint64> seqno = seqnoOn(machine, group))
            side.seqno.insert(group, *seqno);
    }
    return side;
}

void markAlone(SplitSide &side, const SplitSide &other)
{
    if (!side.volumes || !other.volumes)
        return;
    for (SplitVolume &volume : *side.volumes) {
        volume.onlyHere = std::ranges::none_of(*other.volumes, [&](const SplitVolume &there) {
            return there.path() == volume.path();
        });
    }
}

bool runsHere(const SplitSide &side, const SplitVolume &volume)
{
    return std::ranges::any_of(
        *side.guests, [&](const SplitGuest &guest) { return volume.guests.contains(guest.id); });
}

Message lossOf(const SplitSide &side)
{
    if (!side.lost)
        return Message::tr("not known: how much was written on %1 alone", {side.node.text()});
    if (side.lost->value == 0)
        return Message::tr("nothing, since %1 wrote nothing alone", {side.node.text()});
    return Message::tr("%1 that were written on %2 alone", {*side.lost, side.node.text()});
}

void weigh(SplitSide &side, const std::optional<QList<SplitVolume>> &byTheOther)
{
    side.lost = side.state.changed;
    side.loss = lossOf(side);
    const std::optional<QList<SplitVolume>> &known = side.volumes ? side.volumes : byTheOther;
    if (!known)
        return;
    side.mustSave = known;
    if (side.lost && side.lost->value == 0 && side.guests) // who runs there writes still
        side.mustSave->removeIf([&](const SplitVolume &one) { return !runsHere(side, one); });
}

// A side as it counts in the choice of the victim.
struct Weight {
    const SplitSide &side;
    bool good() const { return side.state.disk == DiskState::UpToDate; }
    bool unchanged() const { return side.lost && side.lost->value == 0; }
    bool hasGuests() const { return !side.guests || !side.guests->isEmpty(); }
};

void propose(SplitBrain &brain, const Weight &victim, Message why)
{
    brain.proposed = victim.side.node;
    brain.why = std::move(why);
}

// What has to be known before anybody is named. Empty: it is.
Message missingFact(const SplitBrain &brain)
{
    if (brain.apart.kind != ApartKind::SplitBrain)
        return Message::tr("this is not known to be a split brain: %1",
                           {MessageList{brain.apart.reason}});
    if (brain.sides.size() != 2)
        return Message::tr("not known: the two sides of the resource");
    for (const SplitSide &side : brain.sides) {
        if (!side.answers)
            return Message::tr("not known: %1 does not answer", {side.node.text()});
        // Its answer is older than the other's: what it counts as different is not what it wrote
        // alone.
        if (isConnected(side.state.connection))
            return Message::tr("not known: %1 still says %2",
                               {side.node.text(), word(side.state.connection)});
        if (!side.guests && !brain.whole)
            return Message::tr("not known: which guests on %1 have their disks on %2",
                               {side.node.text(), brain.resource.text()});
    }
    return {};
}

bool proposeByDisks(SplitBrain &brain, const Weight &a, const Weight &b)
{
    if (a.good() && b.good())
        return false;
    if (a.good() != b.good()) {
        const Weight &poor = a.good() ? b : a;
        propose(brain, poor,
                Message::tr("the copy of %1 is %2, only the other is good",
                            {poor.side.node.text(), word(poor.side.state.disk)}));
    } else {
        brain.why = Message::tr("neither copy is UpToDate");
    }
    return true;
}

bool proposeByChanges(SplitBrain &brain, const Weight &a, const Weight &b)
{
    if (a.unchanged() && b.unchanged()) {
        const Weight &idle = b.hasGuests() && !a.hasGuests() ? a : b;
        propose(brain, idle,
                Message::tr("nothing is lost, since neither side wrote anything alone"));
        return true;
    }
    if (!a.unchanged() && !b.unchanged())
        return false;
    const Weight &idle = a.unchanged() ? a : b;
    propose(brain, idle,
            Message::tr("nothing is lost, since %1 wrote nothing alone", {idle.side.node.text()}));
    return true;
}

void recommend(SplitBrain &brain)
{
    brain.why = missingFact(brain);
    if (!brain.why.isEmpty())
        return;
    const Weight a{brain.sides[0]};
    const Weight b{brain.sides[1]};
    if (proposeByDisks(brain, a, b) || proposeByChanges(brain, a, b))
        return;
    // Rule 15: nobody but a person can choose between two losses. That no guest runs on a side now
    // says nothing of what was written there.
    brain.why = Message::tr("both sides were written to. Lost with %1: %2. Lost with %3: %4",
                            {a.side.node.text(), MessageList{a.side.loss}, b.side.node.text(),
                             MessageList{b.side.loss}});
}

// DRBD discards all volumes of a resource at once: what each side wrote alone is that of all of
// them.
QList<Apart> apartWholes(const ClusterSnapshot &snapshot)
{
    QList<Apart> all;
    for (Apart one : apartResources(snapshot)) {
        const auto known = std::ranges::find(all, one.resource, &Apart::resource);
        if (known == all.end()) {
            all << one;
            continue;
        }
        if (one.kind == ApartKind::SplitBrain && known->kind != ApartKind::SplitBrain)
            std::swap(*known, one);
        for (auto side = known->sides.begin(); side != known->sides.end(); ++side) {
            const ApartSide more = one.sides.value(side.key());
            side->changed = side->changed && more.changed
                ? std::optional(Bytes{side->changed->value + more.changed->value})
                : std::nullopt;
        }
    }
    return all;
}

bool isSavedWhole(const ResourceName &resource, const ClusterSnapshot &snapshot)
{
    return !kindOf(snapshot).haTool()
        || std::ranges::any_of(nodesOf(snapshot), [&](const NodeName &node) {
               const DrbdPair pair = pairOf(snapshot, node, resource);
               return pair.volumes.size() > 1 || pair.own.syntax == DrbdSyntax::Since9;
           });
}

SplitBrain brainOf(const ClusterSnapshot &snapshot, const Apart &apart,
                   const QList<GuestView> &guests)
{
    SplitBrain brain;
    brain.resource = apart.resource;
    brain.minor = apart.minor;
    brain.apart = apart;
    brain.whole = isSavedWhole(apart.resource, snapshot);
    brain.use = brain.whole
        ? useOf(snapshot, pairOf(snapshot, apart.sides.firstKey(), apart.resource))
        : useOf(snapshot, apart.resource, apart.minor);
    for (const NodeName &node : nodesOf(snapshot)) {
        brain.sides << sideOn(*snapshot.machines.constFind(node), brain, guests);
        if (brain.whole && brain.sides.last().answers)
            takeWhole(brain.sides.last(), volumesOf(snapshot, node, apart.resource));
    }
    if (brain.sides.size() == 2 && !brain.whole) {
        markAlone(brain.sides[0], brain.sides[1]);
        markAlone(brain.sides[1], brain.sides[0]);
    }
    for (SplitSide &side : brain.sides) {
        const SplitSide &other
            = brain.sides.first().node == side.node ? brain.sides.last() : brain.sides.first();
        weigh(side, other.volumes);
    }
    recommend(brain);
    return brain;
}
} // namespace

QString deviceOn(const NodeName &node, const SplitBrain &brain)
{
    const auto side = brain.apart.sides.constFind(node);
    return QStringLiteral("drbd%1").arg(side == brain.apart.sides.cend() ? brain.minor
                                                                         : side->minor);
}

QList<SplitBrain> splitBrains(const ClusterSnapshot &snapshot)
{
    const QList<GuestView> guests = guestsOf(snapshot);
    QList<SplitBrain> all;
    for (const Apart &apart : apartWholes(snapshot))
        all << brainOf(snapshot, apart, guests);
    return all;
}

std::optional<SplitBrain> splitBrainOf(const ClusterSnapshot &snapshot,
                                       const ResourceName &resource)
{
    const QList<Apart> all = apartWholes(snapshot);
    const Apart *found = firstWith(all, &Apart::resource, resource);
    return found ? std::optional(brainOf(snapshot, *found, guestsOf(snapshot))) : std::nullopt;
}

bool mayPutBack(const SplitBrain &brain, const NodeName &victim, const SplitVolume &volume)
{
    const auto another = [&volume](const SplitVolume &there) {
        return there.path() == volume.path() && there.size != volume.size;
    };
    return !brain.whole && std::ranges::none_of(brain.sides, [&](const SplitSide &side) {
        if (side.node == victim)
            return false;
        const QList<SplitVolume> there = side.volumes.value_or(QList<SplitVolume>());
        return (side.guests && runsHere(side, volume)) || std::ranges::any_of(there, another);
    });
}
} // namespace Core
