// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/poweroffcheck.h"

#include "core/model/clusterkind.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto powerOffTakes = 60s;
constexpr auto betweenReadings = 1s; // the two readings of a power state
constexpr auto quorumTakes = 60s;

Expected<void> readsOffTwice(Shell &shell, const BmcWay &way)
{
    for (int reading = 0; reading < 2; ++reading) {
        if (reading > 0 && !shell.sleepFor(betweenReadings))
            return failure(ErrorKind::Cancelled, Message::tr("stopped"));
        const Expected<PowerState> power = shell.power(way);
        if (!power)
            return tl::unexpected(power.error());
        if (*power != PowerState::Off)
            return unseen(Message::tr("The BMC of %1 does not say off: nothing was changed",
                                      {way.of.text()}));
    }
    return {};
}
} // namespace

Step provenOffStep(const BmcWay &way)
{
    return lookStep({Message::tr("See twice that %1 is off", {way.of.text()}),
                     (way.through.isEmpty() ? QStringLiteral("ipmi ")
                                            : way.through.text() + QStringLiteral("# ipmitool "))
                         + QStringLiteral("chassis power status"),
                     powerOffTakes},
                    [way](Shell &shell) { return readsOffTwice(shell, way); });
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
         = Message::tr("Lower the votes that are needed, so that %1 alone has quorum and may write",
                       {node.text()}),
         .timeout = quorumTakes,
         .pointOfNoReturn = true},
        node, command, seesThat(isQuorate, Message::tr("%1 has no quorum yet", {node.text()})));
}

void reportRecovery(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    warn(plan, "rescue.recovers",
         kindOf(snapshot).fencesByBmc()
             ? Message::tr("With quorum, %1 fences who is missing and starts the guests under HA: "
                           "a fence by reboot switches the other node on again",
                           {node.text()})
             : Message::tr("With quorum, %1 starts the guests under HA of the missing node, some "
                           "two minutes later",
                           {node.text()}),
         "rules 1, 5, 6");
}
} // namespace Core
