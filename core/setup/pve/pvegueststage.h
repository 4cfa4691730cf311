// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Creates a VM unless the guest exists, replicates it, and only then puts it under HA. Each of the
// three is a plan of its own.
Stage pveGuestStage();
// For the stages that test the guest: their result until it is running and protected; else none.
std::optional<StageReport> waitingForPveGuest(const SetupState &state);
} // namespace Core
