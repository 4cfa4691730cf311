// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/watch/outbox.h"

namespace Watch
{
// A console of another release holds the lease, and does not say what it expects.
enum class ConsoleAction : quint8 { None, Undescribed };

// Decides which alerts the incidents of one cluster cause. It compares them with the outbox's
// announcements instead of following signals, so that a crash at any point neither repeats nor
// skips an alert. Main thread.
class Announcer
{
public:
    Announcer(QString cluster, Outbox &outbox, const QDateTime &now);

    // Returns the ids of the new incidents that an undescribed action delays.
    QStringList heldIncidents(const QList<Core::IncidentRecord> &records,
                              const QDateTime &now) const;
    // Returns the alerts that were queued. An undescribed action delays new warnings, but drops
    // none.
    QList<Alert> update(const QList<Core::IncidentRecord> &records, const QDateTime &now,
                        ConsoleAction action = ConsoleAction::None);
    // Marks the logged failures whose subject is still in trouble as announced, so that update()
    // does
    // not call them resolved. The problem opens its own incident.
    void leaveToProblems(const QList<Core::IncidentRecord> &records, const Core::Problems &problems,
                         const QDateTime &now);
    // Ends the announced incidents that the store has lost. Call only if the cluster is proven
    // healthy.
    QList<Alert> endLostIncidents(const QList<Core::IncidentRecord> &records, const QDateTime &now);
    QList<Alert> openAlerts(const QDateTime &now) const; // for targets that need a refresh
    // Returns true if the logs show that a failure has just ended, so that polling may still open
    // an incident for it. update() holds such a record back, and must be called again.
    static bool isWaitingForPolls(const Core::IncidentRecord &record, const QDateTime &now);

private:
    QList<Announcement> lostAnnouncements(const QList<Core::IncidentRecord> &records) const;
    void reattachLostAnnouncements(const QList<Core::IncidentRecord> &records);
    std::optional<AlertEvent> firstEvent(const Core::IncidentRecord &record,
                                         const QDateTime &now) const;
    Alert queue(AlertEvent event, const Core::IncidentRecord &record, const Announcement *previous,
                const QDateTime &now, AlertAudience audience = AlertAudience::All);
    bool wasPresentAtStart(const Core::IncidentRecord &record) const;
    Alert queueStartupAlert(const QList<Core::IncidentRecord> &records, const QDateTime &now);

    const QString m_cluster;
    Outbox &m_outbox;
    const QDateTime m_started;
    const QDateTime m_watchedSince;
};
} // namespace Watch
