// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdplandisk.h"

// Attach, detach and adjust.
namespace Core
{
namespace
{
bool isDiskAttached(DiskState disk)
{
    return disk != DiskState::Diskless && disk != DiskState::Failed && disk != DiskState::Detaching;
}

void checkLastGoodReplica(DrbdDraft &draft)
{
    const bool reached = isConnected(draft.pair.local.connection());
    if (!reached || draft.pair.peerDisk() != DiskState::UpToDate)
        draft.block("drbd.onlycopy",
                    Message::tr("%1 is not connected to an UpToDate copy on %2. Detaching this "
                                "disk would make the data unavailable",
                                {draft.name().text(), draft.peer().text()}),
                    "rule 8");
}

// DRBD 8.3 drops a connection to change its options, and DRBD 9 to change its paths.
bool wouldReconnect(const QByteArray &commands)
{
    for (const QByteArray &line : commands.split('\n')) {
        const QList<QByteArray> fields = line.simplified().split(' ');
        for (const char *verb :
             {"disconnect", "net", "connect", "down", "detach", "del-peer", "del-path"}) {
            if (fields.contains(QByteArray(verb)))
                return true;
        }
    }
    return false;
}
} // namespace

void checkAdjust(DrbdDraft &draft, const DrbdSide &side)
{
    if (side.connection() == DrbdConnection::StandAlone)
        draft.block("drbd.connection",
                    Message::tr("%1 on %2 is %3, and adjusting the resource would reconnect it. "
                                "Use Connect first, which checks the cause of the disconnection",
                                {draft.name().text(), side.node.text(), word(side.connection())}));
}

Step dryAdjustStep(const DrbdDraft &draft, const NodeName &on)
{
    const Command dryRunCommand{QStringLiteral("drbdadm"),
                                {QStringLiteral("--dry-run"), QStringLiteral("adjust"),
                                 withoutVolume(draft.name()).text()}};
    const StepInfo info{Message::tr("Preview the changes on %1", {on.text()}), CopyEffects::none(),
                        previewOf(dryRunCommand)};
    return readOnlyStep(info, [on, dryRunCommand](Shell &shell) -> Expected<void> {
        const Expected<CommandOutput> output = runChecked(shell, on, dryRunCommand);
        if (!output)
            return tl::unexpected(output.error());
        if (wouldReconnect(output->out))
            return refused(
                Message::tr(
                    "The connection or disk configuration has changed. Adjusting would disconnect "
                    "the resource while both nodes are Primary and cause a split brain"),
                QString::fromUtf8(output->out));
        return {};
    });
}

void planAttach(DrbdDraft &draft)
{
    if (isDiskAttached(draft.pair.local.disk()))
        draft.blockAsNoOp(word(draft.pair.local.disk()));
    draft.note(
        "drbd.resync",
        Message::tr("Blocks changed while the disk was detached will be resynced from the peer"));
    draft.addDrbdadmStep(
        QT_TRANSLATE_NOOP("Core", "Attach the disk on %1"), "attach", CopyEffects::none(),
        volumeCondition(draft.node(), draft.name(), Message::tr("disk attached"),
                        [](const DrbdResource &side) { return isDiskAttached(side.disk); }));
}

void planDetach(DrbdDraft &draft)
{
    if (!isDiskAttached(draft.pair.local.disk()))
        draft.blockAsNoOp(word(draft.pair.local.disk()));
    checkLastGoodReplica(draft);
    draft.noteSlowdown();
    draft.warn("drbd.diskless",
               Message::tr("%1 will access the only remaining copy over the network. If %2 or the "
                           "replication link fails, its guests stop",
                           {draft.node().text(), draft.peer().text()}),
               "rule 16");
    draft.requireTypedName(draft.name().text());
    draft.addDrbdadmStep(
        QT_TRANSLATE_NOOP("Core", "Detach the disk on %1"), "detach", CopyEffects::none(),
        volumeCondition(draft.node(), draft.name(), message("%1", {word(DiskState::Diskless)}),
                        [](const DrbdResource &side) { return side.disk == DiskState::Diskless; }));
}

void planAdjust(DrbdDraft &draft)
{
    if (!configOf(draft.snapshot, draft.node(), draft.name()))
        draft.blockForMissingConfig(draft.node());
    checkAdjust(draft, draft.pair.local);
    draft.note("drbd.adjust",
               Message::tr("The configuration files will be applied on this node. If the "
                           "connection settings have changed, DRBD will disconnect and reconnect"));
    if (draft.pair.bothPrimary().value_or(true)) {
        draft.warn(
            "drbd.bothprimary",
            Message::tr(
                "Both nodes may be Primary. The action aborts if it would close the connection"),
            "rule 14");
        draft.add(dryAdjustStep(draft, draft.node()));
    }
    draft.addDrbdadmStep(QT_TRANSLATE_NOOP("Core", "Adjust on %1"), "adjust",
                         CopyEffects::reconnects({.volumes = {draft.name().text()}}),
                         connectingCondition(draft.node(), draft.name()));
}
} // namespace Core
