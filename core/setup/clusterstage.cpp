// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/clusterstage.h"

#include "core/action/steps/steps.h"
#include "core/clusterconf/corosyncrecipes.h"
#include "core/clusterconf/corosynctext.h"
#include "core/setup/clustersteps.h"
#include "core/setup/corosyncchange.h"
#include "core/setup/networkstage.h"
#include "core/setup/serversstage.h"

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

void checkBothConfigured(const SetupState &state, StageReport &report)
{
    const MachineSurvey &first = state.of(state.spec.nodes[0].name);
    const MachineSurvey &second = state.of(state.spec.nodes[1].name);
    if (first.corosyncConf != second.corosyncConf)
        report.block("setup.cluster.files",
                     Message::tr("corosync.conf differs between the nodes. Activate one version on "
                                 "the Configuration page."));
    else if (first.value("authkey") != second.value("authkey"))
        report.block("setup.cluster.keys", Message::tr("The nodes have different corosync keys."));
    else if (first.quorum && second.quorum && first.quorum->nodes.size() < 2)
        report.block("setup.cluster.split",
                     Message::tr("The nodes do not see each other in corosync. Check that UDP "
                                 "ports 5405 to 5412 are open between them."));
}

void checkCorosyncLinks(const SetupState &state, StageReport &report)
{
    const NodeName &node = state.spec.nodes[0].name;
    for (const CorosyncPeer &peer : state.of(node).links.value_or(CorosyncLinks()).peers) {
        for (const CorosyncLink &link : peer.links) {
            if (!link.connected)
                report.block("setup.cluster.link",
                             Message::tr("corosync link %1 is disconnected. Check its cable.",
                                         {qint64(link.number)}));
        }
    }
}

bool needsSecondLink(const SetupState &state)
{
    return state.spec.hasReplicationLink()
        && linksOfCorosync(state.of(state.spec.nodes[0].name).corosyncConf).size() < 2;
}

StageReport checkCluster(const SetupState &state)
{
    StageReport report;
    const QList<NodeName> nodes = state.spec.nodeNames();
    for (const NodeName &node : nodes)
        checkNotInAnotherCluster(state, node, report);
    if (state.isConfigured(nodes[0]) && state.isConfigured(nodes[1]))
        checkBothConfigured(state, report);
    if (state.isPairUp())
        checkCorosyncLinks(state, report);
    if (state.isPairUp() && state.needsReload())
        return report.concluded(StageState::Ready, Message::tr("Configuration to reload"));
    if (state.isPairUp() && !needsSecondLink(state))
        return report.concluded(StageState::Done, Message::tr("Two members"));
    if (serversStage().check(state).state != StageState::Done
        || networkStage().check(state).state != StageState::Done)
        return report.concluded(StageState::Waiting, Message::tr("Requires Servers and Network"));
    if (state.isPairUp())
        return report.concluded(StageState::Ready, Message::tr("Second link to add"));
    if (state.isConfigured(nodes[0]) && state.isConfigured(nodes[1]))
        return report.concluded(StageState::Ready, Message::tr("Services to start"));
    return report.concluded(StageState::Ready, Message::tr("Cluster to create"));
}

void planSecondLink(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Add the second corosync link");
    const SetupSpec &spec = request.state.spec;
    const QByteArray &conf = request.state.of(spec.nodes[0].name).corosyncConf;
    QStringList addresses;
    for (const QString &name : nodesOfCorosync(conf)) {
        const bool isFirst
            = name == spec.nodes[0].name.text() || name == spec.nodes[0].clusterAddress;
        addresses << spec.nodes[isFirst ? 0 : 1].replicationAddress;
    }
    addCorosyncChange(request, withSecondLink(conf, addresses, runningContext(request)), plan);
}

void planReload(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Reload corosync.conf");
    warn(plan, "setup.cluster.reload",
         Message::tr("corosync.conf was changed but never loaded. If setup did not make this "
                     "change, review the file on the Configuration page first."));
    const QByteArray &conf = request.state.of(request.state.spec.nodes[0].name).corosyncConf;
    addCorosyncChange(request, withVersionAbove(conf, conf), plan);
}

bool hasResources(const SetupState &state)
{
    return std::ranges::any_of(state.spec.nodeNames(), [&state](const NodeName &node) {
        return state.of(node).has("stored-resources");
    });
}

void planCluster(const StageRequest &request, ActionPlan &plan)
{
    if (request.state.isPairUp() && request.state.needsReload())
        return planReload(request, plan);
    if (request.state.isPairUp())
        return planSecondLink(request, plan);
    plan.title = Message::tr("Start the cluster on both nodes");
    plan.steps = createClusterSteps(request.state);
    if (hasResources(request.state)) {
        plan.changes.othersUnpredicted = true;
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
