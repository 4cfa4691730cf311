// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "membership.h"

#include "nodelog.h"
#include "note.h"
#include "votes.h"

#include <algorithm>

namespace Lab
{

namespace
{

// cman's default for two nodes: a fifth of the token timeout, between 200 ms and 2 s.
Time consensus(Time token)
{
    return std::clamp(token / 5, Time{200}, Time{2000});
}

constexpr Time joinTime{1500};

} // namespace

Membership::Membership(World &world, EventQueue &queue)
    : m_world(world), m_queue(queue), m_merge(queue)
{
    for (auto &alarm : m_loss)
        alarm = std::make_unique<Alarm>(queue);
}

void Membership::start(int id)
{
    Node &node = m_world.node(id);
    node.cman = true;
    ++node.cmanStart;
    node.cmanSince = m_queue.now();
    node.view = {};
    node.view.configVersion = node.conf.configVersion;
    admit(node, node);
}

void Membership::leave(int id, bool removed)
{
    Node &node = m_world.node(id);
    node.cman = false;
    node.view = {};
    Node &peer = m_world.node(World::peerOf(id));
    if (!peer.view.members.erase(id))
        return;
    peer.view.records[id].lostStart = -1;
    if (removed) { // "leave remove": the others expect as many votes as there are nodes left
        peer.conf.expectedVotes = static_cast<int>(peer.view.members.size());
        peer.view.quorum = 0;
    }
    peer.view.generation = m_world.ringSequence += 4;
    ++m_world.membersVersion;
}

void Membership::forget(int id)
{
    Node &node = m_world.node(id);
    node.cman = false;
    node.view = {};
}

bool Membership::canNodesCommunicate() const
{
    return std::all_of(m_world.nodes.begin(), m_world.nodes.end(),
                       [](const Node &n) { return n.running() && n.cman; })
        && clusterPath(m_world);
}

void Membership::review()
{
    for (Node &node : m_world.nodes)
        reviewLosses(node);
    const Node &a = m_world.node(1);
    const Node &b = m_world.node(2);
    const auto hasMet = [](const Node &node) {
        return node.view.rejectsPeer || node.view.members.count(World::peerOf(node.id));
    };
    if (canNodesCommunicate() && !(hasMet(a) && hasMet(b)))
        m_merge.ensureAfter(joinTime, [this] { merge(); });
    else
        m_merge.clear();
    for (Node &node : m_world.nodes)
        countVotes(node);
}

void Membership::reviewLosses(Node &node)
{
    Alarm &alarm = *m_loss.at(static_cast<std::size_t>(node.id - 1));
    Node &peer = m_world.node(World::peerOf(node.id));
    if (!node.running() || !node.cman || !node.view.members.count(peer.id)) {
        alarm.clear();
        return;
    }
    if (!canNodesCommunicate()) {
        const Time token = node.conf.token;
        const Time age = std::min(m_world.tokenAge, token / 5);
        alarm.ensureAfter(token - age + consensus(token),
                          [this, &node, &peer] { lose(node, peer); });
        return;
    }
    alarm.clear();
}

// The peer's cman restarted within the token timeout. The old instance is still declared lost, in
// the same membership change in which the new one joins, so fenced sees a clean member and skips
// it.
void Membership::dropPreviousInstance(Node &observer, const Node &joining)
{
    if (observer.view.members.count(joining.id)
        && observer.view.records[joining.id].joined < joining.cmanSince)
        lose(observer, joining);
}

void Membership::lose(Node &observer, const Node &gone)
{
    observer.view.members.erase(gone.id);
    MemberRecord &record = observer.view.records[gone.id];
    record.lostStart = record.joined < gone.cmanSince ? gone.cmanStart - 1 : gone.cmanStart;
    observer.view.generation = m_world.ringSequence += 4;
    ++m_world.membersVersion;
    note(m_world, m_queue.now(),
         observer.name + ": corosync: " + gone.name + " left the membership");
    countVotes(observer);
    if (onLost)
        onLost(observer.id, gone.id);
}

// Merges two partitions. A node that was declared lost and kept its state may not rejoin: the side
// without quorum (otherwise the higher ID) has to stop its cman. Source: cman 3.2.0, commands.c.
void Membership::merge()
{
    Node &a = m_world.node(1);
    Node &b = m_world.node(2);
    const bool dirty
        = a.view.records[2].lostStart == b.cmanStart || b.view.records[1].lostStart == a.cmanStart;
    if (dirty) {
        const int loser = a.view.quorate == b.view.quorate ? 2 : (a.view.quorate ? 2 : 1);
        note(m_world, m_queue.now(),
             m_world.node(loser).name + ": cman killed, it rejoined with its old state");
        if (onKilled)
            onKilled(loser);
        return;
    }
    dropPreviousInstance(a, b);
    dropPreviousInstance(b, a);
    a.view.rejectsPeer = b.view.rejectsPeer = false;
    if (!sameVersion())
        return;
    m_world.ringSequence += 4;
    if (!a.view.rejectsPeer)
        admit(a, b);
    if (!b.view.rejectsPeer)
        admit(b, a);
    a.view.generation = b.view.generation = m_world.ringSequence;
    for (Node *node : {&a, &b}) {
        if (onPeerJoined)
            onPeerJoined(node->id);
    }
    note(m_world, m_queue.now(), "corosync: node1 and node2 form one membership");
}

// The node with the older configuration must load the newer file or leave. pmxcfs delivers that
// file only after a starting cman has rejected its peer. Source: cman 3.2.0, valid_transition_msg.
bool Membership::sameVersion()
{
    Node &a = m_world.node(1);
    Node &b = m_world.node(2);
    if (a.view.configVersion == b.view.configVersion)
        return true;
    Node &older = a.view.configVersion < b.view.configVersion ? a : b;
    const int wanted = std::max(a.view.configVersion, b.view.configVersion);
    if (!older.fenced && older.confSeen != m_world.confSerial) {
        const std::string conflict = "Node " + std::to_string(World::peerOf(older.id))
            + " conflict, remote config version id=" + std::to_string(wanted)
            + ", local=" + std::to_string(older.view.configVersion);
        note(m_world, m_queue.now(), older.name + ": cman: " + conflict);
        logLine(m_world, older.id, m_queue.now(), "corosync", "[CMAN  ] " + conflict);
        older.view.rejectsPeer = true;
        older.qdiskd = false; // it cannot read the configuration meanwhile
    }
    if (onConfigOutdated)
        onConfigOutdated(older.id);
    if (older.view.configVersion == wanted)
        return true;
    note(m_world, m_queue.now(),
         older.name + ": cman: Failed to get an up-to-date config file, wanted "
             + std::to_string(wanted) + ", only got " + std::to_string(older.view.configVersion)
             + ". Will exit");
    if (onKilled)
        onKilled(older.id);
    return false;
}

void Membership::admit(Node &observer, const Node &joined)
{
    observer.view.members.insert(joined.id);
    observer.view.records[joined.id] = {m_world.ringSequence, m_queue.now(), -1};
    ++m_world.membersVersion;
}

void Membership::countVotes(Node &node)
{
    if (!node.cman || node.hung)
        return;
    ClusterView &view = node.view;
    int expected = 0;
    view.totalVotes = view.qdiskMember ? view.qdiskVotes : 0;
    for (int member : view.members) {
        const Settings &conf = m_world.node(member).conf;
        expected = std::max(expected, conf.expectedVotes);
        view.totalVotes += conf.nodeVotes.at(static_cast<std::size_t>(member - 1));
    }
    view.expectedVotes = expected;
    const int quorum = quorumOf(expected, view.totalVotes, node.conf.twoNode);
    // The quorum never decreases automatically.
    view.quorum = node.conf.twoNode ? quorum : std::max(view.quorum, quorum);
    const bool quorate = view.totalVotes >= view.quorum;
    if (quorate != view.quorate) {
        note(m_world, m_queue.now(),
             node.name + (quorate ? ": cman: quorum regained" : ": cman: quorum lost"));
        ++m_world.membersVersion;
    }
    view.quorate = quorate;
}

} // namespace Lab
