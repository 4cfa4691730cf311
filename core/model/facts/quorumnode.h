// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// A quorum node is a third Proxmox VE node that serves as the quorum server. It is a full member
// for corosync and for HA, but all that is known about it comes from the reports of the pair.
namespace Core
{
// The node of corosync.conf that the profile does not list as a node. Null if there is none.
const ConfiguredNode *quorumNodeOf(const ClusterSnapshot &snapshot);
bool isQuorumNode(const NodeName &name, const ClusterSnapshot &snapshot);

// The votes that the node last counted from a quorum disk, a QDevice or a quorum node. Returns
// nullopt if it reports none of them.
std::optional<int> quorumServerVotesOf(const Machine &node, const ClusterSnapshot &snapshot);
// The members that the node last reported, without a quorum node.
int pairMemberCountOf(const Machine &node, const ClusterSnapshot &snapshot);

// How to declare a quorum node. Empty unless the profile lists three Proxmox VE nodes.
Message quorumNodeAdvice(const ClusterSnapshot &snapshot);
// The name of the peer, for messages. With more than two nodes: "pve2 / pve3".
QString otherNodesText(const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core
