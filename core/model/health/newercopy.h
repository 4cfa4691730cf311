// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/divergence.h"
#include "core/model/health/replication.h"

namespace Core
{
// The nodes that hold the volume, or should. A node that only votes is left out.
QList<NodeName> nodesWithCopies(const ReplicationView &view, const ClusterSnapshot &snapshot);

// Decides which copy of a volume is newer, for ReplicationView::copies. The disk state alone is not
// enough, because a disconnected copy stays UpToDate. `apart` is empty while connected. Pure.
CopyComparison compareCopies(const ReplicationView &view, const Apart &apart,
                             const ClusterSnapshot &snapshot);
} // namespace Core
