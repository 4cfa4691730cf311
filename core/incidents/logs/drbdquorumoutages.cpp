// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/drbdquorumoutages.h"

#include "core/incidents/logs/logtimeline.h"
#include "core/incidents/logs/shutdowns.h"
#include "core/model/facts/firstof.h"
#include "core/parse/statedfaults.h"

namespace Core
{
namespace
{
// Empty if the guest was stopped, or if the logs do not show where it ran.
NodeName hostAt(const QDateTime &time, const QString &guest, const LogEvents &events,
                const LogContext &context)
{
    std::optional<NodeName> host;
    for (const LogEvent &event : events) {
        if (!isGuestEvent(event) || event.subject != guest)
            continue;
        if (event.at > time)
            return host.value_or(NodeName());
        if (event.kind == LogEventKind::GuestStarted)
            host = event.machine;
        else if (event.kind == LogEventKind::GuestMigrated)
            host = event.node.isEmpty() ? context.peerOf(event.machine) : event.node;
        else if (event.kind == LogEventKind::GuestStopped
                 && host.value_or(event.machine) == event.machine)
            host = NodeName();
    }
    return host.value_or(context.guests.value(guest).host);
}

QDateTime quorumReturnAfter(const LogEvent &loss, const LogEvents &events)
{
    const LogEvent *back = firstOf(events, [&loss](const LogEvent &event) {
        return event.at >= loss.at && event.machine == loss.machine && event.subject == loss.subject
            && event.text.contains(u"quorum( no -> yes )");
    });
    return back ? back->at : QDateTime();
}
} // namespace

void addDrbdQuorumOutages(IncidentRecord &record, const LogEvents &events,
                          const LogContext &context)
{
    for (const LogEvent &loss :
         eventsBetween(events, record.from, record.until.isValid() ? record.until : context.now)) {
        if (loss.kind != LogEventKind::Fault || !loss.text.contains(u"quorum( yes -> no )"))
            continue;
        for (const auto &[name, guest] : context.guests.asKeyValueRange()) {
            if (!guest.drbdResources.contains(loss.subject)
                || firstWith(record.outages, &IncidentOutage::guest, name)
                || hostAt(loss.at, name, events, context) != loss.machine)
                continue;
            if (record.outages.isEmpty()) {
                record.cause = Message::tr(
                    "%1 %2", {MessageList{record.cause}, MessageList{faultDescriptionOf(loss)}});
                record.causeEvidence << timelineEntryOf(loss, context);
            }
            // After I/O errors, the guest may have needed longer.
            record.outages << IncidentOutage{.guest = name,
                                             .from = loss.at,
                                             .until = quorumReturnAfter(loss, events),
                                             .untilBasis = TimeBasis::Inferred};
            record.severity = VerdictState::Bad;
            record.planned = false;
        }
    }
    addGuestNames(record, context);
}
} // namespace Core
