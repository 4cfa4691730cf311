// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/clusterlinks.h"

#include "core/action/steps/steps.h"
#include "core/clusterconf/corosyncrecipes.h"
#include "core/clusterconf/corosynctext.h"
#include "core/setup/corosyncchange.h"

namespace Core
{
namespace
{
quint32 corosyncConfVersionOn(const MachineSurvey &survey)
{
    return corosyncVersion(CorosyncText(QString::fromUtf8(survey.corosyncConf))).value_or(0);
}

// Returns the node that an interrupted change did not reach, or an empty name. Its peer has a newer
// file that neither node has loaded. This does not apply to pmxcfs, which replicates the file.
NodeName nodeWithOlderFile(const SetupState &state)
{
    if (!state.isPairUp() || corosyncHomeOf(state) == CorosyncHome::Pmxcfs)
        return {};
    for (const NodeName &node : state.spec.nodeNames()) {
        const MachineSurvey &peer = state.of(state.spec.peerOf(node).name);
        if (corosyncConfVersionOn(peer) > corosyncConfVersionOn(state.of(node))
            && corosyncConfVersionOn(peer) > peer.value("running-version").toUInt())
            return node;
    }
    return {};
}

void checkConfAndKeysMatch(const SetupState &state, StageReport &report)
{
    const MachineSurvey &first = state.of(state.spec.nodes[0].name);
    const MachineSurvey &second = state.of(state.spec.nodes[1].name);
    if (first.corosyncConf != second.corosyncConf && nodeWithOlderFile(state).isEmpty())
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
        && corosyncLinkNumbers(state.of(state.spec.nodes[0].name).corosyncConf).size() < 2;
}

void planSecondLink(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Add the second corosync link");
    const SetupSpec &spec = request.state.spec;
    const QByteArray &conf = request.state.of(spec.nodes[0].name).corosyncConf;
    QStringList addresses;
    for (const QString &name : corosyncNodeNames(conf)) {
        const bool isFirst
            = name == spec.nodes[0].name.text() || name == spec.nodes[0].clusterAddress;
        addresses << spec.nodes[isFirst ? 0 : 1].replicationAddress;
    }
    addCorosyncChange(request, withSecondLink(conf, addresses, runningLintContext(request)), plan);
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

void planFileCopy(const SetupState &state, const NodeName &node, ActionPlan &plan)
{
    const NodeName &peer = state.spec.peerOf(node).name;
    plan.title = Message::tr("Copy %1 to %2", {QStringLiteral("corosync.conf"), node.text()});
    warn(plan, "setup.cluster.reload",
         Message::tr("corosync.conf was changed but never loaded. If setup did not make this "
                     "change, review the file on the Configuration page first."));
    plan.steps.push_back(
        writeStep({node, corosyncConfPathIn(CorosyncHome::EachNode), state.of(peer).corosyncConf},
                  state.of(node).corosyncConf));
}
} // namespace

void checkConfiguredPair(const SetupState &state, StageReport &report)
{
    if (state.isConfigured(state.spec.nodes[0].name)
        && state.isConfigured(state.spec.nodes[1].name))
        checkConfAndKeysMatch(state, report);
    if (state.isPairUp())
        checkCorosyncLinks(state, report);
}

std::optional<StageReport> runningPairReport(const SetupState &state, const StageReport &report)
{
    if (!nodeWithOlderFile(state).isEmpty())
        return report.withConclusion(StageState::Ready, Message::tr("Configuration not copied"));
    if (state.isPairUp() && state.needsReload())
        return report.withConclusion(StageState::Ready, Message::tr("Configuration not reloaded"));
    if (state.isPairUp() && !needsSecondLink(state))
        return report.withConclusion(StageState::Done, Message::tr("Both nodes are members"));
    return std::nullopt;
}

void planRunningPair(const StageRequest &request, ActionPlan &plan)
{
    if (const NodeName node = nodeWithOlderFile(request.state); !node.isEmpty())
        planFileCopy(request.state, node, plan);
    else if (request.state.needsReload())
        planReload(request, plan);
    else
        planSecondLink(request, plan);
}
} // namespace Core
