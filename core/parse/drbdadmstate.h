// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/drbd.h"

namespace Core
{
// One volume as `drbdadm cstate`, `role` and `dstate` report it. Missing values are Unknown.
struct DrbdadmState {
    DrbdConnection connection = DrbdConnection::Unknown;
    Role role = Role::Unknown;
    Role peerRole = Role::Unknown; // DRBD 9 does not print it
    DiskState disk = DiskState::Unknown;
    DiskState peerDisk = DiskState::Unknown;

    // False while writes are not replicated because of congestion (Ahead, Behind).
    bool isReplicating() const;
    // Includes the preparation and pauses. DRBD 9 reports Connected instead.
    bool isResyncing() const;
    bool isInSync() const;
    bool hasDisks(DiskState localDisk, DiskState peer) const
    {
        return disk == localDisk && peerDisk == peer;
    }
    bool isMissingDisk() const;

    friend bool operator==(const DrbdadmState &, const DrbdadmState &) = default;
};

// Reads the output of any of these commands, of DRBD 8.3 to 9, joined by white space. Returns one
// entry per volume, and at least one. A value that is printed once applies to every volume.
QList<DrbdadmState> parseDrbdadmStates(const QString &output);
} // namespace Core
