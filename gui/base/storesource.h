// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/confreader.h"
#include "core/incidents/incidentstore.h"
#include "core/monitor/clustermonitor.h"
#include "gui/base/clustersource.h"

namespace Gui
{
// A live cluster: a snapshot store, and the clock used to compute ages.
class StoreSource : public ClusterSource
{
    Q_OBJECT
public:
    // All arguments must outlive the source.
    StoreSource(const Core::SnapshotStore &store, Core::ClusterMonitor &monitor,
                const Core::Clock &clock)
        : m_store(store), m_monitor(monitor), m_clock(clock)
    {
        connect(&store, &Core::SnapshotStore::published, this, &ClusterSource::changed);
    }
    Core::SnapshotPtr snapshot() const override { return m_store.current(); }
    Core::ClusterMonitor &monitor() override { return m_monitor; }
    std::any prepared() const override { return m_monitor.prepared(); }
    const QList<Core::IncidentRecord> &incidents() const override
    {
        return m_monitor.incidents().records();
    }
    Core::ProbeResult evidence(const Core::EvidenceRef &ref) const override
    {
        return m_store.evidence(ref.machine, ref.probe);
    }
    std::optional<std::chrono::milliseconds> age(const Core::EvidenceRef &ref) const override
    {
        return m_store.age(ref);
    }
    Core::PathState path(const Core::NodeName &machine) const override
    {
        return m_store.path(machine);
    }
    QDateTime now() const override { return m_clock.now(); }
    std::optional<Core::RunForecast> forecast(const Core::ResourceName &resource) const override
    {
        return m_forecasts ? m_forecasts->of(resource) : std::nullopt;
    }
    bool awaitsFirstPoll() const override
    {
        if (m_firstPollDone && m_monitor.view().snapshot == snapshot() && m_firstPollDone())
            m_firstPollDone = nullptr; // a later reconnection is not a first poll
        return bool(m_firstPollDone);
    }
    Core::History *history() const override { return m_history; }
    ReplayControl *replay() const override { return m_replay; }
    const Core::ConfReader *confReader() const override { return m_conf.read ? &m_conf : nullptr; }
    Core::MachineTools *machineTools() const override { return m_machineTools; }

    // The arguments of these setters may be null, and must outlive the source.
    void setForecasts(const Core::Forecasts *forecasts) { m_forecasts = forecasts; }
    void setHistory(Core::History *history) { m_history = history; }
    void setReplay(ReplayControl *replay) { m_replay = replay; }
    void setMachineTools(Core::MachineTools *machineTools) { m_machineTools = machineTools; }
    void setConfReader(Core::ConfReader reader) { m_conf = std::move(reader); }
    void setFirstPollDone(std::function<bool()> test) { m_firstPollDone = std::move(test); }

private:
    const Core::SnapshotStore &m_store;
    Core::ClusterMonitor &m_monitor;
    const Core::Clock &m_clock;
    const Core::Forecasts *m_forecasts = nullptr;
    Core::History *m_history = nullptr;
    ReplayControl *m_replay = nullptr;
    Core::MachineTools *m_machineTools = nullptr;
    Core::ConfReader m_conf;
    mutable std::function<bool()> m_firstPollDone;
};
} // namespace Gui
