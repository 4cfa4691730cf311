// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pveclusterstage.h"

#include "core/action/steps/steps.h"
#include "core/clusterconf/corosyncrecipes.h"
#include "core/clusterconf/corosynctext.h"
#include "core/setup/clusterlinks.h"
#include "core/setup/hoststeps.h"
#include "core/setup/networkstage.h"
#include "core/setup/pve/maintenancejoin.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/pve/pvejoinsteps.h"
#include "core/setup/pve/pveserversstage.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString clusterNameOn(const MachineSurvey &survey)
{
    return CorosyncText(QString::fromUtf8(survey.corosyncConf)).value(u"totem.cluster_name");
}

// Returns true if the node is configured for this cluster, whether or not its peer has joined.
bool hasThisCluster(const SetupState &state, const NodeName &node)
{
    const MachineSurvey &survey = state.of(node);
    return state.isConfigured(node)
        || (corosyncNodeNames(survey.corosyncConf) == QStringList{node.text()}
            && clusterNameOn(survey) == state.spec.clusterName);
}

// The node that creates the cluster and keeps its /etc/pve.
NodeName clusterCreatorNode(const SetupState &state)
{
    for (const NodeName &node : state.spec.nodeNames()) {
        if (hasThisCluster(state, node))
            return node;
    }
    for (const NodeName &node : state.spec.nodeNames()) {
        if (state.of(node).has("guest"))
            return node;
    }
    return state.spec.nodes[0].name;
}

void blockOtherCluster(const SetupState &state, const NodeName &node, StageReport &report)
{
    report.block(
        "setup.cluster.other",
        Message::tr("%1 belongs to another cluster, “%2”. Remove it from that cluster first.",
                    {node.text(), clusterNameOn(state.of(node))}));
}

void checkClusterCreator(const SetupState &state, const NodeName &founder, StageReport &report)
{
    static const QRegularExpression validName(u"^[A-Za-z0-9]([A-Za-z0-9-]{0,13}[A-Za-z0-9])?$"_s);
    const SetupSpec &spec = state.spec;
    const QByteArray &conf = state.of(founder).corosyncConf;
    if (conf.isEmpty() && !validName.match(spec.clusterName).hasMatch())
        report.block("setup.pve.name",
                     Message::tr("Proxmox VE does not accept the cluster name “%1”. Use at most 15 "
                                 "letters, digits and hyphens.",
                                 {spec.clusterName}));
    else if (!conf.isEmpty() && !hasThisCluster(state, founder))
        blockOtherCluster(state, founder, report);
    else if (corosyncLinkNumbers(conf).size() > 1 && !spec.hasReplicationLink())
        report.block("setup.pve.links",
                     Message::tr("The cluster on %1 has two links. Enter the replication address "
                                 "of each node.",
                                 {founder.text()}));
    else if (state.of(founder).has("ha-resources") && !state.isConfigured(founder))
        report.block("setup.pve.ha",
                     Message::tr("%1 has guests under HA. It loses quorum during the join, so its "
                                 "watchdog could reset it. Remove the guests from HA first.",
                                 {founder.text()}));
}

StageReport pveClusterReport(const SetupState &state)
{
    StageReport report;
    if (!nodeAwaitingMaintenance(state).isEmpty())
        return report.withConclusion(StageState::Ready, Message::tr("New node not in maintenance"));
    for (const NodeName &node : state.spec.nodeNames()) {
        if (state.isPairUp() && state.of(node).has("ha-maintenance"))
            report.warn("setup.cluster.standby", endMaintenanceAdvice(node));
    }
    checkConfiguredPair(state, report);
    if (const std::optional<StageReport> running = runningPairReport(state, report))
        return *running;
    const NodeName founder = clusterCreatorNode(state);
    const NodeName joining = state.spec.peerOf(founder).name;
    if (!state.isConfigured(founder) || !state.isConfigured(joining)) {
        checkClusterCreator(state, founder, report);
        checkJoiningNode(state, joining, report);
    } else if (!state.isPairUp() && !report.isBlocked()) {
        report.block("setup.pve.offline",
                     Message::tr("The cluster exists, but a node is offline. Check “systemctl "
                                 "status corosync pve-cluster” on both nodes."));
    }
    if (pveServersStage().check(state).state != StageState::Done
        || networkStage().check(state).state != StageState::Done)
        return report.withConclusion(StageState::Waiting,
                                     Message::tr("Requires the earlier stages"));
    if (state.isPairUp())
        return report.withConclusion(StageState::Ready, Message::tr("Second link not added"));
    if (hasThisCluster(state, founder))
        return report.withConclusion(StageState::Ready, Message::tr("Second node not joined"));
    return report.withConclusion(StageState::Ready, Message::tr("Cluster not created"));
}

void planPveCluster(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    if (const NodeName joined = nodeAwaitingMaintenance(state); !joined.isEmpty())
        return addMaintenanceAfterJoin(state.spec, joined, plan);
    if (state.isPairUp())
        return planRunningPair(request, plan);
    const NodeName founder = clusterCreatorNode(state);
    const NodeName joining = state.spec.peerOf(founder).name;
    plan.job.formsCluster = true;
    plan.title = Message::tr("Form a cluster of %1 and %2", {founder.text(), joining.text()});
    plan.confirmation = {ConfirmationKind::TypeName, joining.text(), false};
    plan.changes.nodes.insert(joining, NodeChange::Joins);
    warn(plan, "setup.pve.join",
         Message::tr(
             "The storage configuration, users, firewall rules and root's authorized SSH keys on "
             "%1 will be replaced with those of %2. This can only be undone by reinstalling %1.",
             {joining.text(), founder.text()}));
    plan.steps = limitUnattendedUpgradesSteps(request.state);
    append(plan.steps, pveJoinSteps(state, founder));
    if (state.of(founder).has("ha-resources"))
        addMaintenanceAfterJoin(state.spec, joining, plan);
}

StageConfirmations pveJoinConfirmations(const SetupState &state)
{
    const NodeName joining = state.spec.peerOf(clusterCreatorNode(state)).name;
    if (state.isConfigured(joining))
        return {};
    return {{joining.text()}};
}
} // namespace

void checkJoiningNode(const SetupState &state, const NodeName &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node);
    if (!survey.corosyncConf.isEmpty())
        blockOtherCluster(state, node, report);
    else if (survey.has("guest"))
        report.block(
            "setup.pve.guests",
            Message::tr("%1 has guests (%2), and a node loses its guest configurations "
                        "when it joins. Back them up and remove them first.",
                        {node.text(), listOf(pveGuestsIn(survey), &PveSetupGuest::idText)}));
    else if (survey.has("authkey"))
        report.block("setup.pve.authkey",
                     Message::tr("%1 has a corosync key from an earlier cluster. Remove "
                                 "/etc/corosync/authkey there.",
                                 {node.text()}));
}

Stage pveClusterStage()
{
    return {
        .id = "cluster",
        .title = Message::tr("Cluster"),
        .purpose = Message::tr("Creates the cluster on one node and joins the other, which must "
                               "have no guests. On an existing cluster, adds the second link."),
        .check =
            [](const SetupState &state) {
                return withPveReadinessChecks(state, pveClusterReport(state));
            },
        .plan = planPveCluster,
        .undo = nullptr,
        .allSteps = [](const SetupSpec &spec) { return pveJoinSteps({spec}, spec.nodes[0].name); },
        .confirmations = pveJoinConfirmations};
}
} // namespace Core
