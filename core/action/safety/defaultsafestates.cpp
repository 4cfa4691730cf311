// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/defaultsafestates.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/safety/safestate.h"
#include "core/action/steps/guestplan.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
namespace
{
struct DefaultSafeState {
    SafeState state;
    Condition holds = {}; // null if the state cannot be observed
};

Condition quorateMemberCondition(const NodeName &node)
{
    return conditionFrom(
        [node](const ClusterSnapshot &now) { return isQuorateMemberNode(node, now); },
        Message::tr("%1 is not a member of a quorate cluster", {node.text()}));
}

DefaultSafeState memberSafeState(const Verb &remedy, const ClusterSnapshot &snapshot)
{
    return {safeStateWithRemedy(Message::tr("%1 is in the cluster", {remedy.node.text()}), remedy,
                                snapshot),
            quorateMemberCondition(remedy.node)};
}

// A failed fence is never repeated, and its victim may still write.
DefaultSafeState fenceVictimSafeState(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const auto isHarmless = [node](const ClusterSnapshot &now) {
        return isQuorateMemberNode(node, now) || confirmedOffNodes(now).contains(node);
    };
    return {
        safeStateWithRemedy(
            Message::tr("%1 is either in the cluster or powered off", {node.text()}),
            {VerbKind::PowerOff, node}, snapshot),
        conditionFrom(isHarmless, Message::tr("no BMC confirms that %1 is off", {node.text()}))};
}

DefaultSafeState singleInstanceSafeState(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const GuestView guest = guestWithId(verb.vmid, snapshot).value_or(GuestView{.id = verb.vmid});
    Verb remedy{.kind = guest.highlyAvailable ? VerbKind::EnableService : VerbKind::StartGuest,
                .vmid = verb.vmid};
    if (verb.kind == VerbKind::TakeOverGuest)
        remedy = verb;
    const auto runsOnce = [id = verb.vmid](const ClusterSnapshot &now) -> Expected<void> {
        const QList<NodeName> hosts = guestWithId(id, now).value_or(GuestView()).hosts;
        return guestRunsOnCondition(id, {hosts.value(0)})(now);
    };
    return {safeStateWithRemedy(Message::tr("%1 runs on exactly one node", {guestName(guest)}),
                                remedy, snapshot),
            runsOnce};
}

DefaultSafeState connectedSafeState(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return {safeStateWithRemedy(
                Message::tr("%1 is connected to its peer", {verb.resource.text()}),
                {.kind = VerbKind::Connect, .node = verb.node, .resource = verb.resource},
                snapshot),
            bothConnectedCondition(verb.node, peerOf(snapshot, verb.node), verb.resource)};
}

DefaultSafeState defaultSafeState(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    const Verb &verb = *plan.verb;
    switch (entryOf(verb.kind).safeState) {
    case VerbSafeState::BootedMember:
        return memberSafeState({VerbKind::PowerOn, verb.node}, snapshot);
    case VerbSafeState::RejoinedMember:
        return memberSafeState({VerbKind::JoinCluster, verb.node}, snapshot);
    case VerbSafeState::InService:
        return {inServiceState(verb.node, snapshot), inServiceCondition(verb.node)};
    case VerbSafeState::BothOff:
        return {safeStateWithRemedy(Message::tr("both nodes are off"), verb, snapshot)};
    case VerbSafeState::BothMembers:
        return {safeStateWithRemedy(Message::tr("both nodes are in the cluster"), verb, snapshot)};
    case VerbSafeState::NoFurtherMove:
        return {{Message::tr("no further guest is moved off %1", {verb.node.text()})}};
    case VerbSafeState::Connected:
        return connectedSafeState(verb, snapshot);
    case VerbSafeState::SingleInstance:
        if (plan.changes.guests.contains(verb.vmid))
            return singleInstanceSafeState(verb, snapshot);
        break;
    case VerbSafeState::Completed:
        break;
    }
    if (verb.kind == VerbKind::RestoreNode)
        return {safeStateWithRemedy(Message::tr("redundancy is restored"), verb, snapshot)};
    return {safeStateWithRemedy(Message::tr("the end of this action"), verb, snapshot)};
}

void declareSafeState(Step &step, const DefaultSafeState &fallback)
{
    if (!step.info.safeState.text.isEmpty())
        return;
    step.info.safeState = fallback.state;
    if (fallback.holds && !step.recover)
        step.recover
            = [holds = fallback.holds](Shell &shell) { return holds(*shell.freshSnapshot()); };
}
} // namespace

SafeState inServiceState(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return safeStateWithRemedy(
        Message::tr("%1 is in the cluster and can run guests", {node.text()}),
        {VerbKind::EndMaintenance, node}, snapshot);
}

Condition inServiceCondition(const NodeName &node)
{
    return both(quorateMemberCondition(node), [node](const ClusterSnapshot &now) -> Expected<void> {
        if (kindOf(now).isInMaintenance(node, now))
            return conditionNotMetError(
                Message::tr("%1 is still in standby or in maintenance mode", {node.text()}));
        // Not every HA manager reports the nodes on which it runs.
        if (!hasHaManager(node, now).value_or(kindOf(now).haManager(node, now).state
                                              == VerdictState::Ok))
            return conditionNotMetError(managerNotRunningText(node, now));
        return {};
    });
}

void addDefaultSafeStates(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    if (!plan.verb || plan.steps.size() < 2)
        return;
    if (plan.verb->kind == VerbKind::Fence)
        declareSafeState(plan.steps.front(), fenceVictimSafeState(plan.verb->node, snapshot));
    const DefaultSafeState unchanged{{Message::tr("this action has changed nothing")}};
    const DefaultSafeState fallback = defaultSafeState(plan, snapshot);
    bool changed = false;
    for (Step &step : plan.steps) {
        const EffectKind effect = step.info.effect.kind;
        changed = changed || (effect != EffectKind::Check && effect != EffectKind::Wait);
        declareSafeState(step, changed ? fallback : unchanged);
    }
}
} // namespace Core
