// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/fencingstage.h"

#include "core/setup/fencingsteps.h"
#include "core/setup/setupsteps.h"
#include "core/setup/standbyjoin.h"
#include "core/setup/surveyscript.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The state of a fence device is read on the node that uses it.
const MachineSurvey &fencerSurveyOf(const SetupState &state, const NodeName &victim)
{
    return state.of(state.spec.peerOf(victim).name);
}

PacemakerStatus surveyedPacemakerStatus(const SetupState &state)
{
    return state.of(state.spec.nodes[0].name).crmMon.value_or(PacemakerStatus());
}

// Returns true if the fencer could pick another device for the test. A device added after the test
// is harmless.
bool hasOtherDevice(const SetupState &state, const NodeName &victim)
{
    const QStringList devices = fencerSurveyOf(state, victim).values("fences-peer");
    if (isSetupFenceDevice(state, victim))
        return devices.size() > 1 && !hasPassedFenceTest(state, state.spec.node(victim));
    return !devices.isEmpty()
        || !resourcesNamed(fenceDeviceOf(victim), surveyedPacemakerStatus(state)).isEmpty();
}

bool isDeviceCurrent(const SetupState &state, const NodeName &victim)
{
    const MachineSurvey &fencer = fencerSurveyOf(state, victim);
    const QMap<QString, QString> expected = fenceParameters(state.spec, victim);
    const auto isEqual = [&](const QString &name) {
        return fencer.facts.value(u"device-"_s + name).value(0) == expected.value(name);
    };
    return std::ranges::all_of(QStringList{u"ip"_s, u"ipport"_s, u"username"_s, u"cipher"_s},
                               isEqual)
        && fencer.values("fences-peer").contains(fenceDeviceOf(victim));
}

bool canPeerLogInToBmc(const SetupState &state, const NodeName &victim)
{
    return fencerSurveyOf(state, victim).has("peer-bmc-guid");
}

bool isFencingEnabled(const SetupState &state)
{
    return surveyedPacemakerStatus(state).options.fencing.value_or(true);
}

bool areDevicesReady(const SetupState &state)
{
    return isFencingEnabled(state)
        && std::ranges::all_of(state.spec.nodeNames(), [&state](const NodeName &node) {
               return isDeviceCurrent(state, node) && canPeerLogInToBmc(state, node);
           });
}

// The next node that needs a fence test; empty if both are tested.
NodeName nextFenceTestNode(const SetupState &state)
{
    for (const SetupNode &node : {state.spec.nodes[1], state.spec.nodes[0]}) {
        if (!hasPassedFenceTest(state, node))
            return node.name;
    }
    return {};
}

// Devices that setup did not create are never changed, and never used for a test.
StageReport checkExistingDevices(const SetupState &state)
{
    StageReport report;
    for (const NodeName &node : state.spec.nodeNames()) {
        if (!fencerSurveyOf(state, node).has("fences-peer"))
            report.block("setup.fence.none",
                         Message::tr("No device can fence %1. Setup does not change fence devices "
                                     "that it did not create, so add one by hand.",
                                     {node.text()}));
    }
    if (!isFencingEnabled(state))
        report.block("setup.fence.disabled",
                     Message::tr("Fencing is disabled. Set stonith-enabled to true."));
    report.warn("setup.fence.existing",
                Message::tr("Setup did not create or test these fence devices. Test each one with "
                            "the Fence action."));
    return report.withConclusion(StageState::Done, Message::tr("Existing devices, not tested"));
}

// Reports only swapped or duplicate addresses. A local GUID that is currently unreadable is
// ignored, because each fence test starts with the full check.
void checkKnownBmcs(const SetupState &state, StageReport &report)
{
    QMap<NodeName, BmcIdentity> identities;
    for (const NodeName &node : state.spec.nodeNames()) {
        const QString remote = fencerSurveyOf(state, node).value("peer-bmc-guid");
        identities.insert(node, {state.of(node).values("own-guid") << remote, remote});
    }
    if (const Expected<void> owners = checkBmcOwners(state.spec, identities); !owners)
        report.block("setup.bmc.owner", owners.error().what);
}

StageReport unreadDevicesReport(const SetupState &state)
{
    StageReport report{.summary = Message::tr("Not checked")};
    for (const NodeName &node : state.spec.nodeNames()) {
        if (state.of(node).has("fences-peer-unread"))
            report.block("setup.fence.unread",
                         Message::tr("%1 did not list the devices that can fence %2. Check "
                                     "“stonith_admin --list %2” there.",
                                     {node.text(), state.spec.peerOf(node).name.text()}));
    }
    return report;
}

StageReport checkFencing(const SetupState &state)
{
    if (!state.isPairUp())
        return waitingForClusterReport();
    const QList<NodeName> nodes = state.spec.nodeNames();
    StageReport report;
    for (const NodeName &node : nodes) {
        if (std::ranges::count(surveyedPacemakerStatus(state).nodes, node, &PacemakerNode::name)
            == 0)
            report.block(
                "setup.fence.name",
                Message::tr(
                    "Pacemaker has no node named %1. Use Pacemaker's node names in the profile.",
                    {node.text()}));
    }
    if (report.isBlocked())
        return report.withConclusion(StageState::Blocked, {});
    if (const StageReport unread = unreadDevicesReport(state); unread.isBlocked())
        return unread;
    if (hasOtherDevice(state, nodes[0]) || hasOtherDevice(state, nodes[1]))
        return checkExistingDevices(state);
    for (const SetupNode &node : state.spec.nodes) {
        if (node.bmcHost.isEmpty())
            report.block("setup.bmc.missing",
                         Message::tr("Enter the BMC of %1 as user@address.", {node.name.text()}));
        else if (isDeviceCurrent(state, node.name) && !canPeerLogInToBmc(state, node.name))
            report.warn("setup.bmc.login",
                        Message::tr("The BMC of %1 is unreachable or rejected the stored password, "
                                    "so %1 cannot be fenced.",
                                    {node.name.text()}));
        report.needsPasswords = report.needsPasswords || !canPeerLogInToBmc(state, node.name);
    }
    if (!areDevicesReady(state))
        return report.withConclusion(StageState::Ready, Message::tr("Fencing not configured"));
    checkKnownBmcs(state, report);
    if (const NodeName victim = nextFenceTestNode(state); !victim.isEmpty())
        return report.withConclusion(StageState::Ready,
                                     Message::tr("Fencing of %1 not tested", {victim.text()}));
    return report.withConclusion(StageState::Done, Message::tr("IPMI tested on both nodes"));
}

std::vector<Step> deviceSteps(const SetupState &state, const BmcPasswords &passwords)
{
    std::vector<Step> steps;
    const QList<NodeName> nodes = state.spec.nodeNames();
    for (const NodeName &node : nodes) {
        const MachineSurvey &survey = state.of(node);
        if (const QList<Package> missing = missingPackages(survey, fencePackages(survey));
            !missing.isEmpty())
            steps.push_back(installStep(node, missing, survey));
    }
    steps.push_back(verifyBmcsStep(state.spec, passwords));
    for (const NodeName &node : nodes) {
        if (!canPeerLogInToBmc(state, node))
            steps.push_back(storePasswordStep(state.spec, node, passwords.value(node)));
    }
    for (const NodeName &node : nodes) {
        if (!isDeviceCurrent(state, node))
            steps.push_back(createDeviceStep(state, node));
    }
    if (!isFencingEnabled(state))
        steps.push_back(enableFencingStep(nodes[0]));
    return steps;
}

// As soon as fencing is enabled, Pacemaker fences any node on which a stop has failed.
void checkEnablingIsSafe(const PacemakerStatus &status, ActionPlan &plan)
{
    warn(plan, "setup.fence.enables",
         Message::tr("Fencing will be enabled. Pacemaker will then reboot any node that fails."));
    if (!status.failures.isEmpty()
        || std::ranges::count(status.resources, true, &PacemakerResource::blocked) > 0)
        block(plan, "setup.fence.failures",
              Message::tr("The cluster has failed actions, which could trigger fencing at once. "
                          "Clean them up first."));
}

void planDevices(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Configure the fence devices");
    if (!isFencingEnabled(request.state))
        checkEnablingIsSafe(surveyedPacemakerStatus(request.state), plan);
    BmcPasswords needed;
    for (const NodeName &node : request.state.spec.nodeNames()) {
        if (canPeerLogInToBmc(request.state, node))
            continue;
        needed.insert(node, request.passwords.value(node));
        if (needed[node].view().isEmpty())
            block(plan, "setup.bmc.password",
                  Message::tr("The BMC password of %1 is required.", {node.text()}));
    }
    plan.steps = deviceSteps(request.state, needed);
}

QStringList resourcesOn(const PacemakerStatus &status, const NodeName &node)
{
    QStringList ids;
    for (const PacemakerResource &resource : status.resources) {
        if (!isFenceDevice(resource) && (node.isEmpty() || resource.nodes.contains(node)))
            ids << resource.id;
    }
    return ids;
}

bool keepsQuorumAlone(const MachineSurvey &survivor)
{
    if (!survivor.quorum || !survivor.quorum->votes)
        return false;
    qint64 votes = survivor.quorum->votes->total;
    for (const CorosyncNode &node : survivor.quorum->nodes)
        votes -= node.local ? 0 : node.votes.value_or(1);
    return votes >= survivor.quorum->votes->quorum;
}

void planFenceTest(const SetupState &state, const NodeName &victim, ActionPlan &plan)
{
    plan.title = Message::tr("Test fencing of %1", {victim.text()});
    prepareFenceTest(state, victim, plan);
    plan.steps = fenceTestSteps(state, victim);
}

void planFencing(const StageRequest &request, ActionPlan &plan)
{
    if (areDevicesReady(request.state))
        planFenceTest(request.state, nextFenceTestNode(request.state), plan);
    else
        planDevices(request, plan);
}

void undoFencing(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Remove the fence devices");
    if (!request.state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    if (!resourcesOn(surveyedPacemakerStatus(request.state), {}).isEmpty())
        block(plan, "setup.fence.needed",
              Message::tr("Fencing is required while the cluster has resources."));
    for (const NodeName &node : request.state.spec.nodeNames()) {
        if (request.state.of(node).has("fence-level"))
            block(plan, "setup.fence.levels", Message::tr("Remove the fencing levels first."));
        if (isSetupFenceDevice(request.state, node))
            plan.steps.push_back(removeDeviceStep(request.state.spec, node));
    }
}

std::vector<Step> allFencingSteps(const SetupSpec &spec)
{
    std::vector<Step> steps = deviceSteps({spec}, {});
    append(steps, fenceTestSteps({spec}, spec.nodes[1].name));
    append(steps, fenceTestSteps({spec}, spec.nodes[0].name));
    return steps;
}

StageConfirmations fenceTestConfirmations(const SetupState &state)
{
    StageConfirmations untested{.areFenceTests = true};
    for (const SetupNode &node : state.spec.nodes) {
        if (!hasPassedFenceTest(state, node))
            untested.texts << node.name.text();
    }
    return untested;
}
} // namespace

QList<Package> fencePackages(const MachineSurvey &survey)
{
    const bool isSplit = survey.value("system") != u"debian 12";
    return {{isSplit ? "fence-agents-ipmilan" : "fence-agents", "fence_ipmilan"},
            {"ipmitool", "ipmitool"}};
}

// A test by release 1.0 names no machines.
bool hasPassedFenceTest(const SetupState &state, const SetupNode &node)
{
    const MachineSurvey &survey = state.of(node.name);
    return survey.value("fence-test") == fenceTestRecord(node)
        && (!survey.has("fence-test-machines")
            || survey.value("fence-test-machines") == testedMachinesRecord(state));
}

bool isSetupFenceDevice(const SetupState &state, const NodeName &victim)
{
    return fencerSurveyOf(state, victim).value("device-password_script")
        == fencePasswordPath(victim);
}

void prepareFenceTest(const SetupState &state, const NodeName &victim, ActionPlan &plan)
{
    const QString &name = victim.text();
    plan.confirmation = {ConfirmationKind::TypeName, name, false};
    plan.needs = UserRole::Operator; // same role as for any other fence
    plan.changes.nodes.insert(victim, NodeChange::Joins);
    warn(plan, "setup.fence.test",
         Message::tr("%1 will be powered off and on again, without a shutdown.", {name}));
    const QStringList running = resourcesOn(surveyedPacemakerStatus(state), victim);
    const NodeName &peer = state.spec.peerOf(victim).name;
    if (!running.isEmpty() && isSurveyedInStandby(state, peer))
        block(plan, "setup.fence.busy",
              Message::tr(
                  "%1 is running resources, and %2 cannot take them over while it is in standby.",
                  {name, peer.text()}));
    else if (!running.isEmpty())
        block(plan, "setup.fence.busy",
              Message::tr("%1 is running resources: %2. Put it in standby first.",
                          {name, running.join(u", ")}));
    else if (state.of(victim).has("unmanaged-data"))
        block(plan, "setup.fence.busy",
              Message::tr("%1 is running DRBD or a virtual machine. Stop them first.", {name}));
    if (!keepsQuorumAlone(fencerSurveyOf(state, victim)))
        block(plan, "setup.fence.quorum",
              Message::tr("The other node would lose quorum. Restore the vote of the quorum "
                          "server first."));
    if (!state.of(victim).has("boot-id"))
        block(plan, "setup.fence.boot",
              Message::tr("%1 reports no boot ID, so a reboot cannot be verified.", {name}));
}

Stage fencingStage()
{
    return {.id = "fencing",
            .title = Message::tr("Fencing"),
            .purpose = Message::tr("Configures IPMI fencing, then reboots each node as a test. "
                                   "Each reboot has its own confirmation."),
            .check = checkFencing,
            .plan = planFencing,
            .undo = undoFencing,
            .allSteps = allFencingSteps,
            .confirmations = fenceTestConfirmations};
}
} // namespace Core
