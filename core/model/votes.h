// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/clustersnapshot.h"

// What is left of the votes when something goes. Pure.
namespace Core
{
// By its last word, without an error since.
bool tellsQuorum(const Machine &machine);

// As the node reports them, else from the observer's configuration, else 1.
int votesOf(const NodeName &node, const Machine &observer, const ClusterSnapshot &snapshot);

// One that does not answer; empty: none. The nodes count the vote of a quorum server that died for
// a while yet.
NodeName silentServer(const ClusterSnapshot &snapshot);

struct VotesLeft {
    int left = 0;
    int needed = 0;
    friend bool operator==(const VotesLeft &, const VotesLeft &) = default;
};

struct VotesGone {
    NodeName node; // empty: no node
    bool quorumDisk = false;
};
// Total votes less those that are gone, as the observer counts them. None: not told.
std::optional<VotesLeft> votesLeft(const NodeName &observer, const VotesGone &gone,
                                   const ClusterSnapshot &snapshot);

// What the node tells from the moment on at which it runs that file: votes, expected_votes and
// two_node are read with every new version, and the quorum rises or sinks with them (reload_config
// in the daemon's commands.c; corosync likewise). None: it does not tell of itself.
std::optional<QuorumState> quorumUnder(const ClusterConfig &next, const Machine &node);

// Whether both nodes keep the quorum disk's votes when only the link between them fails.
bool bothKeepQuorumDisk(const ClusterSnapshot &snapshot);
} // namespace Core
