// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// Determines from evidence why the two sides of a resource are disconnected. StandAlone alone
// proves nothing: a manual disconnect, a wrong secret and unrelated data all produce it.
namespace Core
{
enum class DisconnectCause : quint8 {
    Unknown, // no evidence yet
    SplitBrain, // proven: the kernel logged it, or both sides diverged from a common generation
    SecretMismatch,
    UnrelatedData, // no common generation: needs a full sync, discarding does not help
    Disconnected, // disconnected by an administrator on node `by`
    NetworkDown, // both sides are waiting for a connection
};

struct DisconnectedSide {
    int minor = -1;
    DrbdConnection connection = DrbdConnection::Unknown;
    Role role = Role::Unknown;
    DiskState disk = DiskState::Unknown;
    bool wasPrimary = false; // Primary at the disconnection or now, according to any report
    // The amount changed on this side since the disconnection, from its bitmap or else from the
    // last handshake (4 KiB blocks). Unset if unknown.
    std::optional<Bytes> changed;
    friend bool operator==(const DisconnectedSide &, const DisconnectedSide &) = default;
};

struct Apart {
    ResourceName resource; // "drbd3" while its name is unknown
    ResourceName volume; // the same as ReplicationView::name
    int minor = -1; // the minor on the first side
    DisconnectCause kind = DisconnectCause::Unknown;
    NodeName by; // the node that noticed or disconnected; empty if both or neither report it
    QDateTime since; // last contact, by the clock of sinceBy, UTC; invalid if unknown
    NodeName sinceBy;
    Message reason; // one sentence
    Ancestry dataAncestry = Ancestry::Unknown; // compares the sides in name order
    QMap<NodeName, DisconnectedSide> sides; // reachable nodes only
    QList<EvidenceRef> evidence; // lines of the kernel log, generations, /proc/drbd
    friend bool operator==(const Apart &, const Apart &) = default;
};

// Returns one entry per resource that a reachable node reports as disconnected, sorted by name.
QList<Apart> disconnectedResources(const ClusterSnapshot &snapshot);
// Whether the replication interface has no carrier, or both sides are waiting for a connection.
bool isLinkDown(const Apart &apart, const ClusterSnapshot &snapshot);
} // namespace Core
