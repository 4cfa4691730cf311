// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/growdiskstage.h"

#include "core/action/steps/testedstep.h"
#include "core/setup/commonsettings.h"
#include "core/setup/debian/firstguest.h"
#include "core/setup/debian/storagesteps.h"
#include "core/setup/repair/resyncsteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr qint64 grownDiskUnit = 1024LL * 1024;

// lvextend fails if the volume already has the size.
constexpr auto extendVolumeScript = R"sh(size=$(blockdev --getsize64 "/dev/$1") || exit
[ "$size" -ge $(($2 * 1048576)) ] || lvextend --size "$2M" "$1")sh";
constexpr auto hasDeviceSizeScript
    = R"sh([ $(($(cat "/sys/class/block/$(basename "$(readlink -f "$1")")/size") / 2048)) -ge "$2" ])sh";
// drbdadm reports success and adds nothing if the peer is disconnected.
constexpr auto resizeDrbdScript
    = R"sh(drbdadm dstate "$1" | grep -x UpToDate/UpToDate && drbdadm resize "$1")sh";
constexpr auto resizeGuestDiskScript = R"sh(size=$(($(cat "/sys/block/${2##*/}/size") / 2))
virsh --connect qemu:///system blockresize "$1" "$2" "${size}KiB")sh";
constexpr auto guestSeesSizeScript
    = R"sh(size=$(LC_ALL=C virsh --connect qemu:///system domblkinfo "$1" "$2" | sed -n 's/^Capacity: *//p')
[ "${size:-0}" -ge $(($3 * 1048576)) ])sh";

// The guest as it will be.
FirstGuest grownGuestOf(const SetupSpec &spec)
{
    FirstGuest guest(spec);
    guest.diskMebibytes = mebibytesOf(spec.settings[grownDiskSetting()]);
    return guest;
}

void checkRoomToGrow(const SetupState &state, const FirstGuest &guest, StageReport &report)
{
    for (const NodeName &node : state.spec.nodeNames()) {
        const MachineSurvey &survey = state.of(node);
        const qint64 free = survey.value("group-free").toLongLong();
        const qint64 missing
            = volumeMebibytes(guest) * grownDiskUnit - survey.value("volume-size").toLongLong();
        if (!hasVolumeTag(survey, ownVolumeTag) || !surveyedReplica(survey).isInSync())
            report.block("setup.storage.sync",
                         Message::tr("%1 is not in sync. See the Replication page.", {guest.name}));
        else if (missing > free)
            report.block("setup.storage.space",
                         Message::tr("%1 has only %2 free. Choose a smaller guest disk.",
                                     {node.text(), Bytes{free}}));
    }
    report.findings.erase(std::unique(report.findings.begin(), report.findings.end()),
                          report.findings.end());
}

StageReport checkDiskGrowth(const SetupState &state)
{
    const FirstGuest guest = grownGuestOf(state.spec);
    if (!state.of(state.spec.nodes[0].name).has("resource-ours"))
        return notRequestedReport();
    const NodeName host = hostOfGuest(state);
    const qint64 size = state.of(host).value("guest-capacity").toLongLong();
    StageReport report;
    if (host.isEmpty())
        return report.withConclusion(StageState::Waiting, Message::tr("Requires a running guest"));
    if (size == 0) // libvirt did not answer
        return {.summary = Message::tr("Not checked")};
    const Message summary = Message::tr("%1 has a disk of %2", {guest.name, Bytes{size}});
    if (guest.diskMebibytes * grownDiskUnit <= size)
        return report.withConclusion(StageState::Done, summary);
    if (!state.isPairUp())
        return waitingForClusterReport();
    checkRoomToGrow(state, guest, report);
    return report.withConclusion(StageState::Ready, summary);
}

QList<StateTest> deviceSizeTests(const SetupSpec &spec, const QString &device, qint64 mebibytes)
{
    QList<StateTest> tests;
    for (const NodeName &node : spec.nodeNames())
        tests.append({node,
                      visibleScript(hasDeviceSizeScript, {device, QString::number(mebibytes)}),
                      Message::tr("%1 has not grown on %2.", {device, node.text()})});
    return tests;
}

// Between two Primaries, DRBD may make the guest's own side the target, which is Inconsistent
// until the new space is in sync.
Step idleSideRoleStep(const FirstGuest &guest, const NodeName &idle, bool promotes)
{
    const QStringList command{u"crm_resource"_s, promotes ? u"--clear"_s : u"--ban"_s,
                              u"--promoted"_s,   u"--resource"_s,
                              guest.cloneId(),   u"--node"_s,
                              idle.text()};
    const QString role = promotes ? u"Primary"_s : u"Secondary"_s;
    const QList<Argument> names{guest.name, role, idle.text()};
    return stepWithStateTests(
        {.title = Message::tr("Make %1 %2 on %3", names),
         .copies = CopyEffects::none(),
         .timeout = 10min,
         .isRecoveryStep = promotes},
        {{idle, commandLine(command)}},
        {{idle, visibleScript(R"(drbdadm role "$1" | grep "^$2")", {guest.name, role}),
          Message::tr("%1 is not %2 on %3.", names)}});
}

void planDiskGrowth(const StageRequest &request, ActionPlan &plan)
{
    const SetupSpec &spec = request.state.spec;
    const FirstGuest guest = grownGuestOf(spec);
    const NodeName host = hostOfGuest(request.state);
    const NodeName idle = spec.peerOf(host).name;
    const QString device = drbdDeviceOf(request.state.of(host));
    plan.title = Message::tr("Grow the disk of %1 to %2",
                             {guest.name, Bytes{guest.diskMebibytes * grownDiskUnit}});
    plan.confirmation = {ConfirmationKind::TypeName, guest.name, false};
    plan.changes.dataUnpredicted = true;
    warn(plan, "setup.grow.final",
         Message::tr("A disk cannot shrink again. There is no failover for %1 until the new space "
                     "is in sync. Afterwards, enlarge the partitions inside the guest.",
                     {guest.name}));
    const Command extend = visibleScript(extendVolumeScript,
                                         {guest.volume(), QString::number(volumeMebibytes(guest))});
    plan.steps.push_back(stepWithStateTests(
        {.title = Message::tr("Extend %1 on both nodes", {guest.backingDevice()}),
         .copies = CopyEffects::none(),
         .timeout = 3min},
        {{idle, extend}, {host, extend}},
        deviceSizeTests(spec, guest.backingDevice(), volumeMebibytes(guest))));
    const bool hasTwoPrimaries = request.state.of(host).has("two-primaries");
    if (hasTwoPrimaries)
        plan.steps.push_back(idleSideRoleStep(guest, idle, false));
    plan.steps.push_back(
        stepWithStateTests({.title = Message::tr("Resize the DRBD resource %1", {guest.name}),
                            .copies = CopyEffects::none(),
                            .timeout = 5min},
                           {{host, visibleScript(resizeDrbdScript, {guest.name})}},
                           deviceSizeTests(spec, device, guest.diskMebibytes)));
    plan.steps.push_back(awaitBothUpToDateStep(idle, host, guest.name));
    if (hasTwoPrimaries)
        plan.steps.push_back(idleSideRoleStep(guest, idle, true));
    plan.steps.push_back(stepWithStateTests(
        {.title = Message::tr("Tell %1 its new size", {guest.name}),
         .copies = CopyEffects::none(),
         .timeout = 3min},
        {{host, visibleScript(resizeGuestDiskScript, {guest.name, device})}},
        {{host,
          visibleScript(guestSeesSizeScript,
                        {guest.name, device, QString::number(guest.diskMebibytes)}),
          Message::tr("%1 has not grown on %2.", {guest.name, host.text()})}}));
}
} // namespace

Setting grownDiskSetting()
{
    Setting setting = guestDiskSetting();
    setting.key = "grownDisk";
    setting.label = Message::tr("New size");
    setting.defaultValue = "";
    setting.example = "64G";
    return setting;
}

Stage growDiskStage()
{
    return {.id = "grow-disk",
            .title = Message::tr("Disk growth"),
            .purpose = Message::tr("Enlarges the disk of a guest on both nodes while it runs."),
            .check = checkDiskGrowth,
            .plan = planDiskGrowth,
            .undo = nullptr,
            .allSteps = [](const SetupSpec &) { return std::vector<Step>(); },
            .settings = {guestNameSetting(), grownDiskSetting()},
            .isRepair = true};
}
} // namespace Core
