// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/copydecision.h"

#include "core/action/splitbrain/safestates.h"
#include "core/action/steps/expectations.h"
#include "core/model/facts/firstof.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
bool isDecided(const CopyDecision &decision, const RepairRecord &record)
{
    return firstWith(decision.versions, &SavedVersion::node, record.discarded) != nullptr;
}

bool listsStoppedGuest(const RepairRecord &record, int guest)
{
    return firstWith(record.stopped, &StoppedGuest::id, guest) != nullptr;
}

// An unfinished repair restarts the guest itself.
bool isReadyToRestart(const CopyDecision &decision, const ClusterSnapshot &snapshot)
{
    const bool otherCopy
        = std::ranges::any_of(savedVersions(snapshot), [&](const SavedVersion &version) {
              return version.owner == decision.owner && version.blocksStart()
                  && !decision.versions.contains(version);
          });
    return !otherCopy && std::ranges::all_of(decision.records, [](const SharedRecord &record) {
        return record->stage == RepairStage::Finished;
    });
}

void forgetGuest(RepairRecord &record, int guest)
{
    record.stopped.removeIf(
        [guest](const StoppedGuest &stoppedGuest) { return stoppedGuest.id == guest; });
}

// The repair counts as unfinished until the guest is restarted, so that an interruption is
// reported.
void removeVersions(const CopyDecision &decision)
{
    for (const SharedRecord &record : decision.records) {
        if (isDecided(decision, *record) && !decision.staysListed)
            record->copies.removeIf(
                [&decision](const SavedCopy &copy) { return copy.owner == decision.owner; });
        if (decision.restart && listsStoppedGuest(*record, decision.owner.guest))
            record->stage = RepairStage::Verified;
    }
    const bool stillWaits = std::ranges::any_of(decision.records, [&](const SharedRecord &record) {
        return record->stage != RepairStage::Finished
            || firstWith(record->copies, &SavedCopy::owner, decision.owner);
    });
    if (stillWaits)
        return;
    for (const SharedRecord &record : decision.records)
        forgetGuest(*record, decision.owner.guest);
}
} // namespace

CopyDecision makeCopyDecision(const CopyRequest &request, const ClusterSnapshot &snapshot)
{
    CopyDecision decision{.owner = request.owner, .tool = kindOf(snapshot).haTool()};
    for (const SavedVersion &version : savedVersions(snapshot)) {
        if (version.owner == request.owner
            && (request.from.isEmpty() || request.from == version.node))
            decision.versions << version;
    }
    for (const NodeName &node : nodesOf(snapshot)) {
        if (isMachineReachable(machineOf(snapshot, node)))
            decision.nodes << node;
    }
    for (const RepairRecord &record : repairRecordsOf(snapshot)) {
        if (firstWith(record.copies, &SavedCopy::owner, request.owner)
            || listsStoppedGuest(record, request.owner.guest))
            decision.records << std::make_shared<RepairRecord>(record);
    }
    return decision;
}

ActionPlan beginDecisionPlan(VerbKind kind, const CopyDecision &decision, Message title,
                             const ClusterSnapshot &snapshot)
{
    Verb verb{.kind = kind, .vmid = decision.owner.guest};
    if (!decision.versions.isEmpty()) {
        verb.node = decision.versions.first().node;
        verb.resource = decision.versions.first().parts.first().record.resource;
    }
    ActionPlan plan = planFor(verb, snapshot, std::move(title));
    plan.touches = decision.nodes;
    if (reportsOfFact(snapshot, &Machine::repairRecords).empty())
        block(plan, "restore.unreachable",
              Message::tr("The repair records could not be read from any node"));
    else if (decision.versions.isEmpty())
        block(plan, "restore.none",
              Message::tr("No saved copy of %1 is recorded", {decision.owner.text()}));
    return plan;
}

void chooseRestart(ActionPlan &plan, CopyDecision &decision, const PlannedRoles &roles,
                   const ClusterSnapshot &snapshot)
{
    const StoppedGuest *stopped = nullptr;
    for (const SharedRecord &record : std::as_const(decision.records)) {
        if (const auto *entry = firstWith(record->stopped, &StoppedGuest::id, decision.owner.guest))
            stopped = entry;
    }
    if (!stopped || !decision.tool || isRunningAnywhere(stopped->id, snapshot)
        || !needsRestart(*stopped, snapshot) || !isReadyToRestart(decision, snapshot))
        return;
    decision.restart = withRestartNode(*stopped, roles, snapshot);
    if (!decision.restart)
        return warnNotRestarted(plan, *stopped);
    const NodeName on = decision.restart->on;
    plan.changes.guests.insert(
        stopped->id, {.kind = GuestChangeKind::Starts, .name = decision.owner.text(), .to = on});
    note(plan, "restore.restart",
         Message::tr("Guest %1 will then be started on %2", {decision.owner.text(), on.text()}));
}

void changeCopies(const CopyDecision &decision, const std::function<void(SavedCopy &)> &change)
{
    for (const SharedRecord &record : decision.records) {
        for (SavedCopy &copy : record->copies) {
            if (copy.owner == decision.owner && isDecided(decision, *record))
                change(copy);
        }
    }
}

std::vector<Step> concludingSteps(const CopyDecision &decision, Message title,
                                  const std::function<Expected<void>(Shell &)> &update)
{
    std::vector<Step> steps{
        recordStep(std::move(title), decision.nodes, decision.records, [=](Shell &shell) {
            return update(shell).map([&decision] { removeVersions(decision); });
        })};
    // The record may have been written to only one node, which determines the command to run next.
    declareSafeState(
        steps,
        {Message::tr(
             "no saved copy or unfinished repair is listed for %1, which may be stopped until then",
             {decision.owner.text()}),
         splitBrainCommandLine({})});
    if (!decision.restart)
        return steps;
    steps.push_back(restartStep(*decision.restart, *decision.tool));
    steps.push_back(recordStep(Message::tr("Record the restart"), decision.nodes, decision.records,
                               [decision](Shell &) {
                                   for (const SharedRecord &record : decision.records) {
                                       forgetGuest(*record, decision.owner.guest);
                                       record->stage = RepairStage::Finished;
                                   }
                                   return Expected<void>();
                               }));
    for (const SharedRecord &record : decision.records) {
        if (listsStoppedGuest(*record, decision.owner.guest))
            declareSafeState(steps, repairFinishedState(*record));
    }
    return steps;
}

void addOwnerFinding(ActionPlan &plan, Severity severity, const char *id, const CopyOwner &owner,
                     Message text)
{
    addFinding(plan,
               {.id = QString::fromLatin1(id),
                .severity = severity,
                .text = std::move(text),
                .guest = owner.guest});
}
} // namespace Core
