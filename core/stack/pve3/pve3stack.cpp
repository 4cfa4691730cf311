// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/pve3stack.h"

#include "core/clusterconf/reader.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/prediction/isolatedvote.h"
#include "core/model/prediction/loadedconfig.h"
#include "core/model/prediction/takeover.h"
#include "core/parse/iscsi.h"
#include "core/parse/proxmoxve.h"
#include "core/stack/pve3/activateplan.h"
#include "core/stack/pve3/clusvcadm.h"
#include "core/stack/pve3/haguests.h"
#include "core/stack/pve3/pve3plan.h"
#include "core/stack/pve3/pve3probes.h"
#include "core/stack/pve3/pve3problems.h"
#include "core/stack/pve3/rescueplan.h"

#include <QSet>

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// The durations from rule 10.
constexpr TimeRange agent{3s, 20s};
constexpr TimeRange bootAfterFailover{13s, 44s}; // the remainder of the 70 to 120 s of a failover
constexpr auto usualToken = 10s; // cman's default

const ConfiguredNode *configuredNode(const ClusterSnapshot &snapshot, const NodeName &node)
{
    return snapshot.configuration
        ? firstWith(snapshot.configuration->nodes, &ConfiguredNode::name, node)
        : nullptr;
}

// A node is fenced only by members of its fence domain, and only if it was a member itself. A reply
// from the BMC verifies only one method with one device.
std::optional<Consequence> fencingProblemOf(const Machine &victim, const Machine &by,
                                            const ClusterSnapshot &snapshot)
{
    const auto line = [&](VerdictState state, const char *text, const EvidenceRef &evidence) {
        return fencingResult(state, text, {by.name.text(), victim.name.text()}, evidence);
    };
    const EvidenceRef &domainSeen = by.fenceDomain.evidence;
    const FenceDomain *domain = freshFact(by, by.fenceDomain);
    if (isOutsideFenceDomain(by))
        return line(VerdictState::Warning,
                    QT_TRANSLATE_NOOP("Core", "%1 is not in the fence domain and cannot fence"),
                    domainSeen);
    if (!domain)
        return line(VerdictState::Unknown,
                    QT_TRANSLATE_NOOP("Core", "%1 has not reported its fence domain membership"),
                    domainSeen);
    if (domain->victimCount > 0 || domain->victimNow != 0)
        return line(VerdictState::Unknown,
                    QT_TRANSLATE_NOOP("Core", "%1 is waiting for a fencing operation to finish"),
                    domainSeen);
    if (isOutsideFenceDomain(victim))
        return line(
            VerdictState::Warning,
            QT_TRANSLATE_NOOP("Core", "%2 is not in the fence domain and will not be fenced"),
            victim.fenceDomain.evidence);
    const ConfiguredNode *configured = configuredNode(snapshot, victim.name);
    const EvidenceRef &fileSeen = by.configuration.evidence;
    if (!configured)
        return line(
            VerdictState::Unknown,
            QT_TRANSLATE_NOOP(
                "Core", "the fencing configuration of %2 could not be read from cluster.conf"),
            fileSeen);
    if (configured->methods.isEmpty() || configured->methods.first().devices.isEmpty())
        return line(VerdictState::Warning,
                    QT_TRANSLATE_NOOP("Core", "cluster.conf has no fence device for %2"), fileSeen);
    if (configured->methods.first().devices.size() > 1)
        return line(VerdictState::Unknown,
                    QT_TRANSLATE_NOOP("Core", "not all fence devices of %2 are verified"),
                    fileSeen);
    return std::nullopt;
}

const HaGuest *configuredGuest(const ClusterSnapshot &snapshot, std::optional<int> vmid)
{
    return snapshot.configuration && vmid
        ? firstWith(snapshot.configuration->haGuests, &HaGuest::vmid, *vmid)
        : nullptr;
}

bool isExclusive(const HaGuest *configured)
{
    return configured && configured->exclusive;
}

struct Veto {
    Fate fate = Fate::Unknown;
    const char *why = nullptr; // null if there is no restriction
    QString name;
};

// The restrictions in cluster.conf on rgmanager's takeover from a dead node (consider_start in its
// groups.c). `recovery` is not consulted there; it applies to a guest that fails on a running node.
Veto takeoverRestrictionOf(const GuestView &guest, const NodeName &to,
                           const ClusterSnapshot &snapshot, const HaStatus &ha)
{
    const HaGuest *configured = configuredGuest(snapshot, guest.id);
    if (configured && configured->onlyOn && !configured->onlyOn->contains(to))
        return {Fate::StaysDown, QT_TRANSLATE_NOOP("Core", "its failover domain excludes %1"),
                to.text()};
    QSet<int> exclusive;
    if (snapshot.configuration) {
        for (const HaGuest &entry : snapshot.configuration->haGuests) {
            if (entry.exclusive)
                exclusive << entry.vmid;
        }
    }
    if (exclusive.isEmpty())
        return {};
    Veto race;
    for (const HaService &other : ha.services) {
        if (other.state != ServiceState::Started || other.guest == guest.id
            || !(exclusive.contains(other.guest) || isExclusive(configured)))
            continue;
        if (other.owner == to)
            return {Fate::StaysDown,
                    QT_TRANSLATE_NOOP("Core", "exclusive: it cannot share a node with %1"),
                    other.name.text()};
        race = {Fate::Unknown,
                QT_TRANSLATE_NOOP(
                    "Core", "depends on start order: it cannot share a node with %1 (exclusive)"),
                other.name.text()};
    }
    return race;
}

Message fenceDevicesNote(const ClusterConfig &config)
{
    QStringList bmcs;
    for (const FenceDevice &device : config.fenceDevices) {
        if (!device.address.isEmpty())
            bmcs << QStringLiteral("%1 (%2)").arg(device.name, device.address);
    }
    return bmcs.isEmpty() ? Message::tr("cluster.conf lists no fence device with an address.")
                          : Message::tr("Fence devices: %1. Their passwords are read from "
                                        "cluster.conf and kept in memory only.",
                                        {bmcs.join(QStringLiteral(", "))});
}

class Pve3Stack : public Stack
{
public:
    Pve3Stack();
    Problems checks(const ClusterSnapshot &snapshot) const override
    {
        return cmanProblems(snapshot);
    }
    std::optional<FailoverTimes> times(const NodeName &lost,
                                       const ClusterSnapshot &snapshot) const override;
    bool stopsWithoutQuorum(const GuestView &guest, const ClusterSnapshot &snapshot) const override;
    Consequence fencing(const NodeName &victim, bool isBmcAlsoLost, const NodeName &by,
                        const ClusterSnapshot &snapshot) const override;
    bool awaitsFencing(const NodeName &victim, const NodeName &by,
                       const ClusterSnapshot &snapshot) const override;
    bool hasLeftCleanly(const NodeName &node, const QDateTime &memberAt,
                        const ClusterSnapshot &snapshot) const override;
    Consequence haManager(const NodeName &node, const ClusterSnapshot &snapshot) const override;
    GuestFate storage(const GuestRestart &restart) const override
    {
        return restart.takeover.checkDisksOn(restart.to, restart.guest, restart.replicationCut);
    }
    GuestFate network(const GuestRestart &restart) const override
    {
        return restart.takeover.checkNetworksOn(restart.to, restart.guest);
    }
    Consequence memory(const QList<GuestView> &guests, const NodeName &to, const Takeover &takeover,
                       const ClusterSnapshot &) const override
    {
        return takeover.checkMemoryFor(guests, to);
    }
    GuestFate recovery(const GuestView &guest, const NodeName &to,
                       const ClusterSnapshot &snapshot) const override;

    NodeName fenceRaceWinner(const ClusterSnapshot &snapshot) const override
    {
        return winnerByFenceDelay(snapshot);
    }
    bool canRestoreNodes() const override { return true; }
    QList<Provider> providers() const override { return pve3Providers(); }
    QString platformName() const override { return QStringLiteral("Proxmox VE 3"); }
    bool matchesProviders(const QStringList &providers) const override
    {
        return providers.contains(u"cman");
    }
    QByteArrayList peerQueries() const override;
    Expected<Peers> parsePeers(const QByteArrayList &outputs) const override;
    PlanOfVerb planOf(VerbKind verb) const override { return pve3PlannerFor(verb); }
    ActionPlan planActivation(const ActivationRequest &request,
                              const ClusterSnapshot &snapshot) const override
    {
        ActionPlan plan = planClusterConf(request, snapshot);
        addNewHaGuestStartChecks(plan, request.text, snapshot);
        return plan;
    }
    Planner rescue(const ActivationRequest &request,
                   const ClusterSnapshot &snapshot) const override;
};
} // namespace

// The state `disabled` is kept only in rgmanager's memory (rgmanager/src/daemons/main.c).
Pve3Stack::Pve3Stack()
    : Stack(
        {{QStringLiteral("rgmanager"), QStringLiteral("cluster.conf"), QStringLiteral("cman"),
          Message::tr("HA guests on this node are stopped and /etc/pve is read-only")},
         {QStringLiteral("/etc/pve/cluster.conf"), QStringLiteral("/etc/pve/cluster.conf.new"),
          QStringLiteral("/etc/cluster/cluster.conf")},
         true,
         true,
         Message::tr(
             "To keep an HA guest off, disable its service first (clusvcadm -d). The service stays "
             "disabled until the cluster loses quorum or rgmanager has stopped on all nodes. To "
             "make this permanent, also set autostart=\"0\" for the service in cluster.conf"),
         QT_TRANSLATE_NOOP("Core", "without quorum, %1 cannot fence and stops its HA guests"),
         {VerdictState::Warning,
          Message::tr("If a guest has not shut down after 75 s, rgmanager will force it to stop "
                      "and unsaved data will be lost"),
          QStringLiteral("pvevm"),
          {}},
         &clusvcadm(),
         pvevm,
         QStringLiteral("pvectl"),
         /*movesLocalDisks=*/false,
         Command{QStringLiteral("service"),
                 {QStringLiteral("rgmanager"), QStringLiteral("status")}}})
{
}

std::optional<FailoverTimes> Pve3Stack::times(const NodeName &lost,
                                              const ClusterSnapshot &snapshot) const
{
    const std::optional<ClusterConfig> config = loadedConfigOf(peerOf(snapshot, lost), snapshot);
    if (!config || config->postFailDelay < 0s) // fenced waits forever
        return std::nullopt;
    const std::chrono::milliseconds token = config->totemToken.value_or(usualToken);
    const std::chrono::milliseconds consensus
        = config->totemConsensus.value_or(std::clamp(token / 5, 200ms, 2000ms)); // cman's default
    const std::chrono::seconds delay = config->postFailDelay
        + std::chrono::seconds(delayBeforeFencing(lost, *config).value_or(0));
    // The token may have been waiting for a fifth of its timeout already.
    return FailoverTimes{{token * 8 / 10 + consensus, token + consensus},
                         TimeRange{delay, delay} + agent,
                         bootAfterFailover};
}

bool Pve3Stack::stopsWithoutQuorum(const GuestView &guest, const ClusterSnapshot &) const
{
    return guest.highlyAvailable || guest.service.has_value();
}

Consequence Pve3Stack::fencing(const NodeName &victim, bool isBmcAlsoLost, const NodeName &by,
                               const ClusterSnapshot &snapshot) const
{
    const Machine &lost = machineOf(snapshot, victim);
    if (const auto problem = fencingProblemOf(lost, machineOf(snapshot, by), snapshot))
        return *problem;
    const Observed<BmcState> path = lost.bmc.value(by);
    const auto line = [&](VerdictState state, const char *text) {
        return fencingResult(state, text, {by.text(), victim.text()}, path.evidence);
    };
    if (!isBmcAlsoLost && path.known() && path.value->power != PowerState::Unknown)
        return line(VerdictState::Ok,
                    QT_TRANSLATE_NOOP("Core", "%1 fences %2 through its BMC, which is reachable"));
    if (!isBmcAlsoLost && !path.error)
        return line(VerdictState::Unknown,
                    QT_TRANSLATE_NOOP("Core", "access from %1 to the BMC of %2 is not verified"));
    if (configuredNode(snapshot, victim)->methods.size() > 1)
        return line(VerdictState::Unknown,
                    QT_TRANSLATE_NOOP("Core", "the second fence method of %2 is not verified"));
    return line(VerdictState::Warning,
                QT_TRANSLATE_NOOP("Core",
                                  "%1 cannot fence %2, whose BMC is not responding, and waits for "
                                  "manual confirmation that %2 is off"));
}

bool Pve3Stack::awaitsFencing(const NodeName &victim, const NodeName &by,
                              const ClusterSnapshot &snapshot) const
{
    const FenceDomain *domain = freshFact(snapshot, by, &Machine::fenceDomain);
    const Members *members = freshFact(snapshot, by, &Machine::members);
    if (!domain || !members)
        return false;
    const Member *member = firstWith(*members, &Member::name, victim);
    return domain->victimCount > 0
        && (domain->victimNow == 0 || (member && domain->victimNow == member->id));
}

// A node that left the fence domain long before it was lost may have crashed since.
bool Pve3Stack::hasLeftCleanly(const NodeName &node, const QDateTime &memberAt,
                               const ClusterSnapshot &snapshot) const
{
    constexpr qint64 maxStopSeconds = 120; // seconds, including the difference between the clocks
    const NodeName peer = peerOf(snapshot, node);
    const FenceDomain *domain = freshFact(snapshot, peer, &Machine::fenceDomain);
    const Members *members = freshFact(snapshot, peer, &Machine::members);
    const Member *member = members ? firstWith(*members, &Member::name, node) : nullptr;
    if (!domain || !member || !domain->lastDeparture || domain->victimCount > 0)
        return false;
    const FenceDeparture &departure = *domain->lastDeparture;
    return departure.nodeId == member->id && departure.wasRequested
        && departure.at.secsTo(memberAt) <= maxStopSeconds;
}

Consequence Pve3Stack::haManager(const NodeName &node, const ClusterSnapshot &snapshot) const
{
    const auto result = [&](VerdictState state, const char *text) {
        return Consequence{state,
                           message(text, {node.text()}),
                           QStringLiteral("rule 19"),
                           {machineOf(snapshot, node).ha.evidence}};
    };
    const HaStatus *ha = freshFact(snapshot, node, &Machine::ha);
    if (!ha)
        return result(VerdictState::Unknown,
                      QT_TRANSLATE_NOOP("Core", "%1 has not reported the status of rgmanager"));
    if (!ha->managerResponds)
        return result(VerdictState::Warning,
                      QT_TRANSLATE_NOOP("Core", "rgmanager is not running on %1"));
    return result(VerdictState::Ok, QT_TRANSLATE_NOOP("Core", "rgmanager is running on %1"));
}

GuestFate Pve3Stack::recovery(const GuestView &guest, const NodeName &to,
                              const ClusterSnapshot &snapshot) const
{
    QList<EvidenceRef> evidence = guest.evidence;
    const auto result
        = [&evidence](Fate fate, const char *reason, const QList<Argument> &args = {}) {
              return recoveryResult(fate, reason, args, evidence);
          };
    const QString &manager = words().haManager;
    if (!guest.service && !guest.highlyAvailable)
        return result(Fate::Unprotected,
                      QT_TRANSLATE_NOOP("Core", "not under HA, down until its node is back"));
    if (!guest.service)
        return result(Fate::Unknown, QT_TRANSLATE_NOOP("Core", "%1 has not reported its state"),
                      {manager});
    if (guest.service->frozen)
        return result(Fate::StaysDown,
                      QT_TRANSLATE_NOOP("Core", "the guest is frozen, so %1 will not recover it"),
                      {manager});
    if (guest.service->state != ServiceState::Started || !guest.movingTo.isEmpty()
        || guest.mayRunTwice)
        return result(
            Fate::Unknown,
            QT_TRANSLATE_NOOP("Core", "cannot predict whether %1 will recover a guest in state %2"),
            {manager, word(*guest.service)});
    const HaStatus *ha = freshFact(snapshot, to, &Machine::ha);
    if (!ha)
        return result(Fate::Unknown,
                      QT_TRANSLATE_NOOP("Core", "%1 has not reported the status of rgmanager"),
                      {to.text()});
    evidence << machineOf(snapshot, to).ha.evidence;
    if (const Veto veto = takeoverRestrictionOf(guest, to, snapshot, *ha); veto.why)
        return result(veto.fate, veto.why, {veto.name});
    return result(Fate::Restarts, "");
}

QByteArrayList Pve3Stack::peerQueries() const
{
    return {R"sh(f=$R/etc/pve/cluster.conf; [ ! -f "$f" ] || cat "$f")sh", pveMembersCommand,
            "timeout 10 iscsiadm -m session 2>/dev/null",
            "timeout 5 cman_tool status 2>/dev/null | sed -n 's/^Node name: //p'"};
}

Expected<Peers> Pve3Stack::parsePeers(const QByteArrayList &outputs) const
{
    return readClusterConfig(outputs.at(0)).map([&outputs](const ClusterConfig &config) {
        Peers peers{config, pveMemberAddresses(outputs.at(1))};
        const IscsiSessions sessions = parseIscsiSessions(outputs.at(2)).value_or(IscsiSessions());
        if (config.quorumDisk && sessions.isEmpty())
            peers.notes << Message::tr(
                "A quorum disk is configured, but no iSCSI session identifies its server.");
        else if (config.quorumDisk)
            peers.quorumServer
                = sessions.first().portal.section(u':', 0, -2).remove(u'[').remove(u']');
        peers.notes << fenceDevicesNote(config);
        peers.self = NodeName(QString::fromUtf8(outputs.at(3)).trimmed());
        return peers;
    });
}

Planner Pve3Stack::rescue(const ActivationRequest &request, const ClusterSnapshot &snapshot) const
{
    const std::optional<RescueMethod> method = rescueMethodFor(snapshot);
    const RescueRequest rescue{rescueNode(snapshot), request.text, request.rootPrefixes};
    if (!method)
        return {};
    return
        [method, rescue](const ClusterSnapshot &now) { return planRescue(*method, rescue, now); };
}

const Stack &pve3Stack()
{
    static const Pve3Stack stack;
    return stack;
}
} // namespace Core
