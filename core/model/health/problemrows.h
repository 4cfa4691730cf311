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

    Problem lead() const; // the first member, with the title of the row
};

// `problems` is sorted, worst first. Accepted and open problems never share a row.
QList<ProblemRow> problemRowsOf(const Problems &problems);
} // namespace Core
