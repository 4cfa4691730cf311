// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/eventualfailover.h"

#include "core/action/steps/guestplan.h"
#include "core/action/verbs/plannedfacts.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/drbdfencing.h"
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
    if (verdict.state == VerdictState::Ok && !condition.isEmpty())
        verdict.headline
            = message("%1, %2", {MessageList{verdict.headline}, MessageList{condition}});
    return verdict;
}

// Nothing can be checked on an absent node.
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
            || kindOf(snapshot).isInMaintenance(node, snapshot)
            || (cluster.changes.recovers && !isMachineReachable(machine));
        if ((isPlanned || isAway) && !returns)
            return Verdict{VerdictState::Warning,
                           Message::tr("No failover until %1 is back", {node.text()})};
        if (returns && (isAway || !isQuorateMemberNode(node, snapshot)))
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
    // Pacemaker's simulations still include the constraint.
    for (const NodeName &node : nodesOf(cluster.snapshot)) {
        if (isBannedByFenceHandler(cluster.verb.resource, node, cluster.snapshot))
            return {VerdictState::Unknown,
                    Message::tr("Possible once %1 is in sync and DRBD has removed its constraint",
                                resource)};
    }
    applyDrbdVerb(cluster.snapshot, cluster.verb);
    return withCondition(failoverVerdictOf(cluster.snapshot, cluster.guests),
                         Message::tr("once %1 is in sync", resource));
}

// A node that rejoins has read the configuration again.
void dropLoadedSettings(PlannedCluster &cluster)
{
    for (Machine &machine : cluster.snapshot.machines) {
        if (cluster.changes.nodes.value(machine.name) != NodeChange::Joins)
            continue;
        machine.startupSettings.value.reset();
        if (machine.corosyncVersions.value)
            machine.corosyncVersions.value->token.reset();
    }
}

Message afterSettlingText()
{
    return Message::tr("once the cluster has settled");
}

// The simulations of a node loss include neither a stopped resource nor a changed rule. Without
// them, everything but the placement can still be checked.
Verdict failoverOnPacemaker(PlannedCluster &cluster)
{
    using enum VerbKind;
    const PlannedChanges &changes = cluster.changes;
    const VerbKind kind = cluster.verb.kind;
    // A resource that moves can fail over to the node on which it runs now.
    if ((kind == UpdateNodes || !changes.nodes.isEmpty())
        && cluster.failoverNow.state == VerdictState::Ok)
        return withCondition(cluster.failoverNow, afterSettlingText());
    if (!QList{FreezeService, ThawService, RecoverService, ClearBans, ArmHa}.contains(kind)) {
        QList<GuestView> simulated = cluster.guests;
        const qsizetype starting = simulated.removeIf([&changes](const GuestView &guest) {
            return changes.guests.value(guest.id).kind == GuestChangeKind::Starts;
        });
        const Verdict verdict = failoverVerdictOf(cluster.snapshot, simulated);
        if (verdict.state != VerdictState::Ok
            || (starting == 0 && !changes.failoverUnpredicted && !changes.othersUnpredicted))
            return withCondition(verdict, afterSettlingText());
    }
    for (Machine &machine : cluster.snapshot.machines)
        machine.pacemakerPredictionsCurrent = false;
    const Verdict verdict = failoverVerdictOf(cluster.snapshot, cluster.guests);
    if (verdict.state != VerdictState::Unknown
        || cluster.failoverNow.state == VerdictState::Unknown)
        return verdict;
    return {VerdictState::Unknown, Message::tr("Possible if Pacemaker’s constraints allow it")};
}

// Empty if the verdict applies as soon as the action has ended.
Message failoverConditionText(const PlannedCluster &cluster)
{
    using enum VerbKind;
    const PlannedChanges &changes = cluster.changes;
    if (QList{ProtectGuest, UnprotectGuest, ManageGuest, ReleaseGuest, ThawService, Replicate}
            .contains(cluster.verb.kind))
        return {};
    const GuestView *guest = firstWith(cluster.guests, &GuestView::id, cluster.verb.vmid);
    const GuestChange change = changes.guests.value(cluster.verb.vmid);
    const bool starts
        = change.kind == GuestChangeKind::Starts || change.kind == GuestChangeKind::Restarts;
    if (guest && starts && guest->hosts.size() == 1)
        return Message::tr("once %1 runs on %2", {guestName(*guest), guest->hosts.first().text()});
    return afterSettlingText();
}
} // namespace

Verdict failoverVerdictOf(const ClusterSnapshot &snapshot, const QList<GuestView> &guests)
{
    const QList<ReplicationView> copies = replicationOf(snapshot);
    const QList<Prediction> failures = predictSingleFailures(snapshot, copies, guests);
    return failoverVerdict(
        failures, [](const EvidenceRef &) { return std::chrono::milliseconds(0); },
        openRiskCount(designRisksOf(failures, snapshot, copies, guestsOf(snapshot))));
}

Verdict eventualFailover(PlannedCluster cluster)
{
    if (const std::optional<Verdict> verdict = failoverWithAbsentNode(cluster))
        return *verdict;
    // The replicas that are behind now say nothing about the end of the job that copies them.
    if (cluster.verb.kind == VerbKind::RestoreNode && cluster.changes.dataUnpredicted)
        return {VerdictState::Unknown,
                Message::tr("Possible once %1 is in service and passes its checks",
                            {cluster.verb.node.text()})};
    if (cluster.changes.configuration) {
        const ClusterSnapshot after
            = snapshotAfterActivation(*cluster.changes.configuration, cluster.snapshot);
        return failoverVerdictOf(after, guestsOf(after));
    }
    if (!cluster.verb.resource.isEmpty())
        return failoverAfterDrbdVerb(cluster);
    const Verb &verb = cluster.verb;
    const GuestView *guest = firstWith(cluster.guests, &GuestView::id, verb.vmid);
    if (verb.kind == VerbKind::FreezeService && guest)
        return {VerdictState::Warning, Message::tr("%1 cannot fail over", {guestName(*guest)})};
    if (verb.kind == VerbKind::RestoreVotes && expectsQuorumServer(cluster.snapshot)
        && countNodesByServerVote(cluster.snapshot, false) > 0)
        return {VerdictState::Unknown, Message::tr("Possible once the quorum server votes again")};

    dropLoadedSettings(cluster);
    applyPlannedVerb(verb, cluster.snapshot, cluster.guests);
    if (usesResourceTerms(cluster.snapshot))
        return failoverOnPacemaker(cluster);
    return withCondition(failoverVerdictOf(cluster.snapshot, cluster.guests),
                         failoverConditionText(cluster));
}
} // namespace Core
