// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curvegaps.h"

#include <algorithm>

namespace Gui
{
namespace
{
// In seconds. After a longer pause, the cluster was closed or the series had ended.
constexpr qint64 latestSample = 20;
} // namespace

bool isCurveInterrupted(const Core::NodeName &node, qint64 before, qint64 after, qint64 step,
                        const QList<TimedEvent> &events)
{
    const qint64 missing = after - before - step;
    if (missing <= 0 || missing > latestSample)
        return missing > 0;
    for (const TimedEvent &timed : events) {
        const qint64 at = timed.at.toSecsSinceEpoch();
        if (at < before)
            break;
        if (at <= after && timed.event.kind == Core::EventKind::Contact
            && timed.event.machine == node)
            return true;
    }
    return false;
}

std::optional<double> durationWithData(const QList<Core::HistoryCurve> &curves, double now,
                                       double usual)
{
    std::optional<double> oldest;
    std::optional<double> newest;
    for (const Core::HistoryCurve &curve : curves) {
        if (curve.points.isEmpty())
            continue;
        const double firstAge = now - double(curve.points.first().at);
        const double lastAge = now - double(curve.points.last().at);
        oldest = std::max(oldest.value_or(firstAge), firstAge);
        newest = std::min(newest.value_or(lastAge), lastAge);
    }
    if (!oldest || !newest)
        return std::nullopt;
    return std::max(std::min(*oldest, usual), *newest);
}
} // namespace Gui
