// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// A job as its stages, and what remains of it at a given step. Pure.
namespace Core
{
struct JobStage {
    Message title;
    int firstStep = 0;
    int lastStep = 0;
};

// Puts the trailing steps that have no stage yet into this one.
void closeStage(std::vector<Step> &steps, const Message &title);
// Whether the plan belongs to a job that is shown by its stages. It may have no steps yet.
bool isStagedJob(const ActionPlan &plan);
// A replacement counts as a part of a restoration.
bool isSameStagedJob(const ActionPlan &a, const ActionPlan &b);
QList<JobStage> stagesOf(const ActionPlan &plan); // without ActionPlan::laterStages
int stageOfStep(const QList<JobStage> &stages, int step); // its index; 0 before the first step

// `step` is the first that is not done. The result includes the later stages.
QList<Message> remainingStagesAt(const ActionPlan &plan, int step);

struct StopPoint {
    int step = 0; // the first that is not done
    bool hasEffect = true; // false if that step has not begun, or has failed
};
// The changes that a later step would have undone, such as a paused replication.
QList<Message> temporaryChangesAt(const ActionPlan &plan, StopPoint stop);
// These, and whatever else stays as it is after a cancel.
QList<Message> leftoversOfCancelAt(const ActionPlan &plan, StopPoint stop);
} // namespace Core
