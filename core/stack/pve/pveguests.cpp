// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pveguests.h"

#include "core/action/guest/migratecheck.h"
#include "core/action/steps/verbtable.h"
#include "core/stack/corosync/managedguest.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/moveobstacles.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/offlinemove.h"
#include "core/stack/pve/preflightstep.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/replicateplan.h"
#include "core/stack/pve/takeoverplan.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto liveMoveTimeout = 3600s; // the guest's memory is sent over the network
constexpr auto haDiskCopyTimeout = 12h; // the disks are sent too

struct ManagedDraft : ManagedGuest {
    const ServiceName &sid() const { return guest.service->name; }
    NodeName target() const
    {
        return verb.target.isEmpty() ? peerOf(snapshot, node()) : verb.target;
    }
    const PveHaStatus &status() const { return *freshFact(snapshot, by, &Machine::pveHa); }
    void requestHaState(const QString &state, const char *title, HaGoalState goal)
    {
        add(haCommandStep(by, message(title, {name(), verb.target.text()}),
                          goal == HaGoalState::Running ? CopyEffects::starts({guest.id}, owner())
                                                       : CopyEffects::none(),
                          {QStringLiteral("set"), sid().text(), QStringLiteral("--state"), state},
                          {.services = {{sid(), goal}}, .workers = {owner()}}, 600s));
    }
    void start()
    {
        requireOriginals(plan, guest.id, snapshot);
        expectStart(plan, {guest}, {}); // after a failed start, HA tries the other node
        requestHaState(QStringLiteral("started"),
                       QT_TRANSLATE_NOOP("Core", "Start %1 through the HA manager"),
                       HaGoalState::Running);
    }
};

// Warns about the HA manager's shutdown timeout, which `ha-manager set` cannot change.
void warnOfShutdownLimit(ManagedDraft &draft)
{
    if (draft.isContainer())
        draft.note(
            "service.timeout",
            Message::tr("If %1 has not shut down after 60 s, the command fails", {draft.name()}));
    else
        draft.warn("service.killed",
                   Message::tr("If %1 has not shut down after 60 s, HA will power it off and "
                               "unsaved data will be lost",
                               {draft.name()}));
}

void planManagedStart(ManagedDraft &draft)
{
    if (draft.state() != ServiceState::Disabled)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2, not stopped"));
    checkNode(draft.plan, draft.owner(), draft.snapshot);
    checkProcesses(draft.plan, draft.guest, 0, draft.snapshot);
    draft.start();
}

void planManagedStop(ManagedDraft &draft)
{
    expectDisabled(draft.plan, {draft.guest});
    draft.requireTypedGuestId();
    if (draft.state() != ServiceState::Started)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2, not started"));
    warnOfShutdownLimit(draft);
    draft.requestHaState(QStringLiteral("stopped"),
                         QT_TRANSLATE_NOOP("Core", "Shut down %1 through the HA manager"),
                         HaGoalState::Stopped);
}

// The manager either ignores a move that violates a rule, with only a log entry, or moves the guest
// back at once.
void checkRules(ManagedDraft &draft, const NodeName &target)
{
    if (const PveHaRule *ban = findBanningRule(draft.sid(), target, draft.status()))
        return draft.block("service.rule",
                           Message::tr("a rule bans it from %1: %2", {target.text(), ban->name}),
                           "rule 19");
    if (mayBeRebalanced(draft.sid(), draft.status()) && draft.state() == ServiceState::Started)
        note(draft.plan, "service.balanced",
             Message::tr("HA's load balancer may then move these guests to either node: %1",
                         {draft.name()}));
    const PveHaRule *rule = findFailbackRule(draft.sid(), draft.node(), target, draft.status());
    const bool failsBack = rule && draft.state() != ServiceState::Disabled;
    if (!failsBack || isInHaMaintenance(draft.node(), draft.snapshot))
        return;
    const QList<Argument> args{draft.name(), draft.node().text(), rule->name};
    draft.block("service.failback",
                rule->isGroup
                    ? Message::tr("HA would immediately migrate %1 back, because group %3 prefers "
                                  "%2. Change the group's priorities or set nofailback",
                                  args)
                    : Message::tr("HA would immediately migrate %1 back, because rule %3 prefers "
                                  "%2. Change the rule's priorities or disable failback",
                                  args),
                "rule 19");
}

// The started services that positive affinity moves along.
QList<ServiceName> followersOf(const ManagedDraft &draft, const NodeName &target)
{
    const QList<ServiceName> together = servicesKeptWith(draft.sid(), draft.status());
    QList<ServiceName> followers;
    for (const PveHaService &service : draft.status().services) {
        if (service.name != draft.sid() && together.contains(service.name)
            && service.state == PveServiceState::Started && service.node != target)
            followers << service.name;
    }
    return followers;
}

HaGoal goalOfMove(ManagedDraft &draft, const NodeName &target, bool live)
{
    HaGoal goal{.services = {{.service = draft.sid(), .node = target, .staysUp = live}},
                .workers = {draft.node(), target}};
    const QList<ServiceName> followers = followersOf(draft, target);
    if (followers.isEmpty())
        return goal;
    const QString names = namesOf(guestsOfServices(followers, draft.snapshot));
    draft.warn("service.followers", Message::tr("HA will also migrate these guests: %1", {names}));
    // The followers get the same command.
    goal.services << planHaMoves(draft.plan, followers, target, draft.snapshot,
                                 live ? MoveMode::Live : MoveMode::Restart);
    return goal;
}

void planMove(ManagedDraft &draft, const NodeName &target, bool live)
{
    if (!live) {
        draft.requireTypedGuestId();
        warnOfShutdownLimit(draft);
    }
    const HaGoal goal = goalOfMove(draft, target, live);
    (live ? expectMigration : expectRestart)(draft.plan, {draft.guest}, target);
    draft.checkMove(target);
    checkHaTarget(draft.plan, target, draft.snapshot);
    checkRules(draft, target);
    const MoveMode mode = live ? MoveMode::Live : MoveMode::Restart;
    checkGuestCanMove(draft.plan, draft.guest, target, mode, draft.snapshot);
    warnIfMemoryIsShort(draft.plan,
                        guestsOfServices(followersOf(draft, target) << draft.sid(), draft.snapshot),
                        target, mode, draft.snapshot);
    const bool copies = copiesDisks(draft.guest.id, draft.node(), draft.snapshot);
    if (copies && !draft.plan.blocked()
        && !noteReplicatedDisks(draft.plan, draft.guest, target, draft.snapshot))
        draft.warn("migrate.copied",
                   Message::tr("The local disks of %1 will first be copied from %2 to %3, which "
                               "can take a long time",
                               {draft.name(), draft.node().text(), target.text()}),
                   "P29");
    // For a VM, the pre-check applies only to a live migration, not to a relocation.
    if (live || draft.isContainer())
        draft.add(preflightStep({draft.guest.id, draft.name(), draft.node(), target},
                                draft.isContainer()));
    draft.add(haCommandStep(
        draft.by,
        live ? Message::tr("Migrate %1 to %2 through the HA manager", {draft.name(), target.text()})
             : Message::tr("Stop %1 and start it on %2 through the HA manager",
                           {draft.name(), target.text()}),
        copyEffectsOfMoves(draft.plan.changes.guests.keys(), target, draft.snapshot),
        {live ? QStringLiteral("migrate") : QStringLiteral("relocate"), draft.sid().text(),
         target.text()},
        goal, copies ? haDiskCopyTimeout : liveMoveTimeout));
}

// The manager clears the `error` state only after the guest has been disabled.
void planReset(ManagedDraft &draft)
{
    draft.requireTypedGuestId();
    if (draft.state() != ServiceState::Failed)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is in state “%2”, not “failed”"));
    checkProcesses(draft.plan, draft.guest, 0, draft.snapshot);
    draft.requestHaState(QStringLiteral("disabled"),
                         QT_TRANSLATE_NOOP("Core", "Clear the HA error state of %1"),
                         HaGoalState::ErrorCleared);
    draft.start();
}

void planStoppedMove(ManagedDraft &draft, const NodeName &target)
{
    HaGoal goal = goalOfMove(draft, target, true);
    goal.services.first().state = HaGoalState::Stopped;
    QList<int> moved;
    for (const HaServiceGoal &service : std::as_const(goal.services))
        moved << guestOfHaService(service.service);
    draft.plan.touches << target;
    checkOfflineMove(draft, target);
    checkHaTarget(draft.plan, target, draft.snapshot);
    checkRules(draft, target);
    draft.add(
        preflightStep({draft.guest.id, draft.name(), draft.node(), target}, draft.isContainer()));
    draft.add(haCommandStep(
        draft.by,
        Message::tr("Migrate %1 to %2 through the HA manager", {draft.name(), target.text()}),
        copyEffectsOfMoves(moved, target, draft.snapshot),
        {QStringLiteral("migrate"), draft.sid().text(), target.text()}, goal, haDiskCopyTimeout));
}

void planManagedMove(ManagedDraft &draft)
{
    if (draft.state() == ServiceState::Disabled && draft.guest.hosts.isEmpty())
        return planStoppedMove(draft, draft.target());
    planMove(draft, draft.target(), draft.verb.kind == VerbKind::Migrate && !draft.isContainer());
}

constexpr VerbRow<ManagedDraft> managedVerbs[] = {
    {VerbKind::EnableService, QT_TRANSLATE_NOOP("Core", "Start %1 under HA"), planManagedStart},
    {VerbKind::DisableService, QT_TRANSLATE_NOOP("Core", "Stop %1 under HA"), planManagedStop},
    {VerbKind::Migrate, QT_TRANSLATE_NOOP("Core", "Migrate %1 to %2"), planManagedMove},
    {VerbKind::Relocate, QT_TRANSLATE_NOOP("Core", "Relocate %1 to %2, with an outage"),
     planManagedMove},
    {VerbKind::RecoverService, QT_TRANSLATE_NOOP("Core", "Reset the failed HA service of %1"),
     planReset},
};

const char *haGuestVerbTitle(const Verb &verb, const ClusterSnapshot &snapshot)
{
    VerbKind kind = verb.kind;
    if (kind == VerbKind::Migrate || kind == VerbKind::Relocate) {
        const HaService *service = serviceOf(verb.vmid, snapshot);
        if (service && service->state == ServiceState::Disabled)
            return QT_TRANSLATE_NOOP("Core", "Move the stopped guest %1 to %2");
        if (isContainer(verb.vmid, snapshot))
            kind = VerbKind::Relocate;
    }
    return rowOf(kind, managedVerbs)->title;
}
} // namespace

QList<VerbKind> haGuestVerbKinds()
{
    return verbsIn(managedVerbs);
}

ActionPlan planHaGuestVerb(const Verb &verb, const ClusterSnapshot &snapshot)
{
    if (needsHaRecovery(verb, snapshot))
        return planHaRecovery(verb, snapshot);
    ManagedDraft draft{
        {guestDraft(verb, snapshot, haGuestVerbTitle(verb, snapshot)), haManagerNode(snapshot)}};
    draft.plan.title.args = {draft.name(), draft.target().text()};
    if (draft.plan.blocked())
        return draft.plan;
    if (draft.by.isEmpty())
        blockWithoutHaManager(draft.plan);
    else if (!draft.guest.service)
        draft.block("service.none", Message::tr("%1 is not under HA", {draft.name()}), "P22");
    else if (draft.guest.service->frozen)
        draft.block("service.frozen",
                    Message::tr("%1 is frozen because HA is disarmed or its node is rebooting",
                                {draft.name()}),
                    "P22");
    else if (!checkArmed(draft.plan, snapshot) && !checkLrm(draft.plan, draft.owner(), snapshot))
        rowOf(verb.kind, managedVerbs)->plan(draft);
    return draft.finishPlan();
}
} // namespace Core
