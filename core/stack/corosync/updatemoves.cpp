// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/updatemoves.h"

#include "core/action/run/nestedplan.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/model/health/replicationjob.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/corosync/updatereadiness.h"
#include "core/stack/corosync/updatescripts.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// After this time, a problem other than a resync counts as persistent.
constexpr auto updateRecoveryTimeout = 10min;

Expected<FreshPlan> planUpdatePart(Shell &shell, const UpdateStack &stack, const Verb &verb)
{
    return planNested(
        shell, [&](const ClusterSnapshot &now) { return stack.planOf(verb.kind)(verb, now); });
}

// The user has approved only the predicted kind of interruption for each guest.
Expected<void> checkMatchesApprovedPlan(const ActionPlan &plan, const UpdateRecord &record)
{
    for (auto change = plan.changes.guests.cbegin(); change != plan.changes.guests.cend();
         ++change) {
        const auto approved = record.guests.constFind(change.key());
        const bool mayRestart
            = approved != record.guests.cend() && (!approved->live || approved->dependent);
        if ((change->kind == GuestChangeKind::Stops && !record.guests.value(change.key()).stays)
            || (change->kind == GuestChangeKind::Restarts && !mayRestart))
            return refused(Message::tr("“%1” would interrupt %2, which the plan did not predict",
                                       {MessageList{plan.title}, change->name}));
    }
    return {};
}

// The HA manager prefers the other node for a guest, and the update does not overrule it.
bool leavesConstraint(const ActionPlan &move)
{
    return firstWith(move.findings, &Finding::id, QStringLiteral("impact.constraint"));
}

// A live migration may be impossible for a moment, such as until a resynced copy is promoted.
Expected<FreshPlan> planApprovedPart(Shell &shell, const UpdateStack &stack, const Verb &verb,
                                     const UpdateRecord &record)
{
    for (LimitedShell limited(shell, 2min);;) {
        Expected<FreshPlan> part = planUpdatePart(shell, stack, verb);
        if (!part || leavesConstraint(part->plan))
            return part;
        const Expected<void> approved = checkMatchesApprovedPlan(part->plan, record);
        if (approved)
            return part;
        if (!limited.sleepFor(5s))
            return tl::unexpected(approved.error());
    }
}

Expected<void> runUpdatePart(Shell &shell, const UpdateStack &stack, const Verb &verb,
                             const UpdateRecord &record)
{
    return planApprovedPart(shell, stack, verb, record).and_then([&](const FreshPlan &part) {
        return leavesConstraint(part.plan) ? Expected<void>() : runNested(shell, part);
    });
}

QList<GuestView> immovableGuestsOnNode(const UpdateRecord &record, const ClusterSnapshot &snapshot)
{
    QList<GuestView> guests = guestsOf(snapshot);
    guests.removeIf([&record](const GuestView &guest) {
        const UpdatedGuest recorded = record.guests.value(guest.id);
        return !recorded.stays || recorded.home != record.node;
    });
    return guests;
}

Expected<void> shutDownStayingGuests(Shell &shell, const UpdateStack &stack,
                                     const UpdateRecord &record)
{
    Expected<void> done;
    for (const GuestView &guest : immovableGuestsOnNode(record, *shell.latestSnapshot())) {
        const VerbKind kind
            = guest.highlyAvailable ? VerbKind::DisableService : VerbKind::ShutdownGuest;
        if (done && guest.hosts.contains(record.node))
            done = runUpdatePart(shell, stack, {.kind = kind, .vmid = guest.id}, record);
    }
    return done;
}

// Some administrators do not let the cluster start at boot, and an upgrade may leave it stopped.
Expected<void> awaitManager(Shell &shell, const UpdateStack &stack, const UpdateRecord &record)
{
    const Condition hasJoined = conditionFrom(
        [&](const ClusterSnapshot &now) {
            return isQuorateMemberNode(record.node, now) && stack.runsManager(record.node, now);
        },
        Message::tr("%1 has not joined the cluster yet", {record.node.text()}));
    LimitedShell limited(shell, updateRecoveryTimeout);
    return rejoinAfterBoot(limited, record.node, hasJoined);
}

// A job that failed while its target was down would only be retried up to 30 minutes later.
Expected<void> rerunLateReplications(Shell &shell, const UpdateStack &stack,
                                     const UpdateRecord &record)
{
    if (!stack.planOf(VerbKind::Replicate))
        return {};
    const SnapshotPtr now = shell.freshSnapshot();
    for (const NodeFact<PveReplicationRuns> &source :
         reportsOfFact(*now, &Machine::pveReplicationRuns)) {
        QList<GuestReplication> jobs = replicationJobsOf(*now);
        jobs.removeIf([&](const GuestReplication &job) {
            const PveReplicationRun *run
                = firstWith(source.reported, &PveReplicationRun::guest, job.guest);
            return job.disabled || !run || run->failures == 0 || run->running
                || run->target != record.node;
        });
        // The scheduler wakes once a minute, so all jobs are requested before one is awaited. The
        // wait that follows checks the result.
        for (const GuestReplication &job : std::as_const(jobs)) {
            const Expected<void> done = &job == &jobs.constLast()
                ? runUpdatePart(shell, stack, {.kind = VerbKind::Replicate, .vmid = job.guest},
                                record)
                : runExpectingSuccess(
                    shell, source.machine.name,
                    {QStringLiteral("pvesr"), {QStringLiteral("schedule-now"), job.id}});
            if (!done)
                shell.reportProgress({done.error().what, {}});
        }
    }
    return {};
}

bool isReplicationInProgress(const ClusterSnapshot &snapshot)
{
    return !checkNoReplicationRunning(snapshot)
        || std::ranges::any_of(replicationOf(snapshot),
                               [](const ReplicationView &view) { return view.sync.has_value(); });
}

// Waits for as long as data is being copied, and otherwise only briefly.
Expected<void> awaitWhileReplicating(Shell &shell, const Condition &condition)
{
    for (LimitedShell limited(shell, updateResyncTimeout);;) {
        const Expected<void> seen = awaitWithin(limited, updateRecoveryTimeout, condition);
        if (seen || !isReplicationInProgress(*shell.latestSnapshot()) || !limited.sleepFor(1s))
            return seen;
    }
}
} // namespace

QList<Verb> drainVerbs(const UpdateStack &stack, const NodeName &node,
                       const ClusterSnapshot &snapshot)
{
    QList<Verb> verbs;
    if (stack.hasMaintenance(snapshot) && !kindOf(snapshot).isInMaintenance(node, snapshot))
        verbs << Verb{.kind = VerbKind::Maintenance, .node = node};
    if (stack.planOf(VerbKind::EmptyNode)
        && !std::ranges::all_of(guestsOn(node, snapshot), &GuestView::highlyAvailable))
        verbs << Verb{.kind = VerbKind::EmptyNode, .node = node};
    return verbs;
}

QList<int> recordedHaGuests(const UpdateRecord &record, const ClusterSnapshot &snapshot)
{
    QList<int> ids;
    for (const GuestView &guest : guestsOf(snapshot)) {
        if (guest.highlyAvailable && record.guests.contains(guest.id)
            && !record.guests.value(guest.id).stays)
            ids << guest.id;
    }
    return ids;
}

Expected<void> saveUpdateRecord(Shell &shell, const UpdateRecord &record)
{
    const Command command = writeUpdateRecordCommand(updateRecordText(record));
    const NodeName peer = peerOf(*shell.latestSnapshot(), record.node);
    return runExpectingSuccess(shell, peer, command).and_then([&] {
        return runExpectingSuccess(shell, record.node, command);
    });
}

Expected<void> drainNode(Shell &shell, const UpdateStack &stack, const UpdateRecord &record)
{
    const Condition mayDrain = [&](const ClusterSnapshot &now) {
        const bool resumes = kindOf(now).isInMaintenance(record.node, now);
        return resumes ? checkInService(stack, peerOf(now, record.node), now)
                       : checkRedundant(stack, now);
    };
    const Condition isVacated
        = [&](const ClusterSnapshot &now) { return stack.checkVacated(record.node, now); };
    Expected<void> done = awaitWhileReplicating(shell, mayDrain);
    done = done.and_then([&] { return saveUpdateRecord(shell, record); });
    done = done.and_then([&] { return shutDownStayingGuests(shell, stack, record); });
    for (const Verb &verb : drainVerbs(stack, record.node, *shell.latestSnapshot())) {
        if (done && verb.kind == VerbKind::EmptyNode)
            done = awaitWithin(shell, 1h, isVacated);
        done = done.and_then([&] { return runUpdatePart(shell, stack, verb, record); });
    }
    done = done.and_then([&] {
        return awaitWithin(shell, updateRecoveryTimeout, [&](const ClusterSnapshot &now) {
            return checkDrained(stack, record.node, now);
        });
    });
    // A resumed update has not monitored the moves, which may have failed.
    return done.and_then([&] {
        return awaitWithin(shell, 2 * stack.restart.most,
                           noGuestDownCondition(recordedHaGuests(record, *shell.latestSnapshot())));
    });
}

Expected<void> startStayingGuests(Shell &shell, const UpdateStack &stack,
                                  const UpdateRecord &record)
{
    Expected<void> result;
    const SnapshotPtr now = shell.freshSnapshot();
    for (const GuestView &guest : immovableGuestsOnNode(record, *now)) {
        if (!guest.hosts.isEmpty()
            || (guest.highlyAvailable && kindOf(*now).isInMaintenance(record.node, *now)))
            continue;
        const VerbKind kind
            = guest.highlyAvailable ? VerbKind::EnableService : VerbKind::StartGuest;
        const Expected<void> started
            = runUpdatePart(shell, stack, {.kind = kind, .vmid = guest.id}, record);
        // After a reboot, the node may already have started the guest.
        if (!started && !guestRunsOnCondition(guest.id, {record.node})(*shell.freshSnapshot()))
            result = started;
    }
    return result;
}

Expected<void> returnNodeToService(Shell &shell, const UpdateStack &stack,
                                   const UpdateRecord &record)
{
    Expected<void> done = saveUpdateRecord(shell, record).and_then([&] {
        return awaitManager(shell, stack, record);
    });
    const auto startStaying = [&] { return startStayingGuests(shell, stack, record); };
    done = done.and_then(startStaying);
    // The guests return as soon as maintenance ends, so their data must be there first.
    if (done && stack.replicatesInMaintenance)
        done = rerunLateReplications(shell, stack, record).and_then([&] {
            return awaitWhileReplicating(shell, checkDataInSync);
        });
    const SnapshotPtr now = shell.freshSnapshot();
    if (!done || !kindOf(*now).isInMaintenance(record.node, *now))
        return done;
    return runUpdatePart(shell, stack, {.kind = VerbKind::EndMaintenance, .node = record.node},
                         record)
        .and_then(startStaying);
}

Expected<void> awaitRedundancy(Shell &shell, const UpdateStack &stack)
{
    return awaitWhileReplicating(
        shell, [&](const ClusterSnapshot &now) { return checkRedundant(stack, now); });
}

Expected<void> moveGuestsBack(Shell &shell, const UpdateStack &stack, const UpdateRecord &record)
{
    SnapshotPtr now = shell.freshSnapshot();
    for (auto guest = record.guests.cbegin(); guest != record.guests.cend(); ++guest) {
        const QList<GuestView> balanced = stack.balancedGuests(*now);
        if (guest->home != record.node || firstWith(balanced, &GuestView::id, guest.key()))
            continue;
        const std::optional<GuestView> view = guestWithId(guest.key(), *now);
        if (!view || view->hosts.isEmpty() || view->hosts.contains(record.node))
            continue;
        const Expected<void> moved = runUpdatePart(
            shell, stack, {.kind = VerbKind::Migrate, .target = record.node, .vmid = guest.key()},
            record);
        if (!moved)
            return moved;
        now = shell.freshSnapshot(); // other members of its group have moved with it
    }
    return awaitRedundancy(shell, stack); // a move reverses the guest's replication
}
} // namespace Core
