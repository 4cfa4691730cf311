// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/poweroffcheck.h"

#include "core/action/steps/powersteps.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto powerOffTimeout = 60s;
constexpr auto powerReadingInterval = 1s; // between the two power readings
constexpr auto lowerVotesTimeout = 60s;

QString powerQueryPreview(const BmcRoute &route)
{
    return bmcCommandPreview(route, QStringLiteral("power status"));
}

Expected<void> notReportedOffError(const BmcRoute &route)
{
    return conditionNotMetError(Message::tr(
        "The BMC does not report %1 as powered off. Nothing was changed", {route.of.text()}));
}

Expected<void> checkNotPoweredOn(Shell &shell, const BmcRoute &route)
{
    const Expected<PowerState> power = shell.power(route);
    if (power)
        return *power == PowerState::Off ? Expected<void>() : notReportedOffError(route);
    const ErrorKind kind = power.error().kind;
    if (kind != ErrorKind::Unreachable && kind != ErrorKind::Timeout
        && kind != ErrorKind::AuthRefused)
        return tl::unexpected(power.error());
    // A lost SSH connection fails in the same way, and proves nothing about the BMC.
    return runExpectingSuccess(shell, route.through, {.program = QStringLiteral("true")});
}

Expected<void> confirmOffTwice(Shell &shell, const BmcRoute &route)
{
    for (int reading = 0; reading < 2; ++reading) {
        if (reading > 0 && !shell.sleepFor(powerReadingInterval))
            return failure(ErrorKind::Cancelled, Message::tr("stopped"));
        const Expected<PowerState> power = shell.power(route);
        if (!power)
            return tl::unexpected(power.error());
        if (*power != PowerState::Off)
            return notReportedOffError(route);
    }
    return {};
}
} // namespace

Step verifyPoweredOffStep(const BmcRoute &route)
{
    return readOnlyStep(
        {Message::tr("Verify that %1 is powered off (two readings)", {route.of.text()}),
         CopyEffects::none(), powerQueryPreview(route), powerOffTimeout},
        [route](Shell &shell) { return confirmOffTwice(shell, route); });
}

Step recheckPowerStep(const BmcRoute &route)
{
    return readOnlyStep(
        {Message::tr("Verify that the BMC no longer reports %1 as powered on", {route.of.text()}),
         CopyEffects::none(), powerQueryPreview(route), powerOffTimeout},
        [route](Shell &shell) { return checkNotPoweredOn(shell, route); });
}

Step lowerVotesStep(const NodeName &node, bool hasPvecm)
{
    const Command command{
        hasPvecm ? QStringLiteral("pvecm") : QStringLiteral("corosync-quorumtool"),
        {hasPvecm ? QStringLiteral("expected") : QStringLiteral("-e"), QStringLiteral("1")}};
    const auto isQuorate = [node](const ClusterSnapshot &now) {
        const Machine machine = now.machines.value(node);
        return machine.quorum.known() && machine.quorum.value->quorate;
    };
    return commandStep(
        {.title
         = Message::tr("Lower the expected votes so that %1 has quorum on its own", {node.text()}),
         .copies = CopyEffects::startsWaiting(node),
         .timeout = lowerVotesTimeout,
         .pointOfNoReturn = true},
        node, command,
        conditionFrom(isQuorate, Message::tr("%1 does not have quorum yet", {node.text()})));
}

void reportRecovery(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    warn(plan, "rescue.recovers",
         kindOf(snapshot).fencesByBmc() ? Message::tr(
             "Once quorate, %1 will fence the missing node and start the HA guests. If the fence "
             "action is reboot, the missing node will be powered back on",
             {node.text()})
                                        : Message::tr("Once quorate, %1 will start the HA guests "
                                                      "of the missing node after about two minutes",
                                                      {node.text()}),
         "rules 1, 5, 6");
}
} // namespace Core
