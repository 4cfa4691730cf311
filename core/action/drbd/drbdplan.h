// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
bool isDrbdPlanVerb(VerbKind kind);

// Plans any verb of one DRBD resource (Connect to SetRate) on verb.node. Pure: no I/O, no clock,
// any thread. An unknown state blocks the plan, since DRBD's own refusal may come too late. SetRate
// with a rate of 0 restores the configured rate. No other verb is allowed.
ActionPlan planDrbd(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
