// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/replicationlosses.h"

#include "core/incidents/logs/drbdquorumoutages.h"
#include "core/incidents/logs/logtimeline.h"
#include "core/model/facts/firstof.h"
#include "core/parse/statedfaults.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace Core
{
namespace
{
constexpr auto replicationLead = 30s; // DRBD can notice a failure before the membership does
constexpr auto lateReplicationLine = 5s; // the peer's line about the previous state

struct Disconnection {
    LogEvents events;
    QSet<QString> resources = {}; // still disconnected
};

QList<Disconnection> disconnectionsIn(const LogEvents &events)
{
    QList<Disconnection> all;
    for (const LogEvent &event : events) {
        if (!isReplicationEvent(event))
            continue;
        const bool isOpen = !all.isEmpty() && !all.last().resources.isEmpty();
        const bool isEcho = !all.isEmpty() && event.kind == LogEventKind::SplitBrainResolved
            && event.at - all.last().events.last().at <= lateReplicationLine;
        if (!isOpen && (event.kind == LogEventKind::ReplicationConnected || isEcho))
            continue;
        if (!isOpen)
            all << Disconnection();
        all.last().events << event;
        if (event.kind == LogEventKind::ReplicationConnected)
            all.last().resources.remove(event.subject);
        else
            all.last().resources << event.subject;
    }
    return all;
}

const LogEvent *firstEventOfKind(const Disconnection &disconnection, LogEventKind kind)
{
    return firstWith(disconnection.events, &LogEvent::kind, kind);
}

// DRBD notices a dead node long before the membership does. The decision is deferred, because a
// stored incident cannot be withdrawn.
bool mayBeCausedByNodeLoss(const Disconnection &disconnection, const LogContext &context)
{
    const auto age = context.now - disconnection.events.first().at;
    return !disconnection.resources.isEmpty()
        && (!context.nodesTogether || age < 2 * context.token + replicationLead);
}

void describeSplitBrain(IncidentRecord &record, const Disconnection &disconnection,
                        const LogEvent &detection, const LogContext &context)
{
    record.type = IncidentType::SplitBrain;
    record.subject = detection.subject;
    record.severity = VerdictState::Bad;
    record.title = Message::tr("Split brain on %1", {detection.subject});
    record.cause = Message::tr("Both nodes were Primary for %1 while replication was disconnected.",
                               {detection.subject});
    if (&detection != &disconnection.events.first())
        record.causeEvidence << timelineEntryOf(detection, context);
    if (const LogEvent *resolved
        = firstEventOfKind(disconnection, LogEventKind::SplitBrainResolved)) {
        const NodeName loser = resolved->text.contains(u"Sync from peer")
            ? resolved->machine
            : context.peerOf(resolved->machine);
        const QList<Argument> names{resolved->subject, loser.text()};
        const bool isManual = resolved->text.contains(u"manually solved");
        record.dataLoss = isManual ? DataLoss::Unknown : DataLoss::Some;
        record.dataLossDetail = isManual
            ? Message::tr("An administrator discarded the changes that %2 had made to %1. The logs "
                          "do not show whether they were saved first.",
                          names)
            : Message::tr("DRBD discarded the changes that %2 had made to %1.", names);
    }
}

std::optional<IncidentRecord> incidentOf(const Disconnection &disconnection,
                                         const QList<Separation> &separations,
                                         const LogContext &context)
{
    const LogEvent &first = disconnection.events.first();
    IncidentRecord record = loggedIncident(IncidentType::ReplicationLost, first, first.at);
    record.subject = first.subject;
    record.causeEvidence << timelineEntryOf(first, context);
    const LogEvent *split = firstEventOfKind(disconnection, LogEventKind::SplitBrain);
    if (!split)
        split = firstEventOfKind(disconnection, LogEventKind::SplitBrainResolved);
    const bool followsNode
        = std::ranges::any_of(separations, [&first](const Separation &separation) {
              return separation.covers(first.at, replicationLead, 0s);
          });
    if (split) {
        describeSplitBrain(record, disconnection, *split, context);
    } else if (followsNode || mayBeCausedByNodeLoss(disconnection, context)) {
        return std::nullopt;
    } else if (first.kind == LogEventKind::ReplicationDisconnected) {
        record.planned = true;
        record.title = Message::tr("Replication disconnected");
        record.cause
            = Message::tr("An administrator or a script disconnected %1.", {first.subject});
    } else {
        record.title = Message::tr("Replication interrupted");
        record.cause = Message::tr("The nodes lost their DRBD connection while both were running.");
    }
    record.timeline = timelineOf(disconnection.events, context);
    if (disconnection.resources.isEmpty())
        record.until = disconnection.events.last().at;
    else if (context.connectedResources.contains(disconnection.resources))
        endAtLastEntry(record, context);
    return record;
}

// A planned disconnection becomes a failure when DRBD refuses to reconnect.
void addDrbdFault(IncidentRecord &record, const LogEvents &faults, const LogContext &context)
{
    const LogEvent *fault = firstOf(faults, [&record](const LogEvent &event) {
        return event.subject == record.subject && event.at >= record.from - lateReplicationLine
            && (!record.until.isValid() || event.at <= record.until);
    });
    if (!fault || record.type != IncidentType::ReplicationLost)
        return;
    const TimelineEntry entry = timelineEntryOf(*fault, context);
    record.planned = false;
    record.cause = Message::tr("%1 %2", {MessageList{record.cause}, MessageList{entry.text}});
    record.causeIsStated = true;
    record.causeEvidence << entry;
    record.timeline.prepend(entry);
}
} // namespace

QList<IncidentRecord> replicationLossesIn(const LogEvents &events,
                                          const QList<Separation> &separations,
                                          const LogContext &context)
{
    QList<IncidentRecord> records;
    for (const Disconnection &disconnection : disconnectionsIn(events)) {
        if (const auto record = incidentOf(disconnection, separations, context))
            records << *record;
    }
    LogEvents faults = events;
    faults.removeIf([](const LogEvent &event) {
        return !reportsFaultEffect(event, FaultEffect::Disconnection);
    });
    for (IncidentRecord &record : records) {
        addDrbdFault(record, faults, context);
        addDrbdQuorumOutages(record, events, context);
    }
    return records;
}
} // namespace Core
