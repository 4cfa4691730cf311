// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentconditions.h"
#include "core/incidents/plannedterm.h"
#include "core/incidents/trackeddataloss.h"
#include "core/incidents/trackedmoment.h"
#include "core/incidents/trackedoutages.h"
#include "core/incidents/unreplicatedwrites.h"
#include "core/model/health/eventlog.h"
#include "core/model/health/guestoutages.h"
#include "core/store/journalentry.h"

#include <QSet>

namespace Core
{
// Builds the record of one incident while it is observed.
class TrackedIncident
{
public:
    // `predictions` were made before the incident.
    TrackedIncident(const IncidentCondition &condition, const QDateTime &from,
                    const TrackedMoment &moment, QList<Prediction> predictions,
                    IncidentTopology before);
    explicit TrackedIncident(IncidentRecord stored); // continues an open record

    const IncidentRecord &record() const { return m_record; }
    bool isOpen() const { return !m_record.until.isValid() && !m_isLingering; }
    // Its own fault is over, so it explains nothing more. It ends when its guests run again.
    bool isLingering() const { return m_isLingering; }
    // Whether the subject has recovered. A further condition then opens a new incident.
    bool isRecovering() const { return m_state == State::WaitingForGuests || m_awaitsDecision; }
    // The condition is present, and only a new snapshot or an action can change that.
    bool isSteady() const
    {
        return m_state == State::Observed && !m_recoveredAt.isValid() && !hasGuestsDown();
    }
    bool seemsRecovered() const { return m_recoveredAt.isValid(); } // it ends unless that changes
    const QDateTime &openedAt() const { return m_openedAt; }
    bool hasGuestDown(const QString &name) const { return m_outages.down().contains(name); }
    bool hasGuestsDown() const { return !m_outages.down().isEmpty(); }
    bool takeChangedFlag(); // whether the record changed since the last call

    // Call while the condition is present.
    void observe(const IncidentCondition &condition, const TrackedMoment &moment);
    void holdOpen(); // call when a condition is present but may be transient
    void checkRecovery(const TrackedMoment &moment); // call when none of its conditions is present
    void end(const TrackedMoment &moment); // ends the incident without waiting for its guests
    void endIfGuestsRun(const TrackedMoment &moment); // call while it lingers
    void endAsAccepted(const TrackedMoment &moment);
    // Adds another problem.
    void join(const IncidentCondition &condition, const TrackedMoment &moment);
    // ZFS replication catches up some minutes after a node or a link is back. Until then, its
    // problems keep this incident open instead of opening another. Returns whether this is one of
    // them.
    bool takeAftermath(const IncidentCondition &condition, const TrackedMoment &moment);
    void interrupt(); // marks that the incident is no longer observed
    void noteMonitoringStopped(const QDateTime &now);

    void addEvent(const TimedEvent &event, const TrackedMoment &moment);
    void addActions(const QList<JournalEntry> &actions);
    void addOutages(const QList<GuestOutage> &outages, const TrackedMoment &moment); // its own ones
    // Adds them too, and records which have ended.
    void followOutages(const QList<GuestOutage> &outages, const TrackedMoment &moment);
    // Adds outages that began outside this incident, but last because of it.
    void adoptOutages(const QList<GuestOutage> &outages, const TrackedMoment &moment);
    // Infers the outages of an incident that began before the session, whose guests were never seen
    // running.
    void inferOutages(const ClusterView &view);
    // Every incident that a loss concerns states it, but only one sends an alert at once.
    enum class LossRole : quint8 { States, Announces };
    bool concernsLoss(const ObservedLoss &loss) const;
    void addLoss(const ObservedLoss &loss, LossRole role, const TrackedMoment &moment);
    void noteReturnToDisks(int guest, const NodeName &node, const QDateTime &now);

private:
    enum class State : quint8 { Observed, Interrupted, WaitingForGuests };

    void setCause(const IncidentCondition &condition, const TrackedMoment &moment);
    void noteAffectedNodes(const IncidentCondition &condition, const ClusterSnapshot &snapshot);
    void noteProblem(const IncidentCondition &condition, const TrackedMoment &moment);
    void escalate(const IncidentCondition &condition, const TrackedMoment &moment);
    void markUnplannedIfOverdue(const IncidentCondition &condition, const TrackedMoment &moment);
    bool isCauseOf(const GuestOutage &outage, const TrackedMoment &moment) const;
    void addOutage(const GuestOutage &outage, const TrackedMoment &moment);
    void updateTopologyIfGuestsWentDown(qsizetype earlierDownCount, const TrackedMoment &moment);
    void finish(const QDateTime &until, const TrackedMoment &moment);

    IncidentRecord m_record;
    IncidentRecord m_published;
    PlannedTerm m_term;
    State m_state = State::Observed;
    Message m_firstTitle; // the title before other problems were added
    QDateTime m_openedAt;
    QDateTime m_recoveredAt;
    CauseDetail m_causeDetail = CauseDetail::Specific;
    bool m_isLingering = false;
    bool m_nodeWasUnreachable = false;
    bool m_nodeHadLeft = false;
    bool m_hasUnexpectedOutage = false;
    bool m_awaitsDecision = false; // the user has yet to decide about a saved copy
    QDateTime m_observedAt; // when a condition was last present
    int m_guest = 0;
    QSet<int> m_dependents;
    QSet<QString> m_aftermath; // problem topics
    QDateTime m_aftermathSeenAt;
    qint64 m_plannedBy = 0; // the id of an action
    QSet<QString> m_affectedNodes;
    TrackedOutages m_outages;
    TrackedDataLoss m_dataLoss;
};
} // namespace Core
