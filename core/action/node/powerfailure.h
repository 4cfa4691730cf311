// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <QDeadlineTimer>

// The plans around an ordered stop during a power failure, on any stack. They need only SSH, so no
// state of the cluster blocks them while a node is reachable.
namespace Core
{
// Each reachable node shuts itself down at `when`, even if this console or the network fails.
// `shown` is the delay in the plan, which must not change while the plan is confirmed.
ActionPlan planShutdownTimers(const ClusterSnapshot &snapshot, std::chrono::seconds shown,
                              QDeadlineTimer when);

// Shuts down all reachable nodes at once.
ActionPlan planImmediateShutdown(const ClusterSnapshot &snapshot);
} // namespace Core
