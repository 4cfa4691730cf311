// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/incidentreport.h"

#include <QLocale>

namespace Core
{
namespace
{
QString timeOfDay(const QDateTime &utc)
{
    return QLocale().toString(utc.toLocalTime().time(), QStringLiteral("HH:mm:ss"));
}

QString dated(const QDateTime &utc)
{
    return utc.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
}

QString lasted(const QDateTime &from, const QDateTime &until)
{
    return durationText(std::chrono::milliseconds(from.msecsTo(until)));
}

QString outageLine(const GuestOutage &one)
{
    const QString guest = longGuestName(one.guest, one.name);
    if (!one.until.isValid())
        return rendered(Message::tr("%1: since %2, still down", {guest, timeOfDay(one.from)}));
    return rendered(Message::tr(
        "%1: from %2 to %3 (%4)",
        {guest, timeOfDay(one.from), timeOfDay(one.until), lasted(one.from, one.until)}));
}
} // namespace

QString incidentReport(const QString &cluster, const PastIncident &incident,
                       const QList<TimedEvent> &events)
{
    QStringList lines{rendered(Message::tr("Incident on cluster %1", {cluster})),
                      rendered(Message::tr("From %1 to %2 (%3)",
                                           {dated(incident.from), dated(incident.until),
                                            lasted(incident.from, incident.until)})),
                      rendered(incident.gravest.what), QString(),
                      rendered(incident.outages.isEmpty() ? Message::tr("No downtime.")
                                                          : Message::tr("Downtime:"))};
    for (const GuestOutage &one : incident.outages)
        lines << outageLine(one);
    lines << QString() << rendered(Message::tr("Events:"));
    for (auto event = events.crbegin(); event != events.crend(); ++event) {
        if (event->at < incident.from || event->at > incident.until)
            continue;
        const QString machine = event->event.machine.text();
        lines << timeOfDay(event->at) + QStringLiteral("  ")
                + (machine.isEmpty() ? QString() : machine + QStringLiteral("  "))
                + rendered(event->event.text);
    }
    return lines.join(u'\n');
}
} // namespace Core
