// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/nodeplan.h"

#include "core/action/configuration/startupcopies.h"
#include "core/action/drbd/drbdsteps.h"
#include "core/action/guest/migrateplan.h"
#include "core/action/node/nodesteps.h"
#include "core/action/safety/safestate.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/nodeservices.h"
#include "core/action/steps/verbtable.h"
#include "core/model/health/missedactivation.h"
#include "core/parse/clustat.h"
#include "core/stack/pve3/haguests.h"
#include "core/stack/pve3/lastnodeplan.h"
#include "core/stack/pve3/rejoinsteps.h"
#include "core/stack/pve3/servicesteps.h"

namespace Core
{
namespace
{
struct ServicesDraft : NodeDraft {
    bool runsRgmanager() const { return hasHaManager(verb.node, snapshot) == true; }
    bool isMissingRgmanager() const { return lacksRgmanager(verb.node, snapshot); }
    bool isInFenceDomain() const
    {
        return fenceDomainCondition(survivor, verb.node, true)(snapshot).has_value();
    }
};

// Every plan here needs a reachable node to run the commands, and a peer to report the cluster's
// state.
void checkNodeAndPeer(ServicesDraft &draft)
{
    if (!draft.isNodeReachable())
        draft.block(
            "node.silent",
            Message::tr("%1 is unreachable. It will join the cluster automatically when it boots",
                        {draft.node().text()}));
    if (draft.survivor.isEmpty() || !draft.member)
        return draft.block("node.alone",
                           Message::tr("No other node with quorum reports the state of %1. To stop "
                                       "or start both nodes, use the “Whole cluster” actions",
                                       {draft.node().text()}),
                           "rule 2");
    checkNode(draft.plan, draft.survivor, draft.snapshot);
}

void checkIsMember(ServicesDraft &draft)
{
    if (draft.member && !draft.isMember())
        draft.block(
            "node.left",
            Message::tr("%1 has left the cluster and is no longer a member", {draft.node().text()}),
            "rule 6");
}

// Stops rgmanager, leaves the fence domain and stops cman, skipping any part that is already done.
void addLeaveSteps(ServicesDraft &draft, bool emptied)
{
    draft.expect(NodeChange::Leaves);
    if (!draft.isMember())
        return;
    addRgmanagerStopStep(draft.plan, draft.node(), draft.snapshot, emptied);
    draft.add(leaveDomainStep(draft.node(), draft.survivor));
    draft.add(stopCmanStep(draft.node(), draft.survivor));
}

void checkNodeCanLeave(ServicesDraft &draft)
{
    checkNodeAndPeer(draft);
    if (!draft.survivor.isEmpty() && draft.isMember())
        checkVotes(draft.plan, draft.node(), draft.snapshot);
}

// ---- maintenance

// Takes the migrations from the plan that drains the node. A plan without migrations is not an
// error.
void mergeDrainMoves(ServicesDraft &draft)
{
    const Verb emptying{VerbKind::EmptyNode, draft.node(), draft.survivor};
    const ActionPlan moves = planEmptyNode(emptying, draft.snapshot);
    for (const Finding &finding : moves.findings) {
        if (finding.id != QStringLiteral("migrate.empty"))
            addFinding(draft.plan, finding);
    }
    draft.plan.changes.guests = moves.changes.guests;
    draft.add(moves.steps);
}

// Blocks on services that have no process to migrate, because rgmanager would stop them.
void checkRemainingServices(ServicesDraft &draft)
{
    QStringList remaining;
    const RunningGuests *running = freshFact(draft.snapshot, draft.node(), &Machine::running);
    for (const QString &name : servicesOwnedBy(draft.node(), draft.snapshot)) {
        if (!running || !running->ids.contains(guestOfService(ServiceName(name))))
            remaining << name;
    }
    if (!remaining.isEmpty())
        draft.block("services.remain",
                    Message::tr("These rgmanager services on %1 cannot be migrated live: %2",
                                {draft.node().text(), remaining.join(QStringLiteral(", "))}),
                    "rule 11");
}

// Removes duplicate check results, because the drain plan checked the same nodes.
void removeDuplicateFindings(ActionPlan &plan)
{
    QList<Finding> once;
    for (const Finding &finding : std::as_const(plan.findings)) {
        const auto same = [&](const Finding &other) {
            return other.id == finding.id && other.text == finding.text;
        };
        if (std::ranges::none_of(once, same))
            once << finding;
    }
    plan.findings = once;
}

// Notes if a quorum disk failure during the maintenance would cost quorum.
void reportQuorumMargin(ServicesDraft &draft)
{
    const auto votes = votesLeft(draft.survivor, {draft.node(), true}, draft.snapshot);
    if (votes && votes->left < votes->needed)
        draft.note(
            "maintenance.disk",
            Message::tr(
                "If the quorum disk fails during this time, %1 loses quorum and its HA guests stop",
                {draft.survivor.text()}),
            "rule 2");
}

void planMaintenance(ServicesDraft &draft)
{
    checkNodeCanLeave(draft);
    checkIsMember(draft);
    if (!draft.plan.blocked())
        mergeDrainMoves(draft);
    checkRemainingServices(draft);
    removeDuplicateFindings(draft.plan);
    draft.requireTypedName(draft.node().text());
    if (draft.plan.blocked())
        return;
    draft.note(
        "maintenance.ends",
        Message::tr("No redundancy while %1 is in maintenance: the guests on %2 cannot fail over",
                    {draft.node().text(), draft.survivor.text()}),
        "rule 6");
    reportQuorumMargin(draft);
    addLeaveSteps(draft, true);
}

// Starts only the missing parts, so that an interrupted return can be completed.
void planEndMaintenance(ServicesDraft &draft)
{
    draft.expect(NodeChange::Joins);
    checkNodeAndPeer(draft);
    reportHaGuestStarts(draft.plan, draft.node(), draft.snapshot);
    draft.requireOneClick();
    const bool restarts = isHalfJoined(draft.node(), draft.snapshot);
    if (!restarts && draft.isMember() && draft.isInFenceDomain() && !draft.isMissingRgmanager())
        draft.block(
            "node.member",
            draft.runsRgmanager()
                ? Message::tr(
                    "%1 is already in the cluster and the fence domain, and rgmanager is running",
                    {draft.node().text()})
                : Message::tr("%1 is already a member of the cluster and the fence domain",
                              {draft.node().text()}),
            "rule 6");
    addJoinSteps(draft);
    if (draft.isMissingRgmanager() || (restarts && draft.runsRgmanager())) {
        Step start = startRgmanagerStep(draft.node());
        start.info.safeState = safeStateWithRemedy(
            Message::tr("rgmanager is running on %1", {draft.node().text()}),
            {.kind = VerbKind::StartHa, .node = draft.node()}, draft.snapshot);
        draft.add(std::move(start));
    }
    addResyncWait(draft);
}

// The init script of cman also restarts qdiskd and fenced.
void planRestartDaemons(ServicesDraft &draft)
{
    checkRestartIsPending(draft.plan, draft.node(), draft.snapshot);
    planMaintenance(draft);
    if (draft.plan.blocked())
        return;
    draft.expect(NodeChange::Joins);
    draft.add(startCmanStep(draft.node(), draft.survivor));
    draft.add(joinDomainStep(draft.node(), draft.survivor));
    if (draft.runsRgmanager())
        draft.add(startRgmanagerStep(draft.node()));
}

// ---- one service

void planStopRgmanager(ServicesDraft &draft)
{
    draft.expect(NodeChange::StopsServing);
    checkNodeAndPeer(draft);
    if (!hasHaManager(draft.node(), draft.snapshot).value_or(draft.isMember()))
        draft.find(Severity::Blocker, "rgmanager.stopped",
                   managerNotRunningText(draft.node(), draft.snapshot), "rule 11");
    if (reportHaGuestStops(draft.plan, draft.node(), draft.survivor, draft.snapshot))
        draft.requireTypedName(draft.node().text());
    else
        draft.requireOneClick();
    addRgmanagerStopStep(draft.plan, draft.node(), draft.snapshot, false);
}

void planStartRgmanager(ServicesDraft &draft)
{
    draft.expect(NodeChange::ServesAgain);
    checkNode(draft.plan, draft.node(), draft.snapshot);
    if (draft.runsRgmanager())
        draft.block("rgmanager.runs",
                    Message::tr("rgmanager is already running on %1", {draft.node().text()}));
    else if (!draft.isMissingRgmanager())
        draft.block("rgmanager.unwanted",
                    Message::tr("rgmanager cannot start because cluster.conf has no <rm> section. "
                                "Put a guest under HA first"));
    reportHaGuestStarts(draft.plan, draft.node(), draft.snapshot);
    draft.requireOneClick();
    draft.add(startRgmanagerStep(draft.node()));
}

void planStopCman(ServicesDraft &draft)
{
    checkNodeCanLeave(draft);
    checkIsMember(draft);
    reportHaGuestStops(draft.plan, draft.node(), draft.survivor, draft.snapshot);
    draft.requireTypedName(draft.node().text());
    addLeaveSteps(draft, false);
}

void planStartCman(ServicesDraft &draft)
{
    // The restart of cman stops rgmanager, which must then start again too.
    if (isHalfJoined(draft.node(), draft.snapshot))
        return planEndMaintenance(draft);
    draft.expect(NodeChange::Joins);
    checkNodeAndPeer(draft);
    if (draft.isMember() && draft.isInFenceDomain())
        draft.block("node.member",
                    Message::tr("%1 is already a member of the cluster and the fence domain",
                                {draft.node().text()}),
                    "rule 6");
    draft.requireOneClick();
    addJoinSteps(draft);
}

// ---- the node itself

void planRebootOrShutdown(ServicesDraft &draft)
{
    const bool reboots = draft.verb.kind == VerbKind::RebootNode;
    checkNodeCanLeave(draft);
    checkReplicasBeforeNodeLoss(draft.plan, draft.node(), draft.snapshot, Severity::Blocker);
    reportHaGuestStops(draft.plan, draft.node(), draft.survivor, draft.snapshot);
    reportLostGuests(draft.plan, draft.node(), draft.snapshot);
    if (!reboots)
        reportBmcPath(draft.plan, draft.route, draft.snapshot);
    addLeaveSteps(draft, false);
    draft.add(reboots ? rebootStep(draft.node()) : haltStep(draft.route));
    if (reboots)
        addWaitForReturn(draft, QT_TRANSLATE_NOOP("Core", "Wait for %1 to boot and join"),
                         memberJoinedCondition(draft.survivor, draft.node()));
}

constexpr VerbRow<ServicesDraft> nodeVerbs[] = {
    {VerbKind::Maintenance, QT_TRANSLATE_NOOP("Core", "Put %1 into maintenance"), planMaintenance},
    {VerbKind::EndMaintenance, QT_TRANSLATE_NOOP("Core", "End maintenance on %1"),
     planEndMaintenance},
    {VerbKind::RestartDaemons, QT_TRANSLATE_NOOP("Core", "Restart the cluster services of %1"),
     planRestartDaemons},
    {VerbKind::StopHa, QT_TRANSLATE_NOOP("Core", "Stop rgmanager on %1"), planStopRgmanager},
    {VerbKind::StartHa, QT_TRANSLATE_NOOP("Core", "Start rgmanager on %1"), planStartRgmanager},
    {VerbKind::LeaveCluster, QT_TRANSLATE_NOOP("Core", "Take %1 out of the cluster"), planStopCman},
    {VerbKind::JoinCluster, QT_TRANSLATE_NOOP("Core", "Rejoin %1 to the cluster"), planStartCman},
    {VerbKind::RebootNode, QT_TRANSLATE_NOOP("Core", "Restart %1 cleanly"), planRebootOrShutdown},
    {VerbKind::ShutDownNode, QT_TRANSLATE_NOOP("Core", "Shut down %1 cleanly"),
     planRebootOrShutdown},
};
} // namespace

QList<VerbKind> nodeVerbKinds()
{
    return verbsIn(nodeVerbs);
}

ActionPlan planNode(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VerbRow<ServicesDraft> &row = *rowOf(verb.kind, nodeVerbs);
    ServicesDraft draft{{{verb, snapshot, nodePlan(verb, snapshot, row.title)}}};
    if (draft.plan.blocked())
        return draft.plan;
    if (appliesToLastNode(verb, snapshot)) {
        planLastNode(draft);
    } else {
        if (!draft.survivor.isEmpty())
            draft.plan.touches << draft.survivor;
        row.plan(draft);
    }
    return draft.finishPlan();
}
} // namespace Core
