// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStaticText>

class QFont;

namespace Gui
{
// One line of plain text. Shaping takes most of the time of measuring and painting the tables and
// the cards, which repeat few words, so the latest results are kept. Main thread.
struct ShapedText {
    QStaticText glyphs; // laid out when any copy is first drawn
    qreal width = 0;
    qreal height = 0;
};
ShapedText shapedText(const QFont &font, const QString &text);

// Draws it in the painter's font, at the top of `rect` or centred vertically. Nothing is clipped.
void drawShaped(QPainter &painter, const QRectF &rect, Qt::Alignment alignment,
                const ShapedText &text);
// Where a text of that width starts.
qreal alignedLeft(const QRectF &rect, Qt::Alignment alignment, qreal width);
} // namespace Gui
