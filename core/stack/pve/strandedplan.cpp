// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/strandedplan.h"

#include "core/action/run/nestedplan.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/testedstep.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/savedwrites.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/jobsteps.h"
#include "core/stack/pve/joinhold.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/takeoverchecks.h"
#include "core/stack/pve/takeoversteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto haRequestTimeout = 300s;

struct StrandedDraft : GuestDraft {
    const StrandedGuest &stranded;
    const NodeName &holder() const { return stranded.holder; }
};

Step setHaStateStep(const StrandedDraft &draft, Message title, const CopyEffects &copies,
                    const QString &state, const HaGoal &goal)
{
    return haCommandStep(draft.holder(), std::move(title), copies,
                         {u"set"_s, draft.guest.service->name.text(), u"--state"_s, state}, goal,
                         haRequestTimeout);
}

Expected<void> checkHaHasGivenUp(int id, const ClusterSnapshot &snapshot)
{
    const HaService *service = serviceOf(id, snapshot);
    if (!service || service->state == ServiceState::Failed
        || service->state == ServiceState::Disabled)
        return {};
    return conditionNotMetError(
        Message::tr("%1 is %2, not stopped", {QString::number(id), word(*service)}));
}

// The manager follows a configuration that has moved only while the service is stopped.
void addHaPreparation(StrandedDraft &draft)
{
    const PveHaStatus *status = currentHaStatus(draft.snapshot);
    if (!status || !draft.guest.service)
        return blockWithoutHaManager(draft.plan);
    if (checkArmed(draft.plan, draft.snapshot))
        return;
    const HaService &service = *draft.guest.service;
    if (const Expected<void> stopped = checkHaHasGivenUp(draft.guest.id, draft.snapshot); !stopped)
        return draft.block("service.state", stopped.error().what);
    checkHaTarget(draft.plan, draft.holder(), draft.snapshot);
    if (const PveHaRule *ban = findBanningRule(service.name, draft.holder(), *status))
        draft.block("service.rule",
                    Message::tr("a rule bans it from %1: %2", {draft.holder().text(), ban->name}),
                    "rule 19");
    if (draft.stranded.hasWritesAtHome && (!status->rules.isEmpty() || status->balancesLoad))
        draft.add(pauseFailbackStep(draft.holder(), draft.stranded.home));
    if (service.state == ServiceState::Failed)
        draft.add(setHaStateStep(
            draft, Message::tr("Clear the HA error state of %1", {draft.name()}),
            CopyEffects::none(), u"disabled"_s,
            {.cluster = serviceStateCondition(draft.guest.id, ServiceState::Disabled, {})}));
}

void reportDataOfHolder(StrandedDraft &draft)
{
    const StrandedGuest &stranded = draft.stranded;
    const QList<Argument> args{draft.name(), stranded.holder.text(), stranded.home.text()};
    if (!stranded.mayHaveLostWrites)
        return draft.note("takeover.intact",
                          Message::tr("%1 has not run on %3, so its disks on %2 have all of its "
                                      "writes",
                                      args));
    if (stranded.replicatedAt.isValid())
        draft.warn("takeover.replicated",
                   Message::tr("Its disks on %1 were last replicated on %2",
                               {stranded.holder.text(), stranded.replicatedAt}));
    if (stranded.hasWritesAtHome)
        draft.warn("takeover.remains",
                   Message::tr("%3 still has some disks of %1, with newer writes. Its replication "
                               "stays paused until Restore redundancy has saved them",
                               args));
}

// The listings of the plan can be half an hour old.
Step moveIfStillStrandedStep(const StrandedDraft &draft)
{
    const StrandedGuest &planned = draft.stranded;
    const auto isUnchanged = [planned](const ClusterSnapshot &now) {
        const std::optional<GuestView> guest = guestWithId(planned.guest, now);
        std::optional<StrandedGuest> found = guest ? strandedGuestOf(*guest, now) : std::nullopt;
        if (found) // the plan itself clears an HA error
            found->cannotStart = planned.cannotStart;
        return found == planned;
    };
    // The job follows the configuration, and no longer overwrites the holder's volumes.
    CopyEffects copies = CopyEffects::protects(planned.holder, {.guests = {planned.guest}});
    if (planned.mayHaveLostWrites)
        copies = copies + CopyEffects::erases(planned.home, {planned.missing, {planned.guest}});
    Step step = onlyIf(
        conditionFrom(isUnchanged, Message::tr("the disks of %1 have changed", {draft.name()})),
        moveConfigurationStep(draft, planned.holder, copies));
    step.execute = [send = step.execute](Shell &shell) {
        shell.relistVolumes();
        return send(shell);
    };
    return step;
}

Step startOnHolderStep(const StrandedDraft &draft)
{
    if (!draft.guest.service)
        return startTakenOverGuestStep(draft, draft.holder());
    return setHaStateStep(
        draft, Message::tr("Start %1 through the HA manager", {draft.name()}),
        CopyEffects::starts({draft.guest.id}, draft.holder()), u"started"_s,
        {.services = {{.service = draft.guest.service->name, .node = draft.holder()}},
         .workers = {draft.holder()}});
}

void addReplicationFromHolder(StrandedDraft &draft, const GuestReplication &job)
{
    GuestJob reversed{job.guest, job.id, draft.holder(), draft.stranded.home};
    for (const QString &dataset : replicatedDatasetsOf(job.guest, draft.snapshot))
        reversed.volumes << dataset.section(u'/', -1);
    draft.add(resumeJobsStep(draft.holder(), {job.id}));
    Step run = runJobStep(reversed);
    run.info.mayStopWatching = run.info.runsUnattended = true;
    draft.add(std::move(run));
}

void addMoveToDisks(StrandedDraft &draft)
{
    const GuestStorage *files = freshFact(draft.snapshot, draft.holder(), &Machine::guestStorage);
    if (!files || !draft.stranded.isHolderRead)
        return draft.block(
            "takeover.disks",
            Message::tr("the volumes on %1 cannot be read", {draft.holder().text()}));
    checkTakeoverFit(draft, draft.holder(), *files);
    const bool starts = !settleForMoveWithoutStart(draft, draft.holder());
    reportDataOfHolder(draft);
    addUnlock(draft, draft.holder());
    const GuestReplication *job
        = firstWith(files->copies, &GuestReplication::guest, draft.guest.id);
    if (job && !job->disabled)
        draft.add(pauseJobsStep(draft.holder(), {job->id}));
    if (draft.guest.highlyAvailable)
        addHaPreparation(draft);
    if (draft.plan.blocked())
        return;
    draft.add(moveIfStillStrandedStep(draft));
    if (starts)
        draft.add(startOnHolderStep(draft));
    // A job that is paused after a run from that node was disabled by the administrator.
    const Machine &home = machineOf(draft.snapshot, draft.stranded.home);
    if (job && !draft.stranded.hasWritesAtHome
        && !(job->disabled && lastKnownRunOf(job->guest, home, draft.holder()).last))
        addReplicationFromHolder(draft, *job);
}
} // namespace

ActionPlan planMoveToDisks(const Verb &verb, const StrandedGuest &stranded,
                           const ClusterSnapshot &snapshot)
{
    StrandedDraft draft{guestDraft(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Take over %1 on %2")),
                        stranded};
    draft.plan.title.args = {draft.name(), stranded.holder.text()};
    draft.plan.touches = {stranded.home, stranded.holder};
    draft.plan.changes.failoverUnpredicted = true;
    draft.plan.changes.dataUnpredicted = true;
    if (stranded.mayHaveLostWrites)
        draft.plan.needs = UserRole::Administrator;
    draft.requireTypedGuestId(stranded.mayHaveLostWrites);
    expectStart(draft.plan, {draft.guest}, stranded.holder);
    for (const NodeName &node : {stranded.home, stranded.holder})
        checkNode(draft.plan, node, snapshot);
    if (!draft.plan.blocked())
        addMoveToDisks(draft);
    return draft.finishPlan();
}

Step returnToDisksStep(const GuestView &guest, const NodeName &holder)
{
    const Message title = Message::tr("Take over %1 on %2", {guestName(guest), holder.text()});
    const auto planReturn = [id = guest.id, holder, title](const ClusterSnapshot &now) {
        const Verb verb{.kind = VerbKind::TakeOverGuest, .vmid = id};
        const std::optional<GuestView> found = guestWithId(id, now);
        const auto stranded = found ? strandedGuestOf(*found, now) : std::nullopt;
        if (stranded && stranded->holder == holder && !stranded->mayHaveLostWrites)
            return planMoveToDisks(verb, *stranded, now);
        ActionPlan plan = planFor(verb, now, title);
        block(plan, "takeover.changed",
              Message::tr("the disks of %1 have changed", {QString::number(id)}));
        return plan;
    };
    return selfVerifyingStep({.title = title,
                              .copies = CopyEffects::none(),
                              .preview = u"binomectl guest CLUSTER take-over %1"_s.arg(guest.id),
                              .timeout = 13h,
                              .isSkippable = true},
                             [planReturn, id = guest.id](Shell &shell) {
                                 // Each start of HA waits five minutes for a missing volume.
                                 return awaitConditionWithin(
                                            shell, std::bind_front(checkHaHasGivenUp, id), 30min)
                                     .and_then([&] { return runNested(shell, planReturn); });
                             });
}
} // namespace Core
