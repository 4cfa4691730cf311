// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/activateplan.h"

#include "core/action/configuration/maskedsecrets.h"
#include "core/action/configuration/nodeconffile.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/plandraft.h"
#include "core/clusterconf/lintfacts.h"
#include "core/clusterconf/meaning.h"
#include "core/clusterconf/reader.h"
#include "core/model/prediction/nextconfiguration.h"
#include "core/model/prediction/votes.h"
#include "core/stack/pve3/activatesteps.h"
#include "core/stack/pve3/pathcheck.h"

namespace Core
{
namespace
{
struct ConfDraft : PlanDraft {
    const ActivationRequest &request;
    NodeName node = {}; // the node on which the file is written
    QList<NodeName> members = {}; // currently reachable members
};

void chooseNode(ConfDraft &draft)
{
    for (const Machine &machine : draft.snapshot.machines) {
        if (machine.kind != MachineKind::Node)
            continue;
        if (machine.quorum.known() && machine.quorum.value->quorate) {
            draft.members << machine.name;
            if (draft.node.isEmpty() && machine.configFile.value && !machine.configFile.error)
                draft.node = machine.name;
            continue;
        }
        warnOfMissedVersion(draft.plan, machine.name);
    }
    if (draft.members.isEmpty())
        draft.block(
            "conf.quorum",
            Message::tr(
                "No node is known to have quorum, so /etc/pve is read-only. Restore quorum first. "
                "If the file itself prevents cman from running, use the rescue procedure"),
            "rule 25");
    else if (draft.node.isEmpty())
        draft.block("conf.unread", Message::tr("The currently committed cluster.conf is unknown"),
                    "rule 25");
}

void checkCommitted(ConfDraft &draft)
{
    if (draft.node.isEmpty())
        return;
    const Machine &machine = *draft.snapshot.machines.find(draft.node);
    if (machine.configFile.value->sha256 != draft.request.openedSha256)
        draft.block("conf.changed",
                    Message::tr("Someone else has modified cluster.conf on %1 since you opened it",
                                {draft.node.text()}));
    else if (draft.request.openedSha256 == sha256Of(draft.request.text))
        draft.block("conf.same", Message::tr("There is nothing to change"));
}

// The new vote counts apply at once to the current members.
void checkQuorumIsKept(ConfDraft &draft, const ClusterConfig &next)
{
    for (const NodeName &node : std::as_const(draft.members)) {
        const std::optional<QuorumState> nextQuorum
            = quorumWithConfiguration(next, draft.snapshot.machines.value(node));
        if (!nextQuorum || nextQuorum->quorate)
            continue;
        draft.block(
            "conf.votes.present",
            Message::tr("Quorum would be lost and all HA guests stopped: this file requires %1 "
                        "votes and %2 has %3. Bring the missing node or the quorum disk back first",
                        {qint64(nextQuorum->quorum), node.text(), qint64(nextQuorum->totalVotes)}),
            "rule 3");
        return;
    }
}

// The cluster name from cman, or else from the committed file. If that file is unreadable, the
// snapshot has only the profile's name. Empty if unknown.
QString runningClusterName(const ClusterSnapshot &snapshot)
{
    QString name;
    for (const Machine &machine : snapshot.machines) {
        if (machine.quorum.value && !machine.quorum.value->clusterName.isEmpty())
            return machine.quorum.value->clusterName;
        if (machine.configuration.value)
            name = snapshot.clusterName;
    }
    return name;
}

// The title repeats the restarts, because it also heads the outcome and the audit log entry.
void announceRestarts(ConfDraft &draft)
{
    MessageList restarts;
    for (const ConfChange &change :
         changesBetween(draft.request.running, draft.request.text).value_or(QList<ConfChange>())) {
        if (change.effect == Effect::Live)
            continue;
        const Message restart = effectText(change.effect);
        draft.warn("conf.restart",
                   Message::tr("%1 (%2)", {MessageList{change.text}, MessageList{restart}}));
        if (!restarts.contains(restart))
            restarts << restart;
    }
    if (!restarts.isEmpty())
        draft.plan.title = Message::tr("%1 (%2)", {MessageList{draft.plan.title}, restarts});
}

void addSteps(ConfDraft &draft, quint32 version)
{
    addPathCheck(draft.plan, draft.request.text, draft.request.rootPrefixes, draft.snapshot);
    draft.add(activationSteps({.request = draft.request,
                               .node = draft.node,
                               .members = draft.members,
                               .version = version}));
}
} // namespace

void warnOfMissedVersion(ActionPlan &plan, const NodeName &absent)
{
    warn(plan, "conf.member",
         Message::tr(
             "%1 is not in the quorate partition and will miss this version. It will need a second "
             "start of cman to rejoin: once it is up, choose “Join the cluster” in its menu, or "
             "run “binomectl node CLUSTER join %1”",
             {absent.text()}));
}

quint32 checkNewConf(ActionPlan &plan, const QByteArray &text, const ClusterSnapshot &snapshot,
                     const QByteArray &activeText)
{
    if (text.size() > largestClusterConf)
        block(plan, "conf.size",
              Message::tr("The file exceeds the pmxcfs limit of %1", {Bytes{largestClusterConf}}),
              "rule 25");
    const Expected<ClusterConfig> read = readClusterConfig(text);
    if (!read) {
        addFinding(plan, Severity::Blocker, "conf.broken", read.error().what);
        return 0;
    }
    const QString running = runningClusterName(snapshot);
    if (read->name != running && !running.isEmpty())
        block(plan, "conf.name",
              Message::tr("The file is for cluster %1, but this is cluster %2. A running cluster "
                          "cannot be renamed",
                          {read->name, running}));
    blockMaskedSecrets(plan, text);
    const LintContext facts = lintFacts(snapshot);
    addLintFindings(plan, lint(text, facts), lint(activeText, facts));
    return read->version.value_or(0);
}

ActionPlan planClusterConf(const ActivationRequest &request, const ClusterSnapshot &snapshot)
{
    const Verb verb{VerbKind::ActivateConfig};
    ConfDraft draft{{verb, snapshot, planFor(verb, snapshot)}, request};
    // An activation loses no data, but its reason is useful to the next administrator.
    draft.plan.confirmation.reason = true;
    chooseNode(draft);
    checkCommitted(draft);
    const quint32 version = checkNewConf(draft.plan, request.text, snapshot, request.running);
    if (const Expected<ClusterConfig> next = readClusterConfig(request.text)) {
        draft.plan.changes.configuration = *next;
        checkQuorumIsKept(draft, *next);
        for (Finding &finding : failoverChangeFindings(*next, snapshot))
            addFinding(draft.plan, std::move(finding));
    }
    draft.plan.title = Message::tr("Activate version %1 of cluster.conf", {qint64(version)});
    announceRestarts(draft);
    draft.plan.touches = draft.members;
    if (!draft.plan.blocked())
        addSteps(draft, version);
    return draft.plan;
}
} // namespace Core
