// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/preflight.h"

#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/olddatacheck.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/health/health.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
enum class Copy : quint8 { Safe, Only, Apart, NotKnown };

DiskState peerDisk(const DrbdResource &side)
{
    return side.peers.isEmpty() ? DiskState::Unknown : side.peers.first().disk;
}

// Classifies the node's copy against its peer's. Each side's report of its own disk is preferred.
// The last report of a peer that no longer shows DRBD is no proof, unless `node` confirms it.
bool isPeerCopyUnproven(const NodeName &node, const ReplicationView &view,
                        const ClusterSnapshot &snapshot)
{
    const Machine &peer = machineOf(snapshot, peerOf(snapshot, node));
    if (!isMachineReachable(peer) || !peer.drbd.error)
        return false;
    const auto side = view.sides.constFind(node);
    return side == view.sides.cend() || !freshFact(snapshot, node, &Machine::drbd)
        || peerDisk(*side) != DiskState::UpToDate;
}

Copy classifyReplicaOn(const NodeName &node, const ReplicationView &view,
                       const ClusterSnapshot &snapshot)
{
    const auto localSide = view.sides.constFind(node);
    const DrbdResource *other = nullptr;
    for (auto side = view.sides.cbegin(); side != view.sides.cend(); ++side) {
        if (side.key() != node)
            other = &side.value();
    }
    if (localSide == view.sides.cend() && !other)
        return Copy::NotKnown;
    const DiskState here = localSide != view.sides.cend() ? localSide->disk : peerDisk(*other);
    const DiskState there = other ? other->disk : peerDisk(*localSide);
    if (here == DiskState::UpToDate && view.copies.isOlderOn(node))
        return Copy::Apart;
    if (there != DiskState::UpToDate)
        return here == DiskState::UpToDate || localSide == view.sides.cend() ? Copy::Only
                                                                             : Copy::Safe;
    if (!isConnected(connectionOf(other ? *other : *localSide)))
        return Copy::Apart;
    return isPeerCopyUnproven(node, view, snapshot) ? Copy::NotKnown : Copy::Safe;
}
} // namespace

NodeName survivorOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        if (machine.name != node && isMachineReachable(machine) && hasQuorumReport(machine)
            && machine.quorum.value->quorate)
            return machine.name;
    }
    return {};
}

bool lacksQuorum(const Machine &machine)
{
    if (!isMachineReachable(machine))
        return false;
    return machine.quorum.error ? machine.quorum.error->kind == ErrorKind::CommandFailed
                                : machine.quorum.value && !machine.quorum.value->quorate;
}

bool needsManualFencing(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QList<NodeName> off = confirmedOffNodes(snapshot);
    const auto isOut = [&](const Machine &other) {
        return other.kind != MachineKind::Node || other.name == node || lacksQuorum(other)
            || off.contains(other.name);
    };
    return !isMachineReachable(snapshot.machines.value(node))
        && std::ranges::all_of(snapshot.machines, isOut);
}

std::optional<VotesLeft> votesWithout(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const NodeName survivor = survivorOf(node, snapshot);
    return survivor.isEmpty() ? std::nullopt : votesLeft(survivor, {node, false}, snapshot);
}

void checkVotes(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const NodeName survivor = survivorOf(node, snapshot);
    const std::optional<VotesLeft> votes = votesWithout(node, snapshot);
    if (!votes) {
        block(plan, "votes.unknown",
              Message::tr("Cannot determine whether the cluster keeps quorum without %1: no other "
                          "node reports its votes",
                          {node.text()}),
              "rule 2");
        return;
    }
    const Machine observer = snapshot.machines.value(survivor);
    if (votes->left < votes->needed)
        block(plan, "votes.lost",
              Message::tr("Without %1, the cluster has %2 of the %3 required votes. It would lose "
                          "quorum and stop all HA guests",
                          {node.text(), qint64(votes->left), qint64(votes->needed)}),
              "rule 2", {observer.quorum.evidence});
    if (!kindOf(snapshot).hasFenceDomain()) // Pacemaker's plans check its own fencing list
        return;
    const FenceDomain domain = observer.fenceDomain.value.value_or(FenceDomain());
    const bool domainReported = observer.fenceDomain.value && !observer.fenceDomain.error;
    if (!domainReported
        && !isOutsideFenceDomain(observer)) // a node outside the domain never fences
        warn(plan, "fencing.unknown",
             Message::tr("Cannot determine whether fencing is in progress: %1 does not report its "
                         "fence domain",
                         {survivor.text()}),
             "rule 7", {observer.fenceDomain.evidence});
    else if (domain.victimCount > 0 || domain.victimNow != 0)
        block(plan, "fencing.now",
              Message::tr("%1 is already fencing a node. Only one node can be fenced at a time",
                          {survivor.text()}),
              "rule 7", {observer.fenceDomain.evidence});
}

// Blockers: copy.only copy.unknown
void checkReplicasBeforeNodeLoss(ActionPlan &plan, const NodeName &node,
                                 const ClusterSnapshot &snapshot, Severity severity)
{
    warnOfBootWithoutCopy(plan, node, snapshot);
    for (const ReplicationView &view : replicationOf(snapshot)) {
        switch (classifyReplicaOn(node, view, snapshot)) {
        case Copy::Safe:
            break;
        case Copy::Only:
            addFinding(
                plan, severity, "copy.only",
                Message::tr(
                    "%1 has the only valid copy of %2. Without this node, the data is unavailable",
                    {node.text(), view.name.text()}),
                "rule 8", view.evidence);
            break;
        case Copy::Apart:
            reportDisconnected(plan, node, view, snapshot);
            break;
        case Copy::NotKnown:
            addFinding(plan, severity, "copy.unknown",
                       Message::tr("Cannot determine which node has a valid copy of %1",
                                   {view.name.text()}),
                       "rule 8", view.evidence);
            break;
        }
    }
}

namespace
{
bool isRecovered(const GuestView &guest)
{
    if (!guest.service)
        return guest.highlyAvailable;
    return guest.service->state != ServiceState::Disabled
        && guest.service->state != ServiceState::Failed;
}

const char *stopWithoutFailoverText(const ClusterSnapshot &snapshot)
{
    if (usesResourceTerms(snapshot))
        return QT_TRANSLATE_N_NOOP(
            "Core", "%n resource(s) on %1 will stop immediately and will not fail over: %2");
    return QT_TRANSLATE_N_NOOP(
        "Core", "%n guest(s) on %1 will stop immediately and will not fail over: %2");
}

const char *stopAndRestartText(const ClusterSnapshot &snapshot)
{
    if (usesResourceTerms(snapshot))
        return QT_TRANSLATE_N_NOOP(
            "Core", "%n resource(s) on %1 will stop immediately and restart on another node: %2");
    return QT_TRANSLATE_N_NOOP(
        "Core", "%n HA guest(s) on %1 will stop immediately and restart on another node: %2");
}

void reportStopping(ActionPlan &plan, const char *id, const char *text, const NodeName &node,
                    const QList<GuestView> &guests)
{
    QList<EvidenceRef> evidence;
    for (const GuestView &guest : guests)
        evidence += guest.evidence;
    if (!guests.isEmpty())
        addGuestFinding(plan, Severity::Warning, id, text, guests, node, "rule 20", evidence);
}
} // namespace

void checkGuests(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const NodeName survivor = survivorOf(node, snapshot);
    QList<GuestView> recovered, lost;
    for (const GuestView &guest : guestsOf(snapshot)) {
        const bool there
            = guest.hosts.contains(node) || (guest.hosts.isEmpty() && guest.home == node);
        if (!there || (guest.hosts.isEmpty() && !guest.ownerLost))
            continue;
        const bool restarts = !survivor.isEmpty() && isRecovered(guest)
            && kindOf(snapshot).haManager(survivor, snapshot).state != VerdictState::Warning
            && kindOf(snapshot).recovery(guest, survivor, snapshot).fate != Fate::StaysDown;
        (restarts ? recovered : lost) << guest;
    }
    expectRestart(plan, recovered, survivor);
    expectSideEffects(plan, survivor, snapshot);
    expectLoss(plan, lost);
    reportStopping(plan, "guests.lost", stopWithoutFailoverText(snapshot), node, lost);
    reportStopping(plan, "guests.stop", stopAndRestartText(snapshot), node, recovered);
    const Message pause
        = survivorPauseText(node, guestsOf(snapshot), replicationOf(snapshot), snapshot);
    if (!pause.isEmpty())
        warn(plan, "guests.paused", pause, "rule 14");
}

void expectStuckFencing(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QList<GuestView> onSurvivor = guestsOn(survivorOf(node, snapshot), snapshot);
    for (auto change = plan.changes.guests.begin(); change != plan.changes.guests.end(); ++change) {
        change->uncertain = true;
        if (change->kind != GuestChangeKind::Restarts
            || firstWith(onSurvivor, &GuestView::id, change.key()))
            continue;
        change->kind = GuestChangeKind::Stops;
        change->until = StoppedUntil::NodeFenced;
        change->to = {};
    }
    if (Finding *stop = firstWith(plan.findings, &Finding::id, QStringLiteral("guests.stop")))
        stop->text = Message::tr("Failover starts only after the cluster has fenced %1. If fencing "
                                 "fails, check the power of %1, then confirm that it is off",
                                 {node.text()});
}
} // namespace Core
