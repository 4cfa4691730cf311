// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/updatesteps.h"

#include "core/action/safety/safestate.h"
#include "core/action/safety/verbcommand.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/steps.h"
#include "core/model/prediction/clusterkind.h"
#include "core/plan/jobstages.h"
#include "core/stack/corosync/packagechecks.h"
#include "core/stack/corosync/updatemoves.h"
#include "core/stack/corosync/updatereadiness.h"
#include "core/stack/corosync/updatescripts.h"
#include "core/stack/corosync/upgradenode.h"

#include <memory>

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// Each wait inside a step has its own, shorter limit.
constexpr auto updateStepTimeout = 24h;

using UpdateWork = std::function<Expected<void>(Shell &)>;

// If the peer fails during an upgrade, only the administrator can judge whether the drained node
// is fit to run the guests.
Message withOutageAdvice(const Message &state, const ClusterSnapshot &now)
{
    QList<GuestView> down = guestsOf(now);
    down.removeIf([](const GuestView &guest) {
        return !guest.highlyAvailable || !shouldRun(guest) || !guest.hosts.isEmpty();
    });
    for (const NodeName &node : nodesOf(now)) {
        if (!down.isEmpty() && isMachineReachable(machineOf(now, node))
            && kindOf(now).isInMaintenance(node, now))
            return Message::tr("%1. Not seen running: %2. To let %3 take over, end its standby or "
                               "maintenance from its menu, or run “%4”",
                               {MessageList{state}, namesOf(down), node.text(),
                                commandFor({.kind = VerbKind::EndMaintenance, .node = node}, now)});
    }
    return state;
}

// A failure also reports the state of the cluster, and how to continue.
UpdateWork withStateInErrors(const UpdateStack &stack, UpdateWork work)
{
    return [&stack, work = std::move(work)](Shell &shell) {
        return work(shell).map_error([&](Error error) {
            const SnapshotPtr now = shell.latestSnapshot();
            error.what
                = Message::tr("%1. Current state: %2. To resume, run “Update both nodes” again",
                              {MessageList{error.what},
                               MessageList{withOutageAdvice(updateStateText(stack, *now), *now)}});
            return error;
        });
    };
}

StepInfo updateStepInfo(Message title, QString preview, const NodeName &node)
{
    return {.title = std::move(title),
            .copies = CopyEffects::none(),
            .preview = std::move(preview),
            .timeout = updateStepTimeout,
            .isSkippable = true,
            .mayStopWatching = true,
            .runsUnattended = true,
            .effect = {.node = node},
            .leftOnCancel
            = Message::tr("The update is not finished. To resume, run “Update both nodes” again")};
}

// The work verifies its own effect, so the step has no separate verification.
Step updateStep(const UpdateStack &stack, StepInfo info, UpdateWork work)
{
    return requireReply({std::move(info), withStateInErrors(stack, std::move(work)),
                         [](Shell &) { return Expected<void>(); }});
}

// A node that an earlier run has drained may be partly upgraded. It only returns to service if a
// guest is down.
Step updateDrainStep(const UpdateStack &stack, const UpdateRecord &record)
{
    const NodeName node = record.node;
    const auto wasDrained = std::make_shared<bool>(true);
    Step step = updateStep(stack,
                           updateStepInfo(Message::tr("Drain %1", {node.text()}),
                                          stack.enterMaintenance.arg(node.text()), node),
                           [&stack, record, wasDrained](Shell &shell) {
                               const SnapshotPtr now = shell.freshSnapshot();
                               *wasDrained = kindOf(*now).isInMaintenance(record.node, *now);
                               return drainNode(shell, stack, record);
                           });
    step.recover = [&stack, record, wasDrained](Shell &shell) -> Expected<void> {
        const SnapshotPtr now = shell.freshSnapshot();
        const QList<int> guests = recordedHaGuests(record, *now);
        if (*wasDrained && !record.isUntouched && guestsLeftDown(guests, *now).isEmpty())
            return refused(Message::tr("%1 stays out of service, because it may be partly upgraded",
                                       {record.node.text()}));
        const Expected<void> undone = stack.undoDrain(shell, record.node, guests);
        const Expected<void> started = startStayingGuests(shell, stack, record);
        return undone ? started : undone;
    };
    return step;
}

void addUpgradeSteps(std::vector<Step> &steps, const UpdateStack &stack, const UpdateRecord &record,
                     const QList<PackageChange> &changes)
{
    const NodeName node = record.node;
    const QList<Argument> name{node.text()};
    steps.push_back(updateDrainStep(stack, record));
    closeStage(steps, Message::tr("Drain %1", name));
    steps.push_back(updateStep(stack,
                               updateStepInfo(Message::tr("Upgrade the packages of %1", name),
                                              previewOf(startUpgradeCommand()), node),
                               [&stack, record, changes](Shell &shell) {
                                   return upgradePackages(shell, stack, record, changes);
                               }));
    if (!record.modules.isEmpty()) {
        const QStringList modules = record.modules.keys();
        steps.push_back(readOnlyStep(
            updateStepInfo(Message::tr("Check that the next kernel of %1 has these modules: %2",
                                       {node.text(), modules.join(u", "_s)}),
                           u"modinfo -k KERNEL "_s + modules.join(u' '), node),
            withStateInErrors(stack, [record](Shell &shell) {
                return checkNextKernel(shell, record.node, record.modules);
            })));
    }
    steps.push_back(updateStep(
        stack, updateStepInfo(Message::tr("Reboot %1 if needed", name), u"shutdown -r now"_s, node),
        [&stack, record](Shell &shell) {
            return rebootIfNeeded(shell, stack, record.node, record.modules);
        }));
    closeStage(steps, Message::tr("Upgrade %1", name));
}

void addReturnSteps(std::vector<Step> &steps, const UpdateStack &stack, const UpdateRecord &record,
                    const ClusterSnapshot &snapshot)
{
    const NodeName node = record.node;
    steps.push_back(updateStep(
        stack,
        updateStepInfo(Message::tr("Return %1 to service", {node.text()}),
                       stack.leaveMaintenance.arg(node.text()), node),
        [&stack, record](Shell &shell) { return returnNodeToService(shell, stack, record); }));
    steps.push_back(watchStep(
        updateStepInfo(Message::tr("Wait until the data is in sync and Failover is ready"),
                       u"binomectl status"_s, {}),
        withStateInErrors(stack,
                          [&stack](Shell &shell) { return awaitRedundancy(shell, stack); })));
    closeStage(steps, Message::tr("Return %1 to service", {node.text()}));
    QMap<int, UpdatedGuest> placed = record.guests;
    for (const GuestView &guest : stack.balancedGuests(snapshot))
        placed.remove(guest.id);
    if (!firstWith(placed, &UpdatedGuest::home, node))
        return;
    StepInfo moving = updateStepInfo(Message::tr("Move the guests of %1 back", {node.text()}),
                                     stack.moveGuest.arg(node.text()), node);
    moving.mayStopWatching = moving.runsUnattended = false; // a move may need cleanup
    steps.push_back(updateStep(stack, moving, [&stack, record](Shell &shell) {
        return moveGuestsBack(shell, stack, record);
    }));
    closeStage(steps, moving.title);
}

// Each node is away only from its reboot, the last step of its upgrade, until its return.
ExpectedEffects effectsOfUpdateTurn(const UpdateRecord &record, int firstStep, int returnStep)
{
    ExpectedEffect reboot = nodeAbsenceEffect(record.node.text(), EffectEnd::WithAction);
    reboot.firstStep = std::max(firstStep, returnStep - 1);
    reboot.lastStep = returnStep;
    // A package may restart the cluster services.
    const ExpectedEffect restart{.codes = {u"node.lost"_s, u"quorum.lost"_s},
                                 .subjects = reboot.subjects,
                                 .limit = nodeReturnsWithin,
                                 .firstStep = firstStep + 1,
                                 .lastStep = returnStep};
    const ExpectedEffect alone{
        .codes = {u"failover."_s}, .firstStep = firstStep, .lastStep = returnStep};
    ExpectedEffect staying{
        .codes = {u"guest.down"_s}, .firstStep = firstStep, .lastStep = returnStep};
    for (const auto &[id, guest] : record.guests.asKeyValueRange()) {
        if (guest.stays && guest.home == record.node)
            staying.guests << id;
    }
    ExpectedEffects effects{reboot, restart, alone};
    if (!staying.guests.isEmpty())
        effects << staying;
    return effects;
}
} // namespace

void addUpdateSteps(ActionPlan &plan, const UpdateStack &stack, const UpdateRecord &record,
                    const QList<UpdateTurn> &turns, const ClusterSnapshot &snapshot)
{
    std::vector<Step> steps;
    for (const UpdateTurn &turn : turns) {
        // apt downloads nothing while dpkg has unfinished work.
        if (turn.from == UpdatePhase::Returning || turn.survey.changes.isEmpty()
            || !turn.survey.unconfigured.isEmpty())
            continue;
        steps.push_back(requireReply(withPackageSourceAdvice(
            commandStep({.title = Message::tr("Download the packages on %1", {turn.node.text()}),
                         .copies = CopyEffects::none(),
                         .timeout = 1h},
                        turn.node, downloadPackagesCommand()))));
    }
    closeStage(steps, Message::tr("Download the packages"));
    const size_t firstChange = steps.size();
    for (const UpdateTurn &turn : turns) {
        UpdateRecord progress = record;
        progress.node = turn.node;
        progress.phase = turn.from;
        progress.isUntouched = record.isUntouched || turn.node != record.node;
        const int firstStep = int(steps.size());
        if (turn.from == UpdatePhase::Upgrading)
            addUpgradeSteps(steps, stack, progress, turn.survey.changes);
        plan.job.effects << effectsOfUpdateTurn(progress, firstStep, int(steps.size()));
        progress.phase = UpdatePhase::Returning;
        progress.isUntouched = false;
        addReturnSteps(steps, stack, progress, snapshot);
    }
    const Message lastStage = steps.empty() ? Message() : steps.back().info.stage;
    steps.push_back(removeUpdateRecordStep(nodesOf(snapshot)));
    closeStage(steps, lastStage);
    const Verb resume{.kind = VerbKind::UpdateNodes, .node = record.first};
    for (Step &step : steps) {
        if (step.recover) // only drain steps have a recovery
            step.info.safeState = backInServiceSafeState(
                {.kind = VerbKind::EndMaintenance, .node = step.info.effect.node}, snapshot);
        else
            step.info.safeState = safeStateWithRemedy(
                Message::tr("Both nodes are updated and in service"), resume, snapshot);
    }
    steps[firstChange].info.pointOfNoReturn = true;
    plan.steps = std::move(steps);
}

Step removeUpdateRecordStep(const QList<NodeName> &nodes)
{
    const auto remove = [nodes](Shell &shell) {
        Expected<void> removed;
        for (const NodeName &node : nodes) {
            if (removed)
                removed = runExpectingSuccess(shell, node, removeUpdateRecordCommand());
        }
        return removed;
    };
    return requireReply({{.title = Message::tr("Remove the progress record from the nodes"),
                          .copies = CopyEffects::none(),
                          .preview = previewOf(removeUpdateRecordCommand())},
                         remove,
                         [](Shell &) { return Expected<void>(); }});
}
} // namespace Core
