// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerendstate.h"

#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto pollInterval = 500ms;
// The controller is briefly idle between a command and its transition, and between two transitions.
constexpr int idlePollsUntilDone = 2;
constexpr int idlePollsUntilFailed = 7;

// Agents set promotion scores and other attributes only once they run, so more resources may start
// than the simulation predicted. That is not a failure.
bool isAsExpected(const Placement &before, const Placement &expected, const Placement &actual,
                  qsizetype promotedMax)
{
    if (before.nodes.isEmpty() && expected.nodes.isEmpty())
        return true;
    const bool promotionOpen = before.promoted.isEmpty() && expected.promoted.isEmpty();
    const bool hasFurtherPromotions = !expected.promoted.isEmpty()
        && std::ranges::includes(actual.promoted, expected.promoted)
        && actual.promoted.size() <= promotedMax;
    return actual.nodes == expected.nodes
        && (promotionOpen || hasFurtherPromotions || actual.promoted == expected.promoted);
}

Message placementText(const Placement &placement)
{
    if (placement.nodes.isEmpty())
        return Message::tr("stopped");
    return Message::tr("on %1", {placement.nodes.join(QStringLiteral(", "))});
}

Message placementDifferenceText(const QString &name, const Placement &actual,
                                const Placement &expected)
{
    if (actual.nodes != expected.nodes || actual.promoted == expected.promoted)
        return Message::tr(
            "%1 is %2 instead of %3",
            {name, MessageList{placementText(actual)}, MessageList{placementText(expected)}});
    const auto without = [](QStringList nodes, const QStringList &others) {
        nodes.removeIf([&others](const QString &node) { return others.contains(node); });
        return nodes.join(QStringLiteral(", "));
    };
    if (const QString missing = without(expected.promoted, actual.promoted); !missing.isEmpty())
        return Message::tr("%1 is not promoted on %2", {name, missing});
    return Message::tr("%1 is not demoted on %2",
                       {name, without(actual.promoted, expected.promoted)});
}

void appendClause(Message &sentence, const Message &clause)
{
    sentence = sentence.isEmpty()
        ? clause
        : Message::tr("%1; %2", {MessageList{sentence}, MessageList{clause}});
}

// If the controller does not respond, only crm_mon's pending operations are considered.
bool isIdle(Shell &shell, const NodeName &on, const PacemakerStatus &status)
{
    if (status.coordinator.isEmpty() || std::ranges::any_of(status.resources, hasPendingOperation))
        return false;
    const Expected<CommandOutput> state
        = shell.run(on,
                    {.program = QStringLiteral("crmadmin"),
                     .arguments = {QStringLiteral("--status"), status.coordinator.text()},
                     .timeout = 5s});
    return !state || !state->out.contains("S_") || state->out.contains("S_IDLE");
}

Message withFailedActions(Message difference, const PacemakerStatus &status,
                          const ExpectedState &expected)
{
    const Placements actual = placementsOf(status);
    for (const PacemakerFailure &failure : status.failures) {
        const QString name = displayName(resourcesNamed(failure.resource, status).value(0));
        if (expected.after.contains(name) && expected.after.value(name) == actual.value(name))
            continue;
        appendClause(
            difference,
            message(failure.reason.isEmpty()
                        ? QT_TRANSLATE_NOOP("Core", "Failed action: %1 of %2 on %3")
                        : QT_TRANSLATE_NOOP("Core", "Failed action: %1 of %2 on %3 (%4)"),
                    {failure.task, failure.resource, failure.node.text(), failure.reason}));
    }
    return difference;
}

// A failure that repeats an earlier one changes only its fail count.
bool isNewFailure(const PacemakerFailure &failed, const PacemakerStatus &now,
                  const PacemakerStatus &before)
{
    return !before.failures.contains(failed)
        || std::ranges::any_of(now.failCounts, [&](const PacemakerFailCount &count) {
               return count.resource == failed.resource && !before.failCounts.contains(count);
           });
}
} // namespace

Message endStateDifferenceText(const ExpectedState &expected, const ClusterSnapshot &snapshot)
{
    constexpr int maxNamedDifferences = 5;
    const PacemakerStatus *status = pacemakerStatusOn(pacemakerCommandNode(snapshot), snapshot);
    if (!status)
        return Message::tr("No quorate node reports a Pacemaker status");
    const Placements actual = placementsOf(*status);
    Message difference;
    int count = 0;
    for (auto it = expected.after.cbegin(); it != expected.after.cend(); ++it) {
        const Placement now = actual.value(it.key());
        const bool isInterim
            = expected.interim.contains(it.key()) && expected.interim.value(it.key()) == now;
        if (now == *it || isInterim)
            continue;
        const QString clone = resourcesNamed(it.key(), *status).value(0).top;
        if (isAsExpected(expected.before.value(it.key()), *it, now,
                         status->promotedMax.value(clone, 1))
            || ++count > maxNamedDifferences)
            continue;
        appendClause(difference, placementDifferenceText(it.key(), now, *it));
    }
    if (count > maxNamedDifferences)
        appendClause(difference,
                     message(QT_TRANSLATE_N_NOOP("Core", "%n more resource(s) differ"), {},
                             count - maxNamedDifferences));
    return difference.isEmpty() ? expected.goal(*status) : difference;
}

Expected<void> awaitEndState(Shell &shell, const ExpectedState &expected)
{
    Message previous;
    int idlePolls = 0;
    for (;;) {
        const SnapshotPtr now = shell.freshSnapshot();
        const Message difference = endStateDifferenceText(expected, *now);
        if (!(difference == previous)) {
            idlePolls = 0;
            previous = difference;
            if (!difference.isEmpty())
                shell.reportProgress({difference, {}});
        }
        const NodeName node = pacemakerCommandNode(*now);
        const PacemakerStatus *status = pacemakerStatusOn(node, *now);
        idlePolls = status && isIdle(shell, node, *status) ? idlePolls + 1 : 0;
        if (difference.isEmpty() && idlePolls >= idlePollsUntilDone)
            return {};
        if (status && idlePolls >= idlePollsUntilFailed)
            return failure(
                ErrorKind::CommandFailed,
                Message::tr("The Pacemaker transition ended in an unexpected state: %1",
                            {MessageList{withFailedActions(difference, *status, expected)}}));
        if (!shell.sleepFor(pollInterval))
            return undeterminedError(
                difference.isEmpty() ? Message::tr("A Pacemaker transition is still in progress")
                                     : difference);
    }
}

Expected<void> verifyLiveMigrations(const ExpectedState &expected, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *status = pacemakerStatusOn(pacemakerCommandNode(snapshot), snapshot);
    if (!status)
        return undeterminedError(Message::tr("No quorate node reports a Pacemaker status"));
    for (const PacemakerFailure &failed : status->failures) {
        if (expected.migrated.contains(failed.resource) && failed.task.startsWith(u"migrate_")
            && isNewFailure(failed, *status, expected.basis))
            return failure(
                ErrorKind::CommandFailed,
                Message::tr("The live migration of %1 failed, so Pacemaker restarted it. "
                            "Check the journal of %2 before the next migration",
                            {failed.resource, failed.node.text()}),
                failed.reason);
    }
    return {};
}
} // namespace Core
