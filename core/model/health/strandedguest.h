// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"

// A stopped guest whose configuration is on one node, while its best ZFS volumes are on the other:
// its own volumes are lost, or it has failed over and never started. Pure.
namespace Core
{
struct StrandedGuest {
    int guest = 0;
    NodeName home; // has its configuration
    NodeName holder; // has all of its volumes, unless `isHolderRead` is false
    QStringList missing = {}; // the volumes that `home` lacks: "tank:vm-100-disk-0"
    bool hasWritesAtHome = false; // possibly, in the volumes that remain there
    bool mayHaveLostWrites = false; // with the missing volumes
    bool cannotStart = false; // it lacks a volume, or HA has given up
    bool isHolderRead = false;
    QDateTime replicatedAt = {}; // the oldest replication snapshot of the holder; may be invalid
    friend bool operator==(const StrandedGuest &, const StrandedGuest &) = default;
};

// Whether nothing was written to the volume after its newest replication snapshot.
bool isUnchangedReplica(const ReplicationSnapshots &snapshots);
std::optional<StrandedGuest> strandedGuestOf(const GuestView &guest,
                                             const ClusterSnapshot &snapshot);
} // namespace Core
