// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/clusterstop.h"
#include "core/incidents/hastartqueue.h"
#include "core/incidents/recentactions.h"
#include "core/incidents/runningdelays.h"
#include "core/incidents/strandedresources.h"
#include "core/incidents/strandedwrites.h"
#include "core/incidents/trackedincident.h"

#include <QObject>

#include <tuple>
#include <vector>

namespace Core
{

class IncidentStore;
class Journal;

// Opens, updates and ends the incidents in a store from the snapshots of one cluster. Conditions
// with a common cause form one incident, however far apart they are in time. Main thread.
class IncidentTracker : public QObject
{
    Q_OBJECT
public:
    // The referenced objects must outlive the tracker.
    struct Sources {
        const ClusterView &view;
        const EventLog &log;

        std::function<QDateTime()> now;
        OutputOf output = {};
    };
    IncidentTracker(IncidentStore &store, Sources sources);
    ~IncidentTracker() override;

    // Takes users' actions from this audit log, for as long as it exists.
    void followAuditLog(Journal &journal, const QString &cluster);
    void processSnapshot(); // call after the view and the event log have changed
    void evaluate(); // call about once a second while isBusy()
    bool isBusy() const; // whether anything can change without a new snapshot
    // Whether only long-lived problems are open, so that evaluate() can run less often.
    bool isSteady() const { return m_isSteady; }
    // The id of the open incident that covers a problem; empty if there is none.
    QString incidentOfProblem(const QString &id) const { return m_incidentByProblem.value(id); }
    // The stored record, which may have the id that another process gave it; null if there is none.
    const IncidentRecord *recordOf(const QString &incident) const;
    // A shared copy of the earlier views that it keeps. Whoever holds the last copy frees them.
    auto earlierViews() const { return std::tuple(m_intact, m_healthy, m_predictions); }
    void stop(); // records in the open incidents that monitoring has stopped

private:
    static constexpr qint64 firstPollsDuration = 20; // seconds

    // The ids of the incidents that have a condition present.
    struct Presence {
        QSet<QString> open;
        QSet<QString> accepted;
        QSet<int> explainedGuests; // down or unknown because of another problem
    };

    struct TimedPredictions {
        QDateTime since;
        QList<Prediction> failures;
    };

    void recordPredictions(const QDateTime &now);
    QList<Prediction> predictionsBefore(const QDateTime &time) const;
    QList<IncidentCondition> currentConditions(const QDateTime &now);
    void continueStoredIncidents(const QList<IncidentCondition> &conditions);
    TrackedIncident *incidentFor(const IncidentCondition &condition, const TrackedMoment &moment);
    void followClusterStop(QList<IncidentCondition> &conditions, const QDateTime &now);
    QString stopOrBootIncidentId(const QDateTime &now) const;
    bool isDueAcrossRestart(const IncidentCondition &condition, const QDateTime &firstSeen,
                            const QDateTime &now) const;
    bool isDue(const IncidentCondition &condition, const QDateTime &firstSeen,
               const QDateTime &now) const;
    bool mayOpen(const IncidentCondition &condition, const QDateTime &firstSeen,
                 const QDateTime &now);
    Presence applyConditions(const QList<IncidentCondition> &conditions,
                             const QList<GuestOutage> &outages, const TrackedMoment &moment);
    TrackedIncident &openOrJoin(const IncidentCondition &condition, const QDateTime &firstSeen,
                                const TrackedMoment &moment);
    void open(const IncidentCondition &condition, const QDateTime &firstSeen,
              const TrackedMoment &moment);
    void addEvents(TrackedIncident &incident, quint64 firstNumber,
                   const TrackedMoment &moment) const;
    void adoptOutages(const QSet<int> &guests, const TrackedMoment &moment);
    void followWrites(const TrackedMoment &moment);
    void addLoss(const ObservedLoss &loss, const TrackedMoment &moment);
    void publish(const QDateTime &now);

    IncidentStore &m_store;
    const Sources m_sources;
    const QDateTime m_started;
    QDateTime m_evaluated;
    bool m_isEvaluating = false;
    bool m_isSteady = false;
    std::vector<TrackedIncident> m_incidents; // open, or ended and still being completed
    ConditionTimes m_firstSeen; // when each current condition was first seen
    quint64 m_nextEvent = 0;
    GuestOutages m_outages{GuestOutages::Scope::AllGuests};
    HaStartQueue m_startQueue;
    ClusterStop m_stop;
    UnreplicatedWrites m_unreplicated;
    StrandedWrites m_strandedWrites;
    StrandedResources m_stranded{m_store};
    QHash<QString, QString> m_incidentByProblem;

    ClusterView m_intact; // the latest view in which all nodes were reachable members
    QDateTime m_intactAt;
    QDateTime m_failoverReadyAt;
    ClusterView m_healthy; // the latest intact view without any condition
    QDateTime m_healthyAt;
    QList<TimedPredictions> m_predictions; // of the latest intact views, oldest first
    QDateTime m_separatedAt;

    QDateTime m_drainingAt;
    QStringList m_leftCleanly; // since the last intact view
    RecentActions m_actions;
};
} // namespace Core
