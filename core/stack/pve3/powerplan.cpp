// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/powerplan.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/node/nodesteps.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/verbtable.h"
#include "core/model/facts/powerproof.h"
#include "core/stack/pve3/ackplan.h"
#include "core/stack/pve3/servicesteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto shutdownTimeout = 10min; // for a node and all its guests

bool isVictim(const NodeDraft &draft)
{
    const Machine fencer = draft.snapshot.machines.value(draft.survivor);
    return isFencing(fencer, draft.node(), draft.snapshot)
        && fencer.fenceDomain.value->victimCount <= 1;
}

// Replaces these blockers with an administrator's confirmation. Returns false if the plan had none.
bool overrideBlockersAsAdmin(ActionPlan &plan, const QStringList &blockers)
{
    if (plan.findings.removeIf(
            [&](const Finding &finding) { return blockers.contains(finding.id); })
        == 0)
        return false;
    plan.needs = UserRole::Administrator;
    plan.confirmation.reason = true;
    return true;
}

// While the cluster is failing to fence this node, the user may do so manually. While it is fencing
// another node, the action stays blocked.
void allowPowerActionOnVictim(NodeDraft &draft)
{
    if (!isVictim(draft) || !overrideBlockersAsAdmin(draft.plan, {QStringLiteral("fencing.now")}))
        return;
    draft.find(
        Severity::Error, "fencing.victim",
        Message::tr("%1 is trying to fence %2. Continue only if that attempt fails. A fence device "
                    "set to “reboot” may power the node back on. %1 will keep waiting for fencing "
                    "to succeed, so check that %2 stays off, then confirm that it is off",
                    {draft.survivor.text(), draft.node().text()}),
        "rule 6");
}

// Without quorum there is no fencing, so a hung node would block the other one indefinitely.
void allowWithoutFencing(NodeDraft &draft)
{
    if (!needsManualFencing(draft.node(), draft.snapshot)
        || !overrideBlockersAsAdmin(
            draft.plan, {QStringLiteral("votes.unknown"), QStringLiteral("power.member")}))
        return;
    draft.find(
        Severity::Error, "power.unfenced",
        Message::tr(
            "No other node has quorum, so the cluster cannot fence %1; this action fences it "
            "manually. Everything still running on %1 will stop. A node that gains quorum later "
            "will fence %1 again, which powers it back on if the fence action is “reboot”",
            {draft.node().text()}),
        "rules 6, 8");
}

void checkHardPowerOff(NodeDraft &draft, Severity onlyCopy)
{
    draft.expect(NodeChange::Leaves);
    if (!draft.member)
        draft.block("power.member",
                    Message::tr("The cluster membership of %1 is unknown", {draft.node().text()}),
                    "rule 6");
    checkVotes(draft.plan, draft.node(), draft.snapshot);
    allowPowerActionOnVictim(draft);
    allowWithoutFencing(draft);
    checkReplicasBeforeNodeLoss(draft.plan, draft.node(), draft.snapshot, onlyCopy);
    checkGuests(draft.plan, draft.node(), draft.snapshot);
    if (isVictim(draft))
        expectStuckFencing(draft.plan, draft.node(), draft.snapshot);
    else
        expectFailoverOutage(draft.plan, draft.node(), draft.snapshot);
    requireAdministratorForOnlyCopy(draft.plan);
}

// Whether no other node is known to be running.
bool startsAlone(const NodeDraft &draft)
{
    const auto isDown = [&](const Machine &other) {
        return other.kind != MachineKind::Node || other.name == draft.node()
            || (!isMachineReachable(other)
                && powerProof(other.name, draft.snapshot) != PowerProof::On);
    };
    const auto &machines = draft.snapshot.machines;
    return nodesOf(draft.snapshot).size() > 1 && std::ranges::all_of(machines, isDown);
}

// A node that is still booting may join before the plan is made. Powering it on then changes
// nothing, so its incarnation stays the same.
Condition poweredOnMemberCondition(const NodeName &observer, const Member &before)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const bool joined = isMachineReachable(now.machines.value(before.name))
            && memberJoinedCondition(observer, before.name)(now)
            && memberJoinedCondition(before.name, observer)(now);
        return joined ? Expected<void>() : memberRejoinedCondition(observer, before)(now);
    };
}

Condition nodeReturnedCondition(const NodeDraft &draft)
{
    if (!draft.member)
        return memberJoinedCondition(draft.survivor, draft.node());
    if (draft.verb.kind == VerbKind::PowerOn)
        return poweredOnMemberCondition(draft.survivor, *draft.member);
    return memberRejoinedCondition(draft.survivor, *draft.member);
}

void addBootAndJoin(NodeDraft &draft)
{
    if (draft.survivor.isEmpty()) {
        draft.expect(NodeChange::Unpredicted);
        if (draft.verb.kind != VerbKind::PowerOn) // the other node must follow at once (rule 4)
            draft.add(bootStep(draft.node(), draft.snapshot));
        return;
    }
    addWaitForReturn(draft, QT_TRANSLATE_NOOP("Core", "Wait for %1 to boot and join"),
                     nodeReturnedCondition(draft));
}

void planPowerOn(NodeDraft &draft)
{
    draft.requireOneClick();
    if (draft.isNodeReachable())
        draft.block("power.on",
                    Message::tr("%1 is already up and reachable", {draft.node().text()}));
    else if (startsAlone(draft))
        draft.warn(
            "power.alone",
            Message::tr("No other node is running. With the quorum disk, %1 will gain quorum on "
                        "its own, fence the other node and start the guests from its own copy of "
                        "the data, which may be outdated. “Start the whole cluster” powers on both "
                        "nodes, beginning with the one that stopped last",
                        {draft.node().text()}),
            "rules 4, 13");
    draft.add(powerStep(draft.route, PowerState::On));
    addBootAndJoin(draft);
}

void planPowerOff(NodeDraft &draft)
{
    if (draft.isMember())
        draft.block("power.member",
                    Message::tr("%1 is a cluster member. The other node would treat it as failed "
                                "and fence it, which powers it back on if the fence action is "
                                "“reboot”. Make %1 leave the cluster first, or fence it instead",
                                {draft.node().text()}),
                    "rule 6");
    checkHardPowerOff(draft, Severity::Blocker);
    const bool powersBackOn = draft.verb.kind == VerbKind::PowerCycle;
    draft.add(powerStep(draft.route, powersBackOn ? PowerState::Cycling : PowerState::Off));
    if (powersBackOn)
        addBootAndJoin(draft);
}

// A reachable node needs no reset, because it can be rebooted normally. A hung node may be reset
// even if it has the only good replica; that is preferable to powering it off.
void planPowerReset(NodeDraft &draft)
{
    if (draft.isNodeReachable() && draft.isMember())
        draft.block("power.answers",
                    Message::tr("%1 is a reachable cluster member. Restart it cleanly instead",
                                {draft.node().text()}),
                    "rule 6");
    else if (draft.isMember())
        draft.warn(
            "power.fenced",
            Message::tr(
                "%1 is still a member. %2 will treat it as failed and may fence it while it boots",
                {draft.node().text(), draft.survivor.text()}),
            "rule 6");
    checkHardPowerOff(draft, draft.isNodeReachable() ? Severity::Blocker : Severity::Error);
    draft.add(bmcOperationStep(draft.route, BmcOperation::Reset));
    addBootAndJoin(draft);
}

void planPowerSoft(NodeDraft &draft)
{
    draft.warn(
        "power.acpi",
        Message::tr("The node shuts down only if it handles ACPI power button events. acpid should "
                    "be disabled on nodes that can be fenced, in which case nothing happens"),
        "rule 12");
    checkHardPowerOff(draft, Severity::Blocker);
    Step step = bmcOperationStep(draft.route, BmcOperation::SoftOff);
    step.info.timeout = shutdownTimeout;
    step.info.mayStopWatching = true;
    step.verify = [route = draft.route](Shell &shell) {
        return awaitStablePowerState(shell, route, PowerState::Off);
    };
    draft.add(std::move(step));
}

void planIdentifyLight(NodeDraft &draft)
{
    draft.requireOneClick();
    draft.add(bmcOperationStep(draft.route, BmcOperation::Identify));
}

constexpr VerbRow<NodeDraft> powerVerbs[] = {
    {VerbKind::PowerOn, QT_TRANSLATE_NOOP("Core", "Power on %1"), planPowerOn},
    {VerbKind::PowerOff, QT_TRANSLATE_NOOP("Core", "Power off %1"), planPowerOff},
    {VerbKind::PowerCycle, QT_TRANSLATE_NOOP("Core", "Power cycle %1"), planPowerOff},
    {VerbKind::PowerReset, QT_TRANSLATE_NOOP("Core", "Hard reset %1"), planPowerReset},
    {VerbKind::PowerSoft, QT_TRANSLATE_NOOP("Core", "Press the power button of %1"), planPowerSoft},
    {VerbKind::Identify, QT_TRANSLATE_NOOP("Core", "Turn on the locator LED of %1"),
     planIdentifyLight},
};
} // namespace

QList<VerbKind> powerVerbKinds()
{
    return verbsIn(powerVerbs);
}

ActionPlan planPower(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VerbRow<NodeDraft> &row = *rowOf(verb.kind, powerVerbs);
    NodeDraft draft{{verb, snapshot, nodePlan(verb, snapshot, row.title)}};
    if (draft.plan.blocked())
        return draft.plan;
    reportBmcPath(draft.plan, draft.route, snapshot);
    row.plan(draft);
    return draft.finishPlan();
}
} // namespace Core
