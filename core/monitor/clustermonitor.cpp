// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/clustermonitor.h"

#include "core/base/whendone.h"
#include "core/collect/snapshotstore.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentidentity.h"
#include "core/incidents/incidentstore.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/incidenttracker.h"
#include "core/model/facts/firstof.h"
#include "core/monitor/assessment.h"
#include "core/monitor/pastnotes.h"
#include "core/monitor/pastrecorder.h"

#include <QFuture>
#include <QScopedValueRollback>
#include <QThreadPool>

#include <tuple>
#include <utility>

namespace Core
{
namespace
{
constexpr std::chrono::seconds incidentInterval{1};
constexpr std::chrono::seconds steadyIncidentInterval{5};

struct PreparedAssessment {
    std::shared_ptr<const Assessment> assessment;
    std::any prepared = {};
};

OutputOf outputFrom(const SnapshotStore::EvidenceOf &evidenceOf)
{
    return [evidenceOf](const EvidenceRef &evidence) {
        const ProbeResult result = evidenceOf(evidence);
        return result.output + result.errors;
    };
}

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
        outputFrom([&store](const EvidenceRef &evidence) {
            return store.evidence(evidence.machine, evidence.probe);
        }))
{
    m_store = &store;
    connect(&store, &SnapshotStore::published, this, &ClusterMonitor::update);
}

ClusterMonitor::ClusterMonitor(const SnapshotPtr &first, std::function<QDateTime()> now, AgeOf age,
                               std::function<QByteArray(const EvidenceRef &)> output)
    : m_now(std::move(now)), m_age(std::move(age)), m_output(std::move(output)), m_opened(m_now()),
      m_assessment(std::make_shared<const Assessment>()),
      m_incidents(std::make_unique<IncidentStore>())
{
    m_incidentTimer.setInterval(incidentInterval);
    connect(&m_incidentTimer, &QTimer::timeout, this,
            [this] { request({.advancesIncidents = true}); });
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
        assessNow({}); // the tracker, which evaluates next, must see the stored acceptances
        if (m_isAssessing) // that assessment lacks the stored incidents
            request({.announcesChange = true});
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
    OutputOf output;
    if (m_output) {
        output = [this](const EvidenceRef &evidence) {
            return m_outputOfChange ? m_outputOfChange(evidence) : m_output(evidence);
        };
    }
    m_tracker = std::make_unique<IncidentTracker>(
        store, IncidentTracker::Sources{m_view, m_past.log, m_now, output});
}

void ClusterMonitor::assessOn(QThreadPool &pool)
{
    Q_ASSERT(m_store);
    m_pool = &pool;
}

void ClusterMonitor::setPreparation(Preparation preparation)
{
    if (std::exchange(m_preparation, preparation) == preparation)
        return;
    ++m_preparationRevision;
    m_prepared.reset();
}

void ClusterMonitor::followAuditLog(Journal &journal, const QString &cluster)
{
    m_tracker->followAuditLog(journal, cluster);
}

void ClusterMonitor::setSetupProblems(const Problems &problems)
{
    if (std::exchange(m_setupProblems, problems) != problems)
        request({.announcesChange = true});
}

void ClusterMonitor::setForeignIncidents(const QList<IncidentRecord> &records)
{
    m_foreignIncidents = std::make_unique<QList<IncidentRecord>>(records);
    m_hasStoredIncidents = true;
    refreshAges();
}

void ClusterMonitor::update(const SnapshotPtr &snapshot, const QList<Event> &events)
{
    request({.snapshot = snapshot,
             .events = events,
             .output = m_pool ? outputFrom(m_store->frozenEvidence()) : m_output});
}

void ClusterMonitor::refreshAges()
{
    request({.refreshesAges = true});
}

void ClusterMonitor::applyAcceptanceChanges()
{
    if (m_assessment->acceptances() != m_incidents->acceptances())
        request({.advancesIncidents = true, .announcesChange = true});
}

void ClusterMonitor::request(AssessmentRequest request)
{
    if (m_pool) {
        m_waiting.add(request);
        assessNextInBackground();
        return;
    }
    takeIfOnlyCountersChanged(request);
    if (request.isEmpty())
        return;
    const qsizetype problemCount = m_assessment->problemAges().size();
    assessNow(request);
    followUp(request, problemCount);
}

void ClusterMonitor::assessNextInBackground()
{
    while (!m_isAssessing && !m_waiting.isEmpty()) {
        AssessmentRequest request = m_waiting.take();
        takeIfOnlyCountersChanged(request);
        if (!request.isEmpty())
            assessInBackground(request);
    }
}

// The job holds only copies, so the monitor may be destroyed while it runs.
void ClusterMonitor::assessInBackground(const AssessmentRequest &request)
{
    m_isAssessing = true;
    const auto job = [earlier = m_assessment, homes = m_past.homes,
                      preparation = m_preparation](const AssessmentInput &input) {
        PreparedAssessment result{std::make_shared<const Assessment>(earlier->next(input))};
        if (preparation) {
            ClusterView view = result.assessment->view();
            GuestHomes newHomes = homes;
            newHomes.record(view.guests, input.now);
            view.homes = newHomes.all();
            result.prepared = preparation(view, input.age, input.now);
        }
        return result;
    };
    const auto take = [this, request,
                       revision = m_preparationRevision](const PreparedAssessment &result) {
        // The tracker would otherwise alert about a problem that has just been accepted.
        if (result.assessment->acceptances() != m_incidents->acceptances())
            return assessInBackground(request);
        const qsizetype problemCount = m_assessment->problemAges().size();
        // Freeing the data of a thousand guests takes milliseconds, so the pool gets the last
        // reference to whatever the monitor, the tracker and the pages are about to replace.
        auto outdated = std::tuple(m_assessment, m_prepared, m_tracker->earlierViews());
        show(result.assessment, revision == m_preparationRevision ? result.prepared : std::any());
        followUp(request, problemCount);
        m_isAssessing = false;
        assessNextInBackground();
        QMetaObject::invokeMethod(
            this,
            [this, outdated = std::move(outdated)]() mutable {
                m_pool->start([last = std::move(outdated)] {});
            },
            Qt::QueuedConnection); // after the pages, which follow in the next turn
    };
    whenDone(QtFuture::makeReadyFuture(inputFor(request)).then(m_pool, job), this, take);
}

// Such a snapshot needs no assessment, so it is removed from the request.
void ClusterMonitor::takeIfOnlyCountersChanged(AssessmentRequest &request)
{
    if (!request.snapshot || !request.events.isEmpty() || !m_view.snapshot
        || !equalIgnoringCounters(*m_view.snapshot, *request.snapshot))
        return;
    m_view.snapshot = std::exchange(request.snapshot, {}); // readers poll it for ages and counters
    const auto interval = m_tracker->isSteady() ? steadyIncidentInterval : incidentInterval;
    const QDateTime &assessedAt = m_assessment->time();
    const QDateTime now = m_now();
    const bool hasExpired
        = std::ranges::any_of(m_assessment->acceptances(), [&](const Acceptance &item) {
              return assessedAt < item.until && item.until <= now;
          });
    if (hasExpired || (m_tracker->isBusy() && std::abs(assessedAt.secsTo(now)) >= interval.count()))
        request.advancesIncidents = true;
    storeChanges();
}

AssessmentInput ClusterMonitor::inputFor(const AssessmentRequest &request) const
{
    return {.snapshot = request.snapshot ? request.snapshot : m_view.snapshot,
            .isNewSnapshot = request.snapshot != nullptr,
            .now = m_now(),
            .opened = m_opened,
            .age = m_pool ? m_store->frozenAges() : m_age,
            .output = request.output,
            .incidents = m_foreignIncidents ? *m_foreignIncidents : m_incidents->records(),
            .hasStoredIncidents = m_hasStoredIncidents,
            .acceptances = m_incidents->acceptances(),
            .setupProblems = m_setupProblems};
}

void ClusterMonitor::assessNow(const AssessmentRequest &request)
{
    show(std::make_shared<const Assessment>(m_assessment->next(inputFor(request))), {});
}

// The only place where the view gets other states, and it replaces all of them.
void ClusterMonitor::show(std::shared_ptr<const Assessment> assessment, std::any prepared)
{
    m_view = assessment->view();
    m_view.homes = m_past.homes.all();
    m_assessment = std::move(assessment);
    m_prepared = std::move(prepared);
}

void ClusterMonitor::followUp(const AssessmentRequest &request, qsizetype earlierProblemCount)
{
    const bool announces = request.snapshot || request.announcesChange;
    QList<Event> events = request.events;
    if (m_store && m_assessment->failoverEvent())
        events << *m_assessment->failoverEvent();
    {
        const QScopedValueRollback changing(m_isChanging, m_isChanging || announces);
        const QScopedValueRollback output(m_outputOfChange, request.output);
        if (request.snapshot)
            recordSnapshot(events);
        if (request.advancesIncidents)
            advanceIncidents();
    }
    if (request.snapshot || request.advancesIncidents)
        storeChanges();
    if (announces)
        emit changed(events);
    if (!request.refreshesAges)
        return;
    // Evidence can become stale, and an acceptance can expire, without a new snapshot.
    const bool mayHaveChanged = earlierProblemCount != m_assessment->problemAges().size()
        || !m_assessment->acceptances().isEmpty();
    if (mayHaveChanged && !m_incidentTimer.isActive())
        m_incidentTimer.start(incidentInterval);
    emit agesRefreshed();
}

void ClusterMonitor::recordSnapshot(const QList<Event> &events)
{
    const QDateTime now = m_now();
    m_past.homes.record(m_view.guests, now);
    m_view.homes = m_past.homes.all();
    m_past.lanes.record(m_view, now);
    m_past.log.add(events, now);
    m_tracker->processSnapshot();
    if (m_tracker->isBusy() && (!m_incidentTimer.isActive() || !m_tracker->isSteady()))
        m_incidentTimer.start(incidentInterval);
}

void ClusterMonitor::advanceIncidents()
{
    m_past.lanes.record(m_view, m_now()); // a problem can change with time alone
    m_tracker->evaluate();
    m_incidents->mergeAcceptances(revocationsOfWorsenedProblems(m_assessment->acceptances(),
                                                                m_view.health.problems, m_now()));
    if (m_tracker->isBusy())
        m_incidentTimer.start(m_tracker->isSteady() ? steadyIncidentInterval : incidentInterval);
    else
        m_incidentTimer.stop();
}

void ClusterMonitor::summarize(const IncidentRecord &ended)
{
    if (!deservesSummary(ended))
        return;
    m_past.lanes.markOutages(ended.outages);
    m_past.log.add({summaryEventOf(ended)}, m_now());
    storeChanges();
    if (!m_isChanging)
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
                         m_hiddenIncidents ? m_incidents.get() : nullptr,
                         m_assessment->problemAges());
}

TrackedProblem ClusterMonitor::withTracking(const Problem &problem) const
{
    return withIncidents({problem}, m_view.health.problems, *m_tracker,
                         m_hiddenIncidents ? m_incidents.get() : nullptr,
                         m_assessment->problemAges())
        .first();
}

ProblemSummary ClusterMonitor::problemSummary(Readings readings) const
{
    return summaryOfRows(m_assessment->problemRows(), readings);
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
    const QList<TrackedProblem> all = withIncidents(candidates, m_view.health.problems, *m_tracker,
                                                    m_hiddenIncidents ? m_incidents.get() : nullptr,
                                                    m_assessment->problemAges());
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

void ClusterMonitor::restart(const SnapshotPtr &snapshot, const ClusterPast &past,
                             const QList<IncidentRecord> &recorded)
{
    m_past.log = past.log;
    m_past.lanes.clear(); // an assignment would not increase the revision
    m_past.lanes.restoreStored(past.lanes.lanes());
    m_past.homes = past.homes;
    m_incidents->replace(recorded);
    // The tracker still links the problems to their incidents.
    auto unlisted = std::make_unique<IncidentStore>();
    unlisted->replace(recorded);
    startTracking(*unlisted);
    m_hiddenIncidents = std::move(unlisted);
    m_assessment = std::make_shared<const Assessment>(m_assessment->withoutPast());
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

void ClusterMonitor::recordTo(History *history)
{
    m_recorder.reset();
    if (!history)
        return;
    using enum PastRecorder::Encoding;
    m_recorder = std::make_unique<PastRecorder>(*history, m_past, m_opened, m_now,
                                                m_pool ? InBackground : AtOnce);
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
    ++m_preparationRevision;
    m_prepared.reset();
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
