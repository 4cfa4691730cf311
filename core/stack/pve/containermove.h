// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Moves a running non-HA container to `target` (empty: the other of two nodes). LXC has no live
// migration, so the container is shut down, its local disks are copied, and it starts on the
// target.
ActionPlan planContainerMove(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
