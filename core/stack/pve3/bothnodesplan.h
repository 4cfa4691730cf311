// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// The whole cluster down and up again (rule 4). Pure; any thread.
namespace Core
{
// StopBoth: HA guests disabled, the others shut down, every resource Secondary, `node` down, then
// the other. ColdStart: both switched on within a breath, `node`, which stopped last, first.
ActionPlan planBothNodes(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
