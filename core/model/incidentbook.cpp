// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/incidentbook.h"

namespace Core
{
namespace
{
bool isOpen(const QList<PastIncident> &incidents)
{
    return !incidents.isEmpty() && !incidents.last().until.isValid();
}
} // namespace

// What follows at once belongs to the one before: a node that boots has no quorum for a moment.
void IncidentBook::begin(const Incident &now, const QDateTime &at)
{
    const QDateTime before = m_incidents.isEmpty() ? QDateTime() : m_incidents.last().until;
    if (before.isValid() && before.addSecs(std::chrono::seconds(aftermath).count()) > at) {
        PastIncident &last = m_incidents.last();
        last.until = {};
        last.read = false;
        last.again = true;
        for (const GuestOutage &outage : std::as_const(last.outages)) {
            if (outage.until.isValid())
                m_outages.bringBack(outage);
        }
        return;
    }
    m_incidents << PastIncident{m_outages.firstGone(before, at), {}, now, {}};
    if (m_incidents.size() > kept)
        m_incidents.removeFirst();
}

// A guest that came back only after all was well again.
void IncidentBook::completeLast()
{
    for (const GuestOutage &ended : m_outages.ended()) {
        if (m_incidents.isEmpty())
            return;
        for (GuestOutage &outage : m_incidents.last().outages) {
            if (outage.guest != ended.guest || outage.until.isValid())
                continue;
            outage.until = ended.until;
            m_changes << m_incidents.last();
        }
    }
}

bool IncidentBook::record(const ClusterSnapshot &snapshot, const QDateTime &at)
{
    m_outages.record(snapshot, at);
    const std::optional<Incident> now = incidentOf(snapshot, at);
    const bool grave = now && now->state == VerdictState::Bad;
    if (grave && !isOpen(m_incidents))
        begin(*now, at);
    if (!isOpen(m_incidents)) {
        completeLast();
        m_outages.forgetEnded(); // a guest that was restarted by a person
        return false;
    }
    PastIncident &last = m_incidents.last();
    if (grave && !last.again && now->kind < last.gravest.kind)
        last.gravest = *now;
    last.outages = m_outages.all();
    if (grave)
        return false;
    last.until = at;
    m_outages.forgetEnded();
    m_changes << last;
    return true;
}

void IncidentBook::bringBack(const QList<PastIncident> &older)
{
    m_incidents = older + m_incidents;
    if (m_incidents.size() > kept)
        m_incidents.remove(0, m_incidents.size() - kept);
}

const PastIncident *IncidentBook::toRead() const
{
    const bool waits = !m_incidents.isEmpty() && !isOpen(m_incidents) && !m_incidents.last().read;
    return waits ? &m_incidents.last() : nullptr;
}

void IncidentBook::markRead()
{
    if (!toRead())
        return;
    m_incidents.last().read = true;
    m_changes << m_incidents.last();
}

Message summaryOf(const PastIncident &incident)
{
    MessageList down;
    for (const GuestOutage &one : incident.outages) {
        const bool ended = one.until.isValid();
        const qint64 ms = one.from.msecsTo(ended ? one.until : incident.until);
        const QList<Argument> words{shortGuestName(one.guest, one.name),
                                    std::chrono::milliseconds(ms)};
        down << message(ended ? QT_TRANSLATE_NOOP("Core", "%1 for %2")
                              : QT_TRANSLATE_NOOP("Core", "%1 for more than %2"),
                        words);
    }
    const QList<Argument> words{incident.from, incident.until, MessageList{incident.gravest.what},
                                down};
    return message(down.isEmpty()
                       ? QT_TRANSLATE_NOOP("Core", "Resolved (%1 to %2): %3. No downtime")
                       : QT_TRANSLATE_NOOP("Core", "Resolved (%1 to %2): %3. Downtime: %4"),
                   words);
}
} // namespace Core
