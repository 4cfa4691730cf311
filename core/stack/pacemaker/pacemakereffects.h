// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/plan/plan.h"

namespace Core
{
// Updates the resources, constraints and cluster options to their expected state after the action.
void applyPacemakerEffects(const Verb &verb, ClusterSnapshot &snapshot);
} // namespace Core
