// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/bothnodesplan.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/guest/guestverbs.h"
#include "core/action/node/guestshutdown.h"
#include "core/action/node/nodedraft.h"
#include "core/action/node/nodesteps.h"
#include "core/action/node/resyncstep.h"
#include "core/action/node/wholeclusterconditions.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/memberconditions.h"
#include "core/action/steps/serviceorder.h"
#include "core/model/facts/membership.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/pve3/coldcopiesstep.h"
#include "core/stack/pve3/haguests.h"
#include "core/stack/pve3/haplan.h"
#include "core/stack/pve3/servicesteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
struct BothDraft : PlanDraft {
    NodeName other = peerOf(snapshot, verb.node);
    const NodeName &first() const { return verb.node; }
    // For a stop, the nodes in order. An interrupted stop may have taken nodes out of the cluster,
    // or shut them down.
    QList<NodeName> outside = {};
    QList<NodeName> members = {};
    QList<NodeName> running() const { return outside + members; }
};

// ---- stop

bool isStoppedByRgmanager(const GuestView &guest)
{
    return guest.service.has_value() && guest.service->state != ServiceState::Disabled
        && guest.service->state != ServiceState::Failed;
}

// Plans the stop of one guest. A blocker in that plan blocks the whole plan.
std::vector<Step> guestStopSteps(BothDraft &draft, const GuestView &guest)
{
    const bool managed = isStoppedByRgmanager(guest);
    if (guest.hosts.isEmpty()
        && (!managed || confirmedOffNodes(draft.snapshot).contains(guest.home)))
        return {};
    if (managed && !guest.hosts.isEmpty())
        noteForcedStop(draft.plan, draft.snapshot);
    const VerbKind kind = managed ? VerbKind::DisableService : VerbKind::ShutdownGuest;
    const ActionPlan stopping
        = (managed ? planService : planGuest)(Verb{kind, {}, {}, guest.id}, draft.snapshot);
    for (const Finding &finding : stopping.findings) {
        if (finding.severity == Severity::Blocker)
            addFinding(draft.plan, finding);
    }
    return stopping.steps;
}

// Replaces `singleSteps`, which disable one service each. rgmanager has a thread per service.
Step disableTogetherStep(const QStringList &services, const std::vector<Step> &singleSteps)
{
    constexpr auto script = R"(pids= status=0
for service; do clusvcadm -d "$service" & pids="$pids $!"; done
for pid in $pids; do wait "$pid" || status=$?; done
exit $status)";
    const StepInfo &single = singleSteps.front().info;
    Command command = shellCommand(script, services);
    command.shownAs = QStringLiteral("clusvcadm -d SERVICE & # ") + services.join(u' ');
    command.timeout = single.timeout;
    Step step = commandStep({.title = Message::tr("Stop and disable %1 through rgmanager",
                                                  {services.join(QStringLiteral(", "))}),
                             .copies = CopyEffects::none(),
                             .timeout = single.timeout,
                             .pointOfNoReturn = true},
                            single.effect.node, command);
    step.verify = [singleSteps](Shell &shell) {
        Expected<void> stopped;
        for (const Step &singleStep : singleSteps)
            stopped = stopped.and_then([&] { return singleStep.verify(shell); });
        return stopped;
    };
    return step;
}

void stopGuestsTogether(BothDraft &draft, const QList<GuestView> &guests)
{
    QList<GuestView> outsideHa;
    QStringList services;
    std::vector<Step> serviceSteps;
    for (const GuestView &guest : guests) {
        std::vector<Step> steps = guestStopSteps(draft, guest);
        if (!isStoppedByRgmanager(guest)) {
            outsideHa << guest;
        } else if (!steps.empty()) {
            services << kindOf(draft.snapshot).serviceName(guest.id);
            append(serviceSteps, std::move(steps));
        }
    }
    draft.add(beginGuestShutdownSteps(outsideHa));
    if (!services.isEmpty())
        draft.add(disableTogetherStep(services, serviceSteps));
}

// Deactivates the volumes first, because an active one holds the device open.
Step demoteToSecondaryStep(const NodeName &node, const ReplicationView &view,
                           const QStringList &groups)
{
    const Command close{QStringLiteral("vgchange"), QStringList{QStringLiteral("-an")} + groups};
    Step step = commandStep(
        {.title = Message::tr("Make %1 Secondary on %2", {view.name.text(), node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 60s,
         .pointOfNoReturn = true},
        node, {QStringLiteral("drbdadm"), {QStringLiteral("secondary"), view.name.text()}},
        drbdRoleCondition(node, view.name, Role::Secondary));
    if (groups.isEmpty())
        return step;
    step.info.preview = previewOf(close) + u'\n' + step.info.preview;
    step.execute = [node, close, send = step.execute](Shell &shell) {
        return runExpectingSuccess(shell, node, close).and_then([&] { return send(shell); });
    };
    return step;
}

void addDemotionSteps(BothDraft &draft)
{
    for (const NodeName &node : draft.running()) {
        for (const ReplicationView &view : replicationOf(draft.snapshot)) {
            const auto side = view.sides.constFind(node);
            if (side != view.sides.cend() && side->role == Role::Primary)
                draft.add(demoteToSecondaryStep(
                    node, view, resourceUseOf(draft.snapshot, view.name, view.minor).groups));
        }
    }
}

void addShutdownOfNodes(BothDraft &draft)
{
    const NodeName last = draft.running().constLast();
    for (const NodeName &node : draft.running()) {
        if (draft.members.contains(node)) {
            addRgmanagerStopStep(draft.plan, node, draft.snapshot, node != last);
            if (node == last) {
                draft.add(stopLastCmanStep(node));
            } else {
                draft.add(leaveDomainStep(node, last));
                draft.add(stopCmanStep(node, last));
            }
        }
        // No other node is left to query the last BMC.
        draft.add(haltStep(node == last ? BmcRoute(node) : bmcRouteTo(node, draft.snapshot)));
    }
}

void checkColdStartNodes(BothDraft &draft)
{
    for (const NodeName &node : {draft.first(), draft.other}) {
        const Machine &machine = machineOf(draft.snapshot, node);
        if (confirmedOffNodes(draft.snapshot).contains(node))
            draft.note("node.off",
                       Message::tr("The BMC reports that %1 is powered off", {node.text()}),
                       "rule 4");
        else
            (isMachineReachable(machine) && isOutsideCluster(machine) ? draft.outside
                                                                      : draft.members)
                << node;
    }
    const QList<NodeName> running = draft.running();
    if (running.isEmpty())
        return draft.block("node.silent", Message::tr("No node is reachable"));
    for (const NodeName &node : std::as_const(draft.members))
        checkNode(draft.plan, node, draft.snapshot);
    if (draft.members.size() > 1)
        checkVotes(draft.plan, draft.first(), draft.snapshot);
    if (running.size() > 1) {
        // The node that stops last must be able to start alone.
        checkReplicasBeforeNodeLoss(draft.plan, running.constFirst(), draft.snapshot,
                                    Severity::Blocker);
        reportBmcPath(draft.plan, bmcRouteTo(running.constFirst(), draft.snapshot), draft.snapshot);
    }
    if (!bmcRouteTo(running.constLast(), draft.snapshot).through.isEmpty())
        draft.warn(
            "power.unseen",
            Message::tr(
                "This computer cannot reach the BMC of %1, so the power-off will not be confirmed",
                {running.constLast().text()}),
            "rule 9");
}

void planStopBoth(BothDraft &draft)
{
    draft.plan.title = Message::tr("Stop the whole cluster, %1 first", {draft.first().text()});
    checkColdStartNodes(draft);
    if (draft.plan.blocked())
        return;
    QList<GuestView> stopping = guestsOf(draft.snapshot);
    if (draft.verb.onBattery) {
        stopGuestsTogether(draft, stopping);
    } else {
        for (const GuestView &guest : std::as_const(stopping))
            draft.add(guestStopSteps(draft, guest));
    }
    stopping.removeIf([](const GuestView &guest) { return guest.hosts.isEmpty(); });
    addFinding(draft.plan, Severity::Warning, "guests.all",
               message(QT_TRANSLATE_N_NOOP("Core",
                                           "%n guest(s) will be shut down without failover: %1. %2 "
                                           "stops last, so start it first"),
                       {namesOf(stopping), draft.running().constLast().text()},
                       int(stopping.size())),
               "rule 4");
    warnOfLostDisabledState(draft.plan, draft.snapshot);
    expectStop(draft.plan, stopping, StoppedUntil::ClusterStarts);
    if (draft.plan.blocked())
        return;
    draft.add(conditionStep(Message::tr("Check that no guest is running on either node"),
                            "ls /var/run/qemu-server",
                            draft.verb.onBattery ? longestGuestShutdown : 1min,
                            noRunningGuestCondition(draft.running())));
    addDemotionSteps(draft);
    addShutdownOfNodes(draft);
}

// ---- start

// An interrupted start may have powered the node on already.
void addPowerOnIfOff(BothDraft &draft, const NodeName &node)
{
    const Machine machine = draft.snapshot.machines.value(node);
    const Observed<BmcState> view = machine.bmc.value(Workstation());
    const bool hasPowerState = view.value && !view.error;
    if (isMachineReachable(machine))
        return draft.note("power.on", Message::tr("%1 is already up and reachable", {node.text()}));
    if (!hasPowerState)
        return draft.block("power.unknown",
                           Message::tr("The power state of %1 is unknown. While both nodes are "
                                       "down, only this computer can query its BMC",
                                       {node.text()}),
                           "rule 9");
    if (view.value->power == PowerState::On)
        return draft.warn(
            "power.hangs",
            Message::tr("%1 is unreachable but its BMC reports power on. It is booting or hung",
                        {node.text()}),
            "rule 4");
    draft.add(powerStep(node, PowerState::On));
}

Condition haManagerReadyCondition(const NodeName &node)
{
    return [node](const ClusterSnapshot &now) -> Expected<void> {
        if (hasHaManager(node, now) == true || hasNoConfiguredServices(now))
            return {};
        return conditionNotMetError(managerNotRunningText(node, now));
    };
}

void planColdStart(BothDraft &draft)
{
    draft.plan.title = Message::tr("Start the whole cluster, %1 first", {draft.first().text()});
    const auto hasStarted = [&draft](const NodeName &node) {
        return isQuorateMemberNode(node, draft.snapshot)
            && fenceDomainCondition(node, node, true)(draft.snapshot);
    };
    if (hasStarted(draft.first()) && hasStarted(draft.other))
        return draft.block("power.on", Message::tr("Both nodes are already in the cluster"));
    addPowerOnIfOff(draft, draft.first());
    addPowerOnIfOff(draft, draft.other);
    draft.note(
        "start.order",
        Message::tr(
            "The node that stopped last has the newest data and is powered on first. The other "
            "node is powered on immediately afterwards, so that it is not fenced while booting"),
        "rule 4");
    if (std::ranges::none_of(draft.snapshot.machines,
                             [](const Machine &node) { return node.drbd.known(); }))
        draft.warn("start.unread",
                   Message::tr("The state of DRBD before the stop is unknown. Keep this action "
                               "running while the nodes boot, so that it can keep the guests off "
                               "an older copy"),
                   "rule 13");
    if (!isQuorateMemberNode(draft.first(), draft.snapshot)
        && !isQuorateMemberNode(draft.other, draft.snapshot))
        draft.add(outdateOlderCopiesStep(bootTimeout));
    warnOfLostDisabledState(draft.plan, draft.snapshot);
    draft.requireTypedName(draft.first().text());
    draft.add(conditionStep(Message::tr("Wait for %1 and %2 to form a quorate cluster",
                                        {draft.first().text(), draft.other.text()}),
                            "cman_tool status", bootTimeout,
                            both(quorateCondition(draft.first()), quorateCondition(draft.other))));
    for (const NodeName &node : {draft.first(), draft.other})
        draft.add(joinDomainStep(node, node));
    const Condition managersRun
        = both(haManagerReadyCondition(draft.first()), haManagerReadyCondition(draft.other));
    draft.add(conditionStep(Message::tr("Wait for rgmanager to start on %1 and %2",
                                        {draft.first().text(), draft.other.text()}),
                            "clustat", bootTimeout, managersRun));
    // A node that is fenced during this wait reconnects DRBD before it starts rgmanager.
    Step replication = awaitReplicationStep(draft.other, draft.first());
    replication.verify = [awaitCopies = replication.verify, managersRun](Shell &shell) {
        return awaitCopies(shell).and_then([&] { return awaitCondition(shell, managersRun); });
    };
    draft.add(std::move(replication));
}
} // namespace

ActionPlan planBothNodes(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool up = verb.kind == VerbKind::ColdStart;
    BothDraft draft{{verb, snapshot, nodePlan(verb, snapshot, "%1")}};
    if (!draft.plan.blocked() && draft.other.isEmpty())
        draft.block("node.alone", Message::tr("This cluster has no second node"), "rule 4");
    if (draft.plan.blocked())
        return draft.plan;
    draft.plan.touches << draft.other;
    up ? planColdStart(draft) : planStopBoth(draft);
    draft.plan.changes.recovers = up;
    for (const NodeName &node : {draft.first(), draft.other})
        draft.plan.changes.nodes.insert(
            node, up ? changeByClusterStart(node, snapshot) : NodeChange::Leaves);
    return draft.finishPlan();
}
} // namespace Core
