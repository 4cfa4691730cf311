// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/replicarestarts.h"

#include "core/base/shortlist.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/newerwritesfate.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/nodedeparture.h"
#include "core/model/health/replicationstatus.h"

#include <algorithm>

namespace Core
{
namespace
{
bool hasLeftCluster(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::members), [&node](const NodeFact<Members> &list) {
            const Member *member = firstWith(list.reported, &Member::name, node);
            return member && member->state != MemberState::Member;
        });
}

// HA also recovers the guests of a node that rejoins while it is being fenced.
bool hasStayedOn(const NodeName &node, const GuestView &guest)
{
    if (!guest.service)
        return guest.home == node && !guest.highlyAvailable;
    const ServiceState state = guest.service->state;
    return guest.home == node && guest.service->owner.value_or(node) == node
        && state != ServiceState::Recoverable && state != ServiceState::Recovering;
}

QStringList guestsRestartedOnReplicas(const IncidentRecord &record)
{
    QStringList guests;
    for (const IncidentOutage &outage : record.outages) {
        if (outage.replicaAt.isValid())
            guests << outage.guest;
    }
    guests.removeDuplicates();
    return guests;
}
} // namespace

std::optional<std::chrono::milliseconds> dataAgeOf(const IncidentOutage &outage)
{
    if (!outage.replicaAt.isValid())
        return std::nullopt;
    return std::chrono::seconds(std::max<qint64>(0, outage.replicaAt.secsTo(outage.from)));
}

Message replicaRestartsText(const IncidentRecord &record)
{
    const qsizetype count = guestsRestartedOnReplicas(record).size();
    if (count == 0)
        return {};
    const IncidentOutage &oldest = *std::ranges::max_element(record.outages, {}, dataAgeOf);
    const std::chrono::milliseconds age = dataAgeOf(oldest).value_or(std::chrono::seconds(0));
    return count == 1
        ? Message::tr("%1 restarted on data %2 old", {guestTitle(record, oldest.guest), age})
        : Message::tr("%1 guests restarted on data up to %2 old", {qint64(count), age});
}

Message withNewerWritesHint(const Message &loss)
{
    return Message::tr("%1. The old node may hold newer writes until replication erases them. The "
                       "problem “Newer writes at risk” gives the command that keeps them",
                       {MessageList{loss}});
}

void noteReplicaRestarts(IncidentRecord &record)
{
    Message restarts = replicaRestartsText(record);
    if (restarts.isEmpty())
        return;
    if (const QStringList guests = guestsRestartedOnReplicas(record); guests.size() > 1)
        restarts = message("%1 (%2)", {MessageList{restarts}, shortList(guests)});
    record.dataLoss = DataLoss::Some;
    // A drill gives up these writes, and replicates over them itself.
    record.dataLossDetail
        = record.drill.isEmpty() ? withFateOfNewerWrites(restarts, record) : restarts;
}

const IncidentRecord *lastReplicaFailover(const QList<IncidentRecord> &records)
{
    return firstOf(records, [](const IncidentRecord &record) {
        return std::ranges::any_of(record.outages, [](const IncidentOutage &outage) {
            return outage.replicaAt.isValid();
        });
    });
}

void ReplicaRestarts::recordGuestDown(int guest, const NodeName &host)
{
    m_down.insert(guest, {.host = host});
}

void ReplicaRestarts::observe(const ClusterView &view)
{
    const ClusterSnapshot &snapshot = *view.snapshot;
    QList<NodeName> absent = snapshot.machines.keys();
    absent.removeIf([&](const NodeName &node) { return !hasLeftCluster(node, snapshot); });
    for (auto down = m_down.begin(); down != m_down.end(); ++down) {
        const GuestView *guest = guestOf(view, down.key());
        if (guest && !guest->home.isEmpty() && guest->home != down->host)
            down->wasElsewhere = true;
        if (absent.contains(down->host)) {
            down->replicaAt = std::max(
                down->replicaAt,
                replicaTimeOn(peerOf(snapshot, down->host), down.key(), down->host, snapshot));
        } else if (guest && hasStayedOn(down->host, *guest)) {
            down->replicaAt.reset(); // its node is back, and a migration would copy current data
        }
    }
}

QDateTime ReplicaRestarts::takeReplicaTime(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const DownGuest down = m_down.take(guest.id);
    // The last process of a guest whose source failed during a migration was on the target. A
    // migration that completes hands over the state of the job.
    if (down.wasElsewhere && guest.hosts.contains(down.host)
        && !lastKnownRunOf(guest.id, machineOf(snapshot, down.host), peerOf(snapshot, down.host))
                .last)
        return replicaTimeOn(down.host, guest.id, peerOf(snapshot, down.host), snapshot)
            .value_or(QDateTime());
    return guest.hosts.contains(down.host) ? QDateTime() : down.replicaAt.value_or(QDateTime());
}
} // namespace Core
