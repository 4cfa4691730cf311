// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/nodesstage.h"

#include "core/setup/serversstage.h"

#include <QHostAddress>

namespace Core::Pve3
{
namespace
{
const QList<Package> allPackages{ipmiPackage, iscsiPackage, drbdPackage, partedPackage};

void checkNodeNameResolves(const SetupState &state, const SetupNode &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node.name);
    const QString hostname = survey.value("hostname");
    const QStringList resolved = survey.value("own-address").split(u' ');
    if (hostname != node.name.text())
        return checkHostname(state, node.name, report);
    if (!QHostAddress(node.clusterAddress).isNull() && !resolved.contains(node.clusterAddress))
        report.block(
            "setup.hosts",
            Message::tr("The name of %1 resolves to “%2” instead of its cluster address %3. "
                        "cman uses the resolved address, so correct /etc/hosts.",
                        {node.name.text(), resolved.first(), node.clusterAddress}));
}

StageReport checkNodes(const SetupState &state)
{
    StageReport report;
    const QList<NodeName> nodes = state.spec.nodeNames();
    const bool isNew = !state.isConfigured(nodes[0]) || !state.isConfigured(nodes[1]);
    checkServerPair(state, report);
    // On an existing cluster, each stage installs its own packages.
    if (!isNew)
        return report.withConclusion(StageState::Done, Message::tr("Servers checked"));
    for (const SetupNode &node : state.spec.nodes)
        checkNodeNameResolves(state, node, report);
    if (installSteps(state, allPackages).empty())
        return report.withConclusion(StageState::Done, Message::tr("Servers checked"));
    return report.withConclusion(StageState::Ready, Message::tr("Packages not installed"));
}

void planNodes(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Install the cluster packages");
    plan.steps = installSteps(request.state, allPackages);
}
} // namespace

void checkHostname(const SetupState &state, const NodeName &node, StageReport &report)
{
    const QString hostname = state.of(node).value("hostname");
    if (hostname != node.text())
        report.block(
            "setup.hostname",
            Message::tr("The host name of %1 is “%2”. cman and DRBD require the same name. "
                        "Rename the node in the profile.",
                        {node.text(), hostname}));
}

Stage nodesStage()
{
    return {.id = "servers",
            .title = Message::tr("Servers"),
            .purpose
            = Message::tr("Checks the host names and clocks of both nodes, and installs the "
                          "tools for IPMI, iSCSI and DRBD."),
            .check = checkNodes,
            .plan = planNodes,
            .undo = nullptr,
            .allSteps = [](const SetupSpec &spec) { return installSteps({spec}, allPackages); }};
}
} // namespace Core::Pve3
