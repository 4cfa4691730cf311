// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

// After a failover to a ZFS replica, the old node keeps what the guest wrote since the last
// replication. Proxmox VE reverses the job, whose next run rolls those volumes back.
namespace Core
{
struct FailedOverGuest {
    GuestReplication job;
    QString guestName;
    NodeName oldNode;
    NodeName owner; // the node that has the guest now
    QList<EvidenceRef> evidence;
    std::optional<Bytes> written = {}; // unset until the volumes of the old node have been read
    bool hasBase = true; // the owner still has the replication snapshot that it received
};

// The guests that have failed over and have not been replicated since, unless the volumes of the
// old node prove to have no newer writes, or have been saved.
QList<FailedOverGuest> newerWritesOf(const ClusterSnapshot &snapshot);
bool mayHaveNewerWrites(int guest, const ClusterSnapshot &snapshot); // whether it is one of them

// How to keep the writes, with the commands that do so. `all` must not be empty.
Message newerWritesAdvice(const QList<FailedOverGuest> &all);

void addNewerWritesProblems(Problems &problems, const ClusterSnapshot &snapshot);
// The node runs without quorum. It rejoins as soon as its links work, and no action can do that.
bool isCutOff(const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core
