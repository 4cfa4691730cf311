// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/dismissplans.h"

#include "core/action/steps/expectations.h"
#include "core/model/health/autodiscard.h"
#include "core/model/health/divergence.h"
#include "core/model/health/repairnotices.h"

#include <algorithm>

namespace Core
{
namespace
{
Expected<void> keepRecordsUnchanged(Shell &)
{
    return {};
}

void describeDrop(ActionPlan &plan, const SavedVersion &version, const CopyRequest &request,
                  const ClusterSnapshot &snapshot)
{
    addOwnerFinding(plan, Severity::Warning, "drop.loss", version.owner,
                    Message::tr("%1: the data saved from %2 on %3 will be discarded, and the "
                                "current version (%4) will be kept",
                                {MessageList{labelOf(version.owner)}, version.node.text(),
                                 formatLocalDateTime(version.savedAt()),
                                 MessageList{currentDataAgeText(version, snapshot)}}));
    QStringList files;
    for (const CopyPart &part : version.parts + version.olderParts) {
        for (const SavedVolume &volume : part.copy.volumes)
            files << volume.file;
    }
    files.removeAll(QString());
    note(plan, "drop.files",
         Message::tr("The files are kept on %1 until you delete them: %2",
                     {version.node.text(), files.join(QStringLiteral(", "))}));
    if (version.state == CopyState::PartlyRestored)
        addOwnerFinding(plan, request.force ? Severity::Warning : Severity::Blocker, "drop.mixture",
                        version.owner,
                        Message::tr("The disks contain data from two versions. Restore the copy "
                                    "again, unless you have repaired them manually."));
}

// Restarting the guest would choose a side of the split brain before the user has decided.
bool hasSplitBrain(int guest, const ClusterSnapshot &snapshot)
{
    const QList<ResourceName> resources = resourcesOfGuest(guest, snapshot);
    return std::ranges::any_of(disconnectedResources(snapshot), [&resources](const Apart &apart) {
        return resources.contains(apart.resource);
    });
}
} // namespace

ActionPlan planDrop(const CopyRequest &request, const ClusterSnapshot &snapshot)
{
    CopyDecision decision = makeCopyDecision(request, snapshot);
    ActionPlan plan = beginDecisionPlan(
        VerbKind::DropCopy, decision,
        request.owner.guest > 0
            ? Message::tr("Drop the saved copy of guest %1", {request.owner.text()})
            : Message::tr("Drop the saved copy of %1", {request.owner.text()}),
        snapshot);
    if (plan.blocked())
        return plan;
    plan.confirmation = {ConfirmationKind::TypeName, request.owner.text(), true};
    for (const SavedVersion &version : std::as_const(decision.versions))
        describeDrop(plan, version, request, snapshot);
    if (!hasSplitBrain(request.owner.guest, snapshot))
        chooseRestart(plan, decision, {}, snapshot);
    plan.steps = concludingSteps(decision, Message::tr("Mark the saved copy as dropped"),
                                 keepRecordsUnchanged);
    plan.steps.front().info.pointOfNoReturn = true;
    return plan;
}

ActionPlan planAcknowledgeLoss(const ResourceName &resource, const ClusterSnapshot &snapshot)
{
    ActionPlan plan
        = planFor({.kind = VerbKind::AcknowledgeLoss, .resource = resource}, snapshot,
                  Message::tr("Acknowledge the data warnings for %1", {resource.text()}));
    for (const NodeName &node : nodesOf(snapshot)) {
        if (isMachineReachable(machineOf(snapshot, node)))
            plan.touches << node;
    }
    const RepairRecords known = repairRecordsOf(snapshot);
    QList<SharedRecord> records;
    for (RepairRecord record : known) {
        if (record.resource == resource && std::exchange(record.keptChanged, false))
            records << std::make_shared<RepairRecord>(record);
    }
    RepairRecord accepted{.resource = resource,
                          .number = nextRecordNumber(resource, known),
                          .stage = RepairStage::Finished};
    for (const AutoDiscard &discard : autoDiscards(snapshot)) {
        if (discard.resource == resource)
            accepted.generations << discard.generation;
    }
    if (!accepted.generations.isEmpty())
        records << std::make_shared<RepairRecord>(accepted);
    if (records.isEmpty() || plan.touches.isEmpty()) {
        block(plan, "acknowledge.none",
              Message::tr("%1 has no warning to acknowledge", {resource.text()}));
        return plan;
    }
    for (const Problem &notice : repairNotices(snapshot)) {
        if (notice.resource == resource && needsAcknowledgement(notice))
            warn(plan, "acknowledge.loss", notice.title, "", notice.evidence);
        else if (notice.kind
                 == ProblemKind::RepairUnreadable) // the new record could replace one of them
            block(plan, "splitbrain.records", notice.title);
    }
    plan.steps.push_back(recordStep(Message::tr("Record the acknowledgement"), plan.touches,
                                    records, keepRecordsUnchanged));
    return plan;
}
} // namespace Core
