// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// The results of a resource's online verifications, from one side's kernel log.
namespace Core
{
// A range that differs between the replicas, in 512-byte sectors.
struct BlockRange {
    quint64 start = 0;
    quint64 length = 0;
    friend bool operator==(const BlockRange &, const BlockRange &) = default;
};
using BlockRanges = QList<BlockRange>;
Bytes sizeOf(const BlockRanges &ranges);

struct VerifyRun {
    QDateTime began, ended; // UTC, by the node's clock; invalid if not in the log
    // False if it is running, was aborted, or its start was rotated out of the log.
    bool complete = false;
    BlockRanges ranges; // ascending, without overlap
    int lastLine = 0; // line number in the probe output
    friend bool operator==(const VerifyRun &, const VerifyRun &) = default;
};
// Returns the runs still in the log, oldest first; empty if there are none.
QList<VerifyRun> verifyRuns(const DrbdLog &log, const ResourceName &resource, int minor);

// The blocks that differed in both runs. The same blocks each time indicate bad storage; different
// ones indicate buffers that a guest changed while they were being sent.
BlockRanges commonBlockRanges(const BlockRanges &a, const BlockRanges &b);

// The last two complete runs reported by a reachable node.
struct VerifyHistory {
    std::optional<VerifyRun> last, before;
    EvidenceRef evidence;
};
VerifyHistory verifyHistory(const ClusterSnapshot &snapshot, const ResourceName &resource,
                            int minor);
// Describes how much differs, and whether the previous run found the same blocks.
Message verifySummary(const VerifyHistory &history);
} // namespace Core
