// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/divergence.h"
#include "core/model/health/replication.h"

namespace Core
{
// Decides which copy of a volume is newer, for ReplicationView::copies. The disk state alone is not
// enough, because a disconnected copy stays UpToDate. `apart` is empty while connected. Pure.
CopyComparison compareCopies(const ReplicationView &view, const Apart &apart,
                             const ClusterSnapshot &snapshot);
} // namespace Core
