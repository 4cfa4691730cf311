// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curvegaps.h"
#include "gui/replication/curvepanel.h"
#include "gui/replication/curveplot.h"
#include "gui/replication/curvetoolbar.h"

#include <algorithm>

namespace Gui
{
void CurvePanel::setRange(int range)
{
    m_range = range;
    const double to = m_plot->span().to;
    m_plot->setSpan({to - double(CurveToolbar::ranges[size_t(range)].count()), to});
}

void CurvePanel::showRange(int range)
{
    setRange(range);
    m_chosenByUser = m_isRangeChosen = true;
    setFollowing(true);
}

// Without any point, the next longer range is tried.
bool CurvePanel::fitRangeToData(const Core::HistoryResult &answer)
{
    if (m_isRangeChosen || !m_following || m_range == CurveToolbar::resyncRange)
        return false;
    const std::optional<double> duration
        = durationWithData(answer.curves, double(m_source->now().toSecsSinceEpoch()),
                           double(CurveToolbar::ranges[defaultRange].count()));
    const int range = duration ? CurveToolbar::rangeCovering(*duration)
                               : std::min(m_range + 1, int(CurveToolbar::ranges.size()) - 1);
    if (range == m_range)
        return false;
    setRange(range);
    updateControls();
    scrollToNow();
    return true;
}
} // namespace Gui
