// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/nodesteps.h"

#include "core/action/node/nodedraft.h"
#include "core/action/steps/memberconditions.h"
#include "core/action/steps/powersteps.h"

#include <memory>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto haltTimeout = 15min; // guests outside HA shut down first

Command shutdownNowCommand(const char *haltOption)
{
    return {.program = QStringLiteral("shutdown"),
            .arguments = {QString::fromLatin1(haltOption), QStringLiteral("now")},
            .timeout = 30s};
}
} // namespace

Step haltStep(const BmcRoute &route)
{
    Step step = commandStep(
        {.title = Message::tr("Shut down %1 and wait for power-off", {route.of.text()}),
         .copies = CopyEffects::evacuates(route.of),
         .timeout = haltTimeout,
         .pointOfNoReturn = true,
         .mayStopWatching = true},
        route.of, shutdownNowCommand("-h"));
    step.verify
        = [route](Shell &shell) { return awaitStablePowerState(shell, route, PowerState::Off); };
    return step;
}

Step haltWithoutBmcStep(const NodeName &node, const NodeName &peer)
{
    const auto isSilent
        = [node](const ClusterSnapshot &now) { return !isMachineReachable(machineOf(now, node)); };
    Condition isDown
        = conditionFrom(isSilent, Message::tr("%1 has not gone down yet", {node.text()}));
    if (!peer.isEmpty()) {
        // corosync reports no incarnation numbers, so the node must be seen to leave the
        // membership.
        const Member before{.name = node, .incarnation = -1, .joined = {}};
        isDown = both(memberLeftCondition(peer, before), isDown);
    }
    return commandStep(
        {.title = Message::tr("Shut down %1 and wait until it stops responding", {node.text()}),
         .copies = CopyEffects::evacuates(node),
         .timeout = haltTimeout,
         .pointOfNoReturn = true,
         .mayStopWatching = true},
        node, shutdownNowCommand("-h"), isDown);
}

Step rebootStep(const NodeName &node)
{
    const auto before = std::make_shared<std::optional<Uptime>>();
    const auto isDown = [=](const ClusterSnapshot &now) {
        const Uptime *up = freshFact(now, node, &Machine::uptime);
        return !isMachineReachable(now.machines.value(node))
            || (up && *before && up->up < (*before)->up);
    };
    Step step = commandStep(
        {.title = Message::tr("Reboot %1 from the operating system", {node.text()}),
         .copies = CopyEffects::restarts(node),
         .timeout = haltTimeout,
         .pointOfNoReturn = true,
         .mayStopWatching = true},
        node, shutdownNowCommand("-r"),
        conditionFrom(isDown, Message::tr("%1 has not gone down yet", {node.text()})));
    step.execute = [=, send = step.execute](Shell &shell) -> Expected<void> {
        const SnapshotPtr now = shell.freshSnapshot();
        if (const Uptime *up = freshFact(*now, node, &Machine::uptime))
            *before = *up;
        return send(shell);
    };
    return step;
}

Step bootStep(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const std::optional<Uptime> before = snapshot.machines.value(node).uptime.value;
    const auto hasNewBoot = [=](const ClusterSnapshot &now) {
        const Uptime *up = freshFact(now, node, &Machine::uptime);
        return up && (!before || up->up < before->up);
    };
    return conditionStep(
        Message::tr("Wait for %1 to boot and respond", {node.text()}), "cat /proc/uptime",
        bootTimeout,
        conditionFrom(hasNewBoot, Message::tr("%1 has not booted yet", {node.text()})));
}
} // namespace Core
