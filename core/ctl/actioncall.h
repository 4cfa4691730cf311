// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"
#include "core/ctl/actionoptions.h"
#include "core/ctl/onecluster.h"

namespace Ctl
{
// Its impact, findings, steps with their commands, the point of no return and the end state.
QString planText(const Core::ActionPlan &plan, const Core::EndState &end);

QString outcomeText(const Core::Outcome &outcome); // one sentence

// Made once from the first complete picture; then asked for a plan on it and on a fresh one. The
// exit code when there is nothing to plan, said why.
using MakePlanner = std::function<std::variant<Core::Planner, int>(Core::Session &session)>;

// Shows the plan, asks when it has to, runs it by the session's runner and follows it. The exit
// code. Ctrl+C ends the action as soon as it can be: cancelled, called back, or no longer watched.
// Main thread.
int runAction(const Core::ClusterProfile &profile, const ActionOptions &options, MakePlanner make,
              const char *commandName);
} // namespace Ctl
