// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curvenotes.h"

#include <algorithm>

namespace Gui
{
namespace
{
constexpr double labelGap = 6; // px

void drawProjection(QCPPainter &painter, const CurvePlot &plot, const Projection &projection)
{
    const TimeSpan &time = projection.time;
    const double last = std::min(time.to, plot.span().to);
    const double first = std::max(time.from, plot.span().from);
    if (last <= first)
        return;
    const auto pointAt = [&](double at) {
        const double amount = projection.amount * (time.to - at) / time.length();
        return QPointF(plot.xAxis->coordToPixel(at), plot.yAxis->coordToPixel(amount));
    };
    const QColor color = plot.theme().colors().link;
    painter.setAntialiasing(true);
    painter.setPen(QPen(color, 1.5, Qt::DashLine));
    painter.drawLine(QLineF(pointAt(first), pointAt(last)));

    // The line slopes down to the right, so the label is placed above the line's position at its
    // left edge.
    painter.setFont(plot.theme().font(TextSize::Small, true));
    const QFontMetricsF metrics(painter.font());
    const QRect room = plot.axisRect()->rect();
    const double left = std::min(pointAt(last).x() + labelGap,
                                 room.right() - metrics.horizontalAdvance(projection.label));
    const double above = pointAt(std::clamp(plot.xAxis->pixelToCoord(left), first, last)).y();
    painter.drawText(QPointF(left, std::max(above - labelGap, room.top() + metrics.height())),
                     projection.label);
}
} // namespace

void drawNotes(QCPPainter &painter, const CurvePlot &plot)
{
    painter.setFont(plot.theme().font(TextSize::Small));
    painter.setPen(plot.theme().colors().muted);
    painter.drawText(QPointF(8, plot.axisRect()->top() - 14), plot.caption());
    if (const std::optional<Projection> &projection = plot.projection())
        drawProjection(painter, plot, *projection);
}
} // namespace Gui
