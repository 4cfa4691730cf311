// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidenttracker.h"

#include "core/incidents/expectation.h"
#include "core/incidents/explanations.h"
#include "core/incidents/incidentactions.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
// The part of IncidentTracker that assigns a condition to an incident, or opens a new one.
namespace
{
// In seconds.
constexpr qint64 eventLeadTime = 5;
constexpr qint64 resultIsStableAfter = 10;
constexpr qint64 confirmedAfterRestart = 5;

const QString wasClusterMarker = u"cluster-was-seen"_s;

bool isPerSubject(IncidentFamily family)
{
    return family == IncidentFamily::Membership || family == IncidentFamily::Guest
        || family == IncidentFamily::GuestRunsTwice || family == IncidentFamily::Maintenance;
}

bool belongsTo(const IncidentCondition &condition, const IncidentRecord &record)
{
    const IncidentFamily family = familyOf(condition.type);
    if (family != familyOf(record.type)
        || (isPerSubject(family) && condition.subject != record.subject))
        return false;
    return !isTrackedByProblem(record.type, record.subject)
        || haveProblemInCommon({condition.problem}, record.problems);
}

// Each problem has its own delay. The resources of one DRBD link share theirs.
QString delayKeyOf(const IncidentCondition &condition)
{
    if (isTrackedByProblem(condition.type, condition.subject))
        return problemTopicOf(condition.problem);
    if (condition.type == IncidentType::GuestFailure && condition.severity == VerdictState::Warning)
        return condition.problem;
    return isPerSubject(familyOf(condition.type)) ? condition.subject : QString();
}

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

QString problemCodeOf(const QString &id)
{
    return id.section(u':', 0, 0);
}
} // namespace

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
    incident.followOutages(m_outages.all(), moment);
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
                                 const TrackedMoment &moment)
{
    if (reachableNodeCount(*moment.view.snapshot) > 0 && isAnyQuorate(*moment.view.snapshot))
        m_store.setMarker(wasClusterMarker, u"1"_s);
    const QList<GuestOutage> outages = m_outages.all();
    const QStringList stranded = m_stranded.problems();
    const ExplanationSources sources{conditions, m_incidents, outages, m_intact, moment, stranded};
    const ConditionTimes earlier = std::exchange(m_firstSeen, {});
    Presence presence;
    m_incidentByProblem.clear();
    m_isSteady = true;
    for (const IncidentCondition &condition : conditions) {
        TrackedIncident *incident = incidentFor(condition, moment);
        const QString cover = stopOrBootIncidentId(moment.now);
        const bool isCovered = ClusterStop::involves(condition)
            && (m_stop.isPlanned(moment.now) || (!incident && !cover.isEmpty()));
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
