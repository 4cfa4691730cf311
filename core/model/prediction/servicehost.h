// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// A server that a failover needs may be one of the nodes or a guest, and then fails with that node.
namespace Core
{
struct ServiceHost {
    NodeName node;
    int guest = 0; // 0 if it is the node itself
    // The address is on the node now, but neither a name nor corosync ties it to the node.
    bool mayMove = false;

    Message text() const; // "pve1", or "guest 200 on pve1"
};

bool isLoopbackServer(const QString &server); // each node has its own
// `server` is a name or an address. Returns nullopt if no node or running guest is known to have
// it.
std::optional<ServiceHost> hostOfServer(const QString &server, const ClusterSnapshot &snapshot);
std::optional<ServiceHost> hostOfQuorumServer(const ClusterSnapshot &snapshot);
} // namespace Core
