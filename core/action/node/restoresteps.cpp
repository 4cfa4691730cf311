// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/restoresteps.h"

#include "core/action/drbd/drbdplan.h"
#include "core/action/drbd/drbdsteps.h"
#include "core/action/node/nodedraft.h"
#include "core/action/run/nestedplan.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/action/steps/testedstep.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/newsystem.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// A node that has joined starts its DRBD well within this time.
constexpr auto replicaConnectionTimeout = 10min;
// DRBD passes through Diskless and StandAlone while it starts.
constexpr auto replicaFaultPatience = 30s;

QString guestsInterruptedBy(const ActionPlan &plan, const QList<int> &mayRestart = {})
{
    QStringList names;
    for (const auto &[id, change] : plan.changes.guests.asKeyValueRange()) {
        if (change.kind == GuestChangeKind::Stops
            || (change.kind == GuestChangeKind::Restarts && !mayRestart.contains(id)))
            names << change.name;
    }
    return names.join(u", "_s);
}

Expected<void> runAsApproved(Shell &shell, const Planner &planner, const QList<int> &mayRestart)
{
    return planNested(shell, planner).and_then([&](const FreshPlan &part) -> Expected<void> {
        if (const QString guests = guestsInterruptedBy(part.plan, mayRestart); !guests.isEmpty())
            return refused(Message::tr("“%1” would interrupt %2. Run Restore redundancy again to "
                                       "review and confirm that",
                                       {MessageList{part.plan.title}, guests}));
        return runNested(shell, part);
    });
}

// Why the copy will not complete by itself.
Message copyObstacle(const RestoreStack &stack, const NodeName &node,
                     const ClusterSnapshot &snapshot)
{
    for (const ReplicationView &view : replicationOf(snapshot)) {
        for (const auto &[side, resource] : view.sides.asKeyValueRange()) {
            if (freshFact(snapshot, side, &Machine::drbd)
                && connectionOf(resource) == DrbdConnection::StandAlone)
                return Message::tr("%1 is StandAlone on %2, possibly after a split brain. Repair "
                                   "it on the Replication page, then resume this job",
                                   {view.name.text(), side.text()});
        }
    }
    const Message lost = lostDiskObstacle(stack, node, snapshot);
    return lost.isEmpty() ? lostDiskObstacle(stack, peerOf(snapshot, node), snapshot) : lost;
}

std::optional<StepProgress> progressOfLongestResync(const ClusterSnapshot &snapshot)
{
    std::optional<StepProgress> progress;
    Bytes mostLeft;
    for (const ReplicationView &view : replicationOf(snapshot)) {
        if (view.sync && (!progress || view.sync->left > mostLeft)) {
            progress = progressOf(view.name, *view.sync);
            mostLeft = view.sync->left;
        }
    }
    return progress;
}

Expected<void> followCopy(Shell &shell, const RestoreStack &stack, const NodeName &node)
{
    std::chrono::milliseconds advancedAt = shell.clock().elapsed();
    std::chrono::milliseconds soundAt = advancedAt;
    for (SnapshotPtr now = shell.freshSnapshot();; now = shell.latestSnapshot()) {
        const std::chrono::milliseconds time = shell.clock().elapsed();
        if (!now->machines.isEmpty() && areReplicasInSync(*now))
            return {};
        const Message obstacle = copyObstacle(stack, node, *now);
        if (obstacle.isEmpty())
            soundAt = time;
        else if (time - soundAt > replicaFaultPatience)
            return conditionNotMetError(obstacle);
        if (const std::optional<StepProgress> progress = progressOfLongestResync(*now)) {
            shell.reportProgress(*progress);
            advancedAt = time;
        }
        if (time - advancedAt > replicaConnectionTimeout || !shell.sleepFor(1s))
            return conditionNotMetError(Message::tr("The copies are not in sync yet"));
    }
}

Expected<void> moveBackIfLive(Shell &shell, const RestoreStack &stack, const GuestView &guest,
                              const NodeName &node)
{
    if (guestRunsOnCondition(guest.id, {node})(*shell.freshSnapshot()))
        return {};
    const Expected<FreshPlan> move = planNested(shell, [&](const ClusterSnapshot &now) {
        return stack.planMigration({.kind = VerbKind::Migrate, .target = node, .vmid = guest.id},
                                   now);
    });
    if (move && guestsInterruptedBy(move->plan).isEmpty()
        && !firstWith(move->plan.findings, &Finding::id, u"impact.constraint"_s))
        return runNested(shell, *move);
    const Message reason = move ? Message::tr("moving it needs a restart or a lasting constraint")
                                : move.error().what;
    shell.reportFinding({.id = u"restore.notMoved"_s,
                         .severity = Severity::Warning,
                         .text = Message::tr("%1 was not moved back: %2",
                                             {guestName(guest), MessageList{reason}})});
    return {};
}
} // namespace

bool canRebuildNodes(const ClusterSnapshot &snapshot)
{
    // Setup handles neither Proxmox VE 3 nor a third node.
    const bool isPair = snapshot.configuration && snapshot.configuration->nodes.size() == 2;
    return usesResourceTerms(snapshot) || (isPair && !kindOf(snapshot).hasFenceDomain());
}

// No plan of these steps can ask for a confirmation, so the advice names the loss.
Message manualReplacementAdvice(const NodeName &node, const ClusterSnapshot &snapshot)
{
    Message advice = Message::tr("%1 has a new system or a new host key. Follow “Replace a node” "
                                 "in the manual, then run this job again",
                                 {node.text()});
    for (const WriteLoss &loss : lossesOf(CopyEffects::erases(node), copiesOf(snapshot), snapshot))
        advice = Message::tr("%1. Without the old disks, %2",
                             {MessageList{advice}, MessageList{lossText(loss)}});
    return advice;
}

Message newSystemObstacle(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, node);
    if (!canRebuildNodes(snapshot)
        && (hasUntrustedHostKey(machine) || hasNewSystem(machine, snapshot)))
        return manualReplacementAdvice(node, snapshot);
    if (hasUntrustedHostKey(machine))
        return Message::tr("The host key of %1 is not trusted. If the node was reinstalled, give "
                           "its new fingerprint to “Node replacement” on the Setup page, or to "
                           "--host-key",
                           {node.text()});
    if (hasNewSystem(machine, snapshot))
        return Message::tr("%1 has a new system. Continue with “Node replacement” on the Setup "
                           "page, or run “binomectl node CLUSTER restore %1”",
                           {node.text()});
    return {};
}

Message lostDiskObstacle(const RestoreStack &stack, const NodeName &node,
                         const ClusterSnapshot &snapshot)
{
    const auto isDiskless = [&node](const ReplicationView &view) {
        const auto side = view.sides.constFind(node);
        return side != view.sides.cend() && side->disk == DiskState::Diskless;
    };
    const bool hasLostDisk = freshFact(snapshot, node, &Machine::drbd)
        && std::ranges::any_of(replicationOf(snapshot), isDiskless);
    if (!hasLostDisk && !(stack.hasStorageFailure && stack.hasStorageFailure(node, snapshot)))
        return {};
    return Message::tr("DRBD cannot use the disk of %1. Continue with “Disk replacement” on the "
                       "Setup page, or run “binomectl node CLUSTER restore %1”",
                       {node.text()});
}

bool areReplicasInSync(const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    return std::ranges::all_of(replicationOf(snapshot), [&](const ReplicationView &view) {
        return std::ranges::all_of(nodes, [&](const NodeName &node) {
            const auto side = view.sides.constFind(node);
            return freshFact(snapshot, node, &Machine::drbd) && side != view.sides.cend()
                && side->disk == DiskState::UpToDate && isConnected(connectionOf(*side));
        });
    });
}

Expected<void> runWithoutOutage(Shell &shell, const Planner &planner)
{
    return runAsApproved(shell, planner, {});
}

Step awaitSameSystemStep(const NodeName &node)
{
    const Condition answers = conditionFrom(
        [node](const ClusterSnapshot &now) {
            const Machine &machine = machineOf(now, node);
            return !newSystemObstacle(node, now).isEmpty()
                || freshFact(machine, machine.configuration);
        },
        Message::tr("%1 has not booted yet", {node.text()}));
    const auto identify = [node, answers](Shell &shell) {
        return awaitCondition(shell, answers).and_then([&]() -> Expected<void> {
            const Message obstacle = newSystemObstacle(node, *shell.latestSnapshot());
            return obstacle.isEmpty() ? Expected<void>() : conditionNotMetError(obstacle);
        });
    };
    return watchStep(
        {.title = Message::tr("Wait for %1, and check that it has the same system", {node.text()}),
         .copies = CopyEffects::none(),
         .preview = u"ssh "_s + node.text(),
         .timeout = bootTimeout,
         .mayStopWatching = true},
        identify);
}

Step restoreMembershipStep(const RestoreStack &stack, const NodeName &node)
{
    const Condition hasRejoined = conditionFrom(
        [&stack, node](const ClusterSnapshot &now) { return stack.hasRejoined(node, now); },
        Message::tr("%1 has not joined the cluster yet", {node.text()}));
    return {{.title = Message::tr("Rejoin %1 to the cluster", {node.text()}),
             .copies = CopyEffects::returns(node) + CopyEffects::startsWaiting(node),
             .preview = stack.rejoinPreview,
             .timeout = 2 * bootTimeout,
             .mayStopWatching = true,
             .runsUnattended = true},
            [&stack, node](Shell &shell) { return stack.rejoin(shell, node); },
            [hasRejoined](Shell &shell) { return awaitWithin(shell, 2min, hasRejoined); }};
}

Step reconnectIfHarmlessStep(const ResourceName &resource, const NodeName &node)
{
    const auto isAlone = [resource, node](const ReplicationView &view) {
        const DrbdResource side = view.sides.value(node);
        return side.name == resource && connectionOf(side) == DrbdConnection::StandAlone;
    };
    const auto connect = [resource, node, isAlone](Shell &shell) -> Expected<void> {
        // Pacemaker's agent reconnects the resource when its peer starts.
        if (std::ranges::none_of(replicationOf(*shell.latestSnapshot()), isAlone))
            return {};
        const Expected<FreshPlan> part = planNested(shell, [&](const ClusterSnapshot &now) {
            return planDrbd({.kind = VerbKind::Connect, .node = node, .resource = resource}, now);
        });
        // The wait for the copy reports a resource that stays alone.
        if (!part || part->plan.confirmation.kind == ConfirmationKind::TypeName)
            return {};
        return runNested(shell, *part);
    };
    return selfVerifyingStep(
        {.title = Message::tr("Connect %1 on %2, unless that would lose writes",
                              {resource.text(), node.text()}),
         .copies = CopyEffects::none(), // the nested plan declares the reconnection
         .preview = u"drbdadm connect "_s + resource.text(),
         .timeout = 3min},
        connect);
}

Step awaitCopyStep(const RestoreStack &stack, const NodeName &node)
{
    return watchStep({.title = Message::tr("Copy the data to %1", {node.text()}),
                      .copies = CopyEffects::none(),
                      .preview = u"drbdadm dstate all"_s,
                      .timeout = 72h,
                      .mayStopWatching = true},
                     [&stack, node](Shell &shell) { return followCopy(shell, stack, node); });
}

Step checkFitnessStep(const NodeHolding &holding, const NodeName &node)
{
    const auto check = [&holding, node](Shell &shell) {
        return awaitCondition(
            shell, [&](const ClusterSnapshot &now) { return holding.checkFit(node, now); });
    };
    return watchStep(
        {.title = Message::tr("Check the fencing and the storage of %1", {node.text()}),
         .copies = CopyEffects::none(),
         .preview = holding.fitnessPreview,
         .timeout = 5min,
         .mayStopWatching = true},
        check);
}

Step admissionStep(const NodeHolding &holding, const NodeName &node, const QList<int> &mayRestart)
{
    const Planner admit = [&holding, node](const ClusterSnapshot &now) {
        return holding.planAdmission({VerbKind::RestoreNode, node}, now);
    };
    return selfVerifyingStep({.title = Message::tr("Allow guests on %1", {node.text()}),
                              .copies = CopyEffects::startsWaiting(node),
                              .preview = holding.admissionPreview,
                              .timeout = 15min,
                              .undoes = Message::tr("%1 stays held", {node.text()})},
                             [=](Shell &shell) { return runAsApproved(shell, admit, mayRestart); });
}

Step moveBackStep(const RestoreStack &stack, const GuestView &guest, const NodeName &node)
{
    return selfVerifyingStep(
        {.title = Message::tr("Migrate %1 back to %2, if it can move live",
                              {guestName(guest), node.text()}),
         .copies = CopyEffects::none(),
         .preview = u"binomectl guest CLUSTER migrate %1 %2"_s.arg(
             shortGuestName(guest.id, guest.name), node.text()),
         .timeout = 2h,
         .isSkippable = true},
        [&stack, guest, node](Shell &shell) { return moveBackIfLive(shell, stack, guest, node); });
}
} // namespace Core
