// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problemrows.h"
#include "core/monitor/clustermonitor.h"

#include <optional>

namespace Core
{
// What the banner, the verdicts, the badges, the sidebar and the tray say about a cluster. They
// show these values, and neither count nor word a problem themselves.
struct ClusterSummary {
    Verdict service;
    Verdict data;
    Verdict nextFailure;
    ProblemSummary problems; // at least as severe as the banner
    std::optional<TrackedProblem> banner;
    VerdictState state = VerdictState::Unknown; // the worst of the verdicts and the banner
    Message headline = {}; // the reason for `state`, if that is a warning or worse
};

ClusterSummary clusterSummaryOf(const ClusterMonitor &monitor, const QDateTime &now,
                                Readings readings = Readings::Complete);
} // namespace Core
