// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidenttracker.h"

#include "core/incidents/conditionidentity.h"
#include "core/incidents/expectation.h"
#include "core/incidents/explanations.h"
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
constexpr qint64 eventLeadTime = 5;
constexpr qint64 resultIsStableAfter = 10;
constexpr qint64 confirmedAfterRestart = 5;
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

const QString wasClusterMarker = u"cluster-was-seen"_s;

bool isAnnouncedWithoutCluster(const QString &problem)
{
    static const QStringList families{u"drbd"_s, u"job"_s, u"machine"_s, u"pool"_s, u"repair"_s};
    return families.contains(problem.section(u'.', 0, 0));
}

bool awaitsJobReport(const Machine &machine)
{
    return machine.kind == MachineKind::Node && isMachineReachable(machine)
        && machine.providers.contains(u"jobs"_s) && !machine.jobs.value && !machine.jobs.error;
}

std::optional<ConditionExplanation> explain(std::vector<TrackedIncident> &incidents,
                                            const IncidentCondition &condition,
                                            const ExplanationSources &sources)
{
    for (TrackedIncident &incident : incidents) {
        if (incident.takeAftermath(condition, sources.moment))
            return ConditionExplanation{incident.record().id};
    }
    return explanationOf(condition, sources);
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
    if (std::ranges::any_of(unannounced, isOverdue))
        loss->adoptOutages(unannounced, moment);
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
    const QList<GuestOutage> outages = m_outages.all();
    const Presence presence = applyConditions(conditions, outages, moment);
    followWrites(moment);
    const quint64 firstNewEvent = std::exchange(m_nextEvent, m_sources.log.next());
    for (TrackedIncident &incident : m_incidents) {
        incident.followOutages(outages, moment);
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

// ---- assigning a condition to an incident, or opening a new one

// Skips the incidents of a watcher, or of another process that is currently tracking: those end
// their own incidents.
void IncidentTracker::continueStoredIncidents(const QList<IncidentCondition> &conditions)
{
    for (const IncidentRecord &record : m_store.records()) {
        if (record.until.isValid() || record.origin == IncidentOrigin::Watcher)
            continue;
        if (record.origin == IncidentOrigin::Observed && record.from > m_started)
            continue;
        const bool isTracked
            = std::ranges::any_of(m_incidents, [&](const TrackedIncident &tracked) {
                  const IncidentRecord *stored = findIncident(m_store.records(), tracked.record());
                  return stored && stored->id == record.id;
              });
        const bool isAboutToOpen = record.origin == IncidentOrigin::Logs
            && firstOf(conditions, [&](const auto &item) { return belongsTo(item, record); });
        if (isTracked || isAboutToOpen)
            continue;
        m_incidents.emplace_back(record);
        if (isClusterStop(record))
            m_stop.resume(m_sources.now());
    }
}

TrackedIncident *IncidentTracker::incidentFor(const IncidentCondition &condition,
                                              const TrackedMoment &moment)
{
    const auto isActive = [](const TrackedIncident &tracked) {
        return tracked.isOpen() && !tracked.isRecovering();
    };
    // A node that leaves again before its guests have started has not recovered.
    const auto isRelapse = [](const TrackedIncident &tracked) {
        return tracked.isOpen() && tracked.hasGuestsDown() && !tracked.record().planned
            && familyOf(tracked.record().type) == IncidentFamily::Membership;
    };
    TrackedIncident *ownIncident = firstOf(m_incidents, [&](const TrackedIncident &tracked) {
        return (isActive(tracked) || isRelapse(tracked)) && belongsTo(condition, tracked.record());
    });
    if (ownIncident || familyOf(condition.type) != IncidentFamily::Membership)
        return ownIncident;
    // Until the nodes have rejoined, further losses follow from the first one. The exception is a
    // node that fails while the other one is offline on purpose.
    const bool isNewFailure = condition.type == IncidentType::NodeFailure
        && !findPlannedActionFor(moment.actions, condition, moment.now);
    return firstOf(m_incidents, [&](const TrackedIncident &tracked) {
        return isActive(tracked) && familyOf(tracked.record().type) == IncidentFamily::Membership
            && !(tracked.record().planned && isNewFailure);
    });
}

void IncidentTracker::open(const IncidentCondition &condition, const QDateTime &firstSeen,
                           const TrackedMoment &moment)
{
    QDateTime from = condition.since.isValid() ? std::min(condition.since, firstSeen) : firstSeen;
    // Overlapping incidents are merged, so a recurrence must start after its predecessor.
    for (TrackedIncident &earlier : m_incidents) {
        const bool isSucceeded = earlier.isLingering()
            && familyOf(condition.type) == IncidentFamily::Membership
            && familyOf(earlier.record().type) == IncidentFamily::Membership;
        if (!isSucceeded && !belongsTo(condition, earlier.record()))
            continue;
        if (!earlier.record().until.isValid())
            earlier.end(moment);
        from = std::max(from, earlier.record().until);
    }
    const IncidentTopology before = m_healthy.snapshot
        ? incidentTopologyOf(m_healthy, std::min(m_healthyAt, from))
        : IncidentTopology();
    TrackedIncident &incident
        = m_incidents.emplace_back(condition, from, moment, predictionsBefore(from), before);
    incident.addOutages(m_outages.all(), moment);
    if (!m_healthy.snapshot)
        incident.inferOutages(moment.view);
    // Failover is often found not ready when another incident ends. Earlier events belong to that
    // one.
    const qint64 lead = condition.type == IncidentType::FailoverNotReady ? 0 : eventLeadTime;
    const QDateTime firstEvent = incident.record().from.addSecs(-lead);
    const QList<TimedEvent> &events = m_sources.log.events(); // newest first
    for (auto event = events.crbegin(); event != events.crend(); ++event) {
        if (event->at >= firstEvent && event->number < m_nextEvent
            && !EventLog::isFromHistory(*event))
            incident.addEvent(*event, moment);
    }
    incident.addActions(m_actions.forTimelines());
}

// Problems of one kind that become due together, such as those of fifty guests, are one incident.
TrackedIncident &IncidentTracker::openOrJoin(const IncidentCondition &condition,
                                             const QDateTime &firstSeen,
                                             const TrackedMoment &moment)
{
    TrackedIncident *sibling = firstOf(m_incidents, [&](const TrackedIncident &tracked) {
        const IncidentRecord &record = tracked.record();
        return tracked.isOpen() && tracked.openedAt() == moment.now && !record.planned
            && record.type == condition.type && record.severity == condition.severity
            && problemCodeOf(record.problems.value(0)) == problemCodeOf(condition.problem);
    });
    if (sibling && !condition.since.isValid()
        && isTrackedByProblem(condition.type, condition.subject)) {
        sibling->join(condition, moment);
        return *sibling;
    }
    open(condition, firstSeen, moment);
    return m_incidents.back();
}

bool IncidentTracker::isDueAcrossRestart(const IncidentCondition &condition,
                                         const QDateTime &firstSeen, const QDateTime &now) const
{
    if (m_started.secsTo(firstSeen) > firstPollsDuration
        || firstSeen.secsTo(now) < confirmedAfterRestart)
        return false;
    const QDateTime earlier
        = savedStartOfDelay(m_store, {condition.type, delayKeyOf(condition)}, m_started);
    return earlier.isValid() && earlier.secsTo(now) >= condition.delay.count();
}

bool IncidentTracker::isDue(const IncidentCondition &condition, const QDateTime &firstSeen,
                            const QDateTime &now) const
{
    // This drill is shorter than the usual delay.
    if (condition.type == IncidentType::QuorumServerLost) {
        if (const JournalEntry *action
            = findPlannedActionFor(m_actions.all(), condition, firstSeen);
            action && !drillCodeOf(*action).isEmpty())
            return true;
    }
    // The result of an action is recorded before the next action can mask it for a while.
    if (isTrackedByProblem(condition.type, condition.subject)
        && firstSeen.secsTo(now) >= resultIsStableAfter) {
        const auto expected
            = expectationOf(condition.problem, condition.guest, firstSeen, m_actions.all());
        if (expected && expected->isResult && expected->action->outcome && now < expected->until)
            return true;
    }
    // The problems that a session starts with become due together, so that they are announced once.
    const bool isInitial = isTrackedByProblem(condition.type, condition.subject)
        && !condition.isUnknown && condition.severity == VerdictState::Warning
        && m_started.secsTo(firstSeen) <= firstPollsDuration;
    const QDateTime since = isInitial ? std::min(m_started, firstSeen) : firstSeen;
    return (since.secsTo(now) >= condition.delay.count()
            || isDueAcrossRestart(condition, firstSeen, now))
        && !m_startQueue.explains(condition, now);
}

bool IncidentTracker::mayOpen(const IncidentCondition &condition, const QDateTime &firstSeen,
                              const QDateTime &now)
{
    // Another process may have logged the action that caused the condition.
    if (m_store.isLoading() || m_actions.awaitFreshRead())
        return false;
    if (m_started.secsTo(now) < confirmedAfterRestart
        && std::ranges::any_of(m_sources.view.snapshot->machines, awaitsJobReport))
        return false;
    if (awaitsSetup(condition, m_actions.all(), m_failoverReadyAt, now))
        return false;
    if (!isTrackedByProblem(condition.type, condition.subject) || condition.planned
        || isAnnouncedWithoutCluster(condition.problem))
        return true;
    const bool isBeingSetUp = m_store.marker(wasClusterMarker).isEmpty()
        && std::ranges::all_of(nodesOf(*m_sources.view.snapshot), [this](const NodeName &name) {
                                  const Machine &node = machineOf(*m_sources.view.snapshot, name);
                                  return isMachineReachable(node) && !loginLacksRights(node);
                              });
    // A passing side effect does not deserve an incident, not even a planned one.
    const auto expected
        = expectationOf(condition.problem, condition.guest, firstSeen, m_actions.all());
    return !isBeingSetUp && (!expected || expected->isResult || expected->until <= now);
}

// The id of the incident that explains a cluster that is stopping or starting; empty if there is
// none.
QString IncidentTracker::stopOrBootIncidentId(const QDateTime &now) const
{
    const TrackedIncident *cover = firstOf(m_incidents, [&](const TrackedIncident &tracked) {
        if (m_stop.isPlanned(now))
            return tracked.isOpen() && isClusterStop(tracked.record());
        return tracked.isOpen() && m_stop.isBooting(now)
            && tracked.record().type == IncidentType::ClusterUnreachable;
    });
    return cover ? cover->record().id : QString();
}

IncidentTracker::Presence
IncidentTracker::applyConditions(const QList<IncidentCondition> &conditions,
                                 const QList<GuestOutage> &outages, const TrackedMoment &moment)
{
    if (reachableNodeCount(*moment.view.snapshot) > 0 && isAnyQuorate(*moment.view.snapshot))
        m_store.setMarker(wasClusterMarker, u"1"_s);
    const QStringList stranded = m_stranded.problems();
    const ExplanationSources sources{conditions, m_incidents, outages, m_intact, moment, stranded};
    const ConditionTimes earlier = std::exchange(m_firstSeen, {});
    Presence presence;
    m_incidentByProblem.clear();
    m_isSteady = true;
    for (const IncidentCondition &condition : conditions) {
        TrackedIncident *incident = incidentFor(condition, moment);
        const QString cover = stopOrBootIncidentId(moment.now);
        const bool isCovered = (m_stop.isPlanned(moment.now) || (!incident && !cover.isEmpty()))
            && ClusterStop::involves(condition);
        if (isCovered) {
            if (incident && incident->seemsRecovered()) // the stop does not prolong it
                std::exchange(incident, nullptr)->end(moment);
            presence.open << cover << (incident ? incident->record().id : QString());
            m_incidentByProblem.insert(condition.problem, cover);
            continue;
        }
        if (condition.isAccepted) {
            // A mode stays open, so that it is announced when the acceptance expires.
            const bool isMode = incident && condition.planned && incident->record().planned;
            (isMode ? presence.open : presence.accepted)
                << (incident ? incident->record().id : QString());
            continue;
        }
        if (const auto explanation
            = incident ? std::nullopt : explain(m_incidents, condition, sources)) {
            m_incidentByProblem.insert(condition.problem, explanation->incident);
            if (condition.problem.startsWith("guest."_L1))
                presence.explainedGuests << condition.guest;
            continue;
        }
        const ConditionKey key{condition.type, delayKeyOf(condition)};
        const QDateTime firstSeen = std::min(earlier.value(key, moment.now), moment.now);
        m_firstSeen.insert(key, firstSeen);
        const bool hasLasted = isDue(condition, firstSeen, moment.now);
        if (!incident && hasLasted && mayOpen(condition, firstSeen, moment.now))
            incident = &openOrJoin(condition, firstSeen, moment);
        m_isSteady = m_isSteady && incident && hasLasted;
        if (!incident)
            continue;
        if (condition.isExplained && condition.type == IncidentType::GuestFailure)
            presence.explainedGuests << condition.guest;
        presence.open << incident->record().id;
        m_incidentByProblem.insert(condition.problem, incident->record().id);
        if (hasLasted)
            incident->observe(condition, moment);
        else
            incident->holdOpen();
    }
    return presence;
}
} // namespace Core
