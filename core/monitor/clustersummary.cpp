// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/clustersummary.h"

#include "core/model/health/verdicts.h"
#include "core/monitor/bannerproblem.h"

#include <algorithm>

namespace Core
{
ClusterSummary clusterSummaryOf(const ClusterMonitor &monitor, const QDateTime &now,
                                Readings readings)
{
    const auto shown = [readings](const Verdict &verdict) {
        const bool isAwaited
            = readings == Readings::Awaited && verdict.state == VerdictState::Unknown;
        return isAwaited ? Verdict{.headline = Message::tr("Checking…")} : verdict;
    };
    const Health &health = monitor.view().health;
    ClusterSummary summary{.service = shown(health.service),
                           .data = shown(health.data),
                           .nextFailure = shown(health.nextFailure),
                           .problems = monitor.problemSummary(readings)};
    summary.banner = bannerProblemOf(monitor, summary.problems, now);
    Verdict worst = worse(worse(summary.service, summary.data), summary.nextFailure);
    if (summary.banner) {
        // A cluster that has gone silent is red, although its problems are only unknown.
        const Problem &problem = summary.banner->problem;
        summary.problems.state = std::max(summary.problems.state, problem.state, isMilder);
        worst = worse(worst, {.state = problem.state, .headline = problem.title});
    }
    summary.state = worst.state;
    if (!isMilder(worst.state, VerdictState::Warning))
        summary.headline = worst.headline;
    return summary;
}
} // namespace Core
