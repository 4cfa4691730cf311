// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Two stopped nodes cannot be read, and once they run, nothing fences a DRBD copy that is older.
// They answer over SSH while DRBD's init script waits for its peer, which is before any guest
// starts.
namespace Core
{
// Follows both nodes through their boot, and marks the older of two disconnected copies as
// Outdated, which DRBD refuses to promote. Sends nothing if the copies connect.
Step outdateOlderCopiesStep(std::chrono::seconds bootTime);
} // namespace Core
