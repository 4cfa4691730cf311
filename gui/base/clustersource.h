// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/forecasts.h"
#include "core/collect/snapshotstore.h"
#include "core/model/health/problemrows.h"
#include "core/store/history.h"

#include <QObject>

#include <any>

namespace Core
{
class ClusterMonitor;
class MachineTools;
struct ConfReader;
struct IncidentRecord;
} // namespace Core

namespace Gui
{
class ReplayControl;

// The data that the window shows for one cluster: the snapshot and its live values (ages, round
// trips, last outputs). Main thread. Calls are cheap and never contact a machine.
class ClusterSource : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;
    // The latest one, to plan from; never null. Pages show the monitor's view, which may be older.
    virtual Core::SnapshotPtr snapshot() const = 0;
    virtual Core::ClusterMonitor &monitor() = 0; // provides the view, events and incidents
    virtual std::any prepared() const { return {}; } // see ClusterMonitor::prepared()
    virtual const QList<Core::IncidentRecord> &incidents() const = 0; // the latest first
    // Returns an empty result if the probe has not run yet.
    virtual Core::ProbeResult evidence(const Core::EvidenceRef &ref) const = 0;
    virtual std::optional<std::chrono::milliseconds> age(const Core::EvidenceRef &ref) const = 0;
    virtual Core::PathState path(const Core::NodeName &machine) const = 0;
    virtual QDateTime now() const = 0; // UTC
    // The forecast for a running resync or verify, by its name in ReplicationView.
    virtual std::optional<Core::RunForecast> forecast(const Core::ResourceName &) const
    {
        return std::nullopt;
    }
    virtual bool awaitsFirstPoll() const { return false; } // some probes have never returned
    Core::Readings readings() const
    {
        return awaitsFirstPoll() ? Core::Readings::Awaited : Core::Readings::Complete;
    }
    virtual Core::History *history() const { return nullptr; } // null if no history is recorded
    // The controls of a recording, in which no action reaches a machine; null for a live cluster.
    virtual ReplayControl *replay() const { return nullptr; }
    // Reads cluster.conf with its passwords; null if that is not possible, as in a recording.
    virtual const Core::ConfReader *confReader() const { return nullptr; }
    // Access to the machines' logs and other tools; null if unavailable, as in a recording.
    virtual Core::MachineTools *machineTools() const { return nullptr; }

signals:
    void changed(const Core::SnapshotPtr &snapshot, const QList<Core::Event> &events);
};
} // namespace Gui
