// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/firstof.h"
#include "core/store/history.h"
#include "tests/gui/samplecluster.h"

#include <QTemporaryDir>

// The sample cluster with half an hour of resync in its history, and five minutes to go.
class ResyncSource : public SampleCluster::Source
{
public:
    explicit ResyncSource(const Core::ClusterSnapshot &snapshot)
        : Source(snapshot), m_history(m_folder.filePath(QStringLiteral("history.db")))
    {
        constexpr double mebibyte = 1024 * 1024;
        m_history.open().waitForFinished();
        QFuture<Core::Expected<void>> added;
        for (int ago = 1800; ago >= 0; --ago) {
            QList<Core::SeriesValue> values;
            for (const int id : {1, 2}) {
                values << Core::SeriesValue{
                    {SampleCluster::node(id), SampleCluster::r1.text(), Core::Quantity::OutOfSync},
                    (12704 + 36.0 * ago) * mebibyte};
                values << Core::SeriesValue{
                    {SampleCluster::node(id), SampleCluster::r1.text(), Core::Quantity::ResyncRate},
                    (34 + ago / 60 % 5) * mebibyte};
            }
            added = m_history.add(SampleCluster::now().toSecsSinceEpoch() - ago, values);
        }
        added.waitForFinished();
    }
    Core::History *history() const override { return &m_history; }
    std::optional<Core::RunForecast> forecast(const Core::ResourceName &name) const override
    {
        const QList<Core::ReplicationView> resources = Core::replicationOf(*snapshot());
        const auto *resource = Core::firstWith(resources, &Core::ReplicationView::name, name);
        if (!resource || !resource->target)
            return std::nullopt;
        return Core::RunForecast{.forecast
                                 = {.state = state, .remaining = std::chrono::minutes(5)}};
    }
    QDateTime now() const override { return Source::now().addMSecs(drifts ? ++m_drift : 0); }
    Core::ForecastState state = Core::ForecastState::Running;
    bool drifts = false; // advance between any two readings, like a real clock

private:
    mutable int m_drift = 0;
    QTemporaryDir m_folder;
    mutable Core::History m_history;
};
