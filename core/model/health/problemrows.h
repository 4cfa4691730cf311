// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"

namespace Core
{
// The problems that one fix removes.
struct ProblemRow {
    QString id; // "cause:drbd-fencing", or the id of its first problem
    Message title;
    Problems members; // worst first; never empty
    Problems effects = {}; // the problems that the members explain

    // A member as every view shows it: it covers the subjects of the row, is as severe as the
    // effects, and names the guests that they keep down.
    Problem shown(Problem member) const;
    Problem lead() const { return shown(members.first()); }
    bool needsAttention() const; // it is neither advice nor accepted
};

// `problems` is sorted, worst first. Accepted and open problems never share a row.
QList<ProblemRow> problemRowsOf(const Problems &problems);

// Until every probe has returned once, an unknown fact is not a problem.
enum class Readings : quint8 { Complete, Awaited };

// The rows as every list and badge divides and counts them.
struct ProblemSummary {
    QList<ProblemRow> open; // includes the advice
    QList<ProblemRow> accepted;
    qsizetype faultCount = 0; // the open rows that need attention
    VerdictState state = VerdictState::Ok; // of the worst open row

    qsizetype adviceCount() const { return open.size() - faultCount; }
    const ProblemRow *openRowOf(const QString &memberId) const;
};

ProblemSummary problemSummaryOf(const Problems &problems, Readings readings = Readings::Complete);
ProblemSummary summaryOfRows(const QList<ProblemRow> &rows, Readings readings);
} // namespace Core
