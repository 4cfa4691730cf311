// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/guest/guestdraft.h"

// The steps that give a stopped guest to the other node without a migration.
namespace Core
{
// pmxcfs renames the file atomically, and only with quorum. The caller adds its precondition.
Step moveConfigurationStep(const GuestDraft &draft, const NodeName &to, const CopyEffects &copies);
// Removes a lock that a finished task has left, and blocks the plan for any other.
void addUnlock(GuestDraft &draft, const NodeName &on);
Step startTakenOverGuestStep(const GuestDraft &draft, const NodeName &on); // outside HA
// Turns the blockers of a start into warnings, and returns whether there were any. The plan then
// only moves the configuration, and has its own title and confirmation.
bool settleForMoveWithoutStart(GuestDraft &draft, const NodeName &to);
} // namespace Core
