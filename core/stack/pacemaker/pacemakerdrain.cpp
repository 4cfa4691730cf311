// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerdrain.h"

#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/pacemakerdependencies.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/corosync/corosyncnode.h"
#include "core/stack/corosync/faileddrain.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pacemaker/pacemakerchange.h"
#include "core/stack/pacemaker/pacemakerimpact.h"
#include "core/stack/pacemaker/pacemakermigrations.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Names the resources among `guests` that do not run.
Message missingResourcesText(const QList<int> &guests, const PacemakerStatus &status)
{
    QStringList names;
    for (const PacemakerResource &resource : guestResources(status)) {
        const bool runs = hasStarted(resource) && !resource.failed;
        if (guests.contains(idFromGuestName(resource.id)) && !runs
            && resource.target != PacemakerRole::Stopped)
            names << displayName(resource);
    }
    return names.isEmpty() ? Message() : Message::tr("Not running yet: %1", {names.join(u", "_s)});
}

Expected<void> awaitResourcesBack(Shell &shell, const NodeName &node, const QList<int> &guests)
{
    const auto goal = [&](const PacemakerStatus &status) {
        const PacemakerNode *member = firstWith(status.nodes, &PacemakerNode::name, node);
        return member && member->standby
            ? Message::tr("%1 is still in standby or in maintenance mode", {node.text()})
            : missingResourcesText(guests, status);
    };
    return awaitEndState(shell, {.goal = goal});
}

Expected<void> runOnQuorateNode(Shell &shell, const Command &command)
{
    NodeName by;
    const auto findNode = [&by](const ClusterSnapshot &now) {
        by = pacemakerCommandNode(now);
        return !by.isEmpty();
    };
    return awaitCondition(
               shell,
               conditionFrom(findNode, Message::tr("No quorate node reports a Pacemaker status")))
        .and_then([&] { return runExpectingSuccess(shell, by, command); });
}

struct Drain {
    Verb verb;
    NodeName by; // runs the commands
    DrainMigrations migrations;
    bool isNeeded = true; // false if standby would move nothing, so that it is only simulated
    QList<int> runningGuests;
    SafeState safeState;

    bool staysInStandby() const { return verb.kind == VerbKind::Maintenance; }
};

// The plan of a node that goes on to leave has already reported its unmanaged resources.
ChangeGoal drainedGoal(const Drain &drain)
{
    return [drain](PacemakerStatus status) {
        const NodeName &node = drain.verb.node;
        if (!drain.staysInStandby())
            status.resources.removeIf(
                [](const PacemakerResource &resource) { return !resource.managed; });
        if (const QStringList left = resourcesOn(node, status); !left.isEmpty())
            return Message::tr("still running on %1: %2", {node.text(), left.join(u", "_s)});
        const QStringList ownBans = drainBanIds(drain.migrations);
        for (const PacemakerBan &ban : std::as_const(status.bans)) {
            if (ownBans.contains(ban.id))
                return Message::tr("%1 is still banned from a node", {ban.resource});
        }
        const PacemakerNode *member = firstWith(status.nodes, &PacemakerNode::name, node);
        return member && member->standby ? Message()
                                         : Message::tr("%1 is not in standby", {node.text()});
    };
}

// The script removes its bans itself, unless its node has failed.
Expected<void> undoDrain(Shell &shell, const Drain &drain)
{
    Expected<void> cleared;
    if (!drain.migrations.guests.isEmpty())
        cleared = runOnQuorateNode(shell, removeDrainBansCommand(drain.migrations));
    return undoStandby(shell, drain.verb.node, drain.runningGuests).and_then([&] {
        return cleared;
    });
}

// A node that fails to go down would stay in standby.
void undoDrainAfterFailure(Step &next, const Drain &drain)
{
    if (!next.recover)
        next.info.safeState = drain.safeState;
    next.recover = [drain, rejoin = next.recover](Shell &shell) {
        const Expected<void> undone = undoDrain(shell, drain);
        return rejoin ? rejoin(shell) : undone;
    };
}

ActionPlan withDrainStep(ActionPlan plan, const Drain &drain, const ExpectedState &expected)
{
    if (!drain.isNeeded)
        return plan;
    const QString node = drain.verb.node.text();
    const QStringList &guests = drain.migrations.guests;
    const Message title = guests.isEmpty()
        ? Message::tr("Move all resources off %1", {node})
        : Message::tr("Migrate %1 live, then put %2 into standby", {guests.join(u", "_s), node});
    const Command command = drainCommand(drain.migrations,
                                         drain.staysInStandby() ? StandbyLifetime::UntilEnded
                                                                : StandbyLifetime::UntilNodeLeaves);
    Step step = changeStep(drain.by, {title, command}, plannedStarts(plan.changes), expected);
    step.info.timeout += std::chrono::duration_cast<std::chrono::seconds>(command.timeout);
    step.info.safeState = drain.safeState;
    step.recover = [drain](Shell &shell) { return undoDrain(shell, drain); };
    if (!plan.steps.empty())
        undoDrainAfterFailure(plan.steps.front(), drain);
    plan.steps.insert(plan.steps.begin(), std::move(step));
    return plan;
}

// Joins the migrations and the standby that follows them.
PacemakerTrial wholeDrain(const PacemakerTrial &trial)
{
    if (!trial.followUp)
        return trial;
    PacemakerSimulation whole = *trial.followUp;
    whole.restarted << trial.change.restarted;
    whole.migrated << trial.change.migrated;
    whole.migrated.removeIf([&whole](const QString &id) { return whole.restarted.contains(id); });
    return {.basis = trial.basis, .change = whole};
}

// The plan of a shutdown also knows what stops with the node, so only its moves are refined.
void refineShutdownMoves(ActionPlan &plan, const PacemakerTrial &trial)
{
    ActionPlan simulated;
    expectSimulatedChanges(simulated, trial, {});
    describeSimulatedChanges(simulated, {});
    plan.changes.guests.removeIf([](QMap<int, GuestChange>::iterator guest) {
        return guest->kind == GuestChangeKind::Restarts;
    });
    simulated.changes.guests.insert(plan.changes.guests);
    plan.changes.guests = simulated.changes.guests;
    plan.findings.removeIf([](const Finding &finding) { return finding.id == u"services.move"; });
    if (const Finding *moved = firstWith(simulated.findings, &Finding::id, u"impact.moved"_s))
        warn(plan, "services.move", moved->text, "rule 11");
}

ActionPlan withSimulatedDrain(ActionPlan plan, const Drain &drain, const PacemakerTrial &trial)
{
    if (drain.staysInStandby())
        blockIfGoalIsMissed(plan, drainedGoal(drain), trial);
    if (plan.blocked())
        return plan;
    if (drain.staysInStandby() || drain.verb.kind == VerbKind::LeaveCluster) {
        expectSimulatedChanges(plan, trial, {});
        describeSimulatedChanges(plan, drain.verb.node.text());
    } else {
        refineShutdownMoves(plan, trial);
    }
    return withDrainStep(std::move(plan), drain, simulatedState(drainedGoal(drain), trial));
}

ActionPlan provisionalDrain(const ActionPlan &plan, const Drain &drain)
{
    ActionPlan provisional = withDrainStep(plan, drain, {.goal = drainedGoal(drain)});
    provisional.changes.othersUnpredicted = true;
    const Command simulation = drainSimulationCommand(drain.migrations);
    const auto complete = [=](const Expected<CommandOutput> &output) {
        const Expected<PacemakerTrial> trial = trialIn(drain.by, simulation, output);
        if (!trial) {
            ActionPlan unsimulated = provisional;
            warnOfFailedSimulation(unsimulated, trial.error());
            return unsimulated;
        }
        // A guest that must restart anyway keeps running until the standby.
        Drain live = drain;
        live.migrations = onlyLiveMigrations(drain.migrations, *trial);
        if (live.migrations.guests != drain.migrations.guests)
            return provisionalDrain(plan, live);
        return withSimulatedDrain(plan, drain, wholeDrain(*trial));
    };
    provisional.query = PlanQuery{drain.by, simulation, complete};
    return provisional;
}

bool hasManagedGuests(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return isArmed(snapshot) == true
        && std::ranges::any_of(guestsOn(node, snapshot), [](const GuestView &guest) {
               return guest.service && !guest.service->frozen;
           });
}
} // namespace

ActionPlan withDrainFirst(ActionPlan plan, const Verb &verb, const ClusterSnapshot &snapshot)
{
    const NodeName node = verb.node;
    // If the peer fails during the drain, the node itself can still remove its bans.
    const NodeName self = pacemakerCommandNode(snapshot, peerOf(snapshot, node));
    const NodeName by = self.isEmpty() ? pacemakerCommandNode(snapshot) : self;
    const PacemakerStatus *status = pacemakerStatusOn(by, snapshot);
    if (plan.blocked() || !status)
        return plan;
    Drain drain{
        .verb = verb,
        .by = by,
        .migrations = {node},
        .isNeeded = verb.kind == VerbKind::Maintenance
            || (hasManagedGuests(node, snapshot) && !kindOf(snapshot).isInStandby(node, snapshot)),
        .runningGuests = runningHaGuests(snapshot),
        .safeState
        = backInServiceSafeState({.kind = VerbKind::EndMaintenance, .node = node}, snapshot)};
    if (const PacemakerConfig *config = pacemakerConfigOf(snapshot); config && drain.isNeeded)
        drain.migrations = possibleMigrations(node, *status, *config);
    return provisionalDrain(plan, drain);
}

Expected<void> undoStandby(Shell &shell, const NodeName &node, const QList<int> &guests)
{
    return runOnQuorateNode(shell, {u"crm_standby"_s, {u"--node"_s, node.text(), u"--delete"_s}})
        .and_then([&] { return awaitResourcesBack(shell, node, guests); });
}

Expected<void> undoLeave(Shell &shell, const NodeName &node, const QList<int> &guests)
{
    const auto isOnline = [&node](const ClusterSnapshot &now) {
        const std::optional<PacemakerNode> member = pacemakerEntryOf(node, now);
        return member && member->online;
    };
    return runExpectingSuccess(shell, node, joinCommand())
        .and_then([&] {
            return awaitCondition(
                shell,
                conditionFrom(isOnline,
                              Message::tr("%1 has not joined the cluster yet", {node.text()})));
        })
        .and_then([&] { return awaitResourcesBack(shell, node, guests); });
}

ActionPlan planDrainedShutdown(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return withDrainFirst(planCorosyncNode(verb, snapshot), verb, snapshot);
}
} // namespace Core
