// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

namespace Core
{
// The parameters for a node that takes its own network down. A process started there beforehand
// restores it, even if the node is unreachable by then. A reboot also restores it.
struct NetworkCut {
    NodeName node;
    QString interface; // the interface with the node's address on the cluster network
    QStringList over; // addresses reached only through this interface: the peer, the quorum disk
    std::chrono::seconds lasts{300}; // duration, unless the node is fenced first
    QStringList otherLinks = {}; // the peer's addresses on corosync's other links
    friend bool operator==(const NetworkCut &, const NetworkCut &) = default;
};
// Fails with Refused if it is unknown which interface to take down.
Expected<NetworkCut> networkCutOf(const NodeName &node, const ClusterSnapshot &snapshot);
QString networkCutPreview(const NetworkCut &cut);
// The cluster as the drill leaves it once the other links are blocked.
ClusterSnapshot withOnlyFirstLink(ClusterSnapshot snapshot);

// The restore timer, as reported by the node.
struct NetworkTimer {
    QString process;
    QStringList ports;
};
// Starts the timer that restores the network, and changes nothing else. Fails with Refused if the
// disconnection would not be the intended one, or would affect more than the link.
Expected<NetworkTimer> startNetworkRestoreTimer(Shell &shell, const NetworkCut &cut);
Expected<void> checkTimerRunning(Shell &shell, const NodeName &node, const NetworkTimer &timer);
// Blocks corosync on its other links for as long as the timer is running.
Expected<void> blockOtherLinks(Shell &shell, const NetworkCut &cut, const NetworkTimer &timer);
// Takes the ports down shortly after replying, and only while the timer is running.
Expected<void> takePortsDown(Shell &shell, const NodeName &node, const NetworkTimer &timer);
} // namespace Core
