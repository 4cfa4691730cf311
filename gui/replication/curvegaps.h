// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/historyseries.h"
#include "gui/base/eventlog.h"

#include <optional>

namespace Gui
{
// Whether a curve of `node` is interrupted between two neighbouring points. A sample that is only
// late interrupts nothing. Times are in seconds since the epoch, and `events` has the newest first.
bool isCurveInterrupted(const Core::NodeName &node, qint64 before, qint64 after, qint64 step,
                        const QList<TimedEvent> &events);

// The duration in seconds, up to `now`, that shows the period with data: at most `usual`, unless
// the newest point is older. Unset if the curves have no points.
std::optional<double> durationWithData(const QList<Core::HistoryCurve> &curves, double now,
                                       double usual);
} // namespace Gui
