// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/splitbrainpast.h"
#include "core/model/divergence.h"
#include "core/model/resourceuse.h"
#include "core/plan/plan.h"

// The split-brain assistant: what each choice loses, and the repair of one resource in the order of
// rule 15 of the trade. Pure.
namespace Core
{
struct SplitGuest {
    int id = 0;
    VmName name;
    bool highlyAvailable = false;
    bool twice = false; // it runs on the other node as well
    bool moving = false; // there is a process on both nodes because it is being migrated
    // Its file, or its service under HA, is on the other node: neither qm nor the HA manager stops
    // it here.
    bool managedElsewhere = false;
    friend bool operator==(const SplitGuest &, const SplitGuest &) = default;
};
// A logical volume as the side has it; without a group a whole volume of DRBD: "drbd1".
struct SplitVolume {
    QString group;
    QString name;
    Bytes size; // 0: not known
    QList<int> guests; // whose disk it is
    bool active = false;
    bool onlyHere = false; // the other side's volume list does not have it
    QString path() const { return group.isEmpty() ? name : group + u'/' + name; }
    friend bool operator==(const SplitVolume &, const SplitVolume &) = default;
};

struct SplitSide {
    NodeName node;
    ApartSide state;
    bool answers = false;
    // Guests that run on this side with a disk on the resource; none: not known. They write.
    std::optional<QList<SplitGuest>> guests;
    std::optional<QList<SplitVolume>> volumes; // none: not known, LVM cannot read a Secondary
    QMap<QString, quint64> seqno; // by volume group, where told
    // What the history knows: when this side last wrote to its disk, UTC. Set by the caller, which
    // has the history; invalid: not known.
    QDateTime lastWrite;
    // If this side is the victim:
    Message loss; // "3.1 MiB that were written on node2 alone"
    std::optional<Bytes> lost;
    // Volumes that may hold what is nowhere else; none: nobody can list them. DRBD counts what was
    // written alone, but not where: unless it was nothing, these are all of them, whoever runs now.
    // In the words of the other side where LVM cannot read this one.
    std::optional<QList<SplitVolume>> mustSave;
    friend bool operator==(const SplitSide &, const SplitSide &) = default;
};

struct SplitBrain {
    ResourceName resource;
    int minor = -1;
    Apart apart; // kind says whether it is one; refused unless SplitBrain
    ResourceUse use;
    // It is saved as whole disks, from a Secondary, and no guest is stopped for it: with several
    // volumes, on DRBD 9, and where the HA manager takes no orders from a repair.
    bool whole = false;
    QList<SplitSide> sides; // both nodes, by name; fewer when there are no two
    std::optional<NodeName> proposed; // the victim; none: no recommendation
    Message why; // of the proposal, or why there is none
    friend bool operator==(const SplitBrain &, const SplitBrain &) = default;
};
// "drbd3", as that node numbers it.
QString deviceOn(const NodeName &node, const SplitBrain &brain);
// One for each resource whose sides are apart, by name; also those that are no split brain, so
// that they can be named as what they are.
QList<SplitBrain> splitBrains(const ClusterSnapshot &snapshot);
std::optional<SplitBrain> splitBrainOf(const ClusterSnapshot &snapshot,
                                       const ResourceName &resource);

struct SplitBrainWish {
    ResourceName resource;
    NodeName victim; // whose changes are thrown away
    // An absolute folder of the victim, on a disk of its own, into which volumes are copied before;
    // empty: nothing is saved, which is refused while a volume must be.
    QString saveFolder;
    QStringList save; // "GROUP/VOLUME", beside those that must be
    QStringList giveUp = {}; // of those that must be: lost without a copy, by a person's word
    // Of what is saved: written back before the guests start, so that they go on with it. What the
    // kept side had there is copied into the folder before. See mayPutBack().
    QStringList putBack = {};
    SplitBrainPast past = {}; // what earlier repairs left behind is done with this one
    friend bool operator==(const SplitBrainWish &, const SplitBrainWish &) = default;
};
// Nobody is known to use the volume on the kept side now, and it is as large there, or is not there
// at all. Who runs there must be known for the plan to be free.
bool mayPutBack(const SplitBrain &brain, const NodeName &victim, const SplitVolume &volume);
} // namespace Core
