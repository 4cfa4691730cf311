// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/verdict.h"

namespace Core
{
enum class CopyOrder : quint8 {
    Unknown,
    Same,
    OneIsNewer,
    Diverged, // each copy may have writes that the other lacks
};

// The result of compareCopies(). The names are empty unless one copy is newer.
struct CopyComparison {
    CopyOrder order = CopyOrder::Unknown;
    NodeName newer = {};
    NodeName older = {};
    bool isOlderBanned = false; // a constraint of DRBD's fence-peer handler forbids its promotion
    bool isNewerLost = false; // with its disk, or with the old system of its node

    bool isNewerOn(const NodeName &node) const { return !node.isEmpty() && newer == node; }
    bool isOlderOn(const NodeName &node) const { return !node.isEmpty() && older == node; }
    bool isBannedOn(const NodeName &node) const { return isOlderBanned && older == node; }
    friend bool operator==(const CopyComparison &, const CopyComparison &) = default;
};

// The combined state of both sides of a DRBD resource.
struct ReplicationView {
    ResourceName name; // "r1/1" for an additional volume; "drbd3" while the name is unknown
    int minor = -1; // the minor on the last side
    QMap<NodeName, DrbdResource> sides; // each machine's report of its own side
    VerdictState state = VerdictState::Unknown;
    Message summary;
    std::optional<NodeName> source; // the source of the running resync
    std::optional<NodeName> target;
    std::optional<SyncProgress> sync;
    QList<EvidenceRef> evidence;
    CopyComparison copies = {};
    friend bool operator==(const ReplicationView &, const ReplicationView &) = default;
};
QList<ReplicationView> replicationOf(const ClusterSnapshot &snapshot);
} // namespace Core
