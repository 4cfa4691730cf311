// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/eventlog.h"

#include <algorithm>

namespace Core
{
void EventLog::add(const QList<Event> &events, const QDateTime &at)
{
    for (const Event &event : events)
        m_events.prepend({m_next++, at, event});
    if (m_events.size() > capacity)
        m_events.resize(capacity);
}

void EventLog::restoreStored(QList<TimedEvent> older)
{
    quint64 number = first;
    for (TimedEvent &event : older)
        event.number = --number;
    m_events << older;
    if (m_events.size() > capacity)
        m_events.resize(capacity);
}

qsizetype EventLog::sessionEventCount() const
{
    return std::count_if(m_events.cbegin(), m_events.cend(),
                         [](const TimedEvent &event) { return event.number >= first; });
}
} // namespace Core
