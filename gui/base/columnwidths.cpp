// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/columnwidths.h"

#include <algorithm>
#include <numeric>

namespace Gui
{
namespace
{
constexpr int minColumnWidth = 92; // px: a date, or a state with its icon
constexpr int longestShortText = 170; // px: a state with its icon and node

int wholeWidth(const QList<int> &widths)
{
    return std::accumulate(widths.cbegin(), widths.cend(), 0);
}

// The maximum column width at which all columns fit.
int commonLimit(QList<int> needed, int room)
{
    std::sort(needed.begin(), needed.end());
    for (qsizetype i = 0; i < needed.size(); ++i) {
        const int share = room / int(needed.size() - i);
        if (needed[i] > share)
            return std::max(share, minColumnWidth);
        room -= needed[i];
    }
    return needed.isEmpty() ? 0 : needed.last();
}
} // namespace

QList<int> columnWidths(const QList<int> &needed, int filling, int room, const QList<int> &rigid)
{
    QList<int> flexible;
    int flexibleRoom = room;
    for (int column = 0; column < needed.size(); ++column) {
        if (rigid.contains(column))
            flexibleRoom -= needed[column];
        else if (needed[column] > 0)
            flexible << needed[column];
    }
    const int limit = commonLimit(flexible, flexibleRoom);
    QList<int> widths;
    for (int column = 0; column < needed.size(); ++column)
        widths << (rigid.contains(column) ? needed[column] : std::min(needed[column], limit));
    if (filling >= 0 && filling < widths.size() && widths[filling] > 0)
        widths[filling] += std::max(0, room - wholeWidth(widths));
    return widths;
}

bool isCrowded(const QList<int> &needed, int room)
{
    for (const int width : needed)
        room -= std::min(width, longestShortText);
    return room < 0;
}
} // namespace Gui
