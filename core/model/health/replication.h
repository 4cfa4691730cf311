// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/verdict.h"

namespace Core
{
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
    friend bool operator==(const ReplicationView &, const ReplicationView &) = default;
};
QList<ReplicationView> replicationOf(const ClusterSnapshot &snapshot);
} // namespace Core
