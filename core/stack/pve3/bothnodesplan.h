// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Stops and starts the whole cluster (rule 4). Pure; any thread.
namespace Core
{
// StopBoth disables the HA guests, shuts down the others, demotes every resource, and shuts down
// `node`, then its peer. ColdStart powers both on in quick succession, beginning with `node`, which
// stopped last.
ActionPlan planBothNodes(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
