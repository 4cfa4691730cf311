// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/facts/guests.h"

// The one answer to "who has which writes?", for DRBD and ZFS. Problems, advice and the guard of
// the engine all use it. Pure.
namespace Core
{
// Whether a copy has, or had before it was lost, writes that the other copy lacks.
enum class OwnWrites : quint8 { None, Possible, Certain };

// What the cluster does to a copy's own writes once the replication resumes.
enum class Reconnection : quint8 {
    Keeps,
    ErasesOnRequest, // the next run of a ZFS job, which no reconnection starts
    ErasesAfterRestart, // if its node has booted or rejoined meanwhile
    Erases,
    // They went with the copy. Once that is rebuilt, nothing shows that a stopped guest lacks them.
    HidesLoss,
    HidesLossOnRequest, // by a ZFS job, or by connecting a DRBD resource that stands alone
};

enum class CopyStatus : quint8 {
    Unknown,
    Current, // has every write
    Older,
    Diverged, // has writes that the other lacks, and the reverse
    Missing,
};

struct NodeCopy {
    NodeName node;
    OwnWrites ownWrites = OwnWrites::Possible;
    std::optional<Bytes> amount = {}; // of its own writes, if known
    bool isMissing = false; // proven: its disk has failed, or the node or the volume is new
    bool isReadable = false; // the node reports the copy now
    bool isIncomplete = false; // no guest can run on it before a resync
    // The node whose copy a guest would use if it started here; empty if the storage or a
    // constraint prevents the start.
    NodeName servedBy = {};
    Reconnection reconnection = Reconnection::Keeps;
    bool awaitsPromotion = false; // no guest starts here until a person makes the node Primary
    friend bool operator==(const NodeCopy &, const NodeCopy &) = default;
};

struct VolumeCopies {
    QString volume; // "r1", "r1/1" or "tank:vm-100-disk-0"
    QList<int> guests = {};
    bool areGuestsKnown = true; // if not, any guest may use the volume
    std::array<NodeCopy, 2> copies = {};
    QDateTime since = {}; // when the copies were last the same, by a node's clock; may be invalid
    // A failover to the older copy is part of the design, and leaves the other's writes intact.
    bool isAsynchronous = false;
    QList<EvidenceRef> evidence = {};

    const NodeCopy &on(const NodeName &node) const;
    const NodeCopy &otherThan(const NodeName &node) const;
    CopyStatus statusOn(const NodeName &node) const;
    bool mayHold(int guest) const { return !areGuestsKnown || guests.contains(guest); }
    friend bool operator==(const VolumeCopies &, const VolumeCopies &) = default;
};

QList<VolumeCopies> copiesOf(const ClusterSnapshot &snapshot);

// The same answer for one guest. Several guests may share a volume, and each writes only to its own
// disks, on the node that runs it.
VolumeCopies copiesForGuest(VolumeCopies volume, const GuestView &guest);

// The volumes, as copiesForGuest() returns them, that keep a stopped guest from starting with all
// of its writes: the copy that has them, or may have them, is lost or cannot be reached.
struct AwaitedCopy {
    VolumeCopies volume;
    NodeName holder;

    const NodeCopy &newer() const { return volume.on(holder); }
    const NodeCopy &older() const { return volume.otherThan(holder); }
};
QList<AwaitedCopy> awaitedCopiesOf(const GuestView &guest, const QList<VolumeCopies> &copies);

// The short names of the guests that use the volume, or else its own name.
QStringList ownersOf(const VolumeCopies &volume, const ClusterSnapshot &snapshot);
} // namespace Core
