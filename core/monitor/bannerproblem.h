// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problemrows.h"
#include "core/monitor/clustermonitor.h"

#include <optional>

namespace Core
{
// The problem that the banner and the cluster's icon show, with the severity that they give it.
// Neither is milder than a verdict, unless its problem is accepted, or is a warning that passes
// by itself. A loss of contact is critical if it is complete, or if it hides the course of a
// critical incident.
std::optional<TrackedProblem> bannerProblemOf(const ClusterMonitor &monitor,
                                              const ProblemSummary &rows, const QDateTime &now);
} // namespace Core
