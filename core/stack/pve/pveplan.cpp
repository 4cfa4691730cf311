// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pveplan.h"

#include "core/action/drbd/drbdplan.h"
#include "core/action/guest/guestdraft.h"
#include "core/action/guest/guestverbs.h"
#include "core/action/run/nestedplan.h"
#include "core/model/facts/lostnode.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/raised.h"
#include "core/stack/corosync/corosyncdrill.h"
#include "core/stack/corosync/corosyncnode.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/corosync/quorumplans.h"
#include "core/stack/pve/guestlocks.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/protectplan.h"
#include "core/stack/pve/pvedrill.h"
#include "core/stack/pve/pveguests.h"
#include "core/stack/pve/pvemembership.h"
#include "core/stack/pve/pvemoves.h"
#include "core/stack/pve/pvenodes.h"
#include "core/stack/pve/pverestore.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/pveupdate.h"
#include "core/stack/pve/pvewholecluster.h"
#include "core/stack/pve/quorumnodeplans.h"
#include "core/stack/pve/replicateplan.h"
#include "core/stack/pve/returnpause.h"
#include "core/stack/pve/takeoverplan.h"
#include "core/stack/pve/zfsdiskplan.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
ActionPlan planPlainGuest(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planGuest(verb, snapshot);
    const NodeName node = plan.touches.value(0);
    if (verb.kind == VerbKind::StartGuest && isLostToPeer(node, snapshot)) {
        // It comes first, because it explains the other blockers.
        const Finding lost{
            .id = QStringLiteral("guest.lost"),
            .severity = Severity::Blocker,
            .text
            = Message::tr("The guest is on the failed node %1. To start it on %2, take it over",
                          {node.text(), peerOf(snapshot, node).text()})};
        if (raiseFinding(lost))
            plan.findings.prepend(lost);
    }
    if (verb.kind == VerbKind::StartGuest)
        requireOriginals(plan, verb.vmid, snapshot);
    return plan;
}

template <PlanOfVerb planner>
ActionPlan withPauseBeforeReturn(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planner(verb, snapshot);
    pauseJobsBeforeReturn(plan, verb, snapshot);
    return plan;
}

template <PlanOfVerb planner>
ActionPlan forPairOnly(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planner(verb, snapshot);
    blockWithThreeNodes(plan, snapshot);
    return plan;
}

// A move goes to the peer unless the request names a target, and only a pair has a peer.
template <PlanOfVerb planner>
ActionPlan withKnownTarget(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const Message advice = quorumNodeAdvice(snapshot);
    if (!verb.target.isEmpty() || advice.isEmpty())
        return planner(verb, snapshot);
    ActionPlan plan = planFor(verb, snapshot, Message::tr("Move guests to another node"));
    block(plan, "cluster.pair",
          Message::tr("This action requires a target node, because %1", {MessageList{advice}}));
    return plan;
}

// The first service that is still frozen although the LRM of its node could resume it.
const PveHaService *firstFrozenService(const PveHaStatus &status, const QList<NodeName> &nodes)
{
    return firstOf(status.services, [&nodes](const PveHaService &service) {
        return service.state == PveServiceState::Freeze && nodes.contains(service.node);
    });
}

// Disarming needs pve-ha-lrm on each online node, and is deferred while a guest moves.
HaGoal armingGoalOf(ActionPlan &plan, bool arms, const ClusterSnapshot &snapshot)
{
    HaGoal goal{.cluster = haArmedCondition(arms)};
    for (const NodeName &node : nodesOf(snapshot)) {
        const std::optional<PveHaNode> state = haNodeOf(node, snapshot);
        if (!state || state->state != PveNodeState::Online)
            continue;
        if (arms ? lrmFaultOf(node, snapshot).isEmpty() : !checkLrm(plan, node, snapshot))
            goal.workers << node;
    }
    goal.isUnderWay = [arms, nodes = goal.workers](const PveHaStatus &status) {
        return arms ? !status.disarmed && firstFrozenService(status, nodes) : status.disarming;
    };
    if (!arms)
        return goal;
    goal.cluster = both(goal.cluster, [nodes = goal.workers](const ClusterSnapshot &now) {
        const PveHaStatus *status = currentHaStatus(now);
        const PveHaService *frozen = status ? firstFrozenService(*status, nodes) : nullptr;
        return frozen
            ? conditionNotMetError(Message::tr("Guest %1 is frozen", {frozen->name.text()}))
            : Expected<void>();
    });
    return goal;
}

ActionPlan planHaArming(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool arms = verb.kind == VerbKind::ArmHa;
    const NodeName by = haManagerNode(snapshot);
    ActionPlan plan = planHaArmOrDisarm(
        verb, snapshot,
        QT_TRANSLATE_NOOP("Core",
                          "No self-fencing or failover takes place until HA is armed "
                          "again. Requires pve-ha-manager 5.1.3 or later"));
    if (by.isEmpty())
        blockWithoutHaManager(plan);
    const HaGoal goal = armingGoalOf(plan, arms, snapshot);
    if (plan.blocked())
        return plan;
    CopyEffects copies = arms ? CopyEffects::startsWaiting() : CopyEffects::none();
    for (const NodeName &node : arms ? goal.workers : QList<NodeName>())
        copies = copies + copyEffectsOfFailback(plan, node, snapshot);
    plan.steps.push_back(haCommandStep(
        by, arms ? Message::tr("Arm the HA manager") : Message::tr("Disarm the HA manager"), copies,
        arms ? QStringList{QStringLiteral("crm-command"), QStringLiteral("arm-ha")}
             : QStringList{QStringLiteral("crm-command"), QStringLiteral("disarm-ha"),
                           QStringLiteral("freeze")},
        goal, 180s));
    return plan;
}
} // namespace

PlanOfVerb pvePlannerFor(VerbKind kind)
{
    using enum VerbKind;
    static const QList<VerbPlans> plans{
        {withLockHandling<planPveMaintenance>, {Maintenance, EndMaintenance}},
        {planForceQuorum, {LowerVotes}},
        {planRestoreVotes, {RestoreVotes}},
        {planHaMembership, {ManageGuest, ReleaseGuest}},
        {forPairOnly<planProtect>, {ProtectGuest}},
        {forPairOnly<planUnprotect>, {UnprotectGuest}},
        {forPairOnly<planPveNodeDrill>, {DrillPowerLoss, DrillNetworkLoss}},
        {forPairOnly<planQuorumDrill>, {DrillQuorumLoss}},
        {planHaArming, {DisarmHa, ArmHa}},
        {withKnownTarget<withLockHandling<planPveMove>>, {Migrate}},
        {withKnownTarget<planPveEmptyNode>, {EmptyNode}},
        {forPairOnly<planTakeOver>, {TakeOverGuest}},
        {withLockHandling<planPlainGuest>, {ShutdownGuest}},
        {planPlainGuest, guestVerbKinds()},
        {planReplicate, {Replicate}},
        {forPairOnly<planPveRestoration>, {RestoreNode}},
        {forPairOnly<planReplicationPause>, {PauseReplication}},
        {planWritesDiscard, {DiscardWrites}},
        {planZfsDiskReplacement, {ReplaceDisk}},
        {forPairOnly<planPveUpdate>, {RefreshPackages, UpdateNodes, AbandonUpdate, RestartDaemons}},
        {forPairOnly<withPauseBeforeReturn<planPveWholeCluster>>, {StopBoth, ColdStart}},
        {withKnownTarget<withLockHandling<planHaGuestVerb>>, {Relocate}},
        {withLockHandling<planHaGuestVerb>, {DisableService}},
        {planHaGuestVerb, haGuestVerbKinds()},
    };
    if (isCorosyncNodeVerb(kind))
        return withPauseBeforeReturn<planPvePower>;
    return isDrbdPlanVerb(kind) ? planDrbd : planOf(kind, plans);
}

Expected<void> runPveVerb(Shell &shell, const Verb &verb)
{
    return runNested(
        shell, [&](const ClusterSnapshot &now) { return pvePlannerFor(verb.kind)(verb, now); });
}
} // namespace Core
