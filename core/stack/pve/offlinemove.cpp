// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/offlinemove.h"

#include "core/action/guest/migrateroom.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/nodetask.h"
#include "core/stack/pve/moveobstacles.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/preflightstep.h"
#include "core/stack/pve/pvesteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto offlineMoveTimeout = 12h; // to copy the disks over a slow link
constexpr qint64 moveLogCap = 64 * 1024 * 1024; // a line per second and disk

// The distinct storages of the guest's disks. A container's bind mount has no storage.
QList<Storage> storagesOf(const GuestDraft &draft)
{
    const GuestStorage *files = freshFact(draft.snapshot, draft.node(), &Machine::guestStorage);
    QList<Storage> used;
    for (const Storage &storage : files ? files->storages : QList<Storage>()) {
        if (std::ranges::any_of(files->disks, [&](const GuestDisk &disk) {
                return disk.guest == draft.guest.id && disk.storage == storage.id;
            }))
            used << storage;
    }
    return used;
}

void reportOfflineCopy(GuestDraft &draft, const NodeName &target)
{
    QStringList copied;
    for (const Storage &storage : storagesOf(draft)) {
        if (!isShared(storage))
            copied << storage.id;
    }
    if (copied.isEmpty() || noteReplicatedDisks(draft.plan, draft.guest, target, draft.snapshot))
        return;
    draft.warn("migrate.copied",
               Message::tr("%1 stays down while its local disks are copied from %3 to %2: %4",
                           {draft.name(), target.text(), draft.node().text(),
                            copied.join(QStringLiteral(", "))}),
               "P29");
}

Step offlineMoveStep(const GuestDraft &draft, const NodeName &target)
{
    const bool restarts = !draft.guest.hosts.isEmpty();
    Command command{.program = draft.isContainer() ? QStringLiteral("pct") : QStringLiteral("qm"),
                    .arguments
                    = {QStringLiteral("migrate"), QString::number(draft.guest.id), target.text()},
                    .timeout = offlineMoveTimeout,
                    .outputCap = moveLogCap};
    if (restarts)
        command.arguments << QStringLiteral("--restart");
    const QList<Argument> args{draft.name(), target.text()};
    const QString logType
        = draft.isContainer() ? QStringLiteral("vzmigrate") : QStringLiteral("qmigrate");
    return taskStep({.title = restarts
                         ? Message::tr("Shut %1 down, move it to %2 and start it there", args)
                         : Message::tr("Move the stopped guest %1 to %2", args),
                     .copies = copyEffectsOfMoves({draft.guest.id}, target, draft.snapshot),
                     .timeout = offlineMoveTimeout,
                     .pointOfNoReturn = true,
                     .mayStopWatching = true,
                     .runsUnattended = true},
                    {draft.node(), draft.guest.id, command, target, logType},
                    restarts ? guestRunsOnCondition(draft.guest.id, {target})
                             : guestAssignedCondition(draft.guest.id, target));
}
} // namespace

void checkOfflineMove(GuestDraft &draft, const NodeName &target)
{
    const NodeName source = draft.node();
    const bool isStopped = draft.guest.hosts.isEmpty();
    draft.plan.changes.failoverUnpredicted = true; // a replication job changes its direction
    checkNode(draft.plan, source, draft.snapshot);
    checkNode(draft.plan, target, draft.snapshot);
    checkProcesses(draft.plan, draft.guest, isStopped ? 0 : 1, draft.snapshot);
    const QList<Argument> args{draft.name(), target.text()};
    if (source == target)
        draft.block("guest.runs",
                    isStopped ? Message::tr("%1 is already on %2", args)
                              : Message::tr("%1 is already running on %2", args));
    const Move move{draft.guest.id, draft.name(), source, target};
    checkGuestLock(draft.plan, move, draft.snapshot);
    if (!draft.plan.blocked())
        checkGuestCanMove(draft.plan, draft.guest, target,
                          isStopped ? MoveMode::Stopped : MoveMode::Restart, draft.snapshot);
    warnIfMemoryIsShort(draft.plan, {draft.guest}, target, MoveMode::Restart, draft.snapshot);
    if (!draft.plan.blocked())
        reportOfflineCopy(draft, target);
}

ActionPlan planOfflineMove(const Verb &verb, const ClusterSnapshot &snapshot)
{
    GuestDraft draft
        = guestDraft(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Move the stopped guest %1 to %2"));
    if (draft.plan.blocked())
        return draft.plan;
    const NodeName source = draft.node();
    const NodeName target = verb.target.isEmpty() ? peerOf(snapshot, source) : verb.target;
    draft.plan.title.args = {draft.name(), target.text()};
    draft.plan.touches = {source, target};
    if (!draft.guest.hosts.isEmpty()) {
        draft.plan.title = Message::tr("Relocate %1 to %2, with an outage", draft.plan.title.args);
        draft.requireTypedGuestId();
        expectRestart(draft.plan, {draft.guest}, target);
    }
    checkOfflineMove(draft, target);
    draft.add(preflightStep({draft.guest.id, draft.name(), source, target}, draft.isContainer()));
    draft.add(offlineMoveStep(draft, target));
    return draft.finishPlan();
}
} // namespace Core
