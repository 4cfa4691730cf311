// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/clusterstage.h"

#include "core/action/steps/steps.h"
#include "core/clusterconf/corosynctext.h"
#include "core/setup/clusterlinks.h"
#include "core/setup/clustersteps.h"
#include "core/setup/hoststeps.h"
#include "core/setup/networkstage.h"
#include "core/setup/quorumsteps.h"
#include "core/setup/serversstage.h"
#include "core/setup/standbyjoin.h"

#include <algorithm>

namespace Core
{
namespace
{
void checkNotInAnotherCluster(const SetupState &state, const NodeName &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node);
    if (state.isConfigured(node))
        return;
    if (!survey.corosyncConf.isEmpty() && !isDebianDefault(survey.corosyncConf))
        report.block(
            "setup.cluster.other",
            Message::tr("%1 belongs to another cluster, “%2”. Remove it from that cluster first.",
                        {node.text(),
                         CorosyncText(QString::fromUtf8(survey.corosyncConf))
                             .value(u"totem.cluster_name")}));
    else if (survey.has("stored-resources"))
        report.block("setup.cluster.resources",
                     Message::tr("%1 has Pacemaker resources from an earlier cluster. Back them up "
                                 "and remove them first.",
                                 {node.text()}));
}

StageReport checkCluster(const SetupState &state)
{
    StageReport report;
    const QList<NodeName> nodes = state.spec.nodeNames();
    for (const NodeName &node : nodes) {
        checkNotInAnotherCluster(state, node, report);
        if (state.isPairUp() && isSurveyedInStandby(state, node))
            report.warn("setup.cluster.standby", endStandbyAdvice(node));
    }
    checkConfiguredPair(state, report);
    if (const std::optional<StageReport> running = runningPairReport(state, report))
        return *running;
    if (serversStage().check(state).state != StageState::Done
        || networkStage().check(state).state != StageState::Done)
        return report.withConclusion(StageState::Waiting,
                                     Message::tr("Requires the earlier stages"));
    if (state.isPairUp())
        return report.withConclusion(StageState::Ready, Message::tr("Second link not added"));
    if (state.isConfigured(nodes[0]) && state.isConfigured(nodes[1]))
        return report.withConclusion(StageState::Ready, Message::tr("Services not started"));
    return report.withConclusion(StageState::Ready, Message::tr("Cluster not created"));
}

bool hasResources(const SetupState &state)
{
    return std::ranges::any_of(state.spec.nodeNames(), [&state](const NodeName &node) {
        return state.of(node).has("stored-resources");
    });
}

// A node without a certificate, or with a lost quorum server, is left to the Quorum server stage.
void addQdeviceStart(const SetupState &state, ActionPlan &plan)
{
    const SetupSpec &spec = state.spec;
    QList<NodeName> started;
    for (const NodeName &node : spec.nodeNames()) {
        const MachineSurvey &survey = state.of(node);
        const CorosyncText conf(QString::fromUtf8(survey.corosyncConf));
        if (conf.value(u"quorum.device.net.host").isEmpty() || !survey.has("qdevice-certificate"))
            return;
        const MachineSurvey &server = state.of(spec.quorumServer);
        const bool isServed
            = server.has("qnetd") && server.value("qnetd-ca") == survey.value("qdevice-ca");
        if (!spec.quorumServer.isEmpty() && !isServed)
            return;
        if (!survey.quorum)
            started << node;
    }
    if (!started.isEmpty())
        plan.steps.push_back(enableQdeviceStep(spec, started, {}));
}

void planCluster(const StageRequest &request, ActionPlan &plan)
{
    if (request.state.isPairUp())
        return planRunningPair(request, plan);
    plan.title = Message::tr("Start the cluster on both nodes");
    plan.job.formsCluster = true;
    plan.steps = limitUnattendedUpgradesSteps(request.state);
    append(plan.steps, createClusterSteps(request.state));
    addQdeviceStart(request.state, plan);
    plan.changes.othersUnpredicted = hasResources(request.state);
    if (const NodeName joining = nodeJoiningInStandby(request.state); !joining.isEmpty()) {
        plan.job.formsCluster = false;
        plan.title = Message::tr("Join %1 in standby", {joining.text()});
        warn(plan, "setup.cluster.standby", endStandbyAdvice(joining));
        const MachineSurvey &peer = request.state.of(request.state.spec.peerOf(joining).name);
        if (peer.crmMon && peer.quorum && peer.quorum->quorate)
            return; // it already runs all that it can
    }
    if (hasResources(request.state)) {
        warn(plan, "setup.cluster.starts",
             Message::tr("The cluster has resources. Pacemaker may start or move them."));
    }
}

void undoCluster(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    plan.title = Message::tr("Remove the cluster");
    for (const NodeName &node : state.spec.nodeNames()) {
        if (!state.isConfigured(node) && !state.of(node).corosyncConf.isEmpty())
            return;
    }
    if (!state.isConfigured(state.spec.nodes[0].name)
        && !state.isConfigured(state.spec.nodes[1].name))
        return;
    if (hasResources(state))
        block(plan, "setup.cluster.used",
              Message::tr("The cluster has resources or fence devices. Remove them first."));
    plan.confirmation = {ConfirmationKind::TypeName, state.spec.clusterName, false};
    plan.steps = removeClusterSteps(state.spec);
}
} // namespace

Stage clusterStage()
{
    return {.id = "cluster",
            .title = Message::tr("Cluster"),
            .purpose = Message::tr("Creates the corosync key and configuration, then starts "
                                   "corosync and Pacemaker on both nodes."),
            .check = checkCluster,
            .plan = planCluster,
            .undo = undoCluster,
            .allSteps = [](const SetupSpec &spec) { return createClusterSteps({spec}); }};
}
} // namespace Core
