// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/recording.h"
#include "core/monitor/clusterpast.h"

#include <atomic>

namespace Core
{
class ClusterMonitor;

// The events, states and incidents of a whole recording, so that a replay has its history after a
// seek. Each query returns the state that a console showed at that time (UTC).
class RecordedPast
{
public:
    // Plays the recording through a separate monitor. Any thread; slow. Returns early, with a
    // partial result, if `stop` becomes true.
    static RecordedPast of(const Recording &recording, const std::atomic_bool &stop);

    const QList<TimedEvent> &events() const { return m_events; } // all events, oldest first
    ClusterPast clusterHistoryAt(const QDateTime &time) const;
    QList<IncidentRecord> incidentsAt(const QDateTime &time) const; // the latest start first

private:
    // One version of an incident. Unlike events and states, incidents change over time.
    struct Version {
        QDateTime since;
        QList<IncidentRecord> incidents;
        GuestHomes homes;
    };
    void takeChanges(const ClusterMonitor &monitor, const QDateTime &now);
    Version versionAt(const QDateTime &time) const;

    QList<TimedEvent> m_events;
    QList<Lane> m_lanes;
    QList<Version> m_versions; // oldest first
};
} // namespace Core
