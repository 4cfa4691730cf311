// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confdiffrows.h"

#include "core/clusterconf/maskedlines.h"

#include <algorithm>

namespace Gui
{
namespace
{
using Core::LineHunk;
using Core::LineRow;
using Core::MaskedLines;

constexpr int context = 3; // lines shown around a change

DiffCell cellOf(const MaskedLines &lines, int line, DiffKind kind,
                const QList<Core::LinePart> &marks = {})
{
    if (line < 0)
        return {};
    DiffCell cell{kind, line, lines.line(line), {}};
    for (const Core::LinePart &mark : marks)
        cell.marks << lines.shown(line, mark);
    return cell;
}

DiffRow hiddenLinesRow(int hidden, int sides)
{
    DiffRow row;
    row.hidden = hidden;
    row.cells.resize(sides);
    for (DiffCell &cell : row.cells)
        cell.kind = DiffKind::Gap;
    return row;
}

// Appends `alike(i)` for each unchanged line of the new text in [from, end), except those far from
// any change.
template <typename Alike>
void addUnchangedLines(DiffRows &rows, int from, int end, bool first, bool last, int sides,
                       Alike alike)
{
    const int head = first ? 0 : std::min(context, end - from);
    const int tail = last ? 0 : std::min(context, end - from - head);
    const int hidden = end - from - head - tail;
    for (int i = from; i < from + head; ++i)
        rows << alike(i);
    if (hidden == 1)
        rows << alike(from + head);
    else if (hidden > 1)
        rows << hiddenLinesRow(hidden, sides);
    for (int i = end - tail; i < end; ++i)
        rows << alike(i);
}

DiffRow sideBySideRow(const MaskedLines &before, const MaskedLines &after, const LineRow &row)
{
    const bool both = row.before >= 0 && row.after >= 0;
    return {
        {cellOf(before, row.before, both ? DiffKind::Changed : DiffKind::Removed, row.marksBefore),
         cellOf(after, row.after, both ? DiffKind::Changed : DiffKind::Added, row.marksAfter)}};
}

// ---- three-way comparison

// The changes that one side made to the opened text.
struct Side {
    explicit Side(const QString &opened, const QString &text)
        : lines(text), hunks(Core::lineDiff(opened, text))
    {
    }
    // Maps a line of the opened text to this side. If `behind` is set, the lines inserted just
    // before it are skipped.
    int mapOriginalLine(int line, bool behind = true) const
    {
        int shift = 0;
        for (const LineHunk &hunk : hunks) {
            if (hunk.before + hunk.beforeCount <= line && (behind || hunk.before < line))
                shift = hunk.after + hunk.afterCount - hunk.before - hunk.beforeCount;
        }
        return line + shift;
    }
    bool isLineChanged(int line) const
    {
        return std::any_of(hunks.begin(), hunks.end(), [line](const LineHunk &hunk) {
            return hunk.before <= line && line < hunk.before + hunk.beforeCount;
        });
    }
    bool hasChangesBetween(int from, int end) const
    {
        return std::any_of(hunks.begin(), hunks.end(), [&](const LineHunk &hunk) {
            return hunk.before >= from && hunk.before + hunk.beforeCount <= end;
        });
    }
    const MaskedLines lines;
    const QList<LineHunk> hunks;
};

struct Region {
    int from = 0; // lines of the opened text
    int end = 0;
};

// The changes of both sides, with adjacent ones merged.
QList<Region> mergedChangeRegions(const Side &mine, const Side &theirs)
{
    QList<Region> regions;
    for (const LineHunk &hunk : mine.hunks + theirs.hunks)
        regions << Region{hunk.before, hunk.before + hunk.beforeCount};
    std::sort(regions.begin(), regions.end(),
              [](const Region &a, const Region &b) { return a.from < b.from; });
    QList<Region> merged;
    for (const Region &region : std::as_const(regions)) {
        if (!merged.isEmpty() && region.from <= merged.last().end)
            merged.last().end = std::max(merged.last().end, region.end);
        else
            merged << region;
    }
    return merged;
}

void addRegion(DiffRows &rows, const MaskedLines &opened, const Side &mine, const Side &theirs,
               const Region &region)
{
    const Region myRegion{mine.mapOriginalLine(region.from, false),
                          mine.mapOriginalLine(region.end)};
    const Region other{theirs.mapOriginalLine(region.from, false),
                       theirs.mapOriginalLine(region.end)};
    const bool mineChanged = mine.hasChangesBetween(region.from, region.end);
    const bool theirsChanged = theirs.hasChangesBetween(region.from, region.end);
    QStringList written[2];
    for (int i = myRegion.from; i < myRegion.end; ++i)
        written[0] << mine.lines.line(i);
    for (int i = other.from; i < other.end; ++i)
        written[1] << theirs.lines.line(i);
    const auto cell = [](const MaskedLines &lines, const Region &part, int i, DiffKind kind) {
        return part.from + i < part.end ? cellOf(lines, part.from + i, kind) : DiffCell();
    };
    const auto kindOf = [&](bool changed) {
        if (!changed)
            return DiffKind::Same;
        return region.from == region.end ? DiffKind::Added : DiffKind::Changed;
    };
    const int size = region.end - region.from;
    const int count = std::max({size, myRegion.end - myRegion.from, other.end - other.from});
    // If no line was added or removed, each line can be classified separately.
    const bool aligned = myRegion.end - myRegion.from == size && other.end - other.from == size;
    for (int i = 0; i < count; ++i) {
        const bool mineHere = aligned ? mine.isLineChanged(region.from + i) : mineChanged;
        const bool theirsHere = aligned ? theirs.isLineChanged(region.from + i) : theirsChanged;
        DiffRow row;
        row.conflict = mineHere && theirsHere
            && (aligned ? written[0].at(i) != written[1].at(i) : written[0] != written[1]);
        row.cells
            = {cell(mine.lines, myRegion, i, kindOf(mineHere)),
               cell(opened, region, i, mineHere || theirsHere ? DiffKind::Removed : DiffKind::Same),
               cell(theirs.lines, other, i, kindOf(theirsHere))};
        rows << row;
    }
}
} // namespace

QChar diffSign(DiffKind kind)
{
    switch (kind) {
    case DiffKind::Removed:
        return QChar(0x2212); // minus
    case DiffKind::Added:
        return u'+';
    case DiffKind::Changed:
        return QChar(0x2260); // not equal
    case DiffKind::Same:
    case DiffKind::Nothing:
    case DiffKind::Gap:
        return u' ';
    }
    return u' ';
}

DiffRows sideBySide(const QString &before, const QString &after)
{
    const MaskedLines was(before);
    const MaskedLines is(after);
    DiffRows rows;
    int at = 0; // line in the new text
    int shift = 0; // offset to the same line in the old text
    const auto alike = [&](int line) {
        return DiffRow{
            {cellOf(was, line + shift, DiffKind::Same), cellOf(is, line, DiffKind::Same)}};
    };
    for (const LineHunk &hunk : Core::lineDiff(before, after)) {
        shift = hunk.before - hunk.after;
        addUnchangedLines(rows, at, hunk.after, at == 0, false, 2, alike);
        for (const LineRow &row : hunk.rows)
            rows << sideBySideRow(was, is, row);
        at = hunk.after + hunk.afterCount;
    }
    shift = was.count() - is.count();
    addUnchangedLines(rows, at, is.count(), at == 0, true, 2, alike);
    return rows;
}

DiffRows unified(const QString &before, const QString &after)
{
    DiffRows rows;
    DiffRows added; // lines added by one change; they follow its removed lines
    for (const DiffRow &pair : sideBySide(before, after)) {
        DiffCell was = pair.cells[0];
        DiffCell is = pair.cells[1];
        const int line = std::exchange(is.line, -1);
        if (is.kind == DiffKind::Same || is.kind == DiffKind::Gap) {
            is.line = was.line;
            rows << std::exchange(added, {}) << DiffRow{{is}, pair.hidden, false, line};
            continue;
        }
        if (std::exchange(was.kind, DiffKind::Removed) != DiffKind::Nothing)
            rows << DiffRow{{was}};
        if (std::exchange(is.kind, DiffKind::Added) != DiffKind::Nothing)
            added << DiffRow{{is}, 0, false, line};
    }
    return rows + added;
}

DiffRows threeWayDiff(const QString &opened, const QString &mine, const QString &theirs)
{
    const MaskedLines lines(opened);
    const Side myRegion(opened, mine);
    const Side other(opened, theirs);
    DiffRows rows;
    int at = 0;
    const auto alike = [&](int line) {
        return DiffRow{{cellOf(myRegion.lines, myRegion.mapOriginalLine(line), DiffKind::Same),
                        cellOf(lines, line, DiffKind::Same),
                        cellOf(other.lines, other.mapOriginalLine(line), DiffKind::Same)}};
    };
    for (const Region &region : mergedChangeRegions(myRegion, other)) {
        addUnchangedLines(rows, at, region.from, at == 0, false, 3, alike);
        addRegion(rows, lines, myRegion, other, region);
        at = region.end;
    }
    addUnchangedLines(rows, at, lines.count(), at == 0, true, 3, alike);
    return rows;
}
} // namespace Gui
