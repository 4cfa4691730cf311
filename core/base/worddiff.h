// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/linediff.h"

namespace Core
{
struct WordMarks {
    QList<LinePart> before;
    QList<LinePart> after;
};

// The words that differ between two versions of a line. A word is a run of letters, digits, '_' and
// '-', a run of blanks, or one other character. Returns no marks if the lines have little in
// common, or if one exceeds 16384 characters.
WordMarks wordMarks(QStringView before, QStringView after);

// From 0 (nothing in common, or too little to be the same line) to 1; blanks do not count.
double wordLikeness(QStringView before, QStringView after);
} // namespace Core
