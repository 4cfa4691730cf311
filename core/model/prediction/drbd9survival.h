// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/prediction/prediction.h"

namespace Core
{
// What DRBD 9 and LINSTOR require of the remaining node. Each function returns nullopt if nothing
// blocks the failover.

// DRBD 9 refuses to write without its own quorum, whatever the cluster decides.
std::optional<GuestFate> drbdQuorumObstacle(const Machine &node, const DrbdResource &side,
                                            const ClusterSnapshot &snapshot);
// Whether the other node is the only machine that serves this side with current data.
bool readsOnlyFrom(const NodeName &otherNode, const DrbdResource &side);
// The effect of losing the other node, or the link to it, on a guest that stays on `node`.
std::optional<GuestFate> effectOfDrbdPeerLoss(const QList<ResourceName> &resources,
                                              const NodeName &node,
                                              const ClusterSnapshot &snapshot);
std::optional<GuestFate> linstorControllerObstacle(const Storage &storage, const NodeName &to,
                                                   const ClusterSnapshot &snapshot);
} // namespace Core
