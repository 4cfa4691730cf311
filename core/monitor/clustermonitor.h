// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/clusterview.h"
#include "core/model/health/problemrows.h"
#include "core/monitor/assessmentqueue.h"
#include "core/monitor/clusterpast.h"

#include <QObject>
#include <QTimer>

#include <any>
#include <functional>
#include <memory>
#include <optional>

class QThreadPool;

namespace Core
{
class Assessment;
class Clock;
class History;
class IncidentStore;
class IncidentTracker;
class Journal;
class PastRecorder;
class SnapshotStore;
struct AssessmentInput;
struct IncidentRecord;
struct Past;

// A problem together with its age and the open incident that covers it.
struct TrackedProblem {
    Problem problem;
    QString incident = {}; // the incident's id, if any
    bool raisesAlert = false; // the incident is unplanned

    friend bool operator==(const TrackedProblem &, const TrackedProblem &) = default;
};

// Turns the snapshots of one cluster into its current view and its history of events, incidents and
// states. A session owns it; the window, binomectl and the diagnostic bundle read it. Main thread.
class ClusterMonitor : public QObject
{
    Q_OBJECT
public:
    // Follows the store. The store and the clock must outlive the monitor.
    ClusterMonitor(const SnapshotStore &store, const Clock &clock);
    // For snapshots that are passed to update(). `now` returns UTC, and `output` the last output of
    // a probe.
    ClusterMonitor(const SnapshotPtr &first, std::function<QDateTime()> now, AgeOf age,
                   std::function<QByteArray(const EvidenceRef &)> output = {});
    ~ClusterMonitor() override;

    // From now on, snapshots are assessed on a thread of the pool, which must outlive the monitor.
    // The view then follows the store with a delay, and changes in one step. Without a pool, every
    // function has its effect when it returns. Only for a monitor that follows a live store.
    void assessOn(QThreadPool &pool);
    bool isAssessing() const { return m_isAssessing; }
    // Whether changed() is about to follow, so that a change of the incidents needs no reaction.
    bool isChanging() const { return m_isChanging; }

    // Work that a front end needs for each view, done on the pool along with the assessment. The
    // function may use only its arguments. Null for none.
    using Preparation = std::any (*)(const ClusterView &, const AgeOf &, const QDateTime &now);
    void setPreparation(Preparation preparation);
    // Its result for view(). If it is empty, the front end has to do the work itself.
    const std::any &prepared() const { return m_prepared; }

    // These references stay valid as long as the monitor.
    const ClusterView &view() const { return m_view; }
    const ClusterPast &past() const { return m_past; }
    QList<TrackedProblem> problems() const; // worst first
    TrackedProblem withTracking(const Problem &problem) const; // for one of the view's problems
    ProblemSummary problemSummary(Readings readings) const;
    // For the banner: the most urgent problem, unless a worse one has opened another incident.
    std::optional<TrackedProblem> leadingProblem() const;
    IncidentStore &incidents() { return *m_incidents; }
    const IncidentStore &incidents() const { return *m_incidents; }
    // The latest incident to show a summary for, unless it is acknowledged or over a week old.
    std::optional<IncidentRecord> resolvedIncident() const;

    void update(const SnapshotPtr &snapshot, const QList<Event> &events);
    // Continues from another moment of a recording. From then on, incidents() lists only the
    // recorded incidents, because tracking is less accurate if it starts in the middle of one.
    void restart(const SnapshotPtr &snapshot, const ClusterPast &past,
                 const QList<IncidentRecord> &recorded);
    void setRecordedIncidents(const QList<IncidentRecord> &recorded); // called as playback advances
    void refreshAges(); // re-evaluates the problems and verdicts, which depend on the time
    void setSetupProblems(const Problems &problems); // takes the results of the latest setup check
    // For a command that polls once, and so does not open the incident file.
    void setForeignIncidents(const QList<IncidentRecord> &records);
    void followAuditLog(Journal &journal, const QString &cluster); // records the users' actions

    // Loads the stored events from an open history, then writes every change to it. Pass null to
    // stop writing; this is required before the history is destroyed.
    void recordTo(History *history);
    void restore(Past stored); // adds the history of other sessions

signals:
    // Not emitted when only counters changed. `events` are those of the new snapshot.
    void changed(const QList<Core::Event> &events);
    void agesRefreshed(); // refreshAges() has had its effect

private:
    void startTracking(IncidentStore &store);
    void request(AssessmentRequest request);
    void assessNextInBackground();
    void assessInBackground(const AssessmentRequest &request);
    void takeIfOnlyCountersChanged(AssessmentRequest &request);
    AssessmentInput inputFor(const AssessmentRequest &request) const;
    void assessNow(const AssessmentRequest &request);
    void show(std::shared_ptr<const Assessment> assessment, std::any prepared);
    void followUp(const AssessmentRequest &request, qsizetype earlierProblemCount);
    void recordSnapshot(const QList<Event> &events);
    void advanceIncidents();
    void applyAcceptanceChanges();
    void summarize(const IncidentRecord &ended);
    void markOutagesInLanes();
    void storeChanges();

    const std::function<QDateTime()> m_now;
    const AgeOf m_age;
    const std::function<QByteArray(const EvidenceRef &)> m_output;
    const QDateTime m_opened;
    ClusterView m_view;
    ClusterPast m_past;
    const SnapshotStore *m_store = nullptr; // null if the snapshots are passed to update()
    std::shared_ptr<const Assessment> m_assessment; // that of m_view; never null
    QThreadPool *m_pool = nullptr;
    AssessmentQueue m_waiting;
    bool m_isAssessing = false;
    bool m_isChanging = false;
    std::function<QByteArray(const EvidenceRef &)> m_outputOfChange; // set while m_isChanging
    Preparation m_preparation = nullptr;
    quint64 m_preparationRevision = 0; // changes when a running preparation becomes outdated
    std::any m_prepared;
    Problems m_setupProblems;
    const std::unique_ptr<IncidentStore> m_incidents;
    std::unique_ptr<IncidentStore> m_hiddenIncidents; // the tracker's store after restart()
    std::unique_ptr<QList<IncidentRecord>> m_foreignIncidents;
    std::unique_ptr<IncidentTracker> m_tracker;
    QTimer m_incidentTimer;
    std::unique_ptr<PastRecorder> m_recorder;
    bool m_restored = false;
    bool m_hasStoredIncidents = false; // false for a recording
};
} // namespace Core
