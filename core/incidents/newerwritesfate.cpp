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

struct NewerWritesFate {
    QStringList saved; // guest ids
    QStringList erased;
    bool isComplete = true;
};

// A copy from an earlier failover does not count.
bool hasCopySince(const QDateTime &replicatedAt, int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(savedWritesOf(snapshot), [&](const SavedWrites &saved) {
        return saved.guest == guest && firstOf(saved.copies, [&](const ZfsSavedCopy &copy) {
                   return !replicatedAt.isValid() || copy.replicatedAt >= replicatedAt;
               });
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

NewerWritesFate fateOfNewerWrites(const IncidentRecord &record, const ClusterSnapshot &snapshot)
{
    static const QString code = Problem{.kind = ProblemKind::NewerWrites}.code();
    NewerWritesFate fate;
    for (const QString &id : record.problems) {
        if (id.section(u':', 0, 0) != code)
            continue;
        const QString guest = id.section(u':', 1);
        const IncidentOutage *outage = firstWith(record.outages, &IncidentOutage::guest, guest);
        if (hasCopySince(outage ? outage->replicaAt : QDateTime(), guest.toInt(), snapshot))
            fate.saved << guest;
        else if (isReplicatedSince(record.from, guest.toInt(), snapshot))
            fate.erased << guest;
        else
            fate.isComplete = false;
    }
    return fate;
}
} // namespace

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

Message withFateOfNewerWrites(Message loss, const IncidentRecord &record)
{
    if (!firstWith(record.timeline, &TimelineEntry::source, fateSource))
        return withNewerWritesHint(loss);
    for (const TimelineEntry &entry : record.timeline) {
        if (entry.source == fateSource)
            loss = message("%1. %2", {MessageList{loss}, MessageList{entry.text}});
    }
    return loss;
}
} // namespace Core
