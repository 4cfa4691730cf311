// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"

// The key figures of an incident, which the report and the Incidents page share. `now` is UTC.
namespace Core
{
Message exactDuration(std::chrono::milliseconds time); // "8 min 10 s"
Message statusOf(const IncidentRecord &incident); // "Ongoing", "Resolved" or "Planned"
Message likelyCauseOf(const IncidentRecord &incident);
Message dataLossFigureText(const IncidentRecord &incident);
Message basisName(TimeBasis basis);
// The entry's text, with guests shown by name.
Message eventTextOf(const TimelineEntry &entry, const IncidentRecord &incident);
QString sourceOf(const TimelineEntry &entry); // "corosync, node1"

// If the end of the outage is unknown, counts up to the end of the incident, or up to now.
std::chrono::milliseconds outageLength(const IncidentOutage &outage, const IncidentRecord &incident,
                                       const QDateTime &now);
// "74 s", "about 74 s" if a time was inferred, "74 s so far", or "end unknown".
Message outageDuration(const IncidentOutage &outage, const IncidentRecord &incident,
                       const QDateTime &now);
const IncidentOutage *longestOutage(const IncidentRecord &incident,
                                    const QDateTime &now); // returns null if there is none
Message longestOutageText(const IncidentRecord &incident,
                          const QDateTime &now); // "103: 8 min 10 s"

// How much longer than predicted an outage was; negative if it was shorter. Requires a prediction
// and a known end.
std::optional<std::chrono::milliseconds> overrunOf(const IncidentOutage &outage);
// "50 s to 80 s", or "at most 80 s". Empty without a prediction.
Message predictedRangeText(const IncidentOutage &outage);
// The outage with the largest overrun: "74 s (predicted: 50 s to 80 s)".
Message failoverTimeText(const IncidentRecord &incident);

// The timeline together with the evidence for the cause, oldest first.
QList<TimelineEntry> chronologyOf(const IncidentRecord &incident);
} // namespace Core
