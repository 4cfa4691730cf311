// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/config/clusterprofile.h"
#include "core/session/nodenetwork.h"
#include "core/stack/stacks.h"

// Discovers a cluster from one node, for the user to review before other machines are contacted.
namespace Core
{
// `self` is a node of the configuration, or empty if the machine could not be identified.
struct DiscoveredNode : Peers {
    QString hostName;
    NodeNetwork network;
    QString roots; // parent of the training cluster's machine folders; empty for a real cluster
    bool isBare = false; // the node has no cluster, or only the default one of Debian's package
};

struct Discovery {
    ClusterProfile profile;
    QList<Message> notes; // for the user to read before confirming
    bool isBare = false; // the profile has only this machine, which is not in a cluster yet
    friend bool operator==(const Discovery &, const Discovery &) = default;
};

// A single read-only command that collects everything. Uses the profile's `rootPrefix`.
Command discoveryCommand(const ProfileMachine &first);
// Parses the output of that command. Fails with ParseFailed if the configuration cannot be read.
Expected<DiscoveredNode> readDiscovery(const CommandOutput &output);

// If the host "n1" is the node "n1-priv", the node "n2-priv" is probably the host "n2". Empty if
// the names follow no such pattern.
QString likelyHostNameOf(const NodeName &peer, const DiscoveredNode &knowledge);
// The addresses and names at which another node may be reached, the likeliest first. Never empty.
QStringList peerAddresses(const ConfiguredNode &peer, const ProfileMachine &first,
                          const DiscoveredNode &knowledge);

// The profile to propose. The other machines get the first one's login, key, port and jump host.
Discovery proposedDiscovery(const ProfileMachine &first, const DiscoveredNode &knowledge);
} // namespace Core
