// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"

#include "core/action/drbd/drbddraft.h"
#include "core/action/splitbrain/closingsteps.h"
#include "core/action/splitbrain/copyowners.h"
#include "core/action/splitbrain/discardsteps.h"
#include "core/action/splitbrain/repairchecks.h"
#include "core/action/splitbrain/repaircost.h"
#include "core/action/splitbrain/repairend.h"
#include "core/action/splitbrain/rolesteps.h"
#include "core/action/splitbrain/safestates.h"
#include "core/action/splitbrain/savesteps.h"
#include "core/action/splitbrain/writeorigin.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/policyoutcome.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"
#include "core/model/prediction/clusterkind.h"
#include "core/plan/jobstages.h"

#include <algorithm>

namespace Core
{
namespace
{
// Returns the oldest record first. A repair from an earlier release has no record on the nodes yet.
RepairRecords unfinishedRecordsFor(const RepairRequest &request, const ClusterSnapshot &snapshot)
{
    RepairRecords records = unfinishedRepairs(snapshot);
    records.removeIf(
        [&request](const RepairRecord &record) { return record.resource != request.resource; });
    if (std::optional<RepairRecord> legacy = legacyRecord(request.past, request.resource, snapshot))
        records << *legacy;
    return records;
}

ActionPlan emptyPlan(const Repair &repair, Message title, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planFor(
        {.kind = VerbKind::Repair, .node = repair.victimNode(), .resource = repair.resource()},
        snapshot, std::move(title));
    plan.touches = nodesOf(snapshot);
    plan.job = {.kind = JobKind::Repair, .subject = repair.resource().text()};
    return plan;
}

ActionPlan blockedPlan(const RepairRequest &request, const char *id, Message reason,
                       const ClusterSnapshot &snapshot)
{
    ActionPlan plan
        = planFor({.kind = VerbKind::Repair, .node = request.victim, .resource = request.resource},
                  snapshot, Message::tr("Repair %1", {request.resource.text()}));
    block(plan, id, std::move(reason));
    return plan;
}

Message nothingToRepairText(const QString &resource, const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        if (!freshFact(snapshot, node, &Machine::drbd))
            return Message::tr("the DRBD state on %1 is unknown", {node.text()});
    }
    return Message::tr("%1 has no split brain and no unfinished repair", {resource});
}

Repair makeBaseRepair(const NodeName &victim, const ResourceName &resource,
                      const ClusterSnapshot &snapshot)
{
    Repair repair{.pair = pairOf(snapshot, victim, resource)};
    repair.use = resourceUseOf(snapshot, repair.pair);
    repair.tool = kindOf(snapshot).haTool();
    return repair;
}

void inheritEarlierRecords(Repair &repair, const RepairRecords &earlier)
{
    RepairRecord &record = *repair.record;
    for (const RepairRecord &candidate : earlier) {
        repair.earlier << std::make_shared<RepairRecord>(candidate);
        for (const StoppedGuest &guest : candidate.stopped) {
            if (!firstWith(record.stopped, &StoppedGuest::id, guest.id))
                record.stopped << guest;
        }
        for (const NodeName &node : candidate.demoted) {
            if (!record.demoted.contains(node))
                record.demoted << node;
        }
    }
}

bool needsInvalidation(const Repair &repair, const ClusterSnapshot &snapshot)
{
    if (std::ranges::all_of(repair.pair.volumes, [](const DrbdResource &volume) {
            return volume.disk == DiskState::Inconsistent;
        }))
        return false;
    const QList<SplitPolicy> policies = knownPolicies(snapshot, repair.resource());
    return policies.isEmpty() || std::ranges::any_of(policies, [&](const SplitPolicy &policy) {
               return !unsafeAfterSbOption(repair, policy, snapshot).isEmpty();
           });
}

QList<SplitVolume> savedVolumes(const SplitSide &victim, const RepairRequest &request)
{
    QList<SplitVolume> saved = victim.mustSave.value_or(QList<SplitVolume>());
    saved.removeIf(
        [&](const SplitVolume &candidate) { return request.giveUp.contains(candidate.path()); });
    for (const SplitVolume &volume : victim.volumes.value_or(QList<SplitVolume>())) {
        const bool isRequested = request.save.contains(volume.path())
            || (volume.onlyHere && !request.giveUp.contains(volume.path()));
        if (isRequested && !saved.contains(volume))
            saved << volume;
    }
    return saved;
}

// HA would restart a guest that has crashed or powered off, and after the discard it would run on
// stale data. So such a guest is disabled like one that runs on the victim.
void addDormantGuests(Repair &repair, const ClusterSnapshot &snapshot)
{
    if (!repair.tool || !repair.victim.guests)
        return;
    for (const int id : std::as_const(repair.use.guests)) {
        const std::optional<GuestView> guest = guestWithId(id, snapshot);
        if (!guest || !guest->hosts.isEmpty() || !guest->service
            || guest->service->state == ServiceState::Disabled
            || guest->service->state == ServiceState::Failed)
            continue;
        if (savesDataOf(id, repair)
            && writeOriginOf(id, repair.split, snapshot) != WriteOrigin::KeptSide)
            *repair.victim.guests << SplitGuest{
                .id = id, .name = guest->name, .highlyAvailable = true};
    }
}

// An HA guest that runs on both nodes is disabled on the victim, then enabled on the kept side.
QList<StoppedGuest> guestsToStop(const Repair &repair)
{
    QList<StoppedGuest> stopped;
    for (const SplitGuest &guest : repair.victim.guests.value_or(QList<SplitGuest>())) {
        const bool disabled = guest.highlyAvailable && !guest.managedElsewhere;
        if (guest.twice && !disabled)
            continue;
        stopped << StoppedGuest{guest.id, guest.highlyAvailable,
                                guest.twice ? repair.keptNode() : repair.victimNode()};
    }
    return stopped;
}

// A guest that the repair stops always gets a copy, because the plan announces a restore.
QStringList volumesSavedIfWritten(const Repair &repair)
{
    QStringList paths;
    if (repair.victim.lost != Bytes() || repair.victim.whole)
        return paths;
    const auto isStopped = [&repair](int guest) {
        return firstWith(repair.record->stopped, &StoppedGuest::id, guest) != nullptr;
    };
    for (const SplitVolume &volume : repair.saved) {
        if (!volume.onlyHere && !repair.record->alsoSaved.contains(volume.path())
            && std::ranges::none_of(volume.guests, isStopped))
            paths << volume.path();
    }
    return paths;
}

// Skips the numbers whose file names were already used by a repair of an earlier release.
void chooseRecordNumber(Repair &repair, const RepairRequest &request, const RepairRecords &earlier,
                        const ClusterSnapshot &snapshot)
{
    RepairRecord &record = *repair.record;
    record.number = nextRecordNumber(repair.resource(), repairRecordsOf(snapshot) + earlier);
    while (std::ranges::any_of(repair.saved, [&](const SplitVolume &volume) {
        return request.past.files.contains(copyFileOf(record, volume.path()));
    }))
        ++record.number;
}

Repair newRepair(const RepairRequest &request, const SplitBrain &brain,
                 const RepairRecords &earlier, const ClusterSnapshot &snapshot)
{
    Repair repair = makeBaseRepair(request.victim, request.resource, snapshot);
    repair.use = brain.use;
    for (const SplitSide &side : brain.sides)
        (side.node == request.victim ? repair.victim : repair.kept) = side;
    repair.split
        = {.discarded = repair.victimNode(), .kept = repair.keptNode(), .since = brain.apart.since};
    repair.saved = savedVolumes(repair.victim, request);
    addDormantGuests(repair, snapshot);
    *repair.record = {.resource = request.resource,
                      .discarded = repair.victimNode(),
                      .kept = repair.keptNode(),
                      .splitAt = brain.apart.since,
                      .folder = request.folder,
                      .alsoSaved = request.save,
                      .givenUp = request.giveUp,
                      .wholeDisks = repair.victim.whole,
                      .stopped = guestsToStop(repair)};
    if (repair.victimIsPrimary())
        repair.record->demoted << repair.victimNode();
    chooseRecordNumber(repair, request, earlier, snapshot);
    inheritEarlierRecords(repair, earlier);
    repair.savedIfWritten = volumesSavedIfWritten(repair);
    choosePromotions(repair, snapshot);
    chooseRestarts(repair, snapshot);
    repair.invalidates = needsInvalidation(repair, snapshot);
    return repair;
}

// LVM cannot read a Secondary. Promoting the kept side cannot make DRBD's policy discard it.
bool needsPromotionToListVolumes(const Repair &repair)
{
    return !repair.victim.whole && !repair.kept.whole && !repair.victimIsPrimary()
        && repair.pair.peer.role() == Role::Secondary;
}

ActionPlan planPromotionToListVolumes(const Repair &repair, const ClusterSnapshot &snapshot)
{
    const QList<Argument> args{repair.resource().text(), repair.keptNode().text()};
    ActionPlan plan = emptyPlan(
        repair, Message::tr("Make %1 Primary on %2 to list its volumes", args), snapshot);
    note(plan, "splitbrain.reading",
         Message::tr("%1 is Secondary on both nodes, so LVM cannot list the volumes. Nothing is "
                     "discarded yet. Plan the repair again afterwards.",
                     args.first(1)));
    if (repair.pair.local.connection() != DrbdConnection::StandAlone)
        plan.steps.push_back(disconnectStep(repair.pair.local, repair.resource()));
    plan.steps.push_back(promoteStep(repair.pair.peer, repair.resource()));
    plan.steps.push_back(scanStep(repair.keptNode()));
    declareSafeState(plan.steps, nothingOverwrittenState());
    return plan;
}

void addDiscard(ActionPlan &plan, const Repair &repair, std::vector<Step> preparation,
                const ClusterSnapshot &snapshot)
{
    if (std::optional<Step> link = testLinkStep(repair, snapshot))
        plan.steps.push_back(*link);
    declareSafeState(plan.steps, nothingOverwrittenState());
    const QList<Argument> victim{repair.victimNode().text()};
    closeStage(plan.steps, Message::tr("Prepare %1", victim));
    append(plan.steps, std::move(preparation));
    append(plan.steps, discardSteps(repair));
    closeStage(plan.steps, Message::tr("Discard the changes of %1", victim));
    append(plan.steps, closingSteps(repair, RepairStage::Discarding));
    declareSafeState(plan.steps, repairFinishedState(*repair.record));
    // The user types the name of the discarded node, beside the list of what is saved and lost.
    for (Step &step : plan.steps)
        step.info.acceptedLosses = {{repair.resource().text(), repair.victimNode()}};
}

ActionPlan planNewRepair(const RepairRequest &request, const SplitBrain &brain,
                         const RepairRecords &earlier, const ClusterSnapshot &snapshot)
{
    const Repair repair = newRepair(request, brain, earlier, snapshot);
    ActionPlan plan = emptyPlan(
        repair,
        Message::tr("Repair %1: keep %2, discard %3",
                    {request.resource.text(), repair.keptNode().text(), request.victim.text()}),
        snapshot);
    plan.confirmation = {ConfirmationKind::TypeName, request.victim.text(), true};
    if (brain.apart.kind != DisconnectCause::SplitBrain)
        block(plan, "splitbrain.kind",
              Message::tr("There is no evidence of a split brain: %1",
                          {MessageList{brain.apart.reason}}),
              "", brain.apart.evidence);
    checkSides(plan, repair);
    checkDisconnected(plan, repair);
    if (plan.blocked())
        return plan;
    if (needsPromotionToListVolumes(repair))
        return planPromotionToListVolumes(repair, snapshot);
    checkHandshake(plan, repair, brain.apart, snapshot);
    reportSavePlan(plan, repair, brain, snapshot);
    describeRestarts(plan, repair);
    describeCost(plan, repair, snapshot);
    if (repair.tool || !repair.victimIsPrimary())
        addDiscard(plan, repair, saveSteps(repair), snapshot);
    return plan;
}

bool victimHasNewGeneration(const RepairRecord &record, const ClusterSnapshot &snapshot)
{
    const DrbdGenerations *known = freshFact(snapshot, record.discarded, &Machine::drbdGenerations);
    const DrbdGeneration *now
        = known ? firstWith(known->list, &DrbdGeneration::resource, record.resource) : nullptr;
    return now && !record.generations.contains(withoutRoleBit(now->uuids.front()));
}

// The victim has been unwritable since its copies were made, so they need not be made again. The
// steps check DRBD's UUIDs once more.
bool canResumeDiscard(const RepairRecord &record, const SplitBrain &brain,
                      const ClusterSnapshot &snapshot)
{
    const DrbdPair pair = pairOf(snapshot, record.discarded, record.resource);
    if (record.stage == RepairStage::Discarding && pair.local.disk() == DiskState::Inconsistent)
        return pair.local.role() == Role::Secondary;
    if (pair.local.disk() != DiskState::Outdated || brain.apart.kind != DisconnectCause::SplitBrain)
        return false;
    if (victimHasNewGeneration(record, snapshot))
        return false;
    return record.stage == RepairStage::Discarding
        || (record.stage == RepairStage::Saved && kibWrittenTo(pair.volumes) == record.writtenKiB);
}

// `apart` is set if the sides are still disconnected, in which case the discard comes first.
ActionPlan planResumption(RepairRecords unfinished, const std::optional<SplitBrain> &apart,
                          const ClusterSnapshot &snapshot)
{
    const RepairRecord record = unfinished.takeLast();
    Repair repair = makeBaseRepair(record.discarded, record.resource, snapshot);
    *repair.record = record;
    inheritEarlierRecords(repair, unfinished);
    choosePromotions(repair, snapshot);
    chooseRestarts(repair, snapshot);
    ActionPlan plan = emptyPlan(
        repair, Message::tr("Finish the repair of %1", {record.resource.text()}), snapshot);
    checkSides(plan, repair);
    if (plan.blocked())
        return plan;
    describeRestarts(plan, repair);
    if (apart) {
        repair.invalidates = needsInvalidation(repair, snapshot);
        plan.confirmation = {ConfirmationKind::TypeName, record.discarded.text(), true};
        checkDisconnected(plan, repair);
        checkHandshake(plan, repair, apart->apart, snapshot);
        std::vector<Step> preparation;
        if (repair.pair.local.connection() != DrbdConnection::StandAlone)
            preparation.push_back(disconnectStep(repair.pair.local, record.resource));
        addDiscard(plan, repair, std::move(preparation), snapshot);
        return plan;
    }
    if (record.stage < RepairStage::Discarding)
        warn(plan, "splitbrain.outside",
             Message::tr("%1 was reconnected outside this repair, so Binôme cannot verify which "
                         "copy was kept.",
                         {record.resource.text()}));
    repair.isDiscardDone = victimHasNewGeneration(record, snapshot);
    if (record.revision == 0)
        plan.steps.push_back(recordStep(
            Message::tr("Record the repair on both nodes"), repair.nodes(), {repair.record},
            [repair](Shell &shell) { return measureLegacyCopies(shell, *repair.record); }));
    append(plan.steps, closingSteps(repair, record.stage));
    declareSafeState(plan.steps, repairFinishedState(*repair.record));
    return plan;
}
} // namespace

ActionPlan planRepair(const RepairRequest &request, const ClusterSnapshot &snapshot)
{
    const QString resource = request.resource.text();
    const std::optional<SplitBrain> brain = splitBrainOf(snapshot, request.resource);
    const RepairRecords unfinished = unfinishedRecordsFor(request, snapshot);
    // A new record could take the number of an unreadable one, and replace it.
    const Problems notices = repairNotices(snapshot);
    if (const Problem *unreadable
        = firstWith(notices, &Problem::kind, ProblemKind::RepairUnreadable))
        return blockedPlan(
            request, "splitbrain.records",
            Message::tr("The repair records on %1 cannot be read: %2. Check the files in %3.",
                        {unreadable->node.text(), MessageList{unreadable->consequence},
                         QString::fromLatin1(repairRecordFolder)}),
            snapshot);
    if (!brain && unfinished.isEmpty())
        return blockedPlan(request, "splitbrain.unknown", nothingToRepairText(resource, snapshot),
                           snapshot);
    if (!brain)
        return planResumption(unfinished, std::nullopt, snapshot);
    const RepairRecord latest = unfinished.isEmpty() ? RepairRecord() : unfinished.last();
    const bool sameVictim = request.victim.isEmpty() || request.victim == latest.discarded;
    if (!unfinished.isEmpty() && sameVictim && canResumeDiscard(latest, *brain, snapshot))
        return planResumption(unfinished, brain, snapshot);
    if (!request.victim.isEmpty())
        return planNewRepair(request, *brain, unfinished, snapshot);
    if (brain->apart.kind != DisconnectCause::SplitBrain)
        return blockedPlan(request, "splitbrain.kind",
                           Message::tr("%1 is disconnected. Reconnect it first.", {resource}),
                           snapshot);
    if (unfinished.isEmpty() || latest.stage > RepairStage::Saved)
        return blockedPlan(
            request, "splitbrain.choice",
            Message::tr(
                "%1 has a new split brain. Choose the node whose changes will be discarded.",
                {resource}),
            snapshot);
    return planNewRepair({.resource = request.resource,
                          .victim = latest.discarded,
                          .folder = request.folder.isEmpty() ? latest.folder : request.folder,
                          .save = latest.alsoSaved + request.save,
                          .giveUp = latest.givenUp + request.giveUp,
                          .past = request.past},
                         *brain, unfinished, snapshot);
}
} // namespace Core
