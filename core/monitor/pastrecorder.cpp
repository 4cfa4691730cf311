// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/pastrecorder.h"

#include "core/base/whendone.h"
#include "core/monitor/pastnotes.h"

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
// The first moment since `opened` that the file does not cover. Times after `now` are ignored: they
// were stored before the clock was set back.
QDateTime firstUnrecordedTime(const Past &stored, const QDateTime &opened, const QDateTime &now)
{
    const qint64 start = opened.toMSecsSinceEpoch();
    const qint64 end = now.toMSecsSinceEpoch();
    qint64 first = start;
    for (const PastNote &note : stored.notes) {
        if (note.at > start && note.at <= end)
            first = std::max(first, note.at + 1);
    }
    for (const Watched &watched : stored.watched) {
        if (watched.to * 1000 <= end)
            first = std::max(first, watched.to * 1000);
    }
    return QDateTime::fromMSecsSinceEpoch(first, Qt::UTC);
}
} // namespace

PastRecorder::PastRecorder(History &history, ClusterPast &past, QDateTime opened,
                           std::function<QDateTime()> now, Encoding encoding)
    : m_history(history), m_past(past), m_opened(std::move(opened)), m_now(std::move(now)),
      m_encoding(encoding)
{
    m_encoder.setMaxThreadCount(1);
}

void PastRecorder::writeChanges()
{
    Changes changes{.lanes = m_past.lanes.takeChanges()};
    if (m_state == State::NotLoaded)
        load();
    if (m_state != State::Recording)
        return; // resume() catches up
    const quint64 firstNew = std::exchange(m_nextEvent, m_past.log.next());
    const QList<TimedEvent> &events = m_past.log.events();
    for (auto event = events.crbegin(); event != events.crend(); ++event) {
        if (event->number >= firstNew)
            changes.events << *event;
    }
    write(std::move(changes));
}

// After a failed read, the next snapshot tries again.
void PastRecorder::load()
{
    m_state = State::Loading;
    const qint64 from = m_opened.toSecsSinceEpoch() - ClusterPast::restored.count();
    whenDone(m_history.past(from), this, [this](const Expected<Past> &stored) {
        m_state = State::NotLoaded;
        if (stored)
            resume(*stored);
    });
}

void PastRecorder::resume(const Past &stored)
{
    const Changes missing = changesSince(firstUnrecordedTime(stored, m_opened, m_now()));
    m_nextEvent = m_past.log.next();
    m_state = State::Recording;
    emit loaded(stored); // before write(): the stored homes of the guests take precedence
    write(missing);
}

PastRecorder::Changes PastRecorder::changesSince(const QDateTime &from) const
{
    Changes changes{.opened = from};
    for (const Lane &lane : m_past.lanes.lanes()) {
        for (qsizetype i = 0; i < lane.spans.size(); ++i) {
            const bool endedBefore = i + 1 < lane.spans.size() && lane.spans[i + 1].from < from;
            if (endedBefore)
                continue;
            const Span span{std::max(lane.spans[i].from, from), lane.spans[i].tone};
            changes.lanes << LaneChange{lane.subject, lane.title, span};
        }
    }
    const QList<TimedEvent> &events = m_past.log.events();
    for (auto event = events.crbegin(); event != events.crend(); ++event) {
        if (event->at >= from && !EventLog::isFromHistory(*event))
            changes.events << *event;
    }
    return changes;
}

QList<PastNote> PastRecorder::notesOf(const Changes &changes)
{
    QList<PastNote> notes;
    if (changes.opened.isValid())
        notes << PastNotes::opened(changes.opened);
    for (const LaneChange &change : changes.lanes)
        notes << PastNotes::of(change);
    for (const TimedEvent &event : changes.events)
        notes << PastNotes::of(event);
    for (auto home = changes.homes.cbegin(); home != changes.homes.cend(); ++home)
        notes << PastNotes::of(home.key(), *home);
    std::ranges::stable_sort(notes, {}, &PastNote::at);
    return notes;
}

void PastRecorder::write(Changes changes)
{
    changes.homes = m_past.homes.takeChanges();
    if (!changes.opened.isValid() && changes.lanes.isEmpty() && changes.events.isEmpty()
        && changes.homes.isEmpty())
        return;
    const auto keep
        = [&history = m_history, changes = std::move(changes)] { history.keep(notesOf(changes)); };
    if (m_encoding == Encoding::InBackground)
        m_encoder.start(keep);
    else
        keep();
}
} // namespace Core
