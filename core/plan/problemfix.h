// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"
#include "core/plan/verbs.h"

namespace Core
{
// The request that the problem's remedy stands for. Returns nullopt if there is no remedy, or if it
// needs a choice, as the repair of a split brain does.
std::optional<Verb> fixOf(const Problem &problem, const ClusterSnapshot &snapshot);
} // namespace Core
