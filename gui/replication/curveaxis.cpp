// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curveaxis.h"

#include <QFontMetrics>

#include <algorithm>
#include <cmath>

namespace Gui
{
namespace
{
constexpr double roundingTolerance = 0.999; // keeps an exactly round value from rounding up

double decimalStep(double raw)
{
    const double power = std::pow(10, std::floor(std::log10(raw)));
    for (const int step : {1, 2, 5}) {
        if (step * power >= raw * roundingTolerance)
            return step * power;
    }
    return 10 * power;
}

double durationStep(double raw)
{
    constexpr int minute = 60;
    constexpr int hour = 60 * minute;
    constexpr int day = 24 * hour;
    for (const int step : {10, 30, minute, 2 * minute, 5 * minute, 10 * minute, 30 * minute, hour,
                           2 * hour, 6 * hour, 12 * hour}) {
        if (step >= raw * roundingTolerance)
            return step;
    }
    return day * std::max(1.0, decimalStep(raw / day));
}
} // namespace

double AmountTicker::roundStep(CurveUnit unit, double raw)
{
    const bool bytes = unit == CurveUnit::Bytes || unit == CurveUnit::BytesPerSecond;
    if (!(raw > 0) || !std::isfinite(raw))
        return 1;
    if (unit == CurveUnit::Seconds)
        return durationStep(raw);
    return bytes ? std::max(1.0, std::exp2(std::ceil(std::log2(raw * roundingTolerance))))
                 : decimalStep(raw);
}

double AmountTicker::minimumAxisRange(CurveUnit unit)
{
    if (unit == CurveUnit::Seconds)
        return 60;
    if (unit == CurveUnit::Percent)
        return 100;
    return unit == CurveUnit::Bytes || unit == CurveUnit::BytesPerSecond ? 1024 : 1;
}

double AmountTicker::getTickStep(const QCPRange &range)
{
    return roundStep(m_unit, range.size() / std::max(1, tickCount()));
}

QString AmountTicker::getTickLabel(double tick, const QLocale &, QChar, int)
{
    return formatAxisValue(m_unit, tick);
}

double TimeTicker::getTickStep(const QCPRange &range)
{
    constexpr int maxTicks = 6;
    constexpr int labelGap = 16; // px
    // Ticks are computed before the layout, when the axis still has its previous width.
    const QMargins margins = m_axis.axisRect()->minimumMargins();
    const int width = m_axis.parentPlot()->viewport().marginsRemoved(margins).width();
    const int label
        = QFontMetrics(m_axis.tickLabelFont())
              .horizontalAdvance(getTickLabel(range.upper, m_axis.parentPlot()->locale(), u'g', 0));
    const double shortest = range.size() * (label + labelGap) / std::max(1, width);
    double step = 0;
    for (int count = maxTicks; count > 0 && step < shortest; --count) {
        setTickCount(count);
        step = QCPAxisTickerDateTime::getTickStep(range);
    }
    return step;
}
} // namespace Gui
