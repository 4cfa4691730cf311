// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/randomevents.h"

#include "mechanisms/guesthost.h"

#include <algorithm>
#include <array>

// Each statement draws at most one random number, because the evaluation order of arguments depends
// on the compiler.
namespace Histories
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int guestOutsideHa = 103;

QStringList policySetup(Dice &dice, const QString &resource)
{
    const std::array<QStringList, 3> choices{
        {{u"disconnect"_s, u"discard-younger-primary"_s, u"discard-older-primary"_s,
          u"discard-zero-changes"_s, u"discard-least-changes"_s, u"discard-node-node1"_s,
          u"discard-node-node2"_s},
         {u"disconnect"_s, u"consensus"_s, u"violently-as0p"_s, u"discard-secondary"_s,
          u"call-pri-lost-after-sb"_s},
         {u"disconnect"_s, u"disconnect"_s, u"violently-as0p"_s, u"call-pri-lost-after-sb"_s}}};
    const bool adjusted = dice.chance(85); // otherwise the files differ from the running options
    QStringList events;
    for (std::size_t primaries = 0; primaries < choices.size(); ++primaries) {
        const QString option = u"%1 after-sb-%2pri %3"_s.arg(resource).arg(primaries).arg(
            dice.oneOf(choices[primaries]));
        events << u"drbd-option "_s + option;
        if (adjusted)
            events << u"drbd-running node1 "_s + option << u"drbd-running node2 "_s + option;
    }
    return events;
}

QString diskOf(const Lab::Guest &guest, Dice &dice, const Lab::World &world)
{
    const Lab::GuestDisk &disk = guest.disks.at(std::size_t(dice.below(std::ssize(guest.disks))));
    return QString::fromStdString(world.resource(disk.resource)->volumeGroup + '/' + disk.volume);
}

bool isSplitEverywhere(const Lab::World &world)
{
    return std::ranges::none_of(world.resources, [](const Lab::Resource &resource) {
        return Lab::connected(resource.side(1).connection);
    });
}

QString startEvent(Dice &dice, const Lab::Guest &guest)
{
    if (guest.vmid == guestOutsideHa)
        return u"guest-start %1"_s.arg(guest.vmid);
    return u"service-enable %1 %2"_s.arg(guest.vmid).arg(dice.node());
}

QString guestEvent(Dice &dice, const Lab::World &world)
{
    const Lab::Guest &guest = *world.guest(dice.guest());
    const bool managed = guest.vmid != guestOutsideHa;
    const QString node = dice.node();
    if (Lab::hostOf(guest) == 0 && dice.chance(70))
        return startEvent(dice, guest);
    const int roll = dice.below(100);
    if (roll < 35)
        return (managed ? u"service-migrate %1 %2"_s : u"guest-migrate %1 %2"_s)
            .arg(guest.vmid)
            .arg(node);
    if (roll < 60)
        return stopOf(guest).first();
    if (roll < 67) // powered off from inside, which leaves no task
        return u"guest-shutdown %1"_s.arg(guest.vmid);
    // Starts a second process only during a split. A process started before the split would leave
    // no evidence of its writes.
    if (roll < 75 && isSplitEverywhere(world))
        return u"guest-start %1 %2"_s.arg(guest.vmid).arg(node);
    if (roll < 85) {
        const QString disk = diskOf(guest, dice, world);
        return u"volume-extend %1 %2 %3"_s.arg(node, disk).arg(dice.between(2, 3));
    }
    return u"set guest-write-rate %1:%2"_s.arg(guest.vmid).arg(dice.chance(40) ? 0 : 512);
}

QString replicationEvent(Dice &dice)
{
    const QString verb = dice.oneOf({u"drbd-secondary"_s, u"drbd-primary"_s, u"drbd-connect"_s,
                                     u"drbd-connect"_s, u"drbd-disconnect"_s});
    const QString node = dice.node();
    return u"%1 %2 %3"_s.arg(verb, node, dice.resource());
}
} // namespace

QStringList randomSetup(Dice &dice)
{
    QStringList events;
    for (const QString &resource : {u"r1"_s, u"r2"_s}) {
        // Busy guests would slow a full resync down to an hour.
        events << u"drbd-option %1 c-min-rate 1048576"_s.arg(resource)
               << u"drbd-syncer node1 "_s + resource << u"drbd-syncer node2 "_s + resource;
        if (dice.chance(70))
            events << policySetup(dice, resource);
    }
    if (dice.chance(30))
        events << u"drbd-release node1 84"_s << u"drbd-release node2 84"_s;
    for (int disks = dice.below(3); disks > 0; --disks) {
        const int guest = dice.guest();
        events << u"guest-add-disk %1 %2 1"_s.arg(guest).arg(dice.resource());
    }
    if (dice.chance(25))
        events << u"volume-create node1 drbd1vg/backup 1"_s
               << u"volume-mount %1 drbd1vg/backup"_s.arg(dice.node());
    if (dice.chance(8))
        events << u"volume-create node1 drbd2vg/snapshot 1"_s
               << u"volume-type drbd2vg/snapshot snapshot"_s;
    return events;
}

QString randomEvent(Dice &dice, const Lab::World &world)
{
    const int roll = dice.below(100);
    if (roll < 8)
        return u"cut drbd"_s;
    if (roll < 16)
        return u"heal drbd"_s;
    if (roll < 36)
        return replicationEvent(dice);
    for (const int node : {1, 2}) {
        if (roll < 50 && !world.resource("r1")->side(node).mounted.empty())
            return u"volume-write node%1 drbd1vg/backup 64"_s.arg(node);
    }
    return guestEvent(dice, world);
}

QStringList stopOf(const Lab::Guest &guest)
{
    QStringList events{guest.vmid == guestOutsideHa
                           ? u"node%1# qm stop %2"_s.arg(guest.configNode).arg(guest.vmid)
                           : u"service-disable %1"_s.arg(guest.vmid)};
    for (const int node : {1, 2}) {
        if (Lab::runsOn(guest, node) && node != guest.configNode)
            events << u"guest-stop %1 node%2"_s.arg(guest.vmid).arg(node);
    }
    return events;
}

QStringList demotionOf(const QString &resource, int node, const Lab::World &world)
{
    const Lab::Resource &demoted = *world.resource(resource.toStdString());
    const QString group = QString::fromStdString(demoted.volumeGroup);
    QStringList events;
    for (const Lab::Guest &guest : world.guests) {
        if (guest.hasDiskOn(demoted.name) && Lab::runsOn(guest, node))
            events << stopOf(guest);
    }
    if (!demoted.side(node).mounted.empty())
        events << u"volume-unmount node%1 %2/backup"_s.arg(node).arg(group);
    return events << u"node%1# vgchange -an %2"_s.arg(node).arg(group)
                  << u"drbd-secondary node%1 %2"_s.arg(node).arg(resource);
}
} // namespace Histories
