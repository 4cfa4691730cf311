// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakermodes.h"

#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pacemaker/pacemakerchange.h"
#include "core/stack/pacemaker/pacemakerdrain.h"
#include "core/stack/pacemaker/pacemakerscripts.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
namespace
{
ChangeGoal nodeInServiceGoal(const NodeName &node)
{
    return [node](const PacemakerStatus &status) {
        const PacemakerNode *member = firstWith(status.nodes, &PacemakerNode::name, node);
        return member && !member->standby && !member->maintenance
            ? Message()
            : Message::tr("%1 is still in standby or in maintenance mode", {node.text()});
    };
}

// Pacemaker fences an absent node as soon as it manages a resource that is recorded there.
void checkAbsentNodes(ActionPlan &plan, const PacemakerStatus &status,
                      const ClusterSnapshot &snapshot)
{
    for (const PacemakerNode &node : status.nodes) {
        const QStringList left = node.online ? QStringList() : resourcesOn(node.name, status);
        if (!left.isEmpty() && isMachineReachable(machineOf(snapshot, node.name)))
            block(plan, "fencing.alive",
                  Message::tr("Pacemaker would fence %1, which is outside the cluster and still "
                              "runs %2. Wait for the node to join first.",
                              {node.name.text(), left.join(QStringLiteral(", "))}),
                  "rule 7");
        else if (node.unclean || !left.isEmpty())
            warn(plan, "fencing.waits",
                 Message::tr("Pacemaker will fence %1 immediately", {node.name.text()}), "rule 7");
    }
}
} // namespace

void planNodeStandby(NodeDraft &draft)
{
    const std::optional<PacemakerNode> reportedState
        = pacemakerEntryOf(draft.node(), draft.snapshot);
    const NodeName peer = peerOf(draft.snapshot, draft.node());
    draft.requireOneClick();
    const QList<GuestView> moving = guestsOn(draft.node(), draft.snapshot);
    expectRestart(draft.plan, moving, peer);
    draft.expect(NodeChange::StopsServing);
    if (!reportedState)
        blockWithoutPacemaker(draft.plan);
    else if (reportedState->standby)
        draft.block("node.maintenance",
                    Message::tr("%1 is already in standby", {draft.node().text()}));
    else if (!isArmed(draft.snapshot).value_or(true))
        blockWhileDisarmed(draft.plan);
    draft.warn(
        "node.alone",
        Message::tr("No redundancy during standby: if %1 fails, no resources will start on %2",
                    {peer.text(), draft.node().text()}),
        "rule 20");
    checkNode(draft.plan, peer, draft.snapshot);
    checkIncomingGuestData(draft.plan, moving, peer, draft.node().text(), draft.snapshot);
    draft.plan = withDrainFirst(std::move(draft.plan), draft.verb, draft.snapshot);
}

// Ends both modes: standby, which drains a node, and maintenance, which leaves its resources
// running.
void planReturnToService(NodeDraft &draft)
{
    const std::optional<PacemakerNode> reportedState
        = pacemakerEntryOf(draft.node(), draft.snapshot);
    draft.requireOneClick();
    draft.expect(NodeChange::ServesAgain);
    if (!reportedState)
        return blockWithoutPacemaker(draft.plan);
    const NodeName by = pacemakerCommandNode(draft.snapshot);
    const QList<Argument> name{draft.node().text()};
    const QStringList deleted{QStringLiteral("--node"), draft.node().text(),
                              QStringLiteral("--delete")};
    PacemakerChange change{
        .on = by, .goal = nodeInServiceGoal(draft.node()), .subject = draft.node().text()};
    if (reportedState->maintenance)
        change.commands << PacemakerCommand{
            Message::tr("Resume resource monitoring on %1", name),
            {QStringLiteral("crm_attribute"),
             deleted + QStringList{QStringLiteral("--name"), QStringLiteral("maintenance")}}};
    if (reportedState->standby)
        change.commands << PacemakerCommand{Message::tr("Allow resources on %1 again", name),
                                            {QStringLiteral("crm_standby"), deleted}};
    if (reportedState->standby && reportedState->online)
        change.laterReports = copyScoresCommand(draft.node(), peerOf(draft.snapshot, draft.node()));
    if (change.commands.isEmpty())
        draft.block("node.maintenance",
                    Message::tr("%1 is neither in standby nor in maintenance mode", name));
    addChange(draft, change);
}

ActionPlan planMaintenanceMode(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool arms = verb.kind == VerbKind::ArmHa;
    ActionPlan plan = planHaArmOrDisarm(
        verb, snapshot,
        QT_TRANSLATE_NOOP("Core",
                          "Resource monitoring, fencing and failover are suspended "
                          "until maintenance mode is turned off"));
    plan.title
        = arms ? Message::tr("Leave maintenance mode") : Message::tr("Enter maintenance mode");
    const NodeName by = pacemakerCommandNode(snapshot);
    const PacemakerStatus *reportedState = pacemakerStatusOn(by, snapshot);
    if (!reportedState)
        blockWithoutPacemaker(plan);
    else if (arms)
        checkAbsentNodes(plan, *reportedState, snapshot);
    plan.changes.othersUnpredicted = arms; // Pacemaker applies pending changes
    if (plan.blocked())
        return plan;
    plan.steps.push_back(pacemakerStep(
        by,
        arms ? Message::tr("Take Pacemaker out of maintenance mode")
             : Message::tr("Put Pacemaker into maintenance mode"),
        arms ? CopyEffects::startsWaiting() : CopyEffects::none(), QStringLiteral("crm_attribute"),
        QStringList{QStringLiteral("--type"), QStringLiteral("crm_config"),
                    QStringLiteral("--name"), QStringLiteral("maintenance-mode")}
            + (arms ? QStringList{QStringLiteral("--delete")}
                    : QStringList{QStringLiteral("--update"), QStringLiteral("true")}),
        haArmedCondition(arms), pacemakerTimeout));
    return plan;
}
} // namespace Core
