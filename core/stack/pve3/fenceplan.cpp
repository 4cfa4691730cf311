// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/fenceplan.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/node/nodedraft.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/stack/pve3/servicesteps.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto fenceNodeTimeout = 180s; // several methods, each with its own time-outs
constexpr auto leavingTimeout = 180s; // three token timeouts

// fenced passes the agent the attributes of <device>, then those of <fencedevice>, and the last
// value wins (fence/libfence/agent.c).
QString actionOf(const ClusterConfig &configuration, const FenceDeviceUse &use)
{
    for (const FenceDevice &device : configuration.fenceDevices) {
        if (device.name == use.name && !device.action.isEmpty())
            return device.action;
    }
    return use.action;
}

Step fenceStep(const Member &victim, const NodeName &survivor)
{
    // Verified through the survivor only, because querying the victim here would do harm.
    Step step = commandStep(
        {.title = Message::tr("Fence %2 from %1", {survivor.text(), victim.name.text()}),
         .copies = CopyEffects::resets(victim.name),
         .timeout = leavingTimeout,
         .pointOfNoReturn = true},
        survivor,
        {.program = QStringLiteral("fence_node"),
         .arguments = {victim.name.text()},
         .timeout = fenceNodeTimeout},
        memberLeftCondition(survivor, victim));
    step.execute = [node = victim.name, fence = step.execute](Shell &shell) {
        return fence(shell).map([&] {
            shell.reportProgress(
                {Message::tr("The fence agent reports that %1 is fenced", {node.text()}), 1.0});
        });
    };
    return step;
}

void notePowerStateAfterFence(NodeDraft &draft, AfterFence after)
{
    if (after == AfterFence::Reboots)
        draft.note("fence.reboots",
                   Message::tr("The fence device will reboot %1. The node will then rejoin the "
                               "cluster and resync automatically",
                               {draft.node().text()}),
                   "rule 6");
    if (after == AfterFence::StaysOff)
        draft.note("fence.staysoff",
                   Message::tr("The fence device will leave %1 off until it is powered on manually",
                               {draft.node().text()}),
                   "rule 6");
}

// A node that is off or has left the cluster needs no fencing, and may be out for maintenance.
void checkFenceIsNeeded(NodeDraft &draft, AfterFence after)
{
    const bool off = confirmedOffNodes(draft.snapshot).contains(draft.node());
    const MemberState state = draft.member ? draft.member->state : MemberState::Member;
    if (off && after == AfterFence::Reboots)
        draft.warn("fence.off",
                   Message::tr("%1 is powered off. Its fence action is “reboot”, so fencing will "
                               "power the node on, possibly while someone is working on it",
                               {draft.node().text()}),
                   "rule 6");
    else if (!off && (state == MemberState::NotInCluster || state == MemberState::Dead))
        draft.warn(
            "fence.left",
            Message::tr("%1 has already left the cluster, possibly for maintenance. No fencing is "
                        "pending, and anything running on the node will be stopped abruptly",
                        {draft.node().text()}),
            "rule 6");
}

void checkFencePath(NodeDraft &draft)
{
    for (const Observed<BmcState> &view :
         draft.snapshot.machines.value(draft.node()).bmc.values()) {
        if (view.error)
            warn(draft.plan, "fence.path",
                 Message::tr("The BMC of %1 did not respond to the last query: %2",
                             {draft.node().text(), MessageList{view.error->what}}),
                 "rule 9", {view.evidence});
    }
}
} // namespace

AfterFence stateAfterFence(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const ClusterConfig configuration = snapshot.machines.value(survivorOf(node, snapshot))
                                            .configuration.value.value_or(ClusterConfig());
    const auto configured = std::ranges::find(configuration.nodes, node, &ConfiguredNode::name);
    if (configured == configuration.nodes.cend() || configured->methods.isEmpty()
        || configured->methods.constFirst().devices.isEmpty())
        return AfterFence::NotKnown;
    // With several outlets, all are switched off first, and then all are switched on.
    const QString last = actionOf(configuration, configured->methods.constFirst().devices.last());
    return last == QStringLiteral("off") ? AfterFence::StaysOff : AfterFence::Reboots;
}

ActionPlan planFence(const Verb &verb, const ClusterSnapshot &snapshot)
{
    NodeDraft draft{
        {verb, snapshot, nodePlan(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Fence %1"))}};
    ActionPlan &plan = draft.plan;
    if (plan.blocked())
        return plan;
    const AfterFence after = stateAfterFence(verb.node, snapshot);
    checkVotes(plan, verb.node, snapshot);
    if (needsManualFencing(verb.node, snapshot))
        draft.note("fence.byhand",
                   Message::tr("The cluster cannot fence without quorum. An administrator can "
                               "reset %1 through its BMC",
                               {verb.node.text()}),
                   "rule 8");
    if (!draft.survivor.isEmpty() && after == AfterFence::NotKnown)
        draft.block(
            "fence.device",
            Message::tr("cluster.conf has no fence device for %1: the cluster cannot fence it",
                        {verb.node.text()}),
            "rule 6");
    // A hung node may be reset even if it has the only good replica. A reachable node needs no
    // reset.
    const bool resets = !draft.isNodeReachable() && after == AfterFence::Reboots;
    checkReplicasBeforeNodeLoss(plan, verb.node, snapshot,
                                resets ? Severity::Error : Severity::Blocker);
    requireAdministratorForOnlyCopy(plan);
    checkGuests(plan, verb.node, snapshot);
    expectFailoverOutage(plan, verb.node, snapshot);
    checkFenceIsNeeded(draft, after);
    checkFencePath(draft);
    notePowerStateAfterFence(draft, after);
    if (plan.blocked())
        return plan;
    plan.touches << draft.survivor;
    const Member victim = draft.member.value_or(Member());
    draft.expect(NodeChange::Leaves);
    draft.add(fenceStep(victim, draft.survivor));
    if (after == AfterFence::Reboots)
        addWaitForReturn(draft, QT_TRANSLATE_NOOP("Core", "Wait for %1 to rejoin"),
                         memberRejoinedCondition(draft.survivor, victim));
    else
        draft.add(checkStillOffStep(draft.route));
    return plan;
}
} // namespace Core
