// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"
#include "core/model/prediction/prediction.h"

namespace Core
{
bool isSbdAgent(const StonithDevice &device);

// How a node would be fenced. The times are in seconds.
struct SbdFence {
    NodeName victim;
    NodeName by;
    bool usesDisk = false;
    std::optional<double> watchdogWait
        = {}; // set if only the watchdog fences; 0 if it is automatic
    double timeout = 0;
};

// Why SBD would not let the other node take over; nullopt if it would, or if SBD is not used.
std::optional<Consequence> sbdObstacle(const SbdFence &fence, const ClusterSnapshot &snapshot);
int sbdMessageWait(const Machine &by); // seconds; 0 if unknown
Problems sbdDeviceProblems(const ClusterSnapshot &snapshot);
} // namespace Core
