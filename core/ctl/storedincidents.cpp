// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/storedincidents.h"

#include "core/ctl/console.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentstore.h"
#include "core/model/health/fitproblems.h"
#include "core/session/acceptedsettings.h"
#include "core/session/session.h"

#include <QFileInfo>

using namespace Core;

namespace Ctl
{
IncidentBatch readStoredIncidentBatch(const QString &cluster)
{
    const QString path = incidentsPath(cluster);
    if (!QFileInfo::exists(path))
        return {};
    const Expected<IncidentBatch> batch
        = IncidentFile(path, {}, IncidentFile::Access::ExistingOnly).read();
    if (!batch)
        printErrorLine(batch.error().what);
    return batch.value_or(IncidentBatch());
}

QList<IncidentRecord> loadStoredIncidents(Session &session)
{
    const IncidentBatch stored = readStoredIncidentBatch(session.profile().name);
    ClusterMonitor &monitor = session.monitor();
    const QSignalBlocker quiet(monitor); // the caller is about to read it
    monitor.incidents().mergeAcceptances(acceptancesFromMarkers(stored.markers));
    publishAcceptedSettings(monitor.incidents(), session.store(), QDateTime::currentDateTimeUtc(),
                            session.profile().acceptedRisks);
    monitor.setForeignIncidents(stored.records);
    return stored.records;
}

Expected<void> storeDecisions(const QString &cluster, QList<Acceptance> decisions)
{
    const QList<Acceptance> stored
        = acceptancesFromMarkers(readStoredIncidentBatch(cluster).markers);
    for (Acceptance &decision : decisions)
        decision = withTimeAfterStoredDecision(decision, stored);
    return IncidentFile(incidentsPath(cluster), historyPath(cluster))
        .write({}, markersForNewerAcceptances(decisions, {}));
}

void loadAcceptedSettings(Session &session)
{
    if (hasUncheckedSettings(*session.store().current()))
        loadStoredIncidents(session);
}
} // namespace Ctl
