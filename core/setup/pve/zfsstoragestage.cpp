// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/zfsstoragestage.h"

#include "core/setup/commonsettings.h"
#include "core/setup/pve/pvecommands.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/pve/pvesettings.h"
#include "core/setup/unuseddisk.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QString storageRecord = u"storage"_s;

QString poolOf(const SetupSpec &spec)
{
    return spec.settings[zfsPoolSetting()];
}

// "ONLINE", "DEGRADED"...; empty if the node does not have the pool.
QString poolHealth(const SetupState &state, const NodeName &node)
{
    for (const QString &line : state.of(node).values("zpool")) {
        if (line.section(u' ', 0, 0) == poolOf(state.spec))
            return line.section(u' ', 1);
    }
    return {};
}

QList<NodeName> nodesWithoutPool(const SetupState &state)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    nodes.removeIf([&state](const NodeName &node) { return !poolHealth(state, node).isEmpty(); });
    return nodes;
}

// The storages on the pool, or on one of its datasets.
QList<PveSection> storagesOnPool(const SetupState &state)
{
    QList<PveSection> storages = pveStoragesIn(state.of(state.spec.nodes[0].name));
    storages.removeIf([&state](const PveSection &storage) {
        return storage.type != u"zfspool"
            || storage.value("pool").section(u'/', 0, 0) != poolOf(state.spec);
    });
    return storages;
}

bool acceptsVmDisksOn(const PveSection &storage, const NodeName &node)
{
    const QStringList content = storage.list("content");
    return !storage.isTrue("disable") && (content.isEmpty() || content.contains(u"images"))
        && (storage.nodes().isEmpty() || storage.nodes().contains(node));
}

void checkPoolOf(const SetupState &state, const NodeName &node, StageReport &report)
{
    const QString health = poolHealth(state, node);
    const Message unhealthy = Message::tr("The pool %1 on %2 is %3. Check “zpool status” there.",
                                          {poolOf(state.spec), node.text(), health});
    const QStringList suspended = state.of(node).values("zpool").filter(u" SUSPENDED"_s);
    if (!suspended.isEmpty()) // any such pool stops the survey of ZFS
        report.block(
            "setup.zfs.health",
            Message::tr("The pool %1 on %2 is %3. Check “zpool status” there.",
                        {suspended.first().section(u' ', 0, 0), node.text(), u"SUSPENDED"_s}));
    else if (!state.of(node).has("zfs"))
        report.block(
            "setup.zfs.missing",
            Message::tr("ZFS does not respond on %1. Check “zpool list” there.", {node.text()}));
    else if (health == u"DEGRADED")
        report.warn("setup.zfs.health", unhealthy);
    else if (!health.isEmpty() && health != u"ONLINE")
        report.block("setup.zfs.health", unhealthy);
}

void checkExistingStorage(const SetupState &state, const PveSection &storage, StageReport &report)
{
    const QString dataset = storage.value("pool");
    for (const NodeName &node : state.spec.nodeNames()) {
        if (!acceptsVmDisksOn(storage, node))
            report.block("setup.zfs.storage",
                         Message::tr("The storage %1 uses this pool, but is not enabled for disk "
                                     "images on %2. Edit it under Datacenter > Storage.",
                                     {storage.name, node.text()}));
        else if (!state.of(node).values("dataset").contains(dataset))
            report.block("setup.zfs.dataset",
                         Message::tr("The storage %1 uses the dataset %2, which %3 does not have. "
                                     "Create it there with “zfs create”.",
                                     {storage.name, dataset, node.text()}));
    }
}

void checkStorageName(const SetupState &state, StageReport &report)
{
    const QList<PveSection> storages = pveStoragesIn(state.of(state.spec.nodes[0].name));
    if (std::ranges::count(storages, poolOf(state.spec), &PveSection::name) > 0)
        report.block("setup.zfs.name",
                     Message::tr("Another storage is named %1. Choose another pool name.",
                                 {poolOf(state.spec)}));
}

StageReport zfsStorageReport(const SetupState &state)
{
    StageReport report;
    const SetupSpec &spec = state.spec;
    if (poolOf(spec).isEmpty()) {
        if (!spec.nodes[0].settings[diskSetting()].isEmpty()
            || !spec.nodes[1].settings[diskSetting()].isEmpty())
            report.block("setup.zfs.unnamed", Message::tr("Enter a name for the ZFS pool."));
        return report.withConclusion(StageState::Skipped, Message::tr("No pool entered"));
    }
    if (!state.isPairUp())
        return waitingForClusterReport();
    for (const NodeName &node : spec.nodeNames())
        checkPoolOf(state, node, report);
    if (const QString storage = replicatedStorageOf(state); !storage.isEmpty())
        return report.withConclusion(StageState::Done, Message::tr("ZFS storage %1", {storage}));
    const QList<NodeName> missing = nodesWithoutPool(state);
    checkUnusedDisks(state, missing, report);
    listDisks(state, report);
    if (const QList<PveSection> storages = storagesOnPool(state); storages.isEmpty())
        checkStorageName(state, report);
    else if (missing.isEmpty())
        checkExistingStorage(state, storages.first(), report);
    return report.withConclusion(StageState::Ready,
                                 missing.isEmpty() ? Message::tr("Storage not added")
                                                   : Message::tr("ZFS pool not created"));
}

Step addStorageStep(const SetupSpec &spec)
{
    const QString pool = poolOf(spec);
    const NodeName &first = spec.nodes[0].name;
    const Command add = commandLine({u"pvesm"_s, u"add"_s, u"zfspool"_s, pool, u"--pool"_s, pool,
                                     u"--content"_s, u"images,rootdir"_s, u"--nodes"_s,
                                     first.text() + u',' + spec.nodes[1].name.text()});
    QList<StateTest> tests;
    for (const NodeName &node : spec.nodeNames())
        tests.append({node,
                      visibleScript(R"(pvesm status --storage "$1" | grep ' active ')", {pool}),
                      Message::tr("The storage %1 is not active on %2. Check “pvesm status” there.",
                                  {pool, node.text()})});
    return stepWithStateTests({.title = Message::tr("Add the storage %1", {pool}),
                               .copies = CopyEffects::none(),
                               .timeout = 60s},
                              {{first, pveRecordCommand(storageRecord, pool)}, {first, add}},
                              tests);
}

void planZfsStorage(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const QString pool = poolOf(state.spec);
    plan.title = Message::tr("Set up the ZFS storage on %1", {pool});
    const QList<NodeName> missing = nodesWithoutPool(state);
    if (!missing.isEmpty())
        confirmWithSerials(state, missing, plan);
    for (const NodeName &node : missing)
        plan.steps.push_back(withUnusedDiskCheck(
            state, node, createPoolStep(node, pool, surveyedDisk(state.of(node)).device)));
    if (storagesOnPool(state).isEmpty())
        plan.steps.push_back(addStorageStep(state.spec));
}

void undoZfsStorage(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const NodeName &first = state.spec.nodes[0].name;
    const QString pool = poolOf(state.spec);
    plan.title = Message::tr("Remove the storage %1", {pool});
    if (pool.isEmpty() || pveRecord(state, storageRecord) != pool)
        return;
    if (!state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    const QString files = QString::fromUtf8(pveGuestFiles(state.of(first)));
    if (files.contains(u' ' + pool + u':') || files.contains(u'=' + pool + u':'))
        block(plan, "setup.zfs.used",
              Message::tr("Guests have disks on this storage. Move or remove them first."));
    note(plan, "setup.zfs.kept",
         Message::tr("The pools and their data are kept. Setup never destroys a pool."));
    if (std::ranges::count(storagesOnPool(state), pool, &PveSection::name) > 0)
        plan.steps.push_back(stepWithStateTests(
            {.title = plan.title, .copies = CopyEffects::none()},
            {{first, commandLine({u"pvesm"_s, u"remove"_s, pool})}},
            {{first,
              visibleScript(R"(grep -xF "zfspool: $1" /etc/pve/storage.cfg; [ $? = 1 ])", {pool}),
              Message::tr("The storage %1 still exists.", {pool})}}));
    plan.steps.push_back(pveDeleteRecordsStep(state.spec, {storageRecord}));
}

std::vector<Step> allZfsStorageSteps(const SetupSpec &spec)
{
    std::vector<Step> steps;
    if (poolOf(spec).isEmpty())
        return steps;
    for (const SetupNode &node : spec.nodes) {
        if (const QString device = node.settings[diskSetting()]; !device.isEmpty())
            steps.push_back(createPoolStep(node.name, poolOf(spec), device));
    }
    steps.push_back(addStorageStep(spec));
    return steps;
}

StageConfirmations poolConfirmations(const SetupState &state)
{
    return diskConfirmations(state, nodesWithoutPool(state));
}
} // namespace

// Unlike zpool itself, this call also sets the pool to be imported at boot.
Step createPoolStep(const NodeName &node, const QString &pool, const QString &device)
{
    const Command create
        = commandLine({u"pvesh"_s, u"create"_s, u"/nodes/%1/disks/zfs"_s.arg(node.text()),
                       u"--name"_s, pool, u"--raidlevel"_s, u"single"_s, u"--devices"_s, device});
    return transientUnitStep(
        {.title = Message::tr("Create the pool %1 on %2", {pool, node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 3min},
        {node, create},
        {{node, visibleScript(R"(zpool list -H -o health "$1" | grep -x ONLINE)", {pool}),
          Message::tr("%2 has no online pool named %1.", {pool, node.text()})}});
}

QString replicatedStorageOf(const SetupState &state)
{
    for (const PveSection &storage : storagesOnPool(state)) {
        if (std::ranges::all_of(state.spec.nodeNames(), [&](const NodeName &node) {
                return acceptsVmDisksOn(storage, node)
                    && state.of(node).values("dataset").contains(storage.value("pool"));
            }))
            return storage.name;
    }
    return {};
}

Stage zfsStorageStage()
{
    return {.id = "storage",
            .title = Message::tr("Replicated storage"),
            .purpose
            = Message::tr("Replication requires a ZFS pool of the same name on both nodes. "
                          "Enter an existing pool, or a new name and an unused disk."),
            .check =
                [](const SetupState &state) {
                    return withPveReadinessChecks(state, zfsStorageReport(state));
                },
            .plan = planZfsStorage,
            .undo = undoZfsStorage,
            .allSteps = allZfsStorageSteps,
            .settings = {zfsPoolSetting(), diskSetting()},
            .confirmations = poolConfirmations};
}
} // namespace Core
