// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvegueststage.h"

#include "core/model/health/raised.h"
#include "core/setup/commonsettings.h"
#include "core/setup/pve/guestfitness.h"
#include "core/setup/pve/newvm.h"
#include "core/setup/pve/pvecommands.h"
#include "core/setup/pve/pvesettings.h"
#include "core/setup/pve/replicationsteps.h"
#include "core/setup/pve/watchdogstage.h"
#include "core/setup/pve/zfsstoragestage.h"
#include "core/setup/quorumstage.h"
#include "core/stack/pve/replicateplan.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// A guest whose disks are all on shared storage needs no replica.
bool lacksReplica(const PveSetupGuest &guest, const SetupState &state)
{
    return !replicableVolumesOf(guest, state).isEmpty()
        && (!pveReplicationJobOf(guest, state) || !replicaFaultOf(guest, state).isEmpty());
}

void checkGuestName(const PveSetupGuest &guest, const SetupSpec &spec, StageReport &report)
{
    const QString name = spec.settings.given.value(QString::fromLatin1(guestNameSetting().key));
    if (!name.isEmpty() && name != guest.name)
        report.block("setup.guest.other",
                     Message::tr("Guest %1 exists and is named “%2”, not “%3”. Correct the ID or "
                                 "the name.",
                                 {guest.idText(), guest.name, name}));
}

void checkReplicationJob(const PveSetupGuest &guest, const SetupState &state, StageReport &report)
{
    if (replicableVolumesOf(guest, state).isEmpty())
        return;
    for (const NodeName &node : state.spec.nodeNames()) {
        if (!state.of(node).values("active").contains(u"pvescheduler"))
            report.block("setup.guest.scheduler",
                         Message::tr("pvescheduler, which runs the replication jobs, is stopped on "
                                     "%1. Start it with systemctl.",
                                     {node.text()}));
    }
    const PveSection job = pveReplicationJobOf(guest, state).value_or(PveSection());
    if (!job.value("remove_job").isEmpty())
        report.block("setup.guest.job",
                     Message::tr("The replication job %1 is being deleted. Check again in a "
                                 "minute.",
                                 {job.name}));
    else if (job.isTrue("disable"))
        report.block(
            "setup.guest.job",
            Message::tr("The replication job %1 is disabled. Run “pvesr enable %1”.", {job.name}));
}

void checkHaIsSafe(const SetupState &state, StageReport &report)
{
    if (!hasQuorumServerVote(state))
        report.block("setup.guest.votes",
                     Message::tr("HA requires the vote of a quorum server. With two votes, the "
                                 "failure of one node makes the watchdog reset the other."));
    for (Finding finding : watchdogStage().check(state).findings) {
        finding.severity = Severity::Blocker;
        if (raiseFinding(finding))
            report.findings << finding;
    }
}

StageReport existingGuestReport(const PveSetupGuest &guest, const SetupState &state)
{
    StageReport report;
    checkGuestName(guest, state.spec, report);
    if (report.isBlocked())
        return report.withConclusion(StageState::Blocked, {});
    checkGuestFitness(guest, state, report);
    checkReplicationJob(guest, state, report);
    if (lacksReplica(guest, state) && !pveReplicationJobOf(guest, state))
        return report.withConclusion(StageState::Ready, Message::tr("Replication not configured"));
    if (lacksReplica(guest, state)) {
        report.warn("setup.guest.replica", replicaFaultOf(guest, state));
        return report.withConclusion(StageState::Ready, Message::tr("Replica out of date"));
    }
    const std::optional<PveSection> resource = pveResourceOf(guest, state);
    if (!resource) {
        checkHaIsSafe(state, report);
        return report.withConclusion(StageState::Ready, Message::tr("HA not enabled"));
    }
    if (resource->value("state") == u"ignored")
        report.block("setup.guest.ignored",
                     Message::tr("%1 is an HA resource in state “ignored”. To manage it "
                                 "again, run: ha-manager set %2 --state started",
                                 {guest.idText(), guest.service()}));
    return report.withConclusion(StageState::Done,
                                 Message::tr("Guest %1 under HA", {guest.idText()}));
}

StageReport pveGuestReport(const SetupState &state)
{
    if (state.spec.settings[guestIdSetting()].isEmpty())
        return {.state = StageState::Skipped, .summary = Message::tr("No guest ID entered")};
    if (!state.isPairUp())
        return waitingForClusterReport();
    if (const std::optional<PveSetupGuest> guest = chosenPveGuest(state))
        return existingGuestReport(*guest, state);
    if (replicatedStorageOf(state).isEmpty())
        return {.state = StageState::Waiting, .summary = Message::tr("Requires ZFS storage")};
    StageReport report;
    checkNewVm(state, report);
    return report.withConclusion(StageState::Ready, Message::tr("VM not created"));
}

void planGuestReplication(const PveSetupGuest &guest, const SetupState &state, ActionPlan &plan)
{
    const SetupSpec &spec = state.spec;
    const ReplicatedGuest replicated = replicatedGuestOf(guest, state);
    plan.title = Message::tr("Replicate guest %1 to %2",
                             {guest.idText(), spec.peerOf(guest.node).name.text()});
    plan.changes.failoverUnpredicted = true;
    if (!pveReplicationJobOf(guest, state)) {
        const std::chrono::minutes interval(spec.settings[replicationMinutesSetting()].toInt());
        note(plan, "setup.guest.loss",
             Message::tr("A failover loses the changes since the last replication: about %1 at "
                         "most.",
                         {std::chrono::milliseconds(interval)}));
        plan.steps.push_back(createJobStep(spec, replicated));
    }
    plan.steps.push_back(replicateNowStep(spec, replicated));
}

void planPveGuest(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const std::optional<PveSetupGuest> guest = chosenPveGuest(state);
    if (!guest) {
        const PveSetupGuest created = newPveGuest(state.spec);
        plan.title = Message::tr("Create VM %1 on %2", {created.idText(), created.node.text()});
        plan.changes.failoverUnpredicted = true;
        plan.steps = newVmSteps(state.spec, replicatedStorageOf(state));
    } else if (lacksReplica(*guest, state)) {
        planGuestReplication(*guest, state, plan);
    } else {
        // The record is written first, so that an interrupted plan can still be undone.
        plan.steps.push_back(pveRecordStep(state.spec, guest->record("ha"), guest->service()));
        addPveAction({.kind = VerbKind::ManageGuest, .vmid = guest->id}, request.snapshot, plan);
    }
}

void undoPveGuest(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const std::optional<PveSetupGuest> guest = chosenPveGuest(state);
    if (!guest)
        return;
    if (!state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    const bool isUnderHa = pveResourceOf(*guest, state).has_value();
    const bool addedToHa = !pveRecord(state, guest->record("ha")).isEmpty();
    const bool addedJob = pveReplicationJobOf(*guest, state).value_or(PveSection()).value("comment")
        == setupJobComment;
    if (isUnderHa && addedToHa)
        addPveAction({.kind = VerbKind::ReleaseGuest, .vmid = guest->id}, request.snapshot, plan);
    else if (isUnderHa && addedJob)
        block(plan, "setup.guest.managed",
              Message::tr("Setup did not put guest %1 under HA, and HA needs its replica. Remove "
                          "the guest from HA first.",
                          {guest->idText()}));
    if (addedToHa)
        plan.steps.push_back(pveDeleteRecordsStep(state.spec, {guest->record("ha")}));
    if (addedJob)
        plan.steps.push_back(deleteJobStep(state.spec, replicatedGuestOf(*guest, state)));
    if (addedJob)
        requireOriginals(plan, guest->id, request.snapshot);
    plan.title = Message::tr("Remove guest %1 from HA and replication", {guest->idText()});
    plan.confirmation = {ConfirmationKind::TypeName, guest->idText(), false};
    plan.changes.failoverUnpredicted = true;
    note(plan, "setup.guest.kept", Message::tr("The guest and its original disks are kept."));
}

std::vector<Step> allPveGuestSteps(const SetupSpec &spec)
{
    const PveSetupGuest guest = newPveGuest(spec);
    const QString pool = spec.settings[zfsPoolSetting()];
    if (guest.id == 0)
        return {};
    std::vector<Step> steps = pool.isEmpty() ? std::vector<Step>() : newVmSteps(spec, pool);
    const ReplicatedGuest replicated = replicatedGuestOf(guest, {spec});
    steps.push_back(createJobStep(spec, replicated));
    steps.push_back(replicateNowStep(spec, replicated));
    steps.push_back(stepWithStateTests(
        {.title = Message::tr("Put %1 under HA", {guest.idText()}), .copies = CopyEffects::none()},
        {{guest.node, commandLine({u"ha-manager"_s, u"add"_s, guest.service()})}}, {}));
    return steps;
}
} // namespace

std::optional<StageReport> waitingForPveGuestReport(const SetupState &state)
{
    StageReport report = pveGuestReport(state);
    if (report.state == StageState::Skipped)
        return report;
    if (report.state != StageState::Done)
        return StageReport{.state = StageState::Waiting,
                           .summary = Message::tr("Requires a guest under HA")};
    if (!isPveGuestRunning(chosenPveGuest(state).value_or(PveSetupGuest()), state))
        return StageReport{.state = StageState::Waiting,
                           .summary = Message::tr("Requires a running guest")};
    return std::nullopt;
}

Stage pveGuestStage()
{
    return {.id = "guest",
            .title = Message::tr("First guest"),
            .purpose
            = Message::tr("Replicates a guest to the other node, then puts it under HA. Enter "
                          "the ID of an existing guest, or a free ID to create a VM."),
            .check =
                [](const SetupState &state) {
                    return withPveReadinessChecks(state, pveGuestReport(state));
                },
            .plan = planPveGuest,
            .undo = undoPveGuest,
            .allSteps = allPveGuestSteps,
            .settings = {guestIdSetting(), replicationMinutesSetting(), guestNameSetting(),
                         guestMemorySetting(), guestDiskSetting(), guestBridgeSetting(),
                         guestImageSetting()}};
}
} // namespace Core
