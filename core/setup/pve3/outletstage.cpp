// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/outletstage.h"

#include "core/setup/pdu.h"
#include "core/setup/pve3/cmanstage.h"
#include "core/setup/pve3/drbdsurvey.h"
#include "core/setup/pve3/fenceconf.h"
#include "core/setup/pve3/ipmistage.h"
#include "core/setup/pve3/outletsteps.h"
#include "core/setup/pve3/pve3survey.h"
#include "core/setup/pve3/records.h"
#include "core/setup/pve3/vmstage.h"
#include "core/setup/reboot.h"
#include "core/stack/stacks.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// After a clean disconnect, DRBD on the other node does not fence this one.
constexpr auto leaveDrbdScript
    = R"sh(for group in $(pvs --noheadings -o pv_name,vg_name | awk '$1 ~ /drbd/ { print $2 }'); do
  vgchange -an "$group" || exit
done
drbdadm down all)sh";

QString outletRecord(const SetupState &state, const NodeName &victim)
{
    return readNodeRecord(state, state.spec.peerOf(victim).name, u"outlet-test"_s);
}

bool hasOwnOutlets(const SetupState &state)
{
    const ClusterConfig config = configOf(state);
    return std::ranges::any_of(state.spec.nodeNames(), [&](const NodeName &node) {
        return !outletRecord(state, node).isEmpty()
            && std::ranges::count(config.fenceDevices, pduDeviceOf(node), &FenceDevice::name) > 0;
    });
}

// The next node whose outlet needs a test; empty if both are tested.
NodeName nodeWithUntestedOutlet(const SetupState &state)
{
    for (const NodeName &node : {state.spec.nodes[1].name, state.spec.nodes[0].name}) {
        if (outletRecord(state, node) != pduTestRecord(state.spec, node))
            return node;
    }
    return {};
}

bool canLogIn(const SetupState &state, const NodeName &on, const NodeName &victim)
{
    return state.of(on).values("pdu-login").contains(victim.text());
}

bool lacksPduLogin(const SetupState &state)
{
    return std::ranges::any_of(state.spec.nodeNames(), [&state](const NodeName &node) {
        return !canLogIn(state, node, node) || !canLogIn(state, node, state.spec.peerOf(node).name);
    });
}

void checkOutletSettings(const SetupState &state, StageReport &report)
{
    const SetupSpec &spec = state.spec;
    for (const SetupNode &node : spec.nodes) {
        if (node.settings[pduSetting()].isEmpty() || node.settings[pduOutletSetting()].isEmpty())
            report.block("setup.pdu.missing",
                         Message::tr("Enter the PDU and the outlet of %1.", {node.name.text()}));
        if (!state.of(node.name).has("pdu-agent"))
            report.block("setup.pdu.agent",
                         Message::tr("%1 is not installed on %2.",
                                     {spec.settings[pduAgentSetting()], node.name.text()}));
    }
    if (haveSameOutlet(spec))
        report.block("setup.pdu.same", Message::tr("The same outlet is specified for both nodes."));
    static const QRegularExpression reserved(uR"(\b(agent|name|option)=)"_s);
    if (spec.settings[pduOptionsSetting()].contains(reserved))
        report.block("setup.pdu.options",
                     Message::tr("The agent options must not contain agent, name or option."));
}

void checkConfiguredOutlets(const SetupState &state, StageReport &report)
{
    const ClusterConfig config = configOf(state);
    for (const ConfiguredNode &node : config.nodes) {
        const QString &name = node.name.text();
        if (!hasOwnOutlets(state)) {
            if (node.methods.size() > 1
                || std::ranges::count(config.fenceDevices, pduDeviceOf(node.name),
                                      &FenceDevice::name)
                    > 0)
                report.block("setup.pdu.levels",
                             Message::tr("%1 already has fencing levels or several fence devices. "
                                         "Add the PDU by hand.",
                                         {name}));
        } else if (outletRecord(state, node.name) != pduTestRecord(state.spec, node.name)
                   || !isOutletConfigured(state, node.name)) {
            report.block("setup.pdu.changed",
                         Message::tr("The PDU settings of %1 have changed since its test. Undo "
                                     "this stage, then apply it again.",
                                     {name}));
        }
    }
}

StageReport checkOutlets(const SetupState &state)
{
    StageReport report;
    if (!isPduRequested(state.spec))
        return report.withConclusion(StageState::Skipped, Message::tr("Not requested"));
    if (const std::optional<StageReport> waiting = waitingForFencingReport(state))
        return *waiting;
    if (hasSecondMethods(state) && !hasOwnOutlets(state)) {
        report.warn(
            "setup.pdu.existing",
            Message::tr("Both nodes already have a second fence method. Setup has not tested it."));
        return report.withConclusion(StageState::Skipped,
                                     Message::tr("Existing devices, not tested"));
    }
    checkOutletSettings(state, report);
    checkConfiguredOutlets(state, report);
    report.needsPasswords = lacksPduLogin(state);
    if (report.needsPasswords && hasOwnOutlets(state))
        report.warn(
            "setup.pdu.silent",
            Message::tr(
                "A node cannot log in to the PDU. Check the PDU, or enter its new password."));
    if (report.needsPasswords)
        return report.withConclusion(StageState::Ready, Message::tr("PDU login not configured"));
    if (const NodeName victim = nodeWithUntestedOutlet(state); !victim.isEmpty())
        return report.withConclusion(StageState::Ready,
                                     Message::tr("Outlet of %1 not tested", {victim.text()}));
    if (!hasOwnOutlets(state))
        return report.withConclusion(StageState::Ready, Message::tr("Second fence method missing"));
    return report.withConclusion(StageState::Done, Message::tr("Both PDU outlets tested"));
}

void addLoginSteps(const SetupState &state, const BmcPasswords &passwords, ActionPlan &plan)
{
    for (const NodeName &victim : state.spec.nodeNames()) {
        QList<NodeName> lacking = state.spec.nodeNames();
        lacking.removeIf([&](const NodeName &node) { return canLogIn(state, node, victim); });
        if (!lacking.isEmpty() && passwords.value(victim).view().isEmpty())
            block(plan, "setup.pdu.password",
                  Message::tr("The PDU password of %1 is required.", {victim.text()}));
        for (const NodeName &node : std::as_const(lacking))
            plan.steps.push_back(
                storeOutletPasswordStep(state.spec, node, victim, passwords.value(victim)));
    }
}

std::vector<Step> outletTestSteps(const SetupState &state, const NodeName &victim)
{
    const NodeName peer = state.spec.peerOf(victim).name;
    const QString &name = victim.text();
    const QString bootId = state.of(victim).value("boot-id");
    std::vector<Step> steps;
    if (state.of(victim).has("drbd-resource"))
        steps.push_back(stepWithStateTests(
            {.title = Message::tr("Stop DRBD on %1", {name}),
             .copies = CopyEffects::none(),
             .timeout = 2min,
             .safeState = nodeRejoinedSafeState({.kind = VerbKind::RebootNode, .node = victim})},
            {{victim, visibleScript(leaveDrbdScript)}},
            {{victim, visibleScript("! grep ' ro:' /proc/drbd"),
              Message::tr("DRBD is still running on %1.", {name})}}));
    steps.push_back(cycleOutletStep(state.spec, victim, bootId));
    const StateTest hasRebooted{
        victim, visibleScript(R"(! grep -Fx "$1" /proc/sys/kernel/random/boot_id)", {bootId}),
        Message::tr(
            "%1 has not booted. Power it on, and set its firmware to start when power returns.",
            {name})};
    steps.push_back(
        stepWithStateTests({.title = Message::tr("Wait for %1 to rejoin", {name}),
                            .copies = CopyEffects::none(),
                            .timeout = 20min,
                            .mayStopWatching = true,
                            .safeState = nodeBootedSafeState(state.spec, victim)},
                           {},
                           {hasRebooted, bothNodesJoinedTest(victim), fenceDomainJoinedTest(victim),
                            fenceDomainJoinedTest(peer)}));
    steps.push_back(recordStep(Message::tr("Record the test result"), {peer}, u"outlet-test"_s,
                               pduTestRecord(state.spec, victim)));
    if (state.of(victim).has("rgmanager"))
        steps.push_back(awaitManagerStep(victim));
    return steps;
}

void checkOutletTest(const SetupState &state, const NodeName &victim, ActionPlan &plan)
{
    const QString &name = victim.text();
    const NodeName peer = state.spec.peerOf(victim).name;
    warn(plan, "setup.fence.test",
         Message::tr("%1 will be powered off and on again, without a shutdown.", {name}));
    warn(plan, "setup.pdu.cable",
         Message::tr("Check the cabling first. If outlet %1 does not supply %2, another device "
                     "will lose power.",
                     {state.spec.node(victim).settings[pduOutletSetting()], name}));
    if (const QStringList guests = runningGuests(state.of(victim)); !guests.isEmpty())
        block(plan, "setup.fence.busy",
              Message::tr("%1 is running guests: %2. Migrate them first.",
                          {name, guests.join(u", ")}));
    if (const QStringList guests = runningGuests(state.of(peer)); !guests.isEmpty())
        warn(plan, "setup.pdu.swapped",
             Message::tr(
                 "If the outlets are swapped, %1 will lose power and these guests will stop: %2",
                 {peer.text(), guests.join(u", ")}));
    for (const QString &resource : state.of(victim).values("drbd-resource")) {
        if (replicaStateOf(state, resource) != ReplicaState::InSync)
            block(plan, "setup.pdu.drbd", Message::tr("%1 is not in sync yet.", {resource}));
    }
    if (!state.of(victim).has("boot-id"))
        block(plan, "setup.fence.boot",
              Message::tr("%1 reports no boot ID, so a reboot cannot be verified.", {name}));
}

// The node leaves the cluster first. Otherwise the other would try to fence it through a BMC that
// has no power, and freeze its own guests meanwhile.
void planOutletTest(const StageRequest &request, const NodeName &victim, ActionPlan &plan)
{
    const ActionPlan leaving
        = planVerb({.kind = VerbKind::LeaveCluster, .node = victim}, request.snapshot);
    for (const Finding &finding : leaving.findings)
        addFinding(plan, finding);
    plan.title = Message::tr("Test the outlet of %1", {victim.text()});
    plan.confirmation = {ConfirmationKind::TypeName, victim.text(), false};
    plan.needs = UserRole::Operator; // same role as for any other fence
    plan.changes.nodes.insert(victim, NodeChange::Joins);
    checkOutletTest(request.state, victim, plan);
    plan.steps = leaving.steps;
    append(plan.steps, outletTestSteps(request.state, victim));
}

void planOutlets(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    if (lacksPduLogin(state))
        return addLoginSteps(state, request.passwords, plan);
    if (const NodeName victim = nodeWithUntestedOutlet(state); !victim.isEmpty())
        return planOutletTest(request, victim, plan);
    plan.title = Message::tr("Add the PDU as a second fence method");
    plan.steps = confChangeSteps(state, outletsEdit(state.spec), plan);
}

void undoOutlets(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const QList<NodeName> nodes = state.spec.nodeNames();
    plan.title = Message::tr("Remove the second fencing level");
    if (!isCmanUp(state))
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    if (hasOwnOutlets(state))
        plan.steps = confChangeSteps(state, outletsRemovalEdit(state.spec), plan);
    else if (state.of(nodes[0]).decoded("cluster-conf").contains("/etc/binome/pdu-"))
        return; // a device that was added by hand uses the passwords
    for (const NodeName &node : nodes) {
        if (state.of(node).has("pdu-password"))
            plan.steps.push_back(removeOutletPasswordsStep(state.spec, node));
    }
    if (isRecorded(state, u"outlet-test"_s))
        plan.steps.push_back(deleteRecordStep(nodes, u"outlet-test"_s));
}

std::vector<Step> allOutletSteps(const SetupSpec &spec)
{
    if (!isPduRequested(spec))
        return {};
    const SetupState state = stateAfterConfEdit(newClusterState(spec), fenceDevicesEdit(spec, {}));
    ActionPlan plan;
    addLoginSteps(state, {}, plan);
    for (const NodeName &victim : {spec.nodes[1].name, spec.nodes[0].name}) {
        plan.steps.push_back(
            stepWithStateTests({.title = Message::tr("Stop cman on %1", {victim.text()}),
                                .copies = CopyEffects::none()},
                               {{victim, visibleScript("service cman stop")}}, {}));
        append(plan.steps, outletTestSteps(state, victim));
    }
    append(plan.steps, confChangeSteps(state, outletsEdit(spec), plan));
    return plan.steps;
}
} // namespace

bool hasSecondMethods(const SetupState &state)
{
    return std::ranges::count_if(configOf(state).nodes,
                                 [](const ConfiguredNode &node) { return node.methods.size() > 1; })
        == 2;
}

Stage outletStage()
{
    return {.id = "second-fencing",
            .title = Message::tr("Second fencing level"),
            .purpose = Message::tr("Fences a node through a switched PDU when its BMC does not "
                                   "respond, as after a power supply failure."),
            .check = checkOutlets,
            .plan = planOutlets,
            .undo = undoOutlets,
            .allSteps = allOutletSteps,
            .settings = {pduSetting(), pduOutletSetting(), pduAgentSetting(), pduOptionsSetting()},
            .passwordLabel = Message::tr("PDU password"),
            .confirmations = bothFenceTestsConfirmations};
}
} // namespace Core::Pve3
