// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/repair/backingsteps.h"

#include "core/setup/debian/firstguest.h"
#include "core/setup/drbdsteps.h"
#include "core/setup/repair/resourcefileedit.h"
#include "core/setup/setupsteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The mappings of a removed disk stay in the kernel, where they would block the names of the new
// volumes. dmsetup refuses one that is open. The signals are ignored so that a lost connection
// cannot leave a disk half initialized.
constexpr auto recreateGroupScript = R"sh(trap '' HUP PIPE
group=$1 disk=$2; shift 2
! vgs "$group" >/dev/null 2>&1 || { echo "The volume group $group exists" >&2; exit 1; }
for link in "/dev/$group"/*; do
  [ ! -b "$link" ] || dmsetup remove "$link" || exit
  [ ! -L "$link" ] || rm -f "$link"
done
rmdir "/dev/$group" 2>/dev/null
vgcreate "$@" "$group" "$disk" </dev/null)sh";

constexpr auto recreateVolumeScript = R"sh(trap '' HUP PIPE
volume=$1 mebibytes=$2; shift 2
lvcreate "$@" --size "${mebibytes}M" --name "${volume#*/}" "${volume%/*}" </dev/null)sh";

constexpr auto repartitionScript = R"sh(trap '' HUP PIPE
parted -s "$@" && udevadm settle)sh";

// drbdadm must accept the new file before it replaces the old one.
constexpr auto installResourceScript = R"sh(trap 'rm -f "$1.binome"' EXIT
drbdadm -c "$1.binome" dump "$2" >/dev/null </dev/null && chmod --reference="$1" "$1.binome" &&
  chown --reference="$1" "$1.binome" && mv -f "$1.binome" "$1")sh";

constexpr auto isHiddenScript = R"sh(scanned=$(lvmdiskscan 2>/dev/null) || exit
! echo "$scanned" | awk '$1 ~ "^/dev/" { print $1 }' |
  xargs -r -n 1 readlink -f | grep -xF "$(readlink -f "$1")")sh";

StateTest blockDeviceTest(const NodeName &node, const QString &device)
{
    return {node, commandLine({u"test"_s, u"-b"_s, device}),
            Message::tr("%1 does not exist on %2.", {device, node.text()})};
}

// The storage stage recognizes its group and volumes by a tag.
QStringList tagArguments(const QString &group)
{
    if (group != QLatin1StringView(guestVolumeGroup))
        return {};
    return {u"--addtag"_s, QString::fromLatin1(ownVolumeTag)};
}

std::vector<Step> logicalVolumeSteps(const DiskReplacement &replacement)
{
    const NodeName &node = replacement.node;
    const SurveyedDisk &disk = replacement.newDisk.disk;
    const QList<VolumeReplacement> volumes = replacement.volumesToCreate();
    const QString group = logicalVolumeOf(volumes.first().device).section(u'/', 0, 0);
    std::vector<Step> steps;
    if (replacement.initializesDisk) {
        const QStringList arguments{group, disk.device};
        const Step create = stepWithStateTests(
            {.title = Message::tr("Create the volume group %1", {group}),
             .copies = CopyEffects::none(),
             .timeout = 2min},
            {{node, visibleScript(recreateGroupScript, arguments + tagArguments(group))}},
            {{node, visibleScript(R"(pvs --noheadings -o vg_name "$2" | grep -wF "$1")", arguments),
              Message::tr("%1 on %2 is not in the volume group.", {disk.device, node.text()})}});
        steps.push_back(withUnusedDiskCheck(node, disk, create));
    }
    for (const VolumeReplacement &volume : volumes) {
        const QStringList arguments{logicalVolumeOf(volume.device),
                                    QString::number(volume.requiredMebibytes())};
        steps.push_back(stepWithStateTests(
            {.title = Message::tr("Create %1 on %2", {volume.device, node.text()}),
             .copies = CopyEffects::none(),
             .timeout = 2min},
            {{node, visibleScript(recreateVolumeScript, arguments + tagArguments(group))}},
            {blockDeviceTest(node, volume.device)}));
    }
    return steps;
}

Step partitionStep(const DiskReplacement &replacement)
{
    const NodeName &node = replacement.node;
    const SurveyedDisk &disk = replacement.newDisk.disk;
    QStringList arguments{disk.device, u"unit"_s, u"MiB"_s, u"mklabel"_s, u"gpt"_s};
    QList<StateTest> tests;
    qint64 start = 1;
    for (const VolumeReplacement &volume : replacement.volumesToCreate()) {
        const qint64 end = start + volume.requiredMebibytes();
        arguments << u"mkpart"_s << volume.partitionName() << QString::number(start)
                  << QString::number(end);
        tests << blockDeviceTest(node, volume.device);
        start = end;
    }
    return withUnusedDiskCheck(
        node, disk,
        stepWithStateTests({.title = Message::tr("Partition %1 on %2", {disk.device, node.text()}),
                            .copies = CopyEffects::none(),
                            .timeout = 3min},
                           {{node, visibleScript(repartitionScript, arguments)}}, tests));
}

// After the resync, LVM would also find the replicated volume group on the backing device, and
// could write to it, bypassing DRBD.
std::vector<Step> backingFilterSteps(const SetupState &state, const DiskReplacement &replacement,
                                     ActionPlan &plan)
{
    const NodeName &node = replacement.node;
    const QByteArray before = state.of(node).decoded("current-lvm-conf");
    QStringList patterns;
    QList<StateTest> tests;
    QStringList preview;
    for (const VolumeReplacement &volume : replacement.volumes) {
        if (!volume.good.holdsLvm || volume.good.kind == BackingKind::LogicalVolume)
            continue;
        const QString pattern = QString(volume.device).replace(u'+', u'.');
        if (!before.contains(pattern.toUtf8()))
            patterns << u"r|^%1$|"_s.arg(pattern);
        tests.append({node, visibleScript(isHiddenScript, {volume.device}),
                      Message::tr("LVM on %1 would access %2 without DRBD. Reject all names of "
                                  "this device in the filter of lvm.conf, then run this stage "
                                  "again.",
                                  {node.text(), volume.device})});
        preview << previewOn(node, tests.last().command);
    }
    std::vector<Step> steps;
    if (tests.isEmpty())
        return steps;
    if (const auto fault = lvmConfFault(node, state.of(node), "current-lvm-conf"))
        block(plan, "setup.storage.lvm", *fault);
    if (before.isEmpty()) // the node has no LVM
        return steps;
    // The LVM of Proxmox VE 3.0 predates global_filter.
    const QString key
        = state.of(node).value("platform") == u"pve3" ? u"filter"_s : u"global_filter"_s;
    if (const QByteArray after = withLvmFilter(before, patterns, key);
        !patterns.isEmpty() && !after.isEmpty())
        steps.push_back(writeStep({node, u"/etc/lvm/lvm.conf"_s, after}, before));
    steps.push_back(readOnlyStep({.title = Message::tr("Check that LVM ignores the new disk"),
                                  .copies = CopyEffects::none(),
                                  .preview = preview.join(u'\n'),
                                  .timeout = 2min},
                                 [tests](Shell &shell) { return awaitTests(shell, tests, 0s); }));
    return steps;
}

// The survey has the file without its secret, so the step reads the file again.
Step resourceFileStep(const NodeName &node, const SurveyedVolume &volume,
                      const BackingChange &change)
{
    const QString path = volume.file;
    Step step = stepWithStateTests(
        {.title
         = Message::tr("Change the disk of %1 in %2 on %3", {volume.target, path, node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 2min},
        {{node, visibleScript(installResourceScript, {path, change.resource})}},
        {{node,
          visibleScript(R"(drbdadm dump "$1" | grep -cF "$2")", {change.resource, change.device}),
          Message::tr("%1 on %2 does not name the new disk.", {path, node.text()})}});
    step.execute = [=, install = step.execute](Shell &shell) {
        return readSecretFile(shell, node, path)
            .and_then([&](const QByteArray &text) { return withBackingDevice(text, change); })
            .and_then([&](const QByteArray &text) {
                return runExpectingSuccess(
                    shell, node, writeCommand({node, path + u".binome"_s, text, u"600"_s}));
            })
            .and_then([&] { return install(shell); });
    };
    return step;
}

// The failed node is updated last, because this part is considered done once its file names the new
// device.
std::vector<Step> resourceFileSteps(const SetupState &state, const DiskReplacement &replacement,
                                    ActionPlan &plan)
{
    std::vector<Step> steps;
    for (const VolumeReplacement &volume : replacement.volumes) {
        if (volume.device == volume.failed.backing)
            continue;
        const BackingChange change{.resource = volume.failed.resource(),
                                   .volume = volume.failed.number(),
                                   .host = state.of(replacement.node).value("hostname"),
                                   .device = volume.device};
        for (const NodeName &node : {replacement.peer, replacement.node}) {
            const SurveyedVolume &side = node == replacement.peer ? volume.good : volume.failed;
            const Expected<QByteArray> after = withBackingDevice(side.fileText, change);
            if (!after) {
                block(plan, "replace.file", after.error().what);
                return {};
            }
            if (*after == side.fileText)
                continue;
            steps.push_back(resourceFileStep(node, side, change));
            steps.back().info.preview.prepend(fileDiff(side.file, side.fileText, *after) + u'\n');
        }
    }
    return steps;
}
} // namespace

std::vector<Step> backingSteps(const SetupState &state, const DiskReplacement &replacement,
                               ActionPlan &plan)
{
    const MachineSurvey &survey = state.of(replacement.node);
    std::vector<Step> steps;
    if (replacement.layout == BackingKind::LogicalVolume)
        steps = logicalVolumeSteps(replacement);
    if (replacement.layout == BackingKind::Partition && replacement.initializesDisk) {
        if (!survey.has("has-parted"))
            steps.push_back(installStep(replacement.node, {{"parted", "parted"}}, survey));
        steps.push_back(partitionStep(replacement));
    }
    append(steps, backingFilterSteps(state, replacement, plan));
    append(steps, resourceFileSteps(state, replacement, plan));
    if (replacement.layout == BackingKind::Disk && !plan.blocked() && !steps.empty())
        steps.back()
            = withUnusedDiskCheck(replacement.node, replacement.newDisk.disk, steps.back());
    return steps;
}
} // namespace Core
