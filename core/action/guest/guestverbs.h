// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// StartGuest, ShutdownGuest, StopGuest, ResetGuest of `vmid`, by qm on its node. What the cluster's
// HA manager runs is started and stopped through its service, or the manager would undo it. Pure;
// any thread.
ActionPlan planGuest(const Verb &verb, const ClusterSnapshot &snapshot);
QList<VerbKind> verbsOfGuest();
} // namespace Core
