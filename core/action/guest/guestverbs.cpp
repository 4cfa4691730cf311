// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/guestverbs.h"

#include "core/action/guest/guestdraft.h"
#include "core/action/safety/startguard.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/nodetask.h"
#include "core/action/steps/verbtable.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto qmStartTimeout = 120s; // qm's own timeout is 30 s, after taking a lock
constexpr auto qmShutdownTimeout = 180s; // a guest's own shutdown; qm gives up after 60 s
// qm waits 60 s for QEMU, sends SIGTERM, and SIGKILL 10 s later (qemu-server, vm_stop).
constexpr auto qmStopTimeout = 100s;

QString guestToolName(const GuestDraft &draft)
{
    return draft.isContainer() ? kindOf(draft.snapshot).containerTool() : QStringLiteral("qm");
}

Step qmStep(const GuestDraft &draft, const char *title, const CopyEffects &copies,
            const QStringList &args, std::chrono::seconds time, Condition condition)
{
    const Command command{.program = guestToolName(draft),
                          .arguments
                          = QStringList{args[0], QString::number(draft.guest.id)} + args.mid(1),
                          .timeout = time};
    return taskStep({.title = message(title, {draft.name(), draft.node().text()}),
                     .copies = copies,
                     .timeout = time,
                     .pointOfNoReturn = true},
                    {draft.node(), draft.guest.id, command, peerOf(draft.snapshot, draft.node())},
                    std::move(condition));
}

// The HA manager would treat a direct stop as a failure, and would not track a direct start.
void checkNotManaged(GuestDraft &draft)
{
    // A guest that HA does not supervise may be stopped by hand.
    const auto state = draft.guest.service ? draft.guest.service->state : ServiceState::Unknown;
    const bool left = state == ServiceState::Failed || state == ServiceState::Disabled
        || runsOutsideHa(draft.guest.id, draft.snapshot);
    if (left && draft.verb.kind != VerbKind::StartGuest)
        return;
    if (draft.guest.highlyAvailable)
        draft.block("guest.managed",
                    Message::tr("%1 is managed by HA, which would undo this action. Enable or "
                                "disable its HA service instead",
                                {draft.name()}));
}

void confirmDataLoss(GuestDraft &draft, const char *what)
{
    draft.warn("guest.hard", message(what, {draft.name()}));
    draft.requireTypedGuestId(true);
}

void planStart(GuestDraft &draft)
{
    expectStart(draft.plan, {draft.guest}, draft.node());
    checkNotManaged(draft);
    checkProcesses(draft.plan, draft.guest, 0, draft.snapshot);
    checkStart(draft, draft.node());
    addPowerOffChecks(draft);
    draft.add(qmStep(draft, QT_TRANSLATE_NOOP("Core", "Start %1 on %2"),
                     CopyEffects::starts({draft.guest.id}, draft.node()), {QStringLiteral("start")},
                     qmStartTimeout, guestRunsOnCondition(draft.guest.id, {draft.node()})));
}

void planShutdown(GuestDraft &draft)
{
    expectStop(draft.plan, {draft.guest});
    checkNotManaged(draft);
    checkProcesses(draft.plan, draft.guest, 1, draft.snapshot);
    draft.requireTypedGuestId();
    draft.add(qmStep(draft, QT_TRANSLATE_NOOP("Core", "Shut down %1 on %2"), CopyEffects::none(),
                     {QStringLiteral("shutdown")}, qmShutdownTimeout,
                     guestRunsOnCondition(draft.guest.id, {})));
}

// For an HA guest, `qm stop` is a request to the HA manager, which tries the power button for 75 s
// first; without a running manager nothing happens. `qm shutdown` is never forwarded. pvectl treats
// a timeout of 0 as no timeout (PVE/Tools.pm, run_command).
QStringList stopArguments(const GuestDraft &draft)
{
    if (!draft.guest.highlyAvailable)
        return {QStringLiteral("stop")};
    const bool waits = guestToolName(draft) == QStringLiteral("pvectl");
    return {QStringLiteral("shutdown"), QStringLiteral("--timeout"),
            waits ? QStringLiteral("1") : QStringLiteral("0"), QStringLiteral("--forceStop"),
            QStringLiteral("1")};
}

void planStop(GuestDraft &draft)
{
    expectStop(draft.plan, {draft.guest});
    checkNotManaged(draft);
    checkProcesses(draft.plan, draft.guest, 1, draft.snapshot);
    confirmDataLoss(draft,
                    QT_TRANSLATE_NOOP("Core",
                                      "%1 will be powered off immediately and any unwritten data "
                                      "will be lost. Use Shut down if the guest still responds"));
    draft.add(qmStep(draft, QT_TRANSLATE_NOOP("Core", "Force stop %1 on %2"), CopyEffects::none(),
                     stopArguments(draft), qmStopTimeout,
                     guestRunsOnCondition(draft.guest.id, {})));
}

void planReset(GuestDraft &draft)
{
    expectRestart(draft.plan, {draft.guest}, draft.node());
    checkProcesses(draft.plan, draft.guest, 1, draft.snapshot);
    if (draft.isContainer())
        draft.block("guest.container",
                    Message::tr("%1 is a container and cannot be reset. Stop it, then start it",
                                {draft.name()}));
    confirmDataLoss(
        draft,
        QT_TRANSLATE_NOOP("Core",
                          "%1 will be reset immediately and any unwritten data will be lost"));
    draft.add(requireReply(qmStep(draft, QT_TRANSLATE_NOOP("Core", "Reset %1 on %2"),
                                  CopyEffects::none(), {QStringLiteral("reset")}, qmStopTimeout,
                                  guestRunsOnCondition(draft.guest.id, {draft.node()}))));
}

constexpr VerbRow<GuestDraft> guestVerbs[] = {
    {VerbKind::StartGuest, QT_TRANSLATE_NOOP("Core", "Start %1"), planStart},
    {VerbKind::ShutdownGuest, QT_TRANSLATE_NOOP("Core", "Shut down %1"), planShutdown},
    {VerbKind::StopGuest, QT_TRANSLATE_NOOP("Core", "Force stop %1"), planStop},
    {VerbKind::ResetGuest, QT_TRANSLATE_NOOP("Core", "Reset %1"), planReset},
};
} // namespace

QList<VerbKind> guestVerbKinds()
{
    return verbsIn(guestVerbs);
}

ActionPlan planGuest(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VerbRow<GuestDraft> &row = *rowOf(verb.kind, guestVerbs);
    GuestDraft draft = guestDraft(verb, snapshot, row.title);
    if (draft.plan.blocked())
        return draft.plan;
    checkNode(draft.plan, draft.node(), snapshot);
    row.plan(draft);
    return draft.finishPlan();
}
} // namespace Core
