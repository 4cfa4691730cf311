// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/clusterstop.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"

#include <algorithm>

namespace Core
{
namespace
{
// In seconds.
constexpr qint64 stopProgressesWithin = 300;
constexpr qint64 secondNodeJoinsWithin = 900;
constexpr qint64 shortestReboot = 20;
constexpr qint64 uptimeIsReadWithin = 10;

// No stop causes these.
bool isIndependentOfStop(const QString &problem)
{
    static const QStringList families
        = QStringLiteral("backup data disk drbd health job pool repair storage").split(u' ');
    return families.contains(problem.section(u'.', 0, 0));
}

bool isFullyRunning(const ClusterSnapshot &snapshot)
{
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    return haveAllNodesJoined(snapshot) && reachableNodeCount(snapshot) == nodesOf(snapshot).size()
        && ha && ha->managerResponds;
}
} // namespace

void ClusterStop::update(const ClusterView &view, Intent intent, const QDateTime &now)
{
    const ClusterSnapshot &snapshot = *view.snapshot;
    followBoot(view, now);
    // Without a request, a cluster that runs nothing is an outage.
    const Problems &problems = view.health.problems;
    const bool isStopping = intent == Intent::Requested
        || firstWith(problems, &Problem::kind, ProblemKind::PowerFailure)
        || (m_isStopped && firstWith(problems, &Problem::kind, ProblemKind::ClusterStopped));
    if (intent == Intent::Failed)
        m_deadline = now;
    if (!isStopping && (!m_isStopped || isFullyRunning(snapshot))) {
        m_isStopped = false;
        return;
    }
    const qsizetype reachable = reachableNodeCount(snapshot);
    const qsizetype activity = reachable
        + std::ranges::count_if(view.guests,
                                [](const GuestView &guest) { return !guest.hosts.isEmpty(); });
    const bool hasProgressed = std::exchange(m_activity, activity) != activity;
    if (!std::exchange(m_isStopped, true))
        m_deadline = now.addSecs(stopProgressesWithin);
    else if (now >= m_deadline && reachable > 0)
        return; // overdue, and already reported
    if (reachable == 0)
        m_deadline = now.addSecs(secondNodeJoinsWithin);
    else if (hasProgressed)
        m_deadline = std::max(m_deadline, now.addSecs(stopProgressesWithin));
}

void ClusterStop::resume(const QDateTime &now)
{
    m_isStopped = true;
    m_deadline = now.addSecs(secondNodeJoinsWithin);
}

void ClusterStop::followBoot(const ClusterView &view, const QDateTime &now)
{
    const ClusterSnapshot &snapshot = *view.snapshot;
    if (firstWith(view.health.problems, &Problem::kind, ProblemKind::ClusterUnreachable)) {
        if (!m_unreachableSince.isValid() || m_reachableSince.isValid())
            m_unreachableSince = now;
        m_reachableSince = m_bootDeadline = {};
        return;
    }
    if (!m_unreachableSince.isValid() || reachableNodeCount(snapshot) == 0)
        return;
    if (!m_reachableSince.isValid())
        m_reachableSince = now;
    if (haveAllNodesJoined(snapshot)
        || m_unreachableSince.secsTo(m_reachableSince) < shortestReboot) {
        m_unreachableSince = m_reachableSince = m_bootDeadline = {};
        return;
    }
    const bool hasBooted = std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::uptime), [&](const NodeFact<Uptime> &node) {
            return node.machine.kind == MachineKind::Node
                && node.reported.up.count() < m_unreachableSince.secsTo(now);
        });
    m_bootDeadline
        = m_reachableSince.addSecs(hasBooted ? secondNodeJoinsWithin : uptimeIsReadWithin);
}

bool ClusterStop::involves(const IncidentCondition &condition)
{
    switch (condition.type) {
    case IncidentType::SplitBrain:
    case IncidentType::GuestRunsTwice:
    case IncidentType::FencingFailure:
    case IncidentType::FenceLoop:
        return false;
    case IncidentType::GuestFailure:
        return condition.mayBeSideEffect;
    case IncidentType::Maintenance:
        return condition.problem != clusterStopId();
    default:
        return !isIndependentOfStop(condition.problem);
    }
}

IncidentCondition ClusterStop::condition()
{
    return {.type = IncidentType::Maintenance,
            .severity = VerdictState::Warning,
            .cause = {Message::tr("The whole cluster was stopped in order")},
            .planned = true,
            .problem = clusterStopId(),
            .title = Message::tr("Cluster stopped")};
}
} // namespace Core
