// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/storageplan.h"

#include "core/setup/pve3/drbdfiles.h"
#include "core/setup/pve3/drbdsurvey.h"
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
// The names mark the partitions as setup's own.
constexpr auto partitionScript = R"(parted -s "$1" unit MiB mklabel gpt \
  mkpart binome-r1 1 "$2" mkpart binome-r2 "$2" "$3")";
constexpr auto hasNameScript = R"(blkid -p -o value -s PART_ENTRY_NAME "$1" | grep -x "$2")";

// With the package's default, drbdadm prompts the user or reports usage to its vendor. "defaults"
// leaves a disabled service disabled.
constexpr auto enableScript = R"(sed -i 's/usage-count  *\(yes\|ask\);/usage-count no;/' \
  /etc/drbd.d/global_common.conf && update-rc.d drbd defaults && update-rc.d drbd enable)";

// The pvcreate of Proxmox VE 3 overwrites a file system without asking.
constexpr auto createGroupScript = R"sh(vgs "$1" >/dev/null 2>&1 && exit
found=$(blkid -p -o value -s TYPE "$2" | grep -vx LVM2_member)
[ -z "$found" ] || { echo "$2 contains $found" >&2; exit 1; }
{ pvcreate "$2" && vgcreate "$1" "$2"; } </dev/null)sh";
constexpr auto seesGroupScript = R"sh(vgscan >/dev/null 2>&1
volumes=$(pvs --noheadings -o pv_name,vg_name 2>&1)
echo "$volumes" | grep "/$1  *$2" && ! echo "$volumes" | grep -i duplicate)sh";

QList<int> unfinishedResources(const SetupState &state)
{
    QList<int> numbers{1, 2};
    numbers.removeIf([&state](int number) { return hasDrbdStorage(state, number); });
    return numbers;
}

bool isNewResource(const SetupState &state, const QString &resource)
{
    return nodesWithoutFact(state, "metadata", resource).size() == 2;
}

std::vector<Step> partitionSteps(const SetupState &state, const NodeName &node)
{
    const QString disk = diskOf(state, node);
    const qint64 size = partitionMebibytes(state);
    // The size is unknown when the runbook is generated.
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
    const Step partition = stepWithStateTests(
        {.title = Message::tr("Partition %1 on %2", {disk, node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 1min},
        {{node, visibleScript(partitionScript, QStringList{disk} + ends)}}, tests);
    return {recordStep(Message::tr("Mark this stage as started"), {node}, u"storage"_s,
                       disk.section(u'/', -1)),
            withUnusedDiskCheck(state, node, partition)};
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
    steps.push_back(stepWithStateTests(
        {.title = Message::tr("Enable DRBD on %1", {node.text()}), .copies = CopyEffects::none()},
        {{node, visibleScript(enableScript)}},
        {{node, visibleScript("grep 'usage-count  *no;' /etc/drbd.d/global_common.conf"),
          Message::tr("Set “usage-count no” in the global section of DRBD on %1.", {node.text()})},
         {node, visibleScript("ls /etc/rc2.d/S*drbd"),
          Message::tr("DRBD will not start when %1 boots. Check “update-rc.d drbd enable”.",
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
    const QList<NodeName> lacking = nodesWithoutFact(state, "resource-file", resource);
    if (lacking.size() == 2)
        steps.push_back(writeDrbdResourceStep(file, nodes));
    else if (lacking.size() == 1)
        steps.push_back(
            copyDrbdResourceStep(file.path, state.spec.peerOf(lacking[0]).name, lacking[0]));
    for (const NodeName &node : nodesWithoutFact(state, "metadata", resource))
        steps.push_back(
            createDrbdMetadataStep(node, resource, partitionOf(diskOf(state, node), number)));
    steps.push_back(connectDrbdStep(nodes, resource));
    return steps;
}

std::vector<Step> sharedStorageSteps(const SetupState &state, int number)
{
    const QList<NodeName> nodes = state.spec.nodeNames();
    const QString resource = u"r%1"_s.arg(number);
    const QString storage = u"drbd%1"_s.arg(number);
    const QString group = storage + u"vg"_s;
    const Command promote = commandLine({u"drbdadm"_s, u"primary"_s, resource});
    QList<StateTest> seeGroup;
    for (const NodeName &node : nodes)
        seeGroup.append({node, visibleScript(seesGroupScript, {storage, group}),
                         Message::tr("LVM on %1 must access %2 only through DRBD. Check the filter "
                                     "in /etc/lvm/lvm.conf.",
                                     {node.text(), group})});
    return {
        awaitDrbdSyncStep(nodes[0], resource),
        stepWithStateTests(
            {.title = Message::tr("Make %1 Primary on both nodes", {resource}),
             .copies = CopyEffects::none()},
            {{nodes[0], promote}, {nodes[1], promote}},
            {{nodes[0], visibleScript(R"(drbdadm role "$1" | grep -x Primary/Primary)", {resource}),
              Message::tr("%1 is not Primary on both nodes.", {resource})}}),
        stepWithStateTests(
            {.title = Message::tr("Create the volume group %1", {group}),
             .copies = CopyEffects::none(),
             .timeout = 2min},
            {{nodes[0], visibleScript(createGroupScript, {group, u"/dev/"_s + storage})}},
            seeGroup),
        stepWithStateTests(
            {.title = Message::tr("Add the shared storage %1", {storage}),
             .copies = CopyEffects::none(),
             .timeout = 1min},
            {{nodes[0],
              visibleScript(
                  R"(pvesm add "$1" --type lvm --vgname "$2" --content images --shared 1)",
                  {storage, group})}},
            {{nodes[1], visibleScript(R"(grep -x "lvm: *$1" /etc/pve/storage.cfg)", {storage}),
              Message::tr("%1 does not list the storage %2.", {nodes[1].text(), storage})}})};
}

} // namespace

bool mustConnectFirst(const SetupState &state)
{
    return std::ranges::any_of(unfinishedResources(state), [&state](int number) {
        const QString resource = u"r%1"_s.arg(number);
        return !isNewResource(state, resource)
            && replicaStateOf(state, resource) == ReplicaState::Degraded;
    });
}

void planStorage(const StageRequest &request, ActionPlan &plan)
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
    const QList<int> unfinished = unfinishedResources(state);
    for (const int number : unfinished)
        append(plan.steps, resourceSteps(state, number));
    if (mustConnectFirst(state))
        return;
    for (const int number : unfinished) {
        const QString resource = u"r%1"_s.arg(number);
        if (isNewResource(state, resource)
            || replicaStateOf(state, resource) == ReplicaState::Empty)
            plan.steps.push_back(startFirstSyncStep(state.spec.nodes[0].name, resource));
    }
    for (const int number : unfinished)
        append(plan.steps, sharedStorageSteps(state, number));
}
} // namespace Core::Pve3
