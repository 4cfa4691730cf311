// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/joinhold.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/testedstep.h"
#include "core/base/nodescript.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/jobs.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/problem.h"
#include "core/stack/pve/haservices.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// A request from before the reinstallation may still be in effect.
constexpr auto acceptsMaintenanceScript
    = R"(grep -F -e "\"$1\":\"online\"" -e "\"$1\":{\"maintenance\":1" /etc/pve/ha/manager_status)";
constexpr auto isInMaintenanceScript
    = R"(grep -F "\"$1\":\"maintenance\"" /etc/pve/ha/manager_status)";

Step switchFailbackStep(StepInfo info, const NodeName &by, const QString &mode)
{
    Command command = scriptCommand(nodeScript(u"pve-failback.sh"_s), {mode});
    command.shownAs = info.preview;
    info.preview = previewOn(by, command);
    info.timeout = 15min; // each resource takes a call of ha-manager
    command.timeout = info.timeout;
    return selfVerifyingStep(std::move(info), [by, command](Shell &shell) {
        return runExpectingSuccess(shell, by, command);
    });
}
} // namespace

Step pauseFailbackStep(const NodeName &by, const NodeName &joining)
{
    return switchFailbackStep(
        {.title = Message::tr("Pause failback, so that HA moves no guest to %1", {joining.text()}),
         .copies = CopyEffects::none(),
         .preview
         = u"ha-manager set RESOURCE --failback 0; ha-manager groupset GROUP --nofailback 1; "
           "pvesh set /cluster/options --crs …,ha-auto-rebalance=0"_s,
         .leftOnCancel = Message::tr("Failback stays paused")},
        by, u"pause"_s);
}

Step maintenanceAfterJoinStep(const NodeName &by, const NodeName &joining)
{
    const QString &name = joining.text();
    const Message inService
        = Message::tr("%1 has not entered maintenance, so HA may move guests to it. Check "
                      "“ha-manager status”, then try again.",
                      {name});
    Step step
        = stepWithStateTests({.title = Message::tr("Hold %1, so that it takes no guest", {name}),
                              .copies = CopyEffects::none(),
                              .timeout = 5min,
                              .leftOnCancel = Message::tr("%1 stays held", {name})},
                             {{by,
                               commandLine({u"ha-manager"_s, u"crm-command"_s,
                                            u"node-maintenance"_s, u"enable"_s, name})}},
                             {{by, visibleScript(isInMaintenanceScript, {name}), inService}});
    const StateTest accepts{by, visibleScript(acceptsMaintenanceScript, {name}), inService};
    step.execute = [accepts, request = step.execute](Shell &shell) {
        return awaitTests(shell, {accepts}, 3min).and_then([&] { return request(shell); });
    };
    return step;
}

Step resumeFailbackStep(const NodeName &by, const CopyEffects &copies)
{
    const QString preview = u"ha-manager set RESOURCE --delete failback; "
                            "ha-manager groupset GROUP --delete nofailback; "
                            "pvesh set /cluster/options --crs …,ha-auto-rebalance=1"_s;
    return switchFailbackStep({.title = Message::tr("Resume failback"),
                               .copies = copies,
                               .preview = preview,
                               .undoes = Message::tr("Failback stays paused")},
                              by, u"resume"_s);
}

bool isFailbackPaused(const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    return status && status->isFailbackPaused;
}

Problems pausedFailbackProblems(const ClusterSnapshot &snapshot)
{
    const auto resumesIt = [](const Job &job) {
        return job.intent.kind == JobKind::Restore || job.intent.kind == JobKind::Setup;
    };
    if (!isFailbackPaused(snapshot) || std::ranges::any_of(jobsOf(snapshot), resumesIt)
        || !newerWritesOf(snapshot).isEmpty())
        return {};
    // The record does not name the node that was returning.
    const NodeName node = std::ranges::min(nodesOf(snapshot), {}, [&](const NodeName &name) {
        return std::tuple(isQuorateMemberNode(name, snapshot), !isInHaMaintenance(name, snapshot),
                          guestsOn(name, snapshot).size());
    });
    Problem problem = makeProblem(
        ProblemKind::FailbackPaused, {},
        Message::tr(
            "It was paused for the return of a node. Until it is resumed, HA moves no guest "
            "back to its preferred node, and does not balance the load"),
        machineOf(snapshot, peerOf(snapshot, node)).pveHa.evidence);
    problem.title.args.clear();
    problem.node = node;
    problem.nextStep = Message::tr("Restore redundancy with %1 to resume it", {node.text()});
    return {problem};
}
} // namespace Core
