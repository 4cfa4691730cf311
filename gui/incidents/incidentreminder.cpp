// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/incidents/incidentreminder.h"

#include "core/incidents/incidentstore.h"
#include "core/incidents/incidentsummary.h"
#include "core/monitor/clustermonitor.h"
#include "core/report/keyfigures.h"

#include <algorithm>

namespace Gui
{
using Core::Message;
using Core::MessageList;

namespace
{
Message missedIncidentMessage(const Core::IncidentRecord &incident)
{
    const MessageList title{incident.title};
    if (incident.outages.isEmpty() || !incident.until.isValid())
        return Message::tr("%1 (%2).", {title, incident.from});
    return Message::tr(
        "%1 (%2). Longest outage: %3.",
        {title, incident.from, MessageList{Core::longestOutageText(incident, incident.until)}});
}

Message endedIncidentHeadline(const Core::IncidentRecord &incident)
{
    if (Core::hasEndedWithGuestDown(incident))
        return Message::tr("Incident ended");
    return incident.dataLoss == Core::DataLoss::Some
        ? Message::tr("Incident resolved with data loss")
        : Message::tr("Incident resolved");
}

bool isOngoingAndCritical(const Core::IncidentRecord &incident)
{
    return !incident.until.isValid() && incident.severity == Core::VerdictState::Bad;
}
} // namespace

bool awaitsAcknowledgement(const Core::IncidentRecord &incident)
{
    return !incident.planned && !incident.acknowledgement;
}

IncidentReminder makeIncidentReminder(Core::ClusterMonitor &monitor)
{
    QStringList ids;
    const Core::IncidentRecord *worst = nullptr; // the most recent of the most severe incidents
    for (const Core::IncidentRecord &incident : monitor.incidents().records()) {
        if (incident.origin == Core::IncidentOrigin::Observed || !awaitsAcknowledgement(incident))
            continue;
        const bool worse = !worst || incident.severity > worst->severity;
        ids.insert(worse ? 0 : ids.size(), incident.id);
        worst = worse ? &incident : worst;
    }
    if (worst) {
        return {.ids = ids,
                .headline
                = Core::message(QT_TRANSLATE_N_NOOP("Core", "While you were away: %n incident(s)"),
                                {}, int(ids.size())),
                .sentence = missedIncidentMessage(*worst)};
    }
    const std::optional<Core::IncidentRecord> resolved = monitor.resolvedIncident();
    // While the cluster is unreachable, the banner shows no problem for an ongoing incident, so
    // check the incident records.
    if (!resolved || std::ranges::any_of(monitor.incidents().records(), isOngoingAndCritical))
        return {};
    return {.ids = {resolved->id},
            .headline = endedIncidentHeadline(*resolved),
            .sentence = Core::summaryOf(*resolved)};
}
} // namespace Gui
