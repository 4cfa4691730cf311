// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/resourceuse.h"
#include "core/model/health/divergence.h"

// Describes both sides of a split brain, and the data lost by discarding each of them. Pure.
namespace Core
{
struct SplitGuest {
    int id = 0;
    VmName name;
    bool highlyAvailable = false;
    bool twice = false; // the guest also runs on the other node
    bool moving = false; // there is a process on both nodes because it is being migrated
    // The guest's configuration file or HA service is on the other node, so neither qm nor the HA
    // manager can stop it here.
    bool managedElsewhere = false;
    friend bool operator==(const SplitGuest &, const SplitGuest &) = default;
};
// A logical volume on one side. Without a group it is a whole DRBD volume, such as "drbd1".
struct SplitVolume {
    QString group;
    QString name;
    Bytes size; // 0 if unknown
    QList<int> guests; // guests that use the volume as a disk
    bool active = false;
    bool open = false;
    bool plain = true; // not a snapshot, an origin, a thin volume or a pool
    bool onlyHere = false; // the other side's volume list does not have it
    QString path() const { return group.isEmpty() ? name : group + u'/' + name; }
    friend bool operator==(const SplitVolume &, const SplitVolume &) = default;
};

struct SplitSide {
    NodeName node;
    DisconnectedSide state;
    bool answers = false;
    // The guests that run on this side with a disk on the resource, and so write to it. Unset if
    // unknown.
    std::optional<QList<SplitGuest>> guests;
    // Unset if unknown, because LVM cannot read a Secondary.
    std::optional<QList<SplitVolume>> volumes;
    QMap<QString, quint64> seqno; // LVM metadata sequence number by volume group, if reported
    // When this side last wrote to its disk (UTC), according to the history. Set by the caller,
    // which has the history. Invalid if unknown.
    QDateTime lastWrite;
    // The following fields apply if this side is the victim.
    Message loss; // "3.1 MiB that were written on node2 alone"
    std::optional<Bytes> lost;
    // If set, the side's backing disks are saved instead of its logical volumes, and `volumes`
    // lists these disks.
    bool whole = false;
    Message wholeDiskReason;
    // The volumes that may hold writes that the other side lacks. DRBD does not report where a side
    // wrote, so these are all or none. For a Secondary they come from the other side's list. Unset
    // if neither side can list them.
    std::optional<QList<SplitVolume>> mustSave;
    // The volumes in `mustSave` whose guests have run only on the other node since the split.
    QList<SplitVolume> keptOnly;
    friend bool operator==(const SplitSide &, const SplitSide &) = default;
};

struct SplitBrain {
    ResourceName resource;
    int minor = -1;
    Apart apart; // a repair is refused unless its kind is SplitBrain
    ResourceUse use;
    // Whether a repair can save individual logical volumes: the cluster lets it stop guests, and
    // the resource has a single volume on DRBD 8.
    bool usesLvm = false;
    QList<SplitSide> sides; // both nodes, sorted by name; fewer if there are not two
    std::optional<NodeName> proposed; // the recommended victim, if any
    Message why; // the reason for the proposal, or for its absence
    friend bool operator==(const SplitBrain &, const SplitBrain &) = default;
};
// One entry for each disconnected resource, sorted by name. Includes those that are not split
// brains, so that their actual state can be reported.
QList<SplitBrain> splitBrains(const ClusterSnapshot &snapshot);
std::optional<SplitBrain> splitBrainOf(const ClusterSnapshot &snapshot,
                                       const ResourceName &resource);
} // namespace Core
