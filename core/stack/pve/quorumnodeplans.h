// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/plan/plan.h"

#include <vector>

// The checks and steps that a third Proxmox VE node adds to the plans.
namespace Core
{
// With three declared nodes, replaces the plan's content by a blocker that says how to declare a
// quorum node. Returns whether it did.
bool blockWithThreeNodes(ActionPlan &plan, const ClusterSnapshot &snapshot);

// Reports the HA guests that may go to the quorum node when they leave `node`.
void checkGuestsStayOnPair(ActionPlan &plan, Severity severity, const NodeName &node,
                           const ClusterSnapshot &snapshot);

// The steps that keep a service off the quorum node; none if there is no such risk. A guest that is
// not an HA resource becomes one in the state "ignored". Blocks the plan instead of changing a rule
// of the administrator.
std::vector<Step> keepOnPairSteps(ActionPlan &plan, const ServiceName &service,
                                  const ClusterSnapshot &snapshot);
} // namespace Core
