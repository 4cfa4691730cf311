// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/servicesteps.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/steps/memberconditions.h"
#include "core/action/steps/nodeservices.h"
#include "core/action/steps/preflight.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/pve3/haguests.h"
#include "core/stack/pve3/rejoinsteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto rgmanagerTimeout = 600s; // for the orderly shutdown of its guests
constexpr auto cmanTimeout = 180s; // cman waits for quorum, the quorum disk and the fence domain
constexpr int statusScriptSeconds = 30; // seconds that a status script may take

Command initScriptCommand(const char *service, const char *action, std::chrono::seconds time)
{
    return {.program = QStringLiteral("service"),
            .arguments = {QString::fromLatin1(service), QString::fromLatin1(action)},
            .timeout = time};
}

// LSB: status 0 means running, any other means stopped. This proves only that a process exists.
Expected<void> awaitInitScriptStatus(Shell &shell, const NodeName &node, const char *service,
                                     bool running)
{
    for (;;) {
        const Expected<CommandOutput> output = shell.run(
            node, initScriptCommand(service, "status", std::chrono::seconds(statusScriptSeconds)));
        if (output && (output->exitCode == 0) == running)
            return {};
        if (!shell.sleepFor(1s))
            return output ? conditionNotMetError(
                       running ? Message::tr("%1 is not active on %2",
                                             {QString::fromLatin1(service), node.text()})
                               : Message::tr("%1 is still running on %2",
                                             {QString::fromLatin1(service), node.text()}))
                          : tl::unexpected(output.error());
    }
}

struct InitScriptAction {
    const char *title;
    const char *service;
    bool start;
    std::chrono::seconds time;
};

Step initScriptStep(const NodeName &node, const InitScriptAction &action, Condition condition)
{
    Step step = commandStep(
        {.title = message(action.title, {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = action.time,
         .pointOfNoReturn = true},
        node, initScriptCommand(action.service, action.start ? "start" : "stop", action.time));
    step.verify = [node, action, condition = std::move(condition)](Shell &shell) -> Expected<void> {
        const Expected<void> scriptResult
            = awaitInitScriptStatus(shell, node, action.service, action.start);
        return scriptResult ? awaitCondition(shell, condition) : scriptResult;
    };
    return step;
}

// Checks the condition again immediately before the command is sent.
void addPrecondition(Step &step, Condition condition)
{
    step.execute
        = [condition = std::move(condition), send = step.execute](Shell &shell) -> Expected<void> {
        const Expected<void> seen = confirmCondition(shell, condition);
        if (!seen)
            return failure(ErrorKind::Refused, seen.error().what);
        return send(shell);
    };
}

// Returns the first blocker of the quorum interlock as an error.
Condition quorumWithoutNodeCondition(const NodeName &node)
{
    return [node](const ClusterSnapshot &now) -> Expected<void> {
        ActionPlan probe;
        checkVotes(probe, node, now);
        if (!probe.blocked())
            return {};
        const Message reason = probe.findings.constFirst().text;
        const bool areVotesKnown = votesWithout(node, now)
            || std::ranges::any_of(now.machines, [&](const Machine &other) {
                                       return other.name != node && lacksQuorum(other);
                                   });
        return failure(areVotesKnown ? ErrorKind::Stale : ErrorKind::Unreachable, reason);
    };
}

// rgmanager reports nothing without a service, or while it waits for the fence domain. The guests'
// processes are checked instead.
Condition noOwnedServiceCondition(const NodeName &node)
{
    return [node](const ClusterSnapshot &now) -> Expected<void> {
        const HaStatus *ha = mostReliableHaStatus(now);
        const RunningGuests *running = freshFact(now, node, &Machine::running);
        const bool silent = ha && !ha->managerResponds;
        if (!ha || (silent && !(running && now.configuration)))
            return undeterminedError(
                Message::tr("the rgmanager services on %1 are unknown", {node.text()}));
        QStringList left = servicesOwnedBy(node, now);
        for (const HaGuest &guest : silent ? now.configuration->haGuests : QList<HaGuest>()) {
            if (running->ids.contains(guest.vmid))
                left << kindOf(now).serviceName(guest.vmid);
        }
        if (left.isEmpty())
            return {};
        return conditionNotMetError(Message::tr("rgmanager still has services on %1: %2",
                                                {node.text(), left.join(QStringLiteral(", "))}));
    };
}

// Checks rgmanager's state in the snapshot, in addition to the status of its init script.
Condition rgmanagerStateCondition(const NodeName &node, bool running)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const std::optional<bool> isReportedRunning = hasHaManager(node, now);
        // No status is reported after the last rgmanager stops, or if there is no service.
        if (isReportedRunning == running
            || (!isReportedRunning && (!running || hasNoConfiguredServices(now))))
            return {};
        return conditionNotMetError(
            running ? managerNotRunningText(node, now)
                    : Message::tr("rgmanager is still running on %1", {node.text()}));
    };
}

Condition survivorQuorateCondition(const NodeName &survivor)
{
    return conditionFrom(
        [survivor](const ClusterSnapshot &now) { return isQuorateMemberNode(survivor, now); },
        Message::tr("%1 is not a member of a quorate cluster", {survivor.text()}));
}

// The node may have left earlier, so its current entry is used for the comparison.
Condition outOfClusterCondition(const NodeName &survivor, const NodeName &node)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        Member listed = memberOf(now, survivor, node).value_or(Member());
        listed.name = node;
        return memberLeftCondition(survivor, listed)(now);
    };
}

// `fence_tool leave` also exits with 0 outside a domain.
Command fenceToolCommand(const char *verb, int seconds, std::chrono::seconds time)
{
    return {.program = QStringLiteral("fence_tool"),
            .arguments
            = {QString::fromLatin1(verb), QStringLiteral("-w"), QString::number(seconds)},
            .timeout = time};
}

Step stopRgmanagerStep(const NodeName &node, bool emptied)
{
    Step step = initScriptStep(
        node,
        {QT_TRANSLATE_NOOP("Core", "Stop rgmanager on %1"), "rgmanager", false, rgmanagerTimeout},
        rgmanagerStateCondition(node, false));
    step.info.copies = CopyEffects::evacuates(node);
    if (emptied)
        addPrecondition(step, noOwnedServiceCondition(node));
    return step;
}
} // namespace

void addRgmanagerStopStep(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
                          bool emptied)
{
    const std::optional<bool> runs = hasHaManager(node, snapshot);
    if (runs.value_or(true))
        plan.steps.push_back(stopRgmanagerStep(node, emptied || !runs));
}

Step startRgmanagerStep(const NodeName &node)
{
    Step step = initScriptStep(
        node, {QT_TRANSLATE_NOOP("Core", "Start rgmanager on %1"), "rgmanager", true, cmanTimeout},
        rgmanagerStateCondition(node, true));
    step.info.starts = {.haGuests = true, .on = node};
    step.info.copies = CopyEffects::startsWaiting(node);
    return step;
}

Step leaveDomainStep(const NodeName &node, const NodeName &survivor)
{
    Step step = commandStep({.title = Message::tr("Leave the fence domain on %1", {node.text()}),
                             .copies = CopyEffects::none(),
                             .timeout = 60s,
                             .pointOfNoReturn = true},
                            node, fenceToolCommand("leave", 30, 60s),
                            fenceDomainCondition(survivor, node, false));
    addPrecondition(step, quorumWithoutNodeCondition(node));
    return step;
}

Step stopCmanStep(const NodeName &node, const NodeName &survivor)
{
    Step step = initScriptStep(
        node, {QT_TRANSLATE_NOOP("Core", "Stop cman on %1"), "cman", false, cmanTimeout},
        both(
            outOfClusterCondition(survivor, node),
            both(fenceDomainCondition(survivor, node, false), survivorQuorateCondition(survivor))));
    addPrecondition(step, quorumWithoutNodeCondition(node));
    return step;
}

// cman's init script leaves the domain only if FENCE_JOIN is "yes", which Proxmox VE does not set.
// fenced refuses to exit while it is in a domain (fence/fenced/main.c).
Step stopLastCmanStep(const NodeName &node)
{
    Step step
        = initScriptStep(node,
                         {QT_TRANSLATE_NOOP("Core", "Leave the fence domain and stop cman on %1"),
                          "cman", false, cmanTimeout},
                         [](const ClusterSnapshot &) { return Expected<void>(); });
    step.info.preview = previewOf(fenceToolCommand("leave", 30, 60s)) + u'\n' + step.info.preview;
    step.execute = [node, stop = step.execute](Shell &shell) -> Expected<void> {
        const Expected<CommandOutput> left = shell.run(node, fenceToolCommand("leave", 30, 60s));
        if (!left)
            return tl::unexpected(left.error());
        // This error means a lock space is in use. Without fenced there is no domain to leave.
        if (left->exitCode != 0 && left->err.contains("active systems"))
            return failure(
                ErrorKind::CommandFailed,
                Message::tr(
                    "%1 cannot leave the fence domain because cluster locks are still in use",
                    {node.text()}),
                QString::fromUtf8(left->err));
        return stop(shell);
    };
    return step;
}

Step startCmanStep(const NodeName &node, const NodeName &survivor)
{
    return initScriptStep(
        node, {QT_TRANSLATE_NOOP("Core", "Start cman on %1"), "cman", true, cmanTimeout},
        both(memberJoinedCondition(survivor, node), survivorQuorateCondition(node)));
}

Step joinDomainStep(const NodeName &node, const NodeName &survivor)
{
    Step step = commandStep({.title = Message::tr("Join the fence domain on %1", {node.text()}),
                             .copies = CopyEffects::none(),
                             .timeout = 90s,
                             .pointOfNoReturn = true},
                            node, fenceToolCommand("join", 60, 90s),
                            fenceDomainCondition(survivor, node, true));
    // With FENCE_JOIN, the node has already joined.
    step.execute
        = [inside = fenceDomainCondition(node, node, true), join = step.execute](Shell &shell) {
              return inside(*shell.freshSnapshot()) ? Expected<void>() : join(shell);
          };
    return step;
}

void addWaitForReturn(NodeDraft &draft, const char *title, Condition isBack)
{
    draft.expect(NodeChange::Joins);
    draft.add(withHalfJoinCheck(conditionStep(message(title, {draft.node().text()}),
                                              "cman_tool nodes", bootTimeout, std::move(isBack)),
                                draft.node()));
    addResyncWait(draft);
}
} // namespace Core
