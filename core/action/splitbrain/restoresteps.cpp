// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/restoresteps.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/splitbrain/nodecommands.h"
#include "core/model/firstof.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// What the first steps find, for the later ones.
struct Findings {
    LogicalVolumes current; // on the node
    LogicalVolumes onPeer;
    QMap<QString, QString> checksums; // of the saved copies, by volume
};
using SharedFindings = std::shared_ptr<Findings>;

QString groupOf(const SavedVolume &volume)
{
    return volume.path.section(u'/', 0, 0);
}

// The revision differs for each attempt, so no attempt overwrites what an earlier one saved.
QString replacedFileOf(const SavedVolume &volume, const RepairRecord &record)
{
    const QString base = volume.file.endsWith(u".raw") ? volume.file.chopped(4) : volume.file;
    return u"%1-replaced-%2.raw"_s.arg(base, QString::number(record.revision));
}

Expected<void> guestIsIdle(const Restore &restore, const ClusterSnapshot &now)
{
    for (const NodeName &node : restore.decision.nodes) {
        if (restore.guest() > 0 && !freshFact(now, node, &Machine::running))
            return untold(Message::tr("the guests running on %1 are unknown", {node.text()}));
    }
    if (isRunningAnywhere(restore.guest(), now)
        || hasStartedSince(restore.lastStarts, restore.guest(), now))
        return unseen(Message::tr("Guest %1 was started during the restore. Stop it, then plan the "
                                  "restore again.",
                                  {restore.version.owner.text()}));
    return {};
}

Expected<void> confirmGuestIdle(Shell &shell, const Restore &restore)
{
    return confirmCondition(
        shell, [&restore](const ClusterSnapshot &now) { return guestIsIdle(restore, now); });
}

Expected<LogicalVolumes> listClosedVolumes(Shell &shell, const Restore &restore,
                                           const NodeName &node, const QStringList &groups)
{
    Expected<LogicalVolumes> volumes
        = groups.isEmpty() ? LogicalVolumes() : listVolumes(shell, node, groups);
    if (!volumes)
        return volumes;
    for (const SavedVolume &saved : restore.version.volumes()) {
        const LogicalVolume *volume = firstWith(*volumes, pathOf, saved.path);
        if (volume && isOpen(*volume))
            return unseen(
                Message::tr("%1 is in use on %2. Unmount it or stop the processes that use it.",
                            {saved.path, node.text()}));
        if (volume && !isPlain(*volume))
            return unseen(Message::tr("%1 now has a snapshot or is a thin volume, which a restore "
                                      "could overflow. Remove the snapshot or restore it by hand.",
                                      {saved.path}));
    }
    return volumes;
}

// Nothing has the volumes open on either node.
Expected<void> confirmUnused(Shell &shell, const Restore &restore, Findings &found)
{
    return listClosedVolumes(shell, restore, restore.peer, restore.groupsOnPeer)
        .and_then([&](const LogicalVolumes &onPeer) {
            found.onPeer = onPeer;
            return listClosedVolumes(shell, restore, restore.node(), restore.groups);
        })
        .and_then([&](const LogicalVolumes &current) {
            found.current = current;
            return confirmGuestIdle(shell, restore);
        });
}

Expected<void> checkGroupSpace(Shell &shell, const Restore &restore, const Findings &found)
{
    const Expected<VolumeGroups> groups = listGroups(shell, restore.node(), restore.groups);
    if (!groups)
        return tl::unexpected(groups.error());
    for (const VolumeGroup &group : *groups) {
        Bytes growth;
        for (const SavedVolume &saved : restore.version.volumes()) {
            const LogicalVolume *now = firstWith(found.current, pathOf, saved.path);
            if (groupOf(saved) == group.name)
                growth.value += std::max<qint64>(0, saved.size.value - (now ? now->size.value : 0));
        }
        if (growth > group.free)
            return refused(Message::tr("The volume group %1 needs %2 for the restored volumes, but "
                                       "only %3 are free.",
                                       {group.name, growth, group.free}));
    }
    return {};
}

Step inspectStep(const Restore &restore, const SharedFindings &found)
{
    return lookStep({.title = Message::tr("Check that the volumes are not in use"),
                     .preview = previewOf(listVolumesCommand(restore.groups)) + u'\n'
                         + previewOf(listGroupsCommand(restore.groups)),
                     .timeout = 4 * lvmTimeout},
                    [restore, found](Shell &shell) {
                        return confirmUnused(shell, restore, *found).and_then([&] {
                            return checkGroupSpace(shell, restore, *found);
                        });
                    });
}

Step verifyCopyStep(const Restore &restore, const SavedVolume &saved, const SharedFindings &found)
{
    const DataSource file{restore.node(), saved.file, saved.size};
    const auto verify = [=](Shell &shell) -> Expected<void> {
        const Expected<QString> checksum = verifyCopySize(shell, {file, saved.file}).and_then([&] {
            return checksumOf(shell, file);
        });
        if (!checksum)
            return tl::unexpected(checksum.error());
        if (saved.size.value == 0 || (!saved.checksum.isEmpty() && *checksum != saved.checksum))
            return refused(Message::tr("The copy %1 on %2 has changed since it was saved",
                                       {saved.file, restore.node().text()}));
        found->checksums.insert(saved.path, *checksum);
        return {};
    };
    return lookStep({.title = Message::tr("Verify the copy %1", {saved.file}),
                     .preview = previewOf(checksumCommand(file)),
                     .timeout = copyTimeout},
                    verify);
}

// Catches writes that left no other trace, such as a start that the task index does not show.
Expected<void> checkBaselines(Shell &shell, const Restore &restore, const Findings &found)
{
    if (restore.version.state != CopyState::Waiting)
        return {};
    for (const SavedVolume &saved : restore.version.volumes()) {
        const LogicalVolume *volume = firstWith(found.current, pathOf, saved.path);
        if (saved.baseline.isEmpty() || !volume)
            continue;
        const Expected<QString> now = checksumOfVolume(shell, restore.node(), *volume);
        if (!now)
            return tl::unexpected(now.error());
        if (*now == saved.baseline || *now == found.checksums.value(saved.path))
            continue;
        changeCopies(restore.decision, [](SavedCopy &copy) { copy.superseded = true; });
        for (const SharedRecord &record : restore.decision.records)
            static_cast<void>(storeRecord(shell, restore.decision.nodes, *record));
        return unseen(
            Message::tr("%1 has been written to since the repair, so the saved copy is no "
                        "longer the newest data. Nothing was restored.",
                        {saved.path}));
    }
    return {};
}

Step baselineStep(const Restore &restore, const SharedFindings &found)
{
    Step step = recordStep(
        Message::tr("Check for writes since the repair and log the restore attempt"),
        restore.decision.nodes, restore.decision.records,
        [restore, found](Shell &shell) { return checkBaselines(shell, restore, *found); });
    step.info.timeout = copyTimeout;
    return step;
}

// Leaves no mapping behind: a stale one would hold DRBD open at the next repair.
Expected<void> whileActive(Shell &shell, const NodeName &node, const QString &volume,
                           const std::function<Expected<void>()> &work)
{
    Expected<void> done = executed(shell, node, activateCommand(volume)).and_then(work);
    const Expected<void> closed = executed(shell, node, deactivateCommand(volume));
    return done ? closed : done;
}

Step saveReplacedStep(const Restore &restore, const SavedVolume &saved, const QString &file,
                      const SharedFindings &found)
{
    const CopyJob planned{{restore.node(), devicePath(saved.path), saved.size}, file};
    // None: the volume does not exist.
    const auto job = [planned, saved, found]() -> std::optional<CopyJob> {
        const LogicalVolume *volume = firstWith(found->current, pathOf, saved.path);
        if (!volume)
            return std::nullopt;
        return CopyJob{{planned.from.node, planned.from.path, volume->size}, planned.to};
    };
    const auto save = [job, saved](Shell &shell) -> Expected<void> {
        const std::optional<CopyJob> copy = job();
        if (!copy)
            return {};
        return whileActive(shell, copy->from.node, saved.path,
                           [&] { return runCopy(shell, *copy); });
    };
    const auto verify = [job](Shell &shell) {
        const std::optional<CopyJob> copy = job();
        return copy ? verifyCopySize(shell, *copy) : Expected<void>();
    };
    return {.info
            = {.title = Message::tr("Save the current %1 to %2", {saved.path, file}),
               .preview = previewOf(activateCommand(saved.path)) + u'\n' + copyPreview(planned)
                   + u'\n' + previewOf(deactivateCommand(saved.path)),
               .timeout = copyTimeout,
               .effect = {EffectKind::SaveCopy, restore.node(), restore.guest(), saved.path, file}},
            .execute = save,
            .verify = verify};
}

Step beginWritingStep(const Restore &restore, const SharedFindings &found)
{
    Step step = recordStep(Message::tr("Mark the restore as started"), restore.decision.nodes,
                           restore.decision.records, [restore, found](Shell &shell) {
                               return confirmUnused(shell, restore, *found).map([&restore] {
                                   changeCopies(restore.decision,
                                                [](SavedCopy &copy) { copy.restoring = true; });
                               });
                           });
    step.info.timeout += 2 * lvmTimeout;
    step.info.pointOfNoReturn = true;
    return step;
}

Step resizeStep(const Restore &restore, const SavedVolume &saved, const SharedFindings &found)
{
    const auto resize = [=](Shell &shell) -> Expected<void> {
        const LogicalVolume *volume = firstWith(found->current, pathOf, saved.path);
        if (!volume)
            return executed(shell, restore.node(),
                            createVolumeCommand(saved.path, saved.size, restore.guest()));
        if (volume->size >= saved.size)
            return {};
        // LVM is not clustered here: a mapping on the peer would keep the old size.
        const LogicalVolume *onPeer = firstWith(found->onPeer, pathOf, saved.path);
        const Expected<void> unmapped = onPeer && isActive(*onPeer)
            ? executed(shell, restore.peer, deactivateCommand(saved.path))
            : Expected<void>();
        return unmapped.and_then([&] {
            return executed(shell, restore.node(), extendVolumeCommand(saved.path, saved.size));
        });
    };
    const auto verify = [=](Shell &shell) {
        return confirmUnused(shell, restore, *found).and_then([&]() -> Expected<void> {
            const LogicalVolume *volume = firstWith(found->current, pathOf, saved.path);
            if (volume && volume->size >= saved.size)
                return {};
            return unseen(Message::tr("%1 is smaller than its saved copy", {saved.path}));
        });
    };
    return {.info
            = {.title = Message::tr("Create or extend %1 if it is smaller than %2",
                                    {saved.path, saved.size}),
               .preview = previewOf(createVolumeCommand(saved.path, saved.size, restore.guest()))
                   + u'\n' + previewOf(extendVolumeCommand(saved.path, saved.size)),
               .timeout = 3 * lvmTimeout,
               .effect = {EffectKind::ResizeVolume, restore.node(), restore.guest(), saved.path}},
            .execute = resize,
            .verify = verify};
}

Step writeStep(const Restore &restore, const SavedVolume &saved, const SharedFindings &found)
{
    const NodeName node = restore.node();
    const CopyJob job{{node, saved.file, saved.size}, devicePath(saved.path)};
    const auto write = [=](Shell &shell) {
        const auto idle = [&] { return confirmGuestIdle(shell, restore); };
        return whileActive(shell, node, saved.path, [&] {
            return idle().and_then([&] { return runCopy(shell, job, idle); });
        });
    };
    const auto verify = [=](Shell &shell) {
        return whileActive(shell, node, saved.path, [&] {
            return checksumOf(shell, {node, job.to, saved.size})
                .and_then([&](const QString &checksum) -> Expected<void> {
                    if (checksum == found->checksums.value(saved.path))
                        return {};
                    return unseen(Message::tr("%1 differs from its saved copy after the restore",
                                              {saved.path}));
                });
        });
    };
    return {.info
            = {.title = Message::tr("Write %1 to %2", {saved.file, saved.path}),
               .preview = previewOf(activateCommand(saved.path)) + u'\n' + copyPreview(job) + u'\n'
                   + previewOf(deactivateCommand(saved.path)),
               .timeout = copyTimeout,
               .pointOfNoReturn = true,
               .effect = {EffectKind::WriteVolume, node, restore.guest(), saved.path, saved.file}},
            .execute = write,
            .verify = verify};
}

// The volumes being replaced may have grown beyond their saved copies.
Bytes excessOf(const LogicalVolumes &current, const QList<SavedVolume> &volumes)
{
    Bytes excess;
    for (const SavedVolume &saved : volumes) {
        if (const LogicalVolume *now = firstWith(current, pathOf, saved.path))
            excess.value += std::max<qint64>(0, now->size.value - saved.size.value);
    }
    return excess;
}

// If the link failed during the copy, the guest must not start on the peer, which has the old data.
Expected<void> confirmReplicated(Shell &shell, const Restore &restore)
{
    Expected<void> seen;
    if (!restore.decision.restart || restore.decision.restart->on == restore.node())
        return seen;
    for (const CopyPart &part : restore.version.parts) {
        const Condition joined = seesTogether(restore.node(), restore.peer, part.record.resource);
        seen = seen ? confirmCondition(shell, joined) : seen;
    }
    return seen;
}

// Copies from the other node no longer relate to what is on the disks.
Expected<void> supersedeOtherCopies(const Restore &restore)
{
    for (const SharedRecord &record : restore.decision.records) {
        if (SavedCopy *copy = firstWith(record->copies, &SavedCopy::owner, restore.version.owner)) {
            copy->superseded = true;
            copy->restoring = false;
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
            const QString folder
                = saved.file.lastIndexOf(u'/') > 0 ? saved.file.section(u'/', 0, -2) : u"/"_s;
            FolderNeed *need = firstWith(needs, &FolderNeed::folder, folder);
            if (!need)
                need = &needs.emplaceBack(
                    FolderNeed{.node = restore.node(), .folder = folder, .groups = restore.groups});
            need->files << replacedFileOf(saved, part.record);
            need->room.value += saved.baseline == absentVolume ? 0 : saved.size.value;
        }
    }
    return needs;
}

std::vector<Step> restoreSteps(const Restore &restore)
{
    const auto found = std::make_shared<Findings>();
    const QList<SavedVolume> volumes = restore.version.volumes();
    std::vector<Step> steps{inspectStep(restore, found)};
    for (const FolderNeed &need : folderNeedsOf(restore))
        steps.push_back(
            folderStep(need, [volumes, found] { return excessOf(found->current, volumes); }));
    for (const SavedVolume &saved : volumes)
        steps.push_back(verifyCopyStep(restore, saved, found));
    steps.push_back(baselineStep(restore, found));
    for (const CopyPart &part : restore.version.parts) {
        for (const SavedVolume &saved : part.copy.volumes)
            steps.push_back(
                saveReplacedStep(restore, saved, replacedFileOf(saved, part.record), found));
    }
    steps.push_back(beginWritingStep(restore, found));
    for (const SavedVolume &saved : volumes)
        steps.push_back(resizeStep(restore, saved, found));
    for (const SavedVolume &saved : volumes)
        steps.push_back(writeStep(restore, saved, found));
    const auto conclude = [restore](Shell &shell) {
        return confirmGuestIdle(shell, restore)
            .and_then([&] { return confirmReplicated(shell, restore); })
            .and_then([&] { return supersedeOtherCopies(restore); });
    };
    const Message title = Message::tr("Mark the restore as complete");
    append(steps, concludingSteps(restore.decision, title, conclude));
    return steps;
}
} // namespace Core
