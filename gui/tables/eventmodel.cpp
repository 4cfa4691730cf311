// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/eventmodel.h"

#include "gui/actions/journaltext.h"
#include "gui/base/words.h"

#include <QHash>

#include <utility>

namespace Gui
{
namespace
{
Subject subject(const Core::Event &event)
{
    switch (event.kind) {
    case Core::EventKind::Replication:
        return {SubjectKind::Resource, event.subject};
    case Core::EventKind::Service:
    case Core::EventKind::Guest:
        return {SubjectKind::Guest, event.subject};
    case Core::EventKind::Contact:
    case Core::EventKind::Power:
    case Core::EventKind::Membership:
    case Core::EventKind::Quorum:
    case Core::EventKind::Fencing:
    case Core::EventKind::Link:
    case Core::EventKind::Configuration:
        break;
    }
    return event.machine.isEmpty() ? Subject() : machineSubject(event.machine);
}

Cell eventTimeCell(const QDateTime &at, const QDate &today)
{
    const bool isToday = at.toLocalTime().date() == today;
    return {.text = isToday ? Words::clock(at) : JournalText::when(at), .order = at};
}

Row eventRow(const TimedEvent &timed, const Cell &time)
{
    const Core::Event &event = timed.event;
    return {QString::number(timed.number),
            subject(event),
            {time,
             {.text = Core::rendered(event.text), .tone = toneOf(event.severity), .sign = true},
             plainCell(event.machine.text())}};
}
} // namespace

EventModel::EventModel(QObject *parent) : RowModel(parent)
{
    // The headings change with the language.
    connect(this, &RowModel::headerDataChanged, this, [this] { m_shown.clear(); });
}

QStringList EventModel::headings() const
{
    return {tr("Time"), tr("Event"), tr("Reported by")};
}

void EventModel::setLog(const EventLog *log)
{
    if (std::exchange(m_log, log) != log)
        refill();
}

void EventModel::show(const ClusterView &, const ClusterSource &source)
{
    if (const QDate today = source.now().toLocalTime().date(); today != m_today) {
        m_today = today;
        m_shown.clear();
    }
    refill();
}

// Called for each snapshot, so it renders only the events that have no row yet.
void EventModel::refill()
{
    const QList<TimedEvent> events = m_log ? m_log->events() : QList<TimedEvent>();
    if (!events.isEmpty() && events.isSharedWith(m_shown))
        return;
    QHash<quint64, qsizetype> rowByNumber;
    for (qsizetype row = 0; row < m_shown.size(); ++row)
        rowByNumber.insert(m_shown.at(row).number, row);
    QList<Row> updated;
    Cell time; // the events of one snapshot share it
    for (const TimedEvent &timed : events) {
        const qsizetype row = rowByNumber.value(timed.number, -1);
        // Another cluster's log uses the same numbers.
        const bool rendered
            = row >= 0 && m_shown.at(row).at == timed.at && m_shown.at(row).event == timed.event;
        if (!rendered && time.order != timed.at)
            time = eventTimeCell(timed.at, m_today);
        updated << (rendered ? rows()[row] : eventRow(timed, time));
    }
    m_shown = events;
    setRows(updated);
}
} // namespace Gui
