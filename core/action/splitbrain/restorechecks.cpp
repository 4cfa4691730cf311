// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/restorechecks.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/splitbrain/copyfolder.h"
#include "core/action/splitbrain/nodecommands.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/copydisks.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr int pollsWithoutAnswer = 30; // polls are one second apart

QString groupOf(const SavedVolume &volume)
{
    return volume.path.section(u'/', 0, 0);
}

Expected<void> checkGuestIdle(const Restore &restore, const ClusterSnapshot &now)
{
    for (const NodeName &node : restore.decision.nodes) {
        if (restore.guest() > 0 && !freshFact(now, node, &Machine::running))
            return undeterminedError(
                Message::tr("the guests running on %1 are unknown", {node.text()}));
    }
    if (isRunningAnywhere(restore.guest(), now)
        || hasStartedSince(restore.lastStarts, restore.guest(), now))
        return conditionNotMetError(
            Message::tr("Guest %1 was started during the restore. Stop it, then plan the "
                        "restore again.",
                        {restore.version.owner.text()}));
    if (restore.guest() <= 0)
        return {};
    const std::optional<QStringList> disks = configuredDisksOf(restore.guest(), now);
    if (!disks)
        return undeterminedError(
            Message::tr("The disks of guest %1 are unknown", {restore.version.owner.text()}));
    if (*disks != restore.disks)
        return conditionNotMetError(Message::tr(
            "The disks of guest %1 were changed during the restore. Plan the restore again.",
            {restore.version.owner.text()}));
    return {};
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
            return conditionNotMetError(
                Message::tr("%1 is in use on %2. Unmount it or stop the processes that use it.",
                            {saved.path, node.text()}));
        if (volume && !isPlainVolume(*volume))
            return conditionNotMetError(
                Message::tr("%1 now has a snapshot or is a thin volume, which a restore "
                            "could overflow. Remove the snapshot or restore it by hand.",
                            {saved.path}));
    }
    return volumes;
}

Expected<void> checkGroupSpace(Shell &shell, const Restore &restore, const RestoreProgress &found)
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

Expected<void> awaitInSync(Shell &shell, const Restore &restore, const ResourceName &resource)
{
    const auto isInSync = [](const DrbdResource &side) {
        return connectionOf(side) == DrbdConnection::Connected && side.disk == DiskState::UpToDate;
    };
    const Message expectedText
        = message("%1, %2", {word(DrbdConnection::Connected), word(DiskState::UpToDate)});
    const Condition inSync = both(volumeCondition(restore.node(), resource, expectedText, isInSync),
                                  volumeCondition(restore.peer, resource, expectedText, isInSync));
    for (int unanswered = 0;;) {
        const SnapshotPtr now = shell.freshSnapshot();
        const Expected<void> seen = inSync(*now);
        if (seen)
            return {};
        const DrbdConnection state = pairOf(*now, restore.node(), resource).local.connection();
        const bool resyncs = isConnected(state) && state != DrbdConnection::Connected;
        const bool mayAnswer
            = seen.error().kind == ErrorKind::Unreachable && ++unanswered < pollsWithoutAnswer;
        if ((!resyncs && !mayAnswer) || !shell.sleepFor(std::chrono::seconds(1)))
            return conditionNotMetError(Message::tr(
                "The restored data is not confirmed on %1: %2. The saved copy stays listed. "
                "Reconnect or repair %3, then run the restore again.",
                {restore.peer.text(), MessageList{seen.error().what}, resource.text()}));
    }
}

Expected<void> compareOnPeer(Shell &shell, const Restore &restore, const RestoreProgress &found)
{
    for (const SavedVolume &saved : restore.version.volumes()) {
        if (!restore.groupsOnPeer.contains(groupOf(saved)))
            continue;
        Expected<QString> checksum = QString();
        if (const LogicalVolume *volume = firstWith(found.onPeer, pathOf, saved.path)) {
            LogicalVolume restoredPart = *volume;
            restoredPart.size = saved.size;
            checksum = checksumOfVolume(shell, restore.peer, restoredPart);
        }
        if (!checksum)
            return tl::unexpected(checksum.error());
        if (*checksum != found.checksums.value(saved.path))
            return conditionNotMetError(
                Message::tr("%1 on %2 differs from its saved copy after the restore",
                            {saved.path, restore.peer.text()}));
    }
    return {};
}
} // namespace

Expected<void> confirmGuestIdle(Shell &shell, const Restore &restore)
{
    return confirmCondition(
        shell, [&restore](const ClusterSnapshot &now) { return checkGuestIdle(restore, now); });
}

Expected<void> confirmUnused(Shell &shell, const Restore &restore, RestoreProgress &found)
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

Expected<void> confirmReplicated(Shell &shell, const Restore &restore)
{
    for (const CopyPart &part : restore.version.parts) {
        if (Expected<void> seen = awaitInSync(shell, restore, part.record.resource); !seen)
            return seen;
    }
    return {};
}

Step checkVolumesUnusedStep(const Restore &restore, const SharedRestoreProgress &found)
{
    return readOnlyStep({.title = Message::tr("Check that the volumes are not in use"),
                         .copies = CopyEffects::none(),
                         .preview = previewOf(listVolumesCommand(restore.groups)) + u'\n'
                             + previewOf(listGroupsCommand(restore.groups)),
                         .timeout = 4 * lvmTimeout},
                        [restore, found](Shell &shell) {
                            return confirmUnused(shell, restore, *found).and_then([&] {
                                return checkGroupSpace(shell, restore, *found);
                            });
                        });
}

Step verifyCopyStep(const Restore &restore, const SavedVolume &saved,
                    const SharedRestoreProgress &found)
{
    const DataSource file{restore.node(), saved.file, saved.size};
    const auto verify = [=](Shell &shell) -> Expected<void> {
        const Expected<QString> checksum
            = verifyCopySize(shell, {file, saved.file})
                  .and_then([&] { return checkOnlyRootWrites(shell, file.node, file.path); })
                  .and_then([&] { return checksumOf(shell, file); });
        if (!checksum)
            return tl::unexpected(checksum.error());
        if (saved.size.value == 0 || (!saved.checksum.isEmpty() && *checksum != saved.checksum))
            return refused(Message::tr("The copy %1 on %2 has changed since it was saved",
                                       {saved.file, restore.node().text()}));
        found->checksums.insert(saved.path, *checksum);
        return {};
    };
    return readOnlyStep({.title = Message::tr("Verify the copy %1", {saved.file}),
                         .copies = CopyEffects::none(),
                         .preview = previewOf(checksumCommand(file)),
                         .timeout = copyTimeout},
                        verify);
}

Step verifyPeerStep(const Restore &restore, const SharedRestoreProgress &found)
{
    QStringList previews{QStringLiteral("cat /proc/drbd")};
    for (const SavedVolume &saved : restore.version.volumes()) {
        if (restore.groupsOnPeer.contains(groupOf(saved)))
            previews << previewOf(
                checksumCommand({restore.peer, devicePath(saved.path), saved.size}));
    }
    const auto verify = [restore, found](Shell &shell) {
        return confirmReplicated(shell, restore)
            .and_then([&] { return confirmUnused(shell, restore, *found); })
            .and_then([&] { return compareOnPeer(shell, restore, *found); });
    };
    return withEffect(
        {.kind = EffectKind::Check, .node = restore.peer},
        watchStep({.title = Message::tr("Verify the restored data on %1", {restore.peer.text()}),
                   .copies = CopyEffects::none(),
                   .preview = previews.join(u'\n'),
                   .timeout = copyTimeout},
                  verify));
}
} // namespace Core
