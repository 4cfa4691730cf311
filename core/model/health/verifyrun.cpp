// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/verifyrun.h"

#include "core/model/facts/freshfacts.h"

#include <algorithm>
#include <limits>

namespace Core
{
namespace
{
constexpr quint64 sectorSize = 512; // bytes

quint64 endOf(const BlockRange &range)
{
    const quint64 room = std::numeric_limits<quint64>::max() - range.start;
    return range.start + std::min(range.length, room);
}

// Sorts the ranges and merges those that overlap or touch.
BlockRanges normalizedRanges(BlockRanges ranges)
{
    std::ranges::sort(ranges,
                      [](const BlockRange &a, const BlockRange &b) { return a.start < b.start; });
    BlockRanges merged;
    for (const BlockRange &range : std::as_const(ranges)) {
        if (range.length == 0)
            continue;
        if (merged.isEmpty() || endOf(merged.last()) < range.start)
            merged << range;
        else
            merged.last().length
                = std::max(endOf(merged.last()), endOf(range)) - merged.last().start;
    }
    return merged;
}

bool isVerifyEnd(DrbdLogKind kind)
{
    return kind == DrbdLogKind::VerifyDone || kind == DrbdLogKind::VerifyAborted
        || kind == DrbdLogKind::ConnectionLost;
}

VerifyHistory verifyHistoryOnNode(const NodeFact<DrbdLog> &node, const ResourceName &resource,
                                  int minor)
{
    VerifyHistory history;
    history.evidence = node.evidence;
    for (const VerifyRun &run : verifyRuns(node.reported, resource, minor)) {
        if (!run.complete)
            continue;
        history.before = history.last;
        history.last = run;
        history.evidence.firstLine = history.evidence.lastLine = run.lastLine;
    }
    return history;
}

Message differencesText(const VerifyRun &run)
{
    if (run.ranges.isEmpty())
        return Message::tr("no differing blocks");
    return message(QT_TRANSLATE_N_NOOP("Core", "%1 out of sync in %n range(s)"),
                   {sizeOf(run.ranges)}, int(run.ranges.size()));
}

Message comparisonText(const BlockRanges &now, const BlockRanges &repeatedBlocks)
{
    if (repeatedBlocks.isEmpty())
        return Message::tr("none of these blocks differed in the previous run; buffers modified in "
                           "flight by guests are a more likely cause than a faulty disk");
    if (sizeOf(repeatedBlocks) == sizeOf(now))
        return Message::tr("all of these blocks also differed in the previous run; check the "
                           "storage on both nodes");
    return Message::tr("%1 also differed in the previous run", {sizeOf(repeatedBlocks)});
}
} // namespace

Bytes sizeOf(const BlockRanges &ranges)
{
    quint64 sectors = 0;
    for (const BlockRange &range : ranges)
        sectors += range.length;
    constexpr quint64 most = quint64(std::numeric_limits<qint64>::max()) / sectorSize;
    return {qint64(std::min(sectors, most) * sectorSize)};
}

QList<VerifyRun> verifyRuns(const DrbdLog &log, const ResourceName &resource, int minor)
{
    QList<VerifyRun> runs;
    bool open = false;
    for (const DrbdLogEntry &entry : logEntriesForResource(resource, minor, log)) {
        // A run may resume where an aborted one stopped, but it counts only its own blocks.
        if (entry.kind == DrbdLogKind::VerifyBegan)
            runs << VerifyRun{entry.at, {}, false, {}, entry.line};
        else if (!open || (entry.kind != DrbdLogKind::OutOfSync && !isVerifyEnd(entry.kind)))
            continue;
        VerifyRun &run = runs.last();
        run.lastLine = entry.line;
        open = !isVerifyEnd(entry.kind);
        if (entry.kind == DrbdLogKind::OutOfSync)
            run.ranges << BlockRange{*entry.sector, *entry.sectors};
        if (!open)
            run.ended = entry.at;
        run.complete = entry.kind == DrbdLogKind::VerifyDone;
    }
    for (VerifyRun &run : runs)
        run.ranges = normalizedRanges(run.ranges);
    return runs;
}

BlockRanges commonBlockRanges(const BlockRanges &a, const BlockRanges &b)
{
    BlockRanges both;
    qsizetype i = 0;
    qsizetype j = 0;
    while (i < a.size() && j < b.size()) {
        const quint64 from = std::max(a[i].start, b[j].start);
        const quint64 to = std::min(endOf(a[i]), endOf(b[j]));
        if (from < to)
            both << BlockRange{from, to - from};
        (endOf(a[i]) < endOf(b[j]) ? i : j)++;
    }
    return both;
}

VerifyHistory verifyHistory(const ClusterSnapshot &snapshot, const ResourceName &resource,
                            int minor)
{
    VerifyHistory newest;
    for (const NodeFact<DrbdLog> &node : reportsOfFact(snapshot, &Machine::drbdLog)) {
        const VerifyHistory reported = verifyHistoryOnNode(node, resource, minor);
        if (reported.last && (!newest.last || newest.last->ended < reported.last->ended))
            newest = reported;
    }
    return newest;
}

Message verifySummary(const VerifyHistory &history)
{
    if (!history.last)
        return Message::tr("no completed verification on record");
    const Message found = differencesText(*history.last);
    const BlockRanges &now = history.last->ranges;
    if (now.isEmpty() || !history.before)
        return found;
    const BlockRanges repeatedBlocks = commonBlockRanges(history.before->ranges, now);
    return Message::tr("%1; %2",
                       {MessageList{found}, MessageList{comparisonText(now, repeatedBlocks)}});
}
} // namespace Core
