// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/powerfailure.h"

#include "core/action/steps/steps.h"
#include "core/model/freshfacts.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto timerStartsWithin = 15s;
constexpr auto emergencyHaltTakes = 15min;

// `shutdown +N` counts whole minutes and blocks logins. The path is resolved at once, so that a
// missing program is reported.
constexpr auto shutdownTimerScript
    = R"(shutdown=$(command -v shutdown) && command -v setsid >/dev/null || exit 1
setsid sh -c 'sleep "$1" && exec "$2" -h now' binome-poweroff "$1" "$shutdown" </dev/null >/dev/null 2>&1 &
sleep 1
kill -0 $!)";

Command shutdownTimer(std::chrono::seconds delay)
{
    Command command = shellCommand(shutdownTimerScript, {QString::number(delay.count())});
    command.timeout = timerStartsWithin / 2;
    return command;
}

ActionPlan planOnReachableNodes(const ClusterSnapshot &snapshot, Message title)
{
    ActionPlan plan{.title = std::move(title), .madeFromRevision = snapshot.revision};
    for (const NodeName &node : nodesOf(snapshot)) {
        if (answers(machineOf(snapshot, node)))
            plan.touches << node;
        else
            warn(plan, "node.silent",
                 Message::tr("%1 is unreachable and will not be shut down", {node.text()}));
    }
    if (plan.touches.isEmpty())
        block(plan, "node.silent", Message::tr("No node is reachable"));
    plan.confirmation = {ConfirmationKind::TypeName, snapshot.clusterName, true};
    for (const NodeName &node : std::as_const(plan.touches))
        plan.changes.nodes.insert(node, NodeChange::Leaves);
    // With a list of guests, the plan would be refused as outdated whenever one of them stops.
    plan.changes.stopsAllGuests = true;
    return plan;
}

// A failure on one node must not keep the command from the other.
Expected<void> runOnEach(Shell &shell, const QList<NodeName> &nodes,
                         const std::function<Command()> &command)
{
    Expected<void> result;
    for (const NodeName &node : nodes) {
        if (Expected<void> done = executed(shell, node, command()); !done && result)
            result = std::move(done);
    }
    return result;
}
} // namespace

ActionPlan planShutdownTimers(const ClusterSnapshot &snapshot, std::chrono::seconds shown,
                              QDeadlineTimer when)
{
    ActionPlan plan = planOnReachableNodes(snapshot, Message::tr("Schedule the shutdown"));
    if (plan.blocked())
        return plan;
    const auto remaining = [when] {
        const auto left = std::chrono::floor<std::chrono::seconds>(when.remainingTimeAsDuration());
        return shutdownTimer(std::max(left, std::chrono::seconds(2)));
    };
    // The script checks the timer. Its exit status is the only proof, so a lost reply is a failure.
    const auto execute = [nodes = plan.touches, remaining](Shell &shell) {
        return runOnEach(shell, nodes, remaining).map_error([](Error error) {
            error.kind = ErrorKind::CommandFailed;
            return error;
        });
    };
    plan.steps.push_back({{.title = Message::tr("Start a shutdown timer on %1",
                                                {listOf(plan.touches, &NodeName::text)}),
                           .preview = previewOf(shutdownTimer(shown)),
                           .timeout = timerStartsWithin,
                           .pointOfNoReturn = true},
                          execute,
                          [](Shell &) { return Expected<void>(); }});
    return plan;
}

ActionPlan planImmediateShutdown(const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planOnReachableNodes(snapshot, Message::tr("Shut down all nodes at once"));
    if (plan.blocked())
        return plan;
    const Command halt{QStringLiteral("shutdown"), {QStringLiteral("-h"), QStringLiteral("now")}};
    const QList<NodeName> nodes = plan.touches;
    const Condition areSilent = [nodes](const ClusterSnapshot &now) -> Expected<void> {
        for (const NodeName &node : nodes) {
            if (!now.machines.contains(node) || answers(machineOf(now, node)))
                return unseen(Message::tr("%1 has not gone down yet", {node.text()}));
        }
        return {};
    };
    plan.steps.push_back(
        {{.title = Message::tr("Shut down %1", {listOf(nodes, &NodeName::text)}),
          .preview = previewOf(halt),
          .timeout = emergencyHaltTakes,
          .pointOfNoReturn = true,
          .mayStopWatching = true},
         [nodes, halt](Shell &shell) { return runOnEach(shell, nodes, [&halt] { return halt; }); },
         [areSilent](Shell &shell) { return awaitCondition(shell, areSilent); }});
    return plan;
}
} // namespace Core
