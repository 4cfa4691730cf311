// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/powerfailure.h"

#include "core/action/node/powerfailure.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/powerproof.h"
#include "core/stack/stacks.h"

#include <functional>
#include <memory>
#include <utility>

namespace Ctl
{
using namespace Core;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
constexpr Option deadlineOption{
    "--deadline", "SECONDS",
    QT_TRANSLATE_NOOP("Core", "The time left on the battery (60 to 14400).")};
constexpr Option firstOption{"--first", "NODE", QT_TRANSLATE_NOOP("Core", "Stop this node first.")};

constexpr auto powerFailureCommand = "cluster";
constexpr std::chrono::seconds shortestDeadline = 1min;
constexpr std::chrono::seconds longestDeadline = 4h;
constexpr auto powerOffDuration = 15s; // until the BMCs have confirmed it

struct PowerFailure {
    ClusterProfile profile;
    ActionOptions options;
    std::chrono::seconds deadline;
    NodeName first; // if empty, any node that may stop first
};

// On battery there is no time to wait for another console's lock. Only the ordered stop could
// conflict with that console.
enum class LockUse : quint8 { Take, Bypass };

struct PlanResult {
    int exitCode = NotWell;
    QList<NodeName> reached; // nodes that were reachable when the plan was made
    QList<NodeName> missed; // unreachable, and not proven to be off
};

PlanResult runPlanner(const PowerFailure &failure, const Planner &planner, QDeadlineTimer until,
                      LockUse lock)
{
    ActionOptions options = failure.options;
    options.bypassesLock = lock == LockUse::Bypass;
    options.until = until;
    PlanResult result;
    const auto make = [&](Session &session) {
        const SnapshotPtr now = session.store().current();
        for (const NodeName &node : nodesOf(*now)) {
            if (isMachineReachable(machineOf(*now, node)))
                result.reached << node;
            else if (!isConfirmedOff(machineOf(*now, node), *now))
                result.missed << node;
        }
        return planner;
    };
    result.exitCode = runAction(failure.profile, options, make, powerFailureCommand);
    return result;
}

Planner orderlyStopPlanner(const NodeName &first)
{
    return [first](const ClusterSnapshot &now) {
        ActionPlan plan;
        for (const NodeName &node : first.isEmpty() ? nodesOf(now) : QList{first}) {
            plan = planVerb({.kind = VerbKind::StopBoth, .node = node, .onBattery = true}, now);
            if (!plan.blocked())
                break;
        }
        return withBatterySafeStates(std::move(plan));
    };
}

// An empty `nodes` means all nodes.
int shutDownDirectly(const PowerFailure &failure, const PowerDeadline &deadline,
                     const QList<NodeName> &nodes)
{
    const Planner planner = [=](const ClusterSnapshot &now) {
        return planImmediateShutdown(now, nodes.isEmpty() ? nodesOf(now) : nodes, deadline);
    };
    return runPlanner(failure, planner, deadline.cut + powerOffDuration, LockUse::Bypass).exitCode;
}

int shutDown(const PowerFailure &failure)
{
    const PowerDeadline deadline(failure.deadline);
    const Planner timers
        = [deadline](const ClusterSnapshot &now) { return planShutdownTimers(now, deadline); };
    PlanResult scheduled = runPlanner(failure, timers, deadline.halt, LockUse::Bypass);
    // A node that connects or disconnects at this moment invalidates the plan.
    if (scheduled.exitCode == NotAllowed && !failure.options.plan)
        scheduled = runPlanner(failure, timers, deadline.halt, LockUse::Bypass);
    if (scheduled.exitCode == Interrupted)
        return Interrupted;
    const PlanResult stopped
        = runPlanner(failure, orderlyStopPlanner(failure.first), deadline.halt, LockUse::Take);
    if (failure.options.plan)
        return scheduled.exitCode == Done ? stopped.exitCode : scheduled.exitCode;
    if (stopped.exitCode == Done && !stopped.missed.isEmpty()) // an unreachable node may be booting
        return shutDownDirectly(failure, deadline, stopped.missed) == Interrupted ? Interrupted
                                                                                  : Done;
    if (stopped.exitCode == Done || stopped.exitCode == Interrupted
        || (scheduled.reached.isEmpty() && stopped.reached.isEmpty()))
        return stopped.exitCode;
    printErrorLine(
        Message::tr("The ordered stop did not complete. Shutting down the nodes directly"));
    const int halted = shutDownDirectly(failure, deadline, {});
    return halted == Interrupted || (halted != Done && scheduled.exitCode != Done) ? halted
                                                                                   : NotWell;
}

// Nobody is present to free disk space. Each plan meets the same fault, so it is reported once.
std::function<void(const Message &)> writeFailureReporter()
{
    return [wasReported = std::make_shared<bool>(false)](const Message &cause) {
        if (!std::exchange(*wasReported, true))
            printErrorLine(Message::tr("%1. The shutdown continues", {MessageList{cause}}));
    };
}

// Returns the exit code if the arguments are wrong.
std::variant<PowerFailure, int> parsePowerFailureArguments(const CommandLine &line)
{
    const std::optional<QString> deadline = line.value(deadlineOption);
    const std::optional<QString> first = line.value(firstOption);
    ActionOptions options = actionOptionsOf(line);
    if (!deadline || options.plan == options.yes)
        return wrongUsage(Message::tr("expected CLUSTER, --deadline and either --plan or --yes"),
                          powerFailureCommand);
    const std::chrono::seconds seconds(deadline->toInt());
    if (seconds < shortestDeadline || seconds > longestDeadline)
        return wrongUsage(
            Message::tr("--deadline must be between %1 and %2 seconds",
                        {qint64(shortestDeadline.count()), qint64(longestDeadline.count())}),
            powerFailureCommand);
    const std::variant<ClusterProfile, int> found
        = loadProfileOrExitCode(options.cluster, powerFailureCommand);
    if (const int *wrong = std::get_if<int>(&found))
        return *wrong;
    const auto &profile = std::get<ClusterProfile>(found);
    const auto isFirst = [&first](const ProfileMachine &machine) {
        return machine.kind == ProfileMachineKind::Node && machine.name.text() == *first;
    };
    if (first && std::ranges::none_of(profile.machines, isFirst))
        return wrongUsage(Message::tr("%1 is not a node of this cluster", {*first}),
                          powerFailureCommand);
    if (options.reason.isEmpty())
        options.reason = rendered(Message::tr("Power failure"));
    options.onWriteFailure = writeFailureReporter();
    // A machine that has lost power must not use up the deadline.
    options.longestWait = std::min(seconds / 10, readOnlyWaitLimit);
    return PowerFailure{profile, options, seconds, NodeName(first.value_or(QString()))};
}

int runPowerFailure(const CommandLine &line)
{
    const std::variant<PowerFailure, int> failure = parsePowerFailureArguments(line);
    if (const int *wrong = std::get_if<int>(&failure))
        return *wrong;
    return shutDown(std::get<PowerFailure>(failure));
}
} // namespace

Form powerFailureForm()
{
    return {.usage = "CLUSTER power-failure --deadline SECONDS --plan|--yes",
            .help = QT_TRANSLATE_NOOP(
                "Core",
                "On battery, stop the guests and both nodes in order. If that is blocked or fails, "
                "shut the nodes down directly. After two thirds of SECONDS, each node shuts itself "
                "down, even if it has lost contact with this computer. Exit status 0 means that "
                "the ordered stop completed."),
            .only = QList<Option>{deadlineOption, firstOption, planOption, yesOption, confirmOption,
                                  reasonOption, verbosePlanOption},
            .run = runPowerFailure,
            .aliases = {"power-failure CLUSTER"}};
}
} // namespace Ctl
