// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/dataagemodel.h"

#include "core/incidents/replicarestarts.h"
#include "gui/base/words.h"

namespace Gui
{
namespace
{
Cell outageTimeCell(const QDateTime &time)
{
    return {.text = time.isValid() ? Words::moment(time) : QString(), .order = time};
}

Row dataAgeRow(const Core::IncidentOutage &outage, std::chrono::milliseconds age,
               const ClusterView &view)
{
    const int id = outage.guest.toInt();
    const Core::GuestView *guest = guestOf(view, id);
    return {outage.guest + u'/' + outage.from.toString(Qt::ISODate),
            guest ? guestSubject(id) : Subject(),
            {{.text = guest ? Core::longGuestName(id, guest->name) : outage.guest, .order = id},
             {.text = Core::durationText(age), .number = true, .order = qlonglong(age.count())},
             outageTimeCell(outage.replicaAt),
             outageTimeCell(outage.from),
             outageTimeCell(outage.until)}};
}
} // namespace

QStringList DataAgeModel::headings() const
{
    return {tr("Guest"), tr("Data age"), tr("Replica from"), tr("Went down"), tr("Restarted")};
}

void DataAgeModel::setIncidents(const QList<Core::IncidentRecord> &records)
{
    const Core::IncidentRecord *failover = Core::lastReplicaFailover(records);
    m_failover = failover ? *failover : Core::IncidentRecord();
}

void DataAgeModel::show(const ClusterView &view, const ClusterSource &)
{
    QList<Row> rows;
    for (const Core::IncidentOutage &outage : std::as_const(m_failover.outages)) {
        if (const auto age = Core::dataAgeOf(outage))
            rows << dataAgeRow(outage, *age, view);
    }
    setRows(rows);
}

QString DataAgeModel::summary() const
{
    if (m_failover.outages.isEmpty())
        return {};
    return tr("Failover of %1: %2")
        .arg(Words::moment(m_failover.from), Core::rendered(Core::replicaRestartsText(m_failover)));
}
} // namespace Gui
