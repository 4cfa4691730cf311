// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"

namespace Gui
{
class ActionRecord;

// Offers to shut down a guest that blocks the plan because it would otherwise run on both nodes.
std::optional<ActionOffer> unblockingOffer(const Core::ActionPlan &plan,
                                           const Core::ClusterSnapshot &snapshot);
// Empty unless the action has failed without reaching it.
Core::SafeState pendingSafeStateOf(const ActionRecord &record,
                                   const Core::ClusterSnapshot &snapshot);
// The action that leads to the safe state, if a failed action has not reached it.
std::optional<ActionOffer> safeStateOffer(const ActionRecord &record,
                                          const Core::ClusterSnapshot &snapshot);
} // namespace Gui
