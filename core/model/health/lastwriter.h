// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/divergence.h"
#include "core/model/health/replication.h"

namespace Core
{
// Whether the node, whose disk cannot be read, is proven to have acknowledged no write since its
// peer lost the connection to it. The peer must report an UpToDate disk. Pure.
bool hasWrittenNothingAlone(const NodeName &node, const ReplicationView &view, const Apart &apart,
                            const ClusterSnapshot &snapshot);

// Whether the node's disk is now blank, although it was UpToDate at the disconnection and the node
// then stayed in the cluster as a Primary.
bool hasReplacedDiskOfLoneWriter(const NodeName &node, const ReplicationView &view,
                                 const ClusterSnapshot &snapshot);

// For a connected volume whose newer copy is on a lost disk: when that disk was last replicated.
// Invalid otherwise, or if the log of the other node does not say.
QDateTime lastContactOfLostDisk(const ReplicationView &view, const ClusterSnapshot &snapshot);
} // namespace Core
