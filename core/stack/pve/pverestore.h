// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// The return of a lost node, without erasing the writes that it had not replicated.
namespace Core
{
ActionPlan planPveRestoration(const Verb &verb, const ClusterSnapshot &snapshot);
ActionPlan planReplicationPause(const Verb &verb, const ClusterSnapshot &snapshot);
ActionPlan planWritesDiscard(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
