// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "world.h"

#include <functional>
#include <memory>

namespace Lab
{

// Simulates Totem and cman. A node that is silent for the token timeout leaves the membership, and
// votes are recounted at each change. A node that returns with its old state must stop its cman.
class Membership
{
public:
    Membership(World &world, EventQueue &queue);

    // Called with (observer, lost node) when a node is lost without leaving cleanly.
    std::function<void(int, int)> onLost;
    std::function<void(int)> onKilled;
    std::function<void(int)> onPeerJoined; // the node has a peer again
    std::function<void(int)> onConfigOutdated; // the peer has a newer configuration

    void start(int node);
    // Leaves cleanly, so the node is not fenced. `removed` lowers the quorum of the remaining
    // nodes.
    void leave(int node, bool removed = false);
    void forget(int node); // the machine is down; discards its membership state
    void review();

private:
    void lose(Node &observer, const Node &gone);
    void dropPreviousInstance(Node &observer, const Node &joining);
    void merge();
    bool sameVersion();
    void admit(Node &observer, const Node &joined);
    bool canNodesCommunicate() const;
    void countVotes(Node &node);
    void reviewLosses(Node &node);

    World &m_world;
    EventQueue &m_queue;
    std::array<std::unique_ptr<Alarm>, 2> m_loss;
    Alarm m_merge;
};

} // namespace Lab
