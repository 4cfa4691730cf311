// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/replicationcut.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/prediction/timeline.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
constexpr int maxListedResources = 4;
constexpr auto copiesDiverge = QT_TRANSLATE_NOOP(
    "Core",
    "both nodes keep running, but the copies of %1 diverge; the split brain needs a manual repair");

struct Writers {
    QHash<ResourceName, QSet<NodeName>> nodes;
    QStringList unplaced; // guests whose DRBD resources are unknown
};

Writers resourceWritersOf(const QList<GuestView> &guests, const Takeover &takeover)
{
    Writers writers;
    for (const GuestView &guest : guests) {
        const auto resources = takeover.resourcesOf(guest.id);
        if (!resources)
            writers.unplaced << shortGuestName(guest.id, guest.name);
        for (const ResourceName &resource : resources.value_or(QList<ResourceName>()))
            writers.nodes[resource].unite(QSet(guest.hosts.cbegin(), guest.hosts.cend()));
    }
    return writers;
}

// The guests of one node that write to the resource. The node with fewer of them gives way, and
// otherwise the node that runs more guests.
QList<int> guestsToMoveFor(const ResourceName &resource, const QList<GuestView> &guests,
                           const Takeover &takeover)
{
    QMap<NodeName, QList<int>> writers;
    QMap<NodeName, qsizetype> load;
    for (const GuestView &guest : guests) {
        if (guest.hosts.size() != 1)
            continue;
        ++load[guest.hosts.first()];
        if (takeover.resourcesOf(guest.id).value_or(QList<ResourceName>()).contains(resource))
            writers[guest.hosts.first()] << guest.id;
    }
    if (writers.size() < 2)
        return {};
    return writers.value(std::ranges::min(writers.keys(), {}, [&](const NodeName &node) {
        return std::pair(writers.value(node).size(), -load.value(node));
    }));
}

// A Primary without a current disk of its own accepts no write once it is alone.
bool canDiverge(const ReplicationView &copy)
{
    return std::ranges::all_of(copy.sides, [](const DrbdResource &side) {
        return side.role == Role::Primary && side.peers.value(0).role == Role::Primary
            && side.disk == DiskState::UpToDate;
    });
}

bool isPrimaryOnEither(const ReplicationView &copy)
{
    return std::ranges::any_of(copy.sides,
                               [](const DrbdResource &side) { return side.role == Role::Primary; });
}

struct Copies {
    QStringList names;
    QList<EvidenceRef> evidence;

    void add(const ReplicationView &copy)
    {
        names << copy.name.text();
        evidence << copy.evidence;
    }
    void appendTimelineEntry(QList<Consequence> &lines, VerdictState state, const char *rule,
                             const char *words) const
    {
        if (names.isEmpty())
            return;
        const Argument listed = shortList(names, maxListedResources);
        lines << Consequence{state, message(words, {listed}), QString::fromLatin1(rule), evidence};
    }
};
} // namespace

bool isLosslessSplitBrain(const Consequence &entry)
{
    return qstrcmp(entry.text.source, copiesDiverge) == 0;
}

bool isEitherSideConnected(const ReplicationView &copy)
{
    return std::ranges::any_of(
        copy.sides, [](const DrbdResource &side) { return isConnected(connectionOf(side)); });
}

// If both sides are Primary, a link failure makes them diverge even without writes. No data is lost
// as long as only one node's guests write to a resource: that node's copy is kept.
QList<Consequence> predictReplicationLoss(const QList<GuestView> &guests,
                                          const QList<ReplicationView> &copies,
                                          const Takeover &takeover)
{
    const Writers writers = resourceWritersOf(guests, takeover);
    Copies contested;
    Copies diverging;
    Copies behind;
    for (const ReplicationView &copy : copies) {
        if (!isEitherSideConnected(copy))
            continue;
        if (!canDiverge(copy))
            behind.add(copy);
        else if (writers.nodes.value(copy.name).size() > 1)
            contested.add(copy);
        else
            diverging.add(copy);
    }
    QList<Consequence> lines;
    contested.appendTimelineEntry(
        lines, VerdictState::Warning, "rule 18",
        QT_TRANSLATE_NOOP("Core",
                          "split-brain risk: guests on both nodes write to %1, and only "
                          "one node's writes can be kept"));
    if (!contested.names.isEmpty())
        lines.last().guests
            = guestsToMoveFor(ResourceName(contested.names.first()), guests, takeover);
    if (!diverging.names.isEmpty()) {
        Copies unplaced{writers.unplaced, diverging.evidence};
        unplaced.appendTimelineEntry(
            lines, VerdictState::Unknown, "rule 18",
            QT_TRANSLATE_NOOP("Core", "the DRBD resources used by %1 could not be identified"));
    }
    diverging.appendTimelineEntry(lines, VerdictState::Warning, "rule 14", copiesDiverge);
    behind.appendTimelineEntry(
        lines, VerdictState::Ok, "rule 16",
        QT_TRANSLATE_NOOP("Core",
                          "both nodes keep running, and %1 resyncs when the link is restored"));
    return lines;
}

// Two Primaries both call their handler, so either may win unless it prefers one. The loser may end
// up powered off, which also stops guests on other resources.
void predictReplicationCut(Prediction &prediction, const QList<GuestView> &guests,
                           const QList<ReplicationView> &copies, const Takeover &takeover,
                           const ClusterSnapshot &snapshot)
{
    Copies fenced;
    Copies raced;
    Copies paused;
    QList<ReplicationView> unfenced;
    for (const ReplicationView &copy : copies) {
        const PeerFencing fencing
            = isEitherSideConnected(copy) ? peerFencingOf(copy.name, snapshot) : PeerFencing::None;
        if (fencing == PeerFencing::Constraint && canDiverge(copy)
            && !prefersGuestNode(copy.name, snapshot))
            raced.add(copy);
        else if (fencing == PeerFencing::Constraint && isPrimaryOnEither(copy))
            paused.add(copy);
        else if (fencing == PeerFencing::OtherHandler && canDiverge(copy))
            fenced.add(copy);
        else
            unfenced << copy;
    }
    QList<Consequence> entries = predictReplicationLoss(guests, unfenced, takeover);
    paused.appendTimelineEntry(entries, VerdictState::Ok, "rule 16",
                               QT_TRANSLATE_NOOP("Core",
                                                 "writes to %1 pause, then continue on one copy; "
                                                 "no failover until the link is restored"));
    // If it is unknown which guests write, the data loss of the split brain is unknown too.
    if (firstWith(entries, &Consequence::state, VerdictState::Unknown))
        entries.removeIf(isLosslessSplitBrain);
    prediction.timeline << entries;
    prediction.designRisk = std::ranges::all_of(prediction.timeline, [](const Consequence &entry) {
        return entry.state == VerdictState::Ok || isLosslessSplitBrain(entry);
    });
    if (fenced.names.isEmpty() && raced.names.isEmpty())
        return;
    raced.appendTimelineEntry(
        prediction.timeline, VerdictState::Warning, "rule 14",
        QT_TRANSLATE_NOOP("Core",
                          "writes to %1 pause while the nodes race to stay Primary; Pacemaker "
                          "demotes the loser, and fences it only if its guest cannot be stopped"));
    fenced.appendTimelineEntry(
        prediction.timeline, VerdictState::Warning, "rule 14",
        QT_TRANSLATE_NOOP("Core",
                          "DRBD suspends writes to %1 until one node has fenced the other; "
                          "the guests of the fenced node are interrupted"));
    const char *const outcome = fenced.names.isEmpty()
        ? QT_TRANSLATE_NOOP("Core", "no restart, unless the guest's node loses the race")
        : QT_TRANSLATE_NOOP("Core", "the surviving node cannot be predicted");
    for (GuestFate &fate : prediction.guests)
        setGuestOutcome(fate, Fate::Unknown, "rule 14", outcome);
}
} // namespace Core
