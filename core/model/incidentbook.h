// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/guestoutages.h"
#include "core/model/incident.h"

#include <utility>

// The incident history: start, end and each guest's downtime. Plain data, built from live or
// recorded snapshots in chronological order.
namespace Core
{
struct PastIncident {
    QDateTime from; // UTC
    QDateTime until; // invalid: ongoing
    Incident gravest; // the most severe state during the incident
    QList<GuestOutage> outages; // by guest
    bool read = false; // by the user, after it ended
    bool again = false; // reopened after it had ended; `gravest` no longer changes
    friend bool operator==(const PastIncident &, const PastIncident &) = default;
};

class IncidentBook
{
public:
    static constexpr int kept = 100; // the oldest are dropped
    static constexpr std::chrono::minutes aftermath{10};

    // Returns true if this snapshot ended an incident, which is then the last of incidents().
    bool record(const ClusterSnapshot &snapshot, const QDateTime &at);
    const QList<PastIncident> &incidents() const { return m_incidents; } // oldest first
    void bringBack(const QList<PastIncident> &older); // ended incidents from earlier sessions
    const PastIncident *toRead() const; // the last one if ended and unread; otherwise null
    void markRead();
    // Returns the incidents that ended or were read since the last call.
    QList<PastIncident> takeChanges() { return std::exchange(m_changes, {}); }

private:
    void begin(const Incident &now, const QDateTime &at);
    void completeLast();

    GuestOutages m_outages; // ended: since no incident was open
    QList<PastIncident> m_incidents;
    QList<PastIncident> m_changes;
};

// Describes the period, the cause and each guest's downtime.
Message summaryOf(const PastIncident &incident);
} // namespace Core
