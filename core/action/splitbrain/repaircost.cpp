// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repaircost.h"

#include "core/action/splitbrain/savesteps.h"
#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr int passesToSave = 2; // copy, checksum
// Check the copy; check, save and check again the current version; write; verify on each node.
constexpr int passesToRestore = 7;
constexpr std::chrono::minutes timeToStopAndStart{1};

template <typename Predicate>
double totalSizeIf(const QList<SplitVolume> &volumes, Predicate counts)
{
    double total = 0;
    for (const SplitVolume &volume : volumes) {
        if (counts(volume))
            total += double(volume.size.value);
    }
    return total;
}

double totalBytes(const QList<SplitVolume> &volumes)
{
    return totalSizeIf(volumes, [](const SplitVolume &) { return true; });
}

// The bytes that are read or written while the guests are stopped.
double repairTraffic(const QList<SplitVolume> &saved, const SplitSide &victim,
                     const SplitSide &kept)
{
    const double resync
        = double(victim.lost.value_or(Bytes()).value) + double(kept.lost.value_or(Bytes()).value);
    const double proof = totalSizeIf(kept.volumes.value_or(saved),
                                     [](const SplitVolume &volume) { return !volume.open; });
    return passesToSave * totalBytes(saved) + resync + proof;
}

double restoreTraffic(int guest, const QList<SplitVolume> &saved)
{
    return passesToRestore * totalSizeIf(saved, [guest](const SplitVolume &volume) {
               return volume.guests.contains(guest);
           });
}

std::chrono::minutes outageForTraffic(double traffic)
{
    const std::chrono::duration<double> copying(traffic / assumedCopyRate.bytesPerSecond);
    return timeToStopAndStart + std::chrono::round<std::chrono::minutes>(copying);
}

// DRBD 8 does not report the size of a device, but its volume groups fill it.
double fullResyncTraffic(const Repair &repair, const ClusterSnapshot &snapshot)
{
    double total = 0;
    const Machine &victim = machineOf(snapshot, repair.victimNode());
    for (const VolumeGroup &group : victim.volumeGroups.value.value_or(VolumeGroups())) {
        if (repair.use.groups.contains(group.name))
            total += double(group.size.value);
    }
    return total;
}

void describeOutages(ActionPlan &plan, const Repair &repair, const ClusterSnapshot &snapshot)
{
    const double traffic = repairTraffic(repair.saved, repair.victim, repair.kept)
        + (repair.invalidates ? fullResyncTraffic(repair, snapshot) : 0);
    for (const SplitGuest &guest : repair.victim.guests.value_or(QList<SplitGuest>())) {
        const std::chrono::milliseconds outage
            = outageForTraffic(traffic + restoreTraffic(guest.id, repair.saved));
        const QList<Argument> args{QString::number(guest.id), outage, assumedCopyRate};
        if (firstWith(repair.waiting, &StoppedGuest::id, guest.id))
            note(plan, "splitbrain.outage",
                 Message::tr("Guest %1 will be down for about %2 if it is restored right after the "
                             "repair, assuming %3",
                             args));
        else if (!guest.twice && firstWith(repair.restarted, &StoppedGuest::id, guest.id))
            note(plan, "splitbrain.outage",
                 Message::tr("Guest %1 will be down for about %2, assuming %3", args));
    }
}

void describeRestoreSpace(ActionPlan &plan, const Repair &repair, const ClusterSnapshot &snapshot)
{
    const FolderNeed need = folderNeedOf(repair);
    const Bytes replaced{qint64(totalSizeIf(repair.saved, [&repair](const SplitVolume &volume) {
        return !volume.onlyHere && !repair.victim.keptOnly.contains(volume);
    }))};
    if (replaced == Bytes() || need.folder.isEmpty())
        return;
    const char *const id = "splitbrain.restoreRoom";
    const QList<Argument> args{need.folder, need.room, replaced};
    const FileSystem *system = fileSystemFor(need, snapshot);
    if (!system || !system->free)
        note(plan, id,
             Message::tr("The free space in %1 is unknown. The copies need %2, and restoring them "
                         "needs %3 more",
                         args));
    else if (system->free->value >= need.room.value + replaced.value)
        note(plan, id,
             Message::tr("%1 has room for the copies (%2) and for restoring them (%3 more)", args));
    else if (*system->free >= need.room)
        warn(plan, id,
             Message::tr("%1 has room for the copies (%2), but not for restoring them (%3 more). "
                         "Free some space, or choose another folder now or for the restore.",
                         args));
}
} // namespace

std::optional<std::chrono::minutes> estimatedOutage(int guest, const SplitSide &victim,
                                                    const SplitSide &kept)
{
    if (victim.whole || !victim.mustSave)
        return std::nullopt;
    return outageForTraffic(repairTraffic(*victim.mustSave, victim, kept)
                            + restoreTraffic(guest, *victim.mustSave));
}

void describeCost(ActionPlan &plan, const Repair &repair, const ClusterSnapshot &snapshot)
{
    if (repair.victim.whole) // the data is extracted by hand
        return;
    describeOutages(plan, repair, snapshot);
    describeRestoreSpace(plan, repair, snapshot);
}
} // namespace Core
