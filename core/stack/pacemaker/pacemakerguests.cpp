// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerguests.h"

#include "core/action/steps/verbtable.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/corosync/managedguest.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
namespace
{
struct ResourceDraft : ManagedGuest {
    QString resource() const { return guest.name.text(); }
    // `of`: the resource, or the group that it is in.
    void tool(const QString &of, const char *title, const QStringList &words, Condition condition)
    {
        add(pacemakerStep(by, message(title, {name(), verb.target.text()}),
                          QStringLiteral("crm_resource"),
                          QStringList{QStringLiteral("--resource"), of} + words,
                          std::move(condition), pacemakerTakes));
    }
    void set(const QString &parameter, const QString &value, const char *title, Condition condition)
    {
        tool(resource(), title,
             {QStringLiteral("--meta"), QStringLiteral("--set-parameter"), parameter,
              QStringLiteral("--parameter-value"), value},
             std::move(condition));
    }
};

void planStopped(ResourceDraft &draft)
{
    feelDown(draft.plan, draft.name());
    draft.askName(draft.resource());
    if (draft.state() != ServiceState::Started)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2, not started"));
    draft.set(QStringLiteral("target-role"), QStringLiteral("Stopped"),
              QT_TRANSLATE_NOOP("Core", "Let Pacemaker stop %1"),
              seesServiceOn(draft.guest.id, ServiceState::Disabled, {}));
}

void planStarted(ResourceDraft &draft)
{
    feelNothing(draft.plan);
    if (draft.state() != ServiceState::Disabled && draft.state() != ServiceState::Stopped)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2, not stopped"));
    draft.set(QStringLiteral("target-role"), QStringLiteral("Started"),
              QT_TRANSLATE_NOOP("Core", "Let Pacemaker start %1"),
              seesService(draft.guest.id, ServiceState::Started, {}));
}

// The move leaves a rule that pins the resource there for ever, also when its node should be
// emptied. It is taken away where Pacemaker, asked by a simulation without it, would leave the
// resource in its place; else it stays, or the resource would go home at once.
constexpr auto clearScript = R"(r=$1
if cibadmin --query | grep -v "id=\"cli-[a-z]*-$r[\"-]" | crm_simulate --xml-pipe --simulate | grep " $r .*->"
then echo "the rule stays: it would go back"
else crm_resource --resource "$r" --clear
fi)";

Step clearStep(const ResourceDraft &draft, Condition there)
{
    return pacemakerStep(
        draft.by,
        Message::tr("Take away the rule that the move of %1 left, if it stays there without it",
                    {draft.name()}),
        QStringLiteral("sh"),
        {QStringLiteral("-c"), QString::fromLatin1(clearScript), QStringLiteral("sh"),
         draft.resource()},
        std::move(there), pacemakerTakes);
}

void planMoved(ResourceDraft &draft)
{
    const NodeName target = draft.targetOr(draft.verb.target);
    feelResourcesMove(draft.plan);
    draft.checkMove(target);
    const Condition there = seesServiceOn(draft.guest.id, ServiceState::Started, target);
    draft.tool(draft.resource(), QT_TRANSLATE_NOOP("Core", "Let Pacemaker move %1"),
               {QStringLiteral("--move"), QStringLiteral("--node"), target.text()}, there);
    draft.add(clearStep(draft, there));
}

void planCleaned(ResourceDraft &draft)
{
    feelNothing(draft.plan);
    draft.askName(draft.resource());
    if (draft.state() != ServiceState::Failed)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2, not failed"));
    const auto isWell = [id = draft.guest.id](const ClusterSnapshot &now) {
        const std::optional<GuestView> view = guestNumber(id, now);
        return view && view->service && view->service->state != ServiceState::Failed;
    };
    draft.tool(draft.resource(),
               QT_TRANSLATE_NOOP("Core", "Let Pacemaker forget the failure of %1"),
               {QStringLiteral("--cleanup")}, managerTells(isWell));
}

// ---- left alone, and managed again

void planLeftAlone(ResourceDraft &draft)
{
    feelNothing(draft.plan);
    if (draft.guest.service->frozen)
        draft.block("service.frozen",
                    Message::tr("Pacemaker leaves %1 alone already", {draft.name()}));
    draft.warn("service.unprotected",
               Message::tr("Until it is managed again, %1 starts nowhere when its node dies",
                           {draft.name()}),
               "rule 19");
    draft.set(QStringLiteral("is-managed"), QStringLiteral("false"),
              QT_TRANSLATE_NOOP("Core", "Let Pacemaker leave %1 alone"),
              seesFrozen(draft.guest.id, true));
}

void planManagedAgain(ResourceDraft &draft)
{
    feelNothing(draft.plan);
    if (!draft.guest.service->frozen)
        draft.block("service.frozen", Message::tr("Pacemaker manages %1 already", {draft.name()}));
    draft.tool(draft.resource(), QT_TRANSLATE_NOOP("Core", "Let Pacemaker manage %1 again"),
               {QStringLiteral("--meta"), QStringLiteral("--delete-parameter"),
                QStringLiteral("is-managed")},
               seesFrozen(draft.guest.id, false));
}

// ---- what commands left behind

// The resource that the command was about, itself or its group; empty: none.
QString bannedAs(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *told = pacemakerOn(pacemakerNode(snapshot), snapshot);
    for (const PacemakerResource &one : told ? told->resources : QList<PacemakerResource>()) {
        if (one.id != guest.name.text())
            continue;
        for (const PacemakerBan &ban : told->bans) {
            if (ban.id.startsWith(u"cli-") && isBanned(one, ban.node, ban))
                return ban.resource;
        }
        for (const PacemakerPin &pin : pinsIn(snapshot)) {
            if (pin.resource == one.id || pin.resource == one.within)
                return pin.resource;
        }
    }
    return {};
}

void planCleared(ResourceDraft &draft)
{
    feelResourcesMove(draft.plan);
    const QString banned = bannedAs(draft.guest, draft.snapshot);
    if (banned.isEmpty())
        return draft.block("service.free",
                           Message::tr("No command keeps %1 away from a node", {draft.name()}));
    draft.warn("service.home",
               Message::tr("%1 moves at once if Pacemaker would rather run it on the other node",
                           {draft.name()}));
    const Condition free = managerTells([guest = draft.guest](const ClusterSnapshot &now) {
        return pacemakerOn(pacemakerNode(now), now) && bannedAs(guest, now).isEmpty();
    });
    draft.tool(banned, QT_TRANSLATE_NOOP("Core", "Take away the rules that keep %1 off a node"),
               {QStringLiteral("--clear")}, free);
}

constexpr VerbRow<ResourceDraft> resourceVerbs[] = {
    {VerbKind::Migrate, QT_TRANSLATE_NOOP("Core", "Move %1 to %2"), planMoved},
    {VerbKind::EnableService, QT_TRANSLATE_NOOP("Core", "Start %1 under HA"), planStarted},
    {VerbKind::DisableService, QT_TRANSLATE_NOOP("Core", "Stop %1 under HA"), planStopped},
    {VerbKind::RecoverService, QT_TRANSLATE_NOOP("Core", "Reset the failed HA service of %1"),
     planCleaned},
    {VerbKind::FreezeService, QT_TRANSLATE_NOOP("Core", "Leave %1 unmanaged"), planLeftAlone},
    {VerbKind::ThawService, QT_TRANSLATE_NOOP("Core", "Manage %1 again"), planManagedAgain},
    {VerbKind::ClearBans, QT_TRANSLATE_NOOP("Core", "Let %1 run on each node again"), planCleared},
};
} // namespace

QList<VerbKind> verbsOfResource()
{
    return verbsIn(resourceVerbs);
}

ActionPlan planResource(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VerbRow<ResourceDraft> &row = *rowOf(verb.kind, resourceVerbs);
    ResourceDraft draft{{guestDraft(verb, snapshot, row.title), pacemakerNode(snapshot)}};
    if (draft.plan.blocked())
        return draft.plan;
    draft.plan.title.args = {draft.name(), draft.targetOr(verb.target).text()};
    if (draft.by.isEmpty() || !draft.guest.service)
        tellNoPacemaker(draft.plan);
    else if (!isArmed(snapshot).value_or(true))
        tellDisarmed(draft.plan);
    else if (draft.guest.service->frozen && verb.kind != VerbKind::ThawService
             && !(verb.kind == VerbKind::RecoverService && draft.state() == ServiceState::Failed))
        draft.block("service.frozen",
                    Message::tr("%1 is not managed: Pacemaker leaves it alone", {draft.name()}),
                    "P22");
    else
        row.plan(draft);
    return draft.made();
}
} // namespace Core
