// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/takeoverplan.h"

#include "core/action/steps/expectations.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/lostnode.h"
#include "core/model/health/replicationjob.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/jobsteps.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/strandedplan.h"
#include "core/stack/pve/takeoverchecks.h"
#include "core/stack/pve/takeoversteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto haRecoveryTimeout = 600s; // includes the fencing

struct TakeoverDraft : GuestDraft {
    const TakeoverEvidence *evidenceOfSurvivor = nullptr; // null while the plan is provisional
    NodeName lost = guest.home;
    NodeName survivor = peerOf(snapshot, lost);
};
using TakeoverPlanner = void (*)(TakeoverDraft &draft);

// A template cannot start, but its configuration can move.
GuestDraft draftOfGuestOrTemplate(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const QList<GuestView> templates = templatesOf(snapshot);
    const GuestView *found = firstWith(templates, &GuestView::id, verb.vmid);
    if (found && verb.kind == VerbKind::TakeOverGuest)
        return {{verb, snapshot, planFor(verb, snapshot)}, *found};
    return guestDraft(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Take over %1 on %2"));
}

ActionPlan draftTakeover(const Verb &verb, const ClusterSnapshot &snapshot, TakeoverPlanner planner,
                         const TakeoverEvidence *evidence)
{
    TakeoverDraft draft{draftOfGuestOrTemplate(verb, snapshot), evidence};
    draft.plan.title = Message::tr("Take over %1 on %2", {draft.name(), draft.survivor.text()});
    if (draft.survivor.isEmpty()) // there are more than two nodes
        draft.plan.title = Message::tr("Take over %1", {draft.name()});
    if (draft.plan.blocked())
        return draft.plan;
    draft.plan.touches = {draft.survivor};
    draft.plan.changes.failoverUnpredicted = true;
    expectStart(draft.plan, {draft.guest}, draft.survivor);
    if (!draft.guest.hosts.isEmpty())
        draft.block("guest.runs",
                    Message::tr("%1 is already running on %2",
                                {draft.name(), listOf(draft.guest.hosts, &NodeName::text)}));
    else if (isMachineReachable(machineOf(snapshot, draft.lost)))
        draft.block("dead.answers",
                    Message::tr("%1 is still running and responding", {draft.lost.text()}));
    else if (!isQuorateMemberNode(draft.survivor, snapshot))
        checkNode(draft.plan, draft.survivor, snapshot);
    else if (!isLostToPeer(draft.lost, snapshot))
        draft.block("dead.member", Message::tr("%1 is still a member", {draft.lost.text()}));
    else
        planner(draft);
    return draft.finishPlan();
}

ActionPlan planWithEvidence(const Verb &verb, const ClusterSnapshot &snapshot,
                            TakeoverPlanner planner)
{
    ActionPlan plan = draftTakeover(verb, snapshot, planner, nullptr);
    if (plan.blocked())
        return plan;
    const NodeName survivor = plan.touches.constFirst();
    const Command command
        = takeoverEvidenceCommand(peerOf(snapshot, survivor), verb.vmid, snapshot);
    auto complete = [=, provisional = plan](const Expected<CommandOutput> &output) {
        const Expected<TakeoverEvidence> evidence
            = checkExitStatus(survivor, command, output).and_then([](const CommandOutput &answer) {
                  return parseTakeoverEvidence(answer.out);
              });
        if (evidence)
            return draftTakeover(verb, snapshot, planner, &*evidence);
        ActionPlan failed = provisional;
        block(failed, "takeover.evidence",
              Message::tr("Cannot read the fencing and replica state on %1: %2",
                          {survivor.text(), MessageList{evidence.error().what}}));
        failed.steps.clear();
        return failed;
    };
    plan.query = PlanQuery{survivor, command, std::move(complete)};
    return plan;
}

// checkTakeoverData() has named this loss, and the plan requires a typed confirmation.
void addStartOnReplica(TakeoverDraft &draft, Step start)
{
    for (const VolumeCopies &volume : copiesOf(draft.snapshot)) {
        if (volume.isAsynchronous && volume.guests.contains(draft.guest.id))
            start.info.acceptedLosses.append({volume.volume, draft.lost});
    }
    draft.add(std::move(start));
}

// ---- outside HA

// The lost node keeps the newest data of a guest that does not start here, and the reversed job
// would roll it back.
void addPauseOfStoppedGuest(TakeoverDraft &draft)
{
    for (const GuestReplication &job : replicationJobsOf(draft.snapshot)) {
        if (job.guest == draft.guest.id && !job.disabled)
            draft.add(pauseJobsStep(draft.survivor, {job.id}));
    }
    draft.plan.findings.removeIf(
        [](const Finding &finding) { return finding.id == u"takeover.pause"; });
}

void takeOverPlainGuest(TakeoverDraft &draft)
{
    if (draft.guest.highlyAvailable)
        return draft.block("guest.managed",
                           Message::tr("%1 is under HA, so the HA manager recovers it. To take it "
                                       "over by hand, remove it from HA first",
                                       {draft.name()}));
    draft.plan.needs = UserRole::Administrator;
    checkStart(draft, draft.survivor);
    draft.requireTypedGuestId(true);
    checkTakeoverData(draft, draft.survivor, draft.evidenceOfSurvivor);
    checkLostNodeIsDown(draft, draft.lost, draft.evidenceOfSurvivor);
    if (draft.guest.isTemplate)
        draft.block("guest.template",
                    Message::tr("%1 is a template and cannot run. Clone it to create a guest",
                                {draft.name()}));
    // Without any replica, the configuration is better left with its disks.
    const bool hasReplica
        = !draft.evidenceOfSurvivor || !draft.evidenceOfSurvivor->replicas.isEmpty();
    const bool starts = !hasReplica || !settleForMoveWithoutStart(draft, draft.survivor);
    addPowerOffChecks(draft);
    if (!starts)
        addPauseOfStoppedGuest(draft);
    const auto isStillLost
        = [lost = draft.lost](const ClusterSnapshot &now) { return isLostToPeer(lost, now); };
    draft.add(onlyIf(conditionFrom(isStillLost,
                                   Message::tr("%1 has returned, or %2 has lost quorum",
                                               {draft.lost.text(), draft.survivor.text()})),
                     moveConfigurationStep(draft, draft.survivor, CopyEffects::none())));
    addUnlock(draft, draft.survivor);
    if (starts)
        addStartOnReplica(draft, startTakenOverGuestStep(draft, draft.survivor));
}

// ---- under HA

void checkHaCanRecover(TakeoverDraft &draft, const PveHaStatus &status)
{
    const HaService &service = *draft.guest.service;
    const bool clearsError = draft.verb.kind == VerbKind::RecoverService;
    if (checkArmed(draft.plan, draft.snapshot))
        return;
    if (service.frozen)
        return draft.block("service.frozen",
                           Message::tr("HA keeps %1 frozen until %2 returns. To start it now, "
                                       "remove it from HA, then take it over",
                                       {draft.name(), draft.lost.text()}));
    if (service.state != (clearsError ? ServiceState::Failed : ServiceState::Disabled))
        return draft.block(
            "service.state",
            clearsError
                ? Message::tr("%1 is in state “%2”, not “failed”", {draft.name(), word(service)})
                : Message::tr("%1 is %2, not stopped", {draft.name(), word(service)}));
    checkHaTarget(draft.plan, draft.survivor, draft.snapshot);
    if (const PveHaRule *ban = findBanningRule(service.name, draft.survivor, status))
        draft.block("service.rule",
                    Message::tr("a rule bans it from %1: %2", {draft.survivor.text(), ban->name}),
                    "rule 19");
}

void recoverHaGuest(TakeoverDraft &draft)
{
    const PveHaStatus *status = currentHaStatus(draft.snapshot);
    if (!status)
        return blockWithoutHaManager(draft.plan);
    checkHaCanRecover(draft, *status);
    checkStart(draft, draft.survivor);
    draft.requireTypedGuestId(true);
    checkTakeoverData(draft, draft.survivor, draft.evidenceOfSurvivor);
    draft.note("service.fences",
               Message::tr("HA will fence %1 before it starts %2 on %3",
                           {draft.lost.text(), draft.name(), draft.survivor.text()}));
    const ServiceName sid = draft.guest.service->name;
    const auto setState = [&sid](const QString &state) {
        return QStringList{u"set"_s, sid.text(), u"--state"_s, state};
    };
    if (draft.verb.kind == VerbKind::RecoverService)
        draft.add(haCommandStep(
            draft.survivor, Message::tr("Clear the HA error state of %1", {draft.name()}),
            CopyEffects::none(), setState(u"disabled"_s),
            {.cluster = serviceStateCondition(draft.guest.id, ServiceState::Disabled, {})},
            haRecoveryTimeout));
    addStartOnReplica(
        draft,
        haCommandStep(
            draft.survivor, Message::tr("Start %1 through the HA manager", {draft.name()}),
            CopyEffects::starts({draft.guest.id}, draft.survivor), setState(u"started"_s),
            {.services = {{.service = sid}}, .workers = {draft.survivor}}, haRecoveryTimeout));
}
} // namespace

ActionPlan planTakeOver(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> guest = guestWithId(verb.vmid, snapshot);
    if (const auto stranded = guest ? strandedGuestOf(*guest, snapshot) : std::nullopt)
        return planMoveToDisks(verb, *stranded, snapshot);
    return planWithEvidence(verb, snapshot, takeOverPlainGuest);
}

bool needsHaRecovery(const Verb &verb, const ClusterSnapshot &snapshot)
{
    if (verb.kind != VerbKind::EnableService && verb.kind != VerbKind::RecoverService)
        return false;
    const HaService *service = serviceOf(verb.vmid, snapshot);
    return service && service->owner && isLostToPeer(*service->owner, snapshot);
}

ActionPlan planHaRecovery(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return planWithEvidence(verb, snapshot, recoverHaGuest);
}
} // namespace Core
