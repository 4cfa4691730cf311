// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Creates a VM unless the guest exists, replicates it, and only then puts it under HA. Each of the
// three is a plan of its own.
Stage pveGuestStage();
// Returns the report for stages that test the guest, or nullopt once the guest is running and
// protected.
std::optional<StageReport> waitingForPveGuestReport(const SetupState &state);
} // namespace Core
