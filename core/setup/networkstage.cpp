// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/networkstage.h"

#include "core/clusterconf/corosyncfacts.h"
#include "core/clusterconf/corosyncrecipes.h"
#include "core/model/health/hostfindings.h"
#include "core/setup/interfacefiles.h"
#include "core/setup/setupsteps.h"
#include "core/setup/surveyscript.h"

#include <QHostAddress>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QString addressWithPrefix(const SetupNode &node)
{
    return u"%1/%2"_s.arg(node.replicationAddress).arg(node.replicationPrefix);
}

bool hasReplicationAddress(const SetupState &state, const SetupNode &node)
{
    return !state.of(node.name).interfaceWith(node.replicationAddress).isEmpty();
}

bool needsInterfaceSetup(const SetupState &state, const SetupNode &node)
{
    return !node.replicationInterface.isEmpty()
        && (!hasReplicationAddress(state, node) || !state.of(node.name).has("replication-saved"));
}

void checkClusterLink(const SetupState &state, const SetupNode &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node.name);
    const SetupNode &peer = state.spec.peerOf(node.name);
    if (addressKind(node.clusterAddress) == AddressKind::HostName)
        report.block("setup.address.name",
                     Message::tr("Enter an IP address as the cluster address of %1. Debian "
                                 "resolves a server's own name to a loopback address, which would "
                                 "isolate the node.",
                                 {node.name.text()}));
    else if (survey.interfaceWith(node.clusterAddress).isEmpty())
        report.block("setup.address.missing",
                     Message::tr("No interface of %1 has the address %2. Correct the address.",
                                 {node.name.text(), node.clusterAddress}));
    else if (!survey.has("cluster-ping"))
        report.block("setup.link.down",
                     Message::tr("%1 cannot ping %2. Check the cable, the switch and the firewall.",
                                 {node.name.text(), peer.clusterAddress}));
}

// An address or route whose traffic the new subnet would take over; empty if there is none.
QString findSubnetConflict(const SetupState &state, const SetupNode &node)
{
    const SetupSpec &spec = state.spec;
    const MachineSurvey &survey = state.of(node.name);
    QStringList inUse{spec.quorumAddress, survey.value("workstation")};
    for (const SetupNode &candidate : spec.nodes)
        inUse << candidate.clusterAddress << candidate.bmcHost;
    for (const QString &route : survey.values("route")) {
        if (route.section(u' ', 1) != node.replicationInterface)
            inUse << route.section(u' ', 0, 0);
    }
    const QHostAddress address(node.replicationAddress);
    for (const QString &used : std::as_const(inUse)) {
        const auto [network, prefix] = QHostAddress::parseSubnet(used);
        if (prefix > 0 && address.isInSubnet(network, std::min(prefix, node.replicationPrefix)))
            return used;
    }
    return {};
}

void checkFreeInterface(const SetupState &state, const SetupNode &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node.name);
    const QString &name = node.replicationInterface;
    const bool hasOtherAddress
        = std::ranges::any_of(survey.values("address"), [&](const QString &line) {
              const QString address = line.section(u' ', 0, 0);
              return (line.section(u' ', 1) == name) != (address == node.replicationAddress);
          });
    if (!survey.values("interface").contains(name))
        report.block("setup.interface.missing",
                     Message::tr("%1 has no interface %2. Its interfaces are: %3",
                                 {node.name.text(), name, survey.values("interface").join(u", ")}));
    else if (hasOtherAddress || name == u"lo" || survey.values("enslaved").contains(name))
        report.block(
            "setup.interface.used",
            Message::tr("Interface %2 on %1 or its address is already in use. Choose an interface "
                        "that has no address and is not part of a bridge or bond.",
                        {node.name.text(), name}));
    else if (const QString captured = findSubnetConflict(state, node); !captured.isEmpty())
        report.block("setup.interface.overlap",
                     Message::tr("The subnet of %1 overlaps %2, which is in use. Choose a subnet "
                                 "that exists nowhere else in your network.",
                                 {addressWithPrefix(node), captured}));
    else if (!survey.has("ifupdown") && !survey.has("replication-saved"))
        report.block("setup.interface.manager",
                     Message::tr("%1 does not use /etc/network/interfaces.d. Configure %2 on %3 "
                                 "with its own network manager.",
                                 {node.name.text(), addressWithPrefix(node), name}));
    else if (!survey.has("replication-saved"))
        InterfaceFiles(state, node.name, name).checkAcceptsAddress(report);
}

void checkReplicationLink(const SetupState &state, const SetupNode &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node.name);
    const SetupNode &peer = state.spec.peerOf(node.name);
    if (needsInterfaceSetup(state, node))
        return checkFreeInterface(state, node, report);
    if (!hasReplicationAddress(state, node))
        report.block("setup.replication.missing",
                     Message::tr("No interface of %1 has the address %2. Enter the interface to "
                                 "configure, or correct the address.",
                                 {node.name.text(), node.replicationAddress}));
    else if (needsInterfaceSetup(state, peer))
        return;
    else if (!survey.has("replication-ping"))
        report.block("setup.link.down",
                     Message::tr("%1 cannot ping %2. Check the cable, the switch and the firewall.",
                                 {node.name.text(), peer.replicationAddress}));
    else if (survey.value("replication-route") == survey.value("cluster-route"))
        report.warn("setup.replication.shared",
                    Message::tr("Both links of %1 use %2, which is a single point of failure.",
                                {node.name.text(), survey.value("cluster-route")}));
}

StageReport checkNetwork(const SetupState &state)
{
    StageReport report;
    const SetupSpec &spec = state.spec;
    for (const SetupNode &node : spec.nodes) {
        // The links of an existing cluster are checked by the Cluster stage, through corosync.
        if (!state.isConfigured(node.name))
            checkClusterLink(state, node, report);
        if (spec.hasReplicationLink())
            checkReplicationLink(state, node, report);
        for (const QString &address : state.of(node.name).values("dynamic-address")) {
            if (address == node.clusterAddress || address == node.replicationAddress)
                report.findings << leasedAddressFinding(node.name, address);
        }
    }
    if (spec.hasReplicationLink()
        && spec.nodes[0].replicationAddress == spec.nodes[1].replicationAddress)
        report.block("setup.replication.same",
                     Message::tr("Both nodes have the same replication address."));
    if (needsInterfaceSetup(state, spec.nodes[0]) || needsInterfaceSetup(state, spec.nodes[1]))
        return report.withConclusion(StageState::Ready, Message::tr("Replication link missing"));
    if (spec.hasReplicationLink()
        || corosyncLinkNumbers(state.of(spec.nodes[0].name).corosyncConf).size() > 1)
        return report.withConclusion(StageState::Done, Message::tr("Two links"));
    report.warn("setup.link.single",
                Message::tr("The nodes have only one link. If it fails, one node is fenced. Enter "
                            "replication addresses to add a second link."));
    return report.withConclusion(StageState::Done, Message::tr("One link"));
}

constexpr auto addAddressScript = R"(ip link set "$2" up && ip address replace "$1" dev "$2")";
// Proxmox VE's firewall drops ping, but lets its ARP request through.
constexpr auto reachPeerScript
    = R"(ping -c1 -W1 -I "$1" "$2" || ip neigh show "$2" dev "$1" | grep REACHABLE)";

Command removeAddressCommand(const SetupNode &node)
{
    return commandLine({u"ip"_s, u"address"_s, u"del"_s, addressWithPrefix(node), u"dev"_s,
                        node.replicationInterface});
}

// Nothing is saved until the link works, so choosing the wrong interface has no lasting effect.
Step testReplicationLinkStep(const SetupSpec &spec, const QList<SetupNode> &nodes)
{
    QList<MachineCommand> commands;
    for (const SetupNode &node : nodes)
        commands.append({node.name,
                         visibleScript(addAddressScript,
                                       {addressWithPrefix(node), node.replicationInterface})});
    const SetupNode &from = nodes.first();
    const StateTest ping{
        from.name,
        visibleScript(reachPeerScript,
                      {from.replicationInterface, spec.peerOf(from.name).replicationAddress}),
        Message::tr("The nodes cannot reach each other on the replication link, so the addresses "
                    "were removed. Check the cable and the interface names.")};
    Step step = stepWithStateTests({.title = Message::tr("Test the replication link"),
                                    .copies = CopyEffects::none(),
                                    .timeout = 60s},
                                   commands, {ping});
    step.info.preview += u'\n' + previewOn(ping.on, ping.command);
    step.execute = [add = step.execute, ping, nodes](Shell &shell) -> Expected<void> {
        if (Expected<void> added = add(shell); !added)
            return added;
        Expected<void> works = awaitTests(shell, {ping}, 10s);
        for (const SetupNode &node : works ? QList<SetupNode>() : nodes) {
            if (Expected<void> removed
                = runExpectingSuccess(shell, node.name, removeAddressCommand(node));
                !removed)
                return removed;
        }
        return works;
    };
    return step;
}

std::vector<Step> networkSteps(const SetupState &state)
{
    QList<SetupNode> nodes = state.spec.nodes;
    nodes.removeIf([&state](const SetupNode &node) { return !needsInterfaceSetup(state, node); });
    // An address that exists already may carry traffic, so the test must never remove it.
    QList<SetupNode> unaddressed = nodes;
    unaddressed.removeIf(
        [&state](const SetupNode &node) { return hasReplicationAddress(state, node); });
    std::vector<Step> steps;
    if (!unaddressed.isEmpty())
        steps.push_back(testReplicationLinkStep(state.spec, unaddressed));
    for (const SetupNode &node : std::as_const(nodes)) {
        if (!state.of(node.name).has("replication-saved"))
            steps.push_back(InterfaceFiles(state, node.name, node.replicationInterface)
                                .saveStep(addressWithPrefix(node)));
    }
    return steps;
}

void planNetwork(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Configure the replication link");
    plan.steps = networkSteps(request.state);
}

void undoNetwork(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Remove the replication link");
    for (const SetupNode &node : request.state.spec.nodes) {
        const MachineSurvey &survey = request.state.of(node.name);
        const std::optional<Step> restore
            = InterfaceFiles(request.state, node.name, node.replicationInterface)
                  .restoreStep(addressWithPrefix(node));
        if (node.replicationInterface.isEmpty() || (!survey.has("replication-ours") && !restore))
            continue;
        if (survey.corosyncConf.contains(node.replicationAddress.toUtf8())
            || survey.has("unmanaged-data"))
            block(plan, "setup.link.used",
                  Message::tr("corosync, DRBD or a guest on %1 may be using this link.",
                              {node.name.text()}));
        QList<MachineCommand> commands;
        if (hasReplicationAddress(request.state, node))
            commands.append({node.name, removeAddressCommand(node)});
        commands.append(
            {node.name, commandLine({u"rm"_s, u"-f"_s, replicationLinkPath.toString()})});
        plan.steps.push_back(stepWithStateTests(
            {.title = Message::tr("Remove the address from %1", {node.name.text()}),
             .copies = CopyEffects::none()},
            commands,
            {{node.name,
              visibleScript(R"(! test -e "$1" && ! ip -o address | grep -F " $2 ")",
                            {replicationLinkPath.toString(), addressWithPrefix(node)}),
              Message::tr("%1 still has the address.", {node.name.text()})}}));
        if (restore)
            plan.steps.push_back(*restore);
    }
}
} // namespace

Stage networkStage()
{
    return {.id = "network",
            .title = Message::tr("Network"),
            .purpose = Message::tr("Checks the cluster link and configures the replication link, "
                                   "usually a direct cable. corosync uses both."),
            .check = checkNetwork,
            .plan = planNetwork,
            .undo = undoNetwork,
            .allSteps = [](const SetupSpec &spec) { return networkSteps({spec}); }};
}
} // namespace Core
