// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/plan/plan.h"

namespace Core
{
inline constexpr std::chrono::minutes longestGuestShutdown{30};

// Asks Proxmox VE guests that HA does not control to shut down, all at once, with one step per
// node. The steps do not wait, so a later one must verify that the guests have stopped.
std::vector<Step> beginGuestShutdownSteps(const QList<GuestView> &guests);
} // namespace Core
