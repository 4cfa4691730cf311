// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentguests.h"

#include <algorithm>

namespace Core
{
void noteGuestName(IncidentRecord &record, int id, const VmName &name)
{
    const QString guest = shortGuestName(id, name);
    if (!record.guestNames.contains(guest) && guest != longGuestName(id, name))
        record.guestNames.insert(guest, name.text());
}

QString guestTitle(const IncidentRecord &record, const QString &guest)
{
    const QString name = record.guestNames.value(guest);
    return name.isEmpty() ? guest : longGuestName(guest.toInt(), VmName(name));
}

QString guestTitles(const IncidentRecord &record, const QStringList &guests)
{
    QStringList titles;
    for (const QString &guest : guests)
        titles << guestTitle(record, guest);
    return titles.join(QStringLiteral(", "));
}

QList<IncidentOutage> openOutagesFirst(QList<IncidentOutage> outages)
{
    std::stable_partition(outages.begin(), outages.end(),
                          [](const IncidentOutage &outage) { return !outage.until.isValid(); });
    return outages;
}
} // namespace Core
