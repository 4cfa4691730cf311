// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/safeguards.h"

#include "core/action/safety/defaultsafestates.h"
#include "core/action/safety/startguard.h"
#include "core/action/steps/steps.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/loadedconfig.h"

namespace Core
{
namespace
{
// A migration or a drain does not count as a start: the guest's process is handed over, or ends
// first.
GuestStarts guestStartsOfPlan(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    using enum VerbKind;
    const Verb &verb = *plan.verb;
    switch (verb.kind) {
    case StartGuest:
    case TakeOverGuest:
        return {.guests = {verb.vmid}, .on = plan.changes.guests.value(verb.vmid).to};
    case EnableService:
    case Relocate:
    case RestartService:
    case ThawService:
    case RecoverService:
    case ManageGuest:
    case ProtectGuest:
    case ClearBans:
        return {.guests = verb.guests()};
    // A node starts its HA manager when it boots, and most fences end with a boot.
    case Fence:
    case PowerOn:
    case PowerCycle:
    case PowerReset:
    case RebootNode:
    case DrillPowerLoss:
    case DrillNetworkLoss:
    case EndMaintenance:
    case RestartDaemons:
    case StartHa:
    case LowerVotes:
        return {.haGuests = true, .on = verb.node};
    // An HA manager that has its own status check is started separately.
    case JoinCluster:
        return {.haGuests = !kindOf(snapshot).haManagerCheck(), .on = verb.node};
    case AckFence:
        return {.haGuests = true, .on = peerOf(snapshot, verb.node)};
    case ColdStart:
    case ArmHa:
    case UpdateNodes:
        return {.haGuests = true};
    default:
        return {};
    }
}

void declareStarts(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    const GuestStarts starts = guestStartsOfPlan(plan, snapshot);
    for (Step &step : plan.steps) {
        StepInfo &info = step.info;
        const bool sends
            = info.effect.kind != EffectKind::Check && info.effect.kind != EffectKind::Wait;
        if (sends && !info.isRecoveryStep && info.starts == GuestStarts())
            info.starts = starts;
    }
}

// Whether an HA service stays down after the plan, although the user did not ask to stop it.
bool stopsServiceAsSideEffect(const ActionPlan &plan, int id, const ClusterSnapshot &snapshot)
{
    const Verb &verb = *plan.verb;
    const GuestChange change = plan.changes.guests.value(id);
    if (change.kind != GuestChangeKind::Stops || change.until == StoppedUntil::NodeFenced)
        return false;
    const bool isGuestStop
        = verb.kind == VerbKind::ShutdownGuest || verb.kind == VerbKind::StopGuest;
    if (change.disabled || isGuestStop || verb.kind == VerbKind::StopBoth)
        return false;
    const NodeChange node = plan.changes.nodes.value(verb.node, NodeChange::Unpredicted);
    const bool nodeStaysAway = node == NodeChange::Leaves || node == NodeChange::StopsServing;
    if (change.until == StoppedUntil::NodeReturns && !nodeStaysAway)
        return false;
    // Pacemaker also runs resources that are not guests, such as a service address.
    const std::optional<GuestView> guest = guestWithId(id, snapshot);
    return !guest || guest->highlyAvailable;
}

void confirmStoppedServices(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    for (auto guest = plan.changes.guests.cbegin(); guest != plan.changes.guests.cend(); ++guest) {
        if (!stopsServiceAsSideEffect(plan, guest.key(), snapshot))
            continue;
        Confirmation &confirmation = plan.confirmation;
        confirmation.stopsService = true;
        confirmation.kind = ConfirmationKind::TypeName;
        if (confirmation.expected.isEmpty())
            confirmation.expected
                = plan.verb->node.isEmpty() ? guest->name : plan.verb->node.text();
        return;
    }
}

// This only warns, because a fence must stay possible.
void warnOfFailedRejoin(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    using enum VerbKind;
    const Verb &verb = *plan.verb;
    if (!QList{Fence, RebootNode, ShutDownNode, PowerCycle, PowerReset, PowerSoft, LeaveCluster,
               UpdateNodes}
             .contains(verb.kind))
        return;
    for (const StartupSettings &daemon : pendingRestartsOn(verb.node, snapshot)) {
        if (daemon.needsClusterStop)
            warn(plan, "restart.whole",
                 Message::tr("%1 may fail to rejoin, because this change requires a stop of the "
                             "whole cluster: %2",
                             {verb.node.text(), daemon.changes}));
    }
}
} // namespace

ActionPlan withSafeguards(ActionPlan plan, const ClusterSnapshot &snapshot)
{
    if (!plan.verb || plan.blocked())
        return plan;
    declareStarts(plan, snapshot);
    blockSecondStarts(plan, snapshot);
    addDefaultSafeStates(plan, snapshot);
    confirmStoppedServices(plan, snapshot);
    warnOfFailedRejoin(plan, snapshot);
    if (plan.query) {
        plan.query->complete
            = [complete = plan.query->complete, snapshot](const Expected<CommandOutput> &output) {
                  return withSafeguards(complete(output), snapshot);
              };
    }
    return plan;
}
} // namespace Core
