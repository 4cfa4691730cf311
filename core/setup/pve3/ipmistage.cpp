// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/ipmistage.h"

#include "core/setup/fencingsteps.h"
#include "core/setup/pve3/bmcsteps.h"
#include "core/setup/pve3/cmanstage.h"
#include "core/setup/pve3/confchange.h"
#include "core/setup/pve3/fenceconf.h"
#include "core/setup/pve3/nodesstage.h"
#include "core/setup/pve3/pve3survey.h"
#include "core/setup/pve3/records.h"
#include "core/setup/reboot.h"

#include <algorithm>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto joinAtBootScript = R"(file=/etc/default/redhat-cluster-pve
grep -Eq '^FENCE_JOIN="?yes' $file || printf '\nFENCE_JOIN="yes"\n' >>$file
fence_tool ls | grep -q '^members' || fence_tool join -w 60)";
constexpr auto isInDomainScript = R"(fence_tool ls | grep -x 'member count  *2')";

bool hasDevices(const SetupState &state)
{
    return !configOf(state).fenceDevices.isEmpty();
}

bool areNodesInFenceDomain(const SetupState &state)
{
    return std::ranges::all_of(state.spec.nodeNames(), [&state](const NodeName &node) {
        return state.of(node).value("fence-members") == u"2" && state.of(node).has("fence-join");
    });
}

// The next node that needs a fence test; empty if both are tested.
NodeName untestedNode(const SetupState &state)
{
    for (const SetupNode &node : {state.spec.nodes[1], state.spec.nodes[0]}) {
        if (readNodeRecord(state, state.spec.peerOf(node.name).name, u"fence-test"_s)
            != fenceTestRecord(node))
            return node.name;
    }
    return {};
}

QList<NodeName> nodesWithoutDriver(const SetupState &state)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    nodes.removeIf(
        [&state](const NodeName &node) { return isBmcKnown(state, state.spec.node(node)); });
    return nodes;
}

StageReport checkOtherDevices(const SetupState &state)
{
    StageReport report;
    const ClusterConfig config = configOf(state);
    for (const ConfiguredNode &node : config.nodes) {
        if (!firstFenceDevice(config, node.name))
            report.block("setup.fence.none",
                         Message::tr("No device can fence %1. Setup does not change fence devices "
                                     "that it did not create, so add one by hand.",
                                     {node.name.text()}));
    }
    const Message outside
        = Message::tr("A node is outside the fence domain, or will not join it at boot. Set "
                      "FENCE_JOIN=\"yes\" in /etc/default/redhat-cluster-pve, and run "
                      "“fence_tool join”.");
    if (state.of(state.spec.nodes[0].name).value("fence-members") != u"2")
        report.block("setup.fence.domain", outside);
    else if (!areNodesInFenceDomain(state))
        report.warn("setup.fence.domain", outside);
    report.warn("setup.fence.existing",
                Message::tr("Setup did not create or test these fence devices. Test each one with "
                            "the Fence action."));
    return report.withConclusion(StageState::Done, Message::tr("Existing devices, not tested"));
}

// Another workstation's profile may lack the BMCs that cluster.conf already has.
SetupState withConfiguredBmcs(SetupState state)
{
    const ClusterConfig config = configOf(state);
    for (SetupNode &node : state.spec.nodes) {
        const std::optional<FenceDevice> device = firstFenceDevice(config, node.name);
        if (!device || !node.bmcHost.isEmpty())
            continue;
        node.bmcHost = device->address;
        node.bmcPort = device->port.value_or(node.bmcPort);
        node.bmcUser = device->login;
    }
    return state;
}

// The ownership check uses the BMC address in the profile, whereas fence_node uses the one in
// cluster.conf.
StageReport checkOwnDevices(const SetupState &state)
{
    StageReport report;
    for (const SetupNode &node : state.spec.nodes) {
        const FenceDevice device
            = firstFenceDevice(configOf(state), node.name).value_or(FenceDevice());
        if (device.address != node.bmcHost || device.port.value_or(623) != node.bmcPort)
            report.block(
                "setup.fence.differs",
                Message::tr("The BMC address of %1 differs from the one in cluster.conf. Correct "
                            "it here or on the Configuration page.",
                            {node.name.text()}));
    }
    if (!areNodesInFenceDomain(state))
        return report.withConclusion(StageState::Ready, Message::tr("Fence domain not joined"));
    if (const NodeName victim = untestedNode(state); !victim.isEmpty())
        return report.withConclusion(StageState::Ready,
                                     Message::tr("Fencing of %1 not tested", {victim.text()}));
    return report.withConclusion(StageState::Done, Message::tr("IPMI tested on both nodes"));
}

StageReport checkIpmi(const SetupState &state)
{
    if (!isCmanUp(state))
        return waitingForClusterReport();
    if (hasDevices(state))
        return isRecorded(state, u"fencing"_s) ? checkOwnDevices(withConfiguredBmcs(state))
                                               : checkOtherDevices(state);
    StageReport report;
    for (const SetupNode &node : state.spec.nodes) {
        if (node.bmcHost.isEmpty())
            report.block("setup.bmc.missing",
                         Message::tr("Enter the BMC of %1 as user@address.", {node.name.text()}));
        else
            checkBmc(state, node, report);
    }
    if (!nodesWithoutDriver(state).isEmpty())
        return report.withConclusion(StageState::Ready, Message::tr("IPMI driver not loaded"));
    report.needsPasswords = true;
    return report.withConclusion(StageState::Ready, Message::tr("Fencing not configured"));
}

Step joinDomainStep(const SetupSpec &spec)
{
    const QList<NodeName> nodes = spec.nodeNames();
    return stepWithStateTests(
        {.title = Message::tr("Join the fence domain on both nodes"),
         .copies = CopyEffects::none(),
         .timeout = 3min},
        {{nodes[0], visibleScript(joinAtBootScript)}, {nodes[1], visibleScript(joinAtBootScript)}},
        {fenceDomainJoinedTest(nodes[0]), fenceDomainJoinedTest(nodes[1])});
}

Step clearFenceTestsStep(const SetupSpec &spec)
{
    return recordStep(Message::tr("Clear the test results"), spec.nodeNames(), u"fence-test"_s, {});
}

void addDeviceSteps(const SetupState &state, const BmcPasswords &passwords, ActionPlan &plan)
{
    const SetupSpec &spec = state.spec;
    plan.title = Message::tr("Configure the fence devices");
    append(plan.steps, installSteps(state, {ipmiPackage}));
    for (const SetupNode &node : spec.nodes) {
        if (!isUsablePassword(passwords.value(node.name)))
            block(plan, "setup.bmc.password",
                  Message::tr("The BMC password of %1 is required: up to 20 letters, digits or "
                              "characters from %2",
                              {node.name.text(), u"!%*+,./:=?@^_-"_s}));
        append(plan.steps, bmcSteps(state, node, passwords.value(node.name)));
    }
    plan.steps.push_back(verifyBmcsStep(spec, passwords));
    if (isRecorded(state, u"fence-test"_s))
        plan.steps.push_back(clearFenceTestsStep(spec));
    plan.steps.push_back(recordOwnershipStep(spec.nodeNames(), u"fencing"_s));
    append(plan.steps, confChangeSteps(state, fenceDevicesEdit(spec, passwords), plan));
    plan.steps.push_back(joinDomainStep(spec));
}

std::vector<Step> fenceNodeTestSteps(const SetupState &state, const NodeName &victim)
{
    const NodeName peer = state.spec.peerOf(victim).name;
    const QString &name = victim.text();
    const StateTest hasRebooted{
        victim,
        visibleScript(R"(! grep -Fx "$1" /proc/sys/kernel/random/boot_id)",
                      {state.of(victim).value("boot-id")}),
        Message::tr("%1 did not respond after rebooting. Check its console.", {name})};
    return {verifyBmcsStep(state.spec, storedPasswords(state)),
            stepWithStateTests({.title = Message::tr("Fence %1 and wait for it to rejoin", {name}),
                                .copies = CopyEffects::resets(victim),
                                .timeout = 15min,
                                .pointOfNoReturn = true,
                                .mayStopWatching = true,
                                .safeState = nodeBootedSafeState(state.spec, victim),
                                .starts = {.haGuests = true, .on = victim}},
                               {{peer, commandLine({u"fence_node"_s, name})}},
                               {hasRebooted, bothNodesJoinedTest(victim),
                                fenceDomainJoinedTest(victim), fenceDomainJoinedTest(peer)}),
            recordStep(Message::tr("Record the test result"), {peer}, u"fence-test"_s,
                       fenceTestRecord(state.spec.node(victim)))};
}

void planFenceNodeTest(const SetupState &state, const NodeName &victim, ActionPlan &plan)
{
    const QString &name = victim.text();
    const MachineSurvey &survey = state.of(victim);
    plan.title = Message::tr("Test fencing of %1", {name});
    plan.confirmation = {ConfirmationKind::TypeName, name, false};
    plan.needs = UserRole::Operator; // same role as for any other fence
    plan.changes.nodes.insert(victim, NodeChange::Joins);
    warn(plan, "setup.fence.test",
         Message::tr("%1 will be powered off and on again, without a shutdown.", {name}));
    if (survey.has("unmanaged-data") || !runningGuests(survey).isEmpty())
        block(plan, "setup.fence.busy",
              Message::tr("%1 is running DRBD or a virtual machine. Stop them first.", {name}));
    const QuorumState votes
        = surveyedCmanStatus(state.of(state.spec.peerOf(victim).name)).value_or(QuorumState());
    if (votes.totalVotes - 1 < votes.quorum)
        block(
            plan, "setup.fence.quorum",
            Message::tr(
                "The other node would lose quorum. Restore the vote of the quorum server first."));
    if (!survey.has("boot-id"))
        block(plan, "setup.fence.boot",
              Message::tr("%1 reports no boot ID, so a reboot cannot be verified.", {name}));
    plan.steps = fenceNodeTestSteps(state, victim);
}

void planIpmi(const StageRequest &request, ActionPlan &plan)
{
    const SetupState state = withConfiguredBmcs(request.state);
    if (hasDevices(state) && areNodesInFenceDomain(state))
        return planFenceNodeTest(state, untestedNode(state), plan);
    if (hasDevices(state)) {
        plan.title = Message::tr("Join the fence domain on both nodes");
        plan.steps.push_back(joinDomainStep(state.spec));
    } else if (nodesWithoutDriver(state).isEmpty()) {
        addDeviceSteps(state, request.passwords, plan);
    } else {
        plan.title = Message::tr("Load the IPMI driver");
        plan.steps = installSteps(state, {ipmiPackage});
        for (const NodeName &node : nodesWithoutDriver(state))
            plan.steps.push_back(loadIpmiStep(node));
    }
}

void undoIpmi(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const ClusterConfig config = configOf(state);
    plan.title = Message::tr("Remove the fence devices");
    if (!hasDevices(state) || !isRecorded(state, u"fencing"_s))
        return;
    if (!isCmanUp(state))
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    if (config.fenceDevices.size() > 2)
        block(plan, "setup.fence.others",
              Message::tr("cluster.conf has other fence devices. Remove them first."));
    if (config.quorumDisk || !config.haGuests.isEmpty() || isRecorded(state, u"storage"_s)
        || state.of(state.spec.nodes[0].name).has("unmanaged-data"))
        block(plan, "setup.fence.needed",
              Message::tr("Fencing is required while the cluster has resources."));
    const QList<NodeName> nodes = state.spec.nodeNames();
    constexpr auto leave = R"(sed -i '/^FENCE_JOIN=/d' /etc/default/redhat-cluster-pve || exit
! fence_tool ls | grep -q '^members' || fence_tool leave -w 30)";
    for (const NodeName &node : nodes)
        plan.steps.push_back(
            stepWithStateTests({.title = Message::tr("Leave the fence domain on %1", {node.text()}),
                                .copies = CopyEffects::none(),
                                .timeout = 1min},
                               {{node, visibleScript(leave)}},
                               {{node, visibleScript("! fence_tool ls | grep '^members'"),
                                 Message::tr("%1 is still in the fence domain.", {node.text()})}}));
    plan.steps.push_back(clearFenceTestsStep(state.spec));
    // Discards the lint results, because they reject any cluster without fencing.
    ActionPlan unchecked;
    const std::vector<Step> removal = confChangeSteps(state, withoutFenceDevices, unchecked);
    if (removal.empty())
        plan.findings += unchecked.findings;
    append(plan.steps, removal);
    plan.steps.push_back(deleteRecordStep(nodes, u"fencing"_s));
}

std::vector<Step> allIpmiSteps(const SetupSpec &spec)
{
    SetupState state = newClusterState(spec);
    ActionPlan plan;
    for (const NodeName &node : spec.nodeNames()) {
        state.surveys[node].facts[u"bmc-channel"_s] << u"1"_s;
        state.surveys[node].facts[u"program"_s] << u"ipmitool"_s;
        plan.steps.push_back(loadIpmiStep(node));
    }
    addDeviceSteps(state, {}, plan);
    append(plan.steps, fenceNodeTestSteps(state, spec.nodes[1].name));
    append(plan.steps, fenceNodeTestSteps(state, spec.nodes[0].name));
    return plan.steps;
}

} // namespace

StateTest fenceDomainJoinedTest(const NodeName &node)
{
    return {node, visibleScript(isInDomainScript),
            Message::tr("The fence domain of %1 does not have both nodes. Check “fence_tool ls”.",
                        {node.text()})};
}

std::optional<StageReport> waitingForFencingReport(const SetupState &state)
{
    if (!isCmanUp(state))
        return waitingForClusterReport();
    if (checkIpmi(state).state == StageState::Done && areNodesInFenceDomain(state))
        return std::nullopt;
    return StageReport{.state = StageState::Waiting,
                       .summary = Message::tr("Requires the Fencing stage")};
}

Stage ipmiStage()
{
    return {.id = "fencing",
            .title = Message::tr("Fencing"),
            .purpose = Message::tr("Configures IPMI fencing, then reboots each node as a test. "
                                   "Each reboot has its own confirmation."),
            .check = checkIpmi,
            .plan = planIpmi,
            .undo = undoIpmi,
            .allSteps = allIpmiSteps,
            .settings = bmcSettings(),
            .confirmations = bothFenceTestsConfirmations};
}
} // namespace Core::Pve3
