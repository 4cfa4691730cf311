// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/resyncgraph.h"

#include <algorithm>

namespace Gui
{
namespace
{
constexpr double shortestPast = 30; // seconds
constexpr double resyncMargin = 0.04; // fraction of the span, on each side
// The projection is cut off at this multiple of the elapsed time, so that the measured data stays
// readable.
constexpr double longestFuture = 7;
} // namespace

double axisTime(const QDateTime &time)
{
    return double(time.toMSecsSinceEpoch()) / 1000;
}

TimeSpan spanOf(const Resync &resync, const QDateTime &now)
{
    const double present = axisTime(now);
    const double past = std::max(present - axisTime(resync.start), shortestPast);
    const double remaining = resync.end.isValid() ? axisTime(resync.end) - present : 0;
    const double future = std::clamp(remaining, 0.0, longestFuture * past);
    const double extra = (past + future) * resyncMargin;
    return {present - past - extra, present + future + extra};
}

std::optional<Projection> projectionOf(const Resync &resync, const QDateTime &now)
{
    if (!resync.end.isValid())
        return std::nullopt;
    return Projection{.time = {axisTime(now), axisTime(resync.end)},
                      .amount = double(resync.left.value),
                      .label = resyncEndText(resync, now)};
}

QList<Core::SeriesKey> seriesOf(const Resync &resync, const QList<Core::SeriesKey> &known)
{
    QList<Core::SeriesKey> series;
    for (const Core::SeriesKey &key : known) {
        if (key.subject == resync.resource.text()
            && (key.quantity == Core::Quantity::OutOfSync
                || key.quantity == Core::Quantity::ResyncRate))
            series << key;
    }
    return series;
}

// The source is preferred: it also counts what was written before the resync began.
QList<PlottedCurve> resyncCurves(const Resync &resync, CurveGroup group,
                                 const Core::HistoryResult &answer, const Theme &theme)
{
    const Core::HistoryCurve *best = nullptr;
    for (const Core::HistoryCurve &curve : answer.curves) {
        if (curve.key.quantity != quantitiesOf(group).first() || curve.points.isEmpty())
            continue;
        if (!best || curve.key.node == resync.source)
            best = &curve;
    }
    if (!best)
        return {};
    return {{.curve = *best,
             .curveStyle = {best->key.node.text(), theme.colors().link},
             .filled = true}};
}
} // namespace Gui
