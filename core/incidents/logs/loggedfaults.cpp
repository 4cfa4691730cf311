// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/loggedfaults.h"

#include "core/incidents/incidentsummary.h"
#include "core/incidents/logs/logtimeline.h"
#include "core/model/facts/firstof.h"
#include "core/parse/statedfaults.h"

#include <QHash>

#include <algorithm>

using namespace std::chrono_literals;

namespace Core
{
namespace
{
constexpr auto statedFaultRepeatsWithin = 1h;
constexpr auto faultActsWithin = 2min;
// Keeps the newest, so that faults do not displace outages.
constexpr qsizetype maxFaultIncidents = 50;

struct FaultSeries {
    QString problem;
    LogEvents events;
};

// The fault is listed next to the incident, not as its cause, because the two are related only by
// time.
void addFaultToIncident(IncidentRecord &record, const LogEvent &fault, const LogContext &context)
{
    const TimelineEntry entry = timelineEntryOf(fault, context);
    if (firstWith(record.timeline, &TimelineEntry::text, entry.text))
        return;
    record.timeline << entry;
    if (record.type != IncidentType::GuestFailure || record.causeEvidence.size() != 1
        || reportsFaultEffect(fault, FaultEffect::Reminder))
        return;
    const TimelineEntry failure = record.causeEvidence.first();
    if (failure.machine != entry.machine || failure.at < entry.at || failure.source == u"kernel")
        return;
    record.cause = Message::tr("%1 %2", {MessageList{entry.text}, MessageList{record.cause}});
    record.causeIsStated = true;
    record.causeEvidence.prepend(entry);
}

// Returns false if no incident began at that time.
bool attachFaultToIncidents(QList<IncidentRecord> &records, const LogEvent &fault,
                            const QList<Separation> &separations, const LogContext &context)
{
    bool hasJoined = std::ranges::any_of(separations, [&fault](const Separation &separation) {
        return separation.covers(fault.at, faultActsWithin, 0s);
    });
    for (IncidentRecord &record : records) {
        if (record.planned || std::chrono::abs(record.from - fault.at) > faultActsWithin)
            continue;
        addFaultToIncident(record, fault, context);
        hasJoined = true;
    }
    return hasJoined;
}

// No line reports the repair of these faults, so each record spans only its own lines.
IncidentRecord incidentOfFaults(const FaultSeries &series, const LogContext &context)
{
    const LogEvent &first = series.events.first();
    IncidentRecord record = loggedIncident(IncidentType::Problem, first, first.at);
    const bool isNodeFault = first.subject.isEmpty()
        || !(reportsFaultEffect(first, FaultEffect::OwnIncident)
             || reportsFaultEffect(first, FaultEffect::Reminder));
    record.subject = isNodeFault ? first.machine.text() : first.subject;
    record.problems = {series.problem};
    record.until = series.events.last().at;
    record.title = Message::tr("Fault logged on %1", {first.machine.text()});
    record.cause = faultDescriptionOf(first);
    record.causeIsStated = true;
    record.causeEvidence = {timelineEntryOf(first, context)};
    record.timeline = timelineOf(series.events, context) << unloggedEndEntry(record.until);
    record.nextStep = Message::tr("The logs do not show a repair. Check that the fault is gone.");
    return record;
}
} // namespace

void addLoggedFaults(QList<IncidentRecord> &records, const LogEvents &events,
                     const QList<Separation> &separations, const LogContext &context)
{
    QList<FaultSeries> all;
    QHash<QString, qsizetype> latest; // by problem
    for (const LogEvent &event : events) {
        const std::optional<StatedFault> fault = faultReportedBy(event);
        if (!fault)
            continue;
        // A recent fault opens no incident yet, because its effect may still follow and a stored
        // incident cannot be withdrawn.
        if (fault->effect != FaultEffect::OwnIncident
            && (attachFaultToIncidents(records, event, separations, context)
                || fault->problem.isEmpty() || context.now - event.at <= 2 * faultActsWithin))
            continue;
        const qsizetype index = latest.value(fault->problem, -1);
        if (index >= 0 && event.at - all[index].events.last().at <= statedFaultRepeatsWithin) {
            all[index].events << event;
            continue;
        }
        latest.insert(fault->problem, all.size());
        all << FaultSeries{fault->problem, {event}};
    }
    for (const FaultSeries &series : all.last(std::min(all.size(), maxFaultIncidents)))
        records << incidentOfFaults(series, context);
}
} // namespace Core
