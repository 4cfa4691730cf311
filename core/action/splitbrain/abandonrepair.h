// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Completes the plan that abandons the unfinished repairs of a resource. It changes only their
// records. The saved copies stay listed, so they still keep their guests off older data.
void addRepairAbandonment(ActionPlan &plan, const ResourceName &resource,
                          const ClusterSnapshot &snapshot);
} // namespace Core
