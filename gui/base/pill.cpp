// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/pill.h"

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
    const QFontMetrics metrics(theme.font(TextSize::Small, true));
    // Advances are rounded down, which would elide a text even at its own width.
    return {metrics.horizontalAdvance(text) + 1 + 2 * pillPadding, theme.scaled(pillHeight)};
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
    painter.drawText(rect, Qt::AlignCenter,
                     QFontMetrics(font).elidedText(text, Qt::ElideRight, room));
    painter.restore();
}
} // namespace Gui
