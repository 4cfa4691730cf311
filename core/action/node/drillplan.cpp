// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/drillplan.h"

#include "core/action/node/drillsteps.h"
#include "core/action/node/nodedraft.h"
#include "core/action/node/secondfaults.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/replicationverdict.h"
#include "core/model/prediction/loadedconfig.h"

#include <algorithm>

namespace Core
{
namespace
{

// Both sides are replicating, with nothing left to resync or verify.
bool isFullyReplicated(const ReplicationView &copy)
{
    const auto isWholeSide = [](const DrbdResource &side) {
        return side.disk == DiskState::UpToDate && !side.peers.isEmpty()
            && side.peers.constFirst().disk == DiskState::UpToDate
            && side.peers.constFirst().connection == DrbdConnection::Connected;
    };
    return copy.state == VerdictState::Ok && copy.sides.size() == 2
        && std::ranges::all_of(copy.sides, isWholeSide);
}

void checkClusterIntact(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    for (const ReplicationView &copy : replicationOf(snapshot)) {
        if (!isFullyReplicated(copy))
            block(plan, "drill.copy",
                  Message::tr("The test requires %1 to be connected and in sync on both nodes",
                              {copy.name.text()}),
                  "rule 13", copy.evidence);
    }
    if (const Expected<void> current = checkReplicationIsCurrent(snapshot); !current)
        block(plan, "drill.copy",
              Message::tr("The test requires current replicas: %1",
                          {MessageList{current.error().what}}),
              "rule 13");
}

void checkPrediction(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot)
{
    const Prediction drillPrediction = predictionOf(verb, snapshot);
    const Consequence *cause = causeOf(drillPrediction);
    if (drillPrediction.state != VerdictState::Ok && cause)
        block(plan, "drill.foretold",
              Message::tr("The cluster may not survive this test: %1",
                          {MessageList{sentenceOf(*cause)}}),
              "rule 20", cause->evidence);
    // A fence delay may favour the disconnected node.
    const Consequence *fence
        = firstWith(drillPrediction.timeline, &Consequence::turn, Turn::Fenced);
    if (verb.kind == VerbKind::DrillNetworkLoss && !plan.blocked()
        && (!fence || fence->node != verb.node))
        block(plan, "drill.foretold",
              Message::tr("The cluster is not predicted to fence %1 after this failure. Test a "
                          "power loss instead",
                          {verb.node.text()}),
              "rule 20");
}

// Returns an empty string if the guest is not locked. A node's copy of the guest files can be a few
// seconds old, so the lock of a migration, which may just have ended, counts only if both nodes
// report it.
QString guestLockBlockingDrill(int guest, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const auto reportedBy = [&](const NodeName &observer) {
        const GuestStorage *files = freshFact(snapshot, observer, &Machine::guestStorage);
        return files ? files->settings.value(guest).lock : QString();
    };
    const QString lock = reportedBy(node);
    const bool isOver = lock == u"migrate" && reportedBy(peerOf(snapshot, node)) != lock;
    return isOver || lock == u"suspended" ? QString() : lock; // a hibernated guest has no task
}

// The drill would kill the task, and the lock that it leaves behind prevents the guest's start.
// Storage replication sets no such lock.
void checkNoGuestIsLocked(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    for (const GuestView &guest : guestsOf(snapshot)) {
        if (!guest.hosts.contains(node) && guest.home != node)
            continue;
        if (const QString lock = guestLockBlockingDrill(guest.id, node, snapshot); !lock.isEmpty())
            block(plan, "drill.locked",
                  Message::tr("%1 is locked (%2). Test the failover when its task has ended",
                              {guestName(guest), lock}));
    }
}

// The power is switched off and on through the same BMC route.
void checkBmcRoute(ActionPlan &plan, const BmcRoute &route, const ClusterSnapshot &snapshot)
{
    const Observer by = route.through.isEmpty() ? Observer(Workstation()) : Observer(route.through);
    const Observed<BmcState> view = snapshot.machines.value(route.of).bmc.value(by);
    if (!view.known())
        block(plan, "drill.way",
              Message::tr("The BMC of %1 is not responding, so you will not be able to power the "
                          "node back on remotely",
                          {route.of.text()}),
              "rule 9", {view.evidence});
    else
        reportBmcPath(plan, route, snapshot);
}

void reportNetworkDisconnection(ActionPlan &plan, const Expected<NetworkCut> &cut)
{
    if (!cut)
        return addFinding(plan, Severity::Blocker, "drill.network", cut.error().what);
    note(plan, "drill.network",
         Message::tr("%1 will bring interface %2 down and restore it automatically after %3, even "
                     "if the node is unreachable. A reboot also restores the interface",
                     {cut->node.text(), cut->interface, std::chrono::milliseconds(cut->lasts)}));
    if (!cut->otherLinks.isEmpty())
        warn(plan, "drill.links",
             Message::tr(
                 "Corosync's other links will be blocked too, so that %1 is fenced. This does not "
                 "test the loss of %2 alone, after which the node stays in the cluster",
                 {cut->node.text(), cut->interface}));
}
} // namespace

void checkReadyForDrill(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        if (!isQuorateMemberNode(node, snapshot))
            checkNode(plan, node, snapshot); // reports the reason
    }
    if (verb.kind != VerbKind::DrillQuorumLoss)
        checkVotes(plan, verb.node, snapshot);
    // After its boot, the node would no longer work with its peer.
    for (const StartupSettings &daemon : pendingRestartsOn(verb.node, snapshot)) {
        if (daemon.needsClusterStop)
            block(plan, "restart.whole",
                  Message::tr("The nodes cannot restart one at a time after this change: %1. Stop "
                              "the whole cluster, then start it again",
                              {daemon.changes}));
    }
    checkClusterIntact(plan, snapshot);
    checkPrediction(plan, verb, snapshot);
}

ActionPlan planNodeDrill(DrillMethodOf methodOf, const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool network = verb.kind == VerbKind::DrillNetworkLoss;
    ActionPlan plan = nodePlan(
        verb, snapshot,
        network ? QT_TRANSLATE_NOOP("Core", "Test failover: disconnect the network of %1")
                : QT_TRANSLATE_NOOP("Core", "Test failover: power off %1"));
    plan.needs = UserRole::Administrator;
    if (plan.blocked())
        return plan;
    const NodeName survivor = peerOf(snapshot, verb.node);
    const BmcRoute route = bmcRouteTo(verb.node, snapshot);
    checkReadyForDrill(plan, verb, snapshot);
    const Expected<NetworkCut> cut = networkCutOf(verb.node, snapshot);
    if (network)
        reportNetworkDisconnection(plan, cut);
    checkNoGuestIsLocked(plan, verb.node, snapshot);
    checkGuests(plan, verb.node, snapshot);
    expectFailoverOutage(plan, verb.node, snapshot);
    const DrillMethod method = methodOf(plan, verb, snapshot);
    if (!method.reset) {
        checkBmcRoute(plan, route, snapshot);
        note(plan, "drill.unattended",
             Message::tr("No timer can power %1 on. If Binôme exits during the test and fencing "
                         "leaves the node off, you must power it on yourself",
                         {verb.node.text()}));
    }
    if (plan.blocked())
        return plan;
    plan.touches << survivor;
    plan.changes.nodes.insert(verb.node, NodeChange::Joins);
    const Member victim = memberOf(snapshot, survivor, verb.node).value_or(Member());
    addDrillSteps(plan,
                  {.verb = verb,
                   .route = route,
                   .hasBmc = !machineOf(snapshot, verb.node).bmc.isEmpty(),
                   .survivor = survivor,
                   .victim = victim,
                   .network = network ? *cut : NetworkCut(),
                   .method = method,
                   .methodOf = methodOf},
                  snapshot);
    reportSecondFaults(plan);
    return plan;
}
} // namespace Core
