// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/logincidents.h"

#include "core/incidents/logs/loggedfailures.h"
#include "core/incidents/logs/loggedfaults.h"
#include "core/incidents/logs/loggedoutages.h"
#include "core/incidents/logs/loggedsymptoms.h"
#include "core/incidents/logs/logtimeline.h"
#include "core/incidents/logs/lonefences.h"
#include "core/incidents/logs/nodeincident.h"
#include "core/incidents/logs/normalizedlog.h"
#include "core/incidents/logs/quorumserverlosses.h"
#include "core/incidents/logs/replicationlosses.h"
#include "core/incidents/logs/storagefailures.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace Core
{
namespace
{
// When the nodes lose each other and the quorum server together, that is one incident.
QList<IncidentRecord> withoutNetworkOutages(QList<IncidentRecord> serverLosses,
                                            const QList<Separation> &separations)
{
    serverLosses.removeIf([&separations](const IncidentRecord &loss) {
        return std::ranges::any_of(separations, [&loss](const Separation &separation) {
            const bool endsWithIt = loss.until.isValid() ? separation.covers(loss.until, 0s, 30s)
                                                         : !separation.until.isValid();
            return separation.kind == SeparationKind::Partition
                && separation.covers(loss.from, 15s, 0s) && endsWithIt
                && separation.hitsBothNodes(LogEventKind::QuorumLost);
        });
    });
    return serverLosses;
}

void addSourceNotes(IncidentRecord &record, const LogContext &context)
{
    for (const NodeName &node : context.nodes) {
        const std::chrono::milliseconds ahead = context.clocksAhead.value(node);
        if (!context.wasRead(node)) {
            record.timeline << inferredEntry(
                record.from,
                Message::tr("The log of %1 was not available at %2", {node.text(), context.now}),
                node);
        } else if (ahead != 0ms) {
            record.timeline << inferredEntry(
                record.from,
                Message::tr("Times from %1 are corrected for its clock offset", {node.text()}),
                node);
            record.timeline.last().quote = QString::asprintf(
                "%+lld s", qlonglong(std::chrono::floor<std::chrono::seconds>(ahead).count()));
        }
    }
    std::ranges::stable_sort(record.timeline, std::less(), &TimelineEntry::at);
}
} // namespace

QList<IncidentRecord> incidentsFromLogs(LogEvents events, const LogContext &context)
{
    const LogEvents symptoms = takeSymptoms(events);
    normalizeLog(events, context);
    const QList<Separation> separations = separationsIn(events, context);
    const QList<IncidentRecord> serverLosses = quorumServerLossesIn(events, separations, context);
    const QList<LoggedOutage> outages = outagesIn(events, separations, context);
    QList<IncidentRecord> records = withoutNetworkOutages(serverLosses, separations)
        + replicationLossesIn(events, separations, context) + diskFailuresIn(events, context)
        + replicaFailuresIn(events, separations, context)
        + resourceFailuresIn(events, outages, separations, context)
        + standaloneFenceIncidents(events, separations, context);
    addLoggedFaults(records, events, separations, context);

    QList<QList<LoggedOutage>> outagesBySeparation(separations.size());
    for (const LoggedOutage &logged : outages) {
        if (logged.separation)
            outagesBySeparation[*logged.separation] << logged;
    }
    for (qsizetype i = 0; i < separations.size(); ++i)
        records << nodeIncidentOf(separations[i], outagesBySeparation[i], serverLosses, context);
    addSymptoms(records, symptoms, events, context);

    for (IncidentRecord &record : records)
        addSourceNotes(record, context);
    std::ranges::stable_sort(records, std::less(), &IncidentRecord::from);
    return records.last(std::min(records.size(), maxLoggedIncidents));
}
} // namespace Core
