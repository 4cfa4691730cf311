// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/shapedtext.h"

#include <QCache>
#include <QCoreApplication>
#include <QFontMetricsF>
#include <QPainter>

#include <utility>

namespace Gui
{
ShapedText shapedText(const QFont &font, const QString &text)
{
    constexpr qsizetype textsKept = 1000;
    static QCache<std::pair<QFont, QString>, ShapedText> kept(textsKept);
    if (const ShapedText *known = kept.object({font, text}))
        return *known;
    if (kept.isEmpty()) // the fonts must not outlive the application
        qAddPostRoutine([] { kept.clear(); });
    const QString line = QString(text).replace(u'\n', u' ');
    const QFontMetricsF metrics(font);
    ShapedText shaped{QStaticText(line), metrics.horizontalAdvance(line),
                      metrics.ascent() + metrics.descent()};
    shaped.glyphs.setTextFormat(Qt::PlainText);
    kept.insert({font, text}, new ShapedText(shaped));
    return shaped;
}

qreal alignedLeft(const QRectF &rect, Qt::Alignment alignment, qreal width)
{
    if (alignment & Qt::AlignRight)
        return rect.right() - width;
    if (alignment & Qt::AlignHCenter)
        return rect.left() + (rect.width() - width) / 2;
    return rect.left();
}

void drawShaped(QPainter &painter, const QRectF &rect, Qt::Alignment alignment,
                const ShapedText &text)
{
    const qreal top
        = alignment & Qt::AlignTop ? rect.top() : rect.top() + (rect.height() - text.height) / 2;
    painter.drawStaticText(QPointF(alignedLeft(rect, alignment, text.width), top), text.glyphs);
}
} // namespace Gui
