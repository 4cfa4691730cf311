// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/unreplicatedwrites.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/autodiscard.h"
#include "core/model/health/jobs.h"
#include "core/model/health/savedcopies.h"
#include "core/plan/verbs.h"

#include <algorithm>

namespace Core
{
namespace
{
using LossKind = ObservedLoss::Kind;

constexpr qint64 kernelLogIsReadWithin = 90; // seconds

const DrbdResource *freshSideOf(const ReplicationView &volume, const NodeName &node,
                                const ClusterView &view)
{
    const auto side = volume.sides.constFind(node);
    return side != volume.sides.cend() && freshFact(*view.snapshot, node, &Machine::drbd) ? &*side
                                                                                          : nullptr;
}

bool canReadPeerCopy(const DrbdResource &side)
{
    return isConnected(connectionOf(side)) && side.peers.value(0).disk == DiskState::UpToDate;
}

bool isWritableSide(const DrbdResource *side)
{
    return side && side->role == Role::Primary && !side->flags.startsWith(u's');
}

// A Secondary is also Diskless for a moment while it starts.
bool hasLostItsContent(const DrbdResource &side)
{
    return side.disk == DiskState::Inconsistent
        || (side.disk == DiskState::Diskless && side.role == Role::Primary);
}

// If no guest is known to use a volume, its only Primary does.
bool usesVolumeOn(const NodeName &node, const ObservedLoss &user, const ReplicationView &volume,
                  const ClusterView &view)
{
    if (!isWritableSide(freshSideOf(volume, node, view)))
        return false;
    if (user.guest == 0)
        return !isWritableSide(freshSideOf(volume, peerOf(*view.snapshot, node), view));
    const GuestView *guest = guestOf(view, user.guest);
    return guest && guest->hosts == QList{node} && !isHalted(guest->state);
}

bool runsOnOlderCopy(const ObservedLoss &writes, const ReplicationView &volume,
                     const ClusterView &view)
{
    const NodeName peer = peerOf(*view.snapshot, writes.node);
    if (usesVolumeOn(peer, writes, volume, view)) {
        const DrbdResource &side = *freshSideOf(volume, peer, view);
        return side.disk == DiskState::UpToDate && !canReadPeerCopy(side);
    }
    // A Primary without its disk reads from its peer.
    const DrbdResource *own = freshSideOf(volume, writes.node, view);
    return usesVolumeOn(writes.node, writes, volume, view) && own->disk != DiskState::UpToDate
        && canReadPeerCopy(*own);
}

bool belongsToVolume(const ResourceName &resource, const ObservedLoss &writes)
{
    return resource.text() == writes.volume.text().section(u'/', 0, 0);
}

QList<quint64> discardsOf(const ObservedLoss &writes, const ClusterSnapshot &snapshot)
{
    QList<quint64> generations;
    for (const AutoDiscard &discard : autoDiscards(snapshot)) {
        if (discard.node == writes.node && belongsToVolume(discard.resource, writes))
            generations << discard.generation;
    }
    return generations;
}

std::optional<SavedVersion> savedVersionOf(const ObservedLoss &writes,
                                           const ClusterSnapshot &snapshot)
{
    for (const SavedVersion &version : savedVersions(snapshot)) {
        const bool isOfOwner = version.owner.guest == 0
            ? belongsToVolume(version.parts.constFirst().record.resource, writes)
            : version.owner.guest == writes.guest;
        if (isOfOwner && version.node == writes.node)
            return version;
    }
    return std::nullopt;
}

// A repair lists its copies only after the resync.
bool isBeingSaved(const ObservedLoss &writes, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(unfinishedRepairs(snapshot), [&writes](const RepairRecord &record) {
        return record.discarded == writes.node && belongsToVolume(record.resource, writes);
    });
}

bool wasCopyDropped(const ObservedLoss &writes, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(reportedActions(snapshot), [&writes](const Job &job) {
        const std::optional<Verb> verb = requestFromJson(job.request);
        return verb && verb->kind == VerbKind::DropCopy
            && (verb->vmid == 0 || verb->vmid == writes.guest);
    });
}
} // namespace

void UnreplicatedWrites::noteWriter(ObservedLoss writer, const ReplicationView &volume,
                                    const ClusterView &view, PlaceByOwner &places)
{
    const DrbdResource *side = freshSideOf(volume, writer.node, view);
    const bool writesAlone = usesVolumeOn(writer.node, writer, volume, view)
        && side->disk == DiskState::UpToDate && !isConnected(connectionOf(*side));
    const bool hasBannedPeer = volume.copies.isOlderBanned && volume.copies.isNewerOn(writer.node)
        && !usesVolumeOn(volume.copies.older, writer, volume, view)
        && (!side || side->disk >= DiskState::Consistent);
    if (!writesAlone && !hasBannedPeer)
        return;
    if (const Apart *apart = firstWith(view.apart, &Apart::volume, volume.name))
        writer.since = apart->since;
    const bool isNew = !places.contains(writer.owner);
    if (isNew) {
        places.insert(writer.owner, m_writes.size());
        m_writes.emplace_back();
    }
    Writes &writes = m_writes[places.value(writer.owner)];
    if (isNew || writes.state == State::Resynced)
        writes = {.loss = writer, .earlierDiscards = discardsOf(writer, *view.snapshot)};
    writes.areProven = writes.areProven || hasBannedPeer;
    if (!writes.loss.since.isValid())
        writes.loss.since = writer.since;
}

void UnreplicatedWrites::noteWriters(const ReplicationView &volume, const ClusterView &view)
{
    const ResourceUse use = resourceUseOf(*view.snapshot, volume.name, volume.minor);
    for (const NodeName &node : nodesOf(*view.snapshot)) {
        PlaceByOwner places;
        for (qsizetype i = 0; i < m_writes.size(); ++i) {
            if (const ObservedLoss &known = m_writes.at(i).loss;
                known.volume == volume.name && known.node == node)
                places.insert(known.owner, i);
        }
        for (const int id : use.guests) {
            if (const GuestView *guest = guestOf(view, id))
                noteWriter({.guest = id,
                            .owner = shortGuestName(id, guest->name),
                            .volume = volume.name,
                            .node = node},
                           volume, view, places);
        }
        if (use.guests.isEmpty() && volume.copies.isNewerOn(node))
            noteWriter({.owner = volume.name.text(), .volume = volume.name, .node = node}, volume,
                       view, places);
    }
}

std::optional<LossKind> UnreplicatedWrites::followSavedCopy(Writes &writes, const ClusterView &view)
{
    if (const std::optional<SavedVersion> saved = savedVersionOf(writes.loss, *view.snapshot))
        return saved->state == CopyState::Superseded ? std::optional(LossKind::RanOnOlderCopy)
                                                     : std::nullopt;
    writes.isSettled = true;
    return wasCopyDropped(writes.loss, *view.snapshot) ? std::optional(LossKind::Discarded)
                                                       : std::nullopt;
}

std::optional<LossKind> UnreplicatedWrites::follow(Writes &writes, const ClusterView &view,
                                                   const QDateTime &now)
{
    const ClusterSnapshot &snapshot = *view.snapshot;
    const ReplicationView *volume = resourceOf(view, writes.loss.volume);
    if (writes.state == State::Saved)
        return followSavedCopy(writes, view);
    if (!volume)
        return std::nullopt;
    for (const quint64 generation : discardsOf(writes.loss, snapshot)) {
        if (!writes.earlierDiscards.contains(generation))
            return LossKind::Discarded;
    }
    if (writes.state == State::Resynced) {
        writes.isSettled = writes.resyncedAt.secsTo(now) > kernelLogIsReadWithin;
        return std::nullopt;
    }
    const DrbdResource *own = freshSideOf(*volume, writes.loss.node, view);
    if (own && own->disk >= DiskState::Consistent && !isConnected(connectionOf(*own))) {
        writes.state = State::OnDisk;
        writes.loss.amount = own->counters.outOfSync.value_or(Bytes());
        writes.areProven = writes.areProven || writes.loss.amount > Bytes();
    }
    if (runsOnOlderCopy(writes.loss, *volume, view))
        return LossKind::RanOnOlderCopy;
    if (!own || isBeingSaved(writes.loss, snapshot))
        return std::nullopt;
    const bool isInSync = own->disk == DiskState::UpToDate && canReadPeerCopy(*own);
    const bool isOverwritten = volume->target == writes.loss.node;
    if ((isInSync || isOverwritten) && savedVersionOf(writes.loss, snapshot)) {
        writes.state = State::Saved;
    } else if (isOverwritten || (isInSync && writes.state == State::Detached)) {
        return LossKind::Discarded;
    } else if (isInSync) {
        writes.state = State::Resynced;
        writes.resyncedAt = now;
    } else if (hasLostItsContent(*own)) {
        writes.state = State::Detached;
    } else if (volume->source == writes.loss.node) {
        writes.state = State::OnDisk;
    }
    return std::nullopt;
}

QList<ObservedLoss> UnreplicatedWrites::observe(const ClusterView &view, const QDateTime &now)
{
    for (const ReplicationView &volume : view.replication) {
        if (firstWith(view.apart, &Apart::volume, volume.name))
            noteWriters(volume, view);
    }
    QList<ObservedLoss> losses;
    for (Writes &writes : m_writes) {
        const std::optional<LossKind> kind = follow(writes, view, now);
        writes.isSettled = writes.isSettled || kind;
        if (kind && writes.areProven)
            losses.emplace_back(writes.loss).kind = *kind;
    }
    m_writes.removeIf([](const Writes &writes) { return writes.isSettled; });
    return losses;
}
} // namespace Core
