// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/zfsdiskplan.h"

#include "core/action/node/nodedraft.h"
#include "core/action/steps/testedstep.h"
#include "core/base/nodescript.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/diskproblems.h"
#include "core/model/health/poolreport.h"
#include "core/parse/zpoolstatus.h"
#include "core/stack/pve/zfsdisksurvey.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// With "sgdisk -R", swapped arguments erase the good disk. Here it is only ever read.
constexpr auto copyTableScript = R"sh(mkdir -p "${3%/*}" && sgdisk --pretend --backup="$3" "$1" &&
sgdisk --load-backup="$3" --move-second-header --randomize-guids --disk-guid="$4" "$2" && udevadm settle)sh";

// The tool takes the partition's type and UUID from udev. It needs the mode only with UEFI.
constexpr auto bootLoaderScript = R"sh(mode=
if [ -d /sys/firmware/efi ] && proxmox-boot-tool status | grep -q 'grub (versions'; then mode=grub; fi
[ "$(lsblk -no FSTYPE "$1")" = vfat ] || proxmox-boot-tool format "$1" || exit
udevadm settle && proxmox-boot-tool init "$1" $mode && proxmox-boot-tool clean)sh";

constexpr auto isBootPartitionScript
    = R"sh(uuid=$(lsblk -no UUID "$1") && grep -qxF "${uuid:?}" /etc/kernel/proxmox-boot-uuids)sh";
constexpr auto isPoolMemberScript = R"sh(zpool status -P "$1" | grep -qF "$2")sh";

// ZFS removes the old member a few seconds after the resilver, and starts one as late.
constexpr auto resilverPatience = 2min;

struct DiskReplacement {
    NodeName node;
    QString pool;
    ZfsDiskSurvey survey;
    ModelDisk model = {};
    SurveyedDisk disk = {};
    bool isPartitioned = false; // by an earlier attempt
};

// An interrupted write would leave a disk that is neither blank nor recognisable.
Step diskWriteStep(const DiskReplacement &job, const Message &title, Command write,
                   const Command &test)
{
    write.timeout = 10min;
    return stepWithStateTests(
        {.title = title, .copies = CopyEffects::none(), .timeout = 11min, .pointOfNoReturn = true},
        {{job.node, detachedCommand(write)}},
        {{job.node, test, Message::tr("%1 does not report the change yet", {job.node.text()})}});
}

Expected<void> followResilver(Shell &shell, const DiskReplacement &job)
{
    const Command status = commandLine({u"zpool"_s, u"status"_s, u"-g"_s, job.pool});
    std::chrono::milliseconds resilveringAt = shell.clock().elapsed();
    do {
        const Expected<ZfsPoolReports> reports
            = runChecked(shell, job.node, status).and_then([](const CommandOutput &output) {
                  return parseZpoolStatus(output.out);
              });
        const ZfsPoolReport pool = reports ? reports->value(0) : ZfsPoolReport();
        if (pool.scan == ZfsScan::Resilvering) {
            resilveringAt = shell.clock().elapsed();
            shell.reportProgress({scanSummaryOf(pool), pool.scanPercent.value_or(0) / 100.0});
        } else if (pool.hasDataErrors) {
            return conditionNotMetError(
                Message::tr("ZFS could not repair some data of %1. Run “zpool status -v %1” on %2",
                            {job.pool, job.node.text()}));
        } else if (!pool.disks.isEmpty()
                   && !firstWith(pool.disks, &ZfsDisk::name, job.survey.failedGuid)) {
            return {};
        } else if (shell.clock().elapsed() - resilveringAt > resilverPatience) {
            if (!reports)
                return tl::unexpected(reports.error());
            return conditionNotMetError(Message::tr(
                "The new disk has not replaced the old one. Run “zpool status %1” on %2",
                {job.pool, job.node.text()}));
        }
    } while (shell.sleepFor(5s));
    return conditionNotMetError(Message::tr("The resilver has not finished yet."));
}

// The boot loader comes before the resilver, so that no member of the pool ever lacks one.
std::vector<Step> diskReplacementSteps(const DiskReplacement &job)
{
    const QString &device = job.disk.device;
    const bool hasTable = job.model.partition != 0;
    const QString member = hasTable ? partitionOf(device, job.model.partition) : device;
    std::vector<Step> steps;
    if (hasTable && !job.isPartitioned)
        steps.push_back(diskWriteStep(
            job, Message::tr("Copy the partition table of %1 to the new disk", {job.model.disk}),
            visibleScript(copyTableScript,
                          {job.model.disk, device, u"/var/lib/binome/%1.gpt"_s.arg(job.pool),
                           replacementTableGuid(job.survey.failedGuid)}),
            commandLine({u"test"_s, u"-b"_s, member})));
    if (hasTable && job.model.bootPartition != 0) {
        const QString boot = partitionOf(device, job.model.bootPartition);
        steps.push_back(diskWriteStep(job, Message::tr("Install the boot loader on the new disk"),
                                      visibleScript(bootLoaderScript, {boot}),
                                      visibleScript(isBootPartitionScript, {boot})));
    }
    steps.push_back(diskWriteStep(
        job, Message::tr("Replace %1 in %2", {job.survey.failedName, job.pool}),
        commandLine({u"zpool"_s, u"replace"_s, job.pool, job.survey.failedGuid, member}),
        visibleScript(isPoolMemberScript, {job.pool, member})));
    if (!job.isPartitioned)
        steps.front() = withUnusedDiskCheck(job.node, job.disk, std::move(steps.front()));
    steps.push_back(watchStep({.title = Message::tr("Wait for the resilver of %1", {job.pool}),
                               .copies = CopyEffects::none(),
                               .preview = u"zpool status "_s + job.pool,
                               .timeout = 168h,
                               .mayStopWatching = true},
                              [job](Shell &shell) { return followResilver(shell, job); }));
    return steps;
}

bool isPartitionedFor(const DiskReplacement &job, const ZfsCandidate &candidate)
{
    return !candidate.isInUse && candidate.tableGuid == replacementTableGuid(job.survey.failedGuid);
}

// Empty if the disk can be used.
Message newDiskObstacle(const DiskReplacement &job, const ZfsCandidate &candidate)
{
    const SurveyedDisk &disk = candidate.disk;
    if (candidate.isInPool)
        return Message::tr("%1 is a working disk of %2. Do not remove or erase it",
                           {disk.device, job.pool});
    if (!disk.uses.isEmpty() && !isPartitionedFor(job, candidate))
        return diskInUseText(job.node, disk.device, disk);
    if (disk.size < job.model.neededSize.value)
        return Message::tr(
            "%1 is too small: it has %2 bytes, and %3 are needed",
            {disk.device, QString::number(disk.size), QString::number(job.model.neededSize.value)});
    if (disk.sectorSize != job.model.sectorSize)
        return Message::tr("%1 has %2-byte sectors, but %3 has %4-byte sectors",
                           {disk.device, QString::number(disk.sectorSize), job.model.disk,
                            QString::number(job.model.sectorSize)});
    return {};
}

// Prefers the disk of an interrupted attempt, then the smallest.
void chooseNewDisk(ActionPlan &plan, DiskReplacement &job, const QString &wanted)
{
    QList<ZfsCandidate> usable;
    MessageList obstacles;
    for (const ZfsCandidate &candidate : std::as_const(job.survey.candidates)) {
        if (!wanted.isEmpty() && !candidate.isWanted)
            continue;
        if (const Message obstacle = newDiskObstacle(job, candidate); obstacle.isEmpty())
            usable << candidate;
        else
            obstacles << obstacle;
    }
    if (usable.isEmpty()) {
        if (wanted.isEmpty())
            block(plan, "disk.new",
                  Message::tr("%1 has no suitable disk. Install a blank one of at least %2",
                              {job.node.text(), job.model.neededSize}));
        else if (obstacles.isEmpty())
            block(plan, "disk.new",
                  Message::tr("%1 has no disk named %2.", {job.node.text(), wanted}));
        for (const Message &obstacle : std::as_const(obstacles))
            block(plan, "disk.unsuitable", obstacle);
        return;
    }
    const ZfsCandidate &chosen = *std::ranges::min_element(
        usable, std::ranges::less(), [&job](const ZfsCandidate &candidate) {
            return std::pair(!isPartitionedFor(job, candidate), candidate.disk.size);
        });
    job.disk = chosen.disk;
    job.isPartitioned = isPartitionedFor(job, chosen);
    if (usable.size() > 1)
        note(plan, "disk.several",
             Message::tr("Several disks would do. To choose another, run “binomectl node CLUSTER "
                         "replace-disk %1 %2 SERIAL”",
                         {job.node.text(), job.pool}));
}

// Empty if the pool has a member that this plan can replace.
Message poolObstacle(const DiskReplacement &job)
{
    const ZfsDiskSurvey &survey = job.survey;
    const QList<Argument> names{job.pool, job.node.text()};
    if (survey.suspects.size() > 1)
        return Message::tr(
            "Several disks of %1 have errors: %3. Compare their SMART status. Then run "
            "“zpool clear %1 DISK” on %2 for each disk that stays for now",
            names + QList<Argument>{survey.suspects});
    if (survey.failedGuid.isEmpty())
        return Message::tr("No disk of a mirror or RAID-Z group in %1 on %2 has failed", names);
    if (survey.isReplacing)
        return Message::tr("A disk of %1 is already being replaced. Run “zpool status %1” on %2",
                           names);
    if (!survey.model)
        return Message::tr("No working disk of %1 on %2 can serve as the model for the new one",
                           names);
    if (survey.isRootPool && survey.model->bootPartition == 0)
        return Message::tr("%2 boots from %1, but no working disk has a boot partition that "
                           "proxmox-boot-tool manages. See “proxmox-boot-tool status”",
                           names);
    return {};
}

ActionPlan completedDiskPlan(ActionPlan plan, const QString &pool,
                             const Expected<CommandOutput> &output)
{
    const Verb verb = plan.verb.value_or(Verb());
    const Expected<ZfsDiskSurvey> survey
        = checkExitStatus(verb.node, zfsDiskSurveyCommand(pool, verb.disk), output)
              .and_then([&verb](const CommandOutput &reply) {
                  return parseZfsDiskSurvey(reply.out, verb.disk);
              });
    DiskReplacement job{verb.node, pool, survey.value_or(ZfsDiskSurvey())};
    if (const Message obstacle = survey ? poolObstacle(job) : survey.error().what;
        !obstacle.isEmpty()) {
        block(plan, "disk.pool", obstacle);
        return plan;
    }
    note(plan, "disk.replaced", job.survey.suspects.constFirst());
    job.model = job.survey.model.value_or(ModelDisk());
    chooseNewDisk(plan, job, verb.disk);
    if (plan.blocked())
        return plan;
    plan.confirmation = {ConfirmationKind::TypeName,
                         warnOfOverwrite(verb.node, job.disk.device, job.disk, plan), false};
    plan.needs = UserRole::Administrator;
    plan.steps = diskReplacementSteps(job);
    return plan;
}
} // namespace

ActionPlan planZfsDiskReplacement(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan
        = nodePlan(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Replace a ZFS disk of %1"));
    if (plan.blocked())
        return plan;
    plan.changes.dataUnpredicted = true;
    const ZfsPoolReports *reports = freshFact(snapshot, verb.node, &Machine::zfsReports);
    const ZfsPoolReport *pool = !reports ? nullptr : firstOf(*reports, [&verb](const auto &report) {
        return needsDiskReplacement(report)
            && (verb.resource.isEmpty() || verb.resource.text() == report.name);
    });
    if (!reports)
        block(plan, "disk.pool",
              Message::tr("“zpool status” has not been read on %1 yet", {verb.node.text()}));
    else if (!pool)
        block(plan, "disk.pool",
              firstWith(*reports, &ZfsPoolReport::scan, ZfsScan::Resilvering)
                  ? Message::tr("A resilver is running on %1. Wait until it has finished",
                                {verb.node.text()})
                  : Message::tr("No ZFS disk of %1 needs a replacement", {verb.node.text()}));
    else
        plan.query = PlanQuery{verb.node, zfsDiskSurveyCommand(pool->name, verb.disk),
                               std::bind_front(completedDiskPlan, plan, pool->name)};
    return plan;
}
} // namespace Core
