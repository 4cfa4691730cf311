// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncactivation.h"

#include "core/action/configuration/maskedsecrets.h"
#include "core/action/configuration/nodeconffile.h"
#include "core/action/steps/expectations.h"
#include "core/clusterconf/lintfacts.h"
#include "core/model/health/missedactivation.h"
#include "core/model/prediction/nextconfiguration.h"
#include "core/parse/corosyncconf.h"
#include "core/stack/corosync/corosyncactivationsteps.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr auto fileName = "corosync.conf";

void selectNodesToWrite(CorosyncDraft &draft)
{
    for (const Machine &machine : draft.snapshot.machines) {
        if (machine.kind != MachineKind::Node)
            continue;
        const QuorumState *quorum = freshFact(machine, machine.quorum);
        const bool hasConfig = freshFact(machine, machine.configFile);
        const bool writes = hasConfig && (!draft.shared || (quorum && quorum->quorate));
        if (quorum)
            draft.members << machine.name;
        if (writes && (!draft.shared || draft.writers.isEmpty()))
            draft.writers << machine.name;
        const bool receives = draft.shared ? quorum && quorum->quorate : writes;
        if (!receives)
            draft.warn("conf.member",
                       Message::tr("%1 will miss this file, and may be unable to rejoin with its "
                                   "old one. When it is back, run this command on it: %2",
                                   {machine.name.text(),
                                    corosyncRejoinCommand(machine.name, draft.snapshot)}));
        else if (!quorum)
            draft.warn(
                "conf.member",
                Message::tr(
                    "corosync is not responding on %1. It will read the new file at its next start",
                    {machine.name.text()}));
    }
    if (draft.writers.isEmpty())
        draft.find(Severity::Blocker, "conf.quorum",
                   draft.shared ? Message::tr("No node has quorum, so /etc/pve is read-only")
                                : Message::tr("No node has returned its %1",
                                              {QString::fromLatin1(fileName)}));
}

QByteArray committedChecksumOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine machine = snapshot.machines.value(node);
    return machine.configFile.value ? machine.configFile.value->sha256 : QByteArray();
}

void checkFileUnchanged(CorosyncDraft &draft)
{
    const auto isOpened = [&](const NodeName &node) {
        return committedChecksumOn(node, draft.snapshot) == draft.request.openedSha256;
    };
    if (draft.writers.isEmpty())
        return;
    if (std::ranges::none_of(draft.writers, isOpened))
        return draft.block(
            "conf.changed",
            Message::tr("%2 on %1 has been modified by someone else since it was opened",
                        {draft.writers.first().text(), QString::fromLatin1(fileName)}));
    if (draft.request.openedSha256 == sha256Of(draft.request.text))
        draft.block("conf.same", Message::tr("There is nothing to change"));
    for (const NodeName &node : std::as_const(draft.writers)) {
        if (!isOpened(node))
            draft.warn("conf.differs",
                       Message::tr(
                           "%2 on %1 differs from the file that was opened and will be overwritten",
                           {node.text(), QString::fromLatin1(fileName)}));
    }
}

void checkNewCorosyncConf(CorosyncDraft &draft)
{
    blockMaskedSecrets(draft.plan, draft.request.text);
    addLintFindings(draft.plan, lintCorosync(draft.request.text, draft.facts),
                    lintCorosync(draft.request.running, draft.facts));
    if (!draft.writers.isEmpty() && draft.request.running.isEmpty())
        draft.block("conf.running",
                    Message::tr("The running corosync.conf has not been read yet. Try again"));
    const QString name = draft.conf.value(u"totem.cluster_name");
    if (!draft.snapshot.clusterName.isEmpty() && !name.isEmpty()
        && name != draft.snapshot.clusterName)
        draft.block("conf.name",
                    Message::tr("The file is for cluster %1, but this is cluster %2. A running "
                                "cluster cannot be renamed",
                                {name, draft.snapshot.clusterName}));
}

// Returns null if the new file does not list that member, or its ID cannot be derived from the
// file.
const NodelistEntry *nodelistEntryOf(const CorosyncDraft &draft, const CorosyncNode &member)
{
    const auto found = std::ranges::find_if(draft.nodes, [&](const NodelistEntry &node) {
        if (node.nodeId > 0)
            return node.nodeId == member.id;
        // With clear_node_high_bit, a generated ID lacks the first bit of the address.
        return node.effectiveId() << 1U == member.id << 1U || node.name == member.name.text()
            || node.address(0) == member.name.text();
    });
    return found == draft.nodes.end() ? nullptr : &*found;
}

void checkMembers(CorosyncDraft &draft)
{
    for (const auto &observer : reportsOfFact(draft.snapshot, &Machine::corosync)) {
        if (observer.reported.nodes.size() > draft.partition.size())
            draft.partition = observer.reported.nodes;
    }
    const bool idsAreKnown = std::ranges::count(draft.nodes, 0U, &NodelistEntry::effectiveId) == 0;
    for (const CorosyncNode &member : std::as_const(draft.partition)) {
        if (!draft.nodes.isEmpty() && idsAreKnown && !nodelistEntryOf(draft, member))
            draft.block("conf.member.removed",
                        Message::tr("%1 is a member with node ID %2, which the new nodelist does "
                                    "not have. Stop the cluster on that node first",
                                    {member.name.text(), QString::number(member.id)}));
        // Every member reloads its own file, so all of them must get the new one.
        const bool isWritten = std::ranges::any_of(draft.writers, [&](const NodeName &node) {
            const CorosyncQuorum *localQuorum = freshFact(draft.snapshot, node, &Machine::corosync);
            return localQuorum && localQuorum->nodeId == member.id;
        });
        if (!draft.shared && !isWritten)
            draft.block("conf.member.unreachable",
                        Message::tr("%1 is a member but is unreachable from here, so the nodes "
                                    "would run different files. Reconnect to it first",
                                    {member.name.text()}));
    }
}

// The link status is compared with the new file, because the file on disk may not be the one that
// corosync runs.
bool keepsLink(const NodelistEntry &node, const CorosyncLink &link)
{
    const QString address = node.address(link.number);
    const bool areComparable
        = addressKind(address) == AddressKind::Ipv4 && addressKind(link.from) == AddressKind::Ipv4;
    return link.connected && !address.isEmpty() && (!areComparable || address == link.from);
}

void checkConnectedLinks(CorosyncDraft &draft)
{
    const bool removesLink = std::ranges::any_of(draft.changes, [](const CorosyncChange &change) {
        return !change.after && linkOfKey(change.key());
    });
    for (const auto &observer : reportsOfFact(draft.snapshot, &Machine::corosync)) {
        const auto self = std::ranges::find(observer.reported.nodes, true, &CorosyncNode::local);
        const NodelistEntry *node
            = self == observer.reported.nodes.end() ? nullptr : nodelistEntryOf(draft, *self);
        if (!node || observer.reported.nodes.size() < 2)
            continue;
        const QString name = observer.machine.name.text();
        const CorosyncLinks *links = freshFact(observer.machine, observer.machine.corosyncLinks);
        const auto isLost = [&](const CorosyncPeer &peer) {
            return std::ranges::none_of(
                peer.links, [&](const CorosyncLink &link) { return keepsLink(*node, link); });
        };
        if (removesLink && (!links || links->peers.isEmpty()))
            return draft.block("conf.links",
                               Message::tr("The link status of %1 is unknown, so no link can be "
                                           "removed. Check “corosync-cfgtool -s” there",
                                           {name}));
        if (links && std::ranges::any_of(links->peers, isLost))
            return draft.block(
                "conf.links",
                Message::tr("This file would split the cluster: it removes every link that is "
                            "currently connected on %1. Keep at least one connected link",
                            {name}));
    }
}

// corosync applies the new numbers at once. A new device votes only once its daemon runs.
void checkPresentVotes(CorosyncDraft &draft)
{
    const ConfiguredVotes votes = configuredVotes(draft.conf);
    for (const CorosyncNode &member : std::as_const(draft.partition)) {
        const NodelistEntry *node = nodelistEntryOf(draft, member);
        draft.votesAfter += node ? node->votes : 1;
    }
    if (!draft.members.isEmpty() && std::ranges::all_of(draft.members, [&](const NodeName &node) {
            return machineOf(draft.snapshot, node).quorum.value->quorumDeviceVotes > 0;
        }))
        draft.votesAfter += votes.device;
    if (draft.plan.blocked() || draft.conf.isOn(u"quorum.two_node"))
        return;
    if (draft.votesAfter < votes.quorum())
        draft.block("conf.votes.present",
                    Message::tr("Quorum would be lost: this file requires %1 votes and the cluster "
                                "has %2. Bring the missing node or the quorum server back first",
                                {votes.quorum(), draft.votesAfter}),
                    "rule 3");
}

void warnOfRunningQdevice(CorosyncDraft &draft)
{
    const bool isRegistered = std::ranges::any_of(draft.partition, [](const CorosyncNode &member) {
        return member.qdevice && member.qdevice->registered;
    });
    if (isRegistered && !draft.conf.has(u"quorum.device"))
        draft.warn("conf.qdevice",
                   Message::tr("corosync-qdevice is still running and will fail if its section is "
                               "removed from the file. Stop the service on all nodes first"));
}

// If the expected votes are not set, corosync adds up all votes, including the quorum server's.
void warnOfNextFailure(CorosyncDraft &draft)
{
    Expected<ClusterConfig> next = parseCorosyncConf(draft.request.text);
    if (!next)
        return;
    if (!next->expectedVotes) {
        next->expectedVotes = next->quorumServer ? next->quorumServer->votes : 0;
        for (const ConfiguredNode &node : next->nodes)
            *next->expectedVotes += node.votes;
    }
    draft.plan.changes.configuration = *next;
    for (Finding &finding : failoverChangeFindings(*next, draft.snapshot))
        addFinding(draft.plan, std::move(finding));
}

// Repeats Proxmox VE's own advice for any change to the cluster network.
void warnOfWatchdogs(CorosyncDraft &draft)
{
    const HaStatus *ha = mostReliableHaStatus(draft.snapshot);
    if (draft.shared && ha && !ha->disarmed
        && std::ranges::any_of(ha->services, [](const HaService &service) {
               return service.state == ServiceState::Started;
           }))
        draft.warn("conf.watchdog",
                   Message::tr("HA is active. If this file splits the cluster, nodes without "
                               "quorum self-fence after one minute. On Proxmox VE 9 or later, "
                               "“ha-manager crm-command disarm-ha freeze” prevents this"),
                   "rule 1");
}

// The title is also the headline of the outcome and of the audit log entry.
Message activationTitle(const CorosyncDraft &draft)
{
    const QString file = QString::fromLatin1(fileName);
    Message title = draft.version() > 0
        ? Message::tr("Activate version %1 of %2", {qint64(draft.version()), file})
        : Message::tr("Activate %1", {file});
    QStringList daemons;
    if (std::ranges::count(draft.changes, Applies::OnRestart, &CorosyncChange::applies) > 0)
        daemons << QStringLiteral("corosync");
    if (std::ranges::count(draft.changes, Applies::OnQdeviceRestart, &CorosyncChange::applies) > 0)
        daemons << QStringLiteral("corosync-qdevice");
    if (daemons.isEmpty())
        return title;
    return Message::tr("%1 (restart %2 afterwards)",
                       {MessageList{title}, daemons.join(QStringLiteral(", "))});
}
} // namespace

ActionPlan planCorosyncActivation(const ActivationRequest &request, const ClusterSnapshot &snapshot)
{
    const Verb verb{VerbKind::ActivateConfig};
    LintContext facts = lintFacts(snapshot);
    facts.runningCorosync = request.running;
    CorosyncDraft draft{{verb, snapshot, planFor(verb, snapshot)}, request, facts};
    draft.plan.confirmation.reason = true;
    draft.plan.title = activationTitle(draft);
    selectNodesToWrite(draft);
    checkFileUnchanged(draft);
    checkNewCorosyncConf(draft);
    checkMembers(draft);
    checkConnectedLinks(draft);
    checkPresentVotes(draft);
    warnOfRunningQdevice(draft);
    warnOfNextFailure(draft);
    warnOfWatchdogs(draft);
    draft.plan.touches = draft.members;
    for (const NodeName &node : std::as_const(draft.writers)) {
        if (!draft.plan.touches.contains(node))
            draft.plan.touches << node;
    }
    if (!draft.plan.blocked())
        addActivationSteps(draft);
    return draft.plan;
}
} // namespace Core
