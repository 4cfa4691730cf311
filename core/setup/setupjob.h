// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stages.h"

// A job is the next plan of a stage, together with the later plans that the same confirmation
// covers. The first plan announces each later one as a table of its steps, and repeats its
// warnings. Each is still a separate action, planned from a new survey. Pure; any thread.
namespace Core
{
ActionPlan planJob(const Stage &stage, const StageRequest &request);
Planner jobPlanner(const Stage &stage, const SetupSpec &spec, const BmcPasswords &passwords = {});

// The stage of the first plan that `confirmed` announces; null if it announces none.
const Stage *nextStageOfJob(const ActionPlan &confirmed, const Platform &platform);
// Whether `next` may run without its own confirmation, because it has only steps that `confirmed`
// announced. Never true for a plan that reboots a node or requires a typed confirmation.
bool jobCovers(const ActionPlan &confirmed, const Stage &stage, const ActionPlan &next);

// Returns the title and the steps of the reverse migration. The plan is for display only and must
// not be run.
ActionPlan reversedMigration(const ActionPlan &migration, const SetupSpec &spec);
} // namespace Core
