// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// The part of the Cluster stage that is common to all corosync clusters, once the cluster exists.
namespace Core
{
// Compares the files and keys of the nodes, and checks their links.
void checkConfiguredPair(const SetupState &state, StageReport &report);
// Returns the report for a running pair, or nullopt if the pair is not running or still needs its
// second link.
std::optional<StageReport> runningPairReport(const SetupState &state, const StageReport &report);
// Finishes an interrupted change of corosync.conf, or else adds the second link.
void planRunningPair(const StageRequest &request, ActionPlan &plan);
} // namespace Core
