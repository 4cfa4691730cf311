// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// A node's membership, as reported by itself and by the other nodes.
namespace Core
{
// Whether the quorum disk's vote counts for the node. With master_wins only the master reports the
// vote, which is correct (see the disk daemon's main.c). Returns nullopt if it is not reported, or
// during a master election.
std::optional<bool> countsQuorumDisk(const Machine &node, const ClusterSnapshot &snapshot);

// Whether the login lacks the required privileges. The cluster's tools then fail in the same way as
// on a node outside the cluster.
bool loginLacksRights(const Machine &node);
// Whether the node is reachable and reports that it is not a member, or its quorum tool returns a
// failure.
bool isOutsideCluster(const Machine &node);
// Whether a member is outside the fence domain, so that it neither fences nor is fenced. Such a
// node has no list at all (fence_tool exits with 1), unless Proxmox's FENCE_JOIN is "yes".
bool isOutsideFenceDomain(const Machine &node);
// Whether the node runs no HA manager although the cluster has guests under HA.
bool isWithoutHaManager(const Machine &node, const ClusterSnapshot &snapshot);
// Whether another member with quorum considers the node gone, whatever the node itself reports.
bool isDroppedByPeer(const Machine &node, const ClusterSnapshot &snapshot);
// Whether corosync has redundant links, so that losing one does not split the cluster.
bool hasRedundantLink(const Machine &node);
// Whether the node has already left the cluster, so that its failure changes nothing.
bool isLost(const Machine &node, const ClusterSnapshot &snapshot);

// Whether any node currently reports quorum.
bool isAnyQuorate(const ClusterSnapshot &snapshot);
// Whether the current member list of any node includes it.
bool isListedAsMember(const NodeName &node, const ClusterSnapshot &snapshot);

// While true, no BMC is polled through a node: its sessions are left to the fence agents (rule 9).
bool isFencingPending(const ClusterSnapshot &snapshot);

bool reportsQuorum(const Machine &node);

// Whether a node that has quorum lists all nodes as members.
bool haveAllNodesJoined(const ClusterSnapshot &snapshot);

// Both nodes are reachable, and each considers the other one gone.
bool areNodesSeparated(const ClusterSnapshot &snapshot);

qsizetype reachableNodeCount(const ClusterSnapshot &snapshot);
bool expectsQuorumServer(const ClusterSnapshot &snapshot);

// The number of reachable nodes that report having, or lacking, the vote of the quorum server.
qsizetype countNodesByServerVote(const ClusterSnapshot &snapshot, bool counted);
// The bans from `node` that it reports itself, or that a quorate node does. An isolated node cannot
// constrain its peer.
QList<PacemakerBan> bindingBansOn(const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core
