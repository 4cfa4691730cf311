// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/lastnodeplan.h"

#include "core/action/node/nodesteps.h"
#include "core/action/steps/nodeservices.h"
#include "core/action/steps/poweroffcheck.h"
#include "core/stack/pve3/haguests.h"
#include "core/stack/pve3/servicesteps.h"

#include <algorithm>

namespace Core
{
namespace
{
bool runsCman(const NodeDraft &draft)
{
    return freshFact(draft.snapshot, draft.node(), &Machine::quorum);
}

QList<NodeName> otherNodesOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    QList<NodeName> others = nodesOf(snapshot);
    others.removeAll(node);
    return others;
}

void checkOtherNodesAreOff(NodeDraft &draft)
{
    for (const NodeName &other : otherNodesOf(draft.node(), draft.snapshot)) {
        if (powerProof(other, draft.snapshot) == PowerProof::Off) {
            draft.note("dead.off",
                       Message::tr("The BMC reports that %1 is powered off", {other.text()}),
                       "rule 2");
            continue;
        }
        draft.plan.confirmation.expected = QStringLiteral("absolutely ") + other.text();
        draft.find(Severity::Error, "dead.attested",
                   Message::tr("No BMC confirms that %1 is off. Before you continue, verify for "
                               "yourself that the node is powered off or unplugged",
                               {other.text()}),
                   "rule 2");
    }
}

// ---- stop

void addLastNodeShutdown(NodeDraft &draft)
{
    const bool reboots = draft.verb.kind == VerbKind::RebootNode;
    draft.expect(reboots ? NodeChange::Unpredicted : NodeChange::Leaves);
    if (runsCman(draft)) {
        addRgmanagerStopStep(draft.plan, draft.node(), draft.snapshot, false);
        draft.add(stopLastCmanStep(draft.node()));
    }
    draft.add(reboots ? rebootStep(draft.node()) : haltStep(draft.route));
    if (reboots)
        draft.add(bootStep(draft.node(), draft.snapshot));
}

void planLastNodeStop(NodeDraft &draft)
{
    reportHaGuestStops(draft.plan, draft.node(), {}, draft.snapshot);
    reportLostGuests(draft.plan, draft.node(), draft.snapshot);
    if (draft.verb.kind == VerbKind::RebootNode) {
        reportRecovery(draft.plan, draft.node(), draft.snapshot);
    } else {
        if (!draft.snapshot.machines.value(draft.node()).bmc.value(Workstation()).known())
            draft.warn("power.unseen",
                       Message::tr("This computer cannot reach the BMC of %1, so the power-off "
                                   "will not be confirmed",
                                   {draft.node().text()}),
                       "rule 9");
        draft.warn("last.down",
                   Message::tr("%1 is the last running node, so all services will stop. When you "
                               "restart the cluster, power on this node first",
                               {draft.node().text()}),
                   "rule 4");
    }
    addLastNodeShutdown(draft);
}

// ---- start

void checkQuorum(NodeDraft &draft)
{
    if (lacksQuorum(draft.snapshot.machines.value(draft.node())) && runsCman(draft))
        draft.block("votes.alone",
                    Message::tr("%1 is the only member and has no quorum. Force quorum on it first",
                                {draft.node().text()}),
                    "rule 5");
}

void planLastNodeStart(NodeDraft &draft)
{
    const bool isFullStart = draft.verb.kind == VerbKind::EndMaintenance;
    const bool inDomain
        = fenceDomainCondition(draft.node(), draft.node(), true)(draft.snapshot).has_value();
    draft.expect(NodeChange::Joins);
    checkQuorum(draft);
    reportRecovery(draft.plan, draft.node(), draft.snapshot);
    if (isFullStart) // also checks the replicas
        reportHaGuestStarts(draft.plan, draft.node(), draft.snapshot);
    if (runsCman(draft) && inDomain
        && !(isFullStart && lacksRgmanager(draft.node(), draft.snapshot)))
        draft.block(
            "node.member",
            Message::tr("No further cluster services can be started while %1 is the only node",
                        {draft.node().text()}),
            "rule 6");
    if (!runsCman(draft))
        draft.add(startCmanStep(draft.node(), draft.node()));
    if (!inDomain)
        draft.add(joinDomainStep(draft.node(), draft.node()));
    if (isFullStart && lacksRgmanager(draft.node(), draft.snapshot))
        draft.add(startRgmanagerStep(draft.node()));
}

// Whether the node is off, or also unreachable from the cluster. In the latter case the user can
// confirm its state.
bool isOffOrUnreachable(const NodeName &other, const NodeName &node,
                        const ClusterSnapshot &snapshot)
{
    const PowerProof power = powerProof(other, snapshot);
    const std::optional<Member> member = memberOf(snapshot, node, other);
    const bool counted = member && member->state == MemberState::Member;
    return !isMachineReachable(snapshot.machines.value(other)) && power != PowerProof::On
        && (power == PowerProof::Off || !counted);
}
} // namespace

bool appliesToLastNode(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool isLastNodeVerb = verb.kind == VerbKind::ShutDownNode
        || verb.kind == VerbKind::RebootNode || verb.kind == VerbKind::EndMaintenance
        || verb.kind == VerbKind::JoinCluster;
    const QList<NodeName> others = otherNodesOf(verb.node, snapshot);
    return isLastNodeVerb && !others.isEmpty()
        && isMachineReachable(snapshot.machines.value(verb.node))
        && std::ranges::all_of(others, [&](const NodeName &other) {
               return isOffOrUnreachable(other, verb.node, snapshot);
           });
}

void planLastNode(NodeDraft &draft)
{
    draft.plan.needs = UserRole::Administrator;
    checkOtherNodesAreOff(draft);
    if (isQuorateMemberNode(draft.node(), draft.snapshot)) // no node is being fenced
        checkNode(draft.plan, draft.node(), draft.snapshot);
    const VerbKind kind = draft.verb.kind;
    kind == VerbKind::ShutDownNode || kind == VerbKind::RebootNode ? planLastNodeStop(draft)
                                                                   : planLastNodeStart(draft);
}
} // namespace Core
