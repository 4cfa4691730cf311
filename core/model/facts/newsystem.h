// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// The signs that a node was reinstalled or replaced.
namespace Core
{
// The node answers without the configuration of the cluster that its peer is running.
bool hasNewSystem(const Machine &node, const ClusterSnapshot &snapshot);
// Also while its replacement is unfinished, when it already has the configuration.
bool isReplacedNode(const NodeName &node, const ClusterSnapshot &snapshot);
// Something answers at its address, with a host key that is not trusted.
bool hasUntrustedHostKey(const Machine &node);
} // namespace Core
