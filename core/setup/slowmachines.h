// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Raises the default limits of a setup plan's steps and commands to what a small or busy machine
// needs, such as a Raspberry Pi that writes to an SD card.
void allowForSlowMachines(ActionPlan &plan);
} // namespace Core
