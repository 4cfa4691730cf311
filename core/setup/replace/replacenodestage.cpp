// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/replacenodestage.h"

#include "core/action/node/restoreplan.h"
#include "core/model/facts/nodehold.h"
#include "core/plan/jobstages.h"
#include "core/setup/debian/storagesteps.h"
#include "core/setup/drbdsteps.h"
#include "core/setup/fencingstage.h"
#include "core/setup/fencingsteps.h"
#include "core/setup/networkstage.h"
#include "core/setup/repair/diskreplacement.h"
#include "core/setup/repair/replacediskstage.h"
#include "core/setup/repair/resyncsteps.h"
#include "core/setup/replace/newhostkey.h"
#include "core/setup/replace/replacesteps.h"
#include "core/setup/serversstage.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The fence test comes before the copy: a node in standby without DRBD can be reset without
// suspending the survivor's writes.
enum class ReplacementPhase : quint8 { Join, TestFencing, Copy, Admit };

bool areAllVolumesInSync(const NewNode &node)
{
    const QList<SurveyedVolume> own = surveyedVolumes(node.survey());
    const QList<SurveyedVolume> source = surveyedVolumes(node.source());
    return own.size() == source.size()
        && std::ranges::all_of(own + source, &SurveyedVolume::isInSync);
}

ReplacementPhase phaseOf(const NewNode &node)
{
    const SetupState &state = node.state;
    if (!state.isPairUp() || holdOf(node.name, node.status()) != NodeHold::NewSystem)
        return ReplacementPhase::Join;
    if (!hasPassedFenceTest(state, state.spec.node(node.name)))
        return ReplacementPhase::TestFencing;
    return node.isInStandby() || !areAllVolumesInSync(node) ? ReplacementPhase::Copy
                                                            : ReplacementPhase::Admit;
}

// The disk replacement refuses a node in standby, which this stage ends once the copy has begun.
SetupState withoutStandby(const NewNode &node)
{
    SetupState state = node.state;
    if (std::optional<PacemakerStatus> &status = state.surveys[node.name].crmMon) {
        for (PacemakerNode &member : status->nodes)
            member.standby = false;
    }
    return state;
}

bool needsNewVolumes(const NewNode &node)
{
    StageReport ignored;
    return !diskReplacementOf(node.state, ignored).volumes.isEmpty();
}

void addFindingsOf(const Stage &stage, const SetupState &state, StageReport &report)
{
    report.findings << stage.check(state).findings;
}

StageReport checkNodeReplacement(const SetupState &state)
{
    const NewNode node = newNodeOf(state);
    if (node.name.isEmpty() || state.spec.isTraining())
        return {.state = StageState::Skipped, .summary = Message::tr("No node to replace")};
    if (!state.surveys.contains(node.name))
        return absentNodeReport(node);
    const QList<Argument> name{node.name.text()};
    StageReport report;
    checkReplacementIsSafe(node, report);
    switch (phaseOf(node)) {
    case ReplacementPhase::Join:
        addFindingsOf(serversStage(), state, report);
        addFindingsOf(networkStage(), state, report);
        report.findings.removeIf([](const Finding &found) { return found.id == u"setup.system"; });
        report.needsPasswords
            = isSetupFenceDevice(state, node.name) && !node.survey().has("peer-bmc-guid");
        return report.withConclusion(StageState::Ready, Message::tr("%1 has not joined", name));
    case ReplacementPhase::TestFencing:
        return report.withConclusion(StageState::Ready,
                                     Message::tr("Fencing of %1 not tested", name));
    case ReplacementPhase::Copy:
        if (const auto fault = lvmConfFault(node.name, node.survey(), "unfiltered-lvm-conf");
            fault && node.source().has("hides-drbd") && !node.survey().has("hides-drbd"))
            report.block("setup.storage.lvm", *fault);
        if (needsNewVolumes(node))
            addFindingsOf(replaceDiskStage(), withoutStandby(node), report);
        return report.withConclusion(
            StageState::Ready,
            remainingVolumesText(state).value_or(Message::tr("%1 has no copy of the data", name)));
    case ReplacementPhase::Admit:
        break;
    }
    if (!node.survey().has("needs-listed") || !node.source().has("needs-listed"))
        report.block("setup.replace.needs", Message::tr("Not checked"));
    for (const QString &need : node.missingNeeds())
        report.block("setup.replace.needs",
                     Message::tr("%1 stays held until it has what the resources use on %2: %3",
                                 {node.name.text(), node.survivor.text(), need}));
    return report.withConclusion(StageState::Ready, Message::tr("%1 is held", name));
}

void planNewNodeJoin(const NewNode &node, const StageRequest &request, ActionPlan &plan)
{
    const QString &name = node.name.text();
    plan.title = Message::tr("Prepare %1 and join it to the cluster", {name});
    confirmOldSystemIsGone(node, plan);
    if (checkNodeReplacement(node.state).needsPasswords
        && request.passwords.value(node.survivor).view().isEmpty())
        block(plan, "setup.bmc.password",
              Message::tr("The BMC password of %1 is required.", {node.survivor.text()}));
    plan.steps = prepareAndJoinSteps(node, request);
}

void planNewNodeFenceTest(const NewNode &node, ActionPlan &plan)
{
    plan.title = Message::tr("Test fencing of %1", {node.name.text()});
    prepareFenceTest(node.state, node.name, plan);
    plan.steps = fenceTestSteps(node.state, node.name);
    // The first step reads the passwords that setup stores for its own devices.
    if (!isSetupFenceDevice(node.state, node.name))
        plan.steps.erase(plan.steps.begin());
}

void planCopyToNewNode(const NewNode &node, const ClusterSnapshot &snapshot, ActionPlan &plan)
{
    SetupState state = withoutStandby(node);
    std::vector<Step> steps;
    if (node.source().has("hides-drbd") && node.survey().has("unfiltered-lvm-conf")) {
        const QByteArray conf = node.survey().decoded("unfiltered-lvm-conf");
        steps.push_back(hideGuestVolumesStep(node.name, conf));
        state.surveys[node.name].facts[u"current-lvm-conf"_s]
            = QStringList{QString::fromLatin1(withGuestVolumesHidden(conf).toBase64())};
    }
    const QStringList postponed = postponeLosses(state, snapshot, plan);
    if (needsNewVolumes(node))
        append(steps, newVolumeSteps(state, postponed, plan));
    plan.title = Message::tr("Copy the data to %1", {node.name.text()});
    plan.changes.dataUnpredicted = true;
    plan.steps = steps;
    plan.steps.push_back(endStandbyUnderHoldStep(node));
    for (const SurveyedVolume &volume : surveyedVolumes(node.source())) {
        if (!postponed.contains(volume.resource()))
            plan.steps.push_back(awaitBothUpToDateStep(node.name, node.survivor, volume.target));
    }
}

void planNewNodeAdmission(const NewNode &node, const ClusterSnapshot &snapshot, ActionPlan &plan)
{
    plan.title = Message::tr("Allow guests on %1", {node.name.text()});
    plan.changes.nodes.insert(node.name, NodeChange::ServesAgain);
    if (guestsPromisedTo(node.name, snapshot).isEmpty())
        plan.finishesJobs << JobIntent{JobKind::Restore}.jobId();
    note(plan, "setup.replace.after",
         Message::tr("The new machine inherits no test. Afterwards, run a drill on %1.",
                     {node.survivor.text()}));
    plan.steps = {relaxHoldStep(node), finishRestorationStep(node.name)};
}

void planNodeReplacement(const StageRequest &request, ActionPlan &plan)
{
    const NewNode node = newNodeOf(request.state);
    const ReplacementPhase phase = phaseOf(node);
    switch (phase) {
    case ReplacementPhase::Join:
        planNewNodeJoin(node, request, plan);
        break;
    case ReplacementPhase::TestFencing:
        planNewNodeFenceTest(node, plan);
        break;
    case ReplacementPhase::Copy:
        planCopyToNewNode(node, request.snapshot, plan);
        break;
    case ReplacementPhase::Admit:
        planNewNodeAdmission(node, request.snapshot, plan);
        break;
    }
    const QList<Argument> name{node.name.text()};
    const QList<Message> phases{Message::tr("Prepare and join %1", name),
                                Message::tr("Test fencing of %1", name), dataCopyStage(node.name),
                                Message::tr("Allow guests on %1", name)};
    closeStage(plan.steps, phases.at(int(phase)));
    plan.laterStages = phases.mid(int(phase) + 1);
}
} // namespace

Stage replaceNodeStage()
{
    return {.id = "replace-node",
            .title = Message::tr("Node replacement"),
            .purpose = Message::tr("Rebuilds a reinstalled node from the other one. Guests keep "
                                   "running, and none starts there until it is proved."),
            .check = checkNodeReplacement,
            .plan = planNodeReplacement,
            .undo = nullptr,
            .allSteps = [](const SetupSpec &) { return std::vector<Step>(); },
            .settings = {newHostKeySetting(), newDiskSetting()},
            .isRepair = true,
            .checksAbsentNode = true};
}
} // namespace Core
