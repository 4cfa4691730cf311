// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace Gui
{
// Widths of a table's columns in `room`, by what their words need (0: hidden, and stays so). Where
// all fit each has what it needs, and the `filling` one what is left. Where they do not, the widest
// give up theirs first, and none becomes narrower than a word.
QList<int> columnWidths(const QList<int> &needed, int filling, int room);

// Header data, true for a column that is hidden while the table is crowded.
constexpr int secondaryColumnRole = Qt::UserRole + 100;
// Whether short texts would be cut. Sentences do not count, because they rarely fit.
bool isCrowded(const QList<int> &needed, int room);
} // namespace Gui
