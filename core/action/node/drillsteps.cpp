// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/drillsteps.h"

#include "core/action/node/drillplan.h"
#include "core/action/node/guestcalls.h"
#include "core/action/node/nodedraft.h"
#include "core/action/node/resyncstep.h"
#include "core/action/node/secondfaults.h"
#include "core/action/steps/guestplan.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/failuremodel.h"
#include "core/parse/guestfiles.h"

#include <algorithm>
#include <memory>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto lossDetectionTimeout = 180s; // three times the token timeout
constexpr auto failoverTimeout = 10min; // normally two minutes, unless a guest runs fsck
constexpr auto lastCheckTimeout = 10s; // allows for a late reply
constexpr auto drillPollInterval = 200ms; // between reads of the latest snapshot
constexpr auto survivorRecoveryTimeout
    = 60s; // time to recover from a lost connection, or to regain quorum
constexpr auto guestBootTimeout = 2min; // longest wait for a guest to respond

// State shared by the steps.
struct Test : DrillRequest {
    explicit Test(const DrillRequest &request) : DrillRequest(request) { }
    bool isNetworkLoss() const { return verb.kind == VerbKind::DrillNetworkLoss; }
    MeasuredOutages measuredOutages() const
    {
        return calls ? calls->measuredOutages() : MeasuredOutages();
    }
    PlannedChanges confirmed;
    NetworkTimer timer;
    std::unique_ptr<GuestPinger> calls;
    std::optional<Drill> drill;
    bool cut = false; // the command was sent
    bool isCalledOff = false; // the last check cancelled the drill
};
using TestPtr = std::shared_ptr<Test>;

constexpr auto guestAddressesScript
    = R"(cd "$BINOME_ROOT/etc/pve/qemu-server" && grep -H ^net -- *.conf; cat "$BINOME_ROOT/proc/net/arp")";

// Guests whose address is not found are tracked only through the cluster's status.
Step findGuestsStep(const TestPtr &test)
{
    const StepInfo info{Message::tr("Find the guests of %1 and test access from this computer",
                                    {test->verb.node.text()}),
                        CopyEffects::none(),
                        QStringLiteral("grep ^net /etc/pve/qemu-server/*.conf\ncat /proc/net/arp")};
    return readOnlyStep(info, [test](Shell &shell) -> Expected<void> {
        const Expected<CommandOutput> output
            = shell.run(test->verb.node, shellCommand(guestAddressesScript));
        if (!output)
            return tl::unexpected(output.error());
        QMap<int, GuestPinger::Place> places;
        const QMap<int, QString> addresses = parseGuestAddresses(output->out);
        for (auto guest = addresses.cbegin(); guest != addresses.cend(); ++guest)
            places.insert(guest.key(), {QHostAddress(*guest)});
        test->calls = std::make_unique<GuestPinger>(places);
        return {};
    });
}

// Plans the drill again right before the command is sent. The measurement starts from that
// snapshot.
Condition drillStillSafeCondition(const TestPtr &test, const Clock &clock)
{
    return [test, &clock](const ClusterSnapshot &now) -> Expected<void> {
        const ActionPlan again = planNodeDrill(test->methodOf, test->verb, now);
        if (again.blocked())
            return failure(ErrorKind::Refused, again.findings.constFirst().text);
        for (auto guest = again.changes.guests.cbegin(); guest != again.changes.guests.cend();
             ++guest) {
            if (!test->confirmed.guests.contains(guest.key()))
                return refused(
                    Message::tr("“%1” would interrupt %2, which the plan did not predict",
                                {MessageList{again.title}, guest->name}));
        }
        test->drill.emplace(predictionOf(test->verb, now), now, clock.now());
        return {};
    };
}

// This step disconnects nothing yet.
Step networkRestoreTimerStep(const TestPtr &test)
{
    const auto lasts = test->network.lasts;
    return {
        {Message::tr("Schedule the network of %1 to be restored after %2",
                     {test->verb.node.text(), std::chrono::milliseconds(lasts)}),
         CopyEffects::none(),
         QStringLiteral("sleep %1; ip link set %2 up")
             .arg(lasts.count())
             .arg(test->network.interface)},
        [test](Shell &shell) {
            return startNetworkRestoreTimer(shell, test->network)
                .map([&](const NetworkTimer &timer) { test->timer = timer; });
        },
        [test](Shell &shell) { return checkTimerRunning(shell, test->verb.node, test->timer); }};
}

// Also queries the BMC from the survivor, whose last check of the fence path may be minutes old.
Expected<void> checkBmcsReportOn(Shell &shell, const Test &test)
{
    for (const BmcRoute &route : {test.route, BmcRoute(test.route.of, test.survivor)}) {
        const Expected<PowerState> power = shell.power(route);
        if (!power)
            return tl::unexpected(power.error());
        if (*power != PowerState::On)
            return refused(Message::tr(
                "The BMC of %1 does not report power on. Nothing was changed", {route.of.text()}));
    }
    return {};
}

Expected<void> triggerFailure(Shell &shell, Test &test, const Condition &isSafe)
{
    Expected<void> safe = awaitConditionWithin(shell, isSafe, lastCheckTimeout);
    if (safe && !test.method.reset)
        safe = checkBmcsReportOn(shell, test);
    if (safe)
        safe = blockOtherLinks(shell, test.network, test.timer);
    test.isCalledOff = !safe;
    if (!safe)
        return safe;
    test.cut = true;
    if (test.isNetworkLoss())
        return takePortsDown(shell, test.verb.node, test.timer);
    if (test.method.reset)
        return runExpectingSuccess(shell, test.verb.node, *test.method.reset);
    return shell.setPower(test.route, PowerState::Off);
}

// Fencing may power the node on again before it is ever read as off. The step is therefore verified
// by the other node reporting the loss.
Step triggerFailureStep(const TestPtr &test)
{
    Step step = powerStep(test->route, PowerState::Off);
    const QList<Argument> node{test->verb.node.text()};
    if (test->isNetworkLoss()) {
        step.info.title
            = Message::tr("Repeat the pre-checks and disconnect the network of %1", node);
        step.info.preview = networkCutPreview(test->network);
    } else if (test->method.reset) {
        step.info.title
            = Message::tr("Repeat the pre-checks and reset %1 without a shutdown", node);
        step.info.preview = previewOf(*test->method.reset);
    } else {
        step.info.title = Message::tr("Repeat the pre-checks and power off %1", node);
    }
    step.info.timeout = lossDetectionTimeout;
    step.execute = [test](Shell &shell) {
        return triggerFailure(shell, *test, drillStillSafeCondition(test, shell.clock()));
    };
    step.verify = [test](Shell &shell) {
        return awaitCondition(shell, [&](const ClusterSnapshot &now) {
            if (test->drill) // a node that boots quickly may not be seen as unreachable later
                test->drill->record(now, shell.clock().now());
            return memberLeftCondition(test->survivor, test->victim)(now);
        });
    };
    return step;
}

Expected<void> checkFailoverComplete(const Test &test, const ClusterSnapshot &now)
{
    if (!isMachineReachable(machineOf(now, test.survivor)))
        return conditionNotMetError(
            Message::tr("%1 does not report its guests", {test.survivor.text()}));
    if (const Expected<void> fenced = test.method.isFenced(now); !fenced)
        return fenced;
    for (const GuestFate &guest : test.drill->prediction().guests) {
        if (guest.to == test.survivor && !hasStartedOn(test.survivor, guest.id, now))
            return conditionNotMetError(Message::tr("Guest %1 is not running on %2 yet",
                                                    {guest.name, test.survivor.text()}));
    }
    return {};
}

// A guest's process exists before its operating system responds.
bool hasUnresponsiveGuest(const Test &test)
{
    const MeasuredOutages measuredOutages = test.measuredOutages();
    return std::ranges::any_of(test.drill->prediction().guests, [&](const GuestFate &guest) {
        const std::optional<GuestOutage> outage = measuredOutages.value(guest.id);
        return guest.to == test.survivor && outage && !outage->until.isValid();
    });
}

Message drilledNodeState(const NodeName &node, const ClusterSnapshot &now)
{
    if (!isMachineReachable(machineOf(now, node)))
        return Message::tr("%1 is unreachable", {node.text()});
    return isQuorateMemberNode(node, now)
        ? Message::tr("%1 is in the cluster", {node.text()})
        : Message::tr("%1 is not a member of a quorate cluster", {node.text()});
}

// The survivor may be without quorum for a part of a normal failover.
bool isSurvivorDown(const Test &test, const ClusterSnapshot &now)
{
    return !isMachineReachable(machineOf(now, test.survivor))
        || (test.drill->isOver() && !isQuorateMemberNode(test.survivor, now));
}

Expected<void> secondFaultError(const Test &test, const ClusterSnapshot &now)
{
    return conditionNotMetError(
        Message::tr("A second fault ended the test: %1, and %2. All guests may be down. "
                    "Check the power and the console of %3",
                    {MessageList{drilledNodeState(test.survivor, now)},
                     MessageList{drilledNodeState(test.verb.node, now)}, test.survivor.text()}));
}

Expected<void> followFailover(Shell &shell, Test &test)
{
    std::chrono::milliseconds survivorDownFor = 0ms;
    Message waitsFor;
    QDateTime tookOver;
    for (;;) {
        const SnapshotPtr now = shell.latestSnapshot();
        const QDateTime at = shell.clock().now();
        test.drill->record(*now, at);
        const Expected<void> seen = checkFailoverComplete(test, *now);
        Expected<void> starts
            = checkNoStartHasFailed(test.drill->prediction(), test.survivor, *now);
        if (!starts && test.method.isFenced(*now))
            return starts;
        // Report each message only once, because it is logged.
        if (!seen && !(seen.error().what == waitsFor))
            shell.reportProgress({waitsFor = seen.error().what, {}});
        if (seen && !tookOver.isValid())
            tookOver = at;
        survivorDownFor = isSurvivorDown(test, *now) ? survivorDownFor + drillPollInterval : 0ms;
        if (survivorDownFor >= survivorRecoveryTimeout)
            return secondFaultError(test, *now);
        // Pacemaker gives a slow fence agent a minute by default.
        const QDateTime deadline
            = test.drill->predictedEndTime().addSecs(kindOf(*now).hasFenceDomain() ? 0 : 60);
        if (at >= deadline && kindOf(*now).fencesByBmc()
            && kindOf(*now).awaitsFencing(test.verb.node, test.survivor, *now))
            return conditionNotMetError(
                Message::tr("%1 did not fence %2 within the predicted time, so the "
                            "guests of %2 have not been recovered",
                            {test.survivor.text(), test.verb.node.text()}));
        const bool answers
            = !hasUnresponsiveGuest(test) || tookOver.addDuration(guestBootTimeout) < at;
        if ((seen && answers) || !shell.sleepFor(drillPollInterval))
            return seen;
    }
}

void reportResult(Shell &shell, const Test &test)
{
    if (test.drill && !test.isCalledOff)
        shell.reportProgress({drillResultText(*test.drill), 1.0});
}

Step failoverStep(const TestPtr &test, std::chrono::milliseconds fencingTimeout)
{
    return watchStep({Message::tr("Wait for %1 to fence %2 and recover the HA guests",
                                  {test->survivor.text(), test->verb.node.text()}),
                      CopyEffects::none(), test->method.statusCommand,
                      failoverTimeout + std::chrono::floor<std::chrono::minutes>(fencingTimeout)},
                     [test](Shell &shell) {
                         const Expected<void> seen = followFailover(shell, *test);
                         test->drill->setMeasuredOutages(test->measuredOutages());
                         test->drill->end();
                         test->calls.reset();
                         reportResult(shell, *test);
                         return seen;
                     });
}

// This error takes precedence over the others. A node that lost its network is still powered on,
// unless it was fenced.
Expected<void> explainPowerOnFailure(const Test &test, const Expected<void> &isOn)
{
    if (isOn)
        return isOn;
    const char *text = test.isNetworkLoss()
        ? QT_TRANSLATE_NOOP("Core",
                            "the network of %1 will be restored automatically, but the node's "
                            "power state is unknown: %2")
        : QT_TRANSLATE_NOOP("Core", "%1 could not be powered on again (%2). Power it on manually");
    return failure(isOn.error().kind,
                   message(text, {test.verb.node.text(), MessageList{isOn.error().what}}),
                   isOn.error().detail);
}

// Most fence devices reboot the node, so it is usually already powered on.
Step restoreNodePowerStep(const TestPtr &test)
{
    Step step = powerStep(test->route, PowerState::On);
    step.info.title
        = Message::tr("Power on %1 through its BMC, unless fencing has already restarted it",
                      {test->verb.node.text()});
    step.info.pointOfNoReturn = false;
    step.info.isRecoveryStep = true;
    step.execute = [test](Shell &shell) -> Expected<void> {
        if (!test->cut)
            return {};
        const Expected<PowerState> power = shell.power(test->route);
        if (power && *power == PowerState::On)
            return {};
        return explainPowerOnFailure(*test, shell.setPower(test->route, PowerState::On));
    };
    step.verify = [test, isOn = step.verify](Shell &shell) {
        return test->cut ? explainPowerOnFailure(*test, isOn(shell)) : Expected<void>();
    };
    return step;
}

Step releaseHoldStep(const TestPtr &test, const DrillHold &hold)
{
    Step step = hold.release;
    step.info.isRecoveryStep = true;
    step.execute = [test, hold](Shell &shell) {
        return test->isCalledOff ? runExpectingSuccess(shell, test->verb.node, hold.withdraw)
                                 : hold.release.execute(shell);
    };
    step.verify = [test, hasRejoined = hold.release.verify](Shell &shell) {
        return test->isCalledOff ? Expected<void>() : hasRejoined(shell);
    };
    return step;
}

std::optional<std::chrono::seconds> longestFailover(const Test &test)
{
    std::optional<std::chrono::seconds> longest;
    for (const DrillGuest &guest : test.drill ? test.drill->guests() : QList<DrillGuest>()) {
        if (guest.expected && guest.down && guest.down->until.isValid())
            longest = std::max(longest.value_or(1s),
                               std::chrono::seconds(guest.down->from.secsTo(guest.down->until)));
    }
    return longest;
}

Step withResultReport(Step step, const TestPtr &test)
{
    step.verify = [test, verify = step.verify](Shell &shell) {
        const Expected<void> seen = verify(shell);
        reportResult(shell, *test);
        return seen;
    };
    return step;
}
} // namespace

Prediction predictionOf(const Verb &drill, const ClusterSnapshot &snapshot)
{
    if (drill.kind == VerbKind::DrillQuorumLoss)
        return FailureModel(snapshot, replicationOf(snapshot))
            .predict({{FailureKind::QuorumDisk, {}}});
    if (drill.kind == VerbKind::DrillNetworkLoss)
        return FailureModel(withOnlyFirstLink(snapshot), replicationOf(snapshot))
            .predict({{FailureKind::Network, drill.node}});
    return FailureModel(snapshot, replicationOf(snapshot))
        .predict({{FailureKind::PowerLoss, drill.node}});
}

void addDrillSteps(ActionPlan &plan, const DrillRequest &request, const ClusterSnapshot &snapshot)
{
    const auto test = std::make_shared<Test>(request);
    test->confirmed = plan.changes;
    const ClusterKind &kind = kindOf(snapshot);
    std::vector<Step> steps = request.method.preparation;
    if (!usesResourceTerms(snapshot)) // Pacemaker does not know the addresses of its guests
        steps.push_back(findGuestsStep(test));
    if (test->isNetworkLoss())
        steps.push_back(networkRestoreTimerStep(test));
    // Recovery steps run only after the failure was triggered, so no other step may fail in
    // between.
    if (request.method.hold)
        steps.push_back(request.method.hold->set);
    steps.push_back(triggerFailureStep(test));
    steps.push_back(failoverStep(
        test, kind.times(request.verb.node, snapshot).value_or(FailoverTimes()).fenced.most));
    if (kind.fencesByBmc() && request.hasBmc)
        steps.push_back(restoreNodePowerStep(test));
    if (request.method.hold)
        steps.push_back(releaseHoldStep(test, *request.method.hold));
    append(steps, request.method.recovery);
    if (!replicationOf(snapshot).isEmpty())
        steps.push_back(awaitReplicationStep(test->verb.node, test->survivor, OnLostDisk::Fail));
    steps.back() = withResultReport(steps.back(), test);
    plan.steps = std::move(steps);
    plan.measuredOutage = [test] { return longestFailover(*test); };
}
} // namespace Core
