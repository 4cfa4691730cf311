// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvenodes.h"

#include "core/action/node/nodedraft.h"
#include "core/action/safety/safestate.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/replicationjob.h"
#include "core/model/prediction/takeover.h"
#include "core/stack/corosync/corosyncnode.h"
#include "core/stack/corosync/faileddrain.h"
#include "core/stack/pve/guestlocks.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/pvedrain.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/quorumnodeplans.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto nodeDrainTimeout = 3600s; // guest memory is sent over the network
constexpr auto daemonStartTimeout = 180s; // after the node has joined, or a new manager takes over

// The node of a plan, with the started HA services that are on it.
struct LeavingNode {
    LeavingNode(ActionPlan &draft, NodeName name, const ClusterSnapshot &now, const PveHaStatus &ha)
        : plan(draft), node(std::move(name)), peer(peerOf(now, node)), snapshot(now), status(ha)
    {
        for (const PveHaService &service : status.services) {
            const bool isStarted
                = service.node == node && service.state == PveServiceState::Started;
            if (isStarted || service.target == node)
                (findRuleAgainstEvacuation(service.name, peer, status) ? pinned : movable)
                    << service.name;
        }
    }
    QString namesOf(const QList<ServiceName> &services) const
    {
        return Core::namesOf(guestsOfServices(services, snapshot));
    }

    ActionPlan &plan;
    NodeName node;
    NodeName peer;
    const ClusterSnapshot &snapshot;
    const PveHaStatus &status;
    QList<ServiceName> movable;
    QList<ServiceName> pinned; // services that a rule keeps off the peer
};

// ---- maintenance

bool returnsAfterDrain(const ServiceName &name, const LeavingNode &leaving)
{
    PveHaStatus drained = leaving.status;
    for (PveHaService &service : drained.services) {
        if (!leaving.movable.contains(service.name))
            continue;
        service = {.name = service.name,
                   .state = PveServiceState::Started,
                   .node = leaving.peer,
                   .home = leaving.node};
    }
    const PveHaService *moved = firstWith(drained.services, &PveHaService::name, name);
    return moved && returnsAfterMaintenance(*moved, leaving.node, drained)
        && !mayBeRebalanced(name, drained);
}

Message drainMovesText(const LeavingNode &leaving)
{
    const QList<Argument> args{leaving.peer.text(), leaving.namesOf(leaving.movable)};
    const auto returns
        = [&leaving](const ServiceName &name) { return returnsAfterDrain(name, leaving); };
    if (std::ranges::all_of(leaving.movable, returns))
        return Message::tr(
            "These guests will move to %1 and return to their original node afterwards: %2", args);
    return Message::tr("These guests will move to %1: %2. Afterwards, HA's rules and load balancer "
                       "decide which ones return",
                       args);
}

void noteRebalancing(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    if (const QList<GuestView> guests = rebalancedGuestsOf(snapshot); !guests.isEmpty())
        note(plan, "node.balanced",
             Message::tr("HA's load balancer may then move these guests to either node: %1",
                         {namesOf(guests)}));
}

HaGoal maintenanceGoal(const NodeName &node, bool enabled)
{
    HaGoal goal{.workers = {node}, .managerRetriesMoves = enabled};
    goal.cluster = [=](const ClusterSnapshot &now) -> Expected<void> {
        const std::optional<PveHaNode> state = haNodeOf(node, now);
        if (!state)
            return undeterminedError(Message::tr("the state of %1 is unknown", {node.text()}));
        if (enabled ? state->state == PveNodeState::Maintenance : !isInHaMaintenance(node, now))
            return {};
        return conditionNotMetError(Message::tr("%1 is %2", {node.text(), word(state->state)}));
    };
    // The manager has recorded the request, but pve-ha-lrm has not acted on it yet.
    goal.isUnderWay = [=](const PveHaStatus &status) {
        const PveHaNode *state = firstWith(status.nodes, &PveHaNode::name, node);
        return state && state->maintenanceRequested == enabled
            && (state->state == PveNodeState::Maintenance) != enabled;
    };
    return goal;
}

HaGoal planMaintenanceEntry(const LeavingNode &leaving)
{
    ActionPlan &plan = leaving.plan;
    const QString node = leaving.node.text();
    const QString peer = leaving.peer.text();
    HaGoal goal = maintenanceGoal(leaving.node, true);
    if (blockWithThreeNodes(plan, leaving.snapshot) || checkArmed(plan, leaving.snapshot)
        || checkHaTarget(plan, leaving.node, leaving.snapshot))
        return goal;
    checkGuestsStayOnPair(plan, Severity::Blocker, leaving.node, leaving.snapshot);
    QList<GuestView> unmanaged = guestsOn(leaving.node, leaving.snapshot);
    unmanaged.removeIf([](const GuestView &guest) { return guest.service.has_value(); });
    if (!unmanaged.isEmpty())
        warn(plan, "node.stays",
             Message::tr("These guests are not under HA and will stay on %1: %2",
                         {node, namesOf(unmanaged)}));
    if (!leaving.pinned.isEmpty())
        warn(plan, "node.pinned",
             Message::tr("HA rules keep these guests running on %1: %2",
                         {node, leaving.namesOf(leaving.pinned)}));
    warn(plan, "node.alone",
         Message::tr("No redundancy during standby: if %1 fails, no resources will start on %2",
                     {peer, node}),
         "rule 20");
    checkNode(plan, leaving.peer, leaving.snapshot);
    if (leaving.movable.isEmpty())
        return goal;
    note(plan, "node.moves", drainMovesText(leaving));
    checkHaTarget(plan, leaving.peer, leaving.snapshot);
    goal.services = planHaMoves(plan, leaving.movable, leaving.peer, leaving.snapshot);
    goal.workers << leaving.peer;
    return goal;
}

// The balancer may move a guest away again before it has been seen on the node. The manager forgets
// a guest's original node when it starts the return, so that shows that the return took place.
void leavePlacementToBalancer(HaGoal &goal, const NodeName &node, const PveHaStatus &status)
{
    QList<ServiceName> balanced;
    for (HaServiceGoal &service : goal.services) {
        if (!mayBeRebalanced(service.service, status))
            continue;
        balanced << service.service;
        service.node = {};
    }
    const auto haveReturned = [balanced, node](const ClusterSnapshot &now) -> Expected<void> {
        const PveHaStatus *current = currentHaStatus(now);
        for (const PveHaService &service : current ? current->services : QList<PveHaService>()) {
            if (balanced.contains(service.name) && service.home == node
                && returnsAfterMaintenance(service, node, *current))
                return conditionNotMetError(
                    Message::tr("%1 is in state “%2” on %3",
                                {service.name.text(), word(service.state), service.node.text()}));
        }
        return {};
    };
    goal.cluster = both(goal.cluster, haveReturned);
}

HaGoal planMaintenanceExit(const LeavingNode &returningNode)
{
    HaGoal goal = maintenanceGoal(returningNode.node, false);
    checkLrm(returningNode.plan, returningNode.node, returningNode.snapshot);
    noteRebalancing(returningNode.plan, returningNode.snapshot);
    const QList<ServiceName> returning
        = servicesReturningTo(returningNode.node, returningNode.status);
    if (returning.isEmpty())
        return goal;
    note(returningNode.plan, "node.moves",
         Message::tr("These guests will return to %1: %2",
                     {returningNode.node.text(), returningNode.namesOf(returning)}));
    checkLrm(returningNode.plan, returningNode.peer, returningNode.snapshot);
    goal.services
        = planHaMoves(returningNode.plan, returning, returningNode.node, returningNode.snapshot);
    goal.workers << returningNode.peer;
    leavePlacementToBalancer(goal, returningNode.node, returningNode.status);
    return goal;
}

// ---- reboot and shutdown

// A node in maintenance ignores the policy, and a disarmed manager moves nothing.
PveShutdownPolicy effectivePolicy(const LeavingNode &leaving, bool reboots)
{
    if (leaving.status.disarmed || isInHaMaintenance(leaving.node, leaving.snapshot))
        return PveShutdownPolicy::Freeze;
    if (leaving.status.shutdownPolicy != PveShutdownPolicy::Conditional)
        return leaving.status.shutdownPolicy;
    return reboots ? PveShutdownPolicy::Freeze : PveShutdownPolicy::Failover;
}

void warnOfFreeze(const LeavingNode &leaving, const QList<GuestView> &guests)
{
    if (guests.isEmpty())
        return;
    const QList<Argument> args{leaving.node.text(), leaving.peer.text(), namesOf(guests)};
    warn(leaving.plan, "services.move",
         Message::tr(
             "HA will not move these guests, so they will remain stopped until %1 rejoins: %3",
             args),
         "rule 11");
    expectStop(leaving.plan, guests, StoppedUntil::NodeReturns);
}

// Returns the services that start on the peer.
QList<ServiceName> planFailover(const LeavingNode &leaving)
{
    const bool peerWorks
        = haDaemonReadinessOf(leaving.peer, leaving.snapshot).state != VerdictState::Warning;
    const Takeover takeover(leaving.snapshot, replicationOf(leaving.snapshot));
    QList<ServiceName> recovered;
    QList<ServiceName> down = leaving.pinned;
    for (const GuestView &guest : guestsOfServices(leaving.movable, leaving.snapshot)) {
        const bool starts
            = peerWorks && takeover.checkStartOn(leaving.peer, guest).fate != Fate::StaysDown;
        (starts ? recovered : down) << guest.service->name;
        if (starts
            && !localDisksOf(guest.id, leaving.peer, leaving.snapshot).replicated.isEmpty()) {
            expectNewerWrites(leaving.plan, guest.id);
            warn(leaving.plan, "services.replica",
                 Message::tr("%1 will start from its replica, and changes made since the last "
                             "replication will be lost. To keep them, migrate the guest first",
                             {guestName(guest)}),
                 "rule 13");
        }
    }
    if (!down.isEmpty()) {
        const Message text
            = Message::tr("These guests will be shut down, and HA cannot start them on %1: %2",
                          {leaving.peer.text(), leaving.namesOf(down)});
        warn(leaving.plan, "services.down", text, "rule 20");
        expectStop(leaving.plan, guestsOfServices(down, leaving.snapshot),
                   StoppedUntil::NodeReturns);
    }
    if (!recovered.isEmpty()) {
        const Message text = Message::tr(
            "These guests will be shut down, then started on %1 about 2 minutes later: %2",
            {leaving.peer.text(), leaving.namesOf(recovered)});
        warn(leaving.plan, "services.move", text, "rule 11");
        expectRestart(leaving.plan, guestsOfServices(recovered, leaving.snapshot), leaving.peer);
    }
    return recovered;
}

// The shutdown waits without a limit until every HA guest has left.
void planMigrateBeforeShutdown(const LeavingNode &leaving)
{
    const QString node = leaving.node.text();
    if (!leaving.pinned.isEmpty())
        block(leaving.plan, "node.pinned",
              Message::tr("With shutdown policy “migrate”, %1 would wait indefinitely for guests "
                          "that HA rules restrict to this node. Stop these guests first: %2",
                          {node, leaving.namesOf(leaving.pinned)}));
    if (leaving.movable.isEmpty())
        return;
    checkHaTarget(leaving.plan, leaving.peer, leaving.snapshot);
    warn(leaving.plan, "services.move", drainMovesText(leaving), "rule 11");
    planHaMoves(leaving.plan, leaving.movable, leaving.peer, leaving.snapshot);
}

void noteShutdownPolicy(const LeavingNode &leaving)
{
    constexpr std::array names{"conditional", "freeze", "failover", "migrate"};
    note(leaving.plan, "services.policy",
         Message::tr("The HA shutdown policy is “%1”. To avoid an outage of VMs, put %2 into "
                     "maintenance first",
                     {QString::fromLatin1(names.at(size_t(leaving.status.shutdownPolicy))),
                      leaving.node.text()}));
}

HaGoal goalAfterReboot(const LeavingNode &leaving, PveShutdownPolicy policy)
{
    HaGoal goal{.workers = {leaving.node}, .reactionTimeout = daemonStartTimeout};
    for (const ServiceName &name : leaving.movable + leaving.pinned) {
        const bool endsOnThisNode
            = (policy == PveShutdownPolicy::Freeze && !mayBeRebalanced(name, leaving.status))
            || (policy == PveShutdownPolicy::Migrate && returnsAfterDrain(name, leaving));
        goal.services << HaServiceGoal{.service = name,
                                       .node = endsOnThisNode ? leaving.node : NodeName()};
    }
    // Until its pve-ha-lrm has started, the node keeps the mode in which it went down.
    goal.isUnderWay = [node = leaving.node](const PveHaStatus &status) {
        const PveLrm *lrm = firstWith(status.lrms, &PveLrm::node, node);
        return lrm && (lrm->silentFor || lrm->mode != u"active");
    };
    return goal;
}

// A node that was shut down is never powered on automatically, because it may be under repair.
Step awaitGuestsRunningStep(const Verb &verb, const HaGoal &goal, const ClusterSnapshot &snapshot)
{
    const NodeName node = verb.node;
    Step step
        = haWatchStep(Message::tr("Wait until the HA guests of %1 are running", {node.text()}),
                      goal, nodeDrainTimeout);
    if (verb.kind != VerbKind::RebootNode) {
        const Verb start{.kind = VerbKind::ColdStart,
                         .node = goal.workers.constFirst()}; // needs no BMC
        step.info.safeState = safeStateWithRemedy(
            Message::tr("%1 is up and can take its guests back", {node.text()}), start, snapshot);
        return step;
    }
    QList<int> guests;
    for (const HaServiceGoal &service : goal.services)
        guests << guestOfHaService(service.service);
    step.info.safeState
        = {Message::tr("The guests of %1 are running, on either node", {node.text()}),
           QStringLiteral("binomectl ha CLUSTER recover VMID"), Verb{VerbKind::RecoverService}};
    step.recover = [=](Shell &shell) { return restartGuestsOn(shell, node, guests); };
    return step;
}

std::vector<Step> planShutdownPolicy(ActionPlan &plan, const Verb &verb,
                                     const ClusterSnapshot &snapshot)
{
    const bool reboots = verb.kind == VerbKind::RebootNode;
    const PveHaStatus *status = currentHaStatus(snapshot);
    QList<GuestView> managed = guestsOn(verb.node, snapshot);
    managed.removeIf([](const GuestView &guest) { return !guest.service; });
    if (!status || managed.isEmpty())
        return {};
    const LeavingNode leaving(plan, verb.node, snapshot, *status);
    const PveShutdownPolicy policy = effectivePolicy(leaving, reboots);
    if (policy != PveShutdownPolicy::Freeze) {
        if (blockWithThreeNodes(plan, snapshot))
            return {};
        checkGuestsStayOnPair(plan, Severity::Blocker, verb.node, snapshot);
    }
    QList<ServiceName> onPeer;
    if (policy == PveShutdownPolicy::Migrate) {
        planMigrateBeforeShutdown(leaving);
        onPeer = leaving.movable;
    } else {
        noteShutdownPolicy(leaving);
    }
    if (policy == PveShutdownPolicy::Failover)
        onPeer = planFailover(leaving);
    // The manager does nothing for a guest that is frozen or in error already.
    if (policy != PveShutdownPolicy::Freeze)
        managed.removeIf([&leaving](const GuestView &guest) {
            return (leaving.movable + leaving.pinned).contains(guest.service->name);
        });
    warnOfFreeze(leaving, managed);
    HaGoal goal{.workers = {leaving.peer}, .reactionTimeout = daemonStartTimeout};
    for (const ServiceName &service : std::as_const(onPeer))
        goal.services << HaServiceGoal{.service = service, .node = leaving.peer};
    if (reboots)
        goal = goalAfterReboot(leaving, policy);
    if (goal.services.isEmpty() || status->disarmed)
        return {};
    return {awaitGuestsRunningStep(verb, goal, snapshot)};
}
} // namespace

ActionPlan planPveMaintenance(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool enters = verb.kind == VerbKind::Maintenance;
    const QString node = verb.node.text();
    ActionPlan plan = nodePlan(verb, snapshot,
                               enters ? QT_TRANSLATE_NOOP("Core", "Put %1 into maintenance")
                                      : QT_TRANSLATE_NOOP("Core", "End maintenance on %1"));
    plan.confirmation = {ConfirmationKind::OneClick, {}, false};
    if (plan.blocked())
        return plan;
    const NodeName by = haManagerNode(snapshot);
    const PveHaStatus *status = freshFact(snapshot, by, &Machine::pveHa);
    if (!status)
        blockWithoutHaManager(plan);
    else if (!haNodeOf(verb.node, snapshot))
        block(plan, "node.untold",
              Message::tr("The HA manager does not list %1. Nodes are listed only after at least "
                          "one guest is under HA",
                          {node}));
    else if (isInHaMaintenance(verb.node, snapshot) == enters)
        block(plan, "node.maintenance",
              enters ? Message::tr("%1 is already in maintenance", {node})
                     : Message::tr("%1 is not in maintenance", {node}));
    if (!status || plan.blocked())
        return plan;
    plan.changes.nodes.insert(verb.node,
                              enters ? NodeChange::StopsServing : NodeChange::ServesAgain);
    const LeavingNode leaving(plan, verb.node, snapshot, *status);
    const HaGoal goal = enters ? planMaintenanceEntry(leaving) : planMaintenanceExit(leaving);
    if (plan.blocked())
        return plan;
    plan.steps.push_back(haCommandStep(
        by,
        enters ? Message::tr("Move all HA guests off %1", {node})
               : Message::tr("Allow HA guests on %1 again", {node}),
        copyEffectsOfMoves(plan.changes.guests.keys(), enters ? leaving.peer : verb.node, snapshot),
        {QStringLiteral("crm-command"), QStringLiteral("node-maintenance"),
         enters ? QStringLiteral("enable") : QStringLiteral("disable"), node},
        goal, nodeDrainTimeout));
    if (!enters) {
        plan.steps.back()
            = withLockedGuestReturn(plan.steps.back(), verb.node, plan.changes.guests.keys());
        return plan;
    }
    return withUndoOnFailure(std::move(plan), undoPveMaintenance,
                             {.kind = VerbKind::EndMaintenance, .node = verb.node}, snapshot);
}

ActionPlan planPvePower(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planCorosyncNodeWith(verb, snapshot, planShutdownPolicy);
    // A watchdog, unlike a BMC fence, never powers the node on again.
    if (!plan.steps.empty() && (verb.kind == VerbKind::PowerOff || verb.kind == VerbKind::Fence))
        plan.steps.front().info.copies = CopyEffects::failsOver(verb.node);
    declareMovesOfShutdown(plan, verb, snapshot);
    // Cutting the power must stay possible, and a shutdown also recovers the stopped guests.
    if (!plan.blocked() && plan.changes.nodes.contains(verb.node) && verb.kind != VerbKind::PowerOn
        && verb.kind != VerbKind::RebootNode)
        checkGuestsStayOnPair(plan, Severity::Warning, verb.node, snapshot);
    if (plan.changes.nodes.contains(verb.node) && verb.kind != VerbKind::RebootNode
        && verb.kind != VerbKind::ShutDownNode)
        warnOfReplicaRestarts(plan, verb.node, snapshot);
    if (plan.changes.nodes.contains(verb.node) && isBackupRunningOn(verb.node, snapshot))
        warn(plan, "node.backup",
             Message::tr("A backup is running on %1, and will fail", {verb.node.text()}));
    return plan;
}
} // namespace Core
