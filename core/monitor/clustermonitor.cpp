// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/clustermonitor.h"

#include "core/collect/snapshotstore.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/failoverproofs.h"
#include "core/incidents/incidentidentity.h"
#include "core/incidents/incidentstore.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/incidenttracker.h"
#include "core/incidents/loggedproblems.h"
#include "core/model/facts/firstof.h"
#include "core/monitor/pastnotes.h"
#include "core/monitor/pastrecorder.h"

#include <utility>

namespace Core
{
namespace
{
constexpr std::chrono::seconds incidentInterval{1};
constexpr std::chrono::seconds steadyIncidentInterval{5};
constexpr qint64 firstPollsEndWithin = 30; // seconds

// `chosen` is a part of `all`. `shown` is null if the tracker's own incidents are shown.
QList<TrackedProblem> withIncidents(const Problems &chosen, const Problems &all,
                                    const IncidentTracker &tracker, const IncidentStore *shown,
                                    const QHash<QString, Since> &ages)
{
    QList<TrackedProblem> problems;
    for (const Problem &problem : chosen) {
        TrackedProblem tracked{problem, tracker.incidentOfProblem(problem.id())};
        const bool isOwn = !tracked.incident.isEmpty() && problem.explainedBy.isEmpty();
        if (tracked.incident.isEmpty())
            tracked.incident = tracker.incidentOfProblem(rootCauseOf(problem, all).id());
        const IncidentRecord *record
            = tracked.incident.isEmpty() ? nullptr : tracker.recordOf(tracked.incident);
        if (record && shown)
            record = findIncident(shown->records(), *record);
        tracked.incident = record ? record->id : QString();
        tracked.raisesAlert = record && !record->planned && !problem.acceptance;
        Since since = ages.value(problemTopicOf(problem.id()));
        // An earlier session may have opened the incident.
        if (record && isOwn && since.orEarlier && record->from < since.at)
            since.at = record->from;
        tracked.problem.since = problem.since.value_or(since);
        problems << tracked;
    }
    return problems;
}
} // namespace

ClusterMonitor::ClusterMonitor(const SnapshotStore &store, const Clock &clock)
    : ClusterMonitor(
        store.current(), [&clock] { return clock.now(); }, store.ages(),
        [&store](const EvidenceRef &evidence) {
            const ProbeResult result = store.evidence(evidence.machine, evidence.probe);
            return result.output + result.errors;
        })
{
    connect(&store, &SnapshotStore::published, this, &ClusterMonitor::update);
}

ClusterMonitor::ClusterMonitor(const SnapshotPtr &first, std::function<QDateTime()> now, AgeOf age,
                               std::function<QByteArray(const EvidenceRef &)> output)
    : m_now(std::move(now)), m_age(std::move(age)), m_output(std::move(output)), m_opened(m_now()),
      m_incidents(std::make_unique<IncidentStore>())
{
    m_incidentTimer.setInterval(incidentInterval);
    connect(&m_incidentTimer, &QTimer::timeout, this, &ClusterMonitor::advanceIncidents);
    // An open incident from the file or from the logs has to be continued or ended.
    connect(m_incidents.get(), &IncidentStore::changed, this, [this] {
        if (!m_incidentTimer.isActive())
            m_incidentTimer.start();
    });
    // Queued, because the tracker must not have its view replaced while it changes the store.
    connect(m_incidents.get(), &IncidentStore::changed, this,
            &ClusterMonitor::applyAcceptanceChanges, Qt::QueuedConnection);
    connect(m_incidents.get(), &IncidentStore::loaded, this, [this] {
        m_hasStoredIncidents = true;
        assess();
    });
    connect(m_incidents.get(), &IncidentStore::ended, this, &ClusterMonitor::summarize);
    connect(m_incidents.get(), &IncidentStore::loaded, this, &ClusterMonitor::markOutagesInLanes);
    startTracking(*m_incidents);
    update(first, {});
}

ClusterMonitor::~ClusterMonitor()
{
    const QSignalBlocker quiet(*m_incidents); // the store's listeners may be partly destroyed
    m_tracker->stop();
}

void ClusterMonitor::startTracking(IncidentStore &store)
{
    m_tracker = std::make_unique<IncidentTracker>(
        store, IncidentTracker::Sources{m_view, m_past.log, m_now, m_output});
}

void ClusterMonitor::followAuditLog(Journal &journal, const QString &cluster)
{
    m_tracker->followAuditLog(journal, cluster);
}

void ClusterMonitor::setSetupProblems(const Problems &problems)
{
    if (std::exchange(m_setupProblems, problems) == problems)
        return;
    assess();
    emit changed({});
}

void ClusterMonitor::setForeignIncidents(const QList<IncidentRecord> &records)
{
    m_foreignIncidents = std::make_unique<QList<IncidentRecord>>(records);
    m_hasStoredIncidents = true;
    refreshAges();
}

void ClusterMonitor::assess()
{
    const QDateTime now = m_now();
    m_assessedAt = now;
    m_acceptances = m_incidents->acceptances();
    const QList<IncidentRecord> &records
        = m_foreignIncidents ? *m_foreignIncidents : m_incidents->records();
    const Problems untested
        = m_hasStoredIncidents ? untestedFailoverProblems(records, m_view, now) : Problems();
    QStringList announced;
    for (const IncidentRecord &record : records) {
        if (!record.until.isValid() && record.origin != IncidentOrigin::Logs)
            announced << record.problems;
    }
    m_view.health
        = m_assessment.health(*m_view.snapshot,
                              {.age = m_age,
                               .now = now,
                               .remembered = m_fenceLoop.problems(now) + m_failures.problems(now)
                                   + m_configuration.problems() + m_setupProblems + untested
                                   + loggedFaultProblems(records, now),
                               .acceptances = m_acceptances,
                               .announced = announced});
    m_laterFaults.detachFromEarlierCause(m_view.health.problems, now);
    const QHash<QString, Since> earlier = std::exchange(m_problemAges, {});
    const Since fresh{now, m_opened.secsTo(now) <= firstPollsEndWithin};
    for (const Problem &problem : std::as_const(m_view.health.problems)) {
        const QString topic = problemTopicOf(problem.id());
        m_problemAges.insert(topic, earlier.value(topic, fresh));
    }
}

void ClusterMonitor::advanceIncidents()
{
    assess();
    m_past.lanes.record(m_view, m_assessedAt); // a problem can change with time alone
    m_tracker->evaluate();
    m_incidents->mergeAcceptances(
        revocationsOfWorsenedProblems(m_acceptances, m_view.health.problems, m_now()));
    if (m_tracker->isBusy())
        m_incidentTimer.start(m_tracker->isSteady() ? steadyIncidentInterval : incidentInterval);
    else
        m_incidentTimer.stop();
}

void ClusterMonitor::applyAcceptanceChanges()
{
    if (m_acceptances == m_incidents->acceptances())
        return;
    advanceIncidents();
    emit changed({});
}

void ClusterMonitor::summarize(const IncidentRecord &ended)
{
    if (!deservesSummary(ended))
        return;
    m_past.lanes.markOutages(ended.outages);
    m_past.log.add({summaryEventOf(ended)}, m_now());
    storeChanges();
    emit changed({});
}

void ClusterMonitor::markOutagesInLanes()
{
    for (const IncidentRecord &record : m_incidents->records()) {
        if (record.from.secsTo(m_opened) <= ClusterPast::restored.count())
            m_past.lanes.markOutages(record.outages);
    }
}

std::optional<IncidentRecord> ClusterMonitor::resolvedIncident() const
{
    const IncidentRecord *latest = nullptr;
    for (const IncidentRecord &record : m_incidents->records()) {
        if (deservesSummary(record) && (!latest || record.until > latest->until))
            latest = &record;
    }
    if (!latest || latest->acknowledgement
        || latest->until.secsTo(m_now()) > ClusterPast::restored.count())
        return std::nullopt;
    return *latest;
}

QList<TrackedProblem> ClusterMonitor::problems() const
{
    return withIncidents(m_view.health.problems, m_view.health.problems, *m_tracker,
                         m_hiddenIncidents ? m_incidents.get() : nullptr, m_problemAges);
}

std::optional<TrackedProblem> ClusterMonitor::leadingProblem() const
{
    const std::optional<Problem> urgent = urgentProblem(m_view.health.problems);
    if (!urgent && !m_tracker->isBusy())
        return std::nullopt;
    // A lost node explains a problem of each of its guests, and none of those can lead.
    Problems candidates;
    for (const Problem &problem : m_view.health.problems) {
        if (problem.explainedBy.isEmpty()
            || (urgent && problem.kind == urgent->kind && problem.subject == urgent->subject))
            candidates << problem;
    }
    const QList<TrackedProblem> all
        = withIncidents(candidates, m_view.health.problems, *m_tracker,
                        m_hiddenIncidents ? m_incidents.get() : nullptr, m_problemAges);
    const TrackedProblem *first = firstOf(all, [&urgent](const TrackedProblem &candidate) {
        return urgent && candidate.problem.id() == urgent->id();
    });
    // An unknown state is not a failure; the connection bar reports it instead.
    const TrackedProblem *alerting = firstOf(all, [first](const TrackedProblem &candidate) {
        if (!candidate.raisesAlert || !candidate.problem.explainedBy.isEmpty()
            || candidate.problem.state == VerdictState::Unknown)
            return false;
        return !first
            || (candidate.problem.state > first->problem.state
                && candidate.incident != first->incident);
    });
    const TrackedProblem *leading = alerting ? alerting : first;
    return leading ? std::optional(*leading) : std::nullopt;
}

void ClusterMonitor::update(const SnapshotPtr &snapshot, const QList<Event> &events)
{
    if (events.isEmpty() && m_view.snapshot && equalIgnoringCounters(*m_view.snapshot, *snapshot)) {
        m_view.snapshot = snapshot; // readers poll it for ages and counters
        const auto interval = m_tracker->isSteady() ? steadyIncidentInterval : incidentInterval;
        const QDateTime now = m_now();
        const bool hasExpired = std::ranges::any_of(m_acceptances, [&](const Acceptance &item) {
            return m_assessedAt < item.until && item.until <= now;
        });
        if (hasExpired
            || (m_tracker->isBusy() && std::abs(m_assessedAt.secsTo(now)) >= interval.count()))
            advanceIncidents();
        storeChanges();
        return;
    }
    const QDateTime now = m_now();
    if (m_view.snapshot)
        m_assessment.advance(*m_view.snapshot, *snapshot);
    else
        m_assessment = HealthAssessment(*snapshot);
    m_view
        = {snapshot, {}, m_assessment.guests(), m_assessment.replication(), m_assessment.apart()};
    m_fenceLoop.record(*snapshot, m_view.guests, now);
    m_failures.record(*snapshot, now);
    m_configuration.update(*snapshot, m_output);
    assess();
    m_past.homes.record(m_view.guests, now);
    m_view.homes = m_past.homes.all();
    m_past.lanes.record(m_view, now);
    m_past.log.add(events, now);

    m_tracker->processSnapshot();
    if (m_tracker->isBusy() && (!m_incidentTimer.isActive() || !m_tracker->isSteady()))
        m_incidentTimer.start(incidentInterval);
    storeChanges();
    emit changed(events);
}

void ClusterMonitor::restart(const SnapshotPtr &snapshot, const ClusterPast &past,
                             const QList<IncidentRecord> &recorded)
{
    m_past.log = past.log;
    m_past.lanes.clear(); // an assignment would not increase the revision
    m_past.lanes.restoreStored(past.lanes.lanes());
    m_past.homes = past.homes;
    m_fenceLoop = {};
    m_failures = {};
    m_laterFaults = {};
    m_problemAges.clear();
    m_incidents->replace(recorded);
    // The tracker still links the problems to their incidents.
    auto unlisted = std::make_unique<IncidentStore>();
    unlisted->replace(recorded);
    startTracking(*unlisted);
    m_hiddenIncidents = std::move(unlisted);
    m_view = {};
    update(snapshot, {});
}

void ClusterMonitor::setRecordedIncidents(const QList<IncidentRecord> &recorded)
{
    const QList<IncidentRecord> before = m_incidents->records();
    m_incidents->replace(recorded);
    for (const IncidentRecord &record : recorded) {
        const IncidentRecord *known = firstWith(before, &IncidentRecord::id, record.id);
        if (record.until.isValid() && (!known || !known->until.isValid()))
            summarize(record);
    }
}

void ClusterMonitor::refreshAges()
{
    const qsizetype before = m_problemAges.size();
    assess();
    // Evidence can become stale, and an acceptance can expire, without a new snapshot.
    const bool mayHaveChanged = before != m_problemAges.size() || !m_acceptances.isEmpty();
    if (mayHaveChanged && !m_incidentTimer.isActive())
        m_incidentTimer.start(incidentInterval);
}

void ClusterMonitor::recordTo(History *history)
{
    m_recorder.reset();
    if (!history)
        return;
    m_recorder = std::make_unique<PastRecorder>(*history, m_past, m_opened, m_now);
    connect(m_recorder.get(), &PastRecorder::loaded, this, &ClusterMonitor::restore);
    storeChanges();
}

void ClusterMonitor::restore(Past stored)
{
    // This session has its own record of the time since it was opened.
    const qint64 opened = m_opened.toMSecsSinceEpoch();
    const qint64 now = m_now().toMSecsSinceEpoch();
    stored.notes.removeIf([&](const PastNote &note) {
        return note.at > opened && note.at <= now && note.subject != PastNote::permanentSubject;
    });
    const RestoredPast restored = restoredHistory(stored, m_opened);
    if (!std::exchange(m_restored, true)) {
        m_past.lanes.restoreStored(restored.lanes);
        m_past.log.restoreStored(restored.events);
        markOutagesInLanes();
    }
    m_past.homes.restoreStored(restored.homes);
    m_view.homes = m_past.homes.all();
    emit changed({});
}

void ClusterMonitor::storeChanges()
{
    if (m_recorder) {
        m_recorder->writeChanges();
        return;
    }
    // The changes are discarded so that they do not accumulate. A new recorder catches up from
    // m_past.
    m_past.lanes.takeChanges();
}
} // namespace Core
