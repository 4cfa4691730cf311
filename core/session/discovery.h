// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/config/clusterprofile.h"
#include "core/stack/stacks.h"

// What one node knows of the rest of its cluster, to be looked over before anything else is
// reached.
namespace Core
{
struct NodeKnowledge : Peers {
    NodeName self; // `uname -n`, as far as the configuration has it
    QString roots; // of the training cluster's machines, a folder each; empty: it is a real one
    bool isBare = false; // it has no cluster, or only the default one of Debian's package
};

struct Discovery {
    ClusterProfile profile;
    QList<Message> notes; // what a person should know before saying yes
    bool isBare = false; // the profile has only this machine, which is not in a cluster yet
    friend bool operator==(const Discovery &, const Discovery &) = default;
};

// One command for everything, read-only; `rootPrefix` as in the profile.
Command discoveryCommand(const ProfileMachine &first);
// Reads what that command printed. ParseFailed when the configuration cannot be read.
Expected<NodeKnowledge> readDiscovery(const CommandOutput &output);

// The profile to propose. The other machines are taken to be reached as the first one is (login,
// key, port, jump host); who has no address keeps its name, which may resolve.
Discovery proposedDiscovery(const ProfileMachine &first, const NodeKnowledge &knowledge);
} // namespace Core
