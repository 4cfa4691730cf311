// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/ackplan.h"

#include "core/action/node/nodedraft.h"
#include "core/action/node/overrideplan.h"

namespace Core
{
using namespace std::chrono_literals;

bool isFencing(const Machine &machine, const NodeName &victim, const ClusterSnapshot &snapshot)
{
    const FenceDomain *domain = freshFact(machine, machine.fenceDomain);
    const std::optional<Member> member = memberOf(snapshot, machine.name, victim);
    return domain && member && member->id != 0 && domain->victimNow == member->id;
}

namespace
{
constexpr const char *ackRule = "rule 7";
// fenced accepts an acknowledgement only between attempts, and an attempt may use up the timeouts
// of all its agents.
constexpr int ackWaitSeconds = 120; // seconds
constexpr auto ackTimeout = 150s;
constexpr int timedOut = 124; // exit status of timeout(1)

// The node whose fenced is trying to fence the victim; empty if no node reports that.
NodeName fencerOf(const NodeName &victim, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        if (machine.name != victim && isFencing(machine, victim, snapshot))
            return machine.name;
    }
    return {};
}

void checkFencer(ActionPlan &plan, const NodeName &victim, const NodeName &fencer,
                 const ClusterSnapshot &snapshot)
{
    if (fencer.isEmpty())
        return block(
            plan, "ack.victim",
            Message::tr("No node reports a pending fencing of %1, so there is nothing to confirm",
                        {victim.text()}),
            ackRule);
    if (snapshot.machines.value(fencer).fenceDomain.value->wait == FenceWait::Quorum)
        return block(
            plan, "ack.quorum",
            Message::tr(
                "%1 is waiting for quorum before fencing and cannot accept a confirmation yet",
                {fencer.text()}),
            ackRule);
    note(plan, "ack.recovers",
         Message::tr("%1 will treat %2 as fenced and recover that node's HA guests. If fencing "
                     "succeeds in the meantime, no confirmation is sent",
                     {fencer.text(), victim.text()}),
         ackRule);
}

// Also times out on the node, because a leftover process would acknowledge the next fencing of the
// victim.
Command ackCommand(const NodeName &victim)
{
    return {.program = QStringLiteral("timeout"),
            .arguments
            = {QString::number(ackWaitSeconds), QStringLiteral("fence_ack_manual"), victim.text()},
            .input = "absolutely\n",
            .timeout = ackTimeout};
}

Expected<void> acknowledge(Shell &shell, const NodeName &fencer, const NodeName &victim)
{
    const Expected<CommandOutput> output = shell.run(fencer, ackCommand(victim));
    if (!output)
        return tl::unexpected(output.error());
    if (output->exitCode == 0)
        return {};
    if (output->exitCode == timedOut)
        return failure(
            ErrorKind::CommandFailed,
            Message::tr(
                "The fence daemon on %1 did not accept the confirmation within %2. Either it has "
                "already fenced %3, or the fence agent is hung",
                {fencer.text(), std::chrono::milliseconds(ackWaitSeconds * 1000), victim.text()}));
    return failure(ErrorKind::CommandFailed,
                   Message::tr("fence_ack_manual failed on %1", {fencer.text()}),
                   QString::fromUtf8(output->out + output->err));
}

Step ackStep(const NodeName &fencer, const NodeName &victim)
{
    const auto isOver = [fencer](const ClusterSnapshot &now) {
        const FenceDomain *domain = freshFact(now, fencer, &Machine::fenceDomain);
        return domain && domain->victimNow == 0;
    };
    Step step = commandStep(
        {.title = Message::tr("Confirm to the fence daemon on %1 that %2 is off",
                              {fencer.text(), victim.text()}),
         .copies = CopyEffects::failsOver(victim),
         .timeout = ackTimeout,
         .pointOfNoReturn = true},
        fencer, ackCommand(victim),
        conditionFrom(isOver,
                      Message::tr("%1 is waiting for a node to be fenced", {fencer.text()})));
    step.info.preview.prepend(QStringLiteral("echo absolutely | "));
    step.execute = [=](Shell &shell) { return acknowledge(shell, fencer, victim); };
    return step;
}
} // namespace

ActionPlan planAckFence(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = nodePlan(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Confirm that %1 is off"));
    requireOverrideConfirmation(plan, VerbKind::AckFence);
    if (plan.blocked())
        return plan;
    const NodeName fencer = fencerOf(verb.node, snapshot);
    checkFencer(plan, verb.node, fencer, snapshot);
    requireNodeIsDead(plan, verb.node, snapshot, ackRule);
    checkReplicasBeforeNodeLoss(plan, verb.node, snapshot, Severity::Error);
    if (plan.blocked())
        return plan;
    listGuestsToRecover(plan, verb.node, snapshot);
    plan.touches = {fencer};
    plan.steps.push_back(ackStep(fencer, verb.node));
    return plan;
}
} // namespace Core
