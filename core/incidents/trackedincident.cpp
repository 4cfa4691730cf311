// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/trackedincident.h"

#include "core/incidents/auditedincidents.h"
#include "core/incidents/evidencequote.h"
#include "core/incidents/guestrecovery.h"
#include "core/incidents/incidentactions.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentrecovery.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/newerwritesfate.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/health/savedcopies.h"
#include "core/model/prediction/clusterkind.h"

#include <QRandomGenerator>

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
using namespace Qt::StringLiterals;

// In seconds.
constexpr qint64 causeSettlesWithin = 30; // the BMC is polled less often than the nodes
constexpr qint64 fenceTakesEffectWithin = 60;
constexpr qint64 volumesAreListedWithin = 70; // seconds; one period of the probe
constexpr qint64 handoverEndsWithin = 300; // time to move the guests of a node that left cleanly

Message titleOf(const IncidentCondition &condition, const ClusterView &view)
{
    if (!condition.title.isEmpty())
        return condition.title;
    const GuestView *guest = guestOf(view, condition.guest);
    const bool isAboutGuest = guest && shortGuestName(guest->id, guest->name) == condition.subject;
    return incidentTitle(condition.type,
                         isAboutGuest ? longGuestName(guest->id, guest->name) : condition.subject);
}

QString newIncidentId(const QDateTime &from)
{
    return from.toUTC().toString(u"yyyyMMdd-HHmmss-"_s)
        + u"%1"_s.arg(QRandomGenerator::global()->bounded(0x10000), 4, 16, '0'_L1);
}

} // namespace

TrackedIncident::TrackedIncident(const IncidentCondition &condition, const QDateTime &from,
                                 const TrackedMoment &moment, QList<Prediction> predictions,
                                 IncidentTopology before)
    : m_record{.id = newIncidentId(from),
               .type = condition.type,
               .subject = condition.subject,
               .severity = condition.severity,
               .planned = condition.planned,
               .from = from,
               .title = titleOf(condition, moment.view),
               .before = std::move(before),
               .during = incidentTopologyOf(moment.view, moment.now)},
      m_term(condition, from), m_openedAt(moment.now), m_predictions(std::move(predictions))
{
    setCause(condition, moment);
    if (const JournalEntry *action = findPlannedActionFor(moment.actions, condition, from)) {
        m_plannedBy = action->id;
        m_record.planned = true;
        m_record.cause = plannedCause(*action);
        m_record.drill = drillCodeOf(*action);
        m_record.causeEvidence = {timelineOf(*action).first()};
    }
    if (condition.removesOnlyMargin || m_record.type == IncidentType::QuorumServerLost)
        m_record.dataLoss = DataLoss::None;
    if (m_record.planned)
        m_record.severity = VerdictState::Warning;
    if (m_record.planned && m_record.type == IncidentType::NodeFailure)
        m_record.title = Message::tr("%1 taken offline", {m_record.subject});
    observe(condition, moment);
}

TrackedIncident::TrackedIncident(IncidentRecord stored)
    : m_record(std::move(stored)), m_published(m_record), m_term(m_record),
      m_restartsWithCurrentData(m_record.outages.isEmpty())
{
    for (const IncidentOutage &outage : std::as_const(m_record.outages)) {
        if (!outage.until.isValid())
            m_down << outage.guest;
    }
    interrupt();
}

bool TrackedIncident::takeChangedFlag()
{
    return std::exchange(m_published, m_record) != m_record;
}

void TrackedIncident::setCause(const IncidentCondition &condition, const TrackedMoment &moment)
{
    m_causeDetail = condition.cause.detail;
    m_record.cause = condition.cause.text;
    m_record.causeIsStated = m_causeDetail == CauseDetail::Stated;
    m_record.causeEvidence.clear();
    for (const CauseEvidence &evidence : condition.cause.evidence) {
        const QByteArray output = moment.output ? moment.output(evidence.output) : QByteArray();
        m_record.causeEvidence << TimelineEntry{
            .at = moment.now,
            .text = evidence.text,
            .source = evidence.output.probe.text(),
            .machine = evidence.output.machine.text(),
            .quote = evidenceExcerpt(output, evidence.output, evidence.keyword)};
    }
}

void TrackedIncident::noteAffectedNodes(const IncidentCondition &condition,
                                        const ClusterSnapshot &snapshot)
{
    const IncidentFamily family = familyOf(condition.type);
    if (family != IncidentFamily::Membership && family != IncidentFamily::Maintenance
        && family != IncidentFamily::Unreachable)
        return;
    const bool affectsAll = condition.type == IncidentType::QuorumLost
        || (condition.subject.isEmpty()
            && (family != IncidentFamily::Maintenance || condition.problem == clusterStopId()));
    for (const NodeName &node : nodesOf(snapshot)) {
        if (affectsAll || node.text() == condition.subject)
            m_affectedNodes << node.text();
    }
}

void TrackedIncident::observe(const IncidentCondition &condition, const TrackedMoment &moment)
{
    const ClusterSnapshot &snapshot = *moment.view.snapshot;
    m_state = State::Observed;
    holdOpen();
    m_observedAt = moment.now;
    m_record.origin = IncidentOrigin::Observed;
    m_guest = condition.guest;
    m_dependents.unite({condition.dependents.cbegin(), condition.dependents.cend()});
    noteAffectedNodes(condition, snapshot);
    markUnplannedIfOverdue(condition, moment);
    const bool isSameType = condition.type == m_record.type && !m_record.planned;
    // A node that was shut down cleanly does not escalate when it also becomes unreachable.
    const bool handoverFailed
        = condition.leavesGuestsDown && m_openedAt.secsTo(moment.now) <= handoverEndsWithin;
    const bool isMoreSevere = isSameType && condition.severity > m_record.severity
        && (familyOf(condition.type) != IncidentFamily::Membership || handoverFailed);
    const bool addsInformation = isSameType && condition.subject == m_record.subject
        && condition.cause.detail > m_causeDetail
        && m_openedAt.secsTo(moment.now) <= causeSettlesWithin
        && (condition.cause.detail >= CauseDetail::Specific || !m_nodeWasUnreachable);
    if (isMoreSevere || (isEscalation(m_record.type, condition.type) && !m_record.planned))
        escalate(condition, moment);
    else if (addsInformation)
        setCause(condition, moment);
    const Machine &node = machineOf(snapshot, NodeName(m_record.subject));
    m_nodeWasUnreachable = m_nodeWasUnreachable || !isMachineReachable(node);
    m_nodeHadLeft = m_nodeHadLeft || isDroppedByPeer(node, snapshot);
    noteProblem(condition, moment);
    noteDataAtRisk(condition);
}

void TrackedIncident::escalate(const IncidentCondition &condition, const TrackedMoment &moment)
{
    m_record.type = condition.type;
    if (!condition.subject.isEmpty())
        m_record.subject = condition.subject;
    m_record.planned = false;
    m_record.severity = std::max(m_record.severity, condition.severity);
    m_record.title = titleOf(condition, moment.view);
    m_record.during = incidentTopologyOf(moment.view, moment.now);
    setCause(condition, moment);
}

void TrackedIncident::holdOpen()
{
    if (m_state == State::WaitingForGuests)
        m_state = State::Observed;
    if (std::exchange(m_recoveredAt, {}).isValid() && m_record.type != IncidentType::NodeFailure)
        m_term.forgetProblems();
}

void TrackedIncident::markUnplannedIfOverdue(const IncidentCondition &condition,
                                             const TrackedMoment &moment)
{
    using enum PlannedTerm::Ruling;
    if (!m_record.planned)
        return;
    const auto ruling
        = m_hasUnexpectedOutage ? Unexpected : m_term.judge(condition, moment.actions, moment.now);
    m_record.plannedUntil = ruling == Planned ? m_term.deadline() : QDateTime();
    if (ruling == Planned)
        return;
    m_record.planned = false;
    if (ruling == Forgotten) {
        m_record.cause = Message::tr(
            "%1. This has lasted for more than four hours: end it, or accept the problem",
            {MessageList{m_record.cause}});
    } else if (ruling == Unexpected || m_record.type != IncidentType::NodeFailure) {
        escalate(condition, moment);
    } else {
        m_record.severity = condition.severity;
        if (ruling == Overdue)
            m_record.title = Message::tr("%1 did not come back", {m_record.subject});
        else
            m_record.cause
                = Message::tr("%1 is still offline, and this action did not complete: %2",
                              {m_record.subject, MessageList{m_term.actionTitle()}});
    }
    if (ruling != Forgotten && m_record.type == IncidentType::NodeFailure && !m_down.isEmpty())
        m_record.severity = VerdictState::Bad;
}

void TrackedIncident::noteProblem(const IncidentCondition &condition, const TrackedMoment &moment)
{
    const bool isOfflineOnPurpose = m_record.planned && m_record.type == IncidentType::NodeFailure;
    if (condition.type == m_record.type && !condition.nextStep.isEmpty() && !isOfflineOnPurpose)
        m_record.nextStep = condition.nextStep;
    for (const QString &guest : condition.guests) {
        if (m_record.guests.contains(guest))
            continue;
        m_record.guests << guest;
        if (const GuestView *affected = guestWithName(moment.view, guest))
            noteGuestName(m_record, affected->id, affected->name);
    }
    if (!m_record.problems.contains(condition.problem))
        m_record.problems << condition.problem;
    // A solved problem is removed from the incident, so that a recurrence opens a new incident.
    if (m_record.problems.size() > 1 && isTrackedByProblem(m_record.type, m_record.subject)
        && condition.problem == m_record.problems.last())
        m_record.problems.removeIf([&](const QString &id) {
            return id != condition.problem && isConfirmedResolved(id, moment.view);
        });
}

void TrackedIncident::endAsAccepted(const TrackedMoment &moment)
{
    m_record.endedByAcceptance = true;
    for (const Problem &problem : moment.view.health.problems) {
        if (!problem.acceptance || !m_record.problems.contains(problem.id()))
            continue;
        append({.at = moment.now,
                .actor = Actor::Person,
                .text = Message::tr("Accepted: %1", {MessageList{problem.title}}),
                .source = problem.acceptance->author,
                .quote = problem.acceptance->reason});
        m_record.acknowledgement = IncidentNote{problem.acceptance->at, problem.acceptance->author,
                                                problem.acceptance->reason};
    }
    m_record.until = std::max(moment.now, m_record.from);
}

void TrackedIncident::noteDataAtRisk(const IncidentCondition &condition)
{
    if (condition.dataAtRisk.isEmpty() || m_record.dataLossIsObserved)
        return;
    m_dataAtRisk = condition.dataAtRisk;
    if (m_record.dataLoss == DataLoss::None)
        m_record.dataLoss = DataLoss::Unknown;
    const bool becomesCertain
        = condition.losesData && !std::exchange(m_wasWrittenOnBothSides, true);
    if (becomesCertain || m_record.dataLossDetail.isEmpty())
        m_record.dataLossDetail = m_dataAtRisk;
}

void TrackedIncident::interrupt()
{
    if (m_state == State::Observed)
        m_state = State::Interrupted;
    m_unobserved = m_down;
}

void TrackedIncident::noteMonitoringStopped(const QDateTime &now)
{
    if (m_state == State::Observed)
        append(monitoringStoppedEntry(now));
}

void TrackedIncident::checkRecovery(const TrackedMoment &moment)
{
    // The cluster may fence a node that is still a member, and notices its absence only later.
    if (m_causeDetail == CauseDetail::Stated && !m_nodeHadLeft
        && m_observedAt.secsTo(moment.now) < fenceTakesEffectWithin)
        return;
    if (m_record.type == IncidentType::SplitBrain && isRepairPending(moment.view)) {
        m_state = State::Observed;
        m_recoveredAt = {};
        // A split brain that can no longer be observed does not count as repaired.
        const bool isReplicating = m_awaitsDecision
            || recoveryDelay(m_record, moment.view, Recovery::Witnessed, m_nodeHadLeft).has_value();
        m_awaitsDecision = isReplicating && unfinishedRepairs(*moment.view.snapshot).isEmpty();
        return;
    }
    if (m_state != State::WaitingForGuests) {
        const std::optional<std::chrono::seconds> delay = recoveryDelay(
            m_record, moment.view,
            m_state == State::Interrupted ? Recovery::Found : Recovery::Witnessed, m_nodeHadLeft);
        if (!delay || !m_recoveredAt.isValid())
            m_recoveredAt = delay ? moment.now : QDateTime();
        if (!delay || m_recoveredAt.secsTo(moment.now) < delay->count())
            return;
    }
    if (m_state == State::Interrupted) {
        m_isLingering = missesGuest(moment.view);
        if (m_isLingering)
            return;
        const QDateTime lastSeen = lastActivityOf(m_record);
        append(unobservedEndEntry(lastSeen, m_recoveredAt));
        finish(lastSeen, moment);
        return;
    }
    m_state = State::WaitingForGuests;
    if (isCatchingUp(m_record, moment.view)) {
        m_recoveredAt = moment.now;
        return;
    }
    if (m_aftermathSeenAt == moment.now
        || (std::max(m_aftermathSeenAt, m_observedAt).secsTo(moment.now) < volumesAreListedWithin
            && awaitsFateOfNewerWrites(m_record, *moment.view.snapshot)))
        return;
    if (!isClusterResuming(m_record, m_down, moment.view)
        || moment.now >= guestStartDeadline(m_record, m_recoveredAt, kindOf(*moment.view.snapshot)))
        endIfGuestsRun(moment);
}

bool TrackedIncident::missesGuest(const ClusterView &view) const
{
    const auto isAboutOutage = [this](const Problem &problem) {
        return problem.verdict == VerdictKind::Service && !problem.acceptance
            && (problem.kind == ProblemKind::ServiceUnknown
                || (problem.guest > 0 && m_down.contains(problem.subject)));
    };
    return !m_record.planned && !m_down.isEmpty()
        && std::ranges::any_of(view.health.problems, isAboutOutage);
}

void TrackedIncident::endIfGuestsRun(const TrackedMoment &moment)
{
    m_isLingering = missesGuest(moment.view);
    if (m_isLingering)
        m_record.nextStep = {};
    else
        end(moment);
}

void TrackedIncident::end(const TrackedMoment &moment)
{
    finish(lastRecoveryTime(m_record, m_recoveredAt.isValid() ? m_recoveredAt : moment.now),
           moment);
}

void TrackedIncident::finish(const QDateTime &until, const TrackedMoment &moment)
{
    m_record.until = std::max(until, m_record.from); // the clock may have been set back
    m_isLingering = false;
    m_record.after = incidentTopologyOf(moment.view, moment.now);
    m_record.nextStep = {};
    m_predictions.clear();
    determineDataLoss(moment);
    for (const TimelineEntry &entry :
         fateOfNewerWritesEntries(m_record, *moment.view.snapshot, moment.now)) {
        append(entry);
        describeDataLoss();
    }
    noteUnseenFailovers(m_record, moment.view);
}

void TrackedIncident::determineDataLoss(const TrackedMoment &moment)
{
    if (m_record.dataLossIsObserved)
        return;
    if (!m_dataAtRisk.isEmpty())
        m_record.dataLossDetail = m_dataAtRisk;
    if (m_record.type == IncidentType::SplitBrain) {
        if (setDataLossFromRepair(m_record, moment.actions))
            return;
        if (m_repair.sawRepair())
            m_record.dataLossDetail = Message::tr("The audit log of the console that ran the "
                                                  "repair shows what was saved and restored.");
        else if (m_wasWrittenOnBothSides && m_state != State::Interrupted)
            m_record.dataLoss = DataLoss::Some;
        return;
    }
    const bool wasFullyObserved = m_state != State::Interrupted && m_record.before.at.isValid();
    const bool mayLoseData = !m_record.dataLossDetail.isEmpty() || !m_restartsWithCurrentData
        || m_record.type == IncidentType::ClusterUnreachable
        || m_record.type == IncidentType::Problem;
    if (m_record.dataLoss == DataLoss::Unknown && wasFullyObserved && !mayLoseData)
        m_record.dataLoss = DataLoss::None;
}

} // namespace Core
