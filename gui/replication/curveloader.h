// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clustersource.h"

#include <QObject>

namespace Gui
{
// Reads a cluster's history for the graphs, one query at a time. Results that arrive after the
// source has changed are dropped.
class CurveLoader : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    void setSource(const ClusterSource *source); // may be null
    const QList<Core::SeriesKey> &known() const { return m_known; }
    bool isLoading() const { return m_querying || m_listing; }

    // Both require a source that has a history.
    void listSeries();
    void load(const Core::HistoryQuery &query); // replaces a query that is still waiting

signals:
    void seriesListed();
    void loaded(const Core::HistoryResult &answer);
    void failed(const Core::Error &error);

private:
    const ClusterSource *m_source = nullptr;
    int m_generation = 0; // incremented when the source changes
    QList<Core::SeriesKey> m_known;
    bool m_listing = false;
    bool m_querying = false;
    std::optional<Core::HistoryQuery> m_waiting;
};
} // namespace Gui
