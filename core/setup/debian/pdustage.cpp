// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/pdustage.h"

#include "core/setup/debian/firstguest.h"
#include "core/setup/debian/pdusteps.h"
#include "core/setup/fencingstage.h"
#include "core/setup/pdu.h"
#include "core/setup/surveyscript.h"

namespace Core
{
namespace
{
const MachineSurvey &pduFencerSurveyOf(const SetupState &state, const NodeName &victim)
{
    return state.of(state.spec.peerOf(victim).name);
}

QStringList firstLevelFenceDevices(const SetupState &state, const NodeName &victim)
{
    QStringList devices = pduFencerSurveyOf(state, victim).values("fences-peer");
    devices.removeAll(pduDeviceOf(victim));
    return devices;
}

void checkOutlet(const SetupState &state, const SetupNode &node, StageReport &report)
{
    const MachineSurvey &user = pduFencerSurveyOf(state, node.name);
    const QString &name = node.name.text();
    if (node.settings[pduSetting()].isEmpty() || node.settings[pduOutletSetting()].isEmpty())
        return report.block("setup.pdu.missing",
                            Message::tr("Enter the PDU and the outlet of %1.", {name}));
    if (!user.has("pdu-agent"))
        report.block("setup.pdu.agent",
                     Message::tr("%1 is not installed on %2.",
                                 {state.spec.settings[pduAgentSetting()],
                                  state.spec.peerOf(node.name).name.text()}));
    if (user.has("pdu-device") && user.value("pdu-device") != pduTestRecord(state.spec, node.name))
        report.block("setup.pdu.changed",
                     Message::tr("The PDU settings of %1 have changed since its test. Undo this "
                                 "stage, then apply it again.",
                                 {name}));
    if (!user.has("pdu-device")
        && (user.has("fence-level") || firstLevelFenceDevices(state, node.name).size() != 1
            || !surveyedResources(state, pduDeviceOf(node.name)).isEmpty()))
        report.block("setup.pdu.levels",
                     Message::tr("%1 already has fencing levels or several fence devices. Add "
                                 "the PDU by hand.",
                                 {name}));
}

// The next node whose outlet needs a test; empty if both are tested.
NodeName nextOutletTestNode(const SetupState &state)
{
    for (const NodeName &node : {state.spec.nodes[1].name, state.spec.nodes[0].name}) {
        const MachineSurvey &user = pduFencerSurveyOf(state, node);
        if (!user.has("pdu-device") || user.values("fence-level").size() < 2)
            return node;
    }
    return {};
}

StageReport checkPdu(const SetupState &state)
{
    if (!isPduRequested(state.spec))
        return notRequestedReport();
    if (!state.isPairUp())
        return waitingForClusterReport();
    if (fencingStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting, .summary = Message::tr("Requires fencing")};
    StageReport report;
    for (const SetupNode &node : state.spec.nodes) {
        checkOutlet(state, node, report);
        report.needsPasswords
            = report.needsPasswords || !pduFencerSurveyOf(state, node.name).has("pdu-login");
    }
    if (haveSameOutlet(state.spec))
        report.block("setup.pdu.same", Message::tr("The same outlet is specified for both nodes."));
    if (report.needsPasswords)
        return report.withConclusion(StageState::Ready, Message::tr("PDU login not configured"));
    if (const NodeName victim = nextOutletTestNode(state); !victim.isEmpty())
        return report.withConclusion(StageState::Ready,
                                     Message::tr("Outlet of %1 not tested", {victim.text()}));
    return report.withConclusion(StageState::Done, Message::tr("Both PDU outlets tested"));
}

void planPdu(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    for (const NodeName &node : state.spec.nodeNames()) {
        if (pduFencerSurveyOf(state, node).has("pdu-login"))
            continue;
        if (request.passwords.value(node).view().isEmpty())
            block(plan, "setup.pdu.password",
                  Message::tr("The PDU password of %1 is required.", {node.text()}));
        plan.steps.push_back(storePduPasswordStep(state.spec, node, request.passwords.value(node)));
    }
    if (!plan.steps.empty())
        return;
    const NodeName victim = nextOutletTestNode(state);
    plan.title = Message::tr("Test the outlet of %1", {victim.text()});
    prepareFenceTest(state, victim, plan);
    warn(plan, "setup.pdu.cable",
         Message::tr("Check the cabling first. If outlet %1 does not supply %2, another device "
                     "will lose power.",
                     {state.spec.node(victim).settings[pduOutletSetting()], victim.text()}));
    plan.steps = pduTestSteps(state.spec, victim, state.of(victim).value("boot-id"),
                              firstLevelFenceDevices(state, victim).value(0));
}

void undoPdu(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Remove the second fencing level");
    if (!request.state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    for (const NodeName &node : request.state.spec.nodeNames()) {
        const MachineSurvey &user = pduFencerSurveyOf(request.state, node);
        if (user.has("pdu-device") || user.has("pdu-login"))
            plan.steps.push_back(removePduStep(request.state.spec, node));
    }
}

std::vector<Step> allPduSteps(const SetupSpec &spec)
{
    std::vector<Step> steps;
    for (const NodeName &node : isPduRequested(spec) ? spec.nodeNames() : QList<NodeName>()) {
        steps.push_back(storePduPasswordStep(spec, node, {}));
        append(steps, pduTestSteps(spec, node, {}, fenceDeviceOf(node)));
    }
    return steps;
}
} // namespace

Stage pduStage()
{
    return {.id = "second-fencing",
            .title = Message::tr("Second fencing level"),
            .purpose = Message::tr("Fences a node through a switched PDU when its BMC does not "
                                   "respond, as after a power supply failure."),
            .check = checkPdu,
            .plan = planPdu,
            .undo = undoPdu,
            .allSteps = allPduSteps,
            .settings = {pduSetting(), pduOutletSetting(), pduAgentSetting(), pduOptionsSetting()},
            .passwordLabel = Message::tr("PDU password"),
            .confirmations = bothFenceTestsConfirmations};
}
} // namespace Core
