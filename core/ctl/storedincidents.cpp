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

void loadAcceptedSettings(Session &session)
{
    if (!hasUncheckedSettings(*session.store().current()))
        return;
    IncidentStore &incidents = session.monitor().incidents();
    incidents.mergeAcceptances(
        acceptancesFromMarkers(readStoredIncidentBatch(session.profile().name).markers));
    publishAcceptedSettings(incidents, session.store(), QDateTime::currentDateTimeUtc());
}
} // namespace Ctl
