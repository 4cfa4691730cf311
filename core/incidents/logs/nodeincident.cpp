// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/nodeincident.h"

#include "core/incidents/incidentguests.h"
#include "core/incidents/logs/loggedfailures.h"
#include "core/incidents/logs/logtimeline.h"
#include "core/incidents/logs/separationcauses.h"
#include "core/incidents/replicarestarts.h"
#include "core/model/facts/firstof.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace Core
{
namespace
{
constexpr qsizetype fencesInLoop = 3; // two could be a test in each direction
constexpr auto longestFenceTurn = 10min;
constexpr auto quorumLostByShutdown = 3min;

bool mayLeadToSeparation(const LogEvent &event)
{
    using enum LogEventKind;
    constexpr std::array kinds{FenceOrdered, FenceDecided,  FenceRequested, WatchdogExpired,
                               Stalled,      InterfaceDown, PowerLost,      HardwareFault};
    return isFailedOperation(event) || event.kind == Fault
        || std::ranges::count(kinds, event.kind) > 0;
}

// The snapshots that give the age of a replica are replaced by the next replication.
void noteUndatedReplicaRestarts(IncidentRecord &record, const QList<LoggedOutage> &outages,
                                const LogContext &context)
{
    QStringList guests;
    for (const LoggedOutage &logged : outages) {
        const bool hasMoved = logged.restart && !logged.lostNode.isEmpty()
            && logged.restart->machine != logged.lostNode;
        if (hasMoved && context.guests.value(logged.outage.guest).isReplicated)
            guests << logged.outage.guest;
    }
    if (guests.isEmpty())
        return;
    record.dataLoss = DataLoss::Some;
    record.dataLossDetail = withNewerWritesHint(
        Message::tr("Restarted on a replica, without the writes since the last replication: %1",
                    {guestTitles(record, guests)}));
}

void noteUnknownReachability(IncidentRecord &record)
{
    QStringList guests;
    QDateTime since;
    for (const IncidentOutage &outage : std::as_const(record.outages)) {
        if (!outage.mayHaveBegunEarlier() || guests.contains(outage.guest))
            continue;
        guests << outage.guest;
        since = since.isValid() ? std::min(since, outage.cutOffAt) : outage.cutOffAt;
    }
    if (guests.isEmpty())
        return;
    record.timeline << inferredEntry(since,
                                     Message::tr("The logs do not show whether these guests stayed "
                                                 "reachable until their node stopped: %1",
                                                 {guestTitles(record, guests)}));
}

class NodeIncident
{
public:
    NodeIncident(const Separation &separation, const LogContext &context)
        : m_separation(separation), m_context(context), m_node(separation.node.text())
    {
    }
    void classify(IncidentRecord &record, const QList<IncidentRecord> &quorumServerLosses) const;
    QList<TimelineEntry> timeline(const QList<IncidentOutage> &outages) const;

private:
    LogEvents fenceLoopEvents() const;
    const LogEvent *lastingQuorumLoss() const;
    LoggedCause consequenceOfQuorumLoss(const LogEvent &loss, bool isServerLost) const;
    LoggedCause failedTakeover(const QList<IncidentOutage> &outages) const;
    void setCauseWithConsequence(IncidentRecord &record, const LoggedCause &consequence) const;

    const Separation &m_separation;
    const LogContext &m_context;
    const QString m_node;
};

LogEvents NodeIncident::fenceLoopEvents() const
{
    LogEvents turns;
    for (const LogEvent &fence : m_separation.eventsOf(LogEventKind::Fenced)) {
        if (!turns.isEmpty() && fence.at - turns.last().at > longestFenceTurn)
            turns.clear();
        if (turns.isEmpty() || turns.last().node != fence.node)
            turns << fence;
        if (turns.size() == fencesInLoop)
            return turns;
    }
    return {};
}

// A node that is shutting down loses quorum too, without harm.
const LogEvent *NodeIncident::lastingQuorumLoss() const
{
    const LogEvents stops = m_separation.eventsOf(LogEventKind::MembershipStopped);
    return firstOf(m_separation.events, [this, &stops](const LogEvent &event) {
        if (event.kind != LogEventKind::QuorumLost || event.machine == m_separation.node
            || !m_separation.covers(event.at, 0s, 0s))
            return false;
        return m_separation.kind != SeparationKind::Planned
            || std::ranges::none_of(stops, [&event](const LogEvent &stop) {
                   return stop.machine == event.machine
                       && std::chrono::abs(stop.at - event.at) <= quorumLostByShutdown;
               });
    });
}

void NodeIncident::setCauseWithConsequence(IncidentRecord &record,
                                           const LoggedCause &consequence) const
{
    const LoggedCause first = causeOfSeparation(m_separation);
    record.cause = consequence.text.isEmpty()
        ? first.text
        : Message::tr("%1 %2", {MessageList{first.text}, MessageList{consequence.text}});
    record.causeIsStated = first.isStated || consequence.isStated;
    for (const LogEvent &event : first.evidence + consequence.evidence)
        record.causeEvidence << timelineEntryOf(event, m_context);
}

LoggedCause NodeIncident::consequenceOfQuorumLoss(const LogEvent &loss, bool isServerLost) const
{
    const QString survivor = loss.machine.text();
    Message reason = Message::tr("%1 alone had too few votes for quorum.", {survivor});
    if (isServerLost)
        reason = Message::tr("The quorum server was unreachable, so %1 lost quorum.", {survivor});
    else if (m_context.hasQuorumServer)
        reason = Message::tr("The quorum server gave no vote, so %1 lost quorum.", {survivor});
    if (!m_separation.hitsBothNodes(LogEventKind::WatchdogExpired))
        return {reason, {loss}};
    return {isServerLost ? Message::tr("The quorum server was unreachable too, so both nodes lost "
                                       "quorum, and their watchdogs reset them.")
                         : Message::tr("Both nodes lost quorum, and their watchdogs reset them."),
            LogEvents{loss} + m_separation.eventsOf(LogEventKind::WatchdogExpired).mid(0, 2), true};
}

// Why a guest of the lost node stayed down. The text is empty if no failed start states a reason.
LoggedCause NodeIncident::failedTakeover(const QList<IncidentOutage> &outages) const
{
    const LogEvent *failure = firstOf(m_separation.events, [&](const LogEvent &event) {
        const auto isProlonged = [&event](const IncidentOutage &outage) {
            return outage.guest == event.subject && outage.from <= event.at
                && (!outage.until.isValid() || event.at < outage.until);
        };
        return event.kind == LogEventKind::GuestStartFailed && !event.detail.isEmpty()
            && event.machine != m_separation.node && std::ranges::any_of(outages, isProlonged);
    });
    return failure ? LoggedCause{causeOfFailure(*failure, m_context), {*failure}, true}
                   : LoggedCause();
}

void NodeIncident::classify(IncidentRecord &record,
                            const QList<IncidentRecord> &quorumServerLosses) const
{
    const LogEvents failures = m_separation.eventsOf(LogEventKind::FenceFailed);
    record.severity = VerdictState::Bad;
    if (const LogEvents turns = fenceLoopEvents(); !turns.isEmpty()) {
        record.type = IncidentType::FenceLoop;
        record.title = Message::tr("Fence loop");
        setCauseWithConsequence(
            record,
            {Message::tr("After booting, each node had quorum alone and fenced the other."),
             turns});
    } else if (const LogEvent *loss = lastingQuorumLoss()) {
        record.type = IncidentType::QuorumLost;
        record.title = Message::tr("Quorum lost");
        const IncidentRecord *server = firstOf(quorumServerLosses, [loss](const auto &item) {
            return item.from <= loss->at && (!item.until.isValid() || item.until >= loss->at);
        });
        setCauseWithConsequence(record, consequenceOfQuorumLoss(*loss, server != nullptr));
        if (server)
            record.causeEvidence.prepend(server->causeEvidence.first());
    } else if (!failures.isEmpty()) {
        record.type = IncidentType::FencingFailure;
        record.title = Message::tr("Fencing of %1 failed", {failures.first().node.text()});
        setCauseWithConsequence(record, causeOfFencingFailure(m_separation, failures.first()));
    } else if (m_separation.kind == SeparationKind::Planned && !underlyingFault(m_separation)) {
        record.type = IncidentType::Maintenance;
        record.title = Message::tr("Planned shutdown of %1", {m_node});
        record.planned = true;
        setCauseWithConsequence(record, failedTakeover(record.outages));
    } else {
        record.planned = manualFenceEvent(m_separation) != nullptr;
        const bool bothFailed
            = m_separation.kind == SeparationKind::Crash && peerCrashEvent(m_separation);
        record.title
            = bothFailed ? Message::tr("Both nodes failed") : Message::tr("%1 failed", {m_node});
        if (record.planned || m_separation.kind == SeparationKind::Partition)
            record.title = record.planned ? Message::tr("%1 was fenced", {m_node})
                                          : Message::tr("Nodes lost contact");
        else if (m_separation.statedFenceReason()
                 && !m_separation.eventsOf(LogEventKind::Fenced).isEmpty())
            record.title = Message::tr("%1 was fenced", {m_node});
        const LoggedCause late = causeOfLateReturn(m_separation);
        setCauseWithConsequence(record,
                                late.text.isEmpty() ? failedTakeover(record.outages) : late);
    }
    if (record.planned || (record.type == IncidentType::NodeFailure && record.outages.isEmpty()))
        record.severity = VerdictState::Warning;
}

// After the nodes have rejoined, only the restarts of the affected guests belong to the incident.
QList<TimelineEntry> NodeIncident::timeline(const QList<IncidentOutage> &outages) const
{
    LogEvents events = m_separation.events;
    events.removeIf([this, &outages](const LogEvent &event) {
        if (event.kind == LogEventKind::DiskUpToDate)
            return true; // part of every start of DRBD
        if (event.kind == LogEventKind::QuorumDiskBack)
            return true; // also logged when only the master role moves
        if (m_separation.covers(event.at, 0s, 0s))
            return false;
        if (event.at < m_separation.from)
            return !mayLeadToSeparation(event);
        return std::ranges::none_of(outages, [&event](const IncidentOutage &outage) {
            return outage.guest == event.subject && outage.until == event.at;
        });
    });
    QList<TimelineEntry> entries = timelineOf(events, m_context);
    if (m_separation.kind == SeparationKind::Partition
        || m_separation.kind == SeparationKind::Unresponsive)
        entries.prepend(
            inferredEntry(m_separation.from, Message::tr("Last contact between the nodes")));
    else if (m_separation.kind != SeparationKind::Planned)
        entries.prepend(inferredEntry(m_separation.from,
                                      Message::tr("Last sign of life from %1", {m_node}),
                                      m_separation.node));
    return entries;
}
} // namespace

IncidentRecord nodeIncidentOf(const Separation &separation, const QList<LoggedOutage> &outages,
                              const QList<IncidentRecord> &quorumServerLosses,
                              const LogContext &context)
{
    IncidentRecord record
        = loggedIncident(IncidentType::NodeFailure, separation.opening, separation.from);
    record.subject = separation.node.text();
    record.until = separation.until;
    for (const LoggedOutage &logged : outages) {
        record.outages << logged.outage;
        if (logged.failure)
            record.from = std::min(record.from, logged.outage.from);
    }
    addGuestNames(record, context);
    noteUndatedReplicaRestarts(record, outages, context);
    noteReplicaRestarts(record);
    const NodeIncident incident(separation, context);
    incident.classify(record, quorumServerLosses);
    record.timeline = incident.timeline(record.outages);
    noteUnknownReachability(record);
    if (context.nodesTogether)
        endAtLastEntry(record, context);
    return record;
}
} // namespace Core
