// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <QDeadlineTimer>

// The plans around an ordered stop during a power failure, on any stack. They need only SSH, so no
// state of the cluster blocks them while a node is reachable.
namespace Core
{
struct PowerDeadline {
    explicit PowerDeadline(std::chrono::seconds total);

    std::chrono::seconds haltDelay; // the last third is left to the operating systems
    std::chrono::seconds offDelay;
    QDeadlineTimer halt; // the nodes begin to shut down by themselves
    QDeadlineTimer off; // they stop waiting for their guests and services, and power off
    QDeadlineTimer cut; // their BMCs cut the power
};

// Each reachable node keeps the deadline by itself, even if this console or the network fails.
// See resources/node/power-failure.sh.
ActionPlan planShutdownTimers(const ClusterSnapshot &snapshot, const PowerDeadline &deadline);

// Replaces the safe states of an ordered stop, because nothing may start again on battery.
ActionPlan onBattery(ActionPlan stop);

// Shuts down `nodes` at once, and again if one of them boots before the deadline.
ActionPlan planImmediateShutdown(const ClusterSnapshot &snapshot, const QList<NodeName> &nodes,
                                 const PowerDeadline &deadline);
} // namespace Core
