// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace Gui
{
// Distributes `room` among a table's columns according to their required widths; a width of 0 keeps
// a column hidden. If all columns fit, the `filling` column gets the remaining space. Otherwise the
// widest columns shrink first, but never below a minimum or their `least` width.
QList<int> columnWidths(const QList<int> &needed, int filling, int room,
                        const QList<int> &least = {});

// Returns true if short texts would be truncated. Sentences are ignored because they rarely fit.
bool wouldTruncateShortTexts(const QList<int> &needed, int room, const QList<int> &least);
} // namespace Gui
