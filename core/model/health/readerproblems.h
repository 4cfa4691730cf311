// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

namespace Core
{
// In Machine::providers if the Perl reader does not start, so that a shell loop runs the probes.
inline constexpr QStringView shellReaderId = u"shell-reader";

// Advice for each reachable node with the shell loop. A quorum server has too few probes to be
// slowed.
Problems readerProblems(const ClusterSnapshot &snapshot);

// The machine is connected, and its probes run.
bool canBeQueried(const Machine &machine);

// Adds a warning for each machine that accepts the login but runs no probes, and advice for each
// one whose failed probes no other problem reports.
void addUnreadableProblems(Problems &problems, const ClusterSnapshot &snapshot);
} // namespace Core
