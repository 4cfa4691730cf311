// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/monitor/clustermonitor.h"
#include "core/plan/plan.h"

namespace Gui
{
class ActionCenter;

// A running job owns the banner, unless something unexpected is worse.
struct BannerJob {
    Core::Job job; // with its effects and its present step
    Core::Problems known = {}; // when it was confirmed
};

// Returns nullopt unless this window, or else another console, is running a job.
std::optional<BannerJob> runningJobOf(const ActionCenter &center, const QString &cluster,
                                      const Core::ClusterSnapshot &snapshot);
// The critical problem that takes the banner from the job. `leading` would have it without a job.
std::optional<Core::TrackedProblem>
problemAboveJob(const BannerJob &running, const std::optional<Core::TrackedProblem> &leading,
                const Core::Problems &problems);
// An action that is not a job takes the banner only from the problems that it causes.
bool explainsBanner(const Core::ActionPlan &action,
                    const std::optional<Core::TrackedProblem> &leading,
                    const Core::ClusterView &view);
} // namespace Gui
