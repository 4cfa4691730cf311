// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/splitbrain.h"

#include "core/action/drbd/drbdpair.h"
#include "core/action/splitbrain/writeorigin.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/health.h"
#include "core/model/health/savedcopies.h"
#include "core/model/prediction/clusterkind.h"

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
    const std::optional<QList<int>> running = runningGuestsOn(machine, use);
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
                                 !view->movingTo.isEmpty() || view->mayRunTwice,
                                 !isManagedOn(*view, machine.name)};
    }
    return guests;
}

std::optional<QList<SplitVolume>> volumesOf(const Machine &machine, const ResourceUse &use)
{
    const std::optional<LogicalVolumes> listedVolumes = volumesOn(machine, use);
    if (!listedVolumes)
        return std::nullopt;
    QList<SplitVolume> volumes;
    for (const LogicalVolume &candidate : *listedVolumes) {
        SplitVolume volume{.group = candidate.group,
                           .name = candidate.name,
                           .size = candidate.size,
                           .active = isActive(candidate),
                           .open = isOpen(candidate),
                           .plain = isPlainVolume(candidate)};
        for (const GuestDisk &disk : use.disks) {
            if (disk.volume == candidate.name && !volume.guests.contains(disk.guest))
                volume.guests << disk.guest;
        }
        volumes << volume;
    }
    return volumes;
}

bool hasSpecialVolumes(const SplitSide &side)
{
    return side.volumes && firstWith(*side.volumes, &SplitVolume::plain, false);
}

// A promotion while disconnected calls the fence-peer handler, which may power off the peer.
bool fencesPeer(const NodeName &node, const ResourceName &resource, const ClusterSnapshot &snapshot)
{
    const DrbdResourceConfig *config = configOf(snapshot, node, resource);
    const DrbdSetting *fencing
        = config ? settingOf(*config, QStringLiteral("disk/fencing")) : nullptr;
    return fencing && fencing->value != u"dont-care";
}

// Returns an empty message if the side's logical volumes can be saved individually.
Message wholeDisksReason(const SplitSide &side, const SplitBrain &brain,
                         const ClusterSnapshot &snapshot)
{
    if (!kindOf(snapshot).haTool())
        return Message::tr("guests cannot be saved separately on this cluster");
    if (!brain.usesLvm)
        return Message::tr("the resource has several volumes or uses DRBD 9");
    if (brain.use.groupsKnown && brain.use.groups.isEmpty())
        return Message::tr("the resource holds no volume group");
    if (std::ranges::any_of(brain.sides, hasSpecialVolumes))
        return Message::tr("the volume group contains snapshots or thin volumes");
    if (side.state.role != Role::Primary
        && (side.state.disk != DiskState::UpToDate
            || fencesPeer(side.node, brain.resource, snapshot)))
        return Message::tr("this node cannot safely be promoted to read its volumes");
    return {};
}

void useWholeDisks(SplitSide &side, const QList<DrbdResource> &volumes)
{
    side.whole = true;
    if (side.state.role == Role::Secondary) // nothing writes to it
        side.guests.emplace();
    side.volumes.emplace();
    for (const DrbdResource &volume : volumes)
        *side.volumes << SplitVolume{.name = QStringLiteral("drbd%1").arg(volume.minor),
                                     .size = volume.size};
}

SplitSide sideOn(const Machine &machine, const SplitBrain &brain, const QList<GuestView> &guests)
{
    SplitSide side;
    side.node = machine.name;
    side.state = brain.apart.sides.value(machine.name);
    side.answers = brain.apart.sides.contains(machine.name);
    side.guests = guestsOn(machine, brain.use, guests);
    // LVM can read the device only on a Primary; any earlier volume list is stale.
    if (!side.answers || side.state.role != Role::Primary)
        return side;
    side.volumes = volumesOf(machine, brain.use);
    for (const QString &group : brain.use.groups) {
        if (const std::optional<quint64> seqno = seqnoOn(machine, group))
            side.seqno.insert(group, *seqno);
    }
    return side;
}

void markUniqueVolumes(SplitSide &side, const SplitSide &other)
{
    if (!side.volumes || !other.volumes)
        return;
    for (SplitVolume &volume : *side.volumes) {
        volume.onlyHere = std::ranges::none_of(*other.volumes, [&](const SplitVolume &there) {
            return there.path() == volume.path();
        });
    }
}

bool isUsedByRunningGuest(const SplitSide &side, const SplitVolume &volume)
{
    return std::ranges::any_of(
        *side.guests, [&](const SplitGuest &guest) { return volume.guests.contains(guest.id); });
}

Message dataLossText(const SplitSide &side)
{
    if (!side.lost)
        return Message::tr("The amount of data written on %1 since the split brain is unknown",
                           {side.node.text()});
    if (side.lost->value == 0)
        return Message::tr("nothing (no writes on %1 since the split brain)", {side.node.text()});
    return Message::tr("%1 written on %2 since the split brain", {*side.lost, side.node.text()});
}

bool ranOnlyOnOtherSide(const SplitVolume &volume, const SplitSide &side, const SplitSide &other,
                        const SplitFacts &split, const ClusterSnapshot &snapshot)
{
    if (volume.guests.isEmpty() || volume.onlyHere || (side.volumes && volume.active)
        || !other.guests || !isUsedByRunningGuest(other, volume))
        return false;
    // A guest that was started on the other node during the split may have run on this node first,
    // without leaving a trace.
    const qint64 splitAt = split.since.isValid() ? split.since.toSecsSinceEpoch() : 0;
    return std::ranges::all_of(volume.guests, [&](int guest) {
        return lastStartsOf(guest, snapshot).value(other.node, -1) < splitAt
            && writeOriginOf(guest, split, snapshot) == WriteOrigin::KeptSide;
    });
}

void assessLoss(SplitSide &side, const SplitSide &other, const SplitBrain &brain,
                const ClusterSnapshot &snapshot)
{
    side.lost = side.state.changed;
    side.loss = dataLossText(side);
    side.mustSave = side.volumes || other.whole ? side.volumes : other.volumes;
    if (!side.mustSave)
        return;
    // A running guest writes when it shuts down.
    if (side.lost == Bytes() && side.guests && side.guests->isEmpty())
        side.mustSave->clear();
    const SplitFacts split{.discarded = side.node, .kept = other.node, .since = brain.apart.since};
    for (const SplitVolume &volume : std::as_const(*side.mustSave)) {
        if (ranOnlyOnOtherSide(volume, side, other, split, snapshot))
            side.keptOnly << volume;
    }
}

// The properties of a side that matter in choosing the victim.
struct VictimCandidate {
    const SplitSide &side;
    bool hasUpToDateDisk() const { return side.state.disk == DiskState::UpToDate; }
    bool hasNoExclusiveWrites() const { return side.lost && side.lost->value == 0; }
    bool hasGuests() const { return !side.guests || !side.guests->isEmpty(); }
};

void setProposedVictim(SplitBrain &brain, const VictimCandidate &victim, Message why)
{
    brain.proposed = victim.side.node;
    brain.why = std::move(why);
}

// The missing fact that prevents proposing a victim. Empty if nothing is missing.
Message missingFactText(const SplitBrain &brain)
{
    if (brain.apart.kind != DisconnectCause::SplitBrain)
        return Message::tr("no split brain is confirmed: %1", {MessageList{brain.apart.reason}});
    if (brain.sides.size() != 2)
        return Message::tr("the state of the resource is unknown on at least one node");
    for (const SplitSide &side : brain.sides) {
        if (!side.answers)
            return Message::tr("the DRBD state on %1 is unknown", {side.node.text()});
        // A side that still appears connected has an older report than its peer, so its out-of-sync
        // count does not include its own writes.
        if (isConnected(side.state.connection))
            return Message::tr("unknown: %1 still reports %2",
                               {side.node.text(), word(side.state.connection)});
        if (!side.guests && brain.usesLvm)
            return Message::tr("cannot determine which guests on %1 have disks on %2",
                               {side.node.text(), brain.resource.text()});
    }
    return {};
}

bool proposeByDisks(SplitBrain &brain, const VictimCandidate &a, const VictimCandidate &b)
{
    if (a.hasUpToDateDisk() && b.hasUpToDateDisk())
        return false;
    if (a.hasUpToDateDisk() != b.hasUpToDateDisk()) {
        const VictimCandidate &worse = a.hasUpToDateDisk() ? b : a;
        setProposedVictim(brain, worse,
                          Message::tr("the copy on %1 is %2, so only the other copy is valid",
                                      {worse.side.node.text(), word(worse.side.state.disk)}));
    } else {
        brain.why = Message::tr("neither copy is UpToDate");
    }
    return true;
}

bool proposeByChanges(SplitBrain &brain, const VictimCandidate &a, const VictimCandidate &b)
{
    if (a.hasNoExclusiveWrites() && b.hasNoExclusiveWrites()) {
        const VictimCandidate &idle = b.hasGuests() && !a.hasGuests() ? a : b;
        setProposedVictim(
            brain, idle,
            Message::tr("no data will be lost, because neither node has written any since the "
                        "split brain"));
        return true;
    }
    if (!a.hasNoExclusiveWrites() && !b.hasNoExclusiveWrites())
        return false;
    const VictimCandidate &idle = a.hasNoExclusiveWrites() ? a : b;
    setProposedVictim(
        brain, idle,
        Message::tr("no data will be lost, because %1 has not written any since the split brain",
                    {idle.side.node.text()}));
    return true;
}

void recommendVictim(SplitBrain &brain)
{
    brain.why = missingFactText(brain);
    if (!brain.why.isEmpty())
        return;
    const VictimCandidate a{brain.sides[0]};
    const VictimCandidate b{brain.sides[1]};
    if (proposeByDisks(brain, a, b) || proposeByChanges(brain, a, b))
        return;
    // Rule 15: only the user can choose between two losses. A side may hold new data even if no
    // guest runs there now.
    brain.why = Message::tr("data has changed on both nodes. Discarding the copy on %1 loses %2; "
                            "discarding the copy on %3 loses %4",
                            {a.side.node.text(), MessageList{a.side.loss}, b.side.node.text(),
                             MessageList{b.side.loss}});
}

// DRBD discards all volumes of a resource at once, so each side's changes are summed over them.
QList<Apart> disconnectionsByResource(const ClusterSnapshot &snapshot)
{
    QList<Apart> all;
    for (Apart split : disconnectedResources(snapshot)) {
        const auto known = std::ranges::find(all, split.resource, &Apart::resource);
        if (known == all.end()) {
            all << split;
            continue;
        }
        if (split.kind == DisconnectCause::SplitBrain && known->kind != DisconnectCause::SplitBrain)
            std::swap(*known, split);
        for (auto side = known->sides.begin(); side != known->sides.end(); ++side) {
            const DisconnectedSide more = split.sides.value(side.key());
            side->changed = side->changed && more.changed
                ? std::optional(Bytes{side->changed->value + more.changed->value})
                : std::nullopt;
        }
    }
    return all;
}

bool usesLvm(const ResourceName &resource, const ClusterSnapshot &snapshot)
{
    return kindOf(snapshot).haTool()
        && std::ranges::none_of(nodesOf(snapshot), [&](const NodeName &node) {
               const DrbdPair pair = pairOf(snapshot, node, resource);
               return pair.volumes.size() > 1 || pair.local.syntax == DrbdSyntax::Since9;
           });
}

SplitBrain analyzeSplitBrain(const ClusterSnapshot &snapshot, const Apart &apart,
                             const QList<GuestView> &guests)
{
    SplitBrain brain;
    brain.resource = apart.resource;
    brain.minor = apart.minor;
    brain.apart = apart;
    brain.usesLvm = usesLvm(apart.resource, snapshot);
    brain.use = brain.usesLvm
        ? resourceUseOf(snapshot, apart.resource, apart.minor)
        : resourceUseOf(snapshot, pairOf(snapshot, apart.sides.firstKey(), apart.resource));
    for (const NodeName &node : nodesOf(snapshot))
        brain.sides << sideOn(*snapshot.machines.constFind(node), brain, guests);
    if (brain.sides.size() == 2) {
        markUniqueVolumes(brain.sides[0], brain.sides[1]);
        markUniqueVolumes(brain.sides[1], brain.sides[0]);
    }
    for (SplitSide &side : brain.sides)
        side.wholeDiskReason = side.answers ? wholeDisksReason(side, brain, snapshot) : Message();
    for (SplitSide &side : brain.sides) {
        if (!side.wholeDiskReason.isEmpty())
            useWholeDisks(side, volumesOf(snapshot, side.node, apart.resource));
    }
    for (SplitSide &side : brain.sides) {
        const SplitSide &other
            = brain.sides.first().node == side.node ? brain.sides.last() : brain.sides.first();
        assessLoss(side, other, brain, snapshot);
    }
    recommendVictim(brain);
    return brain;
}
} // namespace

QList<SplitBrain> splitBrains(const ClusterSnapshot &snapshot)
{
    const QList<GuestView> guests = guestsOf(snapshot);
    QList<SplitBrain> all;
    for (const Apart &apart : disconnectionsByResource(snapshot))
        all << analyzeSplitBrain(snapshot, apart, guests);
    return all;
}

std::optional<SplitBrain> splitBrainOf(const ClusterSnapshot &snapshot,
                                       const ResourceName &resource)
{
    const QList<Apart> all = disconnectionsByResource(snapshot);
    const Apart *found = firstWith(all, &Apart::resource, resource);
    return found ? std::optional(analyzeSplitBrain(snapshot, *found, guestsOf(snapshot)))
                 : std::nullopt;
}
} // namespace Core
