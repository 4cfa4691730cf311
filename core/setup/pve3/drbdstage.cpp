// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/drbdstage.h"

#include "core/setup/commonsettings.h"
#include "core/setup/pve3/drbdfiles.h"
#include "core/setup/pve3/ipmistage.h"
#include "core/setup/pve3/nodesstage.h"
#include "core/setup/pve3/records.h"
#include "core/setup/unuseddisk.h"

#include <algorithm>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr qint64 mebibyte = 1024LL * 1024;
constexpr qint64 smallestPartition = 32; // MiB

constexpr auto storageSurvey = R"sh(sed -n 's/^lvm: */storage /p' /etc/pve/storage.cfg
for resource in $(timeout 10 drbdadm sh-resources); do
  fact drbd-resource "$resource"
  fact "$resource-state" "$(for query in cstate role dstate; do timeout 10 drbdadm $query $resource; done | tr '\n' ' ')"
done
holds drbd-files grep -rs '^[[:space:]]*resource ' /etc/drbd.conf /etc/drbd.d
)sh";

// Runs after the probes of the disk, which set $stable.
constexpr auto partitionSurvey = R"sh(for number in 1 2; do
  case $stable in '') break;; */by-*/*) part=$stable-part$number;; *[0-9]) part=${stable}p$number;; *) part=$stable$number;; esac
  fact partition "$(blkid -p -o value -s PART_ENTRY_NAME "$part")"
  [ "$(blkid -p -o value -s TYPE "$part")" != drbd ] || fact metadata r$number
  [ ! -s /etc/drbd.d/r$number.res ] || fact resource-file r$number
done
grep -q '^lvm: *drbd2$' /etc/pve/storage.cfg || encoded lvm-conf cat /etc/lvm/lvm.conf
)sh";

// The names mark the partitions as setup's own.
constexpr auto partitionScript = R"(parted -s "$1" unit MiB mklabel gpt \
  mkpart binome-r1 1 "$2" mkpart binome-r2 "$2" "$3")";
constexpr auto hasNameScript = R"(blkid -p -o value -s PART_ENTRY_NAME "$1" | grep -x "$2")";

// With the package's default, drbdadm asks a question or reports to its vendor.
constexpr auto enableScript = R"(sed -i 's/usage-count  *\(yes\|ask\);/usage-count no;/' \
  /etc/drbd.d/global_common.conf && update-rc.d drbd defaults)";

constexpr auto createGroupScript
    = R"(vgs "$1" >/dev/null 2>&1 || { pvcreate "$2" && vgcreate "$1" "$2"; } </dev/null)";
constexpr auto seesGroupScript = R"sh(vgscan >/dev/null 2>&1
volumes=$(pvs --noheadings -o pv_name,vg_name 2>&1)
echo "$volumes" | grep "/$1  *$2" && ! echo "$volumes" | grep -i duplicate)sh";

QString diskOf(const SetupState &state, const NodeName &node)
{
    const QString found = surveyedDisk(state.of(node)).device;
    return found.isEmpty() ? state.spec.node(node).settings[diskSetting()] : found;
}

QList<NodeName> nodesWithout(const SetupState &state, const char *fact, const QString &value)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    nodes.removeIf(
        [&](const NodeName &node) { return state.of(node).values(fact).contains(value); });
    return nodes;
}

// Partitions that an earlier installation left are data like any other.
QList<NodeName> nodesToPartition(const SetupState &state)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    nodes.removeIf([&state](const NodeName &node) {
        return recordOn(state, node, u"storage"_s) == diskOf(state, node).section(u'/', -1)
            && state.of(node).values("partition") == QStringList{u"binome-r1"_s, u"binome-r2"_s};
    });
    return nodes;
}

// GPT takes the first and the last MiB.
qint64 partitionMebibytes(const SetupState &state)
{
    const qint64 smaller = std::min(surveyedDisk(state.of(state.spec.nodes[0].name)).size,
                                    surveyedDisk(state.of(state.spec.nodes[1].name)).size);
    return std::max<qint64>(0, smaller / mebibyte - 2) / 2;
}

QString stateOf(const SetupState &state, const NodeName &node, const QString &resource)
{
    return state.of(node).facts.value(resource + u"-state"_s).value(0);
}

StageReport checkFinishedStorage(const SetupState &state)
{
    StageReport report;
    for (const QString &resource : {u"r1"_s, u"r2"_s}) {
        const QString seen = stateOf(state, state.spec.nodes[0].name, resource);
        if (!seen.contains(u" Primary/Primary ") || seen.contains(u"Diskless"))
            report.block("setup.drbd.degraded",
                         Message::tr("%1 is not replicated between two Primary nodes. Repair it on "
                                     "the Replication page.",
                                     {resource}));
    }
    return report.concluded(StageState::Done, Message::tr("r1 and r2, dual-primary"));
}

void checkNewStorage(const SetupState &state, StageReport &report)
{
    if (!state.spec.hasReplicationLink())
        report.block(
            "setup.drbd.link",
            Message::tr(
                "DRBD requires the replication addresses. Enter them in the Network stage."));
    checkUnusedDisks(state, nodesToPartition(state), report);
    if (!report.isBlocked() && partitionMebibytes(state) < smallestPartition)
        report.block("setup.disk.small",
                     Message::tr("The disks are too small for two partitions."));
    for (const NodeName &node : state.spec.nodeNames()) {
        if (state.spec.hasReplicationLink() && !state.of(node).has("replication-ping"))
            report.block(
                "setup.link.down",
                Message::tr("%1 cannot ping %2. Check the cable, the switch and the firewall.",
                            {node.text(), state.spec.peerOf(node).replicationAddress}));
        if (!report.isBlocked()
            && withHiddenPartitions(state.of(node).decoded("lvm-conf"), diskOf(state, node))
                   .isEmpty())
            report.block(
                "setup.lvm.conf",
                Message::tr("/etc/lvm/lvm.conf on %1 has no devices section. Restore the file.",
                            {node.text()}));
    }
    if (usesDrbdFencing(state.spec))
        report.warn(
            "setup.drbd.fencing",
            Message::tr(
                "If the replication link fails, one node is fenced. If the lost node cannot be "
                "fenced, I/O stays frozen on the other until you run “drbdadm resume-io all”."));
    else
        report.warn(
            "setup.drbd.unfenced",
            Message::tr(
                "If the replication link fails, both nodes keep writing. The result is a split "
                "brain, and a failover or migration then starts guests on old data."));
}

StageReport checkDrbd(const SetupState &state)
{
    StageReport report;
    const QList<NodeName> nodes = state.spec.nodeNames();
    const bool isOurs = isRecorded(state, u"storage"_s);
    if (!isOurs && (state.of(nodes[0]).has("drbd-files") || state.of(nodes[1]).has("drbd-files")))
        return report.concluded(StageState::Done, Message::tr("Existing DRBD resources"));
    const QStringList storage = state.of(nodes[0]).values("storage");
    if (isOurs && storage.contains(u"drbd2"))
        return checkFinishedStorage(state);
    if (diskOf(state, nodes[0]).isEmpty() && diskOf(state, nodes[1]).isEmpty()) {
        listDisks(state, report);
        return report.concluded(StageState::Skipped, Message::tr("No disk entered"));
    }
    if (const std::optional<StageReport> waiting = waitingForFencing(state))
        return *waiting;
    if (!isOurs && (storage.contains(u"drbd1") || storage.contains(u"drbd2")))
        report.block(
            "setup.drbd.storage",
            Message::tr("A storage named drbd1 or drbd2 already exists. Remove it first."));
    checkNewStorage(state, report);
    return report.concluded(StageState::Ready,
                            nodesToPartition(state).isEmpty() ? Message::tr("Storage to complete")
                                                              : Message::tr("Storage to create"));
}

std::vector<Step> partitionSteps(const SetupState &state, const NodeName &node)
{
    const QString disk = diskOf(state, node);
    const qint64 size = partitionMebibytes(state);
    // The runbook does not know the size.
    const QStringList ends = size > 0
        ? QStringList{QString::number(1 + size), QString::number(1 + 2 * size)}
        : QStringList{u"50%"_s, u"100%"_s};
    QList<StateTest> tests;
    for (const int number : {1, 2})
        tests.append(
            {node,
             visibleScript(hasNameScript, {partitionOf(disk, number), u"binome-r%1"_s.arg(number)}),
             Message::tr("The partition %1 did not appear on %2.",
                         {partitionOf(disk, number), node.text()})});
    const Step partition = testedStep(
        {.title = Message::tr("Create two partitions on %1 of %2", {disk, node.text()}),
         .timeout = 1min},
        {{node, visibleScript(partitionScript, QStringList{disk} + ends)}}, tests);
    return {recordStep(Message::tr("Record the start of this stage"), {node}, u"storage"_s,
                       disk.section(u'/', -1)),
            onUnusedDisk(state, node, partition)};
}

std::vector<Step> nodeFileSteps(const SetupState &state, const NodeName &node)
{
    std::vector<Step> steps;
    const QByteArray before
        = state.of(node).has("lvm-conf") ? state.of(node).decoded("lvm-conf") : "devices {\n}\n";
    if (const QByteArray after = withHiddenPartitions(before, diskOf(state, node)); after != before)
        steps.push_back(writeStep({node, u"/etc/lvm/lvm.conf"_s, after}, before));
    if (usesDrbdFencing(state.spec))
        steps.push_back(writeStep(fenceHandler(state.spec, node), {}));
    steps.push_back(
        testedStep({.title = Message::tr("Enable DRBD on %1", {node.text()})},
                   {{node, visibleScript(enableScript)}},
                   {{node, visibleScript("grep 'usage-count  *no;' /etc/drbd.d/global_common.conf"),
                     Message::tr("Set “usage-count no” in the global section of DRBD on %1.",
                                 {node.text()})}}));
    return steps;
}

std::vector<Step> resourceSteps(const SetupState &state, int number)
{
    const QList<NodeName> nodes = state.spec.nodeNames();
    const QString resource = u"r%1"_s.arg(number);
    const DrbdResourceFile file
        = resourceFile(state.spec, number,
                       {{nodes[0], diskOf(state, nodes[0])}, {nodes[1], diskOf(state, nodes[1])}});
    std::vector<Step> steps;
    const QList<NodeName> lacking = nodesWithout(state, "resource-file", resource);
    if (lacking.size() == 2)
        steps.push_back(writeDrbdResourceStep(file, nodes));
    else if (lacking.size() == 1)
        steps.push_back(
            copyDrbdResourceStep(file.path, state.spec.peerOf(lacking[0]).name, lacking[0]));
    for (const NodeName &node : nodesWithout(state, "metadata", resource))
        steps.push_back(
            createDrbdMetadataStep(node, resource, partitionOf(diskOf(state, node), number)));
    steps.push_back(connectDrbdStep(nodes, resource));
    if (!(stateOf(state, nodes[0], resource) + stateOf(state, nodes[1], resource))
             .contains(u"UpToDate"))
        steps.push_back(startFirstSyncStep(nodes[0], resource));
    return steps;
}

std::vector<Step> sharingSteps(const SetupState &state, int number)
{
    const QList<NodeName> nodes = state.spec.nodeNames();
    const QString resource = u"r%1"_s.arg(number);
    const QString storage = u"drbd%1"_s.arg(number);
    const QString group = storage + u"vg"_s;
    const Command promote = commandLine({u"drbdadm"_s, u"primary"_s, resource});
    QList<StateTest> seeGroup;
    for (const NodeName &node : nodes)
        seeGroup.append(
            {node, visibleScript(seesGroupScript, {storage, group}),
             Message::tr(
                 "%1 does not see %2 through DRBD alone. Check the filter in /etc/lvm/lvm.conf.",
                 {node.text(), group})});
    std::vector<Step> steps{
        awaitDrbdSyncStep(nodes[0], resource),
        testedStep(
            {.title = Message::tr("Make %1 Primary on both nodes", {resource})},
            {{nodes[0], promote}, {nodes[1], promote}},
            {{nodes[0], visibleScript(R"(drbdadm role "$1" | grep -x Primary/Primary)", {resource}),
              Message::tr("%1 is not Primary on both nodes.", {resource})}}),
        testedStep({.title = Message::tr("Create the volume group %1", {group}), .timeout = 2min},
                   {{nodes[0], visibleScript(createGroupScript, {group, u"/dev/"_s + storage})}},
                   seeGroup)};
    if (!state.of(nodes[0]).values("storage").contains(storage))
        steps.push_back(testedStep(
            {.title = Message::tr("Add the shared storage %1", {storage}), .timeout = 1min},
            {{nodes[0],
              visibleScript(
                  R"(pvesm add "$1" --type lvm --vgname "$2" --content images --shared 1)",
                  {storage, group})}},
            {{nodes[1], visibleScript(R"(grep -x "lvm: *$1" /etc/pve/storage.cfg)", {storage}),
              Message::tr("%1 does not list the storage %2.", {nodes[1].text(), storage})}}));
    return steps;
}

void planDrbd(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    plan.title = Message::tr("Create the replicated storage");
    plan.steps = installSteps(state, {drbdPackage, partedPackage});
    if (!nodesToPartition(state).isEmpty())
        confirmWithSerials(state, nodesToPartition(state), plan);
    for (const NodeName &node : nodesToPartition(state))
        append(plan.steps, partitionSteps(state, node));
    for (const NodeName &node : state.spec.nodeNames())
        append(plan.steps, nodeFileSteps(state, node));
    for (const int number : {1, 2})
        append(plan.steps, resourceSteps(state, number));
    for (const int number : {1, 2})
        append(plan.steps, sharingSteps(state, number));
}

std::vector<Step> allDrbdSteps(const SetupSpec &spec)
{
    SetupState state{spec};
    for (const NodeName &node : spec.nodeNames())
        state.surveys[node].facts[u"program"_s] << u"drbdadm"_s << u"parted"_s;
    ActionPlan plan;
    if (!diskOf(state, spec.nodes[0].name).isEmpty())
        planDrbd({state, {}}, plan);
    return plan.steps;
}
} // namespace

QByteArray drbdSurvey(const SetupNode &node)
{
    const QString disk = node.settings[diskSetting()];
    return storageSurvey + unusedDiskSurvey(disk) + (disk.isEmpty() ? "" : partitionSurvey);
}

Stage drbdStage()
{
    return {.id = "storage",
            .title = Message::tr("Replicated storage"),
            .purpose
            = Message::tr("Splits an unused disk of each node into two DRBD resources, one for the "
                          "guests of each node, and shares them as LVM storage."),
            .check = checkDrbd,
            .plan = planDrbd,
            .undo = nullptr,
            .allSteps = allDrbdSteps,
            .settings = {diskSetting(), drbdPolicySetting()}};
}
} // namespace Core::Pve3
