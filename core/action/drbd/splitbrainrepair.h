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

    const ResourceName &resource() const { return wish.resource; }
    // Stops and starts guests under HA; where there is none, the plan is blocked and has no steps.
    const HaTool &tool() const { return *kindOf(snapshot).haTool(); }
    // LVM reads no Secondary: it is Primary for as long as its volumes are copied.
    bool raisesToRead() const { return pair.own.role() == Role::Secondary && !saved.isEmpty(); }
    // LVM can read the victim's device, and has to leave it.
    bool usesVolumes() const
    {
        return (pair.own.role() == Role::Primary || raisesToRead()) && !brain.use.groups.isEmpty();
    }
    // DRBD counts nothing, and nobody runs there who writes still.
    bool proveUnwritten() const
    {
        return victim.lost && victim.lost->value == 0 && victim.guests && victim.guests->isEmpty();
    }
};

// What happens once both copies are one again: raised, returns and started.
void addHomecoming(SplitBrainRepair &repair, const SplitBrainPast &left);
void tellHomecoming(ActionPlan &plan, const SplitBrainRepair &repair, const SplitBrainPast &left);
bool goesOnWithItsOwn(const SplitBrainRepair &repair, int guest); // each volume of it is returned
ActionPlan planRest(const SplitBrainWish &wish, const ClusterSnapshot &snapshot,
                    const SplitBrainPast &left);
QList<int> ownersOf(const QString &volume, const ResourceUse &use); // whose disk "GROUP/VOLUME" is
QString unusedFile(const QString &file, const QStringList &used); // "x.raw", "x-2.raw", ...
// A name that no earlier repair used.
QString copyFile(const SplitBrainRepair &repair, const NodeName &node, const SplitVolume &volume);

// A blocker on a kind of cluster whose HA manager takes no orders from here.
void checkTool(ActionPlan &plan, const ClusterSnapshot &snapshot);
// With its title and what has to be typed.
ActionPlan begunRepair(const SplitBrainWish &wish, const NodeName &kept,
                       const ClusterSnapshot &snapshot);
// LVM reads no Secondary: where both are, nobody can tell what lies on the resource.
bool nobodyCanRead(const SplitBrainRepair &repair);
// One becomes Primary, and only that: what the repair costs can be told when it is planned again.
ActionPlan planReading(ActionPlan plan, const SplitBrainRepair &repair);
void tellReading(ActionPlan &plan, const ResourceName &resource);
// Each folder takes what the repair copies into it: it can be written to, has the room, lies on
// another disk, and holds no file of that name. Before anything is stopped: a guest that is down
// for a copy that cannot be made is down for nothing.
std::vector<Step> folderSteps(const SplitBrainRepair &repair);
// The steps in the order of rule 15.
std::vector<Step> repairSteps(const SplitBrainRepair &repair);
// The victim becomes Primary, so that LVM can read it.
std::vector<Step> readingSteps(const SplitBrainRepair &repair);
// From the resync on: Primary again, volumes written back, guests started.
void addReturn(std::vector<Step> &steps, const SplitBrainRepair &repair);
// Of guests: an HA guest through its manager, another one by qm, on the node `on`.
Step stopGuestStep(const SplitGuest &guest, const NodeName &on, const HaTool &tool);
Step startGuestStep(const StoppedGuest &guest, const HaTool &tool);
// Of volumes: both lists are the same but for what is saved or given up; all closed.
Step compareVolumesStep(const SplitBrainRepair &repair);
Step deactivateStep(const NodeName &on, const QString &group);
Step scanStep(const NodeName &on);
Step sameGroupsStep(const SplitBrainRepair &repair);
// Those that must be saved, unless they were given up by name, and those that a person wants to.
QList<SplitVolume> savedOf(const SplitSide &victim, const SplitBrainWish &wish);
// Of copies: a volume is activated for its copy.
std::vector<Step> saveSteps(const SplitBrainRepair &repair, const SplitVolume &volume);
std::vector<Step> writeBackSteps(const SplitBrainRepair &repair, const VolumeReturn &wanted);

Command repairCommand(const char *program, const QStringList &arguments);
} // namespace Core
