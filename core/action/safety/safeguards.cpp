// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/safeguards.h"

#include "core/action/safety/copyguard.h"
#include "core/action/safety/defaultsafestates.h"
#include "core/action/safety/startguard.h"
#include "core/action/steps/steps.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/loadedconfig.h"

namespace Core
{
namespace
{
GuestStarts guestStartsOfPlan(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    const Verb &verb = *plan.verb;
    switch (entryOf(verb.kind).starts) {
    case VerbStarts::GuestOnItsNode:
        return {.guests = {verb.vmid}, .on = plan.changes.guests.value(verb.vmid).to};
    case VerbStarts::GuestThroughHa:
        return {.guests = verb.guests()};
    case VerbStarts::HaGuestsOnNode:
        return {.haGuests = true, .on = verb.node};
    case VerbStarts::HaGuestsWithCluster:
        return {.haGuests = !kindOf(snapshot).haManagerCheck(), .on = verb.node};
    case VerbStarts::HaGuestsOnPeer:
        return {.haGuests = true, .on = peerOf(snapshot, verb.node)};
    case VerbStarts::HaGuests:
        return {.haGuests = true};
    case VerbStarts::Nothing:
        break;
    }
    return {};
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
    const Verb &verb = *plan.verb;
    if (!entryOf(verb.kind).traits.restartsDaemons)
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
    guardCopies(plan, snapshot);
    return withCompletion(std::move(plan), [snapshot](const ActionPlan &completed) {
        return withSafeguards(completed, snapshot);
    });
}
} // namespace Core
