// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/restoresteps.h"

#include "core/action/splitbrain/nodecommands.h"
#include "core/action/splitbrain/restorechecks.h"
#include "core/model/facts/firstof.h"

#include <QDir>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString replacedFolderOf(const Restore &restore, const SavedVolume &volume)
{
    if (!restore.folder.isEmpty())
        return restore.folder;
    return volume.file.lastIndexOf(u'/') > 0 ? volume.file.section(u'/', 0, -2) : u"/"_s;
}

// The revision differs for each attempt, so no attempt overwrites the file of an earlier one.
QString replacedFileOf(const Restore &restore, const SavedVolume &volume,
                       const RepairRecord &record)
{
    const QString name = volume.file.section(u'/', -1);
    return QDir::cleanPath(u"%1/%2-replaced-%3.raw"_s.arg(
        replacedFolderOf(restore, volume), name.endsWith(u".raw") ? name.chopped(4) : name,
        QString::number(record.revision)));
}

Expected<void> storeRecords(Shell &shell, const Restore &restore)
{
    for (const SharedRecord &record : restore.decision.records) {
        if (Expected<void> stored = storeRecord(shell, restore.decision.nodes, *record); !stored)
            return stored;
    }
    return {};
}

void changeVolume(const Restore &restore, const SavedVolume &saved,
                  const std::function<void(SavedVolume &)> &change)
{
    changeCopies(restore.decision, [&](SavedCopy &copy) {
        if (SavedVolume *volume = firstWith(copy.volumes, &SavedVolume::file, saved.file))
            change(*volume);
    });
}

Expected<void> recordPartlyRestored(Shell &shell, const Restore &restore, const SavedVolume &saved,
                                    bool mixed)
{
    changeVolume(restore, saved, [mixed](SavedVolume &volume) { volume.mixed = mixed; });
    return storeRecords(shell, restore);
}

Expected<void> reportNewerData(Shell &shell, const Restore &restore, const SavedVolume &saved,
                               const RestoreProgress &found)
{
    const bool partly = found.hasWritten || restore.version.state == CopyState::PartlyRestored;
    changeCopies(restore.decision, [partly](SavedCopy &copy) {
        copy.superseded = true;
        copy.restoring = partly;
    });
    static_cast<void>(recordPartlyRestored(shell, restore, saved, false));
    return conditionNotMetError(
        Message::tr("%1 has been written to since the repair, or removed, so the saved "
                    "copy may not be the newest data. The volume was not overwritten.",
                    {saved.path}));
}

// Detects writes that left no other trace, such as those from a start that is missing from the task
// index.
Expected<void> checkBaselines(Shell &shell, const Restore &restore, RestoreProgress &found)
{
    for (const SavedVolume &saved : restore.version.volumes()) {
        if (restore.partlyRestored.contains(saved.path))
            continue;
        const LogicalVolume *volume = firstWith(found.current, pathOf, saved.path);
        const Expected<QString> now
            = volume ? checksumOfVolume(shell, restore.node(), *volume) : absentVolume.toString();
        if (!now)
            return tl::unexpected(now.error());
        if (volume)
            found.replaced.insert(saved.path,
                                  {.path = saved.path, .size = volume->size, .checksum = *now});
        if (!restore.version.usedSince && !saved.baseline.isEmpty() && *now != saved.baseline
            && *now != found.checksums.value(saved.path))
            return reportNewerData(shell, restore, saved, found);
    }
    return {};
}

Step baselineStep(const Restore &restore, const SharedRestoreProgress &found)
{
    Step step = recordStep(
        Message::tr("Check for writes since the repair and log the restore attempt"),
        restore.decision.nodes, restore.decision.records,
        [restore, found](Shell &shell) { return checkBaselines(shell, restore, *found); });
    step.info.timeout = copyTimeout;
    return step;
}

// Leaves no mapping behind: a stale one would hold DRBD open at the next repair.
Expected<void> runWithVolumeActive(Shell &shell, const NodeName &node, const QString &volume,
                                   const std::function<Expected<void>()> &work)
{
    Expected<void> done = runExpectingSuccess(shell, node, activateCommand(volume)).and_then(work);
    const Expected<void> closed = runExpectingSuccess(shell, node, deactivateCommand(volume));
    return done ? closed : done;
}

// False if the volume is missing, or if a file already holds its contents.
bool needsSaving(Shell &shell, const Restore &restore, const SavedVolume &saved,
                 const RestoreProgress &found)
{
    const SavedVolume current = found.replaced.value(saved.path);
    if (current.checksum.isEmpty() || current.checksum == found.checksums.value(saved.path))
        return false;
    return current.checksum != saved.replacedChecksum
        || fileSize(shell, restore.node(), saved.replacedFile).value_or(Bytes()) != current.size;
}

Step saveReplacedStep(const Restore &restore, const SavedVolume &saved, const QString &file,
                      const SharedRestoreProgress &found)
{
    const CopyJob planned{{restore.node(), devicePath(saved.path), saved.size}, file};
    const auto job = std::make_shared<std::optional<CopyJob>>();
    const auto save = [=](Shell &shell) -> Expected<void> {
        if (!needsSaving(shell, restore, saved, *found)) {
            shell.reportProgress(
                {Message::tr("Skipped: the volume has no unsaved data"), std::nullopt});
            return {};
        }
        CopyJob &copy = job->emplace(planned);
        copy.from.size = found->replaced.value(saved.path).size;
        return runWithVolumeActive(shell, restore.node(), saved.path,
                                   [&] { return runCopy(shell, copy); });
    };
    const auto verify = [=](Shell &shell) -> Expected<void> {
        const std::optional<CopyJob> &copy = *job;
        if (!copy)
            return {};
        return verifyCopySize(shell, *copy).and_then([&] {
            changeVolume(restore, saved, [&](SavedVolume &volume) {
                volume.replacedFile = file;
                volume.replacedChecksum = found->replaced.value(saved.path).checksum;
            });
            return storeRecords(shell, restore);
        });
    };
    return {.info
            = {.title = Message::tr("Save the current %1 to %2", {saved.path, file}),
               .copies = CopyEffects::none(),
               .preview = previewOf(activateCommand(saved.path)) + u'\n' + copyPreview(planned)
                   + u'\n' + previewOf(deactivateCommand(saved.path)),
               .timeout = copyTimeout,
               .effect = {EffectKind::SaveCopy, restore.node(), restore.guest(), saved.path, file}},
            .execute = save,
            .verify = verify};
}

Step beginWritingStep(const Restore &restore, const SharedRestoreProgress &found)
{
    const auto mark = [restore, found](SavedCopy &copy) {
        copy.restoring = true;
        copy.startsAtRestore = restore.lastStarts;
        // Once it is created or extended, a volume matches neither the saved nor the previous
        // version.
        for (SavedVolume &volume : copy.volumes)
            volume.mixed = found->replaced.value(volume.path).size < volume.size;
    };
    Step step = recordStep(Message::tr("Mark the restore as started"), restore.decision.nodes,
                           restore.decision.records, [restore, found, mark](Shell &shell) {
                               return confirmUnused(shell, restore, *found).map([&] {
                                   changeCopies(restore.decision, mark);
                               });
                           });
    step.info.timeout += 2 * lvmTimeout;
    step.info.pointOfNoReturn = true;
    return step;
}

Step resizeStep(const Restore &restore, const SavedVolume &saved,
                const SharedRestoreProgress &found)
{
    const auto resize = [=](Shell &shell) -> Expected<void> {
        const LogicalVolume *volume = firstWith(found->current, pathOf, saved.path);
        if (!volume)
            return runExpectingSuccess(
                shell, restore.node(),
                createVolumeCommand(saved.path, saved.size, restore.guest()));
        if (volume->size >= saved.size)
            return {};
        // LVM is not clustered here: a mapping on the peer would keep the old size.
        const LogicalVolume *onPeer = firstWith(found->onPeer, pathOf, saved.path);
        const Expected<void> unmapped = onPeer && isActive(*onPeer)
            ? runExpectingSuccess(shell, restore.peer, deactivateCommand(saved.path))
            : Expected<void>();
        return unmapped.and_then([&] {
            return runExpectingSuccess(shell, restore.node(),
                                       extendVolumeCommand(saved.path, saved.size));
        });
    };
    const auto verify = [=](Shell &shell) {
        return confirmUnused(shell, restore, *found).and_then([&]() -> Expected<void> {
            const LogicalVolume *volume = firstWith(found->current, pathOf, saved.path);
            if (volume && volume->size >= saved.size)
                return {};
            return conditionNotMetError(
                Message::tr("%1 is smaller than its saved copy", {saved.path}));
        });
    };
    return {.info
            = {.title = Message::tr("Create or extend %1 if it is smaller than %2",
                                    {saved.path, saved.size}),
               .copies = CopyEffects::none(),
               .preview = previewOf(createVolumeCommand(saved.path, saved.size, restore.guest()))
                   + u'\n' + previewOf(extendVolumeCommand(saved.path, saved.size)),
               .timeout = 3 * lvmTimeout,
               .effect = {EffectKind::ResizeVolume, restore.node(), restore.guest(), saved.path}},
            .execute = resize,
            .verify = verify};
}

// Hours may have passed since the volume was saved, and later writes would not be in any saved
// copy.
Expected<void> checkUnchangedSinceSave(Shell &shell, const Restore &restore,
                                       const SavedVolume &saved, const RestoreProgress &found)
{
    const SavedVolume before = found.replaced.value(saved.path);
    if (before.checksum.isEmpty())
        return {};
    return checksumOf(shell, {restore.node(), devicePath(saved.path), before.size})
        .and_then([&](const QString &now) {
            return now == before.checksum ? Expected<void>()
                                          : reportNewerData(shell, restore, saved, found);
        });
}

Step writeStep(const Restore &restore, const SavedVolume &saved, const SharedRestoreProgress &found)
{
    const NodeName node = restore.node();
    const CopyJob job{{node, saved.file, saved.size}, devicePath(saved.path)};
    const auto write = [=](Shell &shell) {
        const auto idle = [&] { return confirmGuestIdle(shell, restore); };
        return runWithVolumeActive(shell, node, saved.path, [&] {
            return checkUnchangedSinceSave(shell, restore, saved, *found)
                .and_then([&] { return confirmUnused(shell, restore, *found); })
                .and_then([&] { return recordPartlyRestored(shell, restore, saved, true); })
                .and_then(idle)
                .and_then([&] {
                    found->hasWritten = true;
                    return runCopy(shell, job, idle);
                })
                .and_then([&] { return recordPartlyRestored(shell, restore, saved, false); });
        });
    };
    const auto verify = [=](Shell &shell) {
        return runWithVolumeActive(shell, node, saved.path, [&] {
            return checksumOf(shell, {node, job.to, saved.size})
                .and_then([&](const QString &checksum) -> Expected<void> {
                    if (checksum == found->checksums.value(saved.path))
                        return {};
                    return conditionNotMetError(Message::tr(
                        "%1 differs from its saved copy after the restore", {saved.path}));
                });
        });
    };
    return {.info
            = {.title = Message::tr("Write %1 to %2", {saved.file, saved.path}),
               .copies = CopyEffects::none(),
               .preview = previewOf(activateCommand(saved.path)) + u'\n' + copyPreview(job) + u'\n'
                   + previewOf(deactivateCommand(saved.path)),
               .timeout = copyTimeout,
               .pointOfNoReturn = true,
               .effect = {EffectKind::WriteVolume, node, restore.guest(), saved.path, saved.file}},
            .execute = write,
            .verify = verify};
}

// The volumes being replaced may have grown beyond their saved copies.
Bytes growthSinceSave(const LogicalVolumes &current, const QList<SavedVolume> &volumes)
{
    Bytes excess;
    for (const SavedVolume &saved : volumes) {
        if (const LogicalVolume *now = firstWith(current, pathOf, saved.path))
            excess.value += std::max<qint64>(0, now->size.value - saved.size.value);
    }
    return excess;
}

// Copies from the other node no longer match the data on the disks.
Expected<void> supersedeOtherCopies(const Restore &restore)
{
    for (const SharedRecord &record : restore.decision.records) {
        if (SavedCopy *copy = firstWith(record->copies, &SavedCopy::owner, restore.version.owner)) {
            copy->superseded = true;
            copy->restoring = false;
            copy->unreplicated
                = restore.decision.staysListed && record->discarded == restore.node();
        }
    }
    return {};
}
} // namespace

QList<FolderNeed> folderNeedsOf(const Restore &restore)
{
    QList<FolderNeed> needs;
    for (const CopyPart &part : restore.version.parts) {
        for (const SavedVolume &saved : part.copy.volumes) {
            if (restore.partlyRestored.contains(saved.path))
                continue;
            const QString folder = replacedFolderOf(restore, saved);
            FolderNeed *need = firstWith(needs, &FolderNeed::folder, folder);
            if (!need)
                need = &needs.emplaceBack(
                    FolderNeed{.node = restore.node(), .folder = folder, .groups = restore.groups});
            need->files << replacedFileOf(restore, saved, part.record);
            const bool isSaved = saved.baseline == absentVolume || !saved.replacedFile.isEmpty();
            if (!isSaved
                || (restore.version.usedSince
                    && restore.version.state != CopyState::PartlyRestored))
                need->room.value += saved.size.value;
        }
    }
    return needs;
}

std::vector<Step> restoreSteps(const Restore &restore)
{
    const auto found = std::make_shared<RestoreProgress>();
    const QList<SavedVolume> volumes = restore.version.volumes();
    std::vector<Step> steps{checkVolumesUnusedStep(restore, found)};
    for (const FolderNeed &need : folderNeedsOf(restore))
        steps.push_back(checkFolderStep(
            need, [volumes, found] { return growthSinceSave(found->current, volumes); }));
    for (const SavedVolume &saved : volumes)
        steps.push_back(verifyCopyStep(restore, saved, found));
    steps.push_back(baselineStep(restore, found));
    for (const CopyPart &part : restore.version.parts) {
        for (const SavedVolume &saved : part.copy.volumes) {
            if (!restore.partlyRestored.contains(saved.path))
                steps.push_back(saveReplacedStep(
                    restore, saved, replacedFileOf(restore, saved, part.record), found));
        }
    }
    steps.push_back(beginWritingStep(restore, found));
    for (const SavedVolume &saved : volumes)
        steps.push_back(resizeStep(restore, saved, found));
    for (const SavedVolume &saved : volumes)
        steps.push_back(writeStep(restore, saved, found));
    if (!restore.decision.staysListed)
        steps.push_back(verifyPeerStep(restore, found));
    const auto conclude = [restore](Shell &shell) {
        return confirmGuestIdle(shell, restore)
            .and_then([&] {
                return restore.decision.staysListed ? Expected<void>()
                                                    : confirmReplicated(shell, restore);
            })
            .and_then([&] { return supersedeOtherCopies(restore); });
    };
    const Message title = Message::tr("Mark the restore as complete");
    append(steps, concludingSteps(restore.decision, title, conclude));
    return steps;
}
} // namespace Core
