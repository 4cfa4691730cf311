// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/serversstage.h"

#include "core/setup/setupsteps.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
const QList<Package> clusterPackages{{"corosync", "corosync-quorumtool"},
                                     {"pacemaker", "pacemakerd"},
                                     {"pacemaker-cli-utils", "crm_mon"},
                                     {"resource-agents", "pacemakerd"}};

void checkServer(const SetupState &state, const NodeName &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node);
    const QString hostname = survey.value("hostname");
    // A running cluster may use other names; a new one takes them from the profile.
    if (!state.isConfigured(node) && hostname != node.text())
        report.block("setup.hostname",
                     Message::tr("The host name of %1 is “%2”. DRBD and Pacemaker require the "
                                 "same name. Rename the server, or the node in the profile.",
                                 {node.text(), hostname}));
    if (!survey.has("systemd"))
        report.block("setup.systemd",
                     Message::tr("%1 does not run systemd, which setup requires.", {node.text()}));
    if (!survey.hasProgram("apt-get") && !missingPackages(survey, clusterPackages).isEmpty())
        report.block("setup.apt",
                     Message::tr("%1 has no apt-get. Install these packages by hand: %2",
                                 {node.text(), listOf(clusterPackages, [](const Package &package) {
                                      return QString::fromLatin1(package.name);
                                  })}));
}

StageReport checkServers(const SetupState &state)
{
    StageReport report;
    const MachineSurvey &first = state.of(state.spec.nodes[0].name);
    const MachineSurvey &second = state.of(state.spec.nodes[1].name);
    checkServerPair(state, report);
    for (const NodeName &node : state.spec.nodeNames())
        checkServer(state, node, report);
    if (first.value("system") != second.value("system"))
        report.warn("setup.system",
                    Message::tr("The nodes run different systems: %1 and %2.",
                                {first.value("system"), second.value("system")}));
    if (missingPackages(first, clusterPackages).isEmpty()
        && missingPackages(second, clusterPackages).isEmpty())
        return report.withConclusion(StageState::Done, Message::tr("Servers checked"));
    if (first.has("unfinished-packages") || second.has("unfinished-packages"))
        return report.withConclusion(StageState::Ready,
                                     Message::tr("Package installation unfinished"));
    return report.withConclusion(StageState::Ready, Message::tr("Packages not installed"));
}

void planServers(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Install the cluster packages");
    QList<Package> packages = clusterPackages;
    const auto hasPhysicalDisk
        = [&request](const NodeName &node) { return request.state.of(node).has("smart-disk"); };
    if (std::ranges::any_of(request.state.spec.nodeNames(), hasPhysicalDisk))
        packages << Package{"smartmontools", "smartctl"};
    plan.steps = installSteps(request.state, packages);
}

std::vector<Step> allServerSteps(const SetupSpec &spec)
{
    return installSteps({spec}, clusterPackages);
}
} // namespace

void checkServerPair(const SetupState &state, StageReport &report)
{
    const MachineSurvey &first = state.of(state.spec.nodes[0].name);
    const MachineSurvey &second = state.of(state.spec.nodes[1].name);
    if (first.has("boot-id") && first.value("boot-id") == second.value("boot-id"))
        report.block("setup.same", Message::tr("Both node addresses point to the same server."));
    if (std::chrono::abs(first.clockOffset - second.clockOffset) > 5s)
        report.block("setup.clock",
                     Message::tr("The clocks of the nodes are more than 5 s apart. Enable time "
                                 "synchronization on both."));
}

Stage serversStage()
{
    return {.id = "servers",
            .title = Message::tr("Servers"),
            .purpose = Message::tr("Checks the host names and clocks of both nodes, and installs "
                                   "corosync and Pacemaker."),
            .check = checkServers,
            .plan = planServers,
            .undo = nullptr,
            .allSteps = allServerSteps};
}
} // namespace Core
