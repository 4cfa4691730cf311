// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QStringView>

namespace Core
{
// A range within one line, in QChars from its start.
struct LinePart {
    qsizetype start = 0;
    qsizetype size = 0;
    friend bool operator==(const LinePart &, const LinePart &) = default;
};

// A row of the side-by-side view. Line numbers count from 0; -1 means no line on that side. If both
// are set, the line was changed and the differing words are marked, unless the two lines have
// little in common.
struct LineRow {
    int before = -1;
    int after = -1;
    QList<LinePart> marksBefore;
    QList<LinePart> marksAfter;
    friend bool operator==(const LineRow &, const LineRow &) = default;
};

// Adjacent lines that were removed, added or changed. The texts are identical between two hunks.
struct LineHunk {
    int before = 0; // first line, from 0; with a count of 0, the hunk precedes that line
    int beforeCount = 0;
    int after = 0;
    int afterCount = 0;
    QList<LineRow> rows; // each line of the hunk once, in order
    friend bool operator==(const LineHunk &, const LineHunk &) = default;
};

// Splits the text at '\n' and keeps carriage returns. A final newline does not start a new line.
QList<QStringView> linesOf(QStringView text);

// Compares two texts line by line. A missing final newline counts as a difference. The result is
// minimal for similar texts. For large texts that share only frequently repeated lines it is
// correct but not minimal, so that texts of 10,000 lines never take long. Any thread.
QList<LineHunk> lineDiff(QStringView before, QStringView after);
} // namespace Core
