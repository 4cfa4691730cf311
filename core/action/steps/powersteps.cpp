// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/powersteps.h"

#include "core/action/steps/steps.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto powerCommandTimeout = 60s;
constexpr auto powerRereadDelay = 1s; // between the two power readings

enum class View : quint8 { None, Good, Failed };

View bmcQueryStateOf(const Observer &by, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Views<BmcState> views = snapshot.machines.value(node).bmc;
    const auto view = views.constFind(by);
    if (view == views.cend())
        return View::None;
    return view->error ? View::Failed : View::Good;
}

// Another reachable node whose view of the BMC is `expectedView`. Empty if there is none.
NodeName queryingNodeOf(const NodeName &node, View expectedView, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        if (machine.kind == MachineKind::Node && machine.name != node && isMachineReachable(machine)
            && bmcQueryStateOf(machine.name, node, snapshot) == expectedView)
            return machine.name;
    }
    return {};
}
} // namespace

BmcRoute bmcRouteTo(const NodeName &node, const ClusterSnapshot &snapshot)
{
    BmcRoute route(node);
    route.isRedfish = snapshot.machines.value(node).bmcEndpoint.isRedfish;
    if (bmcQueryStateOf(Workstation(), node, snapshot) == View::Good)
        return route;
    const NodeName good = queryingNodeOf(node, View::Good, snapshot);
    route.through = good.isEmpty() ? queryingNodeOf(node, View::None, snapshot) : good;
    return route;
}

QString bmcCommandPreview(const BmcRoute &route, const QString &arguments)
{
    const QString tool = route.isRedfish ? QStringLiteral("redfish ")
        : route.through.isEmpty()        ? QStringLiteral("ipmi chassis ")
                                         : QStringLiteral("ipmitool chassis ");
    if (route.through.isEmpty())
        return tool + arguments;
    return route.through.text() + QStringLiteral("# ") + tool + arguments;
}

void reportBmcPath(ActionPlan &plan, const BmcRoute &route, const ClusterSnapshot &snapshot)
{
    const Observed<BmcState> directState
        = snapshot.machines.value(route.of).bmc.value(Workstation());
    const Message reason = directState.error ? directState.error->what : Message();
    if (route.through.isEmpty() && directState.error)
        warn(plan, "fence.path",
             Message::tr("The BMC of %1 did not respond to the last query: %2",
                         {route.of.text(), MessageList{reason}}),
             "rule 9", {directState.evidence});
    else if (!route.through.isEmpty() && directState.error)
        note(plan, "power.way",
             Message::tr("Connecting through %1, because this computer cannot reach the BMC: %2",
                         {route.through.text(), MessageList{reason}}),
             "rule 9", {directState.evidence});
    else if (!route.through.isEmpty())
        note(plan, "power.way",
             Message::tr(
                 "Connecting through %1, because this computer is not set up for direct BMC access",
                 {route.through.text()}),
             "rule 9", {directState.evidence});
}

namespace
{
// Explains the wait to the user immediately, for example on a machine without power.
const char *powerWaitText(const Expected<PowerState> &state)
{
    if (!state)
        return QT_TRANSLATE_NOOP("Core", "The BMC of %1 is not responding");
    return *state == PowerState::Off
        ? QT_TRANSLATE_NOOP("Core", "The BMC of %1 still reports power off")
        : QT_TRANSLATE_NOOP("Core", "The BMC of %1 still reports power on");
}

Message powerNotReachedText(const NodeName &node, PowerState targetState)
{
    if (targetState == PowerState::On)
        return Message::tr("%1 did not power on. Check its power supply", {node.text()});
    return Message::tr("%1 did not reach the requested power state according to its BMC",
                       {node.text()});
}
} // namespace

Expected<void> awaitStablePowerState(Shell &shell, const BmcRoute &route, PowerState targetState)
{
    int seen = 0;
    const char *lastWaitText = nullptr;
    for (;;) {
        const Expected<PowerState> state = shell.power(route);
        seen = state && *state == targetState ? seen + 1 : 0;
        if (seen == 2)
            return {};
        // Report each message only once, because it is logged.
        if (seen == 0 && lastWaitText != powerWaitText(state)) {
            lastWaitText = powerWaitText(state);
            shell.reportProgress({message(lastWaitText, {route.of.text()}), {}});
        }
        if (!shell.sleepFor(powerRereadDelay))
            return state ? conditionNotMetError(powerNotReachedText(route.of, targetState))
                         : tl::unexpected(state.error());
    }
}

namespace
{
struct BmcCommandText {
    const char *title; // marked for translation; %1 is the machine
    const char *arguments; // ipmitool's arguments after "chassis"
};

BmcCommandText bmcCommandText(PowerState targetState)
{
    if (targetState == PowerState::On)
        return {QT_TRANSLATE_NOOP("Core", "Power on %1 via its BMC"), "power on"};
    if (targetState == PowerState::Cycling)
        return {QT_TRANSLATE_NOOP("Core", "Power cycle %1 via its BMC"), "power cycle"};
    return {QT_TRANSLATE_NOOP("Core", "Power off %1 via its BMC"), "power off"};
}

BmcCommandText bmcCommandText(BmcOperation order)
{
    if (order == BmcOperation::Reset)
        return {QT_TRANSLATE_NOOP("Core", "Reset %1 via its BMC"), "power reset"};
    if (order == BmcOperation::SoftOff)
        return {QT_TRANSLATE_NOOP("Core", "Request a clean shutdown of %1 via its BMC"),
                "power soft"};
    return {QT_TRANSLATE_NOOP("Core", "Turn on the locator LED of %1"), "identify"};
}

CopyEffects copyEffectsOf(BmcOperation order, const NodeName &node)
{
    if (order == BmcOperation::Reset)
        return CopyEffects::resets(node);
    return order == BmcOperation::SoftOff ? CopyEffects::failsOver(node) : CopyEffects::none();
}

StepInfo bmcStepInfo(const BmcRoute &route, const BmcCommandText &commandText,
                     const CopyEffects &copies)
{
    return {message(commandText.title, {route.of.text()}), copies,
            bmcCommandPreview(route, QString::fromLatin1(commandText.arguments)),
            powerCommandTimeout};
}
} // namespace

Step powerStep(const BmcRoute &route, PowerState targetState)
{
    // The cluster fences a node that has lost its power, which powers it on again.
    const CopyEffects copies = targetState == PowerState::On ? CopyEffects::returns(route.of)
                                                             : CopyEffects::resets(route.of);
    StepInfo info = bmcStepInfo(route, bmcCommandText(targetState), copies);
    info.pointOfNoReturn = true;
    // A power cycle ends in On, and its brief Off state may be missed.
    const PowerState left = targetState == PowerState::Off ? PowerState::Off : PowerState::On;
    return {std::move(info),
            [route, targetState](Shell &shell) { return shell.setPower(route, targetState); },
            [route, left](Shell &shell) { return awaitStablePowerState(shell, route, left); }};
}

Step checkStillOffStep(const BmcRoute &route)
{
    StepInfo info = bmcStepInfo(
        route,
        {QT_TRANSLATE_NOOP("Core", "Check via its BMC that %1 is powered off"), "power status"},
        CopyEffects::none());
    info.mayStopWatching = true;
    return watchStep(std::move(info), [route](Shell &shell) {
        return awaitStablePowerState(shell, route, PowerState::Off);
    });
}

Step bmcOperationStep(const BmcRoute &route, BmcOperation order)
{
    StepInfo info = bmcStepInfo(route, bmcCommandText(order), copyEffectsOf(order, route.of));
    info.pointOfNoReturn = order != BmcOperation::Identify;
    const auto accepted = [order](Shell &) -> Expected<void> {
        if (order != BmcOperation::Identify)
            return {};
        // No command reports whether the LED is lit.
        return conditionNotMetError(Message::tr(
            "The BMC accepted the command. The LED can only be checked on the machine itself"));
    };
    return {std::move(info), [route, order](Shell &shell) { return shell.order(route, order); },
            accepted};
}
} // namespace Core
