// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/startguard.h"

#include "core/action/steps/nodeservices.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// Processes and HA states come from different probes, so they disagree briefly after each change.
constexpr int pollsBeforeRefusal = 5;

// Whether each node runs the HA manager. A node with an unknown state has no entry.
using HaManagers = QMap<NodeName, bool>;

GuestStarts declaredStarts(const StepInfo &step)
{
    if (step.effect.kind == EffectKind::StartGuest && step.effect.guest != 0)
        return {.guests = {step.effect.guest}, .on = step.effect.node};
    return step.starts;
}

bool startsNothing(const GuestStarts &starts)
{
    return starts.guests.isEmpty() && !starts.haGuests;
}

bool hasExplicitNode(const GuestStarts &starts, int guest)
{
    return !starts.on.isEmpty() && starts.guests.contains(guest);
}

HaManagers reportedManagers(const ClusterSnapshot &snapshot)
{
    HaManagers managers;
    for (const NodeName &node : nodesOf(snapshot)) {
        if (const std::optional<bool> runs = hasHaManager(node, snapshot))
            managers.insert(node, *runs);
    }
    return managers;
}

// A running manager also reports nothing while it waits for quorum or for a fence.
HaManagers inferredManagers(const ClusterSnapshot &snapshot)
{
    HaManagers managers = reportedManagers(snapshot);
    for (const NodeName &node : nodesOf(snapshot)) {
        const HaStatus *ha = freshFact(snapshot, node, &Machine::ha);
        const bool isAbsent = ha && !ha->managerResponds && isQuorateMemberNode(node, snapshot)
            && !isFencingPending(snapshot);
        if (!managers.contains(node) && (isAbsent || isOutsideCluster(machineOf(snapshot, node))))
            managers.insert(node, false);
    }
    return managers;
}

Expected<HaManagers> queryManagers(Shell &shell, const ClusterSnapshot &snapshot)
{
    HaManagers managers = reportedManagers(snapshot);
    const std::optional<Command> &check = kindOf(snapshot).haManagerCheck();
    for (const NodeName &node : nodesOf(snapshot)) {
        if (!check || managers.contains(node) || !isMachineReachable(machineOf(snapshot, node)))
            continue;
        const Expected<CommandOutput> output = shell.run(node, *check);
        if (output)
            managers.insert(node, output->exitCode == 0);
        else if (!guestsOn(node, snapshot).isEmpty())
            return tl::unexpected(output.error());
    }
    return managers;
}

// The manager loses a guest's disabled state when it restarts, unless the configuration stores it.
bool isKeptOffByHa(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const HaGuest *configured = snapshot.configuration
        ? firstWith(snapshot.configuration->haGuests, &HaGuest::vmid, guest.id)
        : nullptr;
    const bool enabled = guest.service && guest.service->state != ServiceState::Disabled;
    return guest.stopRequested || (configured && !configured->autostart && !enabled);
}

bool mayBeStarted(const GuestView &guest, const GuestStarts &starts,
                  const ClusterSnapshot &snapshot)
{
    if (starts.guests.contains(guest.id))
        return true;
    // Starting or fencing a node that already runs the guest does not create a second instance.
    return starts.haGuests && guest.highlyAvailable && !isKeptOffByHa(guest, snapshot)
        && !guest.hosts.contains(starts.on);
}

// Whether the start would overlook the guest's process on `host`.
bool wouldMissRunningProcess(const GuestView &guest, const NodeName &host,
                             const GuestStarts &starts, const HaManagers &managers,
                             const ClusterSnapshot &snapshot)
{
    if (hasExplicitNode(starts, guest.id))
        return host != starts.on;
    if (!guest.movingTo.isEmpty())
        return false;
    // The other HA managers either probe every node, or start a guest only on the node that holds
    // its configuration.
    if (!kindOf(snapshot).haManagerCheck())
        return !guest.home.isEmpty() && host != guest.home
            && !(guest.service && guest.service->owner == host);
    if (!managers.value(host, true))
        return starts.haGuests || managers.values().contains(true);
    if (!guest.service || isActiveOnNode(*guest.service, host))
        return false;
    return starts.guests.contains(guest.id) || guest.service->state == ServiceState::Stopped;
}

std::optional<Finding> findSecondStart(const GuestStarts &starts, const HaManagers &managers,
                                       const ClusterSnapshot &snapshot)
{
    const QList<GuestView> all = guestsOf(snapshot);
    for (const NodeName &host : nodesOf(snapshot)) {
        QList<GuestView> guests = all;
        guests.removeIf([&](const GuestView &guest) {
            return !guest.hosts.contains(host) || !mayBeStarted(guest, starts, snapshot)
                || !wouldMissRunningProcess(guest, host, starts, managers, snapshot);
        });
        if (guests.isEmpty())
            continue;
        const GuestView &first = guests.constFirst();
        const QList<Argument> args{namesOf(guests), host.text(),
                                   kindOf(snapshot).words().haManager};
        const Message text = hasExplicitNode(starts, first.id)
            ? Message::tr("%1 is already running on %2", args.first(2))
            : Message::tr("Running on %2 outside the control of %3: %1. This action could start a "
                          "second copy on the same disk. Shut down each of these guests first",
                          args);
        return Finding{.id = QStringLiteral("start.twice"),
                       .severity = Severity::Blocker,
                       .text = text,
                       .evidence = first.evidence,
                       .about = host,
                       .guest = first.id};
    }
    return std::nullopt;
}

// A node that has been lost is covered by fencing, or by the plan's own proof that it is off.
NodeName findUnknownMember(const GuestStarts &starts, const HaManagers &managers,
                           const ClusterSnapshot &snapshot)
{
    const bool hasHaGuests = !snapshot.configuration || !snapshot.configuration->haGuests.isEmpty();
    if (!kindOf(snapshot).haManagerCheck() || (starts.guests.isEmpty() && !hasHaGuests))
        return {};
    for (const NodeName &node : nodesOf(snapshot)) {
        const Machine &machine = machineOf(snapshot, node);
        if (node == starts.on || freshFact(machine, machine.running) || managers.value(node, false)
            || isConfirmedOff(machine, snapshot))
            continue;
        if (isMachineReachable(machine) || isListedAsMember(node, snapshot))
            return node;
    }
    return {};
}

Expected<void> checkNoSecondInstance(Shell &shell, const GuestStarts &starts,
                                     const ClusterSnapshot &now)
{
    const Expected<HaManagers> managers = queryManagers(shell, now);
    if (!managers)
        return refused(managers.error().what);
    if (const std::optional<Finding> found = findSecondStart(starts, *managers, now))
        return refused(found->text);
    if (const NodeName node = findUnknownMember(starts, *managers, now); !node.isEmpty())
        return refused(Message::tr("The guests running on %1 are unknown, so this step could start "
                                   "a second copy. Restore the connection to %1 first",
                                   {node.text()}));
    return {};
}
} // namespace

void blockSecondStarts(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    GuestStarts checked;
    for (const Step &step : plan.steps) {
        const GuestStarts starts = declaredStarts(step.info);
        if (startsNothing(starts) || starts == checked)
            continue;
        checked = starts;
        if (const auto found = findSecondStart(starts, inferredManagers(snapshot), snapshot)) {
            addFinding(plan, *found);
            plan.steps.clear();
            plan.query.reset();
            return;
        }
    }
}

Expected<void> checkGuestStarts(Shell &shell, const StepInfo &step)
{
    const GuestStarts starts = declaredStarts(step);
    if (startsNothing(starts))
        return {};
    for (int poll = 1;; ++poll) {
        const SnapshotPtr now = shell.freshSnapshot();
        if (now->machines.isEmpty())
            return refused(
                Message::tr("The cluster state could not be refreshed. No command was sent"));
        const Expected<void> safe = checkNoSecondInstance(shell, starts, *now);
        if (safe || poll == pollsBeforeRefusal || !shell.sleepFor(2s))
            return safe;
    }
}

bool runsOutsideHa(int guest, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> view = guestWithId(guest, snapshot);
    if (!view || !kindOf(snapshot).haManagerCheck())
        return false;
    const HaManagers managers = inferredManagers(snapshot);
    return std::ranges::any_of(view->hosts, [&](const NodeName &host) {
        return wouldMissRunningProcess(*view, host, {.haGuests = true}, managers, snapshot);
    });
}
} // namespace Core
