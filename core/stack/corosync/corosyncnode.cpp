// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncnode.h"

#include "core/action/node/nodedraft.h"
#include "core/action/node/nodesteps.h"
#include "core/action/node/resyncstep.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/nodeservices.h"
#include "core/action/steps/verbtable.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/corosync/corosyncstart.h"

namespace Core
{
namespace
{
struct CorosyncNodeDraft : NodeDraft {
    const ClusterKind &kind = kindOf(snapshot);
    ManagedGuestsPlanner managedGuests = nullptr; // null if the manager moves the guests

    void addNodeFinding(Severity severity, const char *id, const char *text, const char *rule = "")
    {
        find(severity, id, message(text, {node().text(), survivor.text()}), rule);
    }
};

bool hasBmc(const CorosyncNodeDraft &draft)
{
    return !machineOf(draft.snapshot, draft.node()).bmc.isEmpty();
}

// A BMC of the profile has no readings while its password is missing.
bool profileNamesBmc(const CorosyncNodeDraft &draft)
{
    return !machineOf(draft.snapshot, draft.node()).bmcEndpoint.host.isEmpty();
}

void checkBmc(CorosyncNodeDraft &draft)
{
    if (hasBmc(draft))
        return reportBmcPath(draft.plan, draft.route, draft.snapshot);
    if (profileNamesBmc(draft))
        return draft.addNodeFinding(
            Severity::Blocker, "power.nobmc",
            QT_TRANSLATE_NOOP("Core",
                              "The BMC of %1 has not been queried. Enter its password, and check "
                              "that this computer or the other node has access to it"));
    draft.addNodeFinding(
        Severity::Blocker, "power.nobmc",
        QT_TRANSLATE_NOOP("Core",
                          "No BMC is configured for %1. Enter its login and address in the "
                          "cluster's machine list"));
}

// With watchdog fencing, HA waits for the node's lock to expire, and the node may boot sooner.
void expectRestartOnEitherNode(CorosyncNodeDraft &draft)
{
    bool anyRestarts = false;
    for (GuestChange &change : draft.plan.changes.guests) {
        if (change.kind == GuestChangeKind::Restarts) {
            change.to = {};
            anyRestarts = true;
        }
    }
    if (Finding *stop = firstWith(draft.plan.findings, &Finding::id, QStringLiteral("guests.stop")))
        stop->text.source = QT_TRANSLATE_N_NOOP(
            "Core", "%n HA guest(s) on %1 will stop immediately and restart on either node: %2");
    if (anyRestarts)
        draft.note("guests.kept",
                   Message::tr("HA waits about 2 minutes before it recovers the guests. If %1 "
                               "rejoins sooner, they restart on %1 instead",
                               {draft.node().text()}));
}

bool fencingMayFail(const CorosyncNodeDraft &draft)
{
    const ClusterKind &kind = draft.kind;
    if (!kind.fencesByBmc() || draft.survivor.isEmpty()
        || !kind.requiresFencing(draft.survivor, draft.snapshot))
        return false;
    const Consequence fencing
        = kind.fencing(draft.node(), /*isBmcAlsoLost=*/false, draft.survivor, draft.snapshot);
    return fencing.state == VerdictState::Warning
        || kind.awaitsFencing(draft.node(), draft.survivor, draft.snapshot);
}

// Checks the consequences of cutting a node's power.
void checkPowerCut(CorosyncNodeDraft &draft)
{
    draft.expect(NodeChange::Leaves);
    if (needsManualFencing(draft.node(), draft.snapshot)) {
        draft.plan.needs = UserRole::Administrator;
        draft.addNodeFinding(
            Severity::Error, "power.unfenced",
            QT_TRANSLATE_NOOP("Core",
                              "No other node has quorum, so the cluster cannot fence %1. This "
                              "action fences it manually and stops everything that runs on it"),
            "rules 6, 8");
    } else {
        checkVotes(draft.plan, draft.node(), draft.snapshot);
    }
    checkReplicasBeforeNodeLoss(draft.plan, draft.node(), draft.snapshot,
                                draft.isNodeReachable() ? Severity::Blocker : Severity::Error);
    checkGuests(draft.plan, draft.node(), draft.snapshot);
    if (fencingMayFail(draft))
        expectStuckFencing(draft.plan, draft.node(), draft.snapshot);
    else
        expectFailoverOutage(draft.plan, draft.node(), draft.snapshot);
    if (!draft.kind.fencesByBmc() && draft.verb.kind != VerbKind::PowerOff)
        expectRestartOnEitherNode(draft);
    requireAdministratorForOnlyCopy(draft.plan);
}

// The node is back when the surviving node lists it as a member and its replicas are resyncing.
void addWaitForJoin(CorosyncNodeDraft &draft)
{
    draft.expect(draft.survivor.isEmpty() ? NodeChange::Unpredicted : NodeChange::Joins);
    if (draft.survivor.isEmpty())
        return draft.add(bootStep(draft.node(), draft.snapshot));
    const NodeName survivor = draft.survivor;
    const NodeName node = draft.node();
    const auto isCounted = [=](const ClusterSnapshot &now) {
        const std::optional<Member> member = memberOf(now, survivor, node);
        return member && member->state == MemberState::Member
            && isMachineReachable(now.machines.value(node));
    };
    const auto runsPacemakerIfUsed = [node](const ClusterSnapshot &now) {
        return !usesResourceTerms(now) || freshFact(now, node, &Machine::pacemaker);
    };
    const Condition hasJoined
        = both(conditionFrom(isCounted,
                             Message::tr("%2 does not list %1 as a member yet",
                                         {node.text(), survivor.text()})),
               conditionFrom(runsPacemakerIfUsed,
                             Message::tr("Pacemaker is not running on %1", {node.text()})));
    draft.add(rejoinAfterBootStep(node, hasJoined, draft.snapshot));
    if (!replicationOf(draft.snapshot).isEmpty())
        draft.add(awaitReplicationStep(node, survivor));
}

// corosync reports no incarnation numbers, so a member must first be seen to leave.
void addWaitForLeave(CorosyncNodeDraft &draft)
{
    if (!draft.survivor.isEmpty() && draft.isMember())
        draft.add(
            conditionStep(Message::tr("Wait for %1 to leave the cluster", {draft.node().text()}),
                          "corosync-quorumtool -l", std::chrono::minutes(2),
                          memberLeftCondition(draft.survivor, *draft.member)));
}

// ---- through the BMC

void planFenceByBmc(CorosyncNodeDraft &draft)
{
    checkBmc(draft);
    checkPowerCut(draft);
    draft.add(powerStep(draft.route, PowerState::Off));
    addWaitForLeave(draft);
    draft.add(powerStep(draft.route, PowerState::On));
    addWaitForJoin(draft);
}

void planHardPowerAction(CorosyncNodeDraft &draft)
{
    checkBmc(draft);
    if (draft.isNodeReachable() && draft.isMember())
        draft.addNodeFinding(
            Severity::Blocker, "power.answers",
            QT_TRANSLATE_NOOP("Core",
                              "%1 is a reachable cluster member. Restart it or shut it down "
                              "cleanly, or fence it"),
            "rule 6");
    else if (draft.isMember() && draft.kind.fencesByBmc())
        draft.addNodeFinding(
            Severity::Warning, "power.fenced",
            QT_TRANSLATE_NOOP("Core",
                              "%1 is still a member. %2 will treat it as failed and may "
                              "fence it, which can power it on again"),
            "rule 6");
    checkPowerCut(draft);
    draft.add(draft.verb.kind == VerbKind::PowerReset
                  ? bmcOperationStep(draft.route, BmcOperation::Reset)
                  : powerStep(draft.route,
                              draft.verb.kind == VerbKind::PowerCycle ? PowerState::Cycling
                                                                      : PowerState::Off));
    if (draft.verb.kind == VerbKind::PowerOff && draft.isMember() && draft.kind.fencesByBmc())
        draft.expect(NodeChange::Unpredicted); // the fence may power it on again
    if (draft.verb.kind == VerbKind::PowerOff)
        return;
    addWaitForLeave(draft);
    addWaitForJoin(draft);
}

void planBmcPowerOn(CorosyncNodeDraft &draft)
{
    draft.requireOneClick();
    checkBmc(draft);
    if (draft.isNodeReachable())
        draft.addNodeFinding(Severity::Blocker, "power.on",
                             QT_TRANSLATE_NOOP("Core", "%1 is already up and reachable"));
    else if (powerProof(draft.node(), draft.snapshot) == PowerProof::On)
        draft.addNodeFinding(
            Severity::Blocker, "power.on",
            QT_TRANSLATE_NOOP(
                "Core", "The BMC reports that %1 is powered on. If the node is hung, reset it"));
    else if (draft.survivor.isEmpty())
        draft.addNodeFinding(
            Severity::Warning, "power.alone",
            QT_TRANSLATE_NOOP("Core",
                              "No other node is known to have quorum. With the quorum "
                              "server's vote, %1 will gain quorum alone and start the "
                              "guests from its own copy of the data, which may be outdated"),
            "rules 4, 13");
    draft.add(powerStep(draft.route, PowerState::On));
    addWaitForJoin(draft);
}

void planIdentifyLed(CorosyncNodeDraft &draft)
{
    draft.requireOneClick();
    checkBmc(draft);
    draft.add(bmcOperationStep(draft.route, BmcOperation::Identify));
}

// ---- through the operating system

void checkNodeCanLeave(CorosyncNodeDraft &draft)
{
    draft.expect(NodeChange::Leaves);
    if (!draft.isNodeReachable())
        draft.addNodeFinding(
            Severity::Blocker, "node.silent",
            QT_TRANSLATE_NOOP("Core",
                              "%1 is unreachable and can only be controlled through its BMC"));
    if (draft.survivor.isEmpty())
        draft.addNodeFinding(Severity::Blocker, "node.alone",
                             QT_TRANSLATE_NOOP("Core", "No other node with quorum would remain"),
                             "rule 2");
    else
        checkVotes(draft.plan, draft.node(), draft.snapshot);
    checkReplicasBeforeNodeLoss(draft.plan, draft.node(), draft.snapshot, Severity::Blocker);
    reportLostGuests(draft.plan, draft.node(), draft.snapshot);
}

// Reports what the HA manager does with the node's guests.
void reportManagedGuests(CorosyncNodeDraft &draft)
{
    QList<GuestView> managed = guestsOn(draft.node(), draft.snapshot);
    QList<GuestView> stranded;
    managed.removeIf([&](const GuestView &guest) {
        const bool staysDown = guest.service
            && draft.kind.recovery(guest, draft.survivor, draft.snapshot).fate == Fate::StaysDown;
        if (staysDown)
            stranded << guest;
        return !guest.service || staysDown;
    });
    expectLoss(draft.plan, stranded);
    expectRestart(draft.plan, managed, draft.survivor);
    expectSideEffects(draft.plan, draft.survivor, draft.snapshot);
    if (!stranded.isEmpty())
        warn(draft.plan, "services.down",
             Message::tr("Will stop without failover: %1", {namesOf(stranded)}), "rule 20");
    if (managed.isEmpty())
        return;
    const char *text = usesResourceTerms(draft.snapshot)
        ? QT_TRANSLATE_NOOP("Core",
                            "These resources will move to %2, some with an outage: %3. To review "
                            "the moves first, put %1 into standby")
        : QT_TRANSLATE_NOOP("Core",
                            "These guests will move to %2, some with an outage: %3. To migrate "
                            "them live, put %1 into maintenance first");
    warn(draft.plan, "services.move",
         message(text, {draft.node().text(), draft.survivor.text(), namesOf(managed)}), "rule 11");
}

void addWaitForPowerOff(CorosyncNodeDraft &draft)
{
    if (hasBmc(draft)) {
        reportBmcPath(draft.plan, draft.route, draft.snapshot);
        return draft.add(haltStep(draft.route));
    }
    const char *text = profileNamesBmc(draft)
        ? QT_TRANSLATE_NOOP("Core",
                            "The BMC of %1 has not been queried; its password may be missing. The "
                            "shutdown is complete when %1 has left the cluster and stopped "
                            "responding. Check that it is off before you unplug it")
        : QT_TRANSLATE_NOOP("Core",
                            "%1 has no BMC, so you will have to power it on by hand. The "
                            "shutdown is complete when %1 has left the cluster and stopped "
                            "responding. Check that it is off before you unplug it");
    draft.addNodeFinding(Severity::Warning, "power.manual", text);
    draft.add(haltWithoutBmcStep(draft.node(), draft.survivor));
}

void planOsShutdown(CorosyncNodeDraft &draft)
{
    draft.requireTypedName(draft.node().text());
    checkNodeCanLeave(draft);
    std::vector<Step> afterwards;
    if (draft.managedGuests)
        afterwards = draft.managedGuests(draft.plan, draft.verb, draft.snapshot);
    else
        reportManagedGuests(draft);
    if (draft.verb.kind == VerbKind::RebootNode) {
        draft.add(rebootStep(draft.node()));
        addWaitForLeave(draft);
        addWaitForJoin(draft);
    } else {
        addWaitForPowerOff(draft);
    }
    draft.add(std::move(afterwards));
}

constexpr VerbRow<CorosyncNodeDraft> nodeVerbs[] = {
    {VerbKind::Fence, QT_TRANSLATE_NOOP("Core", "Fence %1"), planFenceByBmc},
    {VerbKind::PowerOn, QT_TRANSLATE_NOOP("Core", "Power on %1"), planBmcPowerOn},
    {VerbKind::PowerOff, QT_TRANSLATE_NOOP("Core", "Power off %1"), planHardPowerAction},
    {VerbKind::PowerCycle, QT_TRANSLATE_NOOP("Core", "Power cycle %1"), planHardPowerAction},
    {VerbKind::PowerReset, QT_TRANSLATE_NOOP("Core", "Hard reset %1"), planHardPowerAction},
    {VerbKind::Identify, QT_TRANSLATE_NOOP("Core", "Turn on the locator LED of %1"),
     planIdentifyLed},
    {VerbKind::RebootNode, QT_TRANSLATE_NOOP("Core", "Restart %1 cleanly"), planOsShutdown},
    {VerbKind::ShutDownNode, QT_TRANSLATE_NOOP("Core", "Shut down %1 cleanly"), planOsShutdown},
};
} // namespace

bool isCorosyncNodeVerb(VerbKind kind)
{
    return rowOf(kind, nodeVerbs);
}

ActionPlan planCorosyncNode(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return planCorosyncNodeWith(verb, snapshot, nullptr);
}

ActionPlan planCorosyncNodeWith(const Verb &verb, const ClusterSnapshot &snapshot,
                                ManagedGuestsPlanner managedGuests)
{
    const VerbRow<CorosyncNodeDraft> &row = *rowOf(verb.kind, nodeVerbs);
    CorosyncNodeDraft draft{{{verb, snapshot, nodePlan(verb, snapshot, row.title)}}};
    if (draft.plan.blocked())
        return draft.plan;
    draft.managedGuests = managedGuests;
    row.plan(draft);
    return draft.finishPlan();
}
} // namespace Core
