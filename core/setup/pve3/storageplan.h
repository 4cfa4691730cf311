// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core::Pve3
{
// Whether an interrupted run left a resource that has metadata but is not connected. Its disk
// states are unknown until it connects, so the plan ends there and the next one continues.
bool mustConnectFirst(const SetupState &state);
// The missing steps for r1 and r2. A resource that is already a storage is left alone.
void planStorage(const StageRequest &request, ActionPlan &plan);
} // namespace Core::Pve3
