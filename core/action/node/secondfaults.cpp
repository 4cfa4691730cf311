// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/secondfaults.h"

#include "core/action/steps/forwardingshell.h"
#include "core/action/steps/steps.h"
#include "core/action/verbs/endstate.h"
#include "core/model/health/guestoutages.h"
#include "core/model/prediction/clusterkind.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
// A fault must be seen twice, because the probes return at different moments.
constexpr std::chrono::seconds faultCheckInterval{2};

constexpr int fatalFailCount = 1'000'000; // Pacemaker's INFINITY, which a failed start sets

class FaultWatch
{
public:
    explicit FaultWatch(const ActionPlan &drill) : m_changes(drill.changes) { }

    void check(Shell &shell, const ClusterSnapshot &now)
    {
        const std::chrono::milliseconds at = shell.clock().elapsed();
        if (now.machines.isEmpty() || (m_checkedAt && at - *m_checkedAt < faultCheckInterval))
            return;
        const bool isFirst = !std::exchange(m_checkedAt, at);
        const QSet<QString> earlier = std::exchange(m_seen, {});
        for (const Problem &problem : healthOnFreshFacts(now).problems) {
            const QString id = problem.id();
            if (!isUnexpected(problem) || m_known.contains(id))
                continue;
            m_seen << id;
            if (isFirst || earlier.contains(id))
                m_known << id;
            if (earlier.contains(id))
                shell.reportFinding({.id = QStringLiteral("drill.secondFault"),
                                     .severity = Severity::Warning,
                                     .text = Message::tr("Fault during the drill: %1",
                                                         {MessageList{problem.title}}),
                                     .evidence = problem.evidence});
        }
    }

private:
    bool isUnexpected(const Problem &problem) const
    {
        using enum ProblemKind;
        if (problem.state < VerdictState::Warning || !problem.explainedBy.isEmpty())
            return false;
        if (problem.kind == GuestDown)
            return !m_changes.guests.contains(problem.guest);
        if (problem.kind == QuorumServerLost)
            return !m_changes.nodes.isEmpty();
        return isPoolProblem(problem.kind)
            || QList{GuestFailed, ResourceFailed, GuestBlocked, RunsTwice, SplitBrain, DiskLost}
                   .contains(problem.kind);
    }

    const PlannedChanges m_changes;
    std::optional<std::chrono::milliseconds> m_checkedAt;
    QSet<QString> m_seen; // at the last check
    QSet<QString> m_known; // reported, or present from the start
};

class FaultWatchingShell final : public ForwardingShell
{
public:
    FaultWatchingShell(Shell &shell, std::shared_ptr<FaultWatch> watch)
        : ForwardingShell(shell), m_watch(std::move(watch))
    {
    }

    SnapshotPtr freshSnapshot() override { return watched(inner().freshSnapshot()); }
    SnapshotPtr latestSnapshot() override { return watched(inner().latestSnapshot()); }

private:
    SnapshotPtr watched(SnapshotPtr now)
    {
        m_watch->check(inner(), *now);
        return now;
    }

    const std::shared_ptr<FaultWatch> m_watch;
};
} // namespace

void reportSecondFaults(ActionPlan &drill)
{
    const auto watch = std::make_shared<FaultWatch>(drill);
    for (Step &step : drill.steps)
        adaptShellOf<FaultWatchingShell>(step, watch);
}

bool hasStartedOn(const NodeName &node, int guest, const ClusterSnapshot &now)
{
    const std::optional<GuestView> view = guestWithId(guest, now);
    return view && view->hosts.contains(node) && isInService(*view);
}

Expected<void> checkNoStartHasFailed(const Prediction &prediction, const NodeName &survivor,
                                     const ClusterSnapshot &now)
{
    const auto failures = kindOf(now).failureCounts(now).value_or(QList<FailureCount>());
    for (const GuestFate &fate : prediction.guests) {
        const std::optional<GuestView> guest
            = fate.to == survivor ? guestWithId(fate.id, now) : std::nullopt;
        if (!guest || !guest->hosts.isEmpty() || !guest->service)
            continue;
        const bool isBarred = std::ranges::any_of(failures, [&](const FailureCount &count) {
            return count.node == survivor && idFromGuestName(count.name) == fate.id
                && count.count >= fatalFailCount;
        });
        if (isBarred || guest->service->state == ServiceState::Failed)
            return conditionNotMetError(
                Message::tr("%1 failed to start on %2", {fate.name, survivor.text()}));
    }
    return {};
}
} // namespace Core
