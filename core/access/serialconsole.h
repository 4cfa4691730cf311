// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/clustersnapshot.h"

// The serial console of a node through its BMC (Serial over LAN, IPMI 2.0, chapter 15). ipmitool
// runs in a terminal on another node, because a host cannot reach its own BMC and SSH does not
// forward UDP port 623.
namespace Core
{
// The names of the devices that fence a node.
QStringList fenceDeviceNamesOf(const NodeName &node, const ClusterConfig &configuration);

// The BMCs that fence a node according to cluster.conf, have an address and use an IPMI agent.
QList<FenceDevice> ipmiBmcs(const NodeName &node, const ClusterSnapshot &snapshot);

// Returns the node from which to contact the BMC of `node`: the first other reachable node. Fails
// with Unreachable if no other node is reachable, or with Refused if there is no other node.
Expected<NodeName> serialRelayNode(const NodeName &node, const ClusterSnapshot &snapshot);

// Translated hints that the terminal prints around the console output.
struct SerialHints {
    QString before; // explains how to exit the console
    QString failed; // precedes the command that frees a console in use by another user
    QString wait; // asks for Enter before the terminal closes
};

// The command line for that node, valid in any shell. It needs a terminal, where ipmitool prompts
// for the BMC password, so the password is on no command line. Always uses IPMI 2.0, because the
// older protocol has no console. Port, user and privilege come from cluster.conf. Fails with
// Refused if the address or the user name could be misinterpreted.
Expected<QString> serialConsoleLine(const FenceDevice &bmc, const SerialHints &hints);
} // namespace Core
