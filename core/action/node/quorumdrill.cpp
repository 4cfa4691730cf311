// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/quorumdrill.h"

#include "core/action/node/drillplan.h"
#include "core/action/node/drillsteps.h"
#include "core/action/node/secondfaults.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/steps.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/prediction/drill.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr int pollsWithoutVote = 3;

using SharedDrill = std::shared_ptr<std::optional<Drill>>;

Condition quorumServerVoteCondition(bool expectsVote)
{
    return [expectsVote](const ClusterSnapshot &now) -> Expected<void> {
        for (const NodeName &node : nodesOf(now)) {
            const QuorumState *quorum = freshFact(now, node, &Machine::quorum);
            if (!quorum)
                return conditionNotMetError(
                    Message::tr("%1 does not report its votes", {node.text()}));
            // With master_wins, only one node reports the quorum disk's vote, even if both nodes
            // can reach the disk.
            const bool hasVote = quorum->quorumDeviceVotes.value_or(0) > 0
                || (now.configuration && now.configuration->quorumDisk
                    && countsQuorumDisk(machineOf(now, node), now) == true);
            if (hasVote != expectsVote)
                return conditionNotMetError(
                    expectsVote
                        ? Message::tr("%1 has no vote from a quorum server", {node.text()})
                        : Message::tr("%1 still has the vote of the quorum server", {node.text()}));
        }
        return {};
    };
}

// A failure on one node does not skip the other.
Expected<void> executeOnBothNodes(Shell &shell, const Command &command)
{
    Expected<void> result;
    for (const NodeName &node : nodesOf(*shell.latestSnapshot())) {
        if (Expected<void> done = runExpectingSuccess(shell, node, command); !done)
            result = std::move(done);
    }
    return result;
}

Expected<void> watchWithoutVote(Shell &shell, Drill &drill)
{
    for (int polls = 0;;) {
        const SnapshotPtr now = shell.freshSnapshot();
        drill.record(*now, shell.clock().now());
        for (const NodeName &node : nodesOf(*now)) {
            if (!isQuorateMemberNode(node, *now))
                return conditionNotMetError(
                    Message::tr("%1 is not a member of a quorate cluster", {node.text()}));
        }
        const Expected<void> lost = quorumServerVoteCondition(false)(*now);
        polls += lost ? 1 : 0;
        if (polls == pollsWithoutVote || !shell.sleepFor(lost ? 4s : 1s))
            return lost;
    }
}

Step disconnectQuorumServerStep(const QuorumCut &method, const Verb &verb, const SharedDrill &drill)
{
    const Command cut = method.cut;
    const auto execute = [=](Shell &shell) {
        const SnapshotPtr now = shell.latestSnapshot();
        drill->emplace(predictionOf(verb, *now), *now, shell.clock().now());
        return executeOnBothNodes(shell, cut);
    };
    const auto verify = [drill](Shell &shell) {
        return watchWithoutVote(shell, drill->value()).map([&] { drill->value().end(); });
    };
    return {
        {.title = Message::tr("Disconnect both nodes from the quorum server, and watch the guests"),
         .copies = CopyEffects::none(),
         .preview = previewOf(cut),
         .timeout = method.longest,
         .pointOfNoReturn = true},
        execute,
        verify};
}

Step quorumRestoreStep(const Command &restore)
{
    return {{.title = Message::tr("Reconnect the quorum server"),
             .copies = CopyEffects::none(),
             .preview = previewOf(restore),
             .timeout = 2min,
             .isRecoveryStep = true},
            [restore](Shell &shell) { return executeOnBothNodes(shell, restore); },
            [](Shell &shell) { return awaitCondition(shell, quorumServerVoteCondition(true)); }};
}

// A separate step, so that a failed drill records no result.
Step quorumResultStep(const SharedDrill &drill)
{
    return watchStep({.title = Message::tr("Compare the result with the prediction"),
                      .copies = CopyEffects::none(),
                      .preview = u"binomectl status"_s},
                     [drill](Shell &shell) {
                         drill->value().record(*shell.freshSnapshot(), shell.clock().now());
                         shell.reportProgress({drillResultText(drill->value()), 1.0});
                         return Expected<void>();
                     });
}
} // namespace

ActionPlan planQuorumLoss(const QuorumCut &method, const Verb &verb,
                          const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planFor(verb, snapshot, Message::tr("Test the loss of the quorum server"));
    plan.needs = UserRole::Administrator;
    plan.touches = nodesOf(snapshot);
    if (const ConfiguredNode *third = quorumNodeOf(snapshot)) {
        block(plan, "drill.quorumNode",
              Message::tr("The quorum server %1 is a cluster member, which this test cannot "
                          "disconnect. To test its loss, reboot it while both nodes are online",
                          {third->name.text()}));
        return plan;
    }
    if (const Expected<void> votes = quorumServerVoteCondition(true)(snapshot); !votes)
        block(plan, "drill.vote", votes.error().what);
    checkReadyForDrill(plan, verb, snapshot);
    if (plan.blocked())
        return plan;
    warn(plan, "drill.vote",
         Message::tr("If a node fails during the test, the other one loses quorum until it has "
                     "reconnected. Each node reconnects by itself after %1 at most",
                     {std::chrono::milliseconds(method.longest)}));
    const auto drill = std::make_shared<std::optional<Drill>>();
    plan.steps = {disconnectQuorumServerStep(method, verb, drill),
                  quorumRestoreStep(method.restore), quorumResultStep(drill)};
    for (Step &step : plan.steps) {
        step.info.safeState = {Message::tr("both nodes have the vote of the quorum server"),
                               u"binomectl problems CLUSTER"_s};
        step.recover
            = [](Shell &shell) { return quorumServerVoteCondition(true)(*shell.freshSnapshot()); };
    }
    reportSecondFaults(plan);
    return plan;
}
} // namespace Core
