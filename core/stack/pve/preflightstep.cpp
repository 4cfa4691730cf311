// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/preflightstep.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/replicationjob.h"
#include "core/parse/movepreflight.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto preflightTimeout = 60s; // pvesh is a Perl tool, and the node may be busy

Command preflightCommandOf(const Move &move, bool container)
{
    const QString type = container ? QStringLiteral("lxc") : QStringLiteral("qemu");
    return {
        .program = QStringLiteral("pvesh"),
        .arguments
        = {QStringLiteral("get"),
           QStringLiteral("/nodes/%1/%2/%3/migrate").arg(move.source.text(), type).arg(move.vmid),
           QStringLiteral("--target"), move.target.text(), QStringLiteral("--output-format"),
           QStringLiteral("json")},
        .timeout = preflightTimeout};
}

Message joinedClauses(const MessageList &clauses)
{
    Message all = clauses.constFirst();
    for (const Message &next : clauses.mid(1))
        all = Message::tr("%1; %2", {MessageList{all}, MessageList{next}});
    return all;
}

Message obstacleText(const MoveObstacle &obstacle, const NodeName &target)
{
    const QString names = obstacle.names.join(QStringLiteral(", "));
    switch (obstacle.bar) {
    case MoveObstacleKind::Storage:
        return Message::tr("storage %2 is not enabled for node %1 in storage.cfg",
                           {target.text(), names});
    case MoveObstacleKind::Device:
        return Message::tr("no mapping exists on %1 for its devices: %2", {target.text(), names});
    case MoveObstacleKind::Guest:
        return Message::tr("an HA rule keeps it separate from %1", {names});
    case MoveObstacleKind::Other:
        break;
    }
    return Message::tr("the reported reason is “%1”", {names});
}

MessageList migrationBlockers(const MovePreflight &preflightResult, const Move &move)
{
    MessageList all;
    for (const MoveObstacle &obstacle : preflightResult.obstacles.value(move.target.text()))
        all << obstacleText(obstacle, move.target);
    if (all.isEmpty() && preflightResult.allowed
        && !preflightResult.allowed->contains(move.target.text()))
        all << Message::tr("no reason reported");
    if (!preflightResult.devices.isEmpty())
        all << Message::tr(
            "it uses local devices on %1: %2",
            {move.source.text(), preflightResult.devices.join(QStringLiteral(", "))});
    for (const LocalVolume &disk : preflightResult.disks) {
        if (disk.stays)
            all << Message::tr("its CD drive contains %1, which is local to %2; eject it",
                               {disk.volume, move.source.text()});
    }
    return all;
}

MessageList preflightNotes(const MovePreflight &preflightResult, const Move &move,
                           const ClusterSnapshot &snapshot)
{
    const QList<GuestDisk> replicated = localDisksOf(move.vmid, move.target, snapshot).replicated;
    MessageList all;
    MessageList copied;
    QStringList updated;
    for (const LocalVolume &disk : preflightResult.disks) {
        const auto isSame = [&disk](const GuestDisk &candidate) {
            return candidate.storage + u':' + candidate.volume == disk.volume;
        };
        if (firstOf(replicated, isSame))
            updated << disk.volume;
        else
            copied << (disk.size ? message("%1 (%2)", {disk.volume, *disk.size})
                                 : message("%1", {disk.volume}));
    }
    if (!updated.isEmpty())
        all << Message::tr("only changes are sent for its replicated disks: %1",
                           {updated.join(QStringLiteral(", "))});
    if (!copied.isEmpty())
        all << Message::tr("its local disks on %1 (%2) will be copied, which can take a long time",
                           {move.source.text(), copied});
    if (!preflightResult.followers.isEmpty())
        all << Message::tr("HA will also migrate these guests: %1",
                           {preflightResult.followers.join(QStringLiteral(", "))});
    if (!preflightResult.liveDevices.isEmpty())
        all << Message::tr(
            "its mapped devices (%1) will also be migrated, which is experimental in Proxmox VE",
            {preflightResult.liveDevices.join(QStringLiteral(", "))});
    return all;
}

tl::unexpected<Error> migrationRefusedError(const Move &move, const Argument &reason)
{
    return refused(Message::tr("Proxmox VE does not allow migrating %1 to %2: %3",
                               {move.name, move.target.text(), reason}));
}

Expected<void> checkPreflight(Shell &shell, const MovePreflight &preflightResult, const Move &move)
{
    if (const MessageList against = migrationBlockers(preflightResult, move); !against.isEmpty())
        return migrationRefusedError(move, MessageList{joinedClauses(against)});
    if (const MessageList extraNotes
        = preflightNotes(preflightResult, move, *shell.latestSnapshot());
        !extraNotes.isEmpty())
        shell.reportProgress(
            {Message::tr("Proxmox VE allows migrating %1 to %2: %3",
                         {move.name, move.target.text(), MessageList{joinedClauses(extraNotes)}}),
             {}});
    return {};
}

Expected<void> reportUnchecked(Shell &shell, const Move &move, const Argument &reason)
{
    shell.reportProgress(
        {Message::tr("%1 cannot check the migration preconditions of %2 (%3). Problems will "
                     "only be detected during the migration",
                     {move.source.text(), move.name, reason}),
         {}});
    return {};
}

// A failed query blocks the move only if the guest is locked. Other errors mean that the tool is
// missing or does not support the query.
Expected<void> runPreflight(Shell &shell, const Move &move, const Command &query)
{
    const Expected<CommandOutput> output = shell.run(move.source, query);
    if (!output)
        return tl::unexpected(output.error());
    const QString errorText = QString::fromUtf8(output->err).trimmed().section(u'\n', -1);
    if (output->exitCode != 0 && errorText.contains(QStringLiteral(" is locked (")))
        return migrationRefusedError(move, errorText);
    if (output->exitCode != 0)
        return reportUnchecked(shell, move, errorText);
    const Expected<MovePreflight> preflightResult = parseMovePreflight(output->out);
    return preflightResult
        ? checkPreflight(shell, *preflightResult, move)
        : reportUnchecked(shell, move, MessageList{preflightResult.error().what});
}
} // namespace

Step preflightStep(const Move &move, bool container)
{
    const Command query = preflightCommandOf(move, container);
    return readOnlyStep({Message::tr("Check the preconditions for migrating %1 to %2",
                                     {move.name, move.target.text()}),
                         CopyEffects::none(), previewOf(query), preflightTimeout},
                        [move, query](Shell &shell) { return runPreflight(shell, move, query); });
}
} // namespace Core
