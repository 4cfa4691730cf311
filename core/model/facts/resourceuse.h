// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

namespace Core
{
// The volume groups and guests that use a DRBD resource, found through their physical volumes and
// disks.
struct ResourceUse {
    bool groupsKnown = false; // a node that can read the device reported its physical volumes
    QStringList groups;
    bool guestsKnown = false; // the guests' configurations and their storages are known too
    QList<GuestDisk> disks;
    QList<int> guests; // ascending
    QList<EvidenceRef> evidence;
    friend bool operator==(const ResourceUse &, const ResourceUse &) = default;
};
ResourceUse resourceUseOf(const ClusterSnapshot &snapshot, const ResourceName &resource, int minor);

// The guests of `use` that run on the machine, or nullopt if unknown.
std::optional<QList<int>> runningGuestsOn(const Machine &machine, const ResourceUse &use);
// The logical volumes of `use` as that machine last read them; nullopt if not reported.
std::optional<LogicalVolumes> volumesOn(const Machine &machine, const ResourceUse &use);
// The volume group's metadata sequence number on that machine.
std::optional<quint64> seqnoOn(const Machine &machine, const QString &group);

// Whether a Secondary on the node is promoted when a guest starts on it, by the cluster manager or
// by DRBD 9 auto-promote.
bool becomesPrimary(const ClusterSnapshot &snapshot, const NodeName &node,
                    const ResourceName &resource);
} // namespace Core
