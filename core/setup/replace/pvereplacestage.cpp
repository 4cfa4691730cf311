// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/pvereplacestage.h"

#include "core/action/node/restoreplan.h"
#include "core/plan/jobstages.h"
#include "core/setup/networkstage.h"
#include "core/setup/pve/pveclusterstage.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/pve/pveserversstage.h"
#include "core/setup/replace/newpools.h"
#include "core/setup/replace/pverejoinsteps.h"
#include "core/setup/replace/replacenodestage.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// A first join that failed halfway also leaves a listed node without a cluster, but no QDevice.
NewNode newPveNodeOf(const SetupState &state)
{
    for (const NodeName &name : state.spec.nodeNames()) {
        const NewNode node{state, name, state.spec.peerOf(name).name};
        if (!state.isConfigured(node.survivor)
            || !(node.usesQdevice() || node.source().has("guest")))
            continue;
        const bool isMissing = state.surveys.contains(name)
            ? !state.isConfigured(name)
            : node.source().quorum.value_or(CorosyncQuorum()).nodes.size() < 2;
        const bool isHalfJoined = node.source().has("replacement-unfinished")
            && pveRecord(state, replacedNodeRecord.toString()) == name.text();
        if (isMissing || isHalfJoined)
            return node;
    }
    return {state, {}};
}

// The new node inherits their configuration, but has their disks only if its pool survived.
void checkGuestsLeftBehind(const NewNode &node, StageReport &report)
{
    QStringList replicated;
    QStringList others;
    for (const PveSetupGuest &guest : pveGuestsIn(node.source())) {
        const QString snapshot = u"@__replicate_%1-"_s.arg(guest.id);
        if (guest.node != node.name || !node.survey().values("replica").filter(snapshot).isEmpty())
            continue;
        (pveReplicationJobOf(guest, node.state) ? replicated : others) << guest.idText();
    }
    if (!replicated.isEmpty())
        report.block(
            "setup.replace.guests",
            Message::tr("These guests belong to %1, but only %2 has their disks: %3. Power "
                        "%1 off, take them over, then power it on again.",
                        {node.name.text(), node.survivor.text(), replicated.join(u", ")}));
    if (!others.isEmpty())
        report.warn("setup.replace.unreplicated",
                    Message::tr("These guests belong to %1 and have no replica: %2. If their disks "
                                "were lost, restore them from a backup afterwards.",
                                {node.name.text(), others.join(u", ")}));
}

void checkGuestBridges(const NewNode &node, StageReport &report)
{
    static const QRegularExpression card(uR"(\bbridge=([\w.-]+))"_s);
    const QString files = QString::fromUtf8(pveGuestFiles(node.source()));
    QStringList used;
    for (const QRegularExpressionMatch &match : card.globalMatch(files))
        used << match.captured(1);
    for (const QString &link : node.source().values("link-mtu")) {
        const QString bridge = link.section(u' ', 0, 0);
        if (used.contains(bridge) && !node.survey().values("link-mtu").contains(link))
            report.block("setup.replace.bridge",
                         Message::tr("Guests use the bridge %1, with an MTU of %2. Create it on %3 "
                                     "under System > Network.",
                                     {bridge, link.section(u' ', 1), node.name.text()}));
    }
}

void checkBlankPveNode(const NewNode &node, StageReport &report)
{
    const SetupState &state = node.state;
    checkReplacementIsSafe(node, report);
    report.findings << pveServersStage().check(state).findings
                    << networkStage().check(state).findings;
    // The first repeats the comparison of the releases, and the second judges a new cluster.
    report.findings.removeIf([](const Finding &found) {
        return found.id == u"setup.replace.release" || found.id == u"setup.link.single";
    });
    if (node.survey().corosyncConf.isEmpty())
        checkJoiningNode(state, node.name, report);
    checkGuestBridges(node, report);
    checkNewPools(node, report);
    if (!hasPoolToImport(node))
        checkGuestsLeftBehind(node, report);
}

StageReport pveReplacementReport(const NewNode &node)
{
    const QList<Argument> name{node.name.text()};
    StageReport report;
    if (!node.state.isConfigured(node.name)) {
        checkBlankPveNode(node, report);
        return report.withConclusion(StageState::Ready,
                                     lacksDatasets(node) ? Message::tr("%1 lacks a ZFS pool", name)
                                                         : Message::tr("%1 has not joined", name));
    }
    if (!node.state.isPairUp())
        report.block("setup.pve.offline",
                     Message::tr("The cluster exists, but a node is offline. Check “systemctl "
                                 "status corosync pve-cluster” on both nodes."));
    return report.withConclusion(StageState::Ready,
                                 Message::tr("The join of %1 is not finished", name));
}

StageReport checkPveReplacement(const SetupState &state)
{
    const NewNode node = newPveNodeOf(state);
    if (node.name.isEmpty())
        return {.state = StageState::Skipped, .summary = Message::tr("No node to replace")};
    if (!state.surveys.contains(node.name))
        return absentNodeReport(node);
    return withPveReadinessChecks(state, pveReplacementReport(node));
}

void planPveReplacement(const StageRequest &request, ActionPlan &plan)
{
    const NewNode node = newPveNodeOf(request.state);
    const QString &name = node.name.text();
    const bool hasJoined = node.state.isConfigured(node.name);
    note(plan, "setup.cluster.standby",
         Message::tr("There is no failover until Restore redundancy has copied the data to %1.",
                     {name}));
    const Message joinStage = Message::tr("Prepare and join %1", {name});
    plan.laterStages = {dataCopyStage(node.name)};
    if (!hasJoined && lacksDatasets(node)) {
        planNewPools(node, plan);
        plan.laterStages.prepend(joinStage);
        return closeStage(plan.steps, Message::tr("Prepare the pools"));
    }
    plan.title = Message::tr("Prepare %1 and join it to the cluster", {name});
    plan.changes.othersUnpredicted = true;
    plan.changes.dataUnpredicted = true;
    if (!hasJoined)
        confirmOldSystemIsGone(node, plan);
    plan.steps = hasJoined ? afterPveRejoinSteps(node) : pveRejoinSteps(node, request);
    closeStage(plan.steps, joinStage);
}
} // namespace

Stage pveReplaceNodeStage()
{
    Stage stage = replaceNodeStage();
    stage.check = checkPveReplacement;
    stage.plan = planPveReplacement;
    return stage;
}
} // namespace Core
