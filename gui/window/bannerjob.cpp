// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/bannerjob.h"

#include "core/action/verbs/expectedeffects.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/jobproblems.h"
#include "core/model/health/jobs.h"
#include "gui/actions/actioncenter.h"

#include <algorithm>

namespace Gui
{
std::optional<BannerJob> runningJobOf(const ActionCenter &center, const QString &cluster,
                                      const Core::ClusterSnapshot &snapshot)
{
    const ActionRecord *own = center.runningActionOn(cluster);
    if (!own) {
        const std::optional<Core::Job> other = Core::runningAction(snapshot);
        // The nodes still report this window's action for a moment after its end.
        if (!other || other->intent.kind == Core::JobKind::Action
            || !(center.actionsOfOthers().contains(cluster)
                 || center.wasInterrupted(cluster, *other)))
            return std::nullopt;
        return BannerJob{*other};
    }
    if (own->plan().job.kind == Core::JobKind::Action)
        return std::nullopt;
    BannerJob running{{.intent = own->plan().job, .step = std::max(own->step(), 0)},
                      own->knownProblems()};
    running.job.intent.effects = Core::expectedEffects(own->plan(), snapshot);
    return running;
}

std::optional<Core::TrackedProblem>
problemAboveJob(const BannerJob &running, const std::optional<Core::TrackedProblem> &leading,
                const Core::Problems &problems)
{
    const auto isAccountedFor = [&running](const Core::Problem &problem) {
        const Core::Problem *known
            = Core::firstWith(running.known, &Core::Problem::id, problem.id());
        // Only a job that repairs the cluster answers the problems that were there before it.
        const bool repairs = running.job.intent.kind == Core::JobKind::Restore
            || running.job.intent.kind == Core::JobKind::Repair
            || Core::isReplacement(running.job.intent);
        return Core::isExpectedBy(running.job, problem)
            || (repairs && known && known->state == Core::VerdictState::Bad);
    };
    const auto takesBanner = [&](const Core::Problem &problem) {
        // A job names the guests that it stops, so a planned cause excuses no other outage.
        const bool hasPlannedCause = problem.verdict != Core::VerdictKind::Service
            && isAccountedFor(Core::rootCauseOf(problem, problems));
        return problem.state == Core::VerdictState::Bad && !problem.acceptance
            && !isAccountedFor(problem) && !hasPlannedCause;
    };
    if (leading && takesBanner(leading->problem))
        return leading;
    const Core::Problem *worst = Core::firstOf(problems, takesBanner);
    return worst ? std::optional(Core::TrackedProblem{*worst}) : std::nullopt;
}

bool explainsBanner(const Core::ActionPlan &action,
                    const std::optional<Core::TrackedProblem> &leading,
                    const Core::ClusterView &view)
{
    const Core::ExpectedEffects effects = Core::expectedEffects(action, *view.snapshot);
    const auto isEffect = [&effects](const Core::Problem &problem) {
        return problem.state != Core::VerdictState::Unknown
            && Core::isAmongEffects(problem, effects);
    };
    return leading ? isEffect(leading->problem)
                   : std::ranges::any_of(view.health.problems, isEffect);
}
} // namespace Gui
