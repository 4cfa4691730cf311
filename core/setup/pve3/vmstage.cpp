// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/vmstage.h"

#include "core/setup/commonsettings.h"
#include "core/setup/pve3/confchange.h"
#include "core/setup/pve3/ipmistage.h"
#include "core/setup/pve3/pve3survey.h"
#include "core/setup/pve3/records.h"
#include "core/setup/setupsteps.h"

#include <QLocale>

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
)sh";

constexpr auto importScript = R"sh(qm status "$1" | grep -q stopped && lvchange -ay "$2" &&
qemu-img convert -O raw "$3" "$2" && sync)sh";

// The volume may be larger than the image, and hold old blocks after its end.
constexpr auto compareScript = R"sh(result=$(qemu-img compare -F raw "$2" "$1") && exit
[ "$(echo "$result" | sed -n 's/.*mismatch at offset \([0-9]*\).*/\1/p')" -ge \
  "$(qemu-img info "$2" | sed -n 's/^virtual size.*(\([0-9]*\) bytes.*/\1/p')" ])sh";

QString bridgeOf(const SetupSpec &spec)
{
    const QString bridge = spec.settings[guestBridgeSetting()];
    return bridge.isEmpty() ? u"vmbr0"_s : bridge;
}

QString imageOf(const SetupSpec &spec)
{
    return spec.settings[guestImageSetting()];
}

bool isIso(const SetupSpec &spec)
{
    return imageOf(spec).endsWith(u".iso", Qt::CaseInsensitive);
}

QString recordName(const SetupSpec &spec)
{
    return u"guest-"_s + guestIdOf(spec);
}

const MachineSurvey &firstOf(const SetupState &state)
{
    return state.of(state.spec.nodes[0].name);
}

bool exists(const SetupState &state)
{
    return firstOf(state).values("guest").contains(guestIdOf(state.spec));
}

bool isUnderHa(const SetupState &state)
{
    return std::ranges::count(configOf(state).haGuests, guestIdOf(state.spec).toInt(),
                              &HaGuest::vmid)
        > 0;
}

bool isManagerRunning(const SetupState &state)
{
    return firstOf(state).has("rgmanager") && state.of(state.spec.nodes[1].name).has("rgmanager");
}

// Once the guest is recorded as created, its disk is never written again.
bool isCreated(const SetupState &state)
{
    return exists(state)
        && recordOn(state, state.spec.nodes[0].name, recordName(state.spec)) == u"created";
}

bool hasCdImage(const SetupState &state)
{
    return std::ranges::any_of(firstOf(state).values("guest-conf"), [](const QString &line) {
        return line.contains(u"media=cdrom") && !line.contains(u": none,");
    });
}

void checkNewGuest(const SetupState &state, StageReport &report)
{
    const SetupSpec &spec = state.spec;
    if (exists(state) && !isRecorded(state, recordName(spec)))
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
    else if (imageOf(spec).startsWith(u'/') && !firstOf(state).has("guest-image"))
        report.block("setup.guest.image",
                     Message::tr("%1 cannot read %2. Copy the file there first.",
                                 {spec.nodes[0].name.text(), imageOf(spec)}));
}

StageReport checkVm(const SetupState &state)
{
    StageReport report;
    const QString id = guestIdOf(state.spec);
    if (id.isEmpty())
        return report.concluded(StageState::Skipped, Message::tr("No guest ID entered"));
    if (isCmanUp(state) && isUnderHa(state) && isManagerRunning(state)) {
        if (guestHost(state).isEmpty())
            report.warn("setup.guest.stopped", Message::tr("Guest %1 is not running.", {id}));
        return report.concluded(StageState::Done, Message::tr("Guest %1 under HA", {id}));
    }
    if (const std::optional<StageReport> waiting = waitingForFencing(state))
        return *waiting;
    if (isUnderHa(state))
        return report.concluded(StageState::Ready, Message::tr("rgmanager to start"));
    if (!firstOf(state).values("storage").contains(u"drbd1"))
        return {.state = StageState::Waiting, .summary = Message::tr("Requires the storage drbd1")};
    if (!isCreated(state)) {
        checkNewGuest(state, report);
        return report.concluded(StageState::Ready, Message::tr("Guest to create"));
    }
    if (hasCdImage(state))
        report.block(
            "setup.guest.cdrom",
            Message::tr(
                "Guest %1 has a CD image, which prevents migration. Install its system from "
                "the console, then remove the image with “qm set %1 --ide2 none,media=cdrom”.",
                {id}));
    return report.concluded(StageState::Ready, Message::tr("Guest to put under HA"));
}

Step createVmStep(const SetupSpec &spec)
{
    const NodeName &node = spec.nodes[0].name;
    const QString id = guestIdOf(spec);
    const double gibibytes = double(mebibytesOf(spec.settings[guestDiskSetting()])) / 1024;
    QStringList words{u"qm"_s,
                      u"create"_s,
                      id,
                      u"--name"_s,
                      spec.settings[guestNameSetting()],
                      u"--memory"_s,
                      spec.settings[guestMemorySetting()],
                      u"--ostype"_s,
                      u"l26"_s,
                      u"--net0"_s,
                      u"virtio,bridge="_s + bridgeOf(spec),
                      u"--virtio0"_s,
                      u"drbd1:"_s + QString::number(gibibytes, 'f', QLocale::FloatingPointShortest),
                      u"--bootdisk"_s,
                      u"virtio0"_s};
    if (isIso(spec))
        words << u"--ide2"_s << imageOf(spec) + u",media=cdrom"_s;
    return testedStep(
        {.title = Message::tr("Create guest %1 on %2", {id, node.text()}), .timeout = 2min},
        {{node, commandLine(words)}},
        {{node, visibleScript(R"(qm config "$1" | grep '^virtio0: drbd1:')", {id}),
          Message::tr("Guest %1 has no disk on drbd1.", {id})}});
}

Step importStep(const SetupSpec &spec)
{
    const NodeName &node = spec.nodes[0].name;
    const QString id = guestIdOf(spec);
    const QString volume = u"/dev/drbd1vg/vm-%1-disk-1"_s.arg(id);
    Command compare = visibleScript(compareScript, {volume, imageOf(spec)});
    compare.timeout = 4h;
    const StateTest copied{node, compare,
                           Message::tr("The guest's disk differs from %1.", {imageOf(spec)})};
    Step step = testedStep(
        {.title = Message::tr("Copy %1 to the guest's disk", {imageOf(spec)}), .timeout = 4h},
        {{node, visibleScript(importScript, {id, volume, imageOf(spec)})}}, {});
    step.verify = [copied](Shell &shell) { return awaitTests(shell, {copied}, 0s); };
    return step;
}

Step startVmStep(const SetupSpec &spec)
{
    const NodeName &node = spec.nodes[0].name;
    const QString id = guestIdOf(spec);
    return testedStep({.title = Message::tr("Start guest %1", {id}), .timeout = 2min},
                      {{node, commandLine({u"qm"_s, u"start"_s, id})}},
                      {{node, visibleScript(R"(qm status "$1" | grep running)", {id}),
                        Message::tr("Guest %1 is not running.", {id})}});
}

std::vector<Step> creationSteps(const SetupState &state)
{
    const SetupSpec &spec = state.spec;
    const NodeName &node = spec.nodes[0].name;
    std::vector<Step> steps{claimStep({node}, recordName(spec))};
    if (!exists(state))
        steps.push_back(createVmStep(spec));
    if (!imageOf(spec).isEmpty() && !isIso(spec))
        steps.push_back(importStep(spec));
    steps.push_back(recordStep(Message::tr("Record that the guest is complete"), {node},
                               recordName(spec), u"created"_s));
    if (isIso(spec))
        steps.push_back(startVmStep(spec));
    return steps;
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
    for (const NodeName &node : state.spec.nodeNames()) {
        if (!state.of(node).has("rgmanager"))
            plan.steps.push_back(testedStep(
                {.title = Message::tr("Start rgmanager on %1", {node.text()}), .timeout = 3min},
                {{node, visibleScript("service rgmanager start")}},
                {{node, visibleScript("service rgmanager status"),
                  Message::tr("rgmanager is not running on %1", {node.text()})}}));
    }
    const StateTest started{state.spec.nodes[0].name,
                            visibleScript(R"(clustat | grep "pvevm:$1 .* started")", {id}),
                            Message::tr("Guest %1 is not running.", {id})};
    plan.steps.push_back(
        watchStep({.title = Message::tr("Wait until rgmanager runs guest %1", {id}),
                   .preview = previewOn(started.on, commandLine({u"clustat"_s})),
                   .timeout = 3min,
                   .mayStopWatching = true},
                  [started](Shell &shell) { return awaitTests(shell, {started}); }));
}

void planVm(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const QString id = guestIdOf(state.spec);
    if (!isUnderHa(state) && !isCreated(state)) {
        plan.title = Message::tr("Create guest %1 on %2", {id, state.spec.nodes[0].name.text()});
        plan.steps = creationSteps(state);
        return;
    }
    plan.title = Message::tr("Put guest %1 under HA", {id});
    if (!guestHost(state).isEmpty())
        warn(plan, "setup.guest.restart",
             Message::tr("rgmanager may restart guest %1 when it takes over.", {id}));
    addHaSteps(state, plan);
}

std::vector<Step> allVmSteps(const SetupSpec &spec)
{
    if (guestIdOf(spec).isEmpty())
        return {};
    const SetupState state = stateAfter(newCluster(spec), fenceDevicesEdit(spec, {}));
    ActionPlan plan;
    plan.steps = creationSteps(state);
    addHaSteps(state, plan);
    return plan.steps;
}
} // namespace

QByteArray vmSurvey(const SetupSpec &spec)
{
    if (guestIdOf(spec).isEmpty())
        return {};
    return "guest=" + quoted(guestIdOf(spec)) + " bridge=" + quoted(bridgeOf(spec))
        + " image=" + quoted(imageOf(spec)) + '\n' + guestSurvey;
}

QString guestIdOf(const SetupSpec &spec)
{
    return spec.settings[guestIdSetting()];
}

NodeName guestHost(const SetupState &state)
{
    QList<NodeName> hosts = state.spec.nodeNames();
    hosts.removeIf([&state](const NodeName &node) {
        return !runningGuests(state.of(node)).contains(guestIdOf(state.spec));
    });
    return hosts.size() == 1 ? hosts.first() : NodeName();
}

std::optional<StageReport> waitingForGuest(const SetupState &state)
{
    const StageReport guest = checkVm(state);
    if (guest.state == StageState::Skipped)
        return guest;
    if (guest.state == StageState::Done && !guestHost(state).isEmpty())
        return std::nullopt;
    return StageReport{.state = StageState::Waiting,
                       .summary = Message::tr("Requires the running guest")};
}

Stage vmStage()
{
    return {.id = "guest",
            .title = Message::tr("First guest"),
            .purpose = Message::tr("Creates a VM on the replicated storage, and has rgmanager "
                                   "restart it when its node fails."),
            .check = checkVm,
            .plan = planVm,
            .undo = nullptr,
            .allSteps = allVmSteps,
            .settings = {guestIdSetting(), guestNameSetting(), guestMemorySetting(),
                         guestDiskSetting(), guestBridgeSetting(), guestImageSetting()}};
}
} // namespace Core::Pve3
