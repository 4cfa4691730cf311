// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/trackedincident.h"

#include "core/incidents/auditedincidents.h"
#include "core/incidents/conditionidentity.h"
#include "core/incidents/evidencequote.h"
#include "core/incidents/guestrecovery.h"
#include "core/incidents/incidentactions.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentidentity.h"
#include "core/incidents/incidentrecovery.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/incidenttimeline.h"
#include "core/incidents/newerwritesfate.h"
#include "core/incidents/observedlossestext.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/health/affectednode.h"
#include "core/model/health/linkaddresses.h"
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
constexpr qint64 outageLeadTime = 15;
constexpr qint64 replicationCatchesUpWithin = 600;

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

bool isPlannedOutage(const GuestOutage &outage, const TrackedMoment &moment)
{
    const QString down = Problem{.kind = ProblemKind::GuestDown}.id();
    return expectationOf(down, outage.guest, outage.from, moment.actions)
        || expectationOf(clusterStopId(), 0, outage.from, moment.actions);
}

// Pacemaker notices a crash only at the resource's next check.
bool hasFailedUnnoticed(int id, const ClusterView &view)
{
    return isIdFromGuestName(id) && std::ranges::any_of(view.guests, [id](const GuestView &guest) {
               return guest.id == id && shouldRun(guest);
           });
}

bool isStartingResource(int id, const ClusterView &view)
{
    const GuestView *guest = guestOf(view, id);
    return isIdFromGuestName(id) && guest && guest->service
        && guest->service->state == ServiceState::Starting;
}

// A missing, diverged or disabled replica does not follow from an absence.
bool mayFollowAbsence(const QString &problem)
{
    static const QStringList codes
        = QStringLiteral(
              "data.newerWrites replica.failing replica.overdue replica.unknown replica.first-run")
              .split(u' ');
    return codes.contains(problemCodeOf(problem));
}

bool isCausedBy(const IncidentRecord &record, const Problem &problem, const Problems &all)
{
    if (familyOf(record.type)
        != IncidentFamily::Membership) // the error may arrive after the link is back
        return record.problems.value(0).startsWith(u"corosync.link")
            && namesEndOfLink(problem.consequence, record.cause);
    const Problem &cause = rootCauseOf(problem, all);
    return (isNodeProblem(cause.kind) || cause.kind == ProblemKind::NewerWrites)
        && affectedNodeOf(cause).text() == record.subject;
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
      m_term(condition, from), m_openedAt(moment.now), m_outages(std::move(predictions))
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
    : m_record(std::move(stored)), m_published(m_record), m_term(m_record), m_outages(m_record)
{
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
    m_dataLoss.noteRisk(m_record, condition);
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
    if (ruling != Forgotten && m_record.type == IncidentType::NodeFailure && hasGuestsDown())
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
        insertEntry(m_record,
                    {.at = moment.now,
                     .actor = Actor::Person,
                     .text = Message::tr("Accepted: %1", {MessageList{problem.title}}),
                     .source = problem.acceptance->author,
                     .quote = problem.acceptance->reason});
        m_record.acknowledgement = IncidentNote{problem.acceptance->at, problem.acceptance->author,
                                                problem.acceptance->reason};
    }
    m_record.until = std::max(moment.now, m_record.from);
}

void TrackedIncident::interrupt()
{
    if (m_state == State::Observed)
        m_state = State::Interrupted;
    m_outages.interrupt();
}

void TrackedIncident::noteMonitoringStopped(const QDateTime &now)
{
    if (m_state == State::Observed)
        insertEntry(m_record, monitoringStoppedEntry(now));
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
        m_isLingering = m_outages.missesGuest(m_record, moment.view);
        if (m_isLingering)
            return;
        const QDateTime lastSeen = lastActivityOf(m_record);
        insertEntry(m_record, unobservedEndEntry(lastSeen, m_recoveredAt));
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
    if (!isClusterResuming(m_record, m_outages.down(), moment.view)
        || moment.now >= guestStartDeadline(m_record, m_recoveredAt, kindOf(*moment.view.snapshot)))
        endIfGuestsRun(moment);
}

void TrackedIncident::endIfGuestsRun(const TrackedMoment &moment)
{
    m_isLingering = m_outages.missesGuest(m_record, moment.view);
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
    m_outages.forgetPredictions();
    using enum TrackedDataLoss::Observation;
    m_dataLoss.conclude(m_record, m_outages, moment.actions,
                        m_state == State::Interrupted ? Interrupted : Continuous);
    for (const TimelineEntry &entry :
         fateOfNewerWritesEntries(m_record, *moment.view.snapshot, moment.now)) {
        insertEntry(m_record, entry);
        m_dataLoss.describe(m_record);
    }
    noteUnseenFailovers(m_record, moment.view);
}

// ---- the timeline

void TrackedIncident::addEvent(const TimedEvent &event, const TrackedMoment &moment)
{
    // After an interruption, an event does not show that the incident is still in progress.
    if (m_state != State::Interrupted)
        insertEvent(m_record, m_guest, event, moment);
}

void TrackedIncident::addActions(const QList<JournalEntry> &actions)
{
    if (isOpen() && m_state == State::Interrupted)
        return;
    for (const JournalEntry &action : actions) {
        const bool isDuring
            = action.at >= m_record.from && (isOpen() || action.at <= m_record.until);
        if (isDuring || action.id == m_plannedBy)
            insertAction(m_record, action);
    }
    // The restore may end after its guest runs, and so after the incident.
    if (!isOpen() && m_record.type == IncidentType::SplitBrain)
        setDataLossFromRepair(m_record, actions);
}

void TrackedIncident::join(const IncidentCondition &condition, const TrackedMoment &moment)
{
    if (m_record.problems.size() == 1)
        m_firstTitle = m_record.title;
    m_record.problems << condition.problem;
    m_record.title = message(QT_TRANSLATE_N_NOOP("Core", "%1 and %n more"),
                             {MessageList{m_firstTitle}}, int(m_record.problems.size()) - 1);
    if (hasRoomForEvent(m_record))
        insertEntry(
            m_record,
            {.at = moment.now,
             .text = Message::tr(
                 "%1: %2", {MessageList{condition.title}, MessageList{condition.cause.text}})});
}

// ---- the outages of the guests

bool TrackedIncident::isCauseOf(const GuestOutage &outage, const TrackedMoment &moment) const
{
    if (m_dependents.contains(outage.guest) && !outage.until.isValid())
        return true;
    if (m_record.type == IncidentType::GuestFailure)
        return outage.guest == m_guest
            && (!outage.until.isValid() || outage.until >= m_record.from);
    if (outage.until.isValid() && outage.until <= m_record.from)
        return false;
    // Planned work is not charged to an earlier failure.
    if (!m_record.planned && m_plannedBy == 0 && outage.from > m_openedAt
        && isPlannedOutage(outage, moment))
        return false;
    // DRBD suspends the survivor's guests until the lost node is fenced or banned.
    const GuestView *guest = guestOf(moment.view, outage.guest);
    const IncidentFamily family = familyOf(m_record.type);
    if (guest && guest->isSuspended && !outage.until.isValid()
        && (family == IncidentFamily::Membership || family == IncidentFamily::Replication))
        return true;
    return m_affectedNodes.contains(outage.host.text())
        && outage.from.secsTo(m_record.from) <= outageLeadTime;
}

void TrackedIncident::addOutage(const GuestOutage &outage, const TrackedMoment &moment)
{
    IncidentOutage *added = m_outages.add(m_record, outage, moment);
    if (!added)
        return;
    if (m_record.type == IncidentType::GuestFailure && outage.guest == m_guest && !m_record.planned
        && hasFailedUnnoticed(m_guest, moment.view))
        added->fromBasis = TimeBasis::Inferred;
    // The node was meant to go down, but not with this guest. Entries of 1.0 list no guests.
    const JournalEntry *action = firstWith(moment.actions, &JournalEntry::id, m_plannedBy);
    if (!outage.until.isValid() && m_record.type == IncidentType::NodeFailure && action
        && action->job && !isPlannedOutage(outage, moment))
        m_hasUnexpectedOutage = true;
    // After a clean leave, the node's condition escalates if the handover fails.
    const bool isHandover = m_record.type == IncidentType::NodeFailure
        && isStartingResource(outage.guest, moment.view);
    // For a single guest, its condition distinguishes a restart from a lasting outage.
    if (!m_record.planned && m_record.type != IncidentType::GuestFailure && !isHandover)
        m_record.severity = VerdictState::Bad;
}

void TrackedIncident::updateTopologyIfGuestsWentDown(qsizetype earlierDownCount,
                                                     const TrackedMoment &moment)
{
    if (m_outages.down().size() > earlierDownCount)
        m_record.during = incidentTopologyOf(moment.view, moment.now);
}

void TrackedIncident::addOutages(const QList<GuestOutage> &outages, const TrackedMoment &moment)
{
    for (const GuestOutage &outage : outages) {
        if (isOpen() && isCauseOf(outage, moment))
            addOutage(outage, moment);
    }
    if (m_record.type == IncidentType::SplitBrain) {
        const QList<GuestOutage> stopped = m_outages.observeRepair(moment);
        for (const GuestOutage &outage : isOpen() ? stopped : QList<GuestOutage>())
            addOutage(outage, moment);
    }
}

void TrackedIncident::followOutages(const QList<GuestOutage> &outages, const TrackedMoment &moment)
{
    const qsizetype downCount = m_outages.down().size();
    addOutages(outages, moment);
    updateTopologyIfGuestsWentDown(downCount, moment);
    if (m_outages.closeEnded(m_record, moment))
        m_dataLoss.describe(m_record);
    if (isOpen() && m_state == State::Observed)
        m_outages.noteLosslessFailover(m_record, moment.view);
}

void TrackedIncident::adoptOutages(const QList<GuestOutage> &outages, const TrackedMoment &moment)
{
    const qsizetype downCount = m_outages.down().size();
    for (GuestOutage outage : outages) {
        const bool beganEarlier = outage.from < m_record.from;
        const qsizetype known = m_record.outages.size();
        outage.from = std::max(outage.from, m_record.from);
        addOutage(outage, moment);
        if (beganEarlier && m_record.outages.size() > known)
            m_record.outages.last().fromBasis = TimeBasis::Inferred;
    }
    updateTopologyIfGuestsWentDown(downCount, moment);
}

void TrackedIncident::inferOutages(const ClusterView &view)
{
    for (const GuestView &guest : view.guests) {
        const NodeName owner
            = guest.service ? guest.service->owner.value_or(guest.home) : guest.home;
        const bool isAffected = guest.id == m_guest
            || (familyOf(m_record.type) == IncidentFamily::Membership
                && m_affectedNodes.contains(owner.text()));
        const bool isDown = guest.hosts.isEmpty() && shouldRun(guest)
            && (guest.state == GuestState::Stopped || guest.ownerLost);
        if (isAffected && isDown)
            m_outages.infer(m_record, guest, owner);
    }
}

// ---- the writes that guests have lost outside a ZFS failover

bool TrackedIncident::concernsLoss(const ObservedLoss &loss) const
{
    const IncidentFamily family = familyOf(m_record.type);
    return isOpen()
        && (family == IncidentFamily::Replication
            || (m_record.type == IncidentType::GuestFailure && m_record.subject == loss.owner)
            || firstWith(m_record.outages, &IncidentOutage::guest, loss.owner)
            || (family == IncidentFamily::Membership && m_record.subject == loss.node.text()));
}

void TrackedIncident::noteReturnToDisks(int guest, const NodeName &node, const QDateTime &now)
{
    if (const auto entry = returnToDisksEntry(guest, node, m_record, now); entry && isOpen())
        insertEntry(m_record, *entry);
}

void TrackedIncident::addLoss(const ObservedLoss &loss, LossRole role, const TrackedMoment &moment)
{
    if (const GuestView *guest = guestOf(moment.view, loss.guest))
        noteGuestName(m_record, guest->id, guest->name);
    m_dataLoss.addLoss(m_record, loss);
    insertEntry(m_record, {.at = moment.now, .text = observedLossesText({loss}, m_record)});
    if (role != LossRole::Announces)
        return;
    m_record.planned = false;
    m_record.severity = VerdictState::Bad;
    // The alert of a failover to replicas has already named the guests that lose writes.
    const bool isNamed = guestsWithNewerWrites(m_record).contains(loss.owner);
    if (!isNamed && !m_record.announcedLosses.contains(loss.owner))
        m_record.announcedLosses << loss.owner;
}

// ---- the replication problems that follow

bool TrackedIncident::takeAftermath(const IncidentCondition &condition, const TrackedMoment &moment)
{
    if (!isOpen() || m_record.planned || m_state == State::Interrupted
        || !mayFollowAbsence(condition.problem)
        || m_recoveredAt.secsTo(moment.now) > replicationCatchesUpWithin)
        return false;
    const Problems &problems = moment.view.health.problems;
    const Problem *problem = condition.source;
    const QString topic = problemTopicOf(condition.problem);
    if (!problem || (!m_aftermath.contains(topic) && !isCausedBy(m_record, *problem, problems)))
        return false;
    m_aftermath << topic;
    m_aftermathSeenAt = moment.now;
    if (problem->kind != ProblemKind::NewerWrites)
        return true;
    m_record.nextStep = condition.nextStep;
    if (!m_record.problems.contains(condition.problem)) {
        m_record.problems << condition.problem;
        m_record.guests << problem->subject;
        insertEntry(m_record, {.at = moment.now, .text = problem->title});
    }
    return true;
}
} // namespace Core
