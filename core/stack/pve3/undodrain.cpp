// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/undodrain.h"

#include "core/action/run/nestedplan.h"
#include "core/action/safety/defaultsafestates.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/memberconditions.h"
#include "core/stack/pve3/lastnodeplan.h"
#include "core/stack/pve3/servicesteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// rgmanager leaves a service in "stopped" both before its start and after a failed one.
constexpr int pollsWithoutStart = 20;

Expected<void> awaitHaGuests(Shell &shell, const QList<int> &ids)
{
    for (int idlePolls = 0;;) {
        const SnapshotPtr now = shell.freshSnapshot();
        QList<GuestView> down;
        for (const int id : ids) {
            const GuestView guest = guestWithId(id, *now).value_or(GuestView{.id = id});
            if (guest.hosts.isEmpty())
                down << guest;
        }
        if (down.isEmpty())
            return {};
        const bool starting = std::ranges::any_of(down, [](const GuestView &guest) {
            return guest.service && guest.service->state == ServiceState::Starting;
        });
        idlePolls = starting ? 0 : idlePolls + 1;
        if (idlePolls == pollsWithoutStart || !shell.sleepFor(1s))
            return conditionNotMetError(
                Message::tr("No start was observed for %1", {namesOf(down)}));
    }
}

Expected<void> restartServices(Shell &shell, const NodeName &node, const NodeName &peer)
{
    const SnapshotPtr now = shell.freshSnapshot();
    if (!isQuorateMemberNode(node, *now) || hasHaManager(node, *now) == true)
        return inServiceCondition(node)(*now);
    if (!fenceDomainCondition(node, node, true)(*now)) {
        // Joining the fence domain without the peer would fence it, which is the user's decision.
        const Expected<void> joined = memberJoinedCondition(node, peer)(*now).and_then(
            [&] { return runNestedStep(shell, joinDomainStep(node, node)); });
        if (!joined)
            return joined;
    }
    return runNestedStep(shell, startRgmanagerStep(node));
}
} // namespace

ActionPlan withDrainRollback(ActionPlan plan, const ClusterSnapshot &snapshot)
{
    using enum VerbKind;
    const Verb verb = plan.verb.value_or(Verb());
    const bool drains
        = QList{Maintenance, RestartDaemons, StopHa, LeaveCluster, RebootNode, ShutDownNode}
              .contains(verb.kind);
    if (!drains || plan.steps.empty() || appliesToLastNode(verb, snapshot)
        || hasHaManager(verb.node, snapshot) != true)
        return plan;
    QList<int> restarting = plan.changes.guests.keys();
    restarting.removeIf([&plan](int id) {
        return plan.changes.guests.value(id).kind != GuestChangeKind::Restarts;
    });
    if (!restarting.isEmpty()) {
        Step &stopRgmanager = plan.steps.front(); // a plan that migrates first restarts nothing
        stopRgmanager.verify = [restarting, stopped = stopRgmanager.verify](Shell &shell) {
            return stopped(shell).and_then([&] { return awaitHaGuests(shell, restarting); });
        };
    }
    for (Step &step : plan.steps) {
        if (step.info.effect.kind != EffectKind::Change)
            continue;
        step.info.safeState = inServiceState(verb.node, snapshot);
        step.recover
            = [restarting, node = verb.node, peer = peerOf(snapshot, verb.node)](Shell &shell) {
                  return restartServices(shell, node, peer).and_then([&] {
                      return awaitHaGuests(shell, restarting);
                  });
              };
    }
    return plan;
}
} // namespace Core
