// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentsummary.h"

#include "core/base/messagecatalog.h"
#include "core/incidents/incidentguests.h"
#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype maxOutagesInSummary = 5;

MessageList longestDowntimes(const IncidentRecord &record)
{
    const auto duration = [&record](const IncidentOutage &outage) {
        const QDateTime &until = outage.until.isValid() ? outage.until : record.until;
        return std::chrono::milliseconds(std::max<qint64>(outage.from.msecsTo(until), 0));
    };
    QList<IncidentOutage> outages = record.outages;
    const qsizetype omitted = outages.size() - maxOutagesInSummary;
    if (omitted > 0)
        std::ranges::stable_sort(outages, std::greater(), duration);
    outages = openOutagesFirst(outages).mid(0, maxOutagesInSummary);
    MessageList downtimes;
    for (const IncidentOutage &outage : std::as_const(outages))
        downtimes << message(outage.until.isValid()
                                 ? QT_TRANSLATE_NOOP("Core", "%1 for %2")
                                 : QT_TRANSLATE_NOOP("Core", "%1 for more than %2"),
                             {guestTitle(record, outage.guest), duration(outage)});
    if (omitted <= 0)
        return downtimes;
    return {message(QT_TRANSLATE_N_NOOP("Core", "%1 and %n more"), {downtimes}, int(omitted))};
}
} // namespace

bool isLeftDown(const IncidentOutage &outage, const IncidentRecord &record)
{
    if (outage.until.isValid() || !record.until.isValid())
        return !outage.until.isValid();
    const TopologyItem *guest
        = firstWith(record.after.guests, &TopologyItem::name, guestTitle(record, outage.guest));
    return guest && (guest->node.isEmpty() || guest->tone == Tone::Bad);
}

Message incidentTitle(IncidentType type, const QString &subject)
{
    switch (type) {
    case IncidentType::NodeFailure:
        return Message::tr("Node %1 lost", {subject});
    case IncidentType::FencingFailure:
        return subject.isEmpty() ? Message::tr("Nodes separated without fencing")
                                 : Message::tr("Fencing of %1 failed", {subject});
    case IncidentType::FenceLoop:
        return Message::tr("Fence loop");
    case IncidentType::QuorumLost:
        return Message::tr("Quorum lost");
    case IncidentType::QuorumServerLost:
        return Message::tr("Quorum server lost");
    case IncidentType::SplitBrain:
        return Message::tr("Split brain on %1", {subject});
    case IncidentType::ReplicationLost:
        return Message::tr("Replication of %1 interrupted", {subject});
    case IncidentType::GuestFailure:
        return Message::tr("Failure of %1", {subject});
    case IncidentType::GuestRunsTwice:
        return Message::tr("%1 running on both nodes", {subject});
    case IncidentType::FailoverNotReady:
        return Message::tr("Failover not ready");
    case IncidentType::ClusterUnreachable:
        return Message::tr("Cluster unreachable");
    case IncidentType::Problem:
        return Message::tr("Problem: %1", {subject});
    case IncidentType::Maintenance:
        break;
    }
    return subject.isEmpty() ? Message::tr("Cluster maintenance")
                             : Message::tr("Maintenance of %1", {subject});
}

TimelineEntry timelineEntryOf(const Event &event, const QDateTime &at)
{
    return {.at = at,
            .actor = event.kind == EventKind::Power ? Actor::Hardware : Actor::Cluster,
            .text = event.text,
            .source = event.evidence.probe.text(),
            .machine = event.machine.text()};
}

Message summaryOf(const IncidentRecord &record)
{
    const MessageList downtime = longestDowntimes(record);
    const QList<Argument> arguments{record.from, record.until, MessageList{record.title}, downtime};
    if (hasEndedWithGuestDown(record))
        return Message::tr("Ended with a guest still down (began %1): %2. Downtime: %3",
                           {record.from, MessageList{record.title}, downtime});
    if (downtime.isEmpty() && hasUnknownEnd(record))
        return Message::tr("Resolved (began %1, end unknown): %2",
                           {record.from, MessageList{record.title}});
    if (hasUnknownEnd(record))
        return Message::tr("Resolved (began %1, end unknown): %2. Downtime: %3",
                           {record.from, MessageList{record.title}, downtime});
    // Blocked I/O, for example, interrupts guests that keep their process.
    if (downtime.isEmpty() && (record.type == IncidentType::Problem || !record.guests.isEmpty()))
        return Message::tr("Resolved (%1 to %2): %3", arguments.first(3));
    return message(downtime.isEmpty()
                       ? QT_TRANSLATE_NOOP("Core", "Resolved (%1 to %2): %3. No downtime")
                       : QT_TRANSLATE_NOOP("Core", "Resolved (%1 to %2): %3. Downtime: %4"),
                   arguments);
}

TimelineEntry unobservedEndEntry(const QDateTime &lastSeen, const QDateTime &overBy)
{
    return {.at = lastSeen,
            .basis = TimeBasis::Inferred,
            .text = Message::tr("The end was not observed. The incident was over by %1", {overBy})};
}

bool isUnobservedEnd(const TimelineEntry &entry)
{
    static const QString code = codeOf(unobservedEndEntry({}, {}).text);
    return entry.basis == TimeBasis::Inferred && codeOf(entry.text) == code;
}

TimelineEntry unloggedEndEntry(const QDateTime &lastLine)
{
    return {.at = lastLine,
            .basis = TimeBasis::Inferred,
            .text = Message::tr("The logs do not show when this ended")};
}

bool hasUnknownEnd(const IncidentRecord &record)
{
    static const QString unlogged = codeOf(unloggedEndEntry({}).text);
    return std::ranges::any_of(record.timeline, [&record](const TimelineEntry &entry) {
        return entry.basis == TimeBasis::Inferred && entry.at == record.until
            && (isUnobservedEnd(entry) || codeOf(entry.text) == unlogged);
    });
}

bool hasEndedWithGuestDown(const IncidentRecord &record)
{
    return std::ranges::any_of(record.outages, [&record](const IncidentOutage &outage) {
        return record.until.isValid() && isLeftDown(outage, record);
    });
}

void clearUnknownEnd(IncidentRecord &record)
{
    const QString unlogged = codeOf(unloggedEndEntry({}).text);
    record.timeline.removeIf([&unlogged](const TimelineEntry &entry) {
        return isUnobservedEnd(entry) || codeOf(entry.text) == unlogged;
    });
    record.until = {};
}

TimelineEntry monitoringStoppedEntry(const QDateTime &at)
{
    return {.at = at, .text = Message::tr("Monitoring stopped")};
}

bool wasMonitoringInterrupted(const IncidentRecord &record)
{
    static const QString stopped = codeOf(monitoringStoppedEntry({}).text);
    return std::ranges::any_of(record.timeline, [](const TimelineEntry &entry) {
        return isUnobservedEnd(entry) || codeOf(entry.text) == stopped;
    });
}

Event summaryEventOf(const IncidentRecord &record)
{
    return {.kind = EventKind::Service, .severity = VerdictState::Ok, .text = summaryOf(record)};
}

bool isSummaryEvent(const Event &event)
{
    // Other service events name a guest.
    return event.kind == EventKind::Service && event.subject.isEmpty();
}

bool deservesSummary(const IncidentRecord &record)
{
    // No summary is shown if only the workstation lost its network.
    const bool isCritical
        = record.severity == VerdictState::Bad && record.type != IncidentType::ClusterUnreachable;
    return record.until.isValid() && !record.planned && !record.endedByAcceptance
        && (isCritical || !record.outages.isEmpty());
}
} // namespace Core
