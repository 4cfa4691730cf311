// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

namespace Core
{
// Returns a problem for each node without quorum, unless the node is only rejoining.
Problems lostQuorumProblems(const ClusterSnapshot &snapshot, const QDateTime &now);

// Covers the quorum server, forced quorum, separated nodes and an unreachable cluster.
Problems clusterProblems(const ClusterSnapshot &snapshot);

Problems maintenanceProblems(const ClusterSnapshot &snapshot);
} // namespace Core
