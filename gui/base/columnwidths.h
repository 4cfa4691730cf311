// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace Gui
{
// Distributes `room` among a table's columns by the widths that they need (0: stays hidden). If all
// fit, each gets its width and the `filling` column gets the rest. Otherwise the widest shrink
// first, and none becomes narrower than a word.
QList<int> columnWidths(const QList<int> &needed, int filling, int room);

// Header data, true for a column that is hidden while the table is crowded.
constexpr int secondaryColumnRole = Qt::UserRole + 100;
// Whether short texts would be cut. Sentences do not count, because they rarely fit.
bool isCrowded(const QList<int> &needed, int room);
} // namespace Gui
