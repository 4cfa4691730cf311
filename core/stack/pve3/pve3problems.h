// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

namespace Core
{
// The health checks that are specific to cman. Each result says how to fix the problem.
Problems cmanProblems(const ClusterSnapshot &snapshot);
} // namespace Core
