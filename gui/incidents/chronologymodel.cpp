// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/incidents/chronologymodel.h"

#include "core/incidents/incidentmerge.h"
#include "core/model/facts/firstof.h"
#include "core/report/keyfigures.h"
#include "core/report/milestones.h"
#include "gui/base/words.h"

#include <algorithm>

namespace Gui
{
using Core::Message;
using Core::TimelineEntry;

namespace
{
TimelineEntry entryOfNote(const Core::IncidentNote &note, const Message &text)
{
    return {.at = note.at, .actor = Core::Actor::Person, .text = text, .source = note.author};
}

QList<TimelineEntry> entriesWithNotes(QList<TimelineEntry> entries,
                                      const Core::IncidentRecord &incident)
{
    for (const Core::IncidentNote &note : incident.notes)
        entries << entryOfNote(note, Message::tr("Note: %1", {note.text}));
    if (incident.acknowledgement) {
        entries << entryOfNote(*incident.acknowledgement, Message::tr("Incident acknowledged"));
        entries.last().quote = incident.acknowledgement->text;
    }
    std::ranges::stable_sort(entries, {}, &TimelineEntry::at);
    return entries;
}

// For a quoted log line, the event's sentence would only repeat the source, so the line is shown.
QString eventCellText(const TimelineEntry &entry, const Core::IncidentRecord &incident)
{
    if (Core::isLogExcerpt(entry) && !entry.quote.isEmpty())
        return entry.quote;
    return Core::rendered(Core::eventTextOf(entry, incident));
}
} // namespace

QStringList ChronologyModel::headings() const
{
    return {tr("Time"), tr("Event"), tr("Source")};
}

void ChronologyModel::setIncident(const Core::IncidentRecord &incident)
{
    const bool isFolded = incident.timeline.size() > Core::maxMilestones;
    const QList<Core::Milestone> milestones
        = isFolded ? Core::milestonesOf(incident) : QList<Core::Milestone>();
    QList<TimelineEntry> shown = isFolded ? QList<TimelineEntry>() : Core::chronologyOf(incident);
    for (const Core::Milestone &milestone : milestones) {
        shown << milestone.entry;
        if (m_unfolded.contains(milestone.entry))
            shown << milestone.details;
    }
    const QList<TimelineEntry> entries = entriesWithNotes(shown, incident);
    const QDate firstDay = incident.from.toLocalTime().date();
    QList<Row> rows;
    for (const TimelineEntry &entry : entries) {
        const QDateTime local = entry.at.toLocalTime();
        Cell time{.text = local.date() == firstDay
                      ? Words::clock(entry.at)
                      : QLocale().toString(local, tr("d MMM HH:mm:ss")),
                  .order = entry.at};
        if (entry.basis == Core::TimeBasis::Inferred)
            time.text = tr("about %1").arg(time.text);
        QString event = eventCellText(entry, incident).simplified();
        const Core::Milestone *milestone
            = Core::firstWith(milestones, &Core::Milestone::entry, entry);
        if (milestone && !milestone->details.isEmpty())
            event = QStringLiteral("%1 %2 (%3)")
                        .arg(QChar(m_unfolded.contains(entry) ? u'▾' : u'▸'), event,
                             QString::number(milestone->details.size()));
        rows << Row{.key = incident.id + u'/' + QString::number(rows.size()),
                    .subject = {},
                    .cells
                    = {time, plainCell(event), plainCell(Core::sourceOf(entry).simplified())}};
    }
    m_entries = entries;
    m_causeEvidence = incident.causeEvidence;
    setRows(rows);
}

void ChronologyModel::toggle(int row)
{
    if (!m_unfolded.removeOne(m_entries.value(row)))
        m_unfolded << m_entries.value(row);
}

QString ChronologyModel::detailsAt(int row) const
{
    const TimelineEntry entry = m_entries.value(row);
    QStringList lines{Core::rendered(entry.text)};
    if (m_causeEvidence.contains(entry))
        lines.first() = tr("%1 (evidence for the likely cause)").arg(lines.first());
    if (!entry.quote.isEmpty())
        lines << entry.quote;
    return (lines + entry.commands).join(u'\n');
}
} // namespace Gui
