// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidenttracker.h"

#include "core/incidents/expectation.h"
#include "core/incidents/incidentactions.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"

#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
using namespace Qt::StringLiterals;

// In seconds.
constexpr qint64 maxDrainPause = 30;
constexpr qint64 outageIsAdoptedAfter = 30;
constexpr qint64 separationEffectWindow = 60;
constexpr qint64 longestPause = 600; // a longer pause means that this computer was suspended
constexpr qint64 completionWindow = 600; // an action may end after its incident
constexpr qint64 guestRecoveryWindow = 86'400;
constexpr qsizetype predictionsKept = 8;

constexpr std::chrono::seconds auditLogInterval{5};
constexpr std::chrono::seconds steadyAuditLogInterval{60};

bool isLeavingItsNode(const GuestView &guest)
{
    return guest.service
        && (guest.service->state == ServiceState::Stopping
            || guest.service->state == ServiceState::Starting
            || guest.service->state == ServiceState::Migrating);
}

bool isLongLivedCondition(const IncidentCondition &condition)
{
    return condition.type == IncidentType::Problem
        || condition.type == IncidentType::FailoverNotReady;
}
} // namespace

IncidentTracker::IncidentTracker(IncidentStore &store, Sources sources)
    : m_store(store), m_sources(std::move(sources)), m_started(m_sources.now()),
      m_actions(m_sources.now)
{
    connect(&m_actions, &RecentActions::changed, this, [this] {
        for (TrackedIncident &incident : m_incidents)
            incident.addActions(m_actions.forTimelines());
        evaluate();
    });
    connect(&store, &IncidentStore::loaded, this, &IncidentTracker::evaluate);
    // Runs immediately, because a one-shot command exits as soon as it has read the logs.
    connect(&store, &IncidentStore::changed, this, [this] {
        if (std::ranges::any_of(m_store.records(), [](const IncidentRecord &record) {
                return record.origin == IncidentOrigin::Logs && !record.until.isValid();
            }))
            evaluate();
    });
}

IncidentTracker::~IncidentTracker() = default;

void IncidentTracker::followAuditLog(Journal &journal, const QString &cluster)
{
    m_actions.follow(journal, cluster);
}

void IncidentTracker::processSnapshot()
{
    const QDateTime now = m_sources.now();
    const ClusterSnapshot &snapshot = *m_sources.view.snapshot;
    m_outages.forgetEndedBefore(now.addSecs(-completionWindow));
    m_outages.record(m_sources.view.guests, snapshot, now);
    if (areNodesSeparated(snapshot))
        m_separatedAt = now;
    evaluate();
}

void IncidentTracker::recordPredictions(const QDateTime &now)
{
    const QList<Prediction> &failures = m_sources.view.health.failures;
    if (m_predictions.isEmpty() || m_predictions.last().failures != failures)
        m_predictions << TimedPredictions{now, failures};
    else // a shared list is compared without reading it
        m_predictions.last().failures = failures;
    if (m_predictions.size() > predictionsKept)
        m_predictions.removeFirst();
}

// The survivor may report the first effects of a failure, such as a lost DRBD peer, while the dead
// node still counts as reachable. Predictions from that time already contain the failure.
QList<Prediction> IncidentTracker::predictionsBefore(const QDateTime &time) const
{
    const auto latest
        = std::find_if(m_predictions.crbegin(), m_predictions.crend(),
                       [&time](const TimedPredictions &entry) { return entry.since <= time; });
    return latest == m_predictions.crend() ? QList<Prediction>() : latest->failures;
}

QList<IncidentCondition> IncidentTracker::currentConditions(const QDateTime &now)
{
    const ClusterView &view = m_sources.view;
    const ClusterSnapshot &snapshot = *view.snapshot;
    if (firstWith(view.health.problems, &Problem::kind, ProblemKind::NodeMaintenance)
        && std::ranges::any_of(view.guests, isLeavingItsNode))
        m_drainingAt = now;
    const ConditionContext context{.isDraining = m_drainingAt.isValid()
                                       && m_drainingAt.secsTo(now) < maxDrainPause,
                                   .wereSeparated = m_separatedAt.isValid()
                                       && m_separatedAt.secsTo(now) < separationEffectWindow,
                                   .allJoinedAt = m_intactAt,
                                   .leftCleanly = m_leftCleanly};
    QList<IncidentCondition> conditions = conditionsOf(view, context);
    for (const IncidentCondition &condition : std::as_const(conditions)) {
        if (condition.departure == Departure::Clean && !m_leftCleanly.contains(condition.subject))
            m_leftCleanly << condition.subject;
    }
    const bool isIntact = haveAllNodesJoined(snapshot)
        && reachableNodeCount(snapshot) == nodesOf(snapshot).size()
        && std::ranges::none_of(conditions, [](const IncidentCondition &condition) {
                              return familyOf(condition.type) == IncidentFamily::Membership;
                          });
    if (!isIntact)
        return conditions;
    m_intact = view;
    m_intactAt = now;
    m_leftCleanly.clear();
    if (view.health.nextFailure.state == VerdictState::Ok)
        m_failoverReadyAt = now;
    recordPredictions(now);
    m_separatedAt = {};
    if (std::ranges::all_of(conditions, isLongLivedCondition)) {
        m_healthy = view;
        m_healthyAt = now;
    }
    return conditions;
}

void IncidentTracker::followClusterStop(QList<IncidentCondition> &conditions, const QDateTime &now)
{
    m_stop.update(m_sources.view, clusterStopIntent(m_actions.all(), m_healthyAt, now), now);
    if (m_stop.isPlanned(now))
        conditions.prepend(ClusterStop::condition());
}

void IncidentTracker::addEvents(TrackedIncident &incident, quint64 firstNumber,
                                const TrackedMoment &moment) const
{
    const QList<TimedEvent> &events = m_sources.log.events(); // newest first
    const auto older = std::ranges::find_if(
        events, [firstNumber](const TimedEvent &event) { return event.number < firstNumber; });
    for (auto event = std::make_reverse_iterator(older); event != events.crend(); ++event)
        incident.addEvent(*event, moment);
}

// A guest that planned work had stopped cannot start while its node is lost, so the alert about
// that node must name it. That alert names the other unannounced outages too, so that it is the
// only one.
void IncidentTracker::adoptOutages(const QSet<int> &guests, const TrackedMoment &moment)
{
    const auto isAlerting = [](const TrackedIncident &tracked) {
        return tracked.isOpen() && !tracked.record().planned;
    };
    TrackedIncident *loss = firstOf(m_incidents, [&](const TrackedIncident &tracked) {
        return isAlerting(tracked) && !tracked.isRecovering()
            && familyOf(tracked.record().type) == IncidentFamily::Membership;
    });
    if (!loss)
        return;
    QList<GuestOutage> unannounced = m_outages.all();
    unannounced.removeIf([&](const GuestOutage &outage) {
        const auto namesGuest = [&](const TrackedIncident &tracked) {
            return isAlerting(tracked)
                && tracked.hasGuestDown(shortGuestName(outage.guest, outage.name));
        };
        return outage.until.isValid() || outage.from.secsTo(moment.now) < outageIsAdoptedAfter
            || std::ranges::any_of(m_incidents, namesGuest);
    });
    const auto isOverdue = [&](const GuestOutage &outage) {
        const auto expected = expectationOf(Problem{.kind = ProblemKind::GuestDown}.id(),
                                            outage.guest, outage.from, moment.actions);
        return guests.contains(outage.guest) && (!expected || expected->until <= moment.now);
    };
    if (std::ranges::none_of(unannounced, isOverdue))
        return;
    for (const GuestOutage &outage : std::as_const(unannounced))
        loss->adoptOutage(outage, moment);
}

// A loss is never part of planned work, so it raises an alert even if nothing else has.
void IncidentTracker::addLoss(const ObservedLoss &loss, const TrackedMoment &moment)
{
    const auto isConcerned
        = [&loss](const TrackedIncident &tracked) { return tracked.concernsLoss(loss); };
    const auto isAlerting = [&isConcerned](const TrackedIncident &tracked) {
        return isConcerned(tracked) && !tracked.record().planned;
    };
    const IncidentCondition own = loss.volume.isEmpty()
        ? IncidentCondition{.type = IncidentType::GuestFailure,
                            .subject = loss.owner,
                            .guest = loss.guest}
        : IncidentCondition{.type = IncidentType::ReplicationLost, .subject = loss.volume.text()};
    if (!firstOf(m_incidents, isConcerned))
        open(own, moment.now, moment);
    const TrackedIncident *announcing = firstOf(m_incidents, isAlerting);
    if (!announcing)
        announcing = firstOf(m_incidents, isConcerned);
    for (TrackedIncident &incident : m_incidents) {
        using enum TrackedIncident::LossRole;
        if (isConcerned(incident))
            incident.addLoss(loss, &incident == announcing ? Announces : States, moment);
    }
}

void IncidentTracker::followWrites(const TrackedMoment &moment)
{
    const StrandedWrites::News stranded = m_strandedWrites.observe(moment.view);
    for (const StrandedGuest &guest : stranded.returned) {
        for (TrackedIncident &incident : m_incidents)
            incident.noteReturnToDisks(guest.guest, guest.holder, moment.now);
    }
    for (const ObservedLoss &loss :
         m_unreplicated.observe(moment.view, moment.now) + stranded.losses)
        addLoss(loss, moment);
}

void IncidentTracker::evaluate()
{
    if (m_isEvaluating)
        return;
    const QScopedValueRollback evaluating(m_isEvaluating, true);
    const QDateTime now = m_sources.now();
    m_actions.observe(*m_sources.view.snapshot);
    const TrackedMoment moment{m_sources.view, now, m_sources.output, m_actions.all()};
    const bool wasPaused = std::exchange(m_evaluated, now).secsTo(now) > longestPause;
    const bool isClusterUnreachable = reachableNodeCount(*moment.view.snapshot) == 0;
    if (wasPaused)
        m_firstSeen.clear();
    for (TrackedIncident &incident : m_incidents) {
        const bool expectsUnreachable = incident.record().type == IncidentType::ClusterUnreachable
            || isClusterStop(incident.record());
        if (wasPaused || (isClusterUnreachable && !expectsUnreachable))
            incident.interrupt();
    }
    QList<IncidentCondition> conditions = currentConditions(now);
    m_startQueue.update(moment.view, conditions, now);
    if (!m_store.isLoading())
        continueStoredIncidents(conditions);
    followClusterStop(conditions, now);
    m_stranded.update(m_incidents, moment);
    const Presence presence = applyConditions(conditions, moment);
    followWrites(moment);
    const quint64 firstNewEvent = std::exchange(m_nextEvent, m_sources.log.next());
    for (TrackedIncident &incident : m_incidents) {
        incident.followOutages(m_outages.all(), moment);
        if (incident.record().until.isValid())
            continue;
        addEvents(incident, firstNewEvent, moment);
        if (incident.isLingering()) {
            incident.endIfGuestsRun(moment);
            continue;
        }
        const QString &id = incident.record().id;
        if (!presence.open.contains(id) && presence.accepted.contains(id))
            incident.endAsAccepted(moment);
        else if (!presence.open.contains(id))
            incident.checkRecovery(moment);
        m_isSteady = m_isSteady && incident.isSteady()
            && isTrackedByProblem(incident.record().type, incident.record().subject);
    }
    adoptOutages(presence.explainedGuests, moment);
    // A setup may be forming the cluster, which must be known by the time a condition is due.
    if (!m_incidents.empty() || (isBusy() && !m_intactAt.isValid()))
        m_actions.readIfOlderThan(m_isSteady ? steadyAuditLogInterval : auditLogInterval);
    publish(now);
}

void IncidentTracker::publish(const QDateTime &now)
{
    QList<IncidentRecord> changed;
    for (TrackedIncident &incident : m_incidents) {
        if (incident.takeChangedFlag())
            changed << incident.record();
    }
    std::erase_if(m_incidents, [&now](const TrackedIncident &candidate) {
        const qint64 kept = candidate.hasGuestsDown() ? guestRecoveryWindow : completionWindow;
        return !candidate.isOpen() && candidate.record().until.secsTo(now) > kept;
    });
    m_store.update(changed);
}

bool IncidentTracker::isBusy() const
{
    return !m_firstSeen.isEmpty() || !m_incidents.empty();
}

const IncidentRecord *IncidentTracker::recordOf(const QString &incident) const
{
    const TrackedIncident *tracked
        = firstOf(m_incidents, [&incident](const TrackedIncident &candidate) {
              return candidate.record().id == incident;
          });
    return tracked && tracked->isOpen() ? findIncident(m_store.records(), tracked->record())
                                        : nullptr;
}

void IncidentTracker::stop()
{
    const QDateTime now = m_sources.now();
    for (TrackedIncident &incident : m_incidents) {
        if (incident.isOpen())
            incident.noteMonitoringStopped(now);
    }
    if (m_started.secsTo(now) > firstPollsDuration) // until then, unknown facts are normal
        saveRunningDelays(m_store, m_firstSeen, now);
    publish(now);
}

} // namespace Core
