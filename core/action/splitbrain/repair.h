// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdpair.h"
#include "core/action/splitbrain/recordsteps.h"
#include "core/action/splitbrain/splitbrain.h"
#include "core/action/splitbrain/writeorigin.h"
#include "core/model/facts/hatool.h"

namespace Core
{
// A planned repair. Each step keeps its own copy, so it holds no reference to a snapshot.
struct Repair {
    DrbdPair pair; // `local` is the victim, the side that is discarded
    ResourceUse use = {};
    SplitSide victim = {}; // both are empty when a repair is resumed after its copies were made
    SplitSide kept = {};
    SplitFacts split = {};
    const HaTool *tool = nullptr; // null if the repair cannot stop and start guests

    QList<SplitVolume> saved = {};
    // The volumes in `saved` that are skipped if the victim has still written nothing once it is
    // frozen.
    QStringList savedIfWritten = {};
    // The after-sb policy could make the kept side the target, so the victim is invalidated.
    bool invalidates = false;
    // The victim no longer has the data of the split, so any resync now is ordinary replication.
    bool isDiscardDone = false;
    QList<NodeName> promoted = {}; // promoted after the resync
    QList<StoppedGuest> restarted = {};
    QList<StoppedGuest> waiting = {}; // guests that wait for a decision about a saved copy
    QList<StoppedGuest> stranded = {}; // guests whose node stays Secondary

    SharedRecord record = std::make_shared<RepairRecord>();
    QList<SharedRecord> earlier = {}; // unfinished repairs that this one takes over

    const ResourceName &resource() const { return pair.name; }
    const NodeName &victimNode() const { return pair.local.node; }
    const NodeName &keptNode() const { return pair.peer.node; }
    QList<NodeName> nodes() const { return {victimNode(), keptNode()}; }
    bool isResumed() const { return victim.node.isEmpty(); }
    bool victimIsPrimary() const { return pair.local.role() == Role::Primary; }
    // LVM cannot read a Secondary.
    bool promotesToRead() const { return !victim.whole && !victimIsPrimary() && !saved.isEmpty(); }
    bool victimWroteNothing() const
    {
        return victim.lost == Bytes() && victim.guests && victim.guests->isEmpty();
    }
};
} // namespace Core
