// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curveloader.h"

#include "core/base/whendone.h"

#include <utility>

namespace Gui
{
void CurveLoader::setSource(const ClusterSource *source)
{
    m_source = source;
    ++m_generation;
    m_known.clear();
    m_waiting.reset();
    m_listing = m_querying = false;
}

void CurveLoader::listSeries()
{
    if (m_listing)
        return;
    m_listing = true;
    whenDone(
        m_source->history()->series(), this,
        [this, generation = m_generation](const Core::Expected<QList<Core::SeriesKey>> &series) {
            if (generation != m_generation)
                return;
            m_listing = false;
            if (series) {
                m_known = *series;
                emit seriesListed();
            } else {
                emit failed(series.error());
            }
        });
}

void CurveLoader::load(const Core::HistoryQuery &query)
{
    if (m_querying) {
        m_waiting = query;
        return;
    }
    m_querying = true;
    whenDone(m_source->history()->query(query), this,
             [this, generation = m_generation](const Core::Expected<Core::HistoryResult> &answer) {
                 if (generation != m_generation)
                     return;
                 m_querying = false;
                 const auto next = std::exchange(m_waiting, std::nullopt);
                 if (next && m_source->history())
                     load(*next);
                 if (answer)
                     emit loaded(*answer);
                 else
                     emit failed(answer.error());
             });
}
} // namespace Gui
