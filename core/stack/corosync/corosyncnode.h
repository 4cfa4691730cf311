// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// A whole node of a cluster on corosync 3, whoever manages its guests: its power by its BMC, and
// its restart or end from within. What such a cluster does by itself then, its kind says.
namespace Core
{
bool hasForCorosyncNode(VerbKind kind);
// Fence: off and on again by the BMC, for a cluster that fences nobody itself.
ActionPlan planCorosyncNode(const Verb &verb, const ClusterSnapshot &snapshot);

// Describes in the plan what the HA manager does with the guests of a node that reboots or shuts
// down, and returns the steps that wait for the result.
using ManagedGuestsPlanner
    = std::vector<Step> (*)(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot);
ActionPlan planCorosyncNodeWith(const Verb &verb, const ClusterSnapshot &snapshot,
                                ManagedGuestsPlanner managedGuests);
} // namespace Core
