// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvemembership.h"

#include "core/action/guest/guestdraft.h"
#include "core/action/steps/expectations.h"
#include "core/model/facts/firstof.h"
#include "core/model/prediction/takeover.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/pveguests.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/quorumnodeplans.h"
#include "core/stack/pve/quorumnoderules.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
ServiceName sidOf(const GuestDraft &draft)
{
    return ServiceName((draft.isContainer() ? QStringLiteral("ct:") : QStringLiteral("vm:"))
                       + QString::number(draft.guest.id));
}

void warnIfPeerCannotStart(GuestDraft &draft)
{
    const QList<ReplicationView> copies = replicationOf(draft.snapshot);
    const NodeName peer = peerOf(draft.snapshot, draft.node());
    if (peer.isEmpty())
        return;
    const GuestFate fate = Takeover(draft.snapshot, copies).checkStartOn(peer, draft.guest);
    if (fate.fate == Fate::StaysDown)
        draft.warn("service.disks",
                   Message::tr("HA would not be able to start the guest on %1: %2",
                               {peer.text(), MessageList{fate.why}}),
                   "rule 20");
}

void planAddToHa(GuestDraft &draft, const NodeName &by, const PveHaStatus &status)
{
    const ServiceName sid = sidOf(draft);
    const PveHaResource *resource = firstWith(status.resources, &PveHaResource::name, sid);
    const bool isIgnored = resource && resource->ignored;
    if (draft.guest.service || (resource && !isIgnored))
        return draft.block("service.managed",
                           Message::tr("%1 is already under HA", {draft.name()}));
    if (isIgnored)
        draft.note("service.ignored",
                   Message::tr("%1 is an HA resource in state “ignored”. Its HA settings and rules "
                               "will apply again",
                               {draft.name()}));
    checkLrm(draft.plan, draft.node(), draft.snapshot);
    warnIfPeerCannotStart(draft);
    const std::vector<Step> restriction = keepOnPairSteps(draft.plan, sid, draft.snapshot);
    const bool isResource = isIgnored || !restriction.empty();
    draft.add(restriction);
    const bool runs = !draft.guest.hosts.isEmpty(); // HA keeps the current state
    const HaServiceGoal goal{.service = sid,
                             .state = runs ? HaGoalState::Running : HaGoalState::Stopped,
                             .staysUp = true};
    draft.add(haCommandStep(by, draft.plan.title, CopyEffects::none(),
                            {isResource ? QStringLiteral("set") : QStringLiteral("add"), sid.text(),
                             QStringLiteral("--state"),
                             runs ? QStringLiteral("started") : QStringLiteral("stopped")},
                            {.services = {goal}, .workers = {draft.node()}}, 180s));
}

// `ha-manager remove` purges by default, and a group is a property of the resource.
void warnOfLostRules(GuestDraft &draft, const PveHaStatus &status)
{
    const ServiceName sid = sidOf(draft);
    for (const PveHaRule &rule : status.rules) {
        if (!rule.services.contains(sid) || rule.name == pairRuleName)
            continue;
        const char *text = QT_TRANSLATE_NOOP("Core",
                                             "%1 will be removed from HA rule %2. Adding the guest "
                                             "back to HA will not restore its rule membership");
        if (rule.isGroup)
            text = QT_TRANSLATE_NOOP("Core",
                                     "%1 will be removed from HA group %2. Adding the guest back "
                                     "to HA will not restore its group membership");
        else if (rule.services.size() == 1)
            text = QT_TRANSLATE_NOOP("Core",
                                     "HA rule %2 will be deleted because %1 is its only resource. "
                                     "Adding the guest back to HA will not restore the rule");
        draft.warn("service.purged", message(text, {draft.name(), rule.name}));
    }
}

// The manager does not list an ignored resource, so only resources.cfg shows its removal.
void planRemoveIgnored(GuestDraft &draft, const NodeName &by, const PveHaStatus &status)
{
    const ServiceName sid = sidOf(draft);
    const auto isRemoved = [sid](const ClusterSnapshot &now) {
        const PveHaStatus *current = currentHaStatus(now);
        return current && !firstWith(current->resources, &PveHaResource::name, sid);
    };
    warnOfLostRules(draft, status);
    draft.add(commandStep({.title = draft.plan.title,
                           .copies = CopyEffects::none(),
                           .timeout = 60s,
                           .pointOfNoReturn = true},
                          by,
                          {QStringLiteral("ha-manager"), {QStringLiteral("remove"), sid.text()}},
                          haStatusCondition(isRemoved)));
}

void planRemoveFromHa(GuestDraft &draft, const NodeName &by, const PveHaStatus &status)
{
    const ServiceName sid = sidOf(draft);
    const PveHaService *service = firstWith(status.services, &PveHaService::name, sid);
    if (!service && firstWith(status.resources, &PveHaResource::name, sid))
        return planRemoveIgnored(draft, by, status);
    if (!service)
        return draft.block("service.managed", Message::tr("%1 is not under HA", {draft.name()}));
    if (!service->target.isEmpty())
        draft.block("service.state",
                    Message::tr("%1 is moving from %2 to %3",
                                {draft.name(), service->node.text(), service->target.text()}),
                    "P22");
    draft.warn(
        "service.unprotected",
        Message::tr("The guest will keep running, but will not be recovered if its node fails"),
        "rule 19");
    warnOfLostRules(draft, status);
    draft.add(haCommandStep(by, draft.plan.title, CopyEffects::none(),
                            {QStringLiteral("remove"), sid.text()},
                            {.services = {{sid, HaGoalState::Removed}}}, 60s));
}
} // namespace

ActionPlan planHaMembership(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool joins = verb.kind == VerbKind::ManageGuest;
    GuestDraft draft = guestDraft(verb, snapshot,
                                  joins ? QT_TRANSLATE_NOOP("Core", "Put %1 under HA")
                                        : QT_TRANSLATE_NOOP("Core", "Remove %1 from HA"));
    const NodeName by = haManagerNode(snapshot);
    if (draft.plan.blocked())
        return draft.plan;
    const PveHaStatus *status = freshFact(snapshot, by, &Machine::pveHa);
    if (!status)
        blockWithoutHaManager(draft.plan);
    else if (!checkArmed(draft.plan, snapshot))
        (joins ? planAddToHa : planRemoveFromHa)(draft, by, *status);
    return draft.finishPlan();
}
} // namespace Core
