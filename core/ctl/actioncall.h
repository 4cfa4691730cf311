// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"
#include "core/ctl/actionoptions.h"
#include "core/ctl/onecluster.h"

namespace Ctl
{
// How long the fence paths may be tested before the plan is made. Zero if the plan's Failover
// prediction does not need them.
std::chrono::seconds fencePathWait(const Core::ActionPlan &draft, const ActionOptions &options,
                                   const Core::ClusterSnapshot &snapshot);

QString outcomeText(const Core::Outcome &outcome); // one sentence

// Called once, with the first complete snapshot. The planner then runs on that snapshot and on a
// fresh one. If there is nothing to plan, prints the reason and returns the exit code.
using MakePlanner = std::function<std::variant<Core::Planner, int>(Core::Session &session)>;

// Shows the plan, asks for confirmation if needed, runs it and prints its progress. Returns the
// exit code. Ctrl+C cancels the action or stops watching it as soon as possible. Main thread.
int runAction(const Core::ClusterProfile &profile, const ActionOptions &options, MakePlanner make,
              const char *commandName);
} // namespace Ctl
