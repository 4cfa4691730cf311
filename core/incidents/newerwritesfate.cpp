// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/newerwritesfate.h"

#include "core/base/shortlist.h"
#include "core/incidents/replicarestarts.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/savedwrites.h"

#include <algorithm>

namespace Core
{
namespace
{
// Stored with the entries, which it identifies.
const QString fateSource = QStringLiteral("zfs list");
const QString returnSource = QStringLiteral("take-over");

struct NewerWritesFate {
    QStringList saved; // guest ids
    QStringList erased;
    bool isComplete = true;
};

// A copy from an earlier failover does not count. `time` is by the workstation's clock.
bool hasCopySince(const QDateTime &time, int guest, const Machine &node,
                  const ClusterSnapshot &snapshot)
{
    if (!node.zfsVolumes.value)
        return false;
    const ZfsVolumes &listing = *node.zfsVolumes.value;
    const QDateTime since = time.addSecs(listing.observedAt.secsTo(listing.listedAt));
    QStringList copied;
    for (const ZfsSavedCopy &copy : listing.savedCopies) {
        if (copy.guest == guest && copy.takenAt >= since)
            copied << copy.volume;
    }
    return !copied.isEmpty()
        && std::ranges::all_of(listedDatasetsOf(guest, node, snapshot),
                               [&](const QString &dataset) { return copied.contains(dataset); });
}

QDateTime lastFailureOf(const QString &guest, const IncidentRecord &record)
{
    QDateTime time = record.from;
    for (const IncidentOutage &outage : record.outages) {
        if (outage.guest == guest && outage.replicaAt.isValid())
            time = std::max(time, outage.from);
    }
    return time;
}

// An incident that is not about one node does not say which is the old one.
bool hasSavedWrites(const QString &guest, const IncidentRecord &record,
                    const ClusterSnapshot &snapshot)
{
    QList<NodeName> nodes = nodesOf(snapshot);
    if (nodes.contains(NodeName(record.subject)))
        nodes = {NodeName(record.subject)};
    return std::ranges::any_of(nodes, [&](const NodeName &node) {
        return hasCopySince(lastFailureOf(guest, record), guest.toInt(), machineOf(snapshot, node),
                            snapshot);
    });
}

// A listing that shows the new replica would also show a copy that was made before it.
bool isReplicatedSince(const QDateTime &time, int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::all_of(nodesOf(snapshot), [&](const NodeName &node) {
        const ZfsReplicas *replicas = freshFact(snapshot, node, &Machine::zfsReplicas);
        const ZfsReplica *replica
            = replicas ? firstWith(*replicas, &ZfsReplica::guest, guest) : nullptr;
        return replica && replica->takenAt > time;
    });
}

bool hasReturnedToDisks(const QString &guest, const IncidentRecord &record)
{
    return std::ranges::any_of(record.timeline, [&guest](const TimelineEntry &entry) {
        return entry.source == returnSource && entry.text.args.value(0) == Argument(guest);
    });
}

NewerWritesFate fateOfNewerWrites(const IncidentRecord &record, const ClusterSnapshot &snapshot)
{
    NewerWritesFate fate;
    for (const QString &guest : guestsWithNewerWrites(record)) {
        if (hasReturnedToDisks(guest, record))
            continue;
        if (hasSavedWrites(guest, record, snapshot))
            fate.saved << guest;
        else if (isReplicatedSince(record.from, guest.toInt(), snapshot))
            fate.erased << guest;
        else
            fate.isComplete = false;
    }
    return fate;
}
} // namespace

QStringList guestsWithNewerWrites(const IncidentRecord &record)
{
    static const QString code = Problem{.kind = ProblemKind::NewerWrites}.code();
    QStringList guests;
    for (const QString &id : record.problems) {
        if (id.section(u':', 0, 0) == code)
            guests << id.section(u':', 1);
    }
    return guests;
}

bool awaitsFateOfNewerWrites(const IncidentRecord &record, const ClusterSnapshot &snapshot)
{
    return !fateOfNewerWrites(record, snapshot).isComplete;
}

QList<TimelineEntry> fateOfNewerWritesEntries(const IncidentRecord &record,
                                              const ClusterSnapshot &snapshot, const QDateTime &now)
{
    const NewerWritesFate fate = fateOfNewerWrites(record, snapshot);
    QList<TimelineEntry> entries;
    if (!fate.saved.isEmpty())
        entries << TimelineEntry{.at = now,
                                 .text
                                 = Message::tr("The old node has a saved copy of these guests: %1",
                                               {shortList(fate.saved)}),
                                 .source = fateSource};
    if (!fate.erased.isEmpty())
        entries << TimelineEntry{
            .at = now,
            .text = Message::tr("Replication has erased any newer writes of these guests: %1",
                                {shortList(fate.erased)}),
            .source = fateSource};
    return entries;
}

std::optional<TimelineEntry> returnToDisksEntry(int guest, const NodeName &node,
                                                const IncidentRecord &record, const QDateTime &now)
{
    const QString id = QString::number(guest);
    if (!guestsWithNewerWrites(record).contains(id) || hasReturnedToDisks(id, record))
        return std::nullopt;
    return TimelineEntry{
        .at = now,
        .text = Message::tr("Guest %1 has returned to its disks on %2", {id, node.text()}),
        .source = returnSource};
}

void noteUnseenFailovers(IncidentRecord &record, const ClusterView &view)
{
    if (record.dataLoss == DataLoss::Some || !record.drill.isEmpty())
        return;
    QStringList running = guestsWithNewerWrites(record);
    running.removeIf([&](const QString &id) {
        const GuestView *guest = guestOf(view, id.toInt());
        return !guest || guest->hosts.isEmpty() || hasReturnedToDisks(id, record);
    });
    if (running.isEmpty())
        return;
    record.dataLoss = DataLoss::Some;
    record.dataLossDetail = withFateOfNewerWrites(
        Message::tr("These guests restarted on their replicas: %1", {shortList(running)}), record);
}

Message withFateOfNewerWrites(Message loss, const IncidentRecord &record)
{
    if (!firstWith(record.timeline, &TimelineEntry::source, fateSource))
        return firstWith(record.timeline, &TimelineEntry::source, returnSource)
            ? loss
            : withNewerWritesHint(loss);
    for (const TimelineEntry &entry : record.timeline) {
        if (entry.source == fateSource)
            loss = message("%1. %2", {MessageList{loss}, MessageList{entry.text}});
    }
    return loss;
}
} // namespace Core
