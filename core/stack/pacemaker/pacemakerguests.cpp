// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerguests.h"

#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/verbtable.h"
#include "core/model/facts/firstof.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pacemaker/oldercopy.h"
#include "core/stack/pacemaker/pacemakerchange.h"
#include "core/stack/pacemaker/pacemakermove.h"
#include "core/stack/pacemaker/pacemakerplacement.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

#include <QVersionNumber>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
Command crmResourceCommand(const QString &name, const QStringList &arguments)
{
    return {.program = u"crm_resource"_s,
            .arguments = QStringList{u"--resource"_s, name} + arguments,
            .timeout = pacemakerTimeout};
}

Command setMetaCommand(const QString &name, const QString &parameter, const QString &value)
{
    return crmResourceCommand(
        name, {u"--meta"_s, u"--set-parameter"_s, parameter, u"--parameter-value"_s, value});
}

bool isActive(const PacemakerResource &resource)
{
    return resource.active;
}

bool isUnmanaged(const PacemakerResource &resource)
{
    return !resource.managed;
}

// A plan for a resource, a group, a clone or a bundle.
struct ResourceDraft : PlanDraft {
    const PacemakerStatus &status;
    NodeName by; // the node that runs the commands
    QString name;
    QList<PacemakerResource> members; // the resource itself, or everything in it

    bool any(bool (*test)(const PacemakerResource &)) const
    {
        return std::ranges::any_of(members, test);
    }
    void change(const char *title, const Command &command, ChangeGoal goal,
                const QStringList &intendedStops = {})
    {
        addChange(*this,
                  {.on = by,
                   .commands = {{message(title, {name}), command}},
                   .goal = std::move(goal),
                   .subject = name,
                   .intendedStops = intendedStops});
    }
};

// Verbs identify a resource by an id derived from its name; see idFromGuestName().
QString resourceNameOfId(int number, const PacemakerStatus &status)
{
    for (const PacemakerResource &resource : status.resources) {
        for (const QString &name : {baseId(resource.id), baseId(resource.within), resource.top}) {
            if (!name.isEmpty() && idFromGuestName(name) == number)
                return name;
        }
    }
    return {};
}

// The goal is reached when `test` holds for at least one member if `wanted` is true, or for no
// member otherwise.
ChangeGoal memberGoal(const QString &name, bool (*test)(const PacemakerResource &), bool wanted,
                      const char *otherwise)
{
    return [=](const PacemakerStatus &status) {
        return std::ranges::any_of(resourcesNamed(name, status), test) == wanted
            ? Message()
            : message(otherwise, {name});
    };
}

QList<GuestView> runningGuestsIn(const QString &name, const ResourceDraft &draft)
{
    QList<GuestView> guests;
    for (const PacemakerResource &resource : guestResources(draft.status)) {
        if (!isSelfOrAncestor(resource, name) || !resource.active)
            continue;
        if (const std::optional<GuestView> guest
            = guestWithId(idFromGuestName(resource.id), draft.snapshot))
            guests << *guest;
    }
    return guests;
}

void planResourceStop(ResourceDraft &draft)
{
    draft.requireTypedName(draft.name);
    // A resource that waits for its data would start by itself later.
    const auto mayStart = [](const PacemakerResource &resource) {
        return resource.active || resource.target != PacemakerRole::Stopped;
    };
    if (!draft.any(mayStart))
        return draft.block("service.state", Message::tr("%1 is already stopped", {draft.name}),
                           "P22");
    // crm_simulate does not simulate the fencer, so it cannot predict the effect on a failover.
    if (draft.any(isFenceDevice)) {
        draft.plan.changes.failoverUnpredicted = true;
        draft.warn("service.fenceDevice",
                   Message::tr("The cluster will no longer fence with %1. If a node has no other "
                               "fence device, its resources will not fail over",
                               {draft.name}));
    }
    expectDisabled(draft.plan, runningGuestsIn(draft.name, draft));
    QStringList names;
    for (const PacemakerResource &member : std::as_const(draft.members))
        names << displayName(member);
    names << draft.name;
    draft.change(
        QT_TRANSLATE_NOOP("Core", "Stop %1 through Pacemaker"),
        setMetaCommand(draft.name, u"target-role"_s, u"Stopped"_s),
        memberGoal(draft.name, isActive, false, QT_TRANSLATE_NOOP("Core", "%1 is still running")),
        names);
}

// The first reason found on any node.
Message stoppedResourceReason(const QString &name, const PacemakerStatus &known,
                              const ClusterSnapshot &snapshot)
{
    for (const PacemakerNode &node : known.nodes) {
        if (const Message obstacle = placementObstacleOn(node.name, name, known, snapshot);
            !obstacle.isEmpty())
            return Message::tr("%1 stays stopped (%2)", {name, MessageList{obstacle}});
    }
    return Message::tr("%1 stays stopped; check its group, its constraints and its dependencies",
                       {name});
}

void planResourceStart(ResourceDraft &draft)
{
    const auto heldBack = [](const PacemakerResource &resource) {
        return !resource.active || resource.target == PacemakerRole::Unpromoted;
    };
    if (!draft.any(heldBack))
        return draft.block("service.state", Message::tr("%1 is already running", {draft.name}),
                           "P22");
    const auto goal = [name = draft.name,
                       why = stoppedResourceReason(draft.name, draft.status, draft.snapshot)](
                          const PacemakerStatus &status) {
        const auto works = [](const PacemakerResource &resource) {
            return hasStarted(resource) && !resource.failed;
        };
        return std::ranges::any_of(resourcesNamed(name, status), works) ? Message() : why;
    };
    const char *title = QT_TRANSLATE_NOOP("Core", "Start %1 through Pacemaker");
    const Command start = setMetaCommand(draft.name, u"target-role"_s, u"Started"_s);
    const GuestView guest = guestWithId(draft.verb.vmid, draft.snapshot).value_or(GuestView());
    if (const QList<AwaitedCopy> awaited = awaitedCopiesOf(guest, copiesOf(draft.snapshot));
        !awaited.isEmpty())
        planStartOnOlderCopies(draft, guest, awaited, draft.by,
                               {message(title, {draft.name}), start});
    else
        draft.change(title, start, goal);
}

// A group moves as a whole, and for a promotable clone the promoted role moves.
void planResourceMove(ResourceDraft &draft)
{
    const PacemakerResource &first = draft.members.constFirst();
    const QString unit = first.top.isEmpty() ? draft.name : first.top;
    const QList<NodeName> hosts = movableResources(unit, draft.status).value(0).nodes;
    if (hosts.isEmpty())
        return draft.block(
            "service.state",
            Message::tr("%1 cannot be moved, because it is stopped or runs on several nodes",
                        {draft.name}),
            "P22");
    const QList<GuestView> guests = isReplicatedStorage(first)
        ? runningDependentsOf(unit, draft.snapshot)
        : runningGuestsIn(unit, draft);
    const NodeName target
        = draft.verb.target.isEmpty() ? peerOf(draft.snapshot, hosts.first()) : draft.verb.target;
    draft.plan.title.args = {draft.name, target.text()};
    if (!draft.plan.touches.contains(target))
        draft.plan.touches << target;
    if (!guests.isEmpty())
        checkProcesses(draft.plan, guests.first(), 1, draft.snapshot);
    checkNode(draft.plan, target, draft.snapshot);
    if (hosts.contains(target))
        return draft.block("service.there",
                           Message::tr("%1 is already running on %2", {draft.name, target.text()}));
    expectRestart(draft.plan, guests, target);
    checkIncomingGuestData(draft.plan, guests, target, target.text(), draft.snapshot);
    const QStringList onTarget{u"--node"_s, target.text()};
    QStringList role;
    if (first.topKind == PacemakerParent::PromotableClone)
        role << (QVersionNumber::fromString(draft.status.version) < QVersionNumber(2, 1)
                     ? u"--master"_s
                     : u"--promoted"_s);
    addChange(draft,
              {.on = draft.by,
               .commands = {{Message::tr("Move %1 through Pacemaker", {unit}),
                             crmResourceCommand(unit, QStringList{u"--move"_s} + onTarget + role)}},
               .goal = runsOnNodeGoal(unit, target, draft.status, draft.snapshot),
               .subject = draft.name,
               .removeConstraint = crmResourceCommand(unit, QStringList{u"--clear"_s} + onTarget)});
}

bool hasFailureRecord(const QString &name, const PacemakerStatus &status)
{
    return std::ranges::any_of(
        resourcesNamed(name, status), [&status](const PacemakerResource &resource) {
            const QString id = baseId(resource.id);
            return resource.failed || firstWith(status.failures, &PacemakerFailure::resource, id)
                || firstWith(status.failCounts, &PacemakerFailCount::resource, id);
        });
}

// A cleanup is a request to the controller and cannot be simulated on a copy of the CIB.
void planResourceCleanup(ResourceDraft &draft)
{
    draft.plan.changes.othersUnpredicted = true;
    draft.warn(
        "service.mayMove",
        Message::tr("%1 may start, or move back to the node on which it failed", {draft.name}));
    draft.requireTypedName(draft.name);
    // crm_mon hides a fail count on a node where the resource has no history.
    if (!hasFailureRecord(draft.name, draft.status) && std::ranges::all_of(draft.members, isActive))
        return draft.block("service.state",
                           Message::tr("%1 has no failed action and no fail count", {draft.name}),
                           "P22");
    const auto goal = [name = draft.name](const PacemakerStatus &status) {
        return hasFailureRecord(name, status) ? Message::tr("%1 still has a failed action", {name})
                                              : Message();
    };
    draft.add(changeStep(draft.by,
                         {Message::tr("Clean up the failures of %1", {draft.name}),
                          crmResourceCommand(draft.name, {u"--cleanup"_s})},
                         CopyEffects::starts({draft.verb.vmid}, {}) + CopyEffects::startsWaiting(),
                         {.goal = goal}));
}

void planUnmanageResource(ResourceDraft &draft)
{
    draft.warn(
        "service.unprotected",
        Message::tr("While unmanaged, %1 will not be recovered if its node fails", {draft.name}),
        "rule 19");
    draft.change(QT_TRANSLATE_NOOP("Core", "Set %1 to unmanaged"),
                 setMetaCommand(draft.name, u"is-managed"_s, u"false"_s),
                 memberGoal(draft.name, isUnmanaged, true,
                            QT_TRANSLATE_NOOP("Core", "%1 is still managed")));
}

// Either attribute may be set on the resource or a parent. Deleting a missing attribute is an
// error.
constexpr auto manageScript = R"(for resource; do for attribute in is-managed maintenance; do
crm_resource --resource "$resource" --meta --delete-parameter "$attribute" 2>/dev/null
done; done; :)";

// The resource, its children and its parents.
QStringList relatedNames(const ResourceDraft &draft)
{
    QStringList names{draft.name};
    for (const PacemakerResource &member : draft.members)
        names << baseId(member.id) << baseId(member.within) << member.top;
    names.removeAll(QString());
    names.removeDuplicates();
    return names;
}

void planManageResource(ResourceDraft &draft)
{
    if (!draft.any(isUnmanaged))
        draft.block("service.frozen",
                    Message::tr("%1 is already managed by Pacemaker", {draft.name}));
    draft.change(
        QT_TRANSLATE_NOOP("Core", "Set %1 to managed"),
        shellCommand(manageScript, relatedNames(draft)),
        memberGoal(
            draft.name, isUnmanaged, false,
            QT_TRANSLATE_NOOP(
                "Core",
                "%1 is still unmanaged; check the resource defaults, its node and its failures")));
}

// Returns the `names` for which crm_resource has left a constraint.
QStringList namesWithCliConstraint(QStringList names, const PacemakerStatus &status,
                                   const PacemakerPins &pins)
{
    names.removeIf([&](const QString &name) {
        const auto bans = [&name](const PacemakerBan &ban) {
            return ban.resource == name && ban.id.startsWith(u"cli-");
        };
        return !firstOf(status.bans, bans) && !firstWith(pins, &PacemakerPin::resource, name);
    });
    return names;
}

void planClearConstraints(ResourceDraft &draft)
{
    const QStringList names
        = namesWithCliConstraint(relatedNames(draft), draft.status, pinsIn(draft.snapshot));
    if (names.isEmpty())
        return draft.block(
            "service.free",
            Message::tr("%1 has no constraint from a move or ban command", {draft.name}));
    PacemakerChange change{.on = draft.by, .subject = draft.name};
    for (const QString &name : names)
        change.commands << PacemakerCommand{
            Message::tr("Remove the move and ban constraints of %1", {name}),
            crmResourceCommand(name, {u"--clear"_s})};
    change.goal = [names](const PacemakerStatus &status) {
        const QStringList left = namesWithCliConstraint(names, status, {});
        return left.isEmpty() ? Message()
                              : Message::tr("%1 is still banned from a node", {left.first()});
    };
    addChange(draft, change);
}

constexpr VerbRow<ResourceDraft> resourceVerbs[] = {
    {VerbKind::Migrate, QT_TRANSLATE_NOOP("Core", "Move %1 to %2"), planResourceMove},
    {VerbKind::EnableService, QT_TRANSLATE_NOOP("Core", "Start resource %1"), planResourceStart},
    {VerbKind::DisableService, QT_TRANSLATE_NOOP("Core", "Stop resource %1"), planResourceStop},
    {VerbKind::RecoverService, QT_TRANSLATE_NOOP("Core", "Clean up the failures of %1"),
     planResourceCleanup},
    {VerbKind::FreezeService, QT_TRANSLATE_NOOP("Core", "Unmanage %1"), planUnmanageResource},
    {VerbKind::ThawService, QT_TRANSLATE_NOOP("Core", "Manage %1 again"), planManageResource},
    {VerbKind::ClearBans, QT_TRANSLATE_NOOP("Core", "Allow %1 on all nodes again"),
     planClearConstraints},
};
} // namespace

QList<VerbKind> resourceVerbKinds()
{
    return verbsIn(resourceVerbs);
}

ActionPlan planResource(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VerbRow<ResourceDraft> &row = *rowOf(verb.kind, resourceVerbs);
    const NodeName by = pacemakerCommandNode(snapshot);
    const PacemakerStatus *status = pacemakerStatusOn(by, snapshot);
    const QString name = status ? resourceNameOfId(verb.vmid, *status) : QString();
    if (name.isEmpty()) {
        const std::optional<GuestView> guest = guestWithId(verb.vmid, snapshot);
        ActionPlan plan
            = planFor(verb, snapshot,
                      message(row.title, {guest ? guestName(*guest) : u"?"_s, verb.target.text()}));
        if (status)
            block(plan, "guest.none",
                  Message::tr("Pacemaker has no resource, group or clone of that name"));
        else
            blockWithoutPacemaker(plan);
        return plan;
    }
    ResourceDraft draft{{verb,
                         snapshot,
                         planFor(verb, snapshot, message(row.title, {name, verb.target.text()})),
                         {machineOf(snapshot, by).pacemaker.evidence}},
                        *status,
                        by,
                        name,
                        resourcesNamed(name, *status)};
    const NodeName host = draft.members.constFirst().nodes.value(0);
    draft.plan.touches = {snapshot.machines.contains(host) ? host : by};
    const bool needsManager
        = verb.kind != VerbKind::ThawService && verb.kind != VerbKind::RecoverService;
    if (!isArmed(snapshot).value_or(true))
        blockWhileDisarmed(draft.plan);
    else if (needsManager && draft.any(isUnmanaged))
        draft.block("service.frozen",
                    Message::tr("%1 is unmanaged, so Pacemaker does not act on it", {name}), "P22");
    else
        row.plan(draft);
    return draft.finishPlan();
}
} // namespace Core
