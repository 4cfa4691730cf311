// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/splitbrain.h"
#include "gui/base/clustersource.h"

#include <QMap>

namespace Gui
{
// Looks up in the cluster's history when each side of a split brain last wrote to its disk.
// queryLastWrites() repeats the query at most every few seconds and never blocks. Main thread.
class LastWrites : public QObject
{
    Q_OBJECT
public:
    explicit LastWrites(const ClusterSource &source, QObject *parent = nullptr);
    void queryLastWrites(const QList<Core::SplitBrain> &splits);
    void
    applyToSplits(QList<Core::SplitBrain> &splits) const; // copies the known times into the sides

signals:
    void lastWritesChanged(); // a known time has changed

private:
    void onQueryFinished(Core::SplitBrain split, const Core::Expected<Core::HistoryResult> &answer);

    using Key = std::pair<Core::ResourceName, Core::NodeName>;
    const ClusterSource &m_source;
    QMap<Key, QDateTime> m_known;
    QDateTime m_lastQueryTime;
    int m_pendingQueries = 0;
    bool m_news = false;
};
} // namespace Gui
