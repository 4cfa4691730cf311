// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
ActionPlan planPacemakerRestoration(const Verb &verb, const ClusterSnapshot &snapshot);

// Clears the failures that would keep resources off the held node, and those of the fence devices.
Expected<void> clearFailuresOfHeldNode(Shell &shell, const NodeName &node);
// Waits for the proofs, then ends the hold unless that would interrupt a guest.
Expected<void> admitOnceFit(Shell &shell, const NodeName &node);
} // namespace Core
