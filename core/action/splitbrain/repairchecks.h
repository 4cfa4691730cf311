// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/repair.h"

// The blockers, warnings and notes of a repair plan.
namespace Core
{
// Both sides are observed, and suitable as victim and kept side.
void checkSides(ActionPlan &plan, const Repair &repair);
// DRBD notices a cut late, so one side may still say that it is connected.
void checkDisconnected(ActionPlan &plan, const Repair &repair);
// The link is up and the direction of the resync is certain.
void checkHandshake(ActionPlan &plan, const Repair &repair, const Apart &apart,
                    const ClusterSnapshot &snapshot);
// What is stopped, saved and lost. For a repair from its beginning.
void checkSaving(ActionPlan &plan, const Repair &repair, const SplitBrain &brain,
                 const ClusterSnapshot &snapshot);
// Describes what happens to the stopped guests.
void describeRestarts(ActionPlan &plan, const Repair &repair);
} // namespace Core
