// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerstack.h"

#include "core/clusterconf/fencedevicebmcs.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/pacemakerdependencies.h"
#include "core/model/prediction/loadedconfig.h"
#include "core/model/prediction/takeover.h"
#include "core/parse/pacemakersimulation.h"
#include "core/stack/corosync/corosyncprobes.h"
#include "core/stack/corosync/corosyncstack.h"
#include "core/stack/pacemaker/databaseadvice.h"
#include "core/stack/pacemaker/pacemakercauses.h"
#include "core/stack/pacemaker/pacemakereffects.h"
#include "core/stack/pacemaker/pacemakerfencing.h"
#include "core/stack/pacemaker/pacemakerplacement.h"
#include "core/stack/pacemaker/pacemakerplan.h"
#include "core/stack/pacemaker/pacemakerprobes.h"
#include "core/stack/pacemaker/pacemakerproblems.h"
#include "core/stack/pacemaker/pacemakerscripts.h"
#include "core/stack/pacemaker/pacemakerservice.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr TimeRange agentPowerCutTime{2s, 10s};
constexpr TimeRange typicalStart{1s, 44s};

// At worst the resources start one after the other, and take twice as long as the last time,
// because they recover from a crash.
TimeRange timeToStartResourcesOf(const NodeName &lost, const ClusterSnapshot &snapshot)
{
    constexpr auto scheduling = 3s;
    const PacemakerStatus *status = pacemakerStatusOn(peerOf(snapshot, lost), snapshot);
    if (!status)
        return typicalStart;
    TimeRange time{0s, scheduling};
    bool isComplete = true;
    for (const PacemakerResource &resource : status->resources) {
        if (!resource.nodes.contains(lost)
            || (!isGuest(resource) && resource.role != PacemakerRole::Promoted))
            continue;
        isComplete = isComplete && status->startTimes.contains(baseId(resource.id));
        time.most += 2 * status->startTimes.value(baseId(resource.id));
    }
    return isComplete ? time
                      : TimeRange{typicalStart.least, time.most - scheduling + typicalStart.most};
}

// Other resources reserve no memory of their own.
bool isVirtualMachine(const PacemakerResource &resource)
{
    static const QStringList agents{QStringLiteral("VirtualDomain"), QStringLiteral("Xen"),
                                    QStringLiteral("docker"), QStringLiteral("podman"),
                                    QStringLiteral("lxc")};
    return agents.contains(resource.agent.section(u':', -1));
}

// If corosync.conf has only addresses, Pacemaker names the nodes by host name in all its output: "1
// node1 member" (crm_node -l).
void applyPacemakerNodeNames(ClusterConfig &config, const QByteArray &list)
{
    for (const QByteArray &line : list.split('\n')) {
        const QByteArrayList fields = line.simplified().split(' ');
        for (ConfiguredNode &node : config.nodes) {
            if (fields.size() > 1 && node.id > 0 && fields[0].toInt() == node.id
                && node.name.text() == node.address)
                node.name = NodeName(QString::fromUtf8(fields[1]));
        }
    }
}

// From `crm_node -l`, where a remote node has no numeric id.
QList<ConfiguredNode> nodesKnownToPacemaker(const QByteArray &list)
{
    QList<ConfiguredNode> nodes;
    for (const QByteArray &line : list.split('\n')) {
        const QByteArrayList fields = line.simplified().split(' ');
        if (const uint id = fields.first().toUInt(); id > 0 && fields.size() > 1)
            nodes.append({.name = NodeName(QString::fromUtf8(fields[1])), .id = int(id)});
    }
    return nodes;
}

// The status from the node that mostReliableHaStatus() selects.
const PacemakerStatus *authoritativeStatus(const ClusterSnapshot &snapshot, EvidenceRef &evidence)
{
    return mostReliableHaStatus(snapshot, &evidence) ? pacemakerStatusOn(evidence.machine, snapshot)
                                                     : nullptr;
}

class PacemakerStack : public CorosyncStack
{
public:
    PacemakerStack();
    std::optional<FailoverTimes> times(const NodeName &lost,
                                       const ClusterSnapshot &snapshot) const override;
    bool ignoresQuorum(const NodeName &node, const ClusterSnapshot &snapshot) const override
    {
        const PacemakerStatus *status = pacemakerStatusOn(node, snapshot);
        return status && status->options.withoutQuorum == u"ignore";
    }
    bool stopsWithoutQuorum(const GuestView &guest, const ClusterSnapshot &snapshot) const override;
    bool awaitsFencing(const NodeName &victim, const NodeName &by,
                       const ClusterSnapshot &snapshot) const override;
    Message fenceReason(const NodeName &node, const ClusterSnapshot &snapshot) const override;
    bool hasLeftCleanly(const NodeName &node, const QDateTime &memberAt,
                        const ClusterSnapshot &snapshot) const override
    {
        const PacemakerStatus *status = pacemakerStatusOn(peerOf(snapshot, node), snapshot);
        return status && isCleanlyOffline(node, memberAt, *status);
    }
    Problems problems(const ClusterSnapshot &snapshot) const override;
    void addCauses(Problems &problems, const QList<GuestView> &,
                   const ClusterSnapshot &snapshot) const override;
    Verdict okServiceVerdict(const Verdict &ofGuests,
                             const ClusterSnapshot &snapshot) const override;
    std::optional<QList<FailureCount>>
    failureCounts(const ClusterSnapshot &snapshot) const override;
    Consequence haManager(const NodeName &node, const ClusterSnapshot &snapshot) const override;
    Consequence fencing(const NodeName &victim, bool isBmcAlsoLost, const NodeName &by,
                        const ClusterSnapshot &snapshot) const override
    {
        return pacemakerFencing(victim, isBmcAlsoLost, by, snapshot);
    }
    GuestFate recovery(const GuestView &guest, const NodeName &to,
                       const ClusterSnapshot &snapshot) const override
    {
        return predictPlacement(guest, to, snapshot);
    }
    GuestFate storage(const GuestRestart &restart) const override;
    GuestFate network(const GuestRestart &restart) const override;
    Consequence memory(const QList<GuestView> &guests, const NodeName &to, const Takeover &takeover,
                       const ClusterSnapshot &snapshot) const override;
    bool requiresFencing(const NodeName &by, const ClusterSnapshot &snapshot) const override
    {
        const PacemakerStatus *status = pacemakerStatusOn(by, snapshot);
        return !status || status->options.fencing.value_or(true);
    }
    NodeName fenceRaceWinner(const ClusterSnapshot &snapshot) const override
    {
        return nodeWithLongerFenceDelay(snapshot);
    }
    std::optional<GuestFate> effectOnSurvivorGuest(const GuestView &guest, const NodeName &survivor,
                                                   const ClusterSnapshot &snapshot) const override
    {
        return predictSideEffect(guest, survivor, snapshot);
    }
    QList<Consequence> nonGuestLosses(const NodeName &survivor,
                                      const ClusterSnapshot &snapshot) const override
    {
        return predictNonGuestLosses(survivor, snapshot);
    }
    std::optional<GuestFate> outcomeAfterNetworkLoss(const GuestView &guest,
                                                     const ClusterSnapshot &snapshot) const override
    {
        return predictNetworkLoss(guest, snapshot);
    }
    Problems checks(const ClusterSnapshot &snapshot) const override
    {
        return pacemakerChecks(snapshot) + databaseAdvice(snapshot)
            + CorosyncStack::checks(snapshot);
    }
    bool canRestoreNodes() const override { return true; }
    bool reliesOnBmcs(const ClusterSnapshot &snapshot) const override
    {
        return !fencesOnlyWithSbd(snapshot);
    }
    void describeMaintenance(Problem &mode, const ClusterSnapshot &snapshot) const override
    {
        describePacemakerMode(mode, snapshot);
    }
    bool isInMaintenance(const NodeName &node, const ClusterSnapshot &snapshot) const override
    {
        return isPacemakerNodeOutOfService(node, snapshot);
    }
    bool isInStandby(const NodeName &node, const ClusterSnapshot &snapshot) const override
    {
        return isPacemakerNodeInStandby(node, snapshot);
    }
    void applyVerb(const Verb &verb, const QList<GuestView> &,
                   ClusterSnapshot &snapshot) const override
    {
        applyPacemakerEffects(verb, snapshot);
    }
    Message fixedDrbdRoleReason(const NodeName &node,
                                const ClusterSnapshot &snapshot) const override;

    QList<Provider> providers() const override
    {
        // On Proxmox VE, crm_mon may be installed although Pacemaker is not used.
        return withCorosync({.id = QStringLiteral("pacemaker"),
                             .commands = {QStringLiteral("crm_mon")},
                             .otherwise = {QStringLiteral("ha-manager")},
                             .makeProbes = pacemakerProbes});
    }
    // Also matches corosync alone, which is treated as a cluster that lacks Pacemaker.
    QString platformName() const override { return QStringLiteral("Pacemaker"); }
    bool matchesProviders(const QStringList &providers) const override
    {
        return providers.contains(u"pacemaker") || providers.contains(u"corosync");
    }
    QByteArrayList peerQueries() const override;
    Expected<Peers> parsePeers(const QByteArrayList &outputs) const override;
    PlanOfVerb planOf(VerbKind verb) const override { return pacemakerPlannerFor(verb); }
};
} // namespace

const PacemakerStatus *pacemakerStatusOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *status = freshFact(snapshot, node, &Machine::pacemaker);
    return status && status->answer.code == 0 ? status : nullptr;
}

PacemakerPins pinsIn(const ClusterSnapshot &snapshot, EvidenceRef *evidence)
{
    for (const NodeFact<PacemakerPins> &report : reportsOfFact(snapshot, &Machine::pacemakerPins)) {
        if (evidence)
            *evidence = report.evidence;
        return report.reported;
    }
    return {};
}

// A guest's requested stop is stored in the cluster configuration.
PacemakerStack::PacemakerStack()
    : CorosyncStack(
        {{QStringLiteral("Pacemaker"), QStringLiteral("corosync.conf"), QStringLiteral("corosync"),
          Message::tr("Pacemaker stops the resources on that node, unless configured otherwise")},
         {QStringLiteral("/etc/corosync/corosync.conf"),
          QStringLiteral("/etc/corosync/corosync.conf.new"),
          QStringLiteral("/etc/corosync/corosync.conf")},
         true,
         false,
         Message::tr("To keep a resource off, stop it through Pacemaker first "
                     "(target-role=Stopped). It will stay stopped until you start it manually"),
         QT_TRANSLATE_NOOP("Core", "without quorum, %1 cannot fence or start resources")})
{
}

std::optional<FailoverTimes> PacemakerStack::times(const NodeName &lost,
                                                   const ClusterSnapshot &snapshot) const
{
    const std::optional<ClusterConfig> config = loadedConfigOf(peerOf(snapshot, lost), snapshot);
    if (!config)
        return std::nullopt;
    const std::optional<TimeRange> delay = totalFenceDelay(lost, snapshot);
    if (!delay)
        return std::nullopt;
    const TimeRange noticed = nodeLossDetectionTime(*config);
    // The quorum server votes only once it has lost the node too, after 1.2 times its timeout.
    const std::optional<QuorumServer> &server = config->quorumServer;
    const TimeRange vote{0s,
                         server ? std::max(server->timeout * 12 / 10 - noticed.most, 0ms) : 0ms};
    // The controller waits after every event that aborts a transition (abort_transition_graph). The
    // node loss is such an event. A new DC or a quorum change can add another wait before the
    // fencing, and so can the fencing itself or a new promotion score before the resources start.
    const std::chrono::milliseconds pause = transitionDelayOn(peerOf(snapshot, lost), snapshot);
    return FailoverTimes{noticed, vote + TimeRange{pause, 2 * pause} + *delay + agentPowerCutTime,
                         TimeRange{0s, pause} + timeToStartResourcesOf(lost, snapshot)};
}

bool PacemakerStack::stopsWithoutQuorum(const GuestView &guest,
                                        const ClusterSnapshot &snapshot) const
{
    return guest.service && !runsWithoutQuorum(guest, guest.hosts.value(0), snapshot);
}

bool PacemakerStack::awaitsFencing(const NodeName &victim, const NodeName &by,
                                   const ClusterSnapshot &snapshot) const
{
    const PacemakerStatus *status = pacemakerStatusOn(by, snapshot);
    const PacemakerNode *node
        = status ? firstWith(status->nodes, &PacemakerNode::name, victim) : nullptr;
    return node && node->unclean;
}

Message PacemakerStack::fenceReason(const NodeName &node, const ClusterSnapshot &snapshot) const
{
    const PacemakerStatus *status = pacemakerStatusOn(peerOf(snapshot, node), snapshot);
    return status ? fenceReasonOf(node, *status) : Message();
}

Problems PacemakerStack::problems(const ClusterSnapshot &snapshot) const
{
    EvidenceRef evidence;
    const PacemakerStatus *status = authoritativeStatus(snapshot, evidence);
    return status ? resourceProblems(*status, evidence) : Problems();
}

void PacemakerStack::addCauses(Problems &problems, const QList<GuestView> &,
                               const ClusterSnapshot &snapshot) const
{
    EvidenceRef evidence;
    const PacemakerStatus *status = authoritativeStatus(snapshot, evidence);
    if (!status)
        return;
    addPacemakerCauses(problems, *status);
    if (const PacemakerConfig *config = pacemakerConfigOf(snapshot))
        addDrbdAgentCauses(problems, *status, *config);
}

Verdict PacemakerStack::okServiceVerdict(const Verdict &ofGuests,
                                         const ClusterSnapshot &snapshot) const
{
    EvidenceRef evidence;
    const PacemakerStatus *status = authoritativeStatus(snapshot, evidence);
    return status ? withCloneStatus(ofGuests, *status, evidence) : ofGuests;
}

std::optional<QList<FailureCount>>
PacemakerStack::failureCounts(const ClusterSnapshot &snapshot) const
{
    EvidenceRef evidence;
    const PacemakerStatus *status = authoritativeStatus(snapshot, evidence);
    if (!status || status->coordinator.isEmpty())
        return std::nullopt;
    return failureCountsOf(*status, evidence);
}

Consequence PacemakerStack::haManager(const NodeName &node, const ClusterSnapshot &snapshot) const
{
    const Machine &machine = machineOf(snapshot, node);
    const auto result = [&](VerdictState state, const char *text) {
        return Consequence{state,
                           message(text, {words().haManager, node.text()}),
                           QStringLiteral("rule 19"),
                           {machine.pacemaker.evidence}};
    };
    const PacemakerStatus *status = freshFact(machine, machine.pacemaker);
    if (!status)
        return result(VerdictState::Unknown,
                      QT_TRANSLATE_NOOP("Core", "%2 has not reported the status of %1"));
    const PacemakerNode *member = firstWith(status->nodes, &PacemakerNode::name, node);
    if (status->answer.code != 0 || (member && !member->online))
        return result(VerdictState::Warning, QT_TRANSLATE_NOOP("Core", "%1 is not active on %2"));
    return result(VerdictState::Ok, QT_TRANSLATE_NOOP("Core", "%1 is active on %2"));
}

// The CIB does not record which disks a resource uses, so every DRBD resource is considered.
GuestFate PacemakerStack::storage(const GuestRestart &restart) const
{
    const Machine &survivor = machineOf(restart.snapshot, restart.to);
    const bool hasDrbd = survivor.drbd.value && !survivor.drbd.value->resources.isEmpty();
    GuestFate fate
        = restart.takeover.checkAllReplicasOn(restart.to, restart.guest, restart.replicationCut);
    if (fate.fate == Fate::Restarts && !hasDrbd)
        fate.why = Message::tr("restart on %1 (no DRBD disk to check)", {restart.to.text()});
    return fate;
}

// Each agent checks its own interface when Pacemaker probes it, and a failed probe bans the node.
GuestFate PacemakerStack::network(const GuestRestart &restart) const
{
    const PacemakerStatus *status = pacemakerStatusOn(restart.to, restart.snapshot);
    const QList<EvidenceRef> evidence{machineOf(restart.snapshot, restart.to).pacemaker.evidence};
    if (!status)
        return recoveryResult(Fate::Unknown,
                              QT_TRANSLATE_NOOP("Core", "%1 has not reported its state"),
                              {words().haManager}, evidence);
    return recoveryResult(
        Fate::Restarts,
        QT_TRANSLATE_NOOP("Core", "depends on Pacemaker's monitors and connectivity rules on %1"),
        {restart.to.text()}, evidence);
}

Consequence PacemakerStack::memory(const QList<GuestView> &guests, const NodeName &to,
                                   const Takeover &takeover, const ClusterSnapshot &snapshot) const
{
    const PacemakerStatus *status = pacemakerStatusOn(to, snapshot);
    const bool needsMemory = !status
        || std::ranges::any_of(status->resources, [&guests](const PacemakerResource &resource) {
               return isVirtualMachine(resource)
                   && firstWith(guests, &GuestView::id, idFromGuestName(resource.id));
           });
    if (needsMemory)
        return takeover.checkMemoryFor(guests, to);
    return {VerdictState::Ok,
            Message::tr("no VMs or containers to restart on %1", {to.text()}),
            QStringLiteral("rule 20"),
            {machineOf(snapshot, to).pacemaker.evidence}};
}

// The DRBD agent would treat a role that it did not set as a failure. Pacemaker does not report
// which DRBD resource an agent manages.
Message PacemakerStack::fixedDrbdRoleReason(const NodeName &node,
                                            const ClusterSnapshot &snapshot) const
{
    const PacemakerStatus *status = pacemakerStatusOn(node, snapshot);
    for (const PacemakerResource &resource :
         status ? status->resources : QList<PacemakerResource>()) {
        if (resource.managed && resource.agent.endsWith(QStringLiteral(":drbd")))
            return Message::tr("Pacemaker controls which node is Primary (%1). First move the "
                               "resources that depend on %1, or set it to unmanaged",
                               {resource.within.isEmpty() ? resource.id : resource.within});
    }
    return {};
}

QByteArrayList PacemakerStack::peerQueries() const
{
    return {corosyncConfQuery, "timeout 5 crm_node -l 2>/dev/null", fenceDevicesScript(),
            "timeout 5 crm_node --name 2>/dev/null", ownNodeIdQuery};
}

Expected<Peers> PacemakerStack::parsePeers(const QByteArrayList &outputs) const
{
    Expected<Peers> peers = peersFromCorosyncConf(outputs.at(0));
    if (!peers)
        return peers;
    if (peers->configuration.nodes.isEmpty()) // corosync 2 with multicast needs no nodelist
        peers->configuration.nodes = nodesKnownToPacemaker(outputs.at(1));
    applyPacemakerNodeNames(peers->configuration, outputs.at(1));
    peers->self = nodeWithOwnId(peers->configuration, outputs.at(4));
    if (peers->self.isEmpty())
        peers->self = NodeName(QString::fromUtf8(outputs.at(3)).trimmed());
    if (const Expected<PacemakerFencer> fencer = parsePacemakerFencer(outputs.at(2)))
        peers->bmcs = bmcsOfFenceDevices(fencer->devices);
    if (!peers->bmcs.isEmpty())
        peers->notes
            = {Message::tr("The BMC addresses come from the fence devices. Check that each "
                           "one belongs to its node.")};
    return peers;
}

const Stack &pacemakerStack()
{
    static const PacemakerStack stack;
    return stack;
}
} // namespace Core
