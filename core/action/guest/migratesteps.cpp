// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migratesteps.h"

#include "core/action/guest/migrateroom.h"
#include "core/action/guest/migrationwatch.h"
#include "core/action/steps/nodetask.h"

// Runs a live migration: sends the command, follows its log, and verifies where the guest runs.
namespace Core
{
using namespace std::chrono_literals;

namespace
{
// The time for the process lists and the HA manager to reflect the migration.
constexpr auto migrationSettleTime = 30s;
constexpr auto migrationTimeout = 3600s; // for a large guest over a slow link
constexpr qint64 logCap = 4 * 1024 * 1024; // a line every two seconds, for hours
constexpr auto diskCopyTimeout = 12h; // for the guest's disks
constexpr qint64 copyLogCap = 64 * 1024 * 1024; // one line per second per disk

// The command as a user would type it on the source: the HA manager's tool, or qm.
Command migrationCommand(const Move &move)
{
    Command command{.program = QStringLiteral("qm"),
                    .arguments = {QStringLiteral("migrate"), QString::number(move.vmid),
                                  move.target.text(), QStringLiteral("--online")},
                    .timeout = move.copiesDisks ? diskCopyTimeout : migrationTimeout};
    if (move.copiesDisks)
        command.arguments << QStringLiteral("--with-local-disks");
    if (move.manager)
        command = move.manager->command(ServiceCommand::Migrate, move.vmid, move.target,
                                        migrationTimeout);
    command.outputCap = move.copiesDisks ? copyLogCap : logCap;
    return command;
}

// QEMU resolves the race between the cancel and the final pass atomically. While it is still
// copying, it stops and the guest keeps running; later the command has no effect. qm notices the
// cancel at its next poll, stops the process on the target and removes its lock, as after any
// failed migration (qemu-server of Proxmox VE 3, QemuMigrate.pm). A signal to qm itself could
// interrupt it between two of its final steps.
Command migrateCancelCommand(const Move &move)
{
    return {.program = QStringLiteral("qm"),
            .arguments = {QStringLiteral("monitor"), QString::number(move.vmid)},
            .input = "migrate_cancel\n"};
}

Condition guestUnlockedCondition(const Move &move)
{
    return [move](const ClusterSnapshot &now) -> Expected<void> {
        const GuestSettings *guest = settingsOf(move, now);
        if (!guest)
            return conditionNotMetError(
                Message::tr("cannot determine whether %1 is locked", {move.name}));
        if (guest->lock.isEmpty())
            return {};
        return conditionNotMetError(Message::tr("%1 is locked: %2", {move.name, guest->lock}));
    };
}

Condition guestMigratedCondition(const Move &move)
{
    const Condition there = guestRunsOnCondition(move.vmid, {move.target});
    return move.manager
        ? both(there, serviceStateCondition(move.vmid, ServiceState::Started, move.target))
        : there;
}

// The reason given in the log, or else the command's output.
Argument migrationFailureReason(const Move &move, const CommandOutput &output,
                                const Expected<Migration> &log)
{
    if (log && !log->reason.isEmpty())
        return log->reason;
    if (move.manager)
        return MessageList{move.manager->answer(output).words};
    const QString errorText = QString::fromUtf8(output.err.isEmpty() ? output.out : output.err);
    return errorText.trimmed().section(u'\n', -1);
}

// A migration that ended with problems may still have moved the guest, so check where it runs.
Expected<void> locateAfterFailure(Shell &shell, const Move &move, const CommandOutput &output,
                                  const Expected<Migration> &log)
{
    const Expected<void> moved = awaitConditionWithin(shell, guestMigratedCondition(move), 2s);
    if (moved)
        return {};
    return tl::unexpected(Error{ErrorKind::CommandFailed,
                                Message::tr("%1 was not migrated: %2 (%3)",
                                            {move.name, migrationFailureReason(move, output, log),
                                             MessageList{moved.error().what}}),
                                QString::fromUtf8(output.err)});
}

void reportLateCancel(Shell &shell, const Move &move)
{
    shell.reportProgress(
        {Message::tr(
             "Too late to cancel: the migration of %1 had completed, and %1 is running on %2",
             {move.name, move.target.text()}),
         1.0});
}

// Finds where the guest runs after a cancel, once qm has exited.
Expected<void> locateAfterCancel(Shell &shell, const Move &move)
{
    const Expected<void> back = awaitConditionWithin(
        shell, both(guestRunsOnCondition(move.vmid, {move.source}), guestUnlockedCondition(move)),
        migrationSettleTime);
    if (back)
        return failure(
            ErrorKind::Cancelled,
            Message::tr(
                "Migration of %1 cancelled. The guest is running on %2 only and is not locked",
                {move.name, move.source.text()}));
    if (awaitConditionWithin(shell, guestMigratedCondition(move), 2s)) {
        reportLateCancel(shell, move);
        return {};
    }
    return failure(ErrorKind::Timeout,
                   Message::tr("Migration of %1 cancelled, but the state of the guest on %2 could "
                               "not be confirmed: %3",
                               {move.name, move.source.text(), MessageList{back.error().what}}));
}

Expected<void> migrate(Shell &shell, const Move &move)
{
    MigrationWatch watch;
    bool recalled = false;
    // The source runs the task detached, and we follow its log as it grows.
    const NodeTask task{move.source, move.vmid, migrationCommand(move), move.target,
                        QStringLiteral("qmigrate")};
    const auto onLogOutput = [&](const QByteArray &bytes) {
        if (const std::optional<StepProgress> progress = watch.take(bytes, shell.clock().elapsed()))
            shell.reportProgress(*progress);
        if (watch.arrived())
            shell.allowNextStep(); // the link is free during the cleanup
        // There is nothing to cancel until QEMU starts copying.
        if (recalled || move.manager || !watch.copying(shell.clock().elapsed())
            || !shell.isAbortRequested())
            return;
        // The reply is only logged, since it does not prove the cancellation. The command is sent
        // again only if the connection was down.
        const Expected<CommandOutput> cancelOutput
            = shell.run(move.source, migrateCancelCommand(move));
        recalled = cancelOutput || cancelOutput.error().kind != ErrorKind::Unreachable;
    };
    const Expected<CommandOutput> output
        = runNodeTask(shell, task, onLogOutput, [&watch] { return watch.dropPartialLine(); });
    if (!output)
        return tl::unexpected(output.error());
    const Expected<Migration> log = parseQmMigrate(watch.log());
    if (output->exitCode != 0 && recalled)
        return locateAfterCancel(shell, move);
    if (output->exitCode != 0)
        return locateAfterFailure(shell, move, *output, log);
    const auto summary = log ? migrationSummary(*log) : std::nullopt;
    if (summary)
        shell.reportProgress(*summary);
    if (recalled)
        reportLateCancel(shell, move);
    return {};
}
} // namespace

Step migrationStep(const Move &move)
{
    const Command command = migrationCommand(move);
    StepInfo info{.title = Message::tr("Migrate %1 from %2 to %3",
                                       {move.name, move.source.text(), move.target.text()}),
                  .copies = CopyEffects::starts({move.vmid}, move.target),
                  .preview = previewOf(command),
                  .timeout = std::chrono::duration_cast<std::chrono::seconds>(command.timeout),
                  .pointOfNoReturn = true,
                  .isSkippable = true,
                  .mayBeginEarly = true,
                  .mayStopWatching = move.copiesDisks, // may take hours
                  .runsUnattended = move.copiesDisks};
    if (move.manager)
        info.notAbortableReason = Message::tr("the HA manager does not support cancellation");
    else
        info.abortCommand
            = QStringLiteral("echo migrate_cancel | ") + previewOf(migrateCancelCommand(move));
    return {std::move(info), [move](Shell &shell) { return migrate(shell, move); },
            [condition = guestMigratedCondition(move)](Shell &shell) {
                return awaitConditionWithin(shell, condition, migrationSettleTime);
            }};
}
} // namespace Core
