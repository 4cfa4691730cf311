// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncrestart.h"

#include "core/action/node/nodedraft.h"
#include "core/action/run/nestedplan.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/action/steps/preflight.h"
#include "core/action/steps/steps.h"
#include "core/action/steps/testedstep.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/prediction/loadedconfig.h"
#include "core/parse/corosyncconf.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/corosync/updatemoves.h"
#include "core/stack/corosync/updatereadiness.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
Condition daemonsRestartedCondition(const NodeName &node)
{
    return conditionFrom(
        [node](const ClusterSnapshot &now) {
            const bool hasVotes
                = !expectsQuorumServer(now) || countNodesByServerVote(now, /*counted=*/true) == 2;
            return isQuorateMemberNode(node, now) && hasVotes
                && pendingRestartsOn(node, now).isEmpty();
        },
        Message::tr("%1 has not rejoined with the new settings and all its votes", {node.text()}));
}

Step restartUnitStep(const NodeName &node, const QString &unit)
{
    // Checks again right before the stop that the peer can keep quorum alone.
    const auto keepsQuorum = [node](const ClusterSnapshot &now) {
        ActionPlan checks;
        checkVotes(checks, node, now);
        return checks.blocked() ? refused(checks.findings.first().text) : Expected<void>();
    };
    Command restart = unit == u"corosync" ? restartCorosyncCommand()
                                          : commandLine({u"systemctl"_s, u"restart"_s, unit});
    restart.timeout = 2min;
    return onlyIf(keepsQuorum,
                  commandStep({.title = Message::tr("Restart %1 on %2", {unit, node.text()}),
                               .copies = CopyEffects::none(),
                               .timeout = 3min,
                               .pointOfNoReturn = true},
                              node, restart, daemonsRestartedCondition(node)));
}

Step nestedVerbsStep(const UpdateStack &stack, StepInfo info, const QList<Verb> &verbs,
                     const Condition &condition)
{
    const auto run = [&stack, verbs](Shell &shell) {
        Expected<void> done;
        for (const Verb &verb : verbs) {
            const Planner planner
                = [&](const ClusterSnapshot &now) { return stack.planOf(verb.kind)(verb, now); };
            done = done.and_then([&] { return runNested(shell, planner); });
        }
        return done;
    };
    info.timeout = 1h;
    info.pointOfNoReturn = true;
    return {info, run, [condition](Shell &shell) { return awaitWithin(shell, 3min, condition); }};
}

Step restartCorosyncStep(const UpdateStack &stack, const NodeName &node)
{
    if (!stack.planOf(VerbKind::LeaveCluster))
        return restartUnitStep(node, u"corosync"_s);
    return nestedVerbsStep(
        stack,
        {.title = Message::tr("Restart %1 on %2", {u"corosync"_s, node.text()}),
         .copies = CopyEffects::restarts(node),
         .preview = u"systemctl stop corosync; "_s + previewOf(startCorosyncCommand()),
         .safeState
         = {Message::tr("%1 is in the cluster", {node.text()}),
            u"binomectl node CLUSTER join "_s + node.text(), Verb{VerbKind::JoinCluster, node}}},
        {{VerbKind::LeaveCluster, node}, {VerbKind::JoinCluster, node}},
        daemonsRestartedCondition(node));
}

// Extends a drain plan into the complete restart plan, including after the drain's queries have
// run.
ActionPlan restartAfterDrain(ActionPlan drain, const ActionPlan &checked, const UpdateStack &stack)
{
    const NodeName node = checked.touches.first();
    drain.title = checked.title;
    drain.verb = checked.verb;
    drain.confirmation = checked.confirmation;
    drain.changes.nodes.insert(node, NodeChange::Joins);
    addFindingsOnce(drain, checked.findings);
    if (drain.query)
        drain.query->complete = [complete = drain.query->complete, checked,
                                 &stack](const Expected<CommandOutput> &output) {
            return restartAfterDrain(complete(output), checked, stack);
        };
    if (drain.blocked())
        return drain;
    for (GuestChange &guest : drain.changes.guests)
        // The guest is down until the node returns.
        guest.uncertain = guest.uncertain || guest.kind == GuestChangeKind::Stops;
    drain.steps.push_back(restartCorosyncStep(stack, node));
    drain.steps.push_back(nestedVerbsStep(
        stack,
        {.title = Message::tr("Return %1 to service", {node.text()}),
         .copies = CopyEffects::none(),
         .preview = stack.leaveMaintenance.arg(node.text())},
        {{VerbKind::EndMaintenance, node}},
        [&stack, node](const ClusterSnapshot &now) { return checkInService(stack, node, now); }));
    drain.steps.push_back(
        watchStep({.title = Message::tr("Wait until the data is in sync and Failover is ready"),
                   .copies = CopyEffects::none(),
                   .preview = u"binomectl status"_s,
                   .timeout = updateResyncTimeout,
                   .mayStopWatching = true},
                  [&stack](Shell &shell) { return awaitRedundancy(shell, stack); }));
    return drain;
}
} // namespace

ClusterDaemons corosyncDaemons()
{
    return {{DaemonRole::Membership, u"corosync"_s, u"/var/run/corosync.pid"_s, Effect::Corosync},
            {DaemonRole::ThirdVote, u"corosync-qdevice"_s,
             u"/var/run/corosync-qdevice/corosync-qdevice.pid"_s, Effect::QuorumServer,
             parseCorosyncConf}};
}

ActionPlan planCorosyncRestart(const UpdateStack &stack, const Verb &verb,
                               const ClusterSnapshot &snapshot)
{
    ActionPlan plan
        = nodePlan(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Restart the cluster services of %1"));
    if (plan.blocked())
        return plan;
    plan.touches = {verb.node, peerOf(snapshot, verb.node)};
    plan.confirmation = {ConfirmationKind::TypeName, verb.node.text()};
    checkRestartIsPending(plan, verb.node, snapshot);
    if (const Expected<void> ready = checkRedundant(stack, snapshot); !ready)
        block(plan, "restart.notReady", ready.error().what, "rule 20");
    if (plan.blocked())
        return plan;

    const QList<StartupSettings> daemons = pendingRestartsOn(verb.node, snapshot);
    if (!firstWith(daemons, &StartupSettings::role, DaemonRole::Membership))
        plan.steps = {restartUnitStep(verb.node, daemons.first().daemon)};
    else if (!stack.hasMaintenance(snapshot))
        plan.steps = {restartCorosyncStep(stack, verb.node)};
    else
        return restartAfterDrain(
            stack.planOf(VerbKind::Maintenance)({VerbKind::Maintenance, verb.node}, snapshot), plan,
            stack);
    return plan;
}
} // namespace Core
