// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/fenceloop.h"
#include "core/incidents/laterfaults.h"
#include "core/incidents/risingfailures.h"
#include "core/model/health/clusterview.h"
#include "core/model/health/healthassessment.h"
#include "core/monitor/clusterpast.h"
#include "core/monitor/configurationadvice.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>

namespace Core
{
class Clock;
class History;
class IncidentStore;
class IncidentTracker;
class Journal;
class PastRecorder;
class SnapshotStore;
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

    // These references stay valid as long as the monitor.
    const ClusterView &view() const { return m_view; }
    const ClusterPast &past() const { return m_past; }
    QList<TrackedProblem> problems() const; // worst first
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

private:
    void startTracking(IncidentStore &store);
    void assess();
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
    HealthAssessment m_assessment;
    QDateTime m_assessedAt;
    QHash<QString, Since> m_problemAges; // by topic
    QList<Acceptance> m_acceptances; // as of the last assessment
    FenceLoop m_fenceLoop;
    RisingFailures m_failures;
    LaterFaults m_laterFaults;
    ConfigurationAdvice m_configuration;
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
