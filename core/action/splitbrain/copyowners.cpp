// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/copyowners.h"

#include "core/action/drbd/drbddraft.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/copydisks.h"
#include "core/model/health/savedcopies.h"

#include <algorithm>

namespace Core
{
namespace
{
QList<SplitVolume> victimVolumes(const Repair &repair)
{
    return repair.victim.volumes.value_or(repair.kept.volumes.value_or(QList<SplitVolume>()));
}

SavedCopy guestCopy(int guest, const Repair &repair, const ClusterSnapshot &snapshot)
{
    SplitFacts split = repair.split;
    split.keptWroteNothing
        = outOfSync(volumesOf(snapshot, repair.keptNode(), repair.resource())) == Bytes();
    return {.owner = {.guest = guest},
            .origin = writeOriginOf(guest, split, snapshot),
            .lastStarts = lastStartsOf(guest, snapshot),
            .lastTransition = lastTransitionOf(guest, snapshot),
            .superseded = isRunningAnywhere(guest, snapshot),
            .disks = configuredDisksOf(guest, snapshot).value_or(QStringList())};
}

SavedVolume withBaseline(SavedVolume volume, const Repair &repair)
{
    volume.baseline = repair.record->keptChecksums.value(volume.path);
    return volume;
}

// Compares each volume with the checksum or the baseline that an earlier repair recorded for it.
bool matchesEarlierRepair(const SavedCopy &copy, QString SavedVolume::*recorded,
                          const ClusterSnapshot &snapshot)
{
    QList<SavedVolume> earlier;
    for (const SavedVersion &version : savedVersions(snapshot)) {
        if (version.owner == copy.owner)
            earlier << version.volumes();
    }
    return std::ranges::all_of(copy.volumes, [&](const SavedVolume &volume) {
        const SavedVolume *before = firstWith(earlier, &SavedVolume::path, volume.path);
        return before && !volume.checksum.isEmpty() && before->*recorded == volume.checksum;
    });
}

// A copy from another resource gives no information about the guest's writes to this one.
bool waitsForCopyOf(const ResourceName &resource, int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(savedVersions(snapshot), [&](const SavedVersion &version) {
        return version.owner.guest == guest && version.state == CopyState::Waiting
            && std::ranges::any_of(version.parts, [&resource](const CopyPart &part) {
                   return part.record.resource == resource;
               });
    });
}

bool wasStoppedByRepair(const SavedCopy &copy, const Repair &repair)
{
    return repair.victim.guests
        && firstWith(*repair.victim.guests, &SplitGuest::id, copy.owner.guest);
}

bool hasFile(const SavedCopy &copy)
{
    return std::ranges::any_of(copy.volumes,
                               [](const SavedVolume &volume) { return !volume.file.isEmpty(); });
}

bool differsFromBaseline(const SavedCopy &copy)
{
    return std::ranges::any_of(copy.volumes, [](const SavedVolume &volume) {
        return !volume.file.isEmpty() && !volume.baseline.isEmpty()
            && volume.checksum != volume.baseline;
    });
}

QList<SavedCopy> guestCopies(const Repair &repair, const QMap<QString, SavedVolume> &files,
                             const ClusterSnapshot &snapshot)
{
    QList<SavedCopy> copies;
    for (const int guest : repair.use.guests) {
        if (!savesDataOf(guest, repair))
            continue;
        SavedCopy copy = guestCopy(guest, repair, snapshot);
        for (const SplitVolume &volume : victimVolumes(repair)) {
            if (repair.victim.whole || volume.guests.contains(guest))
                copy.volumes << withBaseline(
                    files.value(volume.path(), {volume.path(), volume.size, {}}), repair);
        }
        if (!hasFile(copy))
            continue;
        // The difference is not explained by a run of the guest, so something else wrote to its
        // disks.
        if (copy.origin == WriteOrigin::KeptSide && differsFromBaseline(copy)
            && !ranOnKeptSide(guest, repair.split, snapshot))
            copy.origin = WriteOrigin::Unknown;
        const bool waits = waitsForCopyOf(repair.resource(), guest, snapshot);
        // The guest has not been started since an earlier repair, whose copy is still its newest
        // data.
        const bool idle = repair.victim.whole
            ? waits
            : matchesEarlierRepair(copy, &SavedVolume::baseline, snapshot);
        // Disks can also change while their guest is stopped, for example through a resize. The
        // earlier copy then still holds the guest's last writes, and this one must not be
        // recommended over it.
        if (waits && (idle || !wasStoppedByRepair(copy, repair))
            && copy.origin == WriteOrigin::DiscardedSide
            && !matchesEarlierRepair(copy, &SavedVolume::checksum, snapshot))
            copy.origin = WriteOrigin::Unknown;
        if (wasStoppedByRepair(copy, repair) || (copy.origin != WriteOrigin::KeptSide && !idle))
            copies << copy;
    }
    return copies;
}

WriteOrigin originOfVolume(const SplitVolume &volume, const Repair &repair)
{
    if (volume.onlyHere)
        return WriteOrigin::DiscardedSide;
    const QList<SplitVolume> kept = repair.kept.volumes.value_or(QList<SplitVolume>());
    const SplitVolume *there = firstWith(kept, &SplitVolume::path, volume.path());
    const bool inactiveHere = !volume.active || !repair.victim.volumes;
    return there && there->open && inactiveHere ? WriteOrigin::KeptSide : WriteOrigin::Unknown;
}

QList<SavedCopy> volumeCopies(const Repair &repair, const QMap<QString, SavedVolume> &files)
{
    QList<SavedCopy> copies;
    for (const SplitVolume &volume : repair.saved) {
        const WriteOrigin origin = originOfVolume(volume, repair);
        if (files.contains(volume.path()) && volume.guests.isEmpty()
            && origin != WriteOrigin::KeptSide)
            copies << SavedCopy{.owner = {.name = volume.path()},
                                .origin = origin,
                                .volumes = {withBaseline(files.value(volume.path()), repair)}};
    }
    return copies;
}

bool isIdentical(const SavedCopy &copy)
{
    return !copy.restoring && std::ranges::all_of(copy.volumes, [](const SavedVolume &volume) {
        return volume.file.isEmpty()
            || (!volume.checksum.isEmpty() && volume.checksum == volume.baseline);
    });
}
} // namespace

bool savesDataOf(int guest, const Repair &repair)
{
    return std::ranges::any_of(repair.saved, [&](const SplitVolume &volume) {
        return repair.victim.whole ? repair.use.guests.contains(guest)
                                   : volume.guests.contains(guest);
    });
}

QList<SavedCopy> copiesByOwner(const Repair &repair, const QMap<QString, SavedVolume> &files,
                               const ClusterSnapshot &snapshot)
{
    RepairRecord record = *repair.record;
    record.copies = guestCopies(repair, files, snapshot);
    if (!repair.victim.whole)
        record.copies << volumeCopies(repair, files);
    else if (record.copies.isEmpty() && !files.isEmpty())
        record.copies << SavedCopy{.owner = {.name = repair.resource().text()},
                                   .volumes = files.values()};
    forgetIdenticalCopies(record);
    return record.copies;
}

void forgetIdenticalCopies(RepairRecord &record)
{
    record.copies.removeIf([&record](const SavedCopy &copy) {
        return isIdentical(copy) && !firstWith(record.stopped, &StoppedGuest::id, copy.owner.guest);
    });
}

Expected<void> checkUnsavedVolumesUnused(const Repair &repair, const ClusterSnapshot &snapshot)
{
    for (const SplitVolume &volume : repair.victim.keptOnly) {
        if (firstWith(repair.saved, &SplitVolume::path, volume.path()))
            continue;
        for (const int guest : volume.guests) {
            if (writeOriginOf(guest, repair.split, snapshot) != WriteOrigin::KeptSide)
                return conditionNotMetError(modifiedDuringRepairText(repair));
        }
    }
    return {};
}

Message modifiedDuringRepairText(const Repair &repair)
{
    return Message::tr("%1 was modified on %2 during the repair, and the changes are not in any "
                       "saved copy. Nothing was discarded. Plan the repair again.",
                       {repair.resource().text(), repair.victimNode().text()});
}
} // namespace Core
