// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/keptproof.h"

#include "core/action/drbd/drbddraft.h"
#include "core/action/splitbrain/copyowners.h"
#include "core/action/splitbrain/nodecommands.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/savedcopies.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
using Checksums = QMap<QString, QString>; // by "GROUP/VOLUME" or "drbd1"

// Long enough to detect a mounted file system or an active guest, which avoids reading a busy disk.
constexpr auto idleProbeTime = 3s;
constexpr qint64 sectorBytes = 512;

bool isDisk(const QString &path)
{
    return !path.contains(u'/');
}

QStringList groupsOf(const QStringList &volumes)
{
    QStringList groups;
    for (const QString &volume : volumes)
        groups << volume.section(u'/', 0, 0);
    groups.removeDuplicates();
    return groups;
}

bool usesVolumeChecksums(const Repair &repair)
{
    return repair.pair.peer.role() == Role::Primary && !repair.use.groups.isEmpty();
}

struct KeptState {
    QList<DrbdResource> volumes;
    bool primary = false;
    std::optional<quint64> writtenKiB;
};

Expected<KeptState> readKeptSideState(Shell &shell, const Repair &repair)
{
    KeptState state;
    const auto read = [&](const ClusterSnapshot &now) -> Expected<void> {
        state.volumes = volumesOf(now, repair.keptNode(), repair.resource());
        if (state.volumes.isEmpty())
            return undeterminedError(
                Message::tr("the DRBD state on %1 is unknown", {repair.keptNode().text()}));
        state.primary = state.volumes.first().role == Role::Primary;
        state.writtenKiB = kibWrittenTo(state.volumes);
        return {};
    };
    return confirmCondition(shell, read).map([&state] { return state; });
}

// Reads only up to the size of the DRBD device, because the internal metadata after it changes with
// a resync.
Expected<QString> checksumOfDisk(Shell &shell, const Repair &repair, int minor)
{
    const NodeName &node = repair.keptNode();
    const Expected<QString> device
        = backingDevice(shell, repair.pair.peer, repair.resource(), minor);
    const Expected<CommandOutput> sectors = device.and_then([&](const QString &) {
        return runChecked(
            shell, node,
            shellCommand("exec cat \"$BINOME_ROOT$1\"", {u"/sys/block/drbd%1/size"_s.arg(minor)}));
    });
    if (!sectors)
        return tl::unexpected(sectors.error());
    const Bytes size{sectors->out.trimmed().toLongLong() * sectorBytes};
    if (size.value <= 0)
        return refused(Message::tr("%1 does not report the size of %2", {node.text(), *device}));
    return checksumOf(shell, {node, *device, size});
}

Expected<Checksums> diskChecksums(Shell &shell, const Repair &repair, const KeptState &state)
{
    Checksums sums;
    for (const DrbdResource &volume : state.volumes) {
        const Expected<QString> sum = checksumOfDisk(shell, repair, volume.minor);
        if (!sum)
            return tl::unexpected(sum.error());
        sums.insert(u"drbd%1"_s.arg(volume.minor), *sum);
    }
    return sums;
}

// Checksums the plain volumes that `filter` accepts and that are not open.
Expected<Checksums> volumeChecksums(Shell &shell, const NodeName &node,
                                    const LogicalVolumes &volumes,
                                    const std::function<bool(const QString &path)> &filter)
{
    Checksums sums;
    for (const LogicalVolume &volume : volumes) {
        if (!isPlainVolume(volume) || isOpen(volume) || !filter(pathOf(volume)))
            continue;
        const Expected<QString> sum = checksumOfVolume(shell, node, volume);
        if (!sum)
            return tl::unexpected(sum.error());
        sums.insert(pathOf(volume), *sum);
    }
    return sums;
}

Expected<void> checksumVolumesBefore(Shell &shell, const Repair &repair)
{
    const NodeName &node = repair.keptNode();
    const Expected<LogicalVolumes> volumes = listVolumes(shell, node, repair.use.groups);
    const Expected<Checksums> sums = volumes.and_then([&](const LogicalVolumes &all) {
        return volumeChecksums(shell, node, all, [](const QString &) { return true; });
    });
    if (!sums)
        return tl::unexpected(sums.error());
    repair.record->keptChecksums = *sums;
    for (const SplitVolume &saved : repair.saved) {
        if (!repair.victim.whole && !firstWith(*volumes, pathOf, saved.path()))
            repair.record->keptChecksums.insert(saved.path(), absentVolume.toString());
    }
    return {};
}

Expected<void> checksumDisksBefore(Shell &shell, const Repair &repair)
{
    const Expected<KeptState> first = readKeptSideState(shell, repair);
    const bool mayBeBusy = first && first->primary && shell.sleepFor(idleProbeTime);
    const Expected<KeptState> state = mayBeBusy ? readKeptSideState(shell, repair) : first;
    if (!state)
        return tl::unexpected(state.error());
    if (state->writtenKiB != first->writtenKiB) {
        shell.reportProgress(
            {Message::tr("Writes to %1 are in progress on %2, so no checksum is computed",
                         {repair.resource().text(), repair.keptNode().text()}),
             std::nullopt});
        return {};
    }
    return diskChecksums(shell, repair, *state).map([&](const Checksums &sums) {
        repair.record->keptChecksums = sums;
        repair.record->keptWrittenKiB = state->writtenKiB;
    });
}

Expected<void> checksumKeptSideBefore(Shell &shell, const Repair &repair)
{
    const SnapshotPtr before = shell.freshSnapshot();
    for (const int guest : repair.use.guests)
        repair.record->keptStarts.insert(guest, lastStartsOf(guest, *before));
    return usesVolumeChecksums(repair) ? checksumVolumesBefore(shell, repair)
                                       : checksumDisksBefore(shell, repair);
}

// A guest that has run since the first checksum explains a difference.
bool wasUsedByGuest(const QString &path, const Repair &repair, const ClusterSnapshot &now)
{
    return std::ranges::any_of(repair.use.disks, [&](const GuestDisk &disk) {
        return disk.volume == path.section(u'/', 1)
            && (isRunningAnywhere(disk.guest, now)
                || hasStartedSince(repair.record->keptStarts.value(disk.guest), disk.guest, now));
    });
}

// Returns the current checksums of the data that can still be compared.
Expected<Checksums> checksumsAfterResync(Shell &shell, const Repair &repair)
{
    const Checksums &before = repair.record->keptChecksums;
    const Expected<KeptState> state = readKeptSideState(shell, repair);
    if (!state)
        return tl::unexpected(state.error());
    if (before.isEmpty())
        return Checksums();
    // The resync direction has been verified at this point, so only a new write changes the
    // counter.
    const auto isUnwritten = [&repair](const KeptState &now) {
        return now.writtenKiB == repair.record->keptWrittenKiB;
    };
    if (isDisk(before.firstKey())) {
        Expected<Checksums> sums
            = isUnwritten(*state) ? diskChecksums(shell, repair, *state) : Checksums();
        return sums.and_then([&](const Checksums &) { return readKeptSideState(shell, repair); })
            .map([&](const KeptState &now) { return isUnwritten(now) ? *sums : Checksums(); });
    }
    if (!state->primary)
        return Checksums();
    Expected<Checksums> sums = listVolumes(shell, repair.keptNode(), groupsOf(before.keys()))
                                   .and_then([&](const LogicalVolumes &volumes) {
                                       return volumeChecksums(shell, repair.keptNode(), volumes,
                                                              [&](const QString &path) {
                                                                  return before.contains(path);
                                                              });
                                   });
    const SnapshotPtr now = shell.freshSnapshot();
    if (sums)
        sums->removeIf([&](const auto &sum) { return wasUsedByGuest(sum.key(), repair, *now); });
    return sums;
}

// The warning is stored on the nodes, so that no restore is recommended over unexplained changes.
Expected<void> reportChange(Shell &shell, const Repair &repair, Message what)
{
    RepairRecord &record = *repair.record;
    record.keptChanged = true;
    record.keptChecksums.clear();
    record.stage = RepairStage::Verified;
    for (SavedCopy &copy : record.copies)
        copy.origin = WriteOrigin::Unknown;
    static_cast<void>(storeRecord(shell, repair.nodes(), record));
    return conditionNotMetError(std::move(what));
}

Expected<void> verifyKeptSide(Shell &shell, const Repair &repair)
{
    RepairRecord &record = *repair.record;
    const QList<Argument> args{repair.resource().text(), repair.keptNode().text()};
    // A sync target takes over the current UUID of its source.
    const auto generations = currentGenerations(shell, repair.keptNode(), repair.resource());
    if (!generations)
        return tl::unexpected(generations.error());
    if (std::ranges::any_of(*generations, [&record](quint64 uuid) {
            return record.generations.contains(uuid) && !record.keptGenerations.contains(uuid);
        }))
        return reportChange(
            shell, repair,
            Message::tr("The resync of %1 ran in the wrong direction and overwrote %2.", args));
    const Expected<Checksums> after = checksumsAfterResync(shell, repair);
    if (!after)
        return tl::unexpected(after.error());
    for (auto sum = after->cbegin(); sum != after->cend(); ++sum) {
        if (record.keptChecksums.value(sum.key()) != sum.value())
            return reportChange(shell, repair,
                                Message::tr("%1 on %2 changed during the repair. Check whether a "
                                            "process wrote to it, then finish the repair.",
                                            {sum.key(), repair.keptNode().text()}));
    }
    record.keptChecksums = *after;
    shell.reportProgress(
        {after->isEmpty()
             ? Message::tr("%2 was the source of the resync of %1. The data is in use, so "
                           "no checksums were compared.",
                           args)
             : Message::tr("%1 was the source of the resync. Checksums unchanged: %2",
                           {repair.keptNode().text(), after->keys().join(u", "_s)}),
         1.0});
    return {};
}

// The baselines are valid only if the whole kept side was verified as unchanged.
Expected<void> takeBaselines(Shell &shell, const Repair &repair)
{
    RepairRecord &record = *repair.record;
    QStringList missing;
    for (const SavedCopy &copy : std::as_const(record.copies)) {
        for (const SavedVolume &volume : copy.volumes) {
            if (volume.baseline.isEmpty() && !volume.file.isEmpty() && !isDisk(volume.path))
                missing << volume.path;
        }
    }
    const bool readable = repair.victimIsPrimary() || repair.promoted.contains(repair.victimNode());
    if (missing.isEmpty() || !readable || record.keptChecksums.isEmpty()
        || !isDisk(record.keptChecksums.firstKey()))
        return {};
    const NodeName &node = repair.victimNode();
    const Expected<LogicalVolumes> volumes = listVolumes(shell, node, groupsOf(missing));
    const Expected<Checksums> sums = volumes.and_then([&](const LogicalVolumes &all) {
        return volumeChecksums(shell, node, all,
                               [&](const QString &path) { return missing.contains(path); });
    });
    if (!sums)
        return tl::unexpected(sums.error());
    for (SavedCopy &copy : record.copies) {
        for (SavedVolume &volume : copy.volumes) {
            if (missing.contains(volume.path))
                volume.baseline = firstWith(*volumes, pathOf, volume.path)
                    ? sums->value(volume.path)
                    : absentVolume.toString();
        }
    }
    return {};
}

QString checksumPreview(const QString &device)
{
    return previewOf(checksumCommand({.path = devicePath(device)}));
}
} // namespace

Step checksumKeptSideStep(const Repair &repair)
{
    const QString volume = u"GROUP/VOLUME"_s;
    const QStringList previews = usesVolumeChecksums(repair)
        ? QStringList{previewOf(listVolumesCommand(repair.use.groups)),
                      previewOf(activateCommand(volume)), checksumPreview(volume),
                      previewOf(deactivateCommand(volume))}
        : QStringList{checksumPreview(u"DISK"_s)};
    return readOnlyStep({.title = Message::tr("Compute checksums of inactive data on %1",
                                              {repair.keptNode().text()}),
                         .copies = CopyEffects::none(),
                         .preview = previews.join(u'\n'),
                         .timeout = copyTimeout},
                        [repair](Shell &shell) { return checksumKeptSideBefore(shell, repair); });
}

// Implemented as the step's verification, so that a lost reply is reported as "not confirmed" and
// never as a success.
Step verifyKeptSideStep(const Repair &repair)
{
    Step step = watchStep(
        {.title
         = Message::tr("Verify that the data on %1 is unchanged", {repair.keptNode().text()}),
         .copies = CopyEffects::none(),
         .preview = previewOf(generationsCommand(repair.resource())) + u'\n'
             + checksumPreview(usesVolumeChecksums(repair) ? u"GROUP/VOLUME"_s : u"DISK"_s),
         .timeout = copyTimeout},
        [repair](Shell &shell) { return verifyKeptSide(shell, repair); });
    return withEffect({.kind = EffectKind::Check, .node = repair.keptNode()}, std::move(step));
}

Step recordBaselinesStep(const Repair &repair)
{
    Step step = recordStep(Message::tr("Record the result of the resync"), repair.nodes(),
                           {repair.record}, [repair](Shell &shell) {
                               return takeBaselines(shell, repair).map([&repair] {
                                   forgetIdenticalCopies(*repair.record);
                                   repair.record->stage = RepairStage::Verified;
                               });
                           });
    step.info.timeout = copyTimeout;
    return step;
}
} // namespace Core
