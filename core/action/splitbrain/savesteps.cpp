// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/savesteps.h"

#include "core/action/drbd/drbddraft.h"
#include "core/action/splitbrain/copyowners.h"
#include "core/action/splitbrain/gueststeps.h"
#include "core/action/splitbrain/keptproof.h"
#include "core/action/splitbrain/nodecommands.h"
#include "core/action/splitbrain/rolesteps.h"
#include "core/action/splitbrain/safestates.h"
#include "core/model/facts/firstof.h"
#include "core/plan/jobstages.h"

#include <QDir>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The results of the steps for each saved volume, by its path.
struct SaveProgress {
    QMap<QString, DataSource> backingDisks;
    QMap<QString, SavedVolume> copies;
    bool victimHasWritten = true; // according to DRBD's bitmap, after its guests have stopped
};
using SharedProgress = std::shared_ptr<SaveProgress>;

int minorOf(const SplitVolume &disk)
{
    return disk.name.mid(u"drbd"_s.size()).toInt();
}

Command diskSizeCommand(const QString &device)
{
    return {u"blockdev"_s, {u"--getsize64"_s, device}};
}

Step findDiskStep(const Repair &repair, const SplitVolume &disk, const SharedProgress &progress)
{
    const NodeName &node = repair.victimNode();
    const auto find = [=](Shell &shell) -> Expected<void> {
        const Expected<QString> device
            = backingDevice(shell, repair.pair.local, repair.resource(), minorOf(disk));
        const Expected<CommandOutput> size = device.and_then(
            [&](const QString &path) { return runChecked(shell, node, diskSizeCommand(path)); });
        if (!size)
            return tl::unexpected(size.error());
        const Bytes bytes{size->out.trimmed().toLongLong()};
        if (bytes.value <= 0)
            return refused(
                Message::tr("%1 does not report the size of %2", {node.text(), *device}));
        progress->backingDisks.insert(disk.path(), {node, *device, bytes});
        return {};
    };
    return readOnlyStep(
        {.title = Message::tr("Find the backing disk of %1 on %2", {disk.name, node.text()}),
         .copies = CopyEffects::none(),
         .preview = previewOf(showCommand(repair.pair.local, repair.resource(), minorOf(disk)))
             + u'\n' + previewOf(diskSizeCommand(u"/dev/DISK"_s))},
        find);
}

// The plan is based on a volume list that may be a minute old.
Expected<void> checkVolumeMatchesPlan(const Repair &repair, const LogicalVolume &volume)
{
    const QString path = pathOf(volume);
    const QList<Argument> args{path, repair.victimNode().text()};
    const SplitVolume *saved = firstWith(repair.saved, &SplitVolume::path, path);
    if (saved && (saved->size != volume.size || !isPlainVolume(volume)))
        return conditionNotMetError(Message::tr(
            "%1 on %2 has changed since the plan was made. Plan the repair again.", args));
    const QList<SplitVolume> planned
        = repair.victim.volumes.value_or(repair.kept.volumes.value_or(QList<SplitVolume>()));
    if (!firstWith(planned, &SplitVolume::path, path) && !repair.record->givenUp.contains(path))
        return conditionNotMetError(Message::tr(
            "%1 on %2 is not in the plan and would be lost. Plan the repair again.", args));
    return {};
}

enum class VolumeUse : quint8 { MayBeOpen, MustBeClosed };

Step checkVolumesStep(const Repair &repair, VolumeUse use)
{
    const auto check = [repair, use](Shell &shell) -> Expected<void> {
        const Expected<LogicalVolumes> volumes
            = listVolumes(shell, repair.victimNode(), repair.use.groups);
        if (!volumes)
            return tl::unexpected(volumes.error());
        for (const LogicalVolume &volume : *volumes) {
            if (Expected<void> same = checkVolumeMatchesPlan(repair, volume); !same)
                return same;
            if (use == VolumeUse::MustBeClosed && isOpen(volume))
                return conditionNotMetError(
                    Message::tr("%1 is in use on %2. Unmount it or stop the processes that use it.",
                                {pathOf(volume), repair.victimNode().text()}));
        }
        return {};
    };
    return readOnlyStep(
        {.title = Message::tr("Check the volumes on %1", {repair.victimNode().text()}),
         .copies = CopyEffects::none(),
         .preview = previewOf(listVolumesCommand(repair.use.groups)),
         .timeout = lvmTimeout},
        check);
}

// An earlier attempt at the same split brain overwrote nothing, so this repair's copies replace its
// copies. Copies from an earlier split brain are kept, because they are the only ones.
void supersedeEarlierAttempt(RepairRecord &earlier, const Repair &repair)
{
    const QList<quint64> &earlierVictimUuids
        = earlier.discarded == repair.victimNode() ? earlier.generations : earlier.keptGenerations;
    const QList<quint64> &earlierKeptUuids
        = earlier.discarded == repair.victimNode() ? earlier.keptGenerations : earlier.generations;
    if (earlierVictimUuids == repair.record->generations
        && earlierKeptUuids == repair.record->keptGenerations)
        earlier.copies.clear();
    finishRecord(earlier, [](int) { return false; });
}

Step openRecordStep(const Repair &repair)
{
    const auto update = [repair](Shell &shell) -> Expected<void> {
        const auto victimUuids = currentGenerations(shell, repair.victimNode(), repair.resource());
        const auto kept = victimUuids.and_then([&](const QList<quint64> &) {
            return currentGenerations(shell, repair.keptNode(), repair.resource());
        });
        if (!kept)
            return tl::unexpected(kept.error());
        repair.record->generations = *victimUuids;
        repair.record->keptGenerations = *kept;
        for (const SharedRecord &earlier : repair.earlier) {
            if (Expected<void> measured = measureLegacyCopies(shell, *earlier); !measured)
                return measured;
            supersedeEarlierAttempt(*earlier, repair);
        }
        return {};
    };
    Step step = recordStep(Message::tr("Record the repair on both nodes"), repair.nodes(),
                           QList{repair.record} + repair.earlier, update);
    step.info.preview.prepend(previewOf(generationsCommand(repair.resource())) + u'\n');
    return step;
}

// Data written after this point is not in any saved copy. The discard checks the counter again.
Step recordWriteCounterStep(const Repair &repair, const SharedProgress &progress)
{
    const auto note = [repair, progress](const ClusterSnapshot &now) -> Expected<void> {
        const QList<DrbdResource> volumes = volumesOf(now, repair.victimNode(), repair.resource());
        repair.record->writtenKiB = volumes.isEmpty() ? std::nullopt : kibWrittenTo(volumes);
        if (!repair.record->writtenKiB)
            return undeterminedError(Message::tr("%1 does not report DRBD's write counter",
                                                 {repair.victimNode().text()}));
        progress->victimHasWritten = outOfSync(volumes) != Bytes();
        if (progress->victimHasWritten && repair.victimWroteNothing())
            return conditionNotMetError(modifiedDuringRepairText(repair));
        return checkUnsavedVolumesUnused(repair, now);
    };
    return readOnlyStep(
        {.title = Message::tr("Read the write counter on %1", {repair.victimNode().text()}),
         .copies = CopyEffects::none(),
         .preview = repair.pair.statusCommandLine(),
         .timeout = lvmTimeout},
        [note](Shell &shell) { return confirmCondition(shell, note); });
}

// A Secondary cannot be opened, but nothing writes to its backing disk while it is StandAlone.
Step copyStep(const Repair &repair, const SplitVolume &volume, const SharedProgress &progress)
{
    const NodeName &node = repair.victimNode();
    const QString path = volume.path();
    const CopyJob planned{{node, devicePath(repair.victim.whole ? u"DISK"_s : path), volume.size},
                          copyFileOf(*repair.record, path)};
    const auto job = [planned, path, progress] {
        return CopyJob{progress->backingDisks.value(path, planned.from), planned.to};
    };
    const auto verify = [job, path, progress](Shell &shell) {
        const CopyJob done = job();
        return verifyCopySize(shell, done)
            .and_then([&] {
                return checksumOf(shell, {done.from.node, done.to, done.from.size});
            })
            .map([&](const QString &checksum) {
                progress->copies.insert(path, {path, done.from.size, done.to, checksum});
            });
    };
    return {.info
            = {.title = Message::tr("Save %1 to %2", {path, planned.to}),
               .copies = CopyEffects::none(),
               .preview = copyPreview(planned),
               .timeout = copyTimeout,
               .effect = {EffectKind::SaveCopy, node, volume.guests.value(0), path, planned.to}},
            .execute = [job](Shell &shell) { return runCopy(shell, job()); },
            .verify = verify};
}

Step recordCopiesStep(const Repair &repair, const SharedProgress &progress)
{
    const auto update = [repair, progress](Shell &shell) {
        return confirmCondition(shell, [&](const ClusterSnapshot &now) -> Expected<void> {
            for (const NodeName &node : repair.nodes()) {
                if (!isMachineReachable(machineOf(now, node)))
                    return undeterminedError(Message::tr("%1 is unreachable", {node.text()}));
            }
            repair.record->copies = copiesByOwner(repair, progress->copies, now);
            repair.record->savedAt = QDateTime::currentDateTimeUtc();
            repair.record->stage = RepairStage::Saved;
            return {};
        });
    };
    return recordStep(Message::tr("Record the saved copies"), repair.nodes(), {repair.record},
                      update);
}

Step onlyIfWritten(Step step, const NodeName &victim, const SharedProgress &progress)
{
    step.info.title = Message::tr("%1 if %2 has written any data",
                                  {MessageList{step.info.title}, victim.text()});
    step.execute = [progress, victim, execute = step.execute](Shell &shell) -> Expected<void> {
        if (progress->victimHasWritten)
            return execute(shell);
        shell.reportProgress(
            {Message::tr("No data has been written on %1 since the split brain", {victim.text()}),
             std::nullopt});
        return {};
    };
    step.verify = [progress, verify = step.verify](Shell &shell) {
        return progress->victimHasWritten ? verify(shell) : Expected<void>();
    };
    return step;
}

void addCopies(std::vector<Step> &steps, const Repair &repair, const SharedProgress &progress)
{
    steps.push_back(recordWriteCounterStep(repair, progress));
    // Runs after the write counter is recorded, so that the counter shows any later change to the
    // volumes.
    if (!repair.victim.whole && (repair.victimIsPrimary() || repair.promotesToRead()))
        steps.push_back(checkVolumesStep(repair, VolumeUse::MustBeClosed));
    for (const SplitVolume &volume : repair.saved) {
        const auto add = [&](const Step &step) {
            steps.push_back(repair.savedIfWritten.contains(volume.path())
                                ? onlyIfWritten(step, repair.victimNode(), progress)
                                : step);
        };
        if (!repair.victim.whole)
            add(commandStep({.title = Message::tr("Activate %1", {volume.path()}),
                             .copies = CopyEffects::none(),
                             .timeout = lvmTimeout,
                             .effect = {.kind = EffectKind::Activate, .object = volume.path()}},
                            repair.victimNode(), activateCommand(volume.path())));
        add(copyStep(repair, volume, progress));
    }
    steps.push_back(recordCopiesStep(repair, progress));
}

void addDemotion(std::vector<Step> &steps, const Repair &repair)
{
    if (!repair.victimIsPrimary() && !repair.promotesToRead())
        return;
    for (const QString &group : repair.use.groups)
        steps.push_back(deactivateGroupStep(repair.victimNode(), group));
    steps.push_back(demoteStep(repair.pair.local, repair.resource()));
}

void addGuestStops(std::vector<Step> &steps, const Repair &repair)
{
    for (SplitGuest guest : repair.victim.guests.value_or(QList<SplitGuest>())) {
        steps.push_back(stopGuestStep(guest, repair.victimNode(), *repair.tool));
        // The guest ran only on the victim, so HA would restart it on the kept side's stale data.
        if (guest.highlyAvailable && guest.managedElsewhere && !guest.twice) {
            guest.managedElsewhere = false;
            steps.push_back(stopGuestStep(guest, repair.victimNode(), *repair.tool));
        }
    }
}

void addPreSaveCheckSteps(std::vector<Step> &steps, const Repair &repair,
                          const SharedProgress &progress)
{
    if (repair.victim.whole) {
        for (const SplitVolume &disk : repair.saved)
            steps.push_back(findDiskStep(repair, disk, progress));
    }
    const auto measured = [progress] {
        Bytes total;
        for (const DataSource &disk : std::as_const(progress->backingDisks))
            total.value += disk.size.value;
        return total;
    };
    if (!repair.saved.isEmpty())
        steps.push_back(checkFolderStep(folderNeedOf(repair), measured));
    if (!repair.victim.whole && repair.victimIsPrimary())
        steps.push_back(checkVolumesStep(repair, VolumeUse::MayBeOpen));
}
} // namespace

QString copyFileOf(const RepairRecord &record, const QString &volume)
{
    QString name = u"%1-%2-%3"_s.arg(record.resource.text(), record.discarded.text(), volume);
    if (record.number > 1)
        name += u"-%1"_s.arg(record.number);
    return QDir::cleanPath(record.folder + u'/' + name.replace(u'/', u'-') + u".raw"_s);
}

FolderNeed folderNeedOf(const Repair &repair)
{
    FolderNeed need{
        .node = repair.victimNode(), .folder = repair.record->folder, .groups = repair.use.groups};
    for (const SplitVolume &volume : repair.saved) {
        need.files << copyFileOf(*repair.record, volume.path());
        if (!repair.victim.whole)
            need.room.value += volume.size.value;
    }
    return need;
}

std::vector<Step> saveSteps(const Repair &repair)
{
    const auto progress = std::make_shared<SaveProgress>();
    std::vector<Step> steps;
    addPreSaveCheckSteps(steps, repair, progress);
    steps.push_back(openRecordStep(repair));
    declareSafeState(steps, nothingOverwrittenState());
    // Disconnect first, because a side that still waits for its peer is exposed to the after-sb
    // policy as soon as its role changes.
    if (repair.pair.local.connection() != DrbdConnection::StandAlone)
        steps.push_back(disconnectStep(repair.pair.local, repair.resource()));
    steps.push_back(checksumKeptSideStep(repair));
    if (repair.promotesToRead()) {
        steps.push_back(promoteStep(repair.pair.local, repair.resource()));
        steps.push_back(scanStep(repair.victimNode()));
    }
    addGuestStops(steps, repair);
    const QList<Argument> victim{repair.victimNode().text()};
    if (repair.victim.whole)
        addDemotion(steps, repair);
    closeStage(steps, Message::tr("Prepare %1", victim));
    addCopies(steps, repair, progress);
    closeStage(steps, Message::tr("Save the changes of %1", victim));
    if (!repair.victim.whole)
        addDemotion(steps, repair);
    closeStage(steps, Message::tr("Discard the changes of %1", victim));
    return steps;
}
} // namespace Core
