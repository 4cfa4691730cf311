// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/haplan.h"

#include "core/action/guest/guestdraft.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/serviceorder.h"
#include "core/action/steps/verbtable.h"
#include "core/model/facts/lostnode.h"
#include "core/stack/pve3/clusvcadm.h"
#include "core/stack/pve3/haguests.h"

// Plans for the rgmanager service of a guest.
namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto haServiceTimeout = 600s; // a guest's orderly shutdown and its start elsewhere

// The node that receives the command: the service's owner, or else any node that can run it.
NodeName commandNodeOf(const GuestDraft &draft)
{
    QList<NodeName> candidates{draft.guest.home};
    if (draft.guest.service && draft.guest.service->owner)
        candidates.prepend(*draft.guest.service->owner);
    for (const NodeName &node : candidates + nodesOf(draft.snapshot)) {
        if (isQuorateMemberNode(node, draft.snapshot) && hasHaManager(node, draft.snapshot) == true)
            return node;
    }
    return {};
}

struct ServiceDraft : GuestDraft {
    NodeName by = {};

    QString service() const { return kindOf(snapshot).serviceName(guest.id); }
    bool frozen() const { return guest.service->frozen; }
    NodeName startNode() const
    {
        if (!verb.target.isEmpty())
            return verb.target;
        return isLostToPeer(guest.home, snapshot) ? by : guest.home;
    }
    // `to` has the same meaning as in HaTool::command().
    Step step(const char *title, ServiceCommand order, const NodeName &to,
              Condition condition) const
    {
        const HaTool &tool = clusvcadm();
        const bool starts = order != ServiceCommand::Disable && order != ServiceCommand::Freeze;
        Step step = haToolStep(message(title, {service(), verb.target.text()}),
                               starts ? CopyEffects::starts({guest.id}, to.isEmpty() ? node() : to)
                                      : CopyEffects::none(),
                               by, tool, tool.command(order, guest.id, to, haServiceTimeout),
                               std::move(condition));
        step.info.pointOfNoReturn = true;
        return step;
    }
    void blockState(const char *text)
    {
        block("service.state", message(text, {service(), word(state())}), "P22");
    }
};

void checkNotFrozen(ServiceDraft &draft)
{
    if (draft.frozen())
        draft.block("service.frozen",
                    Message::tr("%1 is frozen. Unfreeze it first", {draft.service()}), "P22");
}

// rgmanager accepts the command on any node, but the result can be verified only on the owner.
void checkOwner(ServiceDraft &draft)
{
    if (draft.state() == ServiceState::Started && !draft.owner().isEmpty())
        checkNode(draft.plan, draft.owner(), draft.snapshot);
}

void checkTarget(ServiceDraft &draft, const NodeName &target)
{
    checkNode(draft.plan, target, draft.snapshot);
    if (hasHaManager(target, draft.snapshot) != true)
        draft.find(Severity::Blocker, "service.rgmanager",
                   managerNotRunningText(target, draft.snapshot), "P22");
}

Condition serviceStartedCondition(const ServiceDraft &draft, const NodeName &on)
{
    return on.isEmpty() ? serviceStateCondition(draft.guest.id, ServiceState::Started, on)
                        : serviceRunsOnCondition(draft.guest.id, ServiceState::Started, on);
}

Step enableStep(const ServiceDraft &draft, const NodeName &on)
{
    return draft.step(QT_TRANSLATE_NOOP("Core", "Start %1 through rgmanager"),
                      ServiceCommand::Enable, on, serviceStartedCondition(draft, on));
}

Step disableStep(const ServiceDraft &draft)
{
    return draft.step(QT_TRANSLATE_NOOP("Core", "Stop and disable %1 through rgmanager"),
                      ServiceCommand::Disable, {},
                      serviceRunsOnCondition(draft.guest.id, ServiceState::Disabled, {}));
}

void planEnable(ServiceDraft &draft)
{
    const NodeName on = draft.startNode();
    checkNotFrozen(draft);
    checkTarget(draft, on);
    if (draft.state() == ServiceState::Started || draft.state() == ServiceState::Failed)
        draft.blockState(
            draft.state() == ServiceState::Failed ? QT_TRANSLATE_NOOP(
                "Core", "%1 is %2 and must be disabled before rgmanager can start it")
                                                  : QT_TRANSLATE_NOOP("Core", "%1 is already %2"));
    checkProcesses(draft.plan, draft.guest, 0, draft.snapshot);
    checkStart(draft, on);
    addPowerOffChecks(draft);
    expectStart(draft.plan, {draft.guest}, on);
    draft.add(enableStep(draft, on));
}

void planDisable(ServiceDraft &draft)
{
    expectDisabled(draft.plan, {draft.guest});
    checkNotFrozen(draft);
    checkOwner(draft);
    if (draft.state() == ServiceState::Disabled)
        draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is already %2"));
    if (draft.state() == ServiceState::Failed)
        draft.blockState(
            QT_TRANSLATE_NOOP("Core", "%1 is %2. Reset the failed HA service instead"));
    // rgmanager would stop the guest on one node while it arrives on the other.
    if (draft.state() == ServiceState::Migrating)
        draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2. Wait until the migration has ended"));
    draft.warn("service.outage",
               Message::tr("%1 is shut down and stays off until its service is enabled again, or "
                           "the cluster loses and regains quorum",
                           {draft.name()}),
               "rule 13");
    noteForcedStop(draft.plan, draft.snapshot);
    reportHowToKeepGuestStopped(draft.plan, draft.snapshot);
    draft.requireTypedGuestId();
    draft.add(disableStep(draft));
}

void planRelocate(ServiceDraft &draft)
{
    const NodeName target
        = draft.verb.target.isEmpty() ? peerOf(draft.snapshot, draft.owner()) : draft.verb.target;
    draft.plan.title.args = {draft.name(), target.text()};
    checkNotFrozen(draft);
    checkOwner(draft);
    checkTarget(draft, target);
    if (draft.state() != ServiceState::Started)
        draft.blockState(
            QT_TRANSLATE_NOOP("Core", "%1 is %2. Only a started service can be relocated"));
    else if (draft.owner() == target)
        draft.block("service.there",
                    Message::tr("%1 is already running on %2", {draft.name(), target.text()}));
    draft.warn("service.outage",
               Message::tr("%1 will be shut down and started on the other node. Use live migration "
                           "to avoid this outage",
                           {draft.name()}),
               "rule 11");
    reportRestartOutage(draft.plan, draft.snapshot);
    draft.requireTypedGuestId();
    expectRestart(draft.plan, {draft.guest}, target);
    checkStart(draft, target);
    draft.plan.touches << target;
    draft.add(
        draft.step(QT_TRANSLATE_NOOP("Core", "Relocate %1 to the other node through rgmanager"),
                   ServiceCommand::Relocate, target, serviceStartedCondition(draft, target)));
}

void planRestart(ServiceDraft &draft)
{
    checkNotFrozen(draft);
    checkOwner(draft);
    if (draft.state() != ServiceState::Started)
        draft.blockState(
            QT_TRANSLATE_NOOP("Core", "%1 is %2. Only a started service can be restarted"));
    draft.warn(
        "service.outage",
        Message::tr("%1 will be shut down and restarted, causing an outage", {draft.name()}));
    reportRestartOutage(draft.plan, draft.snapshot);
    draft.requireTypedGuestId();
    expectRestart(draft.plan, {draft.guest}, draft.owner());
    draft.add(requireReply(
        draft.step(QT_TRANSLATE_NOOP("Core", "Restart %1 in place through rgmanager"),
                   ServiceCommand::Restart, {}, serviceStartedCondition(draft, draft.owner()))));
}

void planFreeze(ServiceDraft &draft)
{
    const bool freeze = draft.verb.kind == VerbKind::FreezeService;
    if (draft.frozen() == freeze)
        draft.block("service.frozen",
                    freeze ? Message::tr("%1 is already frozen", {draft.service()})
                           : Message::tr("%1 is not frozen", {draft.service()}));
    if (freeze)
        draft.warn(
            "service.unprotected",
            Message::tr(
                "While %1 is frozen, rgmanager does not monitor it or recover it if its node fails",
                {draft.name()}),
            "rule 19");
    draft.add(draft.step(freeze ? QT_TRANSLATE_NOOP("Core", "Freeze %1 in rgmanager")
                                : QT_TRANSLATE_NOOP("Core", "Unfreeze %1 in rgmanager"),
                         freeze ? ServiceCommand::Freeze : ServiceCommand::Thaw, {},
                         serviceFrozenCondition(draft.guest.id, freeze)));
}

// Verifies again at run time that the guest has no process: a leftover one would write to the same
// disk as the new one.
Step verifyNoProcessStep(const ServiceDraft &draft)
{
    return watchStep({Message::tr("Check that %1 is not running on any node", {draft.name()}),
                      CopyEffects::none(),
                      QStringLiteral("cat /var/run/qemu-server/%1.pid").arg(draft.guest.id), 20s},
                     [condition = guestRunsOnCondition(draft.guest.id, {})](Shell &shell) {
                         return awaitConditionWithin(shell, condition, 5s);
                     });
}

void planRecover(ServiceDraft &draft)
{
    const NodeName on = draft.startNode();
    if (draft.state() != ServiceState::Failed)
        draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is in state “%2”, not “failed”"));
    checkProcesses(draft.plan, draft.guest, 0, draft.snapshot);
    checkTarget(draft, on);
    draft.requireTypedGuestId();
    checkStart(draft, on);
    if (draft.plan.blocked())
        return;
    draft.note("service.proof",
               Message::tr("No node reports a leftover process for %1. The service will be "
                           "disabled, checked again and then enabled",
                           {draft.name()}),
               "P22");
    addPowerOffChecks(draft);
    draft.add(verifyNoProcessStep(draft));
    draft.add(disableStep(draft));
    expectStart(draft.plan, {draft.guest}, on);
    draft.add(enableStep(draft, on));
}

constexpr VerbRow<ServiceDraft> serviceVerbs[] = {
    {VerbKind::EnableService, QT_TRANSLATE_NOOP("Core", "Enable the HA service of %1"), planEnable},
    {VerbKind::DisableService, QT_TRANSLATE_NOOP("Core", "Disable the HA service of %1"),
     planDisable},
    {VerbKind::Relocate, QT_TRANSLATE_NOOP("Core", "Relocate %1 to %2, with an outage"),
     planRelocate},
    {VerbKind::RestartService, QT_TRANSLATE_NOOP("Core", "Restart the HA service of %1"),
     planRestart},
    {VerbKind::FreezeService, QT_TRANSLATE_NOOP("Core", "Freeze the HA service of %1"), planFreeze},
    {VerbKind::ThawService, QT_TRANSLATE_NOOP("Core", "Unfreeze the HA service of %1"), planFreeze},
    {VerbKind::RecoverService, QT_TRANSLATE_NOOP("Core", "Reset the failed HA service of %1"),
     planRecover},
};
} // namespace

QList<VerbKind> serviceVerbKinds()
{
    return verbsIn(serviceVerbs);
}

ActionPlan planService(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VerbRow<ServiceDraft> &row = *rowOf(verb.kind, serviceVerbs);
    ServiceDraft draft{guestDraft(verb, snapshot, row.title)};
    if (draft.plan.blocked())
        return draft.plan;
    draft.by = commandNodeOf(draft);
    if (!draft.guest.service && draft.guest.highlyAvailable)
        draft.block("service.none",
                    Message::tr("The state of %1 is unknown: rgmanager returned no status",
                                {draft.service()}),
                    "P22");
    else if (!draft.guest.service)
        draft.block("service.none", Message::tr("%1 is not under HA", {draft.name()}), "P22");
    else if (draft.by.isEmpty())
        draft.block("service.rgmanager",
                    Message::tr("rgmanager is not running on any reachable node with quorum"),
                    "rule 1");
    else
        row.plan(draft);
    return draft.finishPlan();
}
} // namespace Core
