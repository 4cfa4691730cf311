// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/snapshotdiff.h"

#include <QDateTime>

namespace Core
{
struct TimedEvent {
    quint64 number = 0;
    QDateTime at; // UTC, workstation's clock
    Event event;
};

// The latest events of one cluster, newest first.
class EventLog
{
public:
    static constexpr int capacity = 1000;

    void add(const QList<Event> &events, const QDateTime &at);
    // Takes events from the stored history, newest first.
    void restoreStored(QList<TimedEvent> older);
    const QList<TimedEvent> &events() const { return m_events; }
    qsizetype sessionEventCount() const; // the number of events that this session observed
    quint64 next() const { return m_next; } // the sequence number of the next event
    // Whether the event comes from the stored history.
    static bool isFromHistory(const TimedEvent &event) { return event.number < first; }

private:
    static constexpr quint64 first = quint64(1) << 32; // stored events have lower numbers

    QList<TimedEvent> m_events;
    quint64 m_next = first;
};
} // namespace Core
