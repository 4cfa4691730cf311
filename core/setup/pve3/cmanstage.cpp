// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/cmanstage.h"

#include "core/clusterconf/reader.h"
#include "core/setup/pve3/pve3survey.h"
#include "core/setup/pve3/records.h"

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr qsizetype longestClusterName = 15; // cman's limit

constexpr auto hasMembersScript = R"sh(status=$(cman_tool status) || exit
echo "$status" | grep -x "Nodes: $1" && ! echo "$status" | grep 'Activity blocked')sh";

// Appends, because authorized_keys is a link into /etc/pve.
constexpr auto addKeyScript = R"sh(read -r key && mkdir -p /root/.ssh || exit
grep -qsxF "$key" "$1" || printf '\n%s\n' "$key" >>"$1"
grep -qxF "$key" "$1")sh";

ClusterConfig clusterConfigOnNode(const SetupState &state, const NodeName &node)
{
    return readClusterConfig(state.of(node).decoded("cluster-conf")).value_or(ClusterConfig());
}

void checkNoOtherClusterConf(const SetupState &state, const NodeName &node, StageReport &report)
{
    if (!state.of(node).has("cluster-conf"))
        return;
    const ClusterConfig config = clusterConfigOnNode(state, node);
    QStringList names;
    for (const ConfiguredNode &configured : config.nodes)
        names << configured.name.text();
    names.sort();
    QStringList pair{state.spec.nodes[0].name.text(), state.spec.nodes[1].name.text()};
    pair.sort();
    const bool awaitsJoin = node == state.spec.nodes[0].name && names == QStringList{node.text()};
    if (names != pair && !awaitsJoin)
        report.block(
            "setup.cluster.foreign",
            Message::tr("%1 belongs to the cluster “%2”, whose nodes are: %3. Setup does not "
                        "change it. Correct the node names in the profile, or reinstall %1.",
                        {node.text(), config.name, names.join(u", ")}));
}

// The later stages read cluster.conf, so cman must have loaded its current version.
StageReport checkRunningVersions(const SetupState &state)
{
    StageReport report;
    for (const NodeName &node : state.spec.nodeNames()) {
        const qint64 running
            = surveyedCmanStatus(state.of(node)).value_or(QuorumState()).configVersion;
        const qint64 written = clusterConfigOnNode(state, node).version.value_or(0);
        if (running < written)
            report.block("setup.cluster.version",
                         Message::tr("cman on %1 runs version %2 of cluster.conf instead of %3. "
                                     "Check the Configuration page.",
                                     {node.text(), running, written}));
    }
    return report.withConclusion(StageState::Done, Message::tr("Both nodes online"));
}

StageReport checkCman(const SetupState &state)
{
    StageReport report;
    if (isCmanUp(state))
        return checkRunningVersions(state);
    const NodeName first = state.spec.nodes[0].name;
    const NodeName second = state.spec.nodes[1].name;
    checkNoOtherClusterConf(state, first, report);
    checkNoOtherClusterConf(state, second, report);
    if (!state.of(first).has("cluster-conf") && state.spec.clusterName.size() > longestClusterName)
        report.block("setup.cluster.name",
                     Message::tr("The cluster name “%1” is too long. cman allows 15 characters.",
                                 {state.spec.clusterName}));
    if (!state.of(second).has("cluster-conf")) {
        if (state.of(second).has("guest"))
            report.block(
                "setup.cluster.guests",
                Message::tr("Joining the cluster would delete the configuration of these guests on "
                            "%1: %2. Back them up and remove them first.",
                            {second.text(), state.of(second).values("guest").join(u", ")}));
        return report.withConclusion(StageState::Ready, Message::tr("Cluster not created"));
    }
    if (!state.of(first).has("cluster-conf")
        || (surveyedCmanStatus(state.of(first)) && surveyedCmanStatus(state.of(second))))
        report.block("setup.cluster.apart",
                     Message::tr("The nodes have not formed a cluster. Check that multicast works "
                                 "on the network, and compare cluster.conf on both nodes."));
    return report.withConclusion(StageState::Ready, Message::tr("Services not started"));
}

Step pvecmCreateStep(const SetupSpec &spec)
{
    const NodeName &node = spec.nodes[0].name;
    return stepWithStateTests(
        {.title = Message::tr("Create the cluster on %1", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 3min,
         .pointOfNoReturn = true},
        {{node, commandLine({u"pvecm"_s, u"create"_s, spec.clusterName})}},
        {{node, visibleScript(hasMembersScript, {u"1"_s}),
          Message::tr("cman did not start on %1. Check its syslog.", {node.text()})}});
}

struct KeyCopy {
    NodeName from;
    QString source;
    NodeName to;
    QString target;
    QByteArray prefix = {};
};

// With both keys in place, pvecm add asks neither for a password nor about the host key.
Step copyKeyStep(const KeyCopy &copy)
{
    const Command read = commandLine({u"cat"_s, copy.source});
    const Command add = visibleScript(addKeyScript, {copy.target});
    const auto carry = [=](Shell &shell) {
        return runChecked(shell, copy.from, read).and_then([&](const CommandOutput &key) {
            Command command = add;
            command.input = copy.prefix + key.out.trimmed() + '\n';
            return runExpectingSuccess(shell, copy.to, command);
        });
    };
    const auto verifyKeyWasCopied = [=](Shell &shell) {
        return runChecked(shell, copy.from, read).and_then([&](const CommandOutput &key) {
            const QString line = QString::fromUtf8(copy.prefix + key.out.trimmed());
            return runExpectingSuccess(
                shell, copy.to, commandLine({u"grep"_s, u"-qxF"_s, u"--"_s, line, copy.target}));
        });
    };
    return {{.title = Message::tr("Copy the public SSH key of %1 to %2",
                                  {copy.from.text(), copy.to.text()}),
             .copies = CopyEffects::none(),
             .preview = previewOn(copy.from, read) + u'\n' + copy.to.text()
                 + u"# echo \"%1$KEY\" >>%2"_s.arg(QString::fromUtf8(copy.prefix), copy.target)},
            carry,
            verifyKeyWasCopied};
}

std::vector<Step> joinSteps(const SetupState &state)
{
    const SetupNode &first = state.spec.nodes[0];
    const NodeName &second = state.spec.nodes[1].name;
    QStringList add{u"pvecm"_s, u"add"_s, first.clusterAddress};
    // An interrupted join leaves the key behind, and pvecm then refuses to try again.
    if (state.of(second).has("cman-key") && isRecorded(state, u"cluster"_s))
        add << u"--force"_s << u"1"_s;
    return {recordOwnershipStep({second}, u"cluster"_s),
            copyKeyStep(
                {second, u"/root/.ssh/id_rsa.pub"_s, first.name, u"/root/.ssh/authorized_keys"_s}),
            copyKeyStep({first.name, u"/etc/ssh/ssh_host_rsa_key.pub"_s, second,
                         u"/root/.ssh/known_hosts"_s, first.clusterAddress.toUtf8() + ' '}),
            stepWithStateTests({.title = Message::tr("Add %1 to the cluster", {second.text()}),
                                .copies = CopyEffects::none(),
                                .timeout = 5min,
                                .pointOfNoReturn = true},
                               {{second, commandLine(add)}},
                               {bothNodesJoinedTest(second), bothNodesJoinedTest(first.name)})};
}

// A single node may lack quorum, in which case its init script fails although cman is running.
Step startCmanOnNodesStep(const SetupState &state, const QList<NodeName> &nodes)
{
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const NodeName &node : nodes) {
        commands.append({node, visibleScript("service cman start || cman_tool status")});
        if (state.of(state.spec.peerOf(node).name).has("cluster-conf"))
            tests << bothNodesJoinedTest(node);
    }
    return stepWithStateTests(
        {.title = Message::tr("Start cman on %1", {listOf(nodes, &NodeName::text)}),
         .copies = CopyEffects::none(),
         .timeout = 5min,
         .pointOfNoReturn = true},
        commands, tests);
}

void planCman(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const NodeName second = state.spec.nodes[1].name;
    QList<NodeName> stopped = state.spec.nodeNames();
    stopped.removeIf([&state](const NodeName &node) {
        return !state.of(node).has("cluster-conf") || surveyedCmanStatus(state.of(node));
    });
    if (stopped.size() == 2 && !configOf(state).fenceDevices.isEmpty())
        block(plan, "setup.cluster.cold",
              Message::tr(
                  "cman is stopped on both nodes, and the first to start would fence the other. "
                  "Use the “Whole cluster” actions."));
    plan.title = Message::tr("Start cman on %1", {listOf(stopped, &NodeName::text)});
    if (!stopped.isEmpty())
        plan.steps.push_back(startCmanOnNodesStep(state, stopped));
    if (state.of(second).has("cluster-conf"))
        return;
    plan.job.formsCluster = true;
    plan.title = Message::tr("Create the cluster %1", {state.spec.clusterName});
    plan.confirmation = {ConfirmationKind::TypeName, second.text(), false};
    warn(plan, "setup.cluster.join",
         Message::tr(
             "The contents of /etc/pve on %1, including users, storage and root's authorized SSH "
             "keys, will be replaced with those of %2. This cannot be undone.",
             {second.text(), state.spec.nodes[0].name.text()}));
    warn(plan, "setup.cluster.quorum",
         Message::tr("%1 loses quorum for a few seconds while %2 joins. Its guests keep running.",
                     {state.spec.nodes[0].name.text(), second.text()}));
    if (!state.of(state.spec.nodes[0].name).has("cluster-conf"))
        plan.steps.push_back(pvecmCreateStep(state.spec));
    append(plan.steps, joinSteps(state));
}

std::vector<Step> allCmanSteps(const SetupSpec &spec)
{
    ActionPlan plan;
    planCman({{spec}, {}}, plan);
    return plan.steps;
}

StageConfirmations cmanConfirmations(const SetupState &state)
{
    const NodeName &second = state.spec.nodes[1].name;
    if (state.of(second).has("cluster-conf"))
        return {};
    return {{second.text()}};
}
} // namespace

StateTest bothNodesJoinedTest(const NodeName &node)
{
    return {node, visibleScript(hasMembersScript, {u"2"_s}),
            Message::tr("%1 has no quorum or does not see the other node. Check “pvecm status”.",
                        {node.text()})};
}

Stage cmanStage()
{
    return {.id = "cluster",
            .title = Message::tr("Cluster"),
            .purpose
            = Message::tr("Creates the Proxmox VE cluster on the first node, and adds the second."),
            .check = checkCman,
            .plan = planCman,
            .undo = nullptr,
            .allSteps = allCmanSteps,
            .confirmations = cmanConfirmations};
}
} // namespace Core::Pve3
