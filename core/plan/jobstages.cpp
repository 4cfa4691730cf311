// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/jobstages.h"

#include "core/model/health/jobs.h"

#include <algorithm>

namespace Core
{
namespace
{
// The arguments may differ, because a step can undo more than this run has done.
bool isSameWarning(const Message &a, const Message &b)
{
    return !a.isEmpty() && qstrcmp(a.source, b.source) == 0;
}

bool listsWarning(const QList<Message> &warnings, const Message &warning)
{
    return std::ranges::any_of(warnings, std::bind_front(isSameWarning, warning));
}

// The index of the first step whose `field` has this warning, or -1.
int firstStepWith(const ActionPlan &plan, Message StepInfo::*field, const Message &warning)
{
    const auto found = std::ranges::find_if(
        plan.steps, [&](const Step &step) { return isSameWarning(step.info.*field, warning); });
    return found == plan.steps.end() ? -1 : int(found - plan.steps.begin());
}

int lastStepWithEffect(StopPoint stop)
{
    return stop.hasEffect ? stop.step : stop.step - 1;
}
} // namespace

void closeStage(std::vector<Step> &steps, const Message &title)
{
    for (auto step = steps.rbegin(); step != steps.rend() && step->info.stage.isEmpty(); ++step)
        step->info.stage = title;
}

bool isStagedJob(const ActionPlan &plan)
{
    if (plan.job.kind == JobKind::Update)
        return plan.verb && plan.verb->kind == VerbKind::UpdateNodes;
    return plan.job.kind == JobKind::Restore || plan.job.kind == JobKind::Repair
        || isReplacement(plan.job);
}

bool isSameStagedJob(const ActionPlan &a, const ActionPlan &b)
{
    const auto idOf = [](const JobIntent &job) {
        return (isReplacement(job) ? JobIntent{JobKind::Restore} : job).jobId();
    };
    return isStagedJob(a) && isStagedJob(b) && idOf(a.job) == idOf(b.job);
}

QList<JobStage> stagesOf(const ActionPlan &plan)
{
    QList<JobStage> stages;
    for (int step = 0; step < int(plan.steps.size()); ++step) {
        const StepInfo &info = plan.steps[size_t(step)].info;
        if (!stages.isEmpty() && stages.last().title == info.stage)
            stages.last().lastStep = step;
        else
            stages << JobStage{info.stage.isEmpty() ? info.title : info.stage, step, step};
    }
    return stages;
}

int stageOfStep(const QList<JobStage> &stages, int step)
{
    return int(std::ranges::count_if(
        stages, [step](const JobStage &stage) { return stage.lastStep < step; }));
}

QList<Message> remainingStagesAt(const ActionPlan &plan, int step)
{
    QList<Message> titles;
    for (const JobStage &stage : stagesOf(plan)) {
        if (stage.lastStep >= step)
            titles << stage.title;
    }
    return titles + plan.laterStages;
}

QList<Message> temporaryChangesAt(const ActionPlan &plan, StopPoint stop)
{
    QList<Message> warnings;
    for (auto later = size_t(std::max(stop.step, 0)); later < plan.steps.size(); ++later) {
        const Message &warning = plan.steps[later].info.undoes;
        if (!warning.isEmpty() && !listsWarning(warnings, warning)
            && firstStepWith(plan, &StepInfo::leftOnCancel, warning) <= lastStepWithEffect(stop))
            warnings << warning;
    }
    return warnings;
}

QList<Message> leftoversOfCancelAt(const ActionPlan &plan, StopPoint stop)
{
    QList<Message> warnings = temporaryChangesAt(plan, stop);
    for (const JobStage &stage : stagesOf(plan)) {
        for (int i = stage.firstStep; i <= std::min(stage.lastStep, lastStepWithEffect(stop));
             ++i) {
            const StepInfo &info = plan.steps[size_t(i)].info;
            const bool isStageDone = !info.stage.isEmpty() && stage.lastStep < stop.step;
            const bool isTemporary = firstStepWith(plan, &StepInfo::undoes, info.leftOnCancel) > i;
            if (!info.leftOnCancel.isEmpty() && !isStageDone && !isTemporary
                && !warnings.contains(info.leftOnCancel))
                warnings << info.leftOnCancel;
        }
    }
    return warnings;
}
} // namespace Core
