// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/wholecluster.h"

#include "core/action/node/nodedraft.h"
#include "core/action/node/nodesteps.h"
#include "core/action/node/resyncstep.h"
#include "core/action/node/wholeclusterconditions.h"
#include "core/action/safety/safestate.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/powerproof.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/replication.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/corosync/corosyncstart.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto guestsStartWithin = 15min;

// ---- stop

// A node that is only unreachable over SSH would take over the guests of the node that stops.
void checkUnreachableNode(WholeClusterDraft &draft, const NodeName &node)
{
    const NodeName peer = peerOf(draft.snapshot, node);
    const std::optional<Member> member = memberOf(draft.snapshot, peer, node);
    if (member && member->state == MemberState::Member)
        draft.block(
            "node.silent",
            Message::tr("%1 is a cluster member, but is unreachable from here", {node.text()}));
    else if (!isKnownOff(machineOf(draft.snapshot, node), draft.snapshot))
        draft.warn("node.silent",
                   Message::tr("%1 is unreachable and will not be shut down", {node.text()}));
}

void expectGuestsStopped(WholeClusterDraft &draft)
{
    QList<GuestView> returning;
    QList<GuestView> manual;
    for (const GuestView &guest : guestsOf(draft.snapshot)) {
        if (!guest.hosts.isEmpty())
            (guest.highlyAvailable || guest.startsAtBoot ? returning : manual) << guest;
    }
    expectStop(draft.plan, returning, StoppedUntil::ClusterStarts);
    expectStop(draft.plan, manual);
    draft.warn("guests.all",
               Message::tr("Everything stops, without failover. %1 stops last, so start it first",
                           {draft.nodes.constLast().text()}));
    if (!manual.isEmpty())
        draft.warn("guests.manual",
                   Message::tr("These guests will not start with the cluster, because they are "
                               "neither under HA nor set to start at boot: %1",
                               {namesOf(manual)}));
}

// Losing contact proves a shutdown only if the node was reachable when the command was sent.
Step withReachabilityCheck(const NodeName &node, Step halt)
{
    halt.execute = [node, send = halt.execute](Shell &shell) -> Expected<void> {
        const Expected<void> reached
            = runExpectingSuccess(shell, node, {.program = QStringLiteral("true"), .timeout = 10s});
        if (reached)
            return send(shell);
        return failure(shell.sent() ? ErrorKind::CommandFailed : reached.error().kind,
                       Message::tr("%1 is unreachable and was not shut down", {node.text()}));
    };
    return halt;
}

void addShutdowns(WholeClusterDraft &draft)
{
    for (const NodeName &node : std::as_const(draft.nodes)) {
        const bool isLast = node == draft.nodes.constLast();
        const BmcRoute route = bmcRouteTo(node, draft.snapshot);
        const bool bmcConfirms = powerProof(node, draft.snapshot) == PowerProof::On
            && (route.through.isEmpty() || (!isLast && route.through == draft.nodes.constLast()));
        draft.plan.changes.nodes.insert(node, NodeChange::Leaves);
        if (bmcConfirms) {
            draft.add(haltStep(route));
            continue;
        }
        draft.note("power.unseen",
                   Message::tr("No BMC can confirm the power-off of %1. It counts as shut down "
                               "when it no longer responds",
                               {node.text()}));
        draft.add(withReachabilityCheck(
            node, haltWithoutBmcStep(node, isLast ? NodeName() : draft.nodes.constLast())));
    }
}

void planOrderedStop(WholeClusterDraft &draft, const WholeClusterSteps &steps)
{
    draft.plan.title = Message::tr("Stop the whole cluster, %1 first", {draft.verb.node.text()});
    for (const NodeName &node : std::exchange(draft.nodes, {})) {
        if (isMachineReachable(machineOf(draft.snapshot, node)))
            draft.nodes << node;
        else
            checkUnreachableNode(draft, node);
    }
    if (draft.nodes.isEmpty())
        return draft.block("node.silent", Message::tr("No node is reachable"));
    draft.plan.touches = draft.nodes;
    if (draft.nodes.size() > 1) // the last node must be able to start alone
        checkReplicasBeforeNodeLoss(draft.plan, draft.nodes.constFirst(), draft.snapshot,
                                    Severity::Blocker);
    expectGuestsStopped(draft);
    if (const ConfiguredNode *third = quorumNodeOf(draft.snapshot))
        draft.note(
            "quorum.node",
            Message::tr(
                "The quorum server %1 is not shut down. It has no quorum until a node returns",
                {third->name.text()}));
    if (std::ranges::any_of(draft.nodes, [&draft](const NodeName &node) {
            return isQuorateMemberNode(node, draft.snapshot);
        }))
        steps.stopGuests(draft);
    else
        draft.warn("quorum.none",
                   Message::tr("No node has quorum, so each operating system stops its own guests "
                               "as it shuts down"));
    addShutdowns(draft);
}

// ---- start

Step awaitReachableStep(const NodeName &node)
{
    return conditionStep(
        Message::tr("Wait for %1 to boot and respond", {node.text()}), "cat /proc/uptime",
        bootTimeout,
        conditionFrom(
            [node](const ClusterSnapshot &now) { return isMachineReachable(machineOf(now, node)); },
            Message::tr("%1 has not booted yet", {node.text()})));
}

void addPowerOn(WholeClusterDraft &draft, const NodeName &node)
{
    const Machine &machine = machineOf(draft.snapshot, node);
    const QList<Argument> name{node.text()};
    if (isMachineReachable(machine))
        return draft.note("power.on", Message::tr("%1 is already up and reachable", name));
    if (powerProof(node, draft.snapshot) == PowerProof::On)
        return draft.warn(
            "power.hangs",
            Message::tr("%1 is unreachable but its BMC reports power on. It is booting or hung",
                        name));
    if (machine.bmc.isEmpty()) {
        draft.warn("power.nobmc",
                   machine.bmcEndpoint.host.isEmpty()
                       ? Message::tr("%1 has no BMC. Press its power button after confirming", name)
                       : Message::tr("The BMC of %1 has not been queried: its password is missing, "
                                     "or this computer has no access to it. Press the node's power "
                                     "button after confirming",
                                     name));
        // The peer must not boot first, but a peer without a BMC boots when the user decides.
        if (node == draft.nodes.constFirst()
            && !machineOf(draft.snapshot, draft.nodes.constLast()).bmc.isEmpty())
            draft.add(awaitReachableStep(node));
        return;
    }
    const BmcRoute route = bmcRouteTo(node, draft.snapshot);
    reportBmcPath(draft.plan, route, draft.snapshot);
    draft.add(powerStep(route, PowerState::On));
}

Expected<void> checkGuestsAreRunning(const ClusterSnapshot &now)
{
    const bool haWorks = std::ranges::any_of(nodesOf(now), [&now](const NodeName &node) {
        return kindOf(now).haManager(node, now).state == VerdictState::Ok;
    });
    if (!haWorks)
        return conditionNotMetError(kindOf(now).haManager(nodesOf(now).constFirst(), now).text);
    QList<GuestView> waiting = guestsOf(now);
    waiting.removeIf(
        [](const GuestView &guest) { return !shouldRun(guest) || !guest.hosts.isEmpty(); });
    if (waiting.isEmpty())
        return {};
    return conditionNotMetError(Message::tr("Not running yet: %1", {namesOf(waiting)}));
}

// The resources are unknown while both nodes are off, so this step looks them up when it runs.
Step drbdReconnectStep(const NodeName &first, const NodeName &second)
{
    Step step = awaitReplicationStep(second, first);
    step.info.title = Message::tr("Wait for DRBD to reconnect, if it is used");
    step.verify = [follow = step.verify](Shell &shell) {
        return replicationOf(*shell.freshSnapshot()).isEmpty() ? Expected<void>() : follow(shell);
    };
    return step;
}

void planOrderedStart(WholeClusterDraft &draft, const WholeClusterSteps &steps)
{
    const NodeName first = draft.nodes.constFirst();
    const NodeName second = draft.nodes.constLast();
    draft.plan.title = Message::tr("Start the whole cluster, %1 first", {first.text()});
    draft.plan.touches = draft.nodes;
    draft.plan.changes.recovers = true;
    draft.requireTypedName(first.text());
    draft.note(
        "start.order",
        Message::tr("Start both nodes together. With the quorum server's vote, a node that "
                    "is alone for too long starts the guests from its own copy of the data"));
    for (const NodeName &node : std::as_const(draft.nodes))
        addPowerOn(draft, node);
    for (const NodeName &node : std::as_const(draft.nodes)) {
        draft.plan.changes.nodes.insert(node, changeByClusterStart(node, draft.snapshot));
        if (!isMachineReachable(machineOf(draft.snapshot, node)))
            draft.add(awaitReachableStep(node));
    }
    for (const NodeName &node : std::as_const(draft.nodes))
        draft.add(
            commandStep({.title = Message::tr("Start the cluster services on %1", {node.text()}),
                         .copies = CopyEffects::returns(node) + CopyEffects::startsWaiting(node),
                         .timeout = 5min,
                         .pointOfNoReturn = true},
                        node, steps.startServices));
    draft.add(conditionStep(
        Message::tr("Wait for %1 and %2 to form a quorate cluster", {first.text(), second.text()}),
        "corosync-quorumtool -s", bootTimeout,
        both(quorateCondition(first), quorateCondition(second))));
    steps.releaseGuests(draft);
    // A missing QDevice vote must not keep the guests down, so it is checked after their start.
    Step running = conditionStep(Message::tr("Wait until the guests are running"),
                                 steps.statusCommand, guestsStartWithin, checkGuestsAreRunning);
    for (const NodeName &node : std::as_const(draft.nodes))
        running = withQdeviceVoteCheck(node, std::move(running));
    draft.add(std::move(running));
    draft.add(drbdReconnectStep(first, second));
}
} // namespace

ActionPlan planWholeCluster(const Verb &verb, const ClusterSnapshot &snapshot,
                            const WholeClusterSteps &steps)
{
    WholeClusterDraft draft{{verb, snapshot, nodePlan(verb, snapshot, "%1")},
                            {verb.node, peerOf(snapshot, verb.node)}};
    draft.rule = "rule 4";
    if (!draft.plan.blocked() && draft.nodes.constLast().isEmpty())
        draft.block("node.alone", Message::tr("This cluster has no second node"));
    if (draft.plan.blocked())
        return draft.plan;
    if (verb.kind == VerbKind::ColdStart)
        planOrderedStart(draft, steps);
    else
        planOrderedStop(draft, steps);
    // The start works from any intermediate state. It begins with the node that stops last.
    const Verb start{.kind = VerbKind::ColdStart,
                     .node = verb.kind == VerbKind::ColdStart
                         ? verb.node
                         : draft.nodes.value(draft.nodes.size() - 1)};
    for (Step &step : draft.plan.steps)
        step.info.safeState = safeStateWithRemedy(
            Message::tr("Both nodes are up, and HA is running normally"), start, snapshot);
    return draft.finishPlan();
}
} // namespace Core
