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

    // The first member as every view shows it: with the title of the row, and with its effects.
    Problem lead() const;
    bool needsAttention() const; // it is neither advice nor accepted
};

// A cause is as severe as what it does to the service and the data, and names the guests that it
// keeps down.
Problem withEffects(Problem cause, const Problems &effects);
Problems effectsOf(const Problem &cause, const Problems &problems); // direct or not

// `problems` is sorted, worst first. Accepted and open problems never share a row.
QList<ProblemRow> problemRowsOf(const Problems &problems);
} // namespace Core
