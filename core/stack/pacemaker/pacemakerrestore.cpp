// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerrestore.h"

#include "core/action/node/nodedraft.h"
#include "core/action/node/restoresteps.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/health/jobs.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/pacemaker/pacemakerchange.h"
#include "core/stack/pacemaker/pacemakerhold.h"
#include "core/stack/pacemaker/pacemakerplan.h"
#include "core/stack/pacemaker/pacemakerscripts.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// A new system may run a cluster of its own, so the peer is asked first.
NodeName reporterAbout(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const NodeName peer = pacemakerCommandNode(snapshot, node);
    return peer.isEmpty() ? pacemakerCommandNode(snapshot) : peer;
}

const PacemakerStatus *statusAbout(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return pacemakerStatusOn(reporterAbout(node, snapshot), snapshot);
}

NodeHold reportedHold(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *status = statusAbout(node, snapshot);
    return status ? holdOf(node, *status) : NodeHold::None;
}

std::optional<Step> pacemakerHoldStep(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *status = statusAbout(node, snapshot);
    const std::optional<Command> hold
        = status ? holdCommand(node, NodeHold::Returning, *status) : std::nullopt;
    if (!hold)
        return std::nullopt;
    const Condition isEmpty = conditionFrom(
        [node](const ClusterSnapshot &now) { return guestsOn(node, now).isEmpty(); },
        Message::tr("%1 has started to run guests. Run Restore redundancy again", {node.text()}));
    const Condition isHeld = conditionFrom(
        [node](const ClusterSnapshot &now) { return reportedHold(node, now) != NodeHold::None; },
        Message::tr("%1 does not report the change yet", {u"Pacemaker"_s}));
    return onlyIf(
        isEmpty,
        commandStep({.title = Message::tr("Hold %1, so that it takes no guest", {node.text()}),
                     .copies = CopyEffects::none(),
                     .timeout = 2min,
                     .leftOnCancel = Message::tr("%1 stays held", {node.text()})},
                    reporterAbout(node, snapshot), *hold, isHeld));
}

bool isOnlineInPacemaker(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const std::optional<PacemakerNode> member = pacemakerEntryOf(node, snapshot);
    return member && member->online && !member->pending && isQuorateMemberNode(node, snapshot)
        && pacemakerStatusOn(node, snapshot);
}

bool isOnlineAndInService(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return isOnlineInPacemaker(node, snapshot) && !kindOf(snapshot).isInMaintenance(node, snapshot);
}

Expected<void> rejoinPacemaker(Shell &shell, const NodeName &node)
{
    const Condition isOnline
        = conditionFrom(std::bind_front(isOnlineInPacemaker, node),
                        Message::tr("%1 has not joined the cluster yet", {node.text()}));
    const Expected<void> joined = rejoinAfterBoot(shell, node, isOnline).and_then([&] {
        return clearFailuresOfHeldNode(shell, node);
    });
    if (!joined || isOnlineAndInService(node, *shell.freshSnapshot()))
        return joined;
    // DRBD does not run on a node in standby.
    return runWithoutOutage(shell, [&node](const ClusterSnapshot &now) {
        return pacemakerPlannerFor(VerbKind::EndMaintenance)({VerbKind::EndMaintenance, node}, now);
    });
}

bool hasStorageStartFailed(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *status = statusAbout(node, snapshot);
    return status && isOnlineInPacemaker(node, snapshot)
        && std::ranges::any_of(status->failures, [&](const PacemakerFailure &failure) {
               const QList<PacemakerResource> instances = resourcesNamed(failure.resource, *status);
               const auto runsThere = [&node](const PacemakerResource &instance) {
                   return instance.nodes.contains(node);
               };
               return failure.node == node && failure.task == u"start"
                   && isReplicatedStorage(instances.value(0))
                   && std::ranges::none_of(instances, runsThere);
           });
}

Expected<void> checkFitForGuests(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const NodeName peer = peerOf(snapshot, node);
    const PacemakerStatus *status = pacemakerStatusOn(peer, snapshot);
    if (!status || !isOnlineAndInService(node, snapshot))
        return conditionNotMetError(
            Message::tr("%1 has not joined the cluster yet", {node.text()}));
    if (!areReplicasInSync(snapshot))
        return conditionNotMetError(Message::tr("The copies are not in sync yet"));
    for (const PacemakerBan &ban : status->bans) {
        if (ban.node == node && isFenceHandlerBan(ban))
            return conditionNotMetError(
                Message::tr("DRBD's fence-peer handler forbids promoting %1 on %2 (constraint %3)",
                            {ban.resource, node.text(), ban.id}));
    }
    const ClusterKind &kind = kindOf(snapshot);
    const Consequence fencing = kind.fencing(node, /*isBmcAlsoLost=*/false, peer, snapshot);
    if (fencing.state != VerdictState::Ok && kind.requiresFencing(peer, snapshot))
        return conditionNotMetError(fencing.text);
    return {};
}

ActionPlan planEndOfHold(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const NodeName node = verb.node;
    const char *title = QT_TRANSLATE_NOOP("Core", "Allow guests on %1");
    NodeDraft draft{{verb, snapshot, nodePlan(verb, snapshot, title)}};
    draft.requireOneClick();
    draft.expect(NodeChange::ServesAgain);
    const NodeName by = reporterAbout(node, snapshot);
    if (by.isEmpty())
        blockWithoutPacemaker(draft.plan);
    // A node replacement stops at this point if the admission would restart a resource.
    for (const Job &job : jobsOf(snapshot)) {
        if (job.state == JobState::Unfinished && job.intent.subject == u"replace-node")
            draft.plan.finishesJobs << job.id();
    }
    const ChangeGoal isReleased = [node](const PacemakerStatus &status) {
        return holdOf(node, status) == NodeHold::None ? Message()
                                                      : Message::tr("%1 is held", {node.text()});
    };
    const NodeHold hold = std::max(reportedHold(node, snapshot), NodeHold::Returning);
    addChange(draft,
              {.on = by,
               .commands = {{draft.plan.title, releaseHoldCommand(hold)}},
               .goal = isReleased,
               .subject = node.text(),
               .laterReports = copyScoresCommand(node, peerOf(snapshot, node))});
    return draft.finishPlan();
}
} // namespace

Expected<void> clearFailuresOfHeldNode(Shell &shell, const NodeName &node)
{
    const SnapshotPtr now = shell.freshSnapshot();
    const PacemakerStatus *status = statusAbout(node, *now);
    if (!status || holdOf(node, *status) == NodeHold::None)
        return {};
    for (const PacemakerFailure &failure : status->failures) {
        const QString id = baseId(failure.resource);
        if (failure.node != node && !isFenceDevice(resourcesNamed(id, *status).value(0)))
            continue;
        const Command cleanUp{
            .program = u"crm_resource"_s,
            .arguments = {u"--cleanup"_s, u"--resource"_s, id, u"--node"_s, failure.node.text()},
            .timeout = 2min};
        if (Expected<void> done = runExpectingSuccess(shell, reporterAbout(node, *now), cleanUp);
            !done)
            return done;
    }
    return {};
}

Expected<void> admitOnceFit(Shell &shell, const NodeName &node)
{
    return awaitWithin(shell, 5min, std::bind_front(checkFitForGuests, node)).and_then([&] {
        return runWithoutOutage(shell,
                                std::bind_front(planEndOfHold, Verb{VerbKind::RestoreNode, node}));
    });
}

ActionPlan planPacemakerRestoration(const Verb &verb, const ClusterSnapshot &snapshot)
{
    static const RestoreStack stack{
        .planMigration = pacemakerPlannerFor(VerbKind::Migrate),
        .hasRejoined = isOnlineAndInService,
        .rejoin = rejoinPacemaker,
        .rejoinPreview = previewOf(joinCommand())
            + u"\ncrm_resource --cleanup --node NODE\ncrm_standby --node NODE --delete"_s,
        .hasStorageFailure = hasStorageStartFailed,
        .holding
        = NodeHolding{.holdOf = reportedHold,
                      .holdStep = pacemakerHoldStep,
                      .checkFit = checkFitForGuests,
                      .planAdmission = planEndOfHold,
                      .fitnessPreview = u"stonith_admin --list NODE"_s,
                      .admissionPreview = previewOf(releaseHoldCommand(NodeHold::Returning))}};
    return planRestoration(stack, verb, snapshot);
}
} // namespace Core
