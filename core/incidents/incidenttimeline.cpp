// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidenttimeline.h"

#include "core/incidents/evidencequote.h"
#include "core/incidents/incidentactions.h"
#include "core/incidents/incidentidentity.h"
#include "core/incidents/incidentsummary.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype maxEventsPerIncident = 300;
constexpr qsizetype maxEntriesPerIncident = 400; // the remaining entries are reserved for actions

bool concernsIncident(const Event &event, const IncidentRecord &record, int guest)
{
    switch (familyOf(record.type)) {
    case IncidentFamily::QuorumServer:
        return event.kind == EventKind::Quorum || event.machine.text() == record.subject;
    case IncidentFamily::Replication:
        return event.kind == EventKind::Replication || event.kind == EventKind::Link;
    case IncidentFamily::Guest:
    case IncidentFamily::GuestRunsTwice:
        return event.subject == QString::number(guest);
    case IncidentFamily::Unreachable:
        return event.kind == EventKind::Contact || event.kind == EventKind::Power;
    case IncidentFamily::Problem:
        return guest > 0 ? event.subject == QString::number(guest)
                         : event.kind == EventKind::Contact || event.kind == EventKind::Link
                || event.kind == EventKind::Power;
    case IncidentFamily::Membership:
    case IncidentFamily::Failover:
    case IncidentFamily::Maintenance:
        break;
    }
    return true;
}
} // namespace

void insertEntry(IncidentRecord &record, const TimelineEntry &entry)
{
    const auto place = std::ranges::upper_bound(record.timeline, entry.at, {}, &TimelineEntry::at);
    record.timeline.insert(place, entry);
}

bool hasRoomForEvent(const IncidentRecord &record)
{
    return record.timeline.size() < maxEventsPerIncident;
}

void insertEvent(IncidentRecord &record, int guest, const TimedEvent &event,
                 const TrackedMoment &moment)
{
    if (!hasRoomForEvent(record) || isSummaryEvent(event.event)
        || !concernsIncident(event.event, record, guest))
        return;
    TimelineEntry entry = timelineEntryOf(event.event, event.at);
    const EvidenceRef &evidence = event.event.evidence;
    // The output is quoted only for a current event, as it may have changed since an older one.
    if (moment.output && evidence.firstLine > 0 && event.at == moment.now)
        entry.quote = evidenceExcerpt(moment.output(evidence), evidence);
    insertEntry(record, entry);
}

void insertAction(IncidentRecord &record, const JournalEntry &action)
{
    for (const TimelineEntry &entry : timelineOf(action)) {
        if (record.timeline.size() < maxEntriesPerIncident && !record.timeline.contains(entry))
            insertEntry(record, entry);
    }
}
} // namespace Core
