// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

// What to do about a node that is out of the cluster.
namespace Core
{
Message hintForLostNode(const Machine &node, const ClusterSnapshot &snapshot);
Message hintForUnreachableNode(const Machine &node, const Machine &peer,
                               const ClusterSnapshot &snapshot);
Remedy remedyForLostNode(const Machine &node, const Machine &peer, const ClusterSnapshot &snapshot);
} // namespace Core
