// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/columnwidths.h"

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int minColumnWidth = 92; // px; fits a date, or a state with its icon
constexpr int longestShortText = 260; // px; fits a state with its icon and its reason, in French

int limitedWidth(int needed, int least, int limit)
{
    return std::min(needed, std::max(limit, least));
}

int totalLimitedWidth(const QList<int> &needed, const QList<int> &least, int limit)
{
    int totalWidth = 0;
    for (qsizetype column = 0; column < needed.size(); ++column)
        totalWidth += limitedWidth(needed[column], least.value(column), limit);
    return totalWidth;
}

// The maximum column width at which all columns fit.
int fittingColumnLimit(const QList<int> &needed, const QList<int> &least, int room)
{
    int fitting = minColumnWidth;
    int tooWide = room + 1;
    while (tooWide - fitting > 1) {
        const int middle = (fitting + tooWide) / 2;
        if (totalLimitedWidth(needed, least, middle) > room)
            tooWide = middle;
        else
            fitting = middle;
    }
    return fitting;
}
} // namespace

QList<int> columnWidths(const QList<int> &needed, int filling, int room, const QList<int> &least)
{
    const int limit = fittingColumnLimit(needed, least, room);
    QList<int> widths;
    for (qsizetype column = 0; column < needed.size(); ++column)
        widths << limitedWidth(needed[column], least.value(column), limit);
    if (filling >= 0 && filling < widths.size() && widths[filling] > 0)
        widths[filling] += std::max(0, room - totalLimitedWidth(needed, least, limit));
    return widths;
}

bool wouldTruncateShortTexts(const QList<int> &needed, int room, const QList<int> &least)
{
    return totalLimitedWidth(needed, least, longestShortText) > room;
}
} // namespace Gui
