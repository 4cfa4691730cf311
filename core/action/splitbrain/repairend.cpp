// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairend.h"

#include "core/action/splitbrain/copyowners.h"
#include "core/action/splitbrain/restart.h"
#include "core/action/splitbrain/rolesteps.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/savedcopies.h"

#include <algorithm>

namespace Core
{
namespace
{
// A new repair replaces the copies from an earlier attempt on the same resource, if that attempt
// discarded nothing.
bool mustWaitForSavedCopy(int guest, const Repair &repair, const ClusterSnapshot &snapshot)
{
    const auto isReplaced = [&](const CopyPart &part) {
        return !repair.isResumed() && part.record.resource == repair.resource()
            && part.record.stage == RepairStage::Saved;
    };
    // This repair's own copy counts even if the disks have changed since, because the guest's last
    // writes may still be in it. A record converted from release 0.1 is not on the nodes yet.
    const bool waitsInRecord = std::ranges::any_of(
        QList{repair.record} + repair.earlier, [&](const SharedRecord &record) {
            const SavedCopy *copy
                = firstWith(record->copies, &SavedCopy::owner, CopyOwner{.guest = guest});
            return (record == repair.record || record->revision == 0) && copy
                && !copy->unreplicated;
        });
    return savesDataOf(guest, repair) || waitsInRecord
        || std::ranges::any_of(savedVersions(snapshot), [&](const SavedVersion &version) {
               return version.owner.guest == guest && version.blocksStart()
                   && !std::ranges::all_of(version.parts + version.olderParts, isReplaced);
           });
}
} // namespace

void choosePromotions(Repair &repair, const ClusterSnapshot &snapshot)
{
    const bool victimStaysPrimary = repair.victimIsPrimary() && repair.isResumed();
    bool hasPrimary = victimStaysPrimary || repair.pair.peer.role() == Role::Primary;
    for (const NodeName &node : std::as_const(repair.record->demoted)) {
        const bool isPrimary = node == repair.victimNode()
            ? victimStaysPrimary
            : repair.pair.peer.role() == Role::Primary;
        if (isPrimary || (hasPrimary && !mayHaveTwoPrimaries(snapshot, node, repair.resource())))
            continue;
        repair.promoted << node;
        hasPrimary = true;
    }
}

void chooseRestarts(Repair &repair, const ClusterSnapshot &snapshot)
{
    const QList<SplitGuest> running = repair.victim.guests.value_or(QList<SplitGuest>());
    const PlannedRoles roles{.resources = {repair.resource()}, .promoted = repair.promoted};
    for (const StoppedGuest &guest : std::as_const(repair.record->stopped)) {
        const SplitGuest *stopsNow = firstWith(running, &SplitGuest::id, guest.id);
        if (!stopsNow && !needsRestart(guest, snapshot))
            continue;
        // Inherited from an earlier attempt. The guest keeps running on the kept side.
        if (stopsNow && stopsNow->twice
            && (!stopsNow->highlyAvailable || stopsNow->managedElsewhere))
            continue;
        const bool runsElsewhere
            = stopsNow ? stopsNow->twice : isRunningAnywhere(guest.id, snapshot);
        std::optional<StoppedGuest> placed = withRestartNode(guest, roles, snapshot);
        // The snapshot still shows the victim as Primary, but this plan demotes it.
        if (placed && placed->on == repair.victim.node && !repair.promoted.contains(placed->on))
            placed.reset();
        if (!runsElsewhere && mustWaitForSavedCopy(guest.id, repair, snapshot))
            repair.waiting << guest;
        else if (placed && repair.tool)
            repair.restarted << *placed;
        else
            repair.stranded << guest;
    }
}
} // namespace Core
