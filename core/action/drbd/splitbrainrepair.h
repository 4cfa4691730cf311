// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdsteps.h"
#include "core/action/drbd/splitbrain.h"
#include "core/model/clusterkind.h"

// The parts of planSplitBrain(), for it alone.
namespace Core
{
// KiB that a side had written to its disk when its volumes began to be copied: what comes later is
// in no copy.
struct WrittenMark {
    bool taken = false;
    std::optional<quint64> kib;
};

// The disk below a volume of DRBD, as a step finds it for those behind it.
struct DiskBelow {
    QString device;
    Bytes size;
};

struct SplitBrainRepair {
    const SplitBrainWish &wish;
    const ClusterSnapshot &snapshot;
    SplitBrain brain;
    DrbdPair pair; // own: the victim
    SplitSide victim;
    SplitSide kept;
    QList<SplitVolume> saved = {}; // must be, or wished
    // Once both copies are one again:
    QList<NodeName> raised = {}; // made Primary again
    QList<VolumeReturn> returns = {};
    QList<StoppedGuest> started = {};
    QList<StoppedGuest> notStarted = {}; // their node stays Secondary: a person is told what to do
    std::shared_ptr<WrittenMark> mark = std::make_shared<WrittenMark>();

    std::shared_ptr<QMap<QString, DiskBelow>> disks
        = std::make_shared<QMap<QString, DiskBelow>>(); // by volume

    const ResourceName &resource() const { return wish.resource; }
    // Stops and starts guests under HA; where there is none, the plan is blocked and has no steps.
    const HaTool &tool() const { return *kindOf(snapshot).haTool(); }
    // LVM reads no Secondary: it is Primary for as long as its volumes are copied.
    bool raisesToRead() const
    {
        return !brain.whole && pair.own.role() == Role::Secondary && !saved.isEmpty();
    }
    // LVM can read the victim's device, and has to leave it.
    bool usesVolumes() const
    {
        return !brain.whole && (pair.own.role() == Role::Primary || raisesToRead())
            && !brain.use.groups.isEmpty();
    }
    // DRBD counts nothing, and nobody runs there who writes still.
    bool proveUnwritten() const
    {
        return victim.lost && victim.lost->value == 0 && victim.guests && victim.guests->isEmpty();
    }
};

} // namespace Core
