// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

namespace Core
{
// The leftovers of a split brain that need the user's decision, the most severe first. `node` is
// the node whose data is affected.
Problems repairNotices(const ClusterSnapshot &snapshot);
bool needsAcknowledgement(const Problem &notice);
} // namespace Core
