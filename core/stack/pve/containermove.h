// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// A container that runs, outside of HA, to `target` (empty: the other node of two). LXC moves none
// while it runs: it is shut down here, its disks are copied where they lie on this node alone, and
// it starts there.
ActionPlan planContainerMove(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
