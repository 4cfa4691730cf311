// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/model/health/replication.h"

namespace Core
{
// The Primaries that have lost DRBD's own quorum, or would lose it with the other node.
Problems drbdQuorumProblems(const ClusterSnapshot &snapshot);
// Set if one node has the only disk, and the other is diskless on purpose.
std::optional<Problem> singleCopyProblem(const ReplicationView &view,
                                         const ClusterSnapshot &snapshot);
} // namespace Core
