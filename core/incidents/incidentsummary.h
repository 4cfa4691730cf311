// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/health/snapshotdiff.h"

// The display texts of incident records.
namespace Core
{
Message incidentTitle(IncidentType type, const QString &subject);
TimelineEntry timelineEntryOf(const Event &event, const QDateTime &at);
// Describes the period of an incident that has ended, and each guest's downtime.
Message summaryOf(const IncidentRecord &record);
// A placeholder for the end of an incident that was last seen in progress at `lastSeen`.
TimelineEntry unobservedEndEntry(const QDateTime &lastSeen, const QDateTime &overBy);
bool isUnobservedEnd(const TimelineEntry &entry);
// A placeholder for the end of an incident whose last log line is at `lastLine`.
TimelineEntry unloggedEndEntry(const QDateTime &lastLine);
// Whether `until` is only the last sign of the incident, so that its duration is unknown.
bool hasUnknownEnd(const IncidentRecord &record);
// Whether the guest is down now, or was when the incident ended. An outage can also lack its end
// because nobody observed it.
bool isLeftDown(const IncidentOutage &outage, const IncidentRecord &record);
// Whether it has ended although one of its guests did not run, so that it is not resolved.
bool hasEndedWithGuestDown(const IncidentRecord &record);
void clearUnknownEnd(IncidentRecord &record); // removes `until` and its placeholder entry
TimelineEntry monitoringStoppedEntry(const QDateTime &at);
bool wasMonitoringInterrupted(const IncidentRecord &record);
// The summary as an entry of the event log.
Event summaryEventOf(const IncidentRecord &record);
bool isSummaryEvent(const Event &event);
// Whether users should be shown the summary: the incident was unplanned, and critical or with
// downtime.
bool deservesSummary(const IncidentRecord &record);
} // namespace Core
