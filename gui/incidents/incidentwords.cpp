// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/incidents/incidentwords.h"

#include "core/incidents/guestrecovery.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentsummary.h"
#include "core/report/keyfigures.h"
#include "gui/base/words.h"

namespace Gui
{
using Core::rendered;

Tone IncidentWords::tone(const Core::IncidentRecord &incident)
{
    return incident.planned ? Tone::Neutral : toneOf(incident.severity);
}

QString IncidentWords::start(const Core::IncidentRecord &incident, const QDateTime &now)
{
    const QDate day = incident.from.toLocalTime().date();
    const QDate today = now.toLocalTime().date();
    if (day == today)
        return tr("Today %1").arg(Words::clockMinutes(incident.from));
    if (day.year() == today.year())
        return Words::moment(incident.from);
    return QLocale().toString(incident.from.toLocalTime(), tr("d MMM yyyy HH:mm"));
}

QString IncidentWords::caption(const Core::IncidentRecord &incident, const QDateTime &now)
{
    QStringList parts{start(incident, now)};
    if (Core::hasUnknownEnd(incident))
        parts << tr("end unknown");
    else if (incident.until.isValid())
        parts << Core::durationText(std::chrono::milliseconds(
            incident.from.msecsTo(Core::lastRecoveryTime(incident, incident.until))));
    else
        parts << tr("ongoing");
    if (incident.planned)
        parts << tr("planned");
    else if (incident.acknowledgement)
        parts << tr("acknowledged");
    else if (incident.origin != Core::IncidentOrigin::Observed)
        parts << tr("while you were away");
    return Words::joined(parts);
}

QString IncidentWords::searchText(const Core::IncidentRecord &incident, const QDateTime &now)
{
    QStringList parts{incident.id,
                      incident.subject,
                      rendered(incident.title),
                      rendered(incident.cause),
                      caption(incident, now),
                      incident.from.toLocalTime().date().toString(Qt::ISODate)};
    for (const Core::IncidentOutage &outage : incident.outages)
        parts << Core::guestTitle(incident, outage.guest);
    for (const Core::TimelineEntry &entry : Core::chronologyOf(incident))
        parts << rendered(entry.text) << entry.source << entry.quote << entry.commands;
    for (const Core::IncidentNote &note : incident.notes)
        parts << note.author << note.text;
    return parts.join(u'\n');
}
} // namespace Gui
