// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/quorumstage.h"

#include "core/clusterconf/corosyncrecipes.h"
#include "core/clusterconf/corosynctext.h"
#include "core/setup/clusterlinks.h"
#include "core/setup/quorumsteps.h"
#include "core/setup/setupsteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
const QList<Package> qnetdPackages{{"corosync-qnetd", "corosync-qnetd-tool"}};
const QList<Package> qdevicePackages{{"corosync-qdevice", "corosync-qdevice-net-certutil"}};

const QByteArray &surveyedCorosyncConf(const SetupState &state)
{
    return state.of(state.spec.nodes[0].name).corosyncConf;
}

QString surveyedConfValue(const SetupState &state, QStringView path)
{
    return CorosyncText(QString::fromUtf8(surveyedCorosyncConf(state))).value(path);
}

QString configuredServer(const SetupState &state)
{
    return surveyedConfValue(state, u"quorum.device.net.host");
}

QList<NodeName> nodesWithoutVote(const SetupState &state)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    nodes.removeIf([&state](const NodeName &name) {
        return std::ranges::any_of(
            state.of(name).quorum.value_or(CorosyncQuorum()).nodes, [](const CorosyncNode &node) {
                return node.local && node.qdevice && node.qdevice->alive && node.qdevice->votes;
            });
    });
    return nodes;
}

bool replacesServer(const SetupState &state)
{
    const QString configured = configuredServer(state);
    return !configured.isEmpty() && configured != state.spec.quorumAddress;
}

// An interrupted plan has written the address of the server, but corosync has not loaded it.
bool hasUnloadedServer(const SetupState &state)
{
    const auto namesServer = [&state](const NodeName &node) {
        const CorosyncText conf(QString::fromUtf8(state.of(node).corosyncConf));
        return conf.value(u"quorum.device.net.host") == state.spec.quorumAddress;
    };
    return state.needsReload() && corosyncHomeOf(state) == CorosyncHome::EachNode
        && !state.spec.quorumServer.isEmpty() && nodesWithoutVote(state).size() == 2
        && std::ranges::any_of(state.spec.nodeNames(), namesServer);
}

// A quorum server that was reinstalled has a new certificate authority.
bool needsCertificates(const SetupState &state)
{
    const QString authority = state.of(state.spec.quorumServer).value("qnetd-ca");
    return configuredServer(state).isEmpty()
        || std::ranges::any_of(state.spec.nodeNames(), [&](const NodeName &node) {
               return !state.of(node).has("qdevice-certificate")
                   || state.of(node).value("qdevice-ca") != authority;
           });
}

void checkQuorumMachine(const SetupState &state, StageReport &report)
{
    const MachineSurvey &server = state.of(state.spec.quorumServer);
    const QString name = state.spec.quorumServer.text();
    for (const NodeName &node : state.spec.nodeNames()) {
        const MachineSurvey &survey = state.of(node);
        if (!survey.interfaceWith(state.spec.quorumAddress).isEmpty()
            || survey.value("boot-id") == server.value("boot-id"))
            report.block("setup.quorum.node",
                         Message::tr("The quorum server is the same machine as %1. Use a third "
                                     "machine.",
                                     {node.text()}));
        else if (server.clockOffset - survey.clockOffset > 5s)
            report.block("setup.quorum.clock",
                         Message::tr("The clock of %1 is ahead of %2, which would reject its "
                                     "certificates. Enable time synchronization on both.",
                                     {name, node.text()}));
    }
    if (!server.hasProgram("corosync-qnetd-tool") && !server.hasProgram("apt-get"))
        report.block("setup.apt",
                     Message::tr("%1 has no apt-get. Install these packages by hand: %2",
                                 {name, QStringLiteral("corosync-qnetd")}));
    else if (!server.has("qnetd") && !server.has("systemd"))
        report.block("setup.quorum.daemon",
                     Message::tr("%1 does not run systemd. Start corosync-qnetd there by hand, "
                                 "and make it start at boot.",
                                 {name}));
}

void checkChangeIsSafe(const SetupState &state, StageReport &report)
{
    const QString cluster = surveyedConfValue(state, u"totem.cluster_name");
    if (surveyedCorosyncConf(state) != state.of(state.spec.nodes[1].name).corosyncConf)
        report.block("setup.cluster.files",
                     Message::tr("corosync.conf differs between the nodes. Activate one version on "
                                 "the Configuration page."));
    const bool isNewServer = configuredServer(state) != state.spec.quorumAddress
        && nodesWithoutVote(state).size() == 2;
    if (isNewServer && state.of(state.spec.quorumServer).qnetdClusters.contains(cluster))
        report.block("setup.quorum.name",
                     Message::tr("The quorum server already serves another cluster named %1. Use "
                                 "another quorum server.",
                                 {cluster}));
    const PacemakerStatus status
        = state.of(state.spec.nodes[0].name).crmMon.value_or(PacemakerStatus());
    if (std::ranges::count(status.fencing, FenceOutcome::Pending, &FenceEvent::outcome) > 0)
        report.block("setup.quorum.fencing",
                     Message::tr("A fence action is pending. Wait for it to finish."));
}

StageReport checkQuorum(const SetupState &state)
{
    if (!state.isPairUp())
        return waitingForClusterReport();
    StageReport report;
    if (hasUnloadedServer(state)) {
        checkConfiguredPair(state, report);
        return runningPairReport(state, report).value_or(report);
    }
    if (state.needsReload())
        return {.state = StageState::Waiting, .summary = Message::tr("Requires the Cluster stage")};
    const QString configured = configuredServer(state);
    const NodeName &server = state.spec.quorumServer;
    if (hasQuorumServerVote(state)) {
        if (!server.isEmpty() && configured != state.spec.quorumAddress)
            report.warn("setup.quorum.other",
                        Message::tr("The cluster uses the quorum server %1, not %2.",
                                    {configured, state.spec.quorumAddress}));
        return report.withConclusion(StageState::Done, Message::tr("3 of 3 votes"));
    }
    if (server.isEmpty() && !configured.isEmpty())
        report.block("setup.quorum.unknown",
                     Message::tr("The quorum server %1 is not providing its vote. Enter its "
                                 "address to reconfigure it, or undo this stage.",
                                 {configured}));
    if (server.isEmpty())
        return report.withConclusion(StageState::Skipped, Message::tr("No address entered"));
    if (state.failures.contains(server)) {
        report.block("setup.unreachable",
                     Message::tr("%1 could not be checked: %2",
                                 {server.text(), MessageList{state.failures[server].what}}));
        if (configured == state.spec.quorumAddress)
            report.note("setup.quorum.lost",
                        Message::tr("If this quorum server is lost, enter the address of a new "
                                    "one. The old server is not needed."));
        return report.withConclusion(StageState::Blocked, {});
    }
    checkQuorumMachine(state, report);
    checkChangeIsSafe(state, report);
    if (replacesServer(state))
        return report.withConclusion(StageState::Ready, Message::tr("Quorum server not replaced"));
    return report.withConclusion(StageState::Ready,
                                 configured.isEmpty() ? Message::tr("Quorum server not added")
                                                      : Message::tr("Quorum server vote missing"));
}

// corosync.conf is not changed until these steps have succeeded.
std::vector<Step> preparationSteps(const SetupState &state, const QString &clusterName)
{
    const SetupSpec &spec = state.spec;
    std::vector<Step> steps;
    for (const NodeName &machine : spec.machines()) {
        const QList<Package> missing = missingPackages(
            state.of(machine), machine == spec.quorumServer ? qnetdPackages : qdevicePackages);
        if (!missing.isEmpty())
            steps.push_back(installStep(machine, missing, state.of(machine)));
    }
    const MachineSurvey &server = state.of(spec.quorumServer);
    if (!server.has("qnetd") || !server.has("qnetd-ca"))
        steps.push_back(startQnetdStep(spec));
    steps.push_back(checkQnetdReachableStep(spec));
    if (replacesServer(state))
        steps.push_back(leaveQuorumServerStep(spec));
    if (needsCertificates(state))
        steps.push_back(certificatesStep(spec, clusterName));
    return steps;
}

// The device section stays in the file, so the two nodes keep 2 of 3 votes at every step.
void planServerReplacement(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const SetupSpec &spec = state.spec;
    plan.title = Message::tr("Replace the quorum server %1 with %2",
                             {configuredServer(state), spec.quorumAddress});
    plan.confirmation = {ConfirmationKind::TypeName, spec.quorumAddress, false};
    plan.changes.failoverUnpredicted = true;
    warn(plan, "setup.quorum.guest",
         Message::tr("The quorum server must not be a guest of this cluster."));
    warn(plan, "setup.quorum.both",
         Message::tr("Both nodes must stay up until the new server votes."));
    addCorosyncChange(request,
                      withQuorumServerMoved(surveyedCorosyncConf(state), spec.quorumAddress,
                                            runningLintContext(request)),
                      plan, {enableQdeviceStep(spec, spec.nodeNames(), {})});
}

void planQuorum(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    if (hasUnloadedServer(state))
        return planRunningPair(request, plan);
    const SetupSpec &spec = state.spec;
    plan.touches << spec.quorumServer;
    plan.steps = preparationSteps(state, surveyedConfValue(state, u"totem.cluster_name"));
    if (replacesServer(state))
        return planServerReplacement(request, plan);
    if (!configuredServer(state).isEmpty()) {
        plan.title = Message::tr("Restore the vote of the quorum server");
        plan.steps.push_back(enableQdeviceStep(
            spec, needsCertificates(state) ? spec.nodeNames() : nodesWithoutVote(state), {}));
        return;
    }
    plan.title = Message::tr("Add the quorum server %1", {spec.quorumAddress});
    warn(plan, "setup.quorum.guest",
         Message::tr("The quorum server must not be a guest of this cluster."));
    const Expected<Recipe> recipe = withQuorumDeviceSection(
        surveyedCorosyncConf(state), spec.quorumAddress, runningLintContext(request));
    const Expected<Recipe> fallback = recipe.and_then([&state](const Recipe &next) {
        return withVersionAbove(surveyedCorosyncConf(state), next.text);
    });
    if (!fallback)
        return block(plan, "setup.corosync", fallback.error().what);
    addCorosyncChange(
        request, recipe, plan,
        {enableQdeviceStep(spec, spec.nodeNames(), fallback->text, corosyncHomeOf(state))});
}

void undoQuorum(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    plan.title = Message::tr("Remove the quorum server");
    if (configuredServer(state).isEmpty())
        return;
    if (!state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    const LintContext context = runningLintContext(request);
    if (corosyncHomeOf(state) == CorosyncHome::Pmxcfs) {
        warn(plan, "setup.quorum.needed",
             Message::tr("Without a quorum server, a node loses quorum when the other fails. If HA "
                         "is active, its watchdog then resets it."));
        addCorosyncChange(request, withoutQuorumDeviceSection(surveyedCorosyncConf(state), context),
                          plan);
    } else {
        warn(plan, "setup.quorum.race",
             Message::tr("Without a quorum server, one fence device needs pcmk_delay_base, or the "
                         "nodes can fence each other. Devices created by setup have it."));
        addCorosyncChange(request, withoutQuorumServer(surveyedCorosyncConf(state), context), plan);
    }
    // Insert the steps after the activation's read-only checks, and before its first change.
    const auto firstChange = std::ranges::find_if(
        plan.steps, [](const Step &step) { return step.info.pointOfNoReturn; });
    plan.steps.insert(firstChange, disableQdeviceStep(state.spec));
}

StageConfirmations quorumConfirmations(const SetupState &state)
{
    if (!replacesServer(state) || state.spec.quorumServer.isEmpty())
        return {};
    return {{state.spec.quorumAddress}};
}
} // namespace

std::vector<Step> allQuorumSteps(const SetupSpec &spec, CorosyncHome home)
{
    QByteArray before = initialCorosyncConf(spec);
    if (home == CorosyncHome::Pmxcfs)
        before.replace("    two_node: 1\n", "");
    const Expected<Recipe> recipe = withQuorumDeviceSection(before, spec.quorumAddress, {});
    if (!recipe)
        return {};
    std::vector<Step> steps = preparationSteps({spec}, spec.clusterName);
    steps.push_back(
        stepWithStateTests({.title = Message::tr("Activate %1", {QStringLiteral("corosync.conf")}),
                            .copies = CopyEffects::none()},
                           replaceCorosyncConfCommands(spec, recipe->text, home), {}));
    steps.back().info.preview += u'\n' + fileDiff(corosyncConfPathIn(home), before, recipe->text);
    steps.push_back(enableQdeviceStep(spec, spec.nodeNames(), {}));
    return steps;
}

bool hasQuorumServerVote(const SetupState &state)
{
    return !configuredServer(state).isEmpty() && nodesWithoutVote(state).isEmpty();
}

Stage quorumStage()
{
    return {.id = "quorum-server",
            .title = Message::tr("Quorum server"),
            .purpose = Message::tr("A quorum server acts as the tie-breaker after a network split. "
                                   "Resources keep running while it is added."),
            .check = checkQuorum,
            .plan = planQuorum,
            .undo = undoQuorum,
            .allSteps
            = [](const SetupSpec &spec) { return allQuorumSteps(spec, CorosyncHome::EachNode); },
            .confirmations = quorumConfirmations};
}
} // namespace Core
