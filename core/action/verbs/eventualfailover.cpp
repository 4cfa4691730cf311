// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/eventualfailover.h"

#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/designrisks.h"
#include "core/model/prediction/nextconfiguration.h"
#include "core/model/prediction/nextfailure.h"

namespace Core
{
namespace
{
Verdict withCondition(Verdict verdict, const Message &condition)
{
    if (verdict.state == VerdictState::Ok)
        verdict.headline
            = message("%1, %2", {MessageList{verdict.headline}, MessageList{condition}});
    return verdict;
}

// Nothing can be checked on a node that is away.
std::optional<Verdict> failoverWithAbsentNode(const PlannedCluster &cluster)
{
    const ClusterSnapshot &snapshot = cluster.snapshot;
    std::optional<Verdict> verdict;
    for (const NodeName &node : nodesOf(snapshot)) {
        const bool isPlanned = cluster.changes.nodes.contains(node);
        const bool returns
            = isPlanned && cluster.changes.nodes.value(node) != NodeChange::Unpredicted;
        const Machine &machine = machineOf(snapshot, node);
        const bool isAway = isLost(machine, snapshot) || isWithoutHaManager(machine, snapshot)
            || kindOf(snapshot).isInMaintenance(node, snapshot);
        if ((isPlanned || isAway) && !returns)
            return Verdict{VerdictState::Warning,
                           Message::tr("No failover until %1 is back", {node.text()})};
        if (returns && (isAway || !isSoundNode(node, snapshot)))
            verdict = Verdict{
                VerdictState::Unknown,
                Message::tr("Possible once %1 is in service and passes its checks", {node.text()})};
    }
    return verdict;
}

void markInSync(DrbdResource &side, Role peerRole)
{
    side.disk = DiskState::UpToDate;
    side.counters.outOfSync = Bytes();
    for (DrbdPeer &peer : side.peers)
        peer = {.node = peer.node,
                .connection = DrbdConnection::Connected,
                .role = peerRole,
                .disk = DiskState::UpToDate};
}

void applyDrbdVerb(ClusterSnapshot &snapshot, const Verb &verb)
{
    using enum VerbKind;
    QMap<int, QList<DrbdResource *>> volumes;
    for (Machine &machine : snapshot.machines) {
        if (!machine.drbd.value)
            continue;
        for (DrbdResource &side : machine.drbd.value->resources) {
            if (side.name != verb.resource)
                continue;
            volumes[side.volume] << &side;
            if (machine.name == verb.node && (verb.kind == Primary || verb.kind == Secondary))
                side.role = verb.kind == Primary ? Role::Primary : Role::Secondary;
        }
    }
    for (const QList<DrbdResource *> &sides : std::as_const(volumes)) {
        markInSync(*sides.first(), sides.last()->role);
        markInSync(*sides.last(), sides.first()->role);
    }
}

Verdict failoverAfterDrbdVerb(PlannedCluster &cluster)
{
    using enum VerbKind;
    const QList<Argument> resource{cluster.verb.resource.text()};
    if (QList{Disconnect, Detach, PauseSync}.contains(cluster.verb.kind))
        return {VerdictState::Warning, Message::tr("At risk until %1 is in sync again", resource)};
    applyDrbdVerb(cluster.snapshot, cluster.verb);
    return withCondition(failoverVerdictOf(cluster.snapshot, cluster.guests),
                         Message::tr("once %1 is in sync", resource));
}

// A guest that starts where it is configured keeps the direction of its replication. Pacemaker's
// simulations of a node loss do not include a resource that is stopped now.
bool onlyStartsInPlace(const PlannedCluster &cluster)
{
    const PlannedChanges &changes = cluster.changes;
    if (usesResourceTerms(cluster.snapshot) || changes.guests.size() != 1
        || changes != PlannedChanges{.guests = changes.guests, .outage = changes.outage})
        return false;
    const GuestChange &change = changes.guests.first();
    const GuestView *guest = firstWith(cluster.guests, &GuestView::id, changes.guests.firstKey());
    const bool starts
        = change.kind == GuestChangeKind::Starts || change.kind == GuestChangeKind::Restarts;
    return starts && !change.uncertain && guest && guest->hosts == QList<NodeName>{guest->home};
}

// The planned cluster does not count the memory of a guest whose node the HA manager chooses.
void reserveMemoryAtHome(const GuestView &guest, ClusterSnapshot &snapshot)
{
    const GuestStorage *files = freshFact(snapshot, guest.home, &Machine::guestStorage);
    if (!files)
        return;
    const Bytes memory = files->settings.value(guest.id).memory.value_or(Bytes());
    if (std::optional<Capacity> &capacity = snapshot.machines[guest.home].capacity.value)
        capacity->freeMemory.value -= memory.value;
}

std::optional<Verdict> failoverAfterGuestVerb(PlannedCluster &cluster)
{
    using enum VerbKind;
    const VerbKind kind = cluster.verb.kind;
    GuestView *guest = firstWith(cluster.guests, &GuestView::id, cluster.verb.vmid);
    if (!guest)
        return std::nullopt;
    if (QList{FreezeService, ReleaseGuest, UnprotectGuest}.contains(kind))
        return Verdict{VerdictState::Warning,
                       Message::tr("%1 cannot fail over", {guestName(*guest)})};
    if (kind == ThawService && guest->service && kindOf(cluster.snapshot).hasFenceDomain()
        && !guest->hosts.isEmpty()) {
        guest->service->frozen = false;
        return failoverVerdictOf(cluster.snapshot, cluster.guests);
    }
    if (!QList{StartGuest, EnableService, RestartService, ResetGuest, RecoverService}.contains(kind)
        || !onlyStartsInPlace(cluster))
        return std::nullopt;
    if (cluster.changes.guests.value(guest->id).to.isEmpty())
        reserveMemoryAtHome(*guest, cluster.snapshot);
    return withCondition(
        failoverVerdictOf(cluster.snapshot, cluster.guests),
        Message::tr("once %1 runs on %2", {guestName(*guest), guest->home.text()}));
}
} // namespace

Verdict failoverVerdictOf(const ClusterSnapshot &snapshot, const QList<GuestView> &guests)
{
    const QList<ReplicationView> copies = replicationOf(snapshot);
    const QList<Prediction> failures = failuresOf(snapshot, copies, guests);
    return nextFailureVerdict(
        failures, [](const EvidenceRef &) { return std::chrono::milliseconds(0); },
        openRiskCount(designRisksOf(failures, snapshot, copies)));
}

std::optional<Verdict> eventualFailover(PlannedCluster cluster)
{
    using enum VerbKind;
    if (std::optional<Verdict> verdict = failoverWithAbsentNode(cluster))
        return verdict;
    if (cluster.changes.configuration) {
        const ClusterSnapshot after
            = afterActivation(*cluster.changes.configuration, cluster.snapshot);
        return failoverVerdictOf(after, guestsOf(after));
    }
    if (!cluster.verb.resource.isEmpty())
        return failoverAfterDrbdVerb(cluster);
    if (std::optional<Verdict> verdict = failoverAfterGuestVerb(cluster))
        return verdict;

    const VerbKind kind = cluster.verb.kind;
    // A move on Pacemaker may leave a constraint behind.
    const bool onlyMoves = QList{Migrate, Relocate, EmptyNode}.contains(kind)
        && !usesResourceTerms(cluster.snapshot);
    if (!onlyMoves && kind != UpdateNodes && cluster.changes.nodes.isEmpty())
        return std::nullopt;
    const Message settled = Message::tr("once the cluster has settled");
    if (kindOf(cluster.snapshot).hasFenceDomain())
        return withCondition(failoverVerdictOf(cluster.snapshot, cluster.guests), settled);
    // Simulations and replication jobs describe only the present placement. A guest that moves can
    // fail over to the node on which it runs now.
    if (cluster.failoverNow.state == VerdictState::Ok)
        return withCondition(cluster.failoverNow, settled);
    return std::nullopt;
}
} // namespace Core
