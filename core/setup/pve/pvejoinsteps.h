// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "core/setup/survey.h"

namespace Core
{
// The steps that are still needed to create the cluster on `founder` and to join the other node.
std::vector<Step> pveJoinSteps(const SetupState &state, const NodeName &founder);
} // namespace Core
