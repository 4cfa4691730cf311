// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/powerfailure.h"

#include "core/action/node/powerfailure.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/commandtable.h"
#include "core/ctl/onecluster.h"
#include "core/stack/stacks.h"

namespace Ctl
{
using namespace Core;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
constexpr auto powerFailureCommand = "power-failure";
constexpr std::chrono::seconds shortestDeadline = 1min;
constexpr std::chrono::seconds longestDeadline = 4h;

struct PowerFailure {
    ClusterProfile profile;
    ActionOptions options;
    std::chrono::seconds deadline;
    NodeName first; // empty: any node that may stop first
};

// The battery does not wait for another console. Only the ordered stop could conflict with it.
enum class LockUse : quint8 { Take, Bypass };

int runPlanner(const PowerFailure &failure, const Planner &planner, QDeadlineTimer until,
               LockUse lock)
{
    ActionOptions options = failure.options;
    options.bypassesLock = lock == LockUse::Bypass;
    options.until = until;
    return runAction(
        failure.profile, options, [planner](Session &) { return planner; }, powerFailureCommand);
}

Planner orderedStop(const NodeName &first)
{
    return [first](const ClusterSnapshot &now) {
        ActionPlan plan;
        for (const NodeName &node : first.isEmpty() ? nodesOf(now) : QList{first}) {
            plan = planVerb({.kind = VerbKind::StopBoth, .node = node}, now);
            if (!plan.blocked())
                break;
        }
        return plan;
    };
}

int shutDown(const PowerFailure &failure)
{
    // The last third is left to the operating systems.
    const std::chrono::seconds orderedTime = failure.deadline * 2 / 3;
    const QDeadlineTimer end(failure.deadline);
    const QDeadlineTimer timersFire(orderedTime);
    const int scheduled = runPlanner(
        failure,
        [=](const ClusterSnapshot &now) {
            return planShutdownTimers(now, orderedTime, timersFire);
        },
        timersFire, LockUse::Bypass);
    if (scheduled == Interrupted)
        return scheduled;
    const int stopped = runPlanner(failure, orderedStop(failure.first), timersFire, LockUse::Take);
    if (failure.options.plan)
        return scheduled == Done ? stopped : scheduled;
    if (stopped == Done || stopped == Interrupted)
        return stopped;
    complain(Message::tr("The ordered stop did not complete. Shutting down the nodes directly"));
    const int halted = runPlanner(failure, planImmediateShutdown, end, LockUse::Bypass);
    // The timers may have left no node to shut down.
    return halted == Interrupted || (halted != Done && scheduled != Done) ? halted : NotWell;
}

// Returns the exit code if the arguments are wrong.
std::variant<PowerFailure, int> powerFailureFrom(QStringList words)
{
    std::optional<QString> deadline;
    std::optional<QString> first;
    const bool complete
        = takeText(words, u"--deadline"_s, deadline) && takeText(words, u"--first"_s, first);
    ActionOptions options;
    if (const std::optional<int> wrong = takeActionOptions(words, options, powerFailureCommand))
        return *wrong;
    if (!complete || !deadline || words.size() != 1 || options.json || options.plan == options.yes)
        return wrongUsage(Message::tr("expected CLUSTER, --deadline and either --plan or --yes"),
                          powerFailureCommand);
    const std::chrono::seconds seconds(deadline->toInt());
    if (seconds < shortestDeadline || seconds > longestDeadline)
        return wrongUsage(
            Message::tr("--deadline must be between %1 and %2 seconds",
                        {qint64(shortestDeadline.count()), qint64(longestDeadline.count())}),
            powerFailureCommand);
    const std::variant<ClusterProfile, int> found = profileOf(words.first(), powerFailureCommand);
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
    // A machine that has lost power must not use up the deadline.
    options.longestWait = std::min(seconds / 10, toObserve);
    return PowerFailure{profile, options, seconds, NodeName(first.value_or(QString()))};
}
} // namespace

int runPowerFailure(const QStringList &arguments)
{
    const std::variant<PowerFailure, int> failure = powerFailureFrom(arguments);
    if (const int *wrong = std::get_if<int>(&failure))
        return *wrong;
    return shutDown(std::get<PowerFailure>(failure));
}
} // namespace Ctl
