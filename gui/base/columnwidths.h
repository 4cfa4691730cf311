// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace Gui
{
// Distributes `room` among a table's columns by the widths that they need (0: stays hidden). If all
// fit, each gets its width and the `filling` column gets the rest. Otherwise the widest shrink
// first, and none becomes narrower than a word or than its `least` width.
QList<int> columnWidths(const QList<int> &needed, int filling, int room,
                        const QList<int> &least = {});

// Whether short texts would be cut. Sentences do not count, because they rarely fit.
bool isCrowded(const QList<int> &needed, int room, const QList<int> &least);
} // namespace Gui
