// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/trackedincident.h"

#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentidentity.h"
#include "core/incidents/newerwritesfate.h"
#include "core/incidents/replicarestarts.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/savedcopies.h"

namespace Core
{
// The part of TrackedIncident that states the writes that guests have lost outside a ZFS failover.
namespace
{
Message observedWritesText(const ObservedLoss &loss)
{
    Message writes = loss.since.isValid()
        ? Message::tr("the writes made on %1 since %2",
                      {loss.node.text(), formatLocalDateTime(loss.since)})
        : Message::tr("the last writes made on %1", {loss.node.text()});
    if (loss.amount == Bytes())
        return writes;
    return Message::tr("%1 (about %2)", {MessageList{writes}, loss.amount});
}

// One sentence for the guests that have lost the same writes.
Message observedLossesText(QList<ObservedLoss> losses, const IncidentRecord &record)
{
    Message text;
    while (!losses.isEmpty()) {
        const ObservedLoss first = losses.first();
        QStringList owners;
        losses.removeIf([&](const ObservedLoss &loss) {
            const bool isSame
                = loss.kind == first.kind && loss.node == first.node && loss.volume == first.volume;
            if (isSame && !owners.contains(loss.owner))
                owners << loss.owner;
            return isSame;
        });
        const QList<Argument> arguments{guestTitles(record, owners),
                                        MessageList{observedWritesText(first)}};
        const Message sentence = first.kind == ObservedLoss::Kind::Discarded
            ? Message::tr("%1: %2 were discarded", arguments)
            : Message::tr("%1: ran on an older copy, without %2", arguments);
        text = text.isEmpty() ? sentence
                              : message("%1. %2", {MessageList{text}, MessageList{sentence}});
    }
    return text;
}
} // namespace

bool TrackedIncident::concernsLoss(const ObservedLoss &loss) const
{
    const IncidentFamily family = familyOf(m_record.type);
    return isOpen()
        && (family == IncidentFamily::Replication
            || (m_record.type == IncidentType::GuestFailure && m_record.subject == loss.owner)
            || firstWith(m_record.outages, &IncidentOutage::guest, loss.owner)
            || (family == IncidentFamily::Membership && m_record.subject == loss.node.text()));
}

// A stored text already has the restarts on replicas.
void TrackedIncident::describeDataLoss()
{
    if (!m_record.dataLossIsObserved)
        return noteReplicaRestarts(m_record);
    if (m_losses.isEmpty())
        return;
    m_record.dataLossDetail = m_storedLossText;
    if (m_storedLossText.isEmpty())
        noteReplicaRestarts(m_record);
    const Message observed = observedLossesText(m_losses, m_record);
    m_record.dataLossDetail = m_record.dataLossDetail.isEmpty()
        ? observed
        : message("%1. %2", {MessageList{m_record.dataLossDetail}, MessageList{observed}});
}

void TrackedIncident::noteReturnToDisks(int guest, const NodeName &node, const QDateTime &now)
{
    if (const auto entry = returnToDisksEntry(guest, node, m_record, now); entry && isOpen())
        append(*entry);
}

void TrackedIncident::addLoss(const ObservedLoss &loss, LossRole role, const TrackedMoment &moment)
{
    if (const GuestView *guest = guestOf(moment.view, loss.guest))
        noteGuestName(m_record, guest->id, guest->name);
    if (m_losses.isEmpty() && m_record.dataLossIsObserved)
        m_storedLossText = m_record.dataLossDetail;
    m_losses << loss;
    m_record.dataLoss = DataLoss::Some;
    m_record.dataLossIsObserved = true;
    describeDataLoss();
    append({.at = moment.now, .text = observedLossesText({loss}, m_record)});
    if (role != LossRole::Announces)
        return;
    m_record.planned = false;
    m_record.severity = VerdictState::Bad;
    // The alert of a failover to replicas has already named the guests that lose writes.
    const bool isNamed = guestsWithNewerWrites(m_record).contains(loss.owner);
    if (!isNamed && !m_record.announcedLosses.contains(loss.owner))
        m_record.announcedLosses << loss.owner;
}
} // namespace Core
