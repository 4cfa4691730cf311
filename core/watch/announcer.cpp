// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/announcer.h"

#include "core/incidents/incidentidentity.h"
#include "core/incidents/incidentmerge.h"
#include "core/incidents/incidentsummary.h"
#include "core/model/facts/firstof.h"

namespace Watch
{
namespace
{
using namespace Core;

constexpr qint64 longestHoldSeconds = 15 * 60;
constexpr qint64 firstPollsSeconds = 20;
constexpr qint64 pollsLagLogsSeconds = 30;

bool mayBeDelayed(const IncidentRecord &record, const QDateTime &now)
{
    return record.severity != VerdictState::Bad && record.from.secsTo(now) < longestHoldSeconds;
}

// Without the audit log, the nodes' logs can show parts of an orderly stop as failures.
bool isPartOfClusterStop(const IncidentRecord &logged, const QList<IncidentRecord> &records)
{
    return logged.origin == IncidentOrigin::Logs && logged.type != IncidentType::SplitBrain
        && std::ranges::any_of(records, [&logged](const IncidentRecord &stop) {
               return isClusterStop(stop) && stop.planned && stop.from <= logged.from
                   && (!stop.until.isValid() || logged.from <= stop.until);
           });
}

std::optional<AlertEvent> nextEvent(const IncidentRecord &announced, const IncidentRecord &record)
{
    const bool wasOpen = !announced.until.isValid();
    if (record.until.isValid())
        return wasOpen ? std::optional(AlertEvent::Ended) : std::nullopt;
    if (record.planned)
        return std::nullopt;
    if (!wasOpen)
        return AlertEvent::Opened;
    return isWorse(announced, record) ? std::optional(AlertEvent::Worsened) : std::nullopt;
}
} // namespace

Announcer::Announcer(QString cluster, Outbox &outbox, const QDateTime &now)
    : m_cluster(std::move(cluster)), m_outbox(outbox), m_started(now),
      m_watchedSince(outbox.watchedSince(m_cluster, now))
{
}

bool Announcer::isWaitingForPolls(const IncidentRecord &record, const QDateTime &now)
{
    return record.origin == IncidentOrigin::Logs && record.until.isValid()
        && std::abs(record.until.secsTo(now)) < pollsLagLogsSeconds;
}

QStringList Announcer::heldIncidents(const QList<IncidentRecord> &records,
                                     const QDateTime &now) const
{
    const QList<Announcement> announcements = m_outbox.announcements(m_cluster);
    QStringList ids;
    for (const IncidentRecord &record : records) {
        if (mayBeDelayed(record, now) && firstEvent(record, now)
            && !firstWith(announcements, &Announcement::storeId, record.id))
            ids << record.id;
    }
    return ids;
}

QList<Alert> Announcer::update(const QList<IncidentRecord> &records, const QDateTime &now,
                               ConsoleAction action)
{
    reattachLostAnnouncements(records);
    const QList<Announcement> announcements = m_outbox.announcements(m_cluster);
    QList<Alert> alerts;
    QList<IncidentRecord> initial;
    for (auto record = records.crbegin(); record != records.crend(); ++record) { // oldest first
        const Announcement *previous = firstWith(announcements, &Announcement::storeId, record->id);
        const std::optional<AlertEvent> event
            = previous ? nextEvent(previous->record, *record) : firstEvent(*record, now);
        if (!event
            || (!previous
                && (isPartOfClusterStop(*record, records) || isWaitingForPolls(*record, now))))
            continue;
        if (!previous && action == ConsoleAction::Undescribed && mayBeDelayed(*record, now))
            continue;
        if (!previous && wasPresentAtStart(*record))
            initial << *record;
        else
            alerts << queue(*event, *record, previous, now);
    }
    if (!initial.isEmpty())
        alerts << queueStartupAlert(initial, now);
    return alerts;
}

void Announcer::leaveToProblems(const QList<IncidentRecord> &records, const Problems &problems,
                                const QDateTime &now)
{
    for (const IncidentRecord &record : records) {
        const auto isStillListed = [&record](const Problem &problem) {
            return !problem.isAdvice() && problem.subject == record.subject;
        };
        if (record.origin != IncidentOrigin::Logs || record.type != IncidentType::GuestFailure
            || !record.outages.isEmpty() || !firstEvent(record, now)
            || std::ranges::none_of(problems, isStillListed))
            continue;
        if (const QList<Announcement> known = m_outbox.announcements(m_cluster);
            !firstWith(known, &Announcement::storeId, record.id))
            m_outbox.announce({m_cluster, record.id, record}, std::nullopt);
    }
}

// A critical problem always gets its own alert.
bool Announcer::wasPresentAtStart(const IncidentRecord &record) const
{
    return record.severity != VerdictState::Bad && !record.until.isValid()
        && m_started.secsTo(record.from) <= firstPollsSeconds;
}

Alert Announcer::queueStartupAlert(const QList<IncidentRecord> &records, const QDateTime &now)
{
    if (records.size() == 1)
        return queue(AlertEvent::Opened, records.first(), nullptr, now);
    // The summary comes first, so that a crash in between repeats it rather than loses it.
    Alert summary = summaryAlert(m_cluster, records, now);
    m_outbox.enqueue(summary);
    for (const IncidentRecord &record : records)
        queue(AlertEvent::Opened, record, nullptr, now, AlertAudience::Tracking);
    return summary;
}

QList<Alert> Announcer::endLostIncidents(const QList<IncidentRecord> &records, const QDateTime &now)
{
    QList<Alert> alerts;
    for (const Announcement &lost : lostAnnouncements(records)) {
        IncidentRecord record = lost.record;
        record.id = lost.storeId;
        record.until = now;
        record.outages.clear(); // their ends are unknown
        alerts << queue(AlertEvent::Ended, record, &lost, now);
    }
    return alerts;
}

QList<Alert> Announcer::openAlerts(const QDateTime &now) const
{
    QList<Alert> alerts;
    for (const Announcement &announced : m_outbox.announcements(m_cluster)) {
        if (!announced.record.until.isValid())
            alerts << alertOf(AlertEvent::Opened, m_cluster, announced.record, now);
    }
    return alerts;
}

// The store loses an incident if its file is damaged, or if the watcher is killed before the write.
QList<Announcement> Announcer::lostAnnouncements(const QList<IncidentRecord> &records) const
{
    QList<Announcement> lost;
    for (const Announcement &announced : m_outbox.announcements(m_cluster)) {
        if (!announced.record.until.isValid()
            && !firstWith(records, &IncidentRecord::id, announced.storeId))
            lost << announced;
    }
    return lost;
}

// A lost incident that is still going on is detected again, under a new id.
void Announcer::reattachLostAnnouncements(const QList<IncidentRecord> &records)
{
    for (Announcement lost : lostAnnouncements(records)) {
        const QList<Announcement> announcements = m_outbox.announcements(m_cluster);
        const IncidentRecord *same = firstOf(records, [&](const IncidentRecord &record) {
            return !record.until.isValid() && familyOf(record.type) == familyOf(lost.record.type)
                && record.subject == lost.record.subject
                && !firstWith(announcements, &Announcement::storeId, record.id);
        });
        if (!same)
            continue;
        lost.storeId = same->id;
        m_outbox.announce(lost, std::nullopt);
    }
}

std::optional<AlertEvent> Announcer::firstEvent(const IncidentRecord &record,
                                                const QDateTime &now) const
{
    if (record.planned)
        return std::nullopt;
    if (!record.until.isValid()) // only observed incidents are tracked until they end
        return record.origin == IncidentOrigin::Observed ? std::optional(AlertEvent::Opened)
                                                         : std::nullopt;
    // Announcing it as resolved could be wrong. If the fault persists, its problem opens an
    // incident.
    if (record.origin == IncidentOrigin::Logs && record.type == IncidentType::Problem
        && hasUnknownEnd(record))
        return std::nullopt;
    // The incident ended while the watcher was stopped. The limit is well below the retention time
    // of announcements.
    const bool missed = record.until > std::max(m_watchedSince, now.addDays(-Outbox::keptDays / 2));
    return missed ? std::optional(AlertEvent::Ended) : std::nullopt;
}

Alert Announcer::queue(AlertEvent event, const IncidentRecord &record, const Announcement *previous,
                       const QDateTime &now, AlertAudience audience)
{
    Announcement announcement{m_cluster, record.id, record};
    if (previous) {
        announcement.record.id = previous->record.id;
        announcement.record.from = std::min(record.from, previous->record.from);
    }
    Alert alert = alertOf(event, m_cluster, announcement.record, now);
    alert.audience = audience;
    if (previous)
        alert.previousSeverity = severityCode(previous->record.severity);
    m_outbox.announce(announcement, alert);
    return alert;
}
} // namespace Watch
