// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/drbdruns.h"

#include "core/model/facts/freshfacts.h"

#include <algorithm>

namespace Core
{
namespace
{
void addLogEntryToRuns(DrbdRuns &runs, const DrbdLogEntry &entry)
{
    if (entry.kind == DrbdLogKind::ResyncDone)
        runs.resync = std::max(runs.resync, entry.at);
    if (entry.kind == DrbdLogKind::VerifyDone && entry.at >= runs.verify) {
        runs.verify = entry.at;
        runs.differing = {};
    }
    // The amount is on the next log line. The peer, whose clock may differ, logs the same run.
    if (entry.kind == DrbdLogKind::VerifyFound && runs.verify.isValid())
        runs.differing = outOfSyncBytesOf(entry).value_or(Bytes());
}
} // namespace

DrbdRuns lastRuns(const ReplicationView &resource, const ClusterSnapshot &snapshot)
{
    DrbdRuns runs;
    for (auto side = resource.sides.cbegin(); side != resource.sides.cend(); ++side) {
        const DrbdLog *log = freshFact(snapshot, side.key(), &Machine::drbdLog);
        if (!log)
            continue;
        DrbdRuns nodeRuns;
        for (const DrbdLogEntry &entry : logEntriesForResource(side->name, side->minor, *log))
            addLogEntryToRuns(nodeRuns, entry);
        runs.logWasRead = true;
        runs.resync = std::max(runs.resync, nodeRuns.resync);
        if (nodeRuns.verify > runs.verify) {
            runs.verify = nodeRuns.verify;
            runs.differing = nodeRuns.differing;
        }
    }
    return runs;
}
} // namespace Core
