// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/vmstage.h"

#include "core/setup/commonsettings.h"
#include "core/setup/pve3/confchange.h"
#include "core/setup/pve3/drbdstage.h"
#include "core/setup/pve3/fenceconf.h"
#include "core/setup/pve3/ipmistage.h"
#include "core/setup/pve3/pve3survey.h"
#include "core/setup/pve3/records.h"
#include "core/setup/pve3/vmsteps.h"
#include "core/setup/setupsteps.h"

#include <algorithm>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto guestSurvey
    = R"sh(cat /etc/pve/nodes/*/qemu-server/$guest.conf | sed -n '/^\[/q; s/^/guest-conf /p'
holds guest-bridge test -d "/sys/class/net/$bridge"
[ -z "$image" ] || holds guest-image test -r "$image"
[ -z "$image" ] || qemu-img --help | holds image-compare grep '^ *compare '
)sh";

QString recordName(const SetupSpec &spec)
{
    return u"guest-"_s + guestIdOf(spec);
}

const MachineSurvey &firstNodeSurvey(const SetupState &state)
{
    return state.of(state.spec.nodes[0].name);
}

bool firstGuestExists(const SetupState &state)
{
    return firstNodeSurvey(state).values("guest").contains(guestIdOf(state.spec));
}

bool isUnderHa(const SetupState &state)
{
    return std::ranges::count(configOf(state).haGuests, guestIdOf(state.spec).toInt(),
                              &HaGuest::vmid)
        > 0;
}

bool isManagerRunning(const SetupState &state)
{
    return firstNodeSurvey(state).has("rgmanager")
        && state.of(state.spec.nodes[1].name).has("rgmanager");
}

// Once the guest is recorded as created, its disk is never written again.
bool isGuestCreated(const SetupState &state)
{
    return firstGuestExists(state)
        && readNodeRecord(state, state.spec.nodes[0].name, recordName(state.spec)) == u"created";
}

bool hasCdImage(const SetupState &state)
{
    return std::ranges::any_of(
        firstNodeSurvey(state).values("guest-conf"), [](const QString &line) {
            return line.contains(u"media=cdrom") && !line.contains(u": none,");
        });
}

// The user may have given the ID to another guest after an interrupted run recorded it.
bool isGuestCreationUnfinished(const SetupState &state)
{
    return isRecorded(state, recordName(state.spec))
        && firstNodeSurvey(state)
               .values("guest-conf")
               .contains(u"name: "_s + state.spec.settings[guestNameSetting()]);
}

bool isGuestRunningAnywhere(const SetupState &state)
{
    return std::ranges::any_of(state.spec.nodeNames(), [&state](const NodeName &node) {
        return runningGuests(state.of(node)).contains(guestIdOf(state.spec));
    });
}

void checkNewGuest(const SetupState &state, StageReport &report)
{
    const SetupSpec &spec = state.spec;
    if (firstGuestExists(state) && !isGuestCreationUnfinished(state))
        report.block("setup.guest.taken",
                     Message::tr("Guest %1 already exists. Enter a free ID.", {guestIdOf(spec)}));
    for (const NodeName &node : spec.nodeNames()) {
        if (!state.of(node).has("guest-bridge"))
            report.block("setup.guest.bridge",
                         Message::tr("%1 has no bridge named %2.", {node.text(), bridgeOf(spec)}));
    }
    if (imageOf(spec).isEmpty())
        report.warn("setup.guest.empty",
                    Message::tr("Without an image, the guest starts with an empty disk. That is "
                                "enough for the tests."));
    else if ((isDiskImage(spec) || imageOf(spec).startsWith(u'/'))
             && !firstNodeSurvey(state).has("guest-image"))
        report.block("setup.guest.image",
                     Message::tr("%1 cannot read %2. Copy the file there first.",
                                 {spec.nodes[0].name.text(), imageOf(spec)}));
    else if (isDiskImage(spec) && !firstNodeSurvey(state).has("image-compare"))
        report.block(
            "setup.guest.compare",
            Message::tr(
                "qemu-img on %1 is too old to verify a copy. Use an ISO, or update Proxmox VE.",
                {spec.nodes[0].name.text()}));
}

StageReport checkVm(const SetupState &state)
{
    StageReport report;
    const QString id = guestIdOf(state.spec);
    if (id.isEmpty())
        return report.withConclusion(StageState::Skipped, Message::tr("No guest ID entered"));
    if (isCmanUp(state) && isUnderHa(state) && isManagerRunning(state)) {
        if (!isGuestRunningAnywhere(state))
            return {.state = StageState::Waiting,
                    .summary = Message::tr("Guest %1 is stopped", {id})};
        return report.withConclusion(StageState::Done, Message::tr("Guest %1 under HA", {id}));
    }
    if (const std::optional<StageReport> waiting = waitingForFencingReport(state))
        return *waiting;
    if (isUnderHa(state))
        return report.withConclusion(StageState::Ready, Message::tr("rgmanager not started"));
    if (!firstNodeSurvey(state).values("storage").contains(u"drbd1")
        || drbdStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting, .summary = Message::tr("Requires storage drbd1")};
    if (!isGuestCreated(state)) {
        checkNewGuest(state, report);
        return report.withConclusion(StageState::Ready, Message::tr("Guest not created"));
    }
    if (hasCdImage(state))
        report.block(
            "setup.guest.cdrom",
            Message::tr(
                "Guest %1 has a CD image, which prevents migration. Install its system from "
                "the console, then remove the image with “qm set %1 --ide2 none,media=cdrom”.",
                {id}));
    return report.withConclusion(StageState::Ready, Message::tr("Guest not under HA"));
}

std::vector<Step> creationSteps(const SetupState &state)
{
    const SetupSpec &spec = state.spec;
    const NodeName &node = spec.nodes[0].name;
    std::vector<Step> steps{recordOwnershipStep({node}, recordName(spec))};
    if (!firstGuestExists(state))
        steps.push_back(createVmStep(spec));
    if (isDiskImage(spec))
        steps.push_back(importStep(spec));
    steps.push_back(recordStep(Message::tr("Mark the guest as created"), {node}, recordName(spec),
                               u"created"_s));
    if (isIso(spec))
        steps.push_back(startVmStep(node, guestIdOf(spec)));
    return steps;
}

// The current and future HA guests that run on a node without rgmanager.
QStringList unsupervisedGuests(const SetupState &state, const NodeName &node)
{
    if (state.of(node).has("rgmanager"))
        return {};
    const ClusterConfig config = configOf(state);
    QStringList guests = runningGuests(state.of(node));
    guests.removeIf([&](const QString &id) {
        return id != guestIdOf(state.spec)
            && std::ranges::count(config.haGuests, id.toInt(), &HaGuest::vmid) == 0;
    });
    return guests;
}

// rgmanager looks for running guests only on its own node, and starts all the others. It must
// therefore start first where they run.
QList<NodeName> managerStartOrder(const SetupState &state, ActionPlan &plan)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    if (unsupervisedGuests(state, nodes[0]).isEmpty()
        && !unsupervisedGuests(state, nodes[1]).isEmpty())
        std::ranges::reverse(nodes);
    const QStringList guests = unsupervisedGuests(state, nodes[0]);
    if (!guests.isEmpty()
        && (state.of(nodes[1]).has("rgmanager") || !unsupervisedGuests(state, nodes[1]).isEmpty()))
        block(plan, "setup.guest.twice",
              Message::tr("rgmanager on %1 would start a second copy of these guests, which run on "
                          "%2 without rgmanager: %3. Stop them or migrate them to %1 first.",
                          {nodes[1].text(), nodes[0].text(), guests.join(u", ")}));
    nodes.removeIf([&state](const NodeName &node) { return state.of(node).has("rgmanager"); });
    return nodes;
}

// The step ends only when rgmanager has taken over the guests of its node.
Step startManagerStep(const SetupState &state, const NodeName &node)
{
    QList<StateTest> tests{{node, visibleScript("service rgmanager status"),
                            Message::tr("rgmanager is not running on %1", {node.text()})}};
    for (const QString &id : unsupervisedGuests(state, node))
        tests.append(
            {node,
             visibleScript(
                 R"(clustat | grep "pvevm:$1 .* started" || qm status "$1" | grep stopped)", {id}),
             Message::tr("rgmanager has not taken over guest %1.", {id})});
    return stepWithStateTests({.title = Message::tr("Start rgmanager on %1", {node.text()}),
                               .copies = CopyEffects::startsWaiting(node),
                               .timeout = 5min,
                               .starts = {.haGuests = true, .on = node}},
                              {{node, visibleScript("service rgmanager start")}}, tests);
}

void addHaSteps(const SetupState &state, ActionPlan &plan)
{
    const QString id = guestIdOf(state.spec);
    if (!isUnderHa(state))
        append(
            plan.steps,
            confChangeSteps(
                state,
                [vmid = id.toInt()](const Document &conf) { return withGuestUnderHa(conf, vmid); },
                plan));
    for (const NodeName &node : managerStartOrder(state, plan))
        plan.steps.push_back(startManagerStep(state, node));
    const StateTest started{state.spec.nodes[0].name,
                            visibleScript(R"(clustat | grep "pvevm:$1 .* started")", {id}),
                            Message::tr("Guest %1 is not running.", {id})};
    plan.steps.push_back(
        watchStep({.title = Message::tr("Wait until rgmanager runs guest %1", {id}),
                   .copies = CopyEffects::none(),
                   .preview = previewOn(started.on, commandLine({u"clustat"_s})),
                   .timeout = 3min,
                   .mayStopWatching = true},
                  [started](Shell &shell) { return awaitTests(shell, {started}); }));
}

void planVm(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const QString id = guestIdOf(state.spec);
    if (!isUnderHa(state) && !isGuestCreated(state)) {
        plan.title = Message::tr("Create guest %1 on %2", {id, state.spec.nodes[0].name.text()});
        plan.steps = creationSteps(state);
        if (firstGuestExists(state) && isDiskImage(state.spec)) {
            warn(plan, "setup.guest.overwrite",
                 Message::tr("The disk of guest %1 will be overwritten with %2.",
                             {id, imageOf(state.spec)}));
            plan.confirmation = {ConfirmationKind::TypeName, id, false};
        }
        return;
    }
    plan.title = Message::tr("Put guest %1 under HA", {id});
    if (!guestHost(state).isEmpty())
        warn(plan, "setup.guest.restart",
             Message::tr("rgmanager may restart guest %1 when it takes over.", {id}));
    addHaSteps(state, plan);
}

// rgmanager stops a service that is removed from cluster.conf, at an unpredictable time.
void undoVm(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const QString id = guestIdOf(state.spec);
    const NodeName host = guestHost(state);
    plan.title = Message::tr("Remove guest %1 from HA", {id});
    if (!isGuestCreated(state) || !isUnderHa(state))
        return;
    if (!isCmanUp(state) || (host.isEmpty() && isGuestRunningAnywhere(state)))
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    note(plan, "setup.guest.kept", Message::tr("Guest %1 and its disk are kept.", {id}));
    if (!host.isEmpty()) {
        warn(plan, "setup.guest.restart",
             Message::tr("Guest %1 will be shut down and started again.", {id}));
        plan.confirmation = {ConfirmationKind::TypeName, id, false};
        plan.changes.guests.insert(id.toInt(),
                                   {.kind = GuestChangeKind::Restarts,
                                    .name = state.spec.settings[guestNameSetting()],
                                    .to = host});
        plan.steps.push_back(stepWithStateTests(
            {.title = Message::tr("Shut down guest %1", {id}),
             .copies = CopyEffects::none(),
             .timeout = 5min,
             .pointOfNoReturn = true},
            {{host, commandLine({u"clusvcadm"_s, u"-d"_s, u"pvevm:"_s + id})}},
            {{host, visibleScript(R"(qm status "$1" | grep stopped)", {id}),
              Message::tr("Guest %1 is still running on %2", {id, host.text()})}}));
    }
    const ConfEdit removal
        = [vmid = id.toInt()](const Document &conf) { return withoutGuestUnderHa(conf, vmid); };
    append(plan.steps, confChangeSteps(state, removal, plan));
    if (host.isEmpty())
        return;
    // qm passes the request to rgmanager while the guest is still under HA.
    plan.steps.push_back(startVmStep(host, id));
    const SafeState runsAgain = plan.steps.back().info.safeState;
    for (Step &step : plan.steps) {
        if (step.info.safeState == SafeState())
            step.info.safeState = runsAgain;
    }
}

std::vector<Step> allVmSteps(const SetupSpec &spec)
{
    if (guestIdOf(spec).isEmpty())
        return {};
    const SetupState state = stateAfterConfEdit(newClusterState(spec), fenceDevicesEdit(spec, {}));
    ActionPlan plan;
    plan.steps = creationSteps(state);
    addHaSteps(state, plan);
    return plan.steps;
}

StageConfirmations vmConfirmations(const SetupState &state)
{
    if (isUnderHa(state) || isGuestCreated(state) || !firstGuestExists(state)
        || !isDiskImage(state.spec))
        return {};
    return {{guestIdOf(state.spec)}};
}
} // namespace

QByteArray vmSurvey(const SetupSpec &spec)
{
    if (guestIdOf(spec).isEmpty())
        return {};
    return "guest=" + quoted(guestIdOf(spec)) + " bridge=" + quoted(bridgeOf(spec))
        + " image=" + quoted(imageOf(spec)) + '\n' + guestSurvey;
}

NodeName guestHost(const SetupState &state)
{
    QList<NodeName> hosts = state.spec.nodeNames();
    hosts.removeIf([&state](const NodeName &node) {
        return !runningGuests(state.of(node)).contains(guestIdOf(state.spec));
    });
    return hosts.size() == 1 ? hosts.first() : NodeName();
}

std::optional<StageReport> waitingForGuestReport(const SetupState &state)
{
    const StageReport guest = checkVm(state);
    if (guest.state == StageState::Skipped)
        return guest;
    if (guest.state == StageState::Done && !guestHost(state).isEmpty())
        return std::nullopt;
    return StageReport{.state = StageState::Waiting,
                       .summary = Message::tr("Requires a running guest")};
}

Step awaitManagerStep(const NodeName &node)
{
    return stepWithStateTests({.title = Message::tr("Wait for rgmanager on %1", {node.text()}),
                               .copies = CopyEffects::none(),
                               .timeout = 3min,
                               .mayStopWatching = true},
                              {},
                              {{node, visibleScript("service rgmanager status"),
                                Message::tr("rgmanager is not running on %1", {node.text()})}});
}

Stage vmStage()
{
    return {.id = "guest",
            .title = Message::tr("First guest"),
            .purpose = Message::tr("Creates a VM on the replicated storage and adds it to HA, so "
                                   "that rgmanager restarts it if its node fails."),
            .check = checkVm,
            .plan = planVm,
            .undo = undoVm,
            .allSteps = allVmSteps,
            .settings = {guestIdSetting(), guestNameSetting(), guestMemorySetting(),
                         guestDiskSetting(), guestBridgeSetting(), guestImageSetting()},
            .confirmations = vmConfirmations};
}
} // namespace Core::Pve3
