// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/memberconditions.h"
#include "core/action/steps/plandraft.h"
#include "core/action/steps/powersteps.h"
#include "core/action/steps/preflight.h"

// What the planners of a whole node share.
namespace Core
{
// Boot with all that may come before the cluster: firmware, file system check, DRBD's wait for its
// peer.
constexpr std::chrono::minutes bootTakes{20};

// With the title, which has the node's name; its name and a reason have to be typed. A blocker when
// it is no node.
inline ActionPlan nodePlan(const Verb &verb, const ClusterSnapshot &snapshot, const char *title)
{
    ActionPlan plan = planFor(verb, snapshot, message(title, {verb.node.text()}));
    plan.touches = {verb.node};
    plan.confirmation = {ConfirmationKind::TypeName, verb.node.text(), true};
    if (!nodesOf(snapshot).contains(verb.node))
        block(plan, "node.unknown",
              Message::tr("%1 is not a node of this cluster", {verb.node.text()}));
    return plan;
}

struct NodeDraft : PlanDraft {
    NodeName stays = survivorOf(verb.node, snapshot); // empty: no other node has quorum
    std::optional<Member> member = memberOf(snapshot, stays, verb.node);
    BmcWay way = bmcWayTo(verb.node, snapshot);

    const NodeName &node() const { return verb.node; }
    bool answering() const { return answers(snapshot.machines.value(verb.node)); }
    void expect(NodeChange change) { plan.changes.nodes.insert(verb.node, change); }
    bool isMember() const { return member && member->state == MemberState::Member; }
};
} // namespace Core
