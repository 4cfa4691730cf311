// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerplan.h"

#include "core/action/drbd/drbdplan.h"
#include "core/action/node/overrideplan.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/corosync/corosyncdrill.h"
#include "core/stack/corosync/corosyncnode.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/corosync/faileddrain.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/corosync/quorumplans.h"
#include "core/stack/pacemaker/pacemakerchange.h"
#include "core/stack/pacemaker/pacemakerdrain.h"
#include "core/stack/pacemaker/pacemakerdrill.h"
#include "core/stack/pacemaker/pacemakerguests.h"
#include "core/stack/pacemaker/pacemakermodes.h"
#include "core/stack/pacemaker/pacemakerrestore.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"
#include "core/stack/pacemaker/pacemakerupdate.h"
#include "core/stack/pacemaker/pacemakerwholecluster.h"
#include <functional>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto fencingTimeout = 300s; // stonith-timeout is 60 s, plus retries

std::optional<QDateTime> lastFencedAt(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *reportedState
        = pacemakerStatusOn(pacemakerCommandNode(snapshot, node), snapshot);
    for (const FenceEvent &event : reportedState ? reportedState->fencing : QList<FenceEvent>()) {
        if (event.target == node && event.proof == FenceProof::Device)
            return event.completed;
    }
    return std::nullopt;
}

// The user may want to retry after a failed attempt, so only a missing device blocks.
void checkFenceDevice(NodeDraft &draft, const NodeName &by)
{
    const Consequence fencing
        = kindOf(draft.snapshot).fencing(draft.node(), false, by, draft.snapshot);
    if (fencing.state != VerdictState::Warning)
        return;
    const PacemakerFencer *fencer = freshFact(draft.snapshot, by, &Machine::pacemakerFencer);
    const bool hasNoDevice = fencer && !fencer->watchdogFencing
        && fencer->eligible.contains(draft.node())
        && fencer->eligible.value(draft.node()).isEmpty();
    addFinding(draft.plan, hasNoDevice ? Severity::Blocker : Severity::Error, "fence.device",
               fencing.text, "rule 9", fencing.evidence);
}

void planStonith(NodeDraft &draft)
{
    checkVotes(draft.plan, draft.node(), draft.snapshot);
    checkReplicasBeforeNodeLoss(draft.plan, draft.node(), draft.snapshot, Severity::Error);
    checkGuests(draft.plan, draft.node(), draft.snapshot);
    draft.expect(NodeChange::Unpredicted);
    const NodeName by = pacemakerCommandNode(draft.snapshot, draft.node());
    const PacemakerStatus *reportedState = pacemakerStatusOn(by, draft.snapshot);
    if (!reportedState || reportedState->options.fencing != true)
        draft.block("fencing.off",
                    Message::tr("Fencing is disabled in Pacemaker, or its state is unknown"),
                    "rule 7");
    else
        checkFenceDevice(draft, by);
    if (reportedState && std::ranges::any_of(reportedState->fencing, [](const FenceEvent &event) {
            return event.outcome == FenceOutcome::Pending;
        }))
        draft.block("fencing.now",
                    Message::tr("%1 is waiting for a node to be fenced", {by.text()}), "rule 7");
    // Done when a device reports a new fencing of the node.
    const auto isNewlyFenced
        = [node = draft.node(),
           before = lastFencedAt(draft.node(), draft.snapshot)](const ClusterSnapshot &now) {
              const std::optional<QDateTime> cut = lastFencedAt(node, now);
              return cut && cut != before;
          };
    draft.add(
        pacemakerStep(by, Message::tr("Fence %1 through Pacemaker", {draft.node().text()}),
                      CopyEffects::resets(draft.node()), QStringLiteral("stonith_admin"),
                      {QStringLiteral("--reboot"), draft.node().text()},
                      conditionFrom(isNewlyFenced,
                                    Message::tr("no device has confirmed the fencing of %1 yet",
                                                {draft.node().text()})),
                      fencingTimeout));
}

// ---- corosync and Pacemaker of one node

constexpr auto leaveScript = R"(systemctl stop pacemaker || exit
systemctl stop corosync-qdevice 2>/dev/null
systemctl stop corosync)";

Command pacemakerServiceCommand(const char *script)
{
    return {.program = QStringLiteral("sh"),
            .arguments = {QStringLiteral("-c"), QString::fromLatin1(script)},
            .timeout = pacemakerTimeout};
}

void checkMembership(NodeDraft &draft, bool joins)
{
    const QList<Argument> name{draft.node().text()};
    if (!draft.isNodeReachable())
        draft.block(
            "node.silent",
            Message::tr("%1 is unreachable. It will join the cluster automatically when it boots",
                        name));
    else if (bool(pacemakerStatusOn(draft.node(), draft.snapshot)) == joins)
        draft.block("node.member",
                    joins ? Message::tr("Pacemaker is already running on %1", name)
                          : Message::tr("Pacemaker is not running on %1", name));
}

void planNodeJoin(NodeDraft &draft)
{
    const QList<Argument> name{draft.node().text()};
    draft.requireOneClick();
    checkMembership(draft, true);
    draft.expect(NodeChange::Joins);
    const auto isMember = [node = draft.node()](const ClusterSnapshot &now) {
        const std::optional<PacemakerNode> reportedState = pacemakerEntryOf(node, now);
        return reportedState && reportedState->online && pacemakerStatusOn(node, now);
    };
    const Step start = managerStep(
        draft.node(), Message::tr("Start corosync and Pacemaker on %1", name),
        CopyEffects::returns(draft.node()) + CopyEffects::startsWaiting(draft.node()),
        joinCommand(),
        conditionFrom(isMember, Message::tr("%1 has not joined the cluster yet", name)),
        pacemakerTimeout);
    draft.add(withQdeviceVoteCheck(draft.node(), start));
}

void warnAboutUnmanagedResources(NodeDraft &draft, const QList<GuestView> &guests)
{
    QList<GuestView> staying = guests;
    staying.removeIf(
        [](const GuestView &guest) { return !guest.service || !guest.service->frozen; });
    if (!staying.isEmpty())
        draft.warn(
            "services.stay",
            Message::tr("These unmanaged resources will keep running on %1: %2. %1 must rejoin the "
                        "cluster before Pacemaker manages them again, or the node will be fenced.",
                        {draft.node().text(), namesOf(staying)}));
}

// A node or a crm_mon that does not reply proves nothing.
bool isPacemakerDown(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, node);
    const std::optional<Error> &error = machine.pacemaker.error;
    return isMachineReachable(machine) && !(error && error->kind == ErrorKind::Timeout)
        && !pacemakerStatusOn(node, snapshot);
}

void planNodeLeave(NodeDraft &draft)
{
    const NodeName node = draft.node();
    const QList<Argument> name{node.text()};
    draft.requireTypedName(node.text());
    checkMembership(draft, false);
    draft.expect(NodeChange::Leaves);
    checkVotes(draft.plan, node, draft.snapshot);
    const QList<GuestView> guests = guestsOn(node, draft.snapshot);
    if (!guests.isEmpty()) {
        expectRestart(draft.plan, guests, peerOf(draft.snapshot, node));
        checkIncomingGuestData(draft.plan, guests, peerOf(draft.snapshot, node), node.text(),
                               draft.snapshot);
    }
    warnAboutUnmanagedResources(draft, guests);
    const Message title = Message::tr("Stop Pacemaker and corosync on %1", name);
    const Message stillSeen = Message::tr("%1 has not left the cluster yet", name);
    if (pacemakerCommandNode(draft.snapshot, node).isEmpty()) { // no node can report the end state
        expectLoss(draft.plan, guests);
        return draft.add(managerStep(
            node, title, CopyEffects::evacuates(node), pacemakerServiceCommand(leaveScript),
            conditionFrom(std::bind_front(isPacemakerDown, node), stillSeen), pacemakerTimeout));
    }
    const auto hasLeft = [node, stillSeen](const PacemakerStatus &status) {
        const PacemakerNode *member = firstWith(status.nodes, &PacemakerNode::name, node);
        return member && member->online ? stillSeen : Message();
    };
    draft.add(changeStep(node, {title, pacemakerServiceCommand(leaveScript)},
                         CopyEffects::evacuates(node), {.goal = hasLeft}));
    draft.plan = withUndoOnFailure(std::move(draft.plan), undoLeave,
                                   {.kind = VerbKind::JoinCluster, .node = node}, draft.snapshot);
    draft.plan = withDrainFirst(std::move(draft.plan), draft.verb, draft.snapshot);
}

// ---- manual confirmation of fencing

// Pacemaker waits indefinitely for fencing; until then the node's resources start nowhere.
bool isUnclean(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const std::optional<PacemakerNode> reportedState = pacemakerEntryOf(node, snapshot);
    return reportedState && reportedState->unclean;
}

void planConfirmFencing(NodeDraft &draft)
{
    requireOverrideConfirmation(draft.plan, VerbKind::AckFence);
    const NodeName by = pacemakerCommandNode(draft.snapshot, draft.node());
    if (!isUnclean(draft.node(), draft.snapshot))
        draft.block(
            "ack.victim",
            Message::tr("Pacemaker has no pending fencing of %1 to confirm", {draft.node().text()}),
            "rule 7");
    requireNodeIsDead(draft.plan, draft.node(), draft.snapshot, "rule 7");
    checkReplicasBeforeNodeLoss(draft.plan, draft.node(), draft.snapshot, Severity::Error);
    if (draft.plan.blocked())
        return;
    listGuestsToRecover(draft.plan, draft.node(), draft.snapshot);
    draft.plan.touches = {by};
    const auto isSettled = [node = draft.node()](const ClusterSnapshot &now) {
        return pacemakerEntryOf(node, now) && !isUnclean(node, now);
    };
    draft.add(
        pacemakerStep(by, Message::tr("Confirm to Pacemaker that %1 is off", {draft.node().text()}),
                      CopyEffects::failsOver(draft.node()), QStringLiteral("stonith_admin"),
                      {QStringLiteral("--confirm"), draft.node().text()},
                      conditionFrom(isSettled,
                                    Message::tr("Pacemaker is still waiting for %1 to be fenced",
                                                {draft.node().text()})),
                      fencingTimeout));
}

constexpr VerbRow<NodeDraft> nodeVerbs[] = {
    {VerbKind::Fence, QT_TRANSLATE_NOOP("Core", "Fence %1"), planStonith},
    {VerbKind::AckFence, QT_TRANSLATE_NOOP("Core", "Confirm that %1 is off"), planConfirmFencing},
    {VerbKind::JoinCluster, QT_TRANSLATE_NOOP("Core", "Rejoin %1 to the cluster"), planNodeJoin},
    {VerbKind::LeaveCluster, QT_TRANSLATE_NOOP("Core", "Take %1 out of the cluster"),
     planNodeLeave},
    {VerbKind::Maintenance, QT_TRANSLATE_NOOP("Core", "Put %1 into standby"), planNodeStandby},
    {VerbKind::EndMaintenance, QT_TRANSLATE_NOOP("Core", "End standby or maintenance on %1"),
     planReturnToService},
};

ActionPlan planPacemakerNode(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VerbRow<NodeDraft> &row = *rowOf(verb.kind, nodeVerbs);
    NodeDraft draft{{verb, snapshot, nodePlan(verb, snapshot, row.title)}};
    if (draft.plan.blocked())
        return draft.plan;
    row.plan(draft);
    return draft.finishPlan();
}
} // namespace

PlanOfVerb pacemakerPlannerFor(VerbKind kind)
{
    using enum VerbKind;
    static const QList<VerbPlans> plans{
        {planResource, resourceVerbKinds()},
        {planForceQuorum, {LowerVotes}},
        {planRestoreVotes, {RestoreVotes}},
        {planPacemakerDrill, {DrillPowerLoss, DrillNetworkLoss}},
        {planQuorumDrill, {DrillQuorumLoss}},
        {planMaintenanceMode, {DisarmHa, ArmHa}},
        {planPacemakerUpdate, {RefreshPackages, UpdateNodes, AbandonUpdate, RestartDaemons}},
        {planPacemakerRestoration, {RestoreNode}},
        {planPacemakerWholeCluster, {StopBoth, ColdStart}},
    };
    if (rowOf(kind, nodeVerbs)) // fenced by Pacemaker itself, not by the BMC
        return planPacemakerNode;
    if (kind == RebootNode || kind == ShutDownNode)
        return planDrainedShutdown;
    if (isCorosyncNodeVerb(kind))
        return planCorosyncNode;
    return isDrbdPlanVerb(kind) ? planDrbd : planOf(kind, plans);
}
} // namespace Core
