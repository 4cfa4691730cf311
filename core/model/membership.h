// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/clustersnapshot.h"

// What a node is to its cluster, by its own word and by that of the others.
namespace Core
{
// Whether the quorum disk's vote counts for the node. Under master_wins the master alone is told to
// have it, and that is right (main.c of the disk's daemon). None: not told, or the master is being
// elected.
std::optional<bool> countsQuorumDisk(const Machine &node, const ClusterSnapshot &snapshot);

// Without rights, the cluster's tools fail in the same way as on a node outside the cluster.
bool loginLacksRights(const Machine &node);
// It answers, and says that it is no member or that nothing counts there.
bool isOutsideCluster(const Machine &node);
// A member that is in no fence domain: it fences nobody, and nobody fences it. Such a node has no
// list at all (fence_tool ends with 1), unless Proxmox's FENCE_JOIN is "yes".
bool isOutsideFenceDomain(const Machine &node);
// No HA manager runs on a node of a cluster that has guests under HA.
bool isWithoutHaManager(const Machine &node, const ClusterSnapshot &snapshot);
// Another member, with quorum, counts the node as gone, whatever the node itself says.
bool isDeniedByPeer(const Machine &node, const ClusterSnapshot &snapshot);
// corosync reaches the others over more than one link: the loss of one parts nobody.
bool hasSpareLink(const Machine &node);
// It is out of the cluster already: nothing more can be lost with it.
bool isLost(const Machine &node, const ClusterSnapshot &snapshot);

// Whether a node says now that it has quorum.
bool isAnyQuorate(const ClusterSnapshot &snapshot);
} // namespace Core
