// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/powerfailure.h"

#include "core/action/steps/powersteps.h"
#include "core/action/steps/steps.h"
#include "core/base/nodescript.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/prediction/clusterkind.h"

#include <memory>

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
constexpr auto shutdownTimerTimeout = 10s;
constexpr auto preparationTimeout = 20s; // `vzdump -stop` waits for 15 s

// /var/run is in memory, so a full disk does not prevent the shutdown.
constexpr auto storeAndRunScript = R"sh(run=$BINOME_ROOT/var/run/binome-poweroff
mkdir -p -m 700 "$run" && cat >"$run/script.$$" && mv "$run/script.$$" "$run/script" &&
exec sh "$run/script" "$@")sh";

Command powerFailureScript(const QStringList &arguments, std::chrono::seconds timeout)
{
    QString script;
    for (const QString &part : {u"clock.sh"_s, u"corosync-start.sh"_s, u"guest-shutdown.sh"_s,
                                u"pve-stop.sh"_s, u"pacemaker-stop.sh"_s, u"power-failure.sh"_s})
        script += nodeScript(part);
    Command command = shellCommand(storeAndRunScript, arguments, script.toUtf8());
    command.shownAs = u"sh /var/run/binome-poweroff/script "_s + arguments.join(u' ');
    command.timeout = timeout;
    return command;
}

Command shutdownTimerCommand(std::chrono::seconds halt, std::chrono::seconds off)
{
    return powerFailureScript(
        {u"start"_s, QString::number(halt.count()), QString::number(off.count())},
        shutdownTimerTimeout);
}

std::chrono::seconds secondsUntil(QDeadlineTimer time)
{
    return std::chrono::floor<std::chrono::seconds>(time.remainingTimeAsDuration());
}

SafeState shutdownContinuesState()
{
    return {Message::tr("The shutdown of the nodes continues")};
}

ActionPlan basePowerFailurePlan(const QList<NodeName> &nodes, const ClusterSnapshot &snapshot,
                                Message title)
{
    ActionPlan plan{
        .title = std::move(title), .touches = nodes, .madeFromRevision = snapshot.revision};
    plan.confirmation = {ConfirmationKind::TypeName, snapshot.clusterName, true};
    for (const NodeName &node : nodes)
        plan.changes.nodes.insert(node, NodeChange::Leaves);
    // If the plan listed the guests, it would be refused as outdated whenever one of them stopped.
    plan.changes.stopsAllGuests = true;
    plan.job.kind = JobKind::PowerFailure;
    return plan;
}

// A failure on one node must not prevent the command on the other. The exit status is the only
// proof, so a lost reply is a failure.
Step stepOnEachNode(Message title, const QList<NodeName> &nodes, const Command &shown,
                    const std::function<Command()> &command)
{
    const auto execute = [nodes, command](Shell &shell) {
        Expected<void> result;
        for (const NodeName &node : nodes) {
            if (const Expected<void> done = runExpectingSuccess(shell, node, command());
                !done && result)
                result = failure(ErrorKind::CommandFailed, done.error().what, done.error().detail);
        }
        return result;
    };
    return {{.title = std::move(title),
             .copies = CopyEffects::none(),
             .preview = previewOf(shown),
             .timeout = 1min,
             .pointOfNoReturn = true,
             .safeState = shutdownContinuesState()},
            execute,
            [](Shell &) { return Expected<void>(); }};
}

// Monitors one node until it stays off. A fence or a watchdog may restart it, which ends its timer.
class NodeShutdown
{
public:
    NodeShutdown(NodeName node, const PowerDeadline &deadline)
        : m_node(std::move(node)), m_deadline(deadline)
    {
    }

    // Sends the shutdown, once per boot.
    void request(Shell &shell, const ClusterSnapshot &now)
    {
        if (!isMachineReachable(machineOf(now, m_node))) {
            if (m_phase == Phase::Accepted)
                m_phase = Phase::Down;
            return;
        }
        if (m_phase == Phase::Accepted)
            return;
        m_fenceKeepsItOff = kindOf(now).fencesByBmc() && !kindOf(now).hasFenceDomain();
        const Expected<void> sent
            = runExpectingSuccess(shell, m_node,
                                  shutdownTimerCommand(0s, secondsUntil(m_deadline.off)))
                  .or_else([&](const Error &error) -> Expected<void> {
                      shell.reportProgress({error.what, {}});
                      if (error.kind != ErrorKind::CommandFailed)
                          return tl::unexpected(error);
                      m_fenceKeepsItOff = false;
                      return runExpectingSuccess(shell, m_node,
                                                 {u"shutdown"_s, {u"-h"_s, u"now"_s}});
                  });
        m_phase = sent ? Phase::Accepted : Phase::Unknown;
    }

    Expected<void> checkNodePoweredOff(Shell &shell, const ClusterSnapshot &now,
                                       bool isLastCheck) const
    {
        const Machine &machine = machineOf(now, m_node);
        const QList<Argument> name{m_node.text()};
        const Observed<BmcState> bmc = machine.bmc.value(Workstation());
        if (bmc.value && !bmc.error) {
            const Expected<PowerState> power = shell.power(m_node);
            if (power == PowerState::Off)
                return {};
            if (power && isLastCheck) {
                shell.reportProgress({Message::tr("Power off %1", name), {}});
                return shell.setPower(m_node, PowerState::Off).and_then([&] {
                    return awaitStablePowerState(shell, m_node, PowerState::Off);
                });
            }
            if (power)
                return conditionNotMetError(Message::tr("%1 has not gone down yet", name));
        }
        if (isMachineReachable(machine))
            return conditionNotMetError(Message::tr("%1 has not gone down yet", name));
        if (m_phase != Phase::Down)
            return conditionNotMetError(
                Message::tr("%1 is unreachable, and no BMC confirms that it is off", name));
        if (m_fenceKeepsItOff || isLastCheck)
            return {};
        return conditionNotMetError(
            Message::tr("Watching %1 until the deadline, in case a fence restarts it", name));
    }

private:
    enum class Phase : quint8 { Unknown, Accepted, Down };

    NodeName m_node;
    PowerDeadline m_deadline;
    Phase m_phase = Phase::Unknown;
    // The shutdown timer keeps a fenced node off only on Pacemaker.
    bool m_fenceKeepsItOff = false;
};

Expected<void> keepNodesOff(Shell &shell, std::vector<NodeShutdown> &nodes, QDeadlineTimer cut)
{
    Message reported;
    // A single reading is not enough, because a power cycle also reads as off for a moment.
    bool wereOff = false;
    for (;;) {
        const bool isLastCheck = cut.hasExpired();
        const SnapshotPtr now = shell.latestSnapshot();
        for (NodeShutdown &node : nodes)
            node.request(shell, *now);
        Expected<void> allOff;
        for (const NodeShutdown &node : nodes) {
            if (Expected<void> off = node.checkNodePoweredOff(shell, *now, isLastCheck); allOff)
                allOff = std::move(off);
        }
        if (!allOff && !(allOff.error().what == reported))
            shell.reportProgress({reported = allOff.error().what, {}});
        if (isLastCheck || (allOff && wereOff) || !shell.sleepFor(1s))
            return allOff;
        wereOff = allOff.has_value();
    }
}
} // namespace

PowerDeadline::PowerDeadline(std::chrono::seconds total)
    : haltDelay(total * 2 / 3), offDelay(total - 6s), halt(haltDelay), off(offDelay),
      cut(total - 3s)
{
}

ActionPlan planShutdownTimers(const ClusterSnapshot &snapshot, const PowerDeadline &deadline)
{
    QList<NodeName> nodes = nodesOf(snapshot);
    nodes.removeIf(
        [&](const NodeName &node) { return !isMachineReachable(machineOf(snapshot, node)); });
    ActionPlan plan = basePowerFailurePlan(nodes, snapshot, Message::tr("Schedule the shutdown"));
    for (const NodeName &node : nodesOf(snapshot)) {
        if (!nodes.contains(node))
            warn(plan, "node.silent", Message::tr("%1 is unreachable", {node.text()}));
    }
    if (nodes.isEmpty()) {
        block(plan, "node.silent", Message::tr("No node is reachable"));
        return plan;
    }
    note(plan, "power.timers",
         Message::tr("Each node begins to shut down after %1 s at the latest. After %2 s it powers "
                     "off, even if guests are still running",
                     {qint64(deadline.haltDelay.count()), qint64(deadline.offDelay.count())}));
    const QList<Argument> names{listOf(nodes, &NodeName::text)};
    // The plan shows the full delays, because it must not change while the user confirms it.
    plan.steps.push_back(stepOnEachNode(
        Message::tr("Start a shutdown timer on %1", names), nodes,
        shutdownTimerCommand(deadline.haltDelay, deadline.offDelay), [deadline] {
            return shutdownTimerCommand(secondsUntil(deadline.halt), secondsUntil(deadline.off));
        }));
    const auto prepare = [] { return powerFailureScript({u"prepare"_s}, preparationTimeout); };
    plan.steps.push_back(
        stepOnEachNode(Message::tr("Prepare %1 for the shutdown and the next boot", names), nodes,
                       prepare(), prepare));
    return plan;
}

ActionPlan withBatterySafeStates(ActionPlan stop)
{
    for (Step &step : stop.steps) {
        step.info.safeState = shutdownContinuesState();
        step.recover = {};
    }
    return stop;
}

// The plan does not depend on which nodes are reachable, so that it is never refused as outdated.
ActionPlan planImmediateShutdown(const ClusterSnapshot &snapshot, const QList<NodeName> &nodes,
                                 const PowerDeadline &deadline)
{
    ActionPlan plan
        = basePowerFailurePlan(nodes, snapshot, Message::tr("Shut down all nodes at once"));
    note(plan, "power.deadline",
         Message::tr("A node that is still on at the deadline is powered off through its BMC, if "
                     "it has one"));
    const auto shutdowns = std::make_shared<std::vector<NodeShutdown>>();
    for (const NodeName &node : nodes)
        shutdowns->emplace_back(node, deadline);
    const auto execute = [shutdowns](Shell &shell) {
        for (NodeShutdown &node : *shutdowns)
            node.request(shell, *shell.latestSnapshot());
        return Expected<void>();
    };
    plan.steps.push_back({{.title = Message::tr("Shut down %1", {listOf(nodes, &NodeName::text)}),
                           .copies = CopyEffects::none(),
                           .preview = previewOf(shutdownTimerCommand(0s, deadline.offDelay)),
                           .timeout = deadline.offDelay + 1min,
                           .pointOfNoReturn = true,
                           .mayStopWatching = true},
                          execute,
                          [shutdowns, cut = deadline.cut](Shell &shell) {
                              return keepNodesOff(shell, *shutdowns, cut);
                          }});
    return plan;
}
} // namespace Core
