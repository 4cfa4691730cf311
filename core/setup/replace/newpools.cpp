// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/newpools.h"

#include "core/setup/pve/pvefacts.h"
#include "core/setup/pve/zfsstoragestage.h"
#include "core/setup/repair/volumesurvey.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The values of a fact whose lines start with the name of a pool.
QStringList poolFacts(const MachineSurvey &survey, const char *fact, const QString &pool)
{
    QStringList values;
    for (const QString &line : survey.values(fact)) {
        if (line.section(u' ', 0, 0) == pool)
            values << line.section(u' ', 1);
    }
    return values;
}

QStringList poolsOfDatasets(const QStringList &datasets)
{
    QStringList pools;
    for (const QString &dataset : datasets)
        pools << dataset.section(u'/', 0, 0);
    pools.removeDuplicates();
    return pools;
}

// The datasets of the ZFS storages that both nodes use.
QStringList pairedDatasets(const NewNode &node)
{
    QStringList datasets;
    for (const PveSection &storage : pveStoragesIn(node.source())) {
        const QList<NodeName> nodes = storage.nodes();
        if (storage.type == u"zfspool" && !storage.isTrue("disable")
            && (nodes.isEmpty() || (nodes.contains(node.name) && nodes.contains(node.survivor))))
            datasets << storage.value("pool");
    }
    datasets.removeDuplicates();
    return datasets;
}

QStringList missingDatasets(const NewNode &node)
{
    QStringList datasets = pairedDatasets(node);
    datasets.removeIf([&node](const QString &dataset) {
        return node.survey().values("dataset").contains(dataset);
    });
    return datasets;
}

// A replica inherits both from the dataset of its storage. Containers need the mount point that
// storage.cfg has for both nodes.
struct DatasetProperties {
    bool isEncrypted = false;
    QString mountPoint;
};

std::optional<DatasetProperties> propertiesOf(const QString &dataset, const MachineSurvey &survey)
{
    const QString line = poolFacts(survey, "dataset-properties", dataset).value(0);
    if (!line.contains(u' '))
        return std::nullopt;
    return DatasetProperties{line.section(u' ', 0, 0) != u"off", line.section(u' ', 1)};
}

// Those that the dataset has, or would inherit if it were created.
DatasetProperties inheritedPropertiesOf(const QString &dataset, const MachineSurvey &survey)
{
    for (QString parent = dataset; !parent.isEmpty(); parent = parent.section(u'/', 0, -2)) {
        if (std::optional<DatasetProperties> found = propertiesOf(parent, survey)) {
            found->mountPoint += dataset.sliced(parent.size());
            return *found;
        }
        if (!parent.contains(u'/'))
            break;
    }
    return {.mountPoint = u'/' + dataset};
}

void checkDatasetProperties(const NewNode &node, const QString &dataset, StageReport &report)
{
    const bool exists = node.survey().values("dataset").contains(dataset);
    const std::optional<DatasetProperties> wanted = propertiesOf(dataset, node.source());
    if (!wanted || (exists && !propertiesOf(dataset, node.survey())))
        return report.block(
            "setup.replace.properties",
            Message::tr("%2 has not reported the encryption and the mount point of %1. Check “zfs "
                        "list” there.",
                        {dataset, (wanted ? node.name : node.survivor).text()}));
    const DatasetProperties found = inheritedPropertiesOf(dataset, node.survey());
    const QList<Argument> names{dataset, node.name.text(), node.survivor.text()};
    if (wanted->isEncrypted && !found.isEncrypted) {
        report.block("setup.replace.encryption",
                     Message::tr("%1 is encrypted on %3, but %2 would store its replicas in clear. "
                                 "Create it on %2 with encryption, and load its key.",
                                 names));
    } else if (exists && found.mountPoint != wanted->mountPoint) {
        const Command fix
            = commandLine({u"zfs"_s, u"set"_s, u"mountpoint="_s + wanted->mountPoint, dataset});
        report.block(
            "setup.replace.mountpoint",
            Message::tr("%1 is mounted elsewhere on %2 than on %3, so containers could not "
                        "start there. Run “%4” on %2.",
                        names + QList<Argument>{QString::fromUtf8(shellLine(fix))}));
    }
}

struct MissingPools {
    QStringList importable;
    QStringList lost;
};

MissingPools missingPools(const NewNode &node)
{
    MissingPools missing;
    for (const QString &pool : poolsOfDatasets(missingDatasets(node))) {
        if (!poolFacts(node.survey(), "zpool", pool).isEmpty())
            continue;
        const bool survived = !poolFacts(node.survey(), "zpool-importable", pool).isEmpty();
        (survived ? missing.importable : missing.lost) << pool;
    }
    return missing;
}

QString chosenPoolDisk(const NewNode &node)
{
    return node.state.spec.node(node.name).settings[newDiskSetting()];
}

void checkPoolHealth(const NewNode &node, const QString &pool, StageReport &report)
{
    for (const NodeName &name : {node.survivor, node.name}) {
        const QString health = poolFacts(node.state.of(name), "zpool", pool).value(0);
        if (health == u"ONLINE" || (health.isEmpty() && name == node.name))
            continue;
        const Message text = Message::tr("The pool %1 on %2 is %3. Check “zpool status” there.",
                                         {pool, name.text(), health});
        if (health.isEmpty())
            report.block("setup.replace.source",
                         Message::tr("%1 has no proven good copy of %2, so it cannot be the "
                                     "source. See the Replication page",
                                     {name.text(), pool}));
        else if (health == u"DEGRADED")
            report.warn("setup.zfs.health", text);
        else
            report.block("setup.zfs.health", text);
    }
}

// Importing the pool that the survivor uses, from disks that both nodes see, would destroy it.
void checkImport(const NewNode &node, const QString &pool, StageReport &report)
{
    const QStringList found = poolFacts(node.survey(), "zpool-importable", pool);
    const QStringList inUse = poolFacts(node.source(), "zpool-guid", pool);
    if (found.size() > 1 || inUse.isEmpty() || found == inUse)
        report.block("setup.replace.import",
                     Message::tr("%1 sees a pool named %2 that may not be its own. Check “zpool "
                                 "import” there, and never import the pool that %3 uses.",
                                 {node.name.text(), pool, node.survivor.text()}));
}

void checkPoolCreation(const NewNode &node, const QString &pool, StageReport &report)
{
    const QString device = chosenPoolDisk(node);
    const SurveyedDisk disk = surveyedNewDisk(node.survey()).disk;
    const qint64 used = poolFacts(node.source(), "zpool-used", pool).value(0).toLongLong();
    report.warn("setup.replace.single",
                Message::tr("The pool %1 will have a single disk. For a mirror, first create it on "
                            "%2 under Disks > ZFS, without adding a storage.",
                            {pool, node.name.text()}));
    checkUnusedDisk(node.name, device, disk, report);
    if (device.isEmpty())
        listDisks(node.state, {node.name}, report);
    else if (!disk.device.isEmpty() && disk.size <= used)
        report.block("setup.replace.small",
                     Message::tr("%1 is too small: it has %2, and the pool %3 holds %4.",
                                 {device, Bytes{disk.size}, pool, Bytes{used}}));
}

// The new system has another host ID, for which zpool requires -f.
Step importPoolStep(const NewNode &node, const QString &pool)
{
    const QString guid = poolFacts(node.survey(), "zpool-importable", pool).value(0);
    return stepWithStateTests(
        {.title = Message::tr("Import the pool %1 on %2", {pool, node.name.text()}),
         .copies = CopyEffects::none(),
         .timeout = 15min},
        {{node.name,
          commandLine({u"zpool"_s, u"import"_s, u"-f"_s, u"-d"_s, u"/dev/disk/by-id"_s, guid})}},
        {{node.name, commandLine({u"zpool"_s, u"list"_s, pool}),
          Message::tr("%2 has no online pool named %1.", {pool, node.name.text()})}});
}

Step createDatasetStep(const NewNode &node, const QString &dataset)
{
    QStringList create{u"zfs"_s, u"create"_s, u"-p"_s};
    const QString mountPoint = inheritedPropertiesOf(dataset, node.source()).mountPoint;
    if (mountPoint != inheritedPropertiesOf(dataset, node.survey()).mountPoint)
        create << u"-o"_s << u"mountpoint="_s + mountPoint;
    return stepWithStateTests(
        {.title = Message::tr("Create the dataset %1 on %2", {dataset, node.name.text()}),
         .copies = CopyEffects::none()},
        {{node.name, commandLine(create << dataset)}},
        {{node.name, commandLine({u"zfs"_s, u"list"_s, dataset}),
          Message::tr("%1 does not report the change yet", {node.name.text()})}});
}
} // namespace

bool lacksDatasets(const NewNode &node)
{
    return !missingDatasets(node).isEmpty();
}

bool hasPoolToImport(const NewNode &node)
{
    return !missingPools(node).importable.isEmpty();
}

void checkNewPools(const NewNode &node, StageReport &report)
{
    for (const QString &pool : poolsOfDatasets(pairedDatasets(node)))
        checkPoolHealth(node, pool, report);
    if (lacksDatasets(node) && !node.survey().has("zfs"))
        return report.block("setup.zfs.missing",
                            Message::tr("ZFS does not respond on %1. Check “zpool list” there.",
                                        {node.name.text()}));
    const MissingPools missing = missingPools(node);
    for (const QString &pool : missing.importable)
        checkImport(node, pool, report);
    for (const QString &dataset : pairedDatasets(node)) {
        if (!missing.importable.contains(dataset.section(u'/', 0, 0)))
            checkDatasetProperties(node, dataset, report);
    }
    if (missing.lost.size() > 1)
        report.block("setup.replace.pools",
                     Message::tr("%1 lacks several pools: %2. Create them there under Disks > ZFS, "
                                 "without adding a storage.",
                                 {node.name.text(), missing.lost.join(u", ")}));
    else if (!missing.lost.isEmpty())
        checkPoolCreation(node, missing.lost.constFirst(), report);
}

void planNewPools(const NewNode &node, ActionPlan &plan)
{
    plan.title = Message::tr("Prepare the ZFS pools of %1", {node.name.text()});
    const MissingPools missing = missingPools(node);
    for (const QString &pool : missing.importable)
        plan.steps.push_back(importPoolStep(node, pool));
    for (const QString &pool : missing.lost) {
        const SurveyedDisk disk = surveyedNewDisk(node.survey()).disk;
        plan.confirmation = {ConfirmationKind::TypeName,
                             warnOfOverwrite(node.name, chosenPoolDisk(node), disk, plan), false};
        plan.steps.push_back(
            withUnusedDiskCheck(node.name, disk, createPoolStep(node.name, pool, disk.device)));
    }
    for (const QString &dataset : missingDatasets(node)) {
        // The datasets of an imported pool are known only to the next plan.
        if (dataset.contains(u'/') && !missing.importable.contains(dataset.section(u'/', 0, 0)))
            plan.steps.push_back(createDatasetStep(node, dataset));
    }
}
} // namespace Core
