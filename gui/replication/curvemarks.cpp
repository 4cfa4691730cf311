// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curvemarks.h"

#include "gui/base/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct MarkText {
    Q_DECLARE_TR_FUNCTIONS(Gui::Curves)
};
constexpr double markSize = 12;
constexpr double clusterWidth = 44; // px; fits an icon and "99+"
constexpr qsizetype maxMarkLines = 6;
constexpr qsizetype maxTooltipLines = 8;
constexpr qsizetype highestCount = 99;
} // namespace

QList<MarkCluster> markClusters(const CurvePlot &plot)
{
    const QRect room = plot.axisRect()->rect();
    std::vector<std::pair<double, const TimedEvent *>> visible;
    for (auto timedEvent = plot.events().crbegin(); timedEvent != plot.events().crend();
         ++timedEvent) {
        const double x
            = plot.xAxis->coordToPixel(double(timedEvent->at.toMSecsSinceEpoch()) / 1000);
        if (x >= room.left() && x <= room.right() + 1)
            visible.emplace_back(x, &*timedEvent);
    }
    std::stable_sort(visible.begin(), visible.end(),
                     [](const auto &a, const auto &b) { return a.first < b.first; });
    QList<MarkCluster> clusters;
    for (const auto &[x, event] : visible) {
        if (clusters.isEmpty() || x - clusters.last().x >= clusterWidth)
            clusters << MarkCluster{.x = x};
        clusters.last().tone = worse(clusters.last().tone, toneOf(event->event.severity));
        clusters.last().events << event;
    }
    return clusters;
}

QString markerToolTipAt(const QPointF &position, const CurvePlot &plot)
{
    for (const MarkCluster &cluster : markClusters(plot)) {
        const double left = cluster.x - markSize / 2;
        if (position.x() < left || position.x() >= left + clusterWidth)
            continue;
        QStringList lines;
        for (const TimedEvent *timedEvent : cluster.events.mid(0, maxTooltipLines)) {
            const QString time = plot.span().length() > 86'400 ? Words::moment(timedEvent->at)
                                                               : Words::clock(timedEvent->at);
            lines << Words::joined(
                {time, timedEvent->event.machine.text(), Core::rendered(timedEvent->event.text)});
        }
        if (const qsizetype more = cluster.events.size() - lines.size(); more > 0)
            lines << MarkText::tr("and %n more event(s)", nullptr, int(more));
        return lines.join(u'\n');
    }
    return {};
}

void drawMarks(QCPPainter &painter, const CurvePlot &plot)
{
    const QRect room = plot.axisRect()->rect();
    const Tokens &colors = plot.theme().colors();
    const QList<MarkCluster> clusters = markClusters(plot);
    painter.setFont(plot.theme().font(TextSize::Small));
    for (const MarkCluster &cluster : clusters) {
        if (clusters.size() <= maxMarkLines) {
            QPen pen = tonePen(colors, cluster.tone, 1);
            QColor faint = pen.color();
            faint.setAlphaF(0.35F);
            pen.setColor(faint);
            painter.setPen(pen);
            painter.drawLine(QLineF(cluster.x, room.top() + markSize, cluster.x, room.bottom()));
        }
        const QRectF sign(cluster.x - markSize / 2, room.top(), markSize, markSize);
        paintToneIcon(painter, colors, cluster.tone, sign);
        const qsizetype count = cluster.events.size();
        if (count == 1)
            continue;
        painter.setPen(colors.muted);
        painter.drawText(sign.translated(markSize + 2, 0), Qt::AlignVCenter | Qt::TextDontClip,
                         count > highestCount ? QStringLiteral("%1+").arg(highestCount)
                                              : QString::number(count));
    }
}
} // namespace Gui
