// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pveguests.h"

#include "core/action/guest/migratecheck.h"
#include "core/action/steps/verbtable.h"
#include "core/model/takeover.h"
#include "core/stack/corosync/managedguest.h"
#include "core/stack/pve/preflightstep.h"
#include "core/stack/pve/pvestack.h"
#include "core/stack/pve/pvesteps.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto liveMoveTakes = 3600s; // the memory of a guest goes through the network
constexpr auto copyTakes = 12h; // and its disks

struct ManagedDraft : ManagedGuest {
    QString sid() const { return guest.service->name.text(); }
    void want(const QString &state, const char *title, Condition condition)
    {
        add(haManagerStep(by, message(title, {name(), verb.target.text()}),
                          {QStringLiteral("set"), sid(), QStringLiteral("--state"), state},
                          std::move(condition), 600s));
    }
    void start()
    {
        want(QStringLiteral("started"), QT_TRANSLATE_NOOP("Core", "Let the HA manager start %1"),
             both(seesService(guest.id, ServiceState::Started, {}),
                  seesGuestOn(guest.id, {owner()})));
    }
};

void planManagedStart(ManagedDraft &draft)
{
    feelNothing(draft.plan);
    if (draft.state() != ServiceState::Disabled)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2, not stopped"));
    checkNode(draft.plan, draft.owner(), draft.snapshot);
    checkProcesses(draft.plan, draft.guest, 0, draft.snapshot);
    draft.start();
}

void planManagedStop(ManagedDraft &draft)
{
    feelDown(draft.plan, draft.name());
    draft.askNumber();
    if (draft.state() != ServiceState::Started)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2, not started"));
    draft.want(QStringLiteral("stopped"),
               QT_TRANSLATE_NOOP("Core", "Let the HA manager shut %1 down"),
               seesServiceOn(draft.guest.id, ServiceState::Disabled, {}));
}

// The manager drops such an order with a line in its log, or moves the guest back at once.
void checkRules(ManagedDraft &draft, const NodeName &target)
{
    const PveHaStatus *told = freshFact(draft.snapshot, draft.by, &Machine::pveHa);
    const PveHaRule *rule = told ? ruleAgainst(draft.guest.service->name, target, *told) : nullptr;
    if (rule)
        draft.block("service.rule",
                    Message::tr("a rule bans it from %1: %2", {target.text(), rule->name}),
                    "rule 19");
}

void planMove(ManagedDraft &draft, const NodeName &target, bool live)
{
    live ? feelMove(draft.plan) : feelReboot(draft.plan); // the manager starts it there
    if (!live)
        draft.askNumber();
    draft.checkMove(target);
    checkRules(draft, target);
    const bool copies = copiesDisks(draft.guest.id, draft.node(), draft.snapshot);
    if (copies)
        draft.warn(
            "migrate.copied",
            Message::tr(
                "Disks of %1 are on %2 alone and are copied to %3 first, which can take long",
                {draft.name(), draft.node().text(), target.text()}),
            "P29");
    // Of a virtual machine it tells what holds it while it runs: one that is relocated does not.
    if (live || draft.isContainer())
        draft.add(preflightStep({draft.guest.id, draft.name(), draft.node(), target},
                                draft.isContainer()));
    draft.add(haManagerStep(
        draft.by,
        live ? Message::tr("Let the HA manager move %1 to %2", {draft.name(), target.text()})
             : Message::tr("Let the HA manager stop %1 and start it on %2",
                           {draft.name(), target.text()}),
        {live ? QStringLiteral("migrate") : QStringLiteral("relocate"), draft.sid(), target.text()},
        seesServiceOn(draft.guest.id, ServiceState::Started, target),
        copies ? copyTakes : liveMoveTakes));
}

// The manager takes a guest out of `error` only when it is told to leave it first.
void planReset(ManagedDraft &draft)
{
    feelNothing(draft.plan);
    draft.askNumber();
    if (draft.state() != ServiceState::Failed)
        return draft.blockState(QT_TRANSLATE_NOOP("Core", "%1 is %2, not failed"));
    checkProcesses(draft.plan, draft.guest, 0, draft.snapshot);
    draft.want(QStringLiteral("disabled"),
               QT_TRANSLATE_NOOP("Core", "Let the HA manager forget the failure of %1"),
               seesService(draft.guest.id, ServiceState::Disabled, {}));
    draft.start();
}

void planManagedMove(ManagedDraft &draft)
{
    planMove(draft, draft.targetOr(draft.verb.target),
             draft.verb.kind == VerbKind::Migrate && !draft.isContainer());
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
} // namespace

QList<VerbKind> verbsOfManaged()
{
    return verbsIn(managedVerbs);
}

ActionPlan planManaged(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool stops = verb.kind == VerbKind::Migrate && isContainer(verb.vmid, snapshot);
    const char *title = rowOf(stops ? VerbKind::Relocate : verb.kind, managedVerbs)->title;
    ManagedDraft draft{{guestDraft(verb, snapshot, title), haManagerNode(snapshot)}};
    draft.plan.title.args = {draft.name(), draft.targetOr(verb.target).text()};
    if (draft.plan.blocked())
        return draft.plan;
    if (draft.by.isEmpty())
        tellNoHaManager(draft.plan);
    else if (!draft.guest.service)
        draft.block("service.none", Message::tr("%1 is not under HA", {draft.name()}), "P22");
    else if (draft.guest.service->frozen)
        draft.block(
            "service.frozen",
            Message::tr("%1 is frozen: HA is disarmed, or its node restarts", {draft.name()}),
            "P22");
    else
        rowOf(verb.kind, managedVerbs)->plan(draft);
    return draft.made();
}

namespace
{
// ---- under HA, and out of it

QString sidOf(const GuestDraft &draft)
{
    return (draft.isContainer() ? QStringLiteral("ct:") : QStringLiteral("vm:"))
        + QString::number(draft.guest.id);
}

// Elsewhere HA starts only what finds its disks there.
void warnOfDisks(GuestDraft &draft)
{
    const QList<ReplicationView> copies = replicationOf(draft.snapshot);
    const NodeName peer = peerOf(draft.snapshot, draft.node());
    if (peer.isEmpty())
        return;
    const GuestFate fate = Takeover(draft.snapshot, copies).disksOn(peer, draft.guest, false);
    if (fate.fate == Fate::StaysDown)
        draft.warn(
            "service.disks",
            Message::tr("HA could not start it on %1: %2", {peer.text(), MessageList{fate.why}}),
            "rule 20");
}
} // namespace

ActionPlan planMembership(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool joins = verb.kind == VerbKind::ManageGuest;
    const char *title = joins ? QT_TRANSLATE_NOOP("Core", "Put %1 under HA")
                              : QT_TRANSLATE_NOOP("Core", "Take %1 out of HA");
    GuestDraft draft = guestDraft(verb, snapshot, title);
    const NodeName by = haManagerNode(snapshot);
    feelNothing(draft.plan);
    if (draft.plan.blocked())
        return draft.plan;
    if (by.isEmpty())
        tellNoHaManager(draft.plan);
    if (draft.guest.service.has_value() == joins)
        draft.block("service.managed",
                    joins ? Message::tr("%1 is under HA already", {draft.name()})
                          : Message::tr("%1 is not under HA", {draft.name()}));
    if (joins)
        warnOfDisks(draft);
    else
        draft.warn(
            "service.unprotected",
            Message::tr("It goes on running; when its node dies, nothing starts it elsewhere"),
            "rule 19");
    const auto isDone = [id = draft.guest.id, joins](const ClusterSnapshot &now) {
        const std::optional<GuestView> view = guestNumber(id, now);
        return view && view->service.has_value() == joins;
    };
    // It stays as it is: started or not.
    const QString state
        = draft.guest.hosts.isEmpty() ? QStringLiteral("stopped") : QStringLiteral("started");
    draft.add(haManagerStep(
        by, message(title, {draft.name()}),
        joins ? QStringList{QStringLiteral("add"), sidOf(draft), QStringLiteral("--state"), state}
              : QStringList{QStringLiteral("remove"), sidOf(draft)},
        managerTells(isDone), 60s));
    return draft.made();
}
} // namespace Core
