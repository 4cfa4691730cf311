// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/repair/replacediskstage.h"

#include "core/action/steps/steps.h"
#include "core/model/health/writeloss.h"
#include "core/plan/jobstages.h"
#include "core/setup/repair/backingsteps.h"
#include "core/setup/repair/resyncsteps.h"

#include <algorithm>

namespace Core
{
namespace
{
std::vector<Step> runningResyncSteps(const SetupState &state)
{
    std::vector<Step> steps;
    for (const NodeName &node : state.spec.nodeNames()) {
        for (const SurveyedVolume &volume : surveyedVolumes(state.of(node))) {
            if (volume.isSyncTarget())
                steps.push_back(
                    awaitBothUpToDateStep(node, state.spec.peerOf(node).name, volume.target));
        }
    }
    return steps;
}

StageReport checkWithoutFailedDisk(const SetupState &state)
{
    const QList<SurveyedVolume> first = surveyedVolumes(state.of(state.spec.nodes[0].name));
    const QList<SurveyedVolume> second = surveyedVolumes(state.of(state.spec.nodes[1].name));
    StageReport report;
    if (first.isEmpty() && second.isEmpty())
        return report.withConclusion(StageState::Skipped, Message::tr("No DRBD resources"));
    if (!runningResyncSteps(state).empty())
        return report.withConclusion(StageState::Ready, Message::tr("Resync in progress"));
    if (first.size() == second.size()
        && std::ranges::all_of(first + second, &SurveyedVolume::isInSync))
        return report.withConclusion(StageState::Done, Message::tr("UpToDate on both nodes"));
    report.note("replace.attached",
                Message::tr("No disk is detached or missing, but DRBD is not in sync. See the "
                            "Replication page. To replace a disk that is still attached, detach "
                            "it first."));
    return report.withConclusion(StageState::Waiting, Message::tr("No failed disk found"));
}

StageReport checkDiskReplacement(const SetupState &state)
{
    StageReport report;
    const DiskReplacement replacement = diskReplacementOf(state, report);
    if (replacement.volumes.isEmpty())
        return checkWithoutFailedDisk(state);
    if (replacement.initializesDisk && replacement.chosenDisk.isEmpty())
        listDisks(state, report);
    report = report.withConclusion(StageState::Ready, {});
    report.summary = remainingVolumesText(state).value_or(
        Message::tr("Failed disk on %1", {replacement.node.text()}));
    return report;
}

// A resumed replacement requires the same text as the first run.
void setReplacementConfirmation(const DiskReplacement &replacement, ActionPlan &plan)
{
    plan.confirmation = {ConfirmationKind::TypeName, replacement.node.text(), false};
    if (!replacement.chosenDisk.isEmpty())
        plan.confirmation.expected = warnOfOverwrite(replacement.node, replacement.chosenDisk,
                                                     replacement.newDisk.disk, plan);
}

void planDiskReplacement(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    StageReport checked;
    const QStringList postponed = postponeLosses(state, request.snapshot, plan);
    const DiskReplacement replacement = diskReplacementOf(state, checked, postponed);
    plan.changes.dataUnpredicted = true;
    if (replacement.volumes.isEmpty()) {
        plan.title = Message::tr("Wait for the resync to finish");
        plan.steps = runningResyncSteps(state);
        closeStage(plan.steps, plan.title);
        return;
    }
    plan.title = Message::tr("Replace the failed disk of %1", {replacement.node.text()});
    plan.steps = newVolumeSteps(state, postponed, plan);
    closeStage(plan.steps, Message::tr("Prepare the new disk"));
    append(plan.steps, runningResyncSteps(state));
    for (const VolumeReplacement &volume : replacement.volumes)
        plan.steps.push_back(
            awaitBothUpToDateStep(replacement.node, replacement.peer, volume.failed.target));
    closeStage(plan.steps, Message::tr("Copy the data to %1", {replacement.node.text()}));
}
} // namespace

std::optional<Message> remainingVolumesText(const SetupState &state)
{
    StageReport checked;
    const DiskReplacement replacement = diskReplacementOf(state, checked);
    if (replacement.volumes.isEmpty()
        || replacement.volumes.size() == surveyedVolumes(state.of(replacement.node)).size())
        return std::nullopt;
    const auto nameOfVolume = [](const VolumeReplacement &volume) { return volume.failed.target; };
    return Message::tr("%1 has no disk for %2",
                       {replacement.node.text(), listOf(replacement.volumes, nameOfVolume)});
}

QStringList postponeLosses(const SetupState &state, const ClusterSnapshot &snapshot,
                           ActionPlan &plan)
{
    StageReport checked;
    const DiskReplacement replacement = diskReplacementOf(state, checked);
    // A disk is partitioned only once.
    if (replacement.layout == BackingKind::Partition)
        return {};
    const QList<VolumeCopies> copies = copiesOf(snapshot);
    QMap<QString, WriteLoss> losses;
    bool repairsOthers = false;
    for (const VolumeReplacement &volume : replacement.volumes) {
        const QString resource = volume.failed.resource();
        const QList<WriteLoss> lost = lossesOf(
            CopyEffects::erases(replacement.node, {.volumes = {resource}}), copies, snapshot);
        if (lost.isEmpty())
            repairsOthers = true;
        else
            losses.insert(resource, lost.first());
    }
    if (!repairsOthers)
        return {};
    // The stage's notes describe the copy of every volume.
    plan.findings.removeIf([&losses](const Finding &finding) {
        return finding.severity == Severity::Note
            && std::ranges::any_of(finding.text.args, [&losses](const Argument &argument) {
                   const QString *name = std::get_if<QString>(&argument);
                   return name && losses.contains(name->section(u'/', 0, 0));
               });
    });
    for (const auto &[resource, loss] : losses.asKeyValueRange())
        warn(plan, "replace.postponed",
             Message::tr("%1 is left for a separate plan, because it would lose %2.",
                         {resource, MessageList{lostWritesText(loss)}}));
    return losses.keys();
}

std::vector<Step> newVolumeSteps(const SetupState &state, const QStringList &postponed,
                                 ActionPlan &plan)
{
    StageReport checked;
    const DiskReplacement replacement = diskReplacementOf(state, checked, postponed);
    setReplacementConfirmation(replacement, plan);
    std::vector<Step> steps;
    for (const Step &step : backingSteps(state, replacement, plan))
        steps.push_back(withGoodReplicaCheck(replacement.peer, replacement.volumes, step));
    append(steps, attachSteps(replacement));
    return steps;
}

Stage replaceDiskStage()
{
    return {.id = "replace-disk",
            .title = Message::tr("Disk replacement"),
            .purpose = Message::tr("Rebuilds the DRBD volumes of a failed disk on a new disk, from "
                                   "the copy on the other node. Guests keep running."),
            .check = checkDiskReplacement,
            .plan = planDiskReplacement,
            .undo = nullptr,
            .allSteps = [](const SetupSpec &) { return std::vector<Step>(); },
            .settings = {newDiskSetting()},
            .isRepair = true};
}
} // namespace Core
