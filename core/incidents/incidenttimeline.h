// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/incidents/trackedmoment.h"
#include "core/model/health/eventlog.h"

// Fills the timeline of an observed incident, in the order of time and within a size limit.
namespace Core
{
void insertEntry(IncidentRecord &record, const TimelineEntry &entry); // regardless of the limit
bool hasRoomForEvent(const IncidentRecord &record);
// Skips an event that does not concern the incident. `guest` is the incident's guest, or 0.
void insertEvent(IncidentRecord &record, int guest, const TimedEvent &event,
                 const TrackedMoment &moment);
void insertAction(IncidentRecord &record, const JournalEntry &action); // its missing entries
} // namespace Core
