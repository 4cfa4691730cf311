// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/tabular.h"

#include <QCache>
#include <QCoreApplication>
#include <QFontMetricsF>
#include <QStaticText>

#include <numeric>
#include <utility>

namespace Gui
{
namespace
{
// A run of text without digits, or one digit in a fixed-width cell.
struct Run {
    QString text;
    qreal naturalWidth;
    qreal cell; // allotted width
};

// Measures each run once, because measuring reshapes the text. A single digit needs no shaping.
QList<Run> measureTextRuns(const QFontMetricsF &metrics, const QString &text)
{
    const qreal figure = metrics.horizontalAdvance(u'0');
    QList<Run> runs;
    qsizetype from = 0;
    while (from < text.size()) {
        qsizetype to = from + 1;
        const bool digit = text[from].isDigit();
        while (!digit && to < text.size() && !text[to].isDigit())
            ++to;
        const QString run = text.mid(from, to - from);
        const qreal naturalWidth
            = digit ? metrics.horizontalAdvance(run[0]) : metrics.horizontalAdvance(run);
        runs << Run{run, naturalWidth, digit ? figure : naturalWidth};
        from = to;
    }
    return runs;
}

qreal widthOf(const QList<Run> &runs)
{
    return std::accumulate(runs.cbegin(), runs.cend(), qreal(0),
                           [](qreal sum, const Run &run) { return sum + run.cell; });
}

qreal left(const QRectF &rect, Qt::Alignment flags, qreal width)
{
    if (flags & Qt::AlignRight)
        return rect.right() - width;
    if (flags & Qt::AlignHCenter)
        return rect.left() + (rect.width() - width) / 2;
    return rect.left();
}

// Uses binary search: a table may have a long sentence in each row, and measuring is slow.
QString elideTabularText(const QFontMetricsF &metrics, const QString &text, qreal room)
{
    const QChar ellipsis(0x2026);
    qsizetype fitting = 0;
    qsizetype tooLong = text.size();
    while (tooLong - fitting > 1) {
        const qsizetype middle = (fitting + tooLong) / 2;
        if (tabularWidth(metrics, text.left(middle) + ellipsis) > room)
            tooLong = middle;
        else
            fitting = middle;
    }
    return text.left(fitting) + ellipsis;
}

// Shaping takes most of the time of painting a table, whose cells repeat few words and digits.
QStaticText shapedRun(const QFont &font, const QString &run)
{
    constexpr qsizetype runsKept = 500;
    static QCache<std::pair<QFont, QString>, QStaticText> shaped(runsKept);
    if (const QStaticText *known = shaped.object({font, run}))
        return *known;
    if (shaped.isEmpty()) // the fonts must not outlive the application
        qAddPostRoutine([] { shaped.clear(); });
    QStaticText text(QString(run).replace(u'\n', u' '));
    text.setTextFormat(Qt::PlainText);
    text.prepare({}, font);
    shaped.insert({font, run}, new QStaticText(text));
    return text;
}
} // namespace

qreal tabularWidth(const QFontMetricsF &metrics, const QString &text)
{
    return widthOf(measureTextRuns(metrics, text));
}

void drawTabular(QPainter &painter, const QRectF &rect, Qt::Alignment flags, const QString &text)
{
    const QFontMetricsF metrics(painter.font());
    QList<Run> runs = measureTextRuns(metrics, text);
    if (widthOf(runs) > rect.width() + 0.5)
        runs = measureTextRuns(metrics, elideTabularText(metrics, text, rect.width()));
    qreal x = left(rect, flags, widthOf(runs));
    const qreal top = flags & Qt::AlignTop
        ? rect.top()
        : rect.top() + (rect.height() - metrics.ascent() - metrics.descent()) / 2;
    for (const Run &run : std::as_const(runs)) {
        painter.drawStaticText(QPointF(x + (run.cell - run.naturalWidth) / 2, top),
                               shapedRun(painter.font(), run.text));
        x += run.cell;
    }
}
} // namespace Gui
