// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerplacement.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/drbdfencing.h"
#include "core/stack/pacemaker/pacemakerstack.h"

#include <algorithm>

namespace Core
{
namespace
{
// The prediction of the survivor's scheduler, if it was computed from the current state.
struct Scenario {
    const PacemakerStatus *now = nullptr;
    const PacemakerSimulation *simulation = nullptr;
    QList<EvidenceRef> evidence = {};
};

using SimulatedFailures = QMap<NodeName, PacemakerSimulation> PacemakerPredictions::*;

Scenario scenarioOf(SimulatedFailures failure, const NodeName &failed, const NodeName &survivor,
                    const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, survivor);
    Scenario scenario{.now = pacemakerStatusOn(survivor, snapshot),
                      .evidence = {machine.pacemaker.evidence}};
    const PacemakerPredictions *predictions = freshFact(machine, machine.pacemakerPredictions);
    if (!scenario.now || !predictions || !machine.pacemakerPredictionsCurrent)
        return scenario;
    const auto found = (predictions->*failure).constFind(failed);
    if (found != (predictions->*failure).cend()) {
        scenario.simulation = &*found;
        scenario.evidence << machine.pacemakerPredictions.evidence;
    }
    return scenario;
}

Scenario scenarioOn(const NodeName &survivor, const ClusterSnapshot &snapshot,
                    SimulatedFailures failure = &PacemakerPredictions::nodeLoss)
{
    return scenarioOf(failure, peerOf(snapshot, survivor), survivor, snapshot);
}

Message missingSimulationText(const NodeName &survivor, const ClusterSnapshot &snapshot)
{
    if (const std::optional<Error> &error
        = machineOf(snapshot, survivor).pacemakerPredictions.error)
        return Message::tr("resource placement cannot be predicted (%1)",
                           {MessageList{error->what}});
    return Message::tr("waiting for crm_simulate to predict resource placement");
}

// For a promotable clone, the nodes on which it is promoted.
QList<NodeName> hostsOf(const QString &guest, const PacemakerStatus &status)
{
    const bool promotable = status.promotableClones.contains(guest);
    QList<NodeName> hosts;
    for (const PacemakerResource &resource : status.resources) {
        const bool counts = promotable
            ? resource.top == guest && resource.role == PacemakerRole::Promoted
            : resource.id == guest;
        if (counts && !resource.failed)
            hosts << resource.nodes;
    }
    return hosts;
}

// A guest counts as placed only if it runs in both states that Pacemaker may stay in.
QList<NodeName> hostsAfter(const QString &guest, const PacemakerSimulation &simulation)
{
    return hostsOf(guest, simulation.initialPlacements()).isEmpty()
        ? QList<NodeName>()
        : hostsOf(guest, simulation.after);
}

GuestFate placementOutcome(Fate fate, Message reason, const Scenario &scenario,
                           const NodeName &to = {})
{
    return {.fate = fate,
            .why = std::move(reason),
            .rule = QStringLiteral("rule 19"),
            .evidence = scenario.evidence,
            .to = to};
}

bool hasFenceHandlerBan(const NodeName &node, const PacemakerStatus &status)
{
    return std::ranges::any_of(status.bans, [&node](const PacemakerBan &ban) {
        return ban.node == node && isFenceHandlerBan(ban);
    });
}

Message outdatedCopyObstacleOn(const NodeName &node, const QString &name,
                               const PacemakerStatus &status, const ClusterSnapshot &snapshot)
{
    if (!hasFenceHandlerBan(node, status))
        return {};
    const QList<PacemakerResource> members = resourcesNamed(name, status);
    for (const ReplicationView &view : replicationOf(snapshot)) {
        if (!view.copies.isBannedOn(node))
            continue;
        const QList<int> users = resourceUseOf(snapshot, view.name, view.minor).guests;
        const auto usesCopy = [&users](const PacemakerResource &member) {
            return users.contains(idFromGuestName(member.id));
        };
        if (std::ranges::none_of(members, usesCopy))
            continue;
        if (view.copies.isNewerLost)
            return Message::tr("its latest writes were only on the lost disk of %1",
                               {view.copies.newer.text()});
        return Message::tr(
            "the current data is only on %1; DRBD's constraint must stay until %2 has resynced",
            {view.copies.newer.text(), node.text()});
    }
    return {};
}

Message notStartedReason(const QString &guest, const NodeName &to, const PacemakerStatus &status,
                         const ClusterSnapshot &snapshot)
{
    if (Message obstacle = placementObstacleOn(to, guest, status, snapshot); !obstacle.isEmpty())
        return obstacle;
    if (hasFenceHandlerBan(to, status))
        return Message::tr("Pacemaker would not start it on %1; check its dependencies, but keep "
                           "DRBD's constraint until both copies are in sync",
                           {to.text()});
    if (status.promotableClones.contains(guest))
        return Message::tr(
            "Pacemaker would not promote it on %1; check its promotion score and constraints",
            {to.text()});
    return Message::tr("Pacemaker would not start it on %1; check its constraints and dependencies",
                       {to.text()});
}
} // namespace

Message placementObstacleOn(const NodeName &node, const QString &name,
                            const PacemakerStatus &status, const ClusterSnapshot &snapshot)
{
    const PacemakerNode *member = firstWith(status.nodes, &PacemakerNode::name, node);
    if (member && member->standby && !member->pending)
        return Message::tr("%1 is in standby", {node.text()});
    if (member && member->maintenance && !member->pending)
        return Message::tr("%1 is in maintenance mode", {node.text()});
    for (const PacemakerResource &resource : resourcesNamed(name, status)) {
        if (!resource.managed && !resource.blocked)
            return Message::tr("the resource is unmanaged, so %1 will not recover it",
                               {QStringLiteral("Pacemaker")});
        const auto bans = [&](const PacemakerBan &ban) { return isBanned(resource, node, ban); };
        if (const PacemakerBan *ban = firstOf(status.bans, bans))
            return Message::tr("a rule bans it from %1: %2", {node.text(), ban->id});
        for (const PacemakerFailCount &count : status.failCounts) {
            if (count.node == node && count.bansNode() && count.resource == baseId(resource.id))
                return Message::tr(
                    "%1 has reached its migration-threshold on %2 and needs a cleanup",
                    {count.resource, node.text()});
        }
    }
    return outdatedCopyObstacleOn(node, name, status, snapshot);
}

GuestFate predictPlacement(const GuestView &guest, const NodeName &to,
                           const ClusterSnapshot &snapshot)
{
    const Scenario scenario = scenarioOn(to, snapshot);
    const QString name = guest.name.text();
    if (!scenario.now || !guest.service)
        return recoveryResult(Fate::Unknown,
                              QT_TRANSLATE_NOOP("Core", "%1 has not reported its state"),
                              {QStringLiteral("Pacemaker")}, guest.evidence);
    if (!scenario.simulation) {
        const Message obstacle = placementObstacleOn(to, name, *scenario.now, snapshot);
        return obstacle.isEmpty()
            ? placementOutcome(Fate::Unknown, missingSimulationText(to, snapshot), scenario)
            : placementOutcome(Fate::StaysDown, obstacle, scenario);
    }
    QList<NodeName> hosts = hostsAfter(name, *scenario.simulation);
    hosts.removeAll(peerOf(snapshot, to)); // an unmanaged resource stays recorded on the lost node
    if (!hosts.isEmpty())
        return placementOutcome(Fate::Restarts, {}, scenario);
    if (hostsOf(name, scenario.simulation->after).contains(to))
        return placementOutcome(Fate::StaysDown,
                                Message::tr("Pacemaker may start it on %1 only at its next recheck "
                                            "(cluster-recheck-interval)",
                                            {to.text()}),
                                scenario);
    GuestFate fate = placementOutcome(
        Fate::StaysDown, notStartedReason(name, to, *scenario.now, snapshot), scenario);
    if (placementObstacleOn(to, name, *scenario.now, snapshot).isEmpty())
        fate.steps = scenario.now->promotableClones.contains(name)
            ? Message::tr("Its agent sets the promotion score. Run “crm_mon -1A” to read it, then "
                          "repair the replication to %1",
                          {to.text()})
            : Message::tr("Run “crm_simulate -sL” to see which score keeps it off %1", {to.text()});
    return fate;
}

std::optional<GuestFate> predictSideEffect(const GuestView &guest, const NodeName &survivor,
                                           const ClusterSnapshot &snapshot)
{
    const Scenario scenario = scenarioOn(survivor, snapshot);
    const QString name = guest.name.text();
    // A resource that has already failed is covered by the Service verdict.
    if (!scenario.simulation || hostsOf(name, *scenario.now).isEmpty())
        return std::nullopt;
    if (hostsAfter(name, *scenario.simulation).isEmpty())
        return placementOutcome(Fate::StaysDown,
                                Message::tr("Pacemaker would stop it on %1", {survivor.text()}),
                                scenario);
    if (scenario.simulation->restarted.contains(name))
        return placementOutcome(
            Fate::Restarts,
            Message::tr("restart on %1 because a dependency restarts", {survivor.text()}), scenario,
            survivor);
    return std::nullopt;
}

bool runsWithoutQuorum(const GuestView &guest, const NodeName &node,
                       const ClusterSnapshot &snapshot)
{
    const Scenario scenario = scenarioOf(&PacemakerPredictions::nodeLoss, node, node, snapshot);
    const QString name = guest.name.text();
    if (scenario.simulation)
        return hostsAfter(name, *scenario.simulation).contains(node);
    if (!scenario.now)
        return false;
    const QString &policy = scenario.now->options.withoutQuorum;
    return policy == u"ignore"
        || (policy == u"freeze" && hostsOf(name, *scenario.now).contains(node));
}

QList<Consequence> predictNonGuestLosses(const NodeName &survivor, const ClusterSnapshot &snapshot)
{
    const Scenario scenario = scenarioOn(survivor, snapshot);
    const auto entry = [&scenario](VerdictState state, Message text) {
        return QList<Consequence>{
            {state, std::move(text), QStringLiteral("rule 19"), scenario.evidence}};
    };
    if (!scenario.simulation)
        return entry(VerdictState::Unknown, missingSimulationText(survivor, snapshot));
    Placements before = placementsOf(*scenario.now);
    for (const PacemakerResource &guest : guestResources(*scenario.now)) {
        if (!guest.nodes.isEmpty() && !guest.failed)
            before.remove(guest.id);
    }
    const QList<Placements> outcomes{placementsOf(scenario.simulation->after),
                                     placementsOf(scenario.simulation->initialPlacements())};
    const QString lost = peerOf(snapshot, survivor).text();
    const auto vanishes = [&lost](const QStringList &oldNodes, const QStringList &newNodes) {
        return !oldNodes.isEmpty() && newNodes.size() == newNodes.count(lost);
    };
    QStringList stopped;
    for (auto it = before.cbegin(); it != before.cend(); ++it) {
        const auto losesResource = [&](const Placements &outcome) {
            const Placement predicted = outcome.value(it.key());
            return vanishes(it->nodes, predicted.nodes)
                || vanishes(it->promoted, predicted.promoted);
        };
        if (std::ranges::any_of(outcomes, losesResource))
            stopped << it.key();
    }
    if (stopped.isEmpty())
        return {};
    return entry(VerdictState::Warning, Message::tr("%1 would stay down", {shortList(stopped)}));
}

std::optional<GuestFate> predictNetworkLoss(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const NodeName host = guest.hosts.value(0);
    const NodeName other = peerOf(snapshot, host);
    const Scenario scenario = scenarioOn(other, snapshot, &PacemakerPredictions::networkLoss);
    if (!scenario.simulation)
        return std::nullopt;
    const QList<NodeName> hosts = hostsAfter(guest.name.text(), *scenario.simulation);
    if (hosts.contains(host))
        return std::nullopt;
    if (hosts.isEmpty())
        return placementOutcome(Fate::StaysDown,
                                notStartedReason(guest.name.text(), other, *scenario.now, snapshot),
                                scenario);
    return placementOutcome(
        Fate::Restarts,
        Message::tr("move to %1, which still has network connectivity", {other.text()}), scenario,
        other);
}
} // namespace Core
