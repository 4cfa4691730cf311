// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/health/clusterview.h"
#include "core/model/health/tone.h"
#include "core/monitor/subject.h"

#include <utility>

namespace Core
{
// A state that lasts from `from` until the next span, or until now.
struct Span {
    QDateTime from; // UTC
    Tone tone = Tone::Unknown;
    friend bool operator==(const Span &, const Span &) = default;
};
struct Lane {
    Subject subject;
    QString title;
    QList<Span> spans; // oldest first
};
struct LaneChange { // a new span of a lane
    Subject subject;
    QString title;
    Span span;
};

// The states of nodes, DRBD resources and guests over time, one lane each. A stopped guest that is
// not under HA gets a lane once it has run.
class StateHistory
{
public:
    static constexpr int spansKept = 2000; // per lane; the oldest are dropped

    void record(const ClusterView &view, const QDateTime &at);
    // Prepends lanes from the stored history.
    void restoreStored(const QList<Lane> &older);
    // Marks the unknown spans of guests as down where they fall within an outage.
    void markOutages(const QList<IncidentOutage> &outages);
    void clear();
    const QList<Lane> &lanes() const { return m_lanes; }
    // The changes since the last call.
    QList<LaneChange> takeChanges() { return std::exchange(m_changes, {}); }
    quint64 revision() const { return m_revision; } // increases with every change

private:
    void forgetRenamed(const ClusterView &view);
    void markUnreported(const ClusterView &view, const QDateTime &at);
    QList<Lane>::iterator find(const Subject &subject, const QString &title);
    Lane &laneOf(const Subject &subject, const QString &title); // created if missing
    void note(const Subject &subject, const QString &title, Tone tone, const QDateTime &at);

    QList<Lane> m_lanes;
    QList<LaneChange> m_changes;
    quint64 m_revision = 0;
};
} // namespace Core
