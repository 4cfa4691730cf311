// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/incidentalerts.h"

#include "core/base/shortlist.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentstore.h"
#include "core/incidents/incidentsummary.h"
#include "core/report/keyfigures.h"
#include "gui/settings/mutedincidents.h"
#include "gui/window/openclusters.h"

namespace Gui
{
using Core::IncidentStore;
using Core::rendered;

IncidentAlerts::IncidentAlerts(const OpenClusters &clusters, const Core::Settings &settings)
    : m_clusters(clusters), m_settings(settings)
{
    connect(&clusters, &OpenClusters::listChanged, this, &IncidentAlerts::followClusters);
    followClusters();
}

void IncidentAlerts::followClusters()
{
    for (const QMetaObject::Connection &connection : std::exchange(m_connections, {}))
        disconnect(connection);
    for (const QString &name : m_clusters.names()) {
        const OpenCluster &cluster = *m_clusters.find(name);
        if (cluster.source->replay())
            continue;
        const auto follow = [&](auto signal, Change change) {
            m_connections << connect(&cluster.monitor.incidents(), signal, this,
                                     [this, name, change](const Core::IncidentRecord &incident) {
                                         announce(name, incident, change);
                                     });
        };
        follow(&IncidentStore::opened, Change::Opened);
        follow(&IncidentStore::worsened, Change::Worsened);
        follow(&IncidentStore::ended, Change::Ended);
    }
}

void IncidentAlerts::announce(const QString &cluster, const Core::IncidentRecord &incident,
                              Change change)
{
    if (incident.planned || isMuted(m_settings, incident.type))
        return;
    QString title = tr("%1: %2");
    if (change == Change::Worsened)
        title = tr("%1: %2 (getting worse)");
    else if (change == Change::Ended && Core::hasEndedWithGuestDown(incident))
        title = tr("%1: %2 (ended with a guest still down)");
    else if (change == Change::Ended)
        title = tr("%1: %2 (resolved)");
    QStringList lines;
    if (!incident.cause.isEmpty())
        lines << tr("Likely cause: %1").arg(rendered(incident.cause));
    QStringList down;
    for (const Core::IncidentOutage &outage : incident.outages) {
        if (!outage.until.isValid())
            down << Core::guestTitle(incident, outage.guest);
    }
    if (change == Change::Ended && !incident.outages.isEmpty())
        lines << tr("Longest outage: %1")
                     .arg(rendered(Core::longestOutageText(incident, incident.until)));
    else if (!down.isEmpty())
        lines << tr("Down: %1").arg(rendered(Core::message("%1", {Core::shortList(down)})));
    emit raised(
        {.cluster = cluster,
         .incident = incident.id,
         .title = title.arg(cluster, rendered(incident.title)),
         .body = lines.join(u'\n'),
         .urgent = change != Change::Ended && incident.severity == Core::VerdictState::Bad});
}
} // namespace Gui
