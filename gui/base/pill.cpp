// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/pill.h"

#include "gui/base/shapedtext.h"

#include <QFontMetrics>
#include <QPainter>

namespace Gui
{
namespace
{
constexpr int pillHeight = 20;
constexpr int pillPadding = 8;
} // namespace

QSize pillSize(const Theme &theme, const QString &text)
{
    const qreal width = shapedText(theme.font(TextSize::Small, true), text).width;
    // The width may be rounded down, which would elide a text even at its own width.
    return {qRound(width) + 1 + 2 * pillPadding, theme.scaled(pillHeight)};
}

void paintPill(QPainter &painter, const Theme &theme, const QRectF &rect, const QString &text,
               Tone tone)
{
    const QFont &font = theme.font(TextSize::Small, true);
    const int room = int(rect.width()) - 2 * pillPadding;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(toneFill(theme.colors(), tone));
    painter.drawRoundedRect(rect, rect.height() / 2, rect.height() / 2);
    painter.setFont(font);
    painter.setPen(toneColor(theme.colors(), tone));
    ShapedText shown = shapedText(font, text);
    if (shown.width > room)
        shown = shapedText(font, QFontMetrics(font).elidedText(text, Qt::ElideRight, room));
    drawShaped(painter, rect, Qt::AlignCenter, shown);
    painter.restore();
}
} // namespace Gui
