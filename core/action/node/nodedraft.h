// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/memberconditions.h"
#include "core/action/steps/plandraft.h"
#include "core/action/steps/powersteps.h"
#include "core/action/steps/preflight.h"

// Helpers shared by the planners of node actions.
namespace Core
{
// Allows for everything before the cluster starts: firmware, file system check, and DRBD's wait for
// its peer.
constexpr std::chrono::minutes bootTimeout{20};

// Formats the title with the node's name. The user must type that name and a reason. Blocked if the
// machine is not a node.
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
    NodeName survivor = survivorOf(verb.node, snapshot); // empty if no other node has quorum
    std::optional<Member> member = memberOf(snapshot, survivor, verb.node);
    BmcRoute route = bmcRouteTo(verb.node, snapshot);

    const NodeName &node() const { return verb.node; }
    bool isNodeReachable() const { return isMachineReachable(snapshot.machines.value(verb.node)); }
    void expect(NodeChange change) { plan.changes.nodes.insert(verb.node, change); }
    bool isMember() const { return member && member->state == MemberState::Member; }
};
} // namespace Core
