// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/tabular.h"

#include "gui/base/shapedtext.h"

#include <numeric>

namespace Gui
{
namespace
{
// A run of text without digits, or one digit in a fixed-width cell.
struct Run {
    ShapedText text;
    qreal cell; // allotted width
};

QList<Run> runsOf(const QFont &font, const QString &text)
{
    const qreal figure = shapedText(font, QStringLiteral("0")).width;
    QList<Run> runs;
    qsizetype from = 0;
    while (from < text.size()) {
        qsizetype to = from + 1;
        const bool digit = text[from].isDigit();
        while (!digit && to < text.size() && !text[to].isDigit())
            ++to;
        const ShapedText run = shapedText(font, text.mid(from, to - from));
        runs << Run{run, digit ? figure : run.width};
        from = to;
    }
    return runs;
}

qreal widthOf(const QList<Run> &runs)
{
    return std::accumulate(runs.cbegin(), runs.cend(), qreal(0),
                           [](qreal sum, const Run &run) { return sum + run.cell; });
}

// Uses binary search: a table may have a long sentence in each row, and measuring is slow.
QString elideTabularText(const QFont &font, const QString &text, qreal room)
{
    const QChar ellipsis(0x2026);
    qsizetype fitting = 0;
    qsizetype tooLong = text.size();
    while (tooLong - fitting > 1) {
        const qsizetype middle = (fitting + tooLong) / 2;
        if (tabularWidth(font, text.left(middle) + ellipsis) > room)
            tooLong = middle;
        else
            fitting = middle;
    }
    return text.left(fitting) + ellipsis;
}
} // namespace

qreal tabularWidth(const QFont &font, const QString &text)
{
    return widthOf(runsOf(font, text));
}

void drawTabular(QPainter &painter, const QRectF &rect, Qt::Alignment flags, const QString &text)
{
    const QFont font = painter.font();
    QList<Run> runs = runsOf(font, text);
    if (widthOf(runs) > rect.width() + 0.5)
        runs = runsOf(font, elideTabularText(font, text, rect.width()));
    qreal x = alignedLeft(rect, flags, widthOf(runs));
    for (const Run &run : std::as_const(runs)) {
        drawShaped(painter, {x, rect.top(), run.cell, rect.height()},
                   (flags & Qt::AlignVertical_Mask) | Qt::AlignHCenter, run.text);
        x += run.cell;
    }
}
} // namespace Gui
