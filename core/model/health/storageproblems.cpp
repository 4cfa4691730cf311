// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/storageproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/problemtypes.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int nearlyFullPercent = 90;
constexpr int fullPercent = 99;
constexpr int enoughSystemMib = 2048;

struct StorageReport {
    const Machine &node;
    Problems all = {};

    void add(ProblemKind kind, const QString &name, const Message &consequence,
             const EvidenceRef &evidence)
    {
        all << makeProblem(kind, name + u'@' + node.name.text(), consequence, evidence);
        all.last().title.args = {MessageList{Message::tr("%1 on %2", {name, node.name.text()})}};
        all.last().node = node.name;
    }
};

// The last reading counts until there is a new one.
void checkSystemStorage(StorageReport &report)
{
    const Observed<NodeStorage> &fact = report.node.nodeStorage;
    const NodeStorage storage = fact.value.value_or(NodeStorage());
    const Message unwritable = Message::tr("the cluster services cannot save their state");
    for (const SystemVolume &volume : storage.volumes) {
        if (volume.isReadOnly)
            report.add(ProblemKind::SystemDiskReadOnly, volume.mountPoint, unwritable,
                       fact.evidence);
        else if (volume.usedPercent >= nearlyFullPercent && volume.freeMib <= 0)
            report.add(ProblemKind::SystemDiskFull, volume.mountPoint, unwritable, fact.evidence);
        else if (volume.usedPercent >= nearlyFullPercent && volume.freeMib < enoughSystemMib)
            report.add(ProblemKind::StorageNearlyFull, volume.mountPoint,
                       Message::tr("%1 % of its space is used", {qint64(volume.usedPercent)}),
                       fact.evidence);
    }
    for (const RaidArray &array : storage.arrays) {
        if (array.members.contains(u'_'))
            report.add(
                ProblemKind::RaidDegraded, array.name,
                Message::tr("working disks: %1 of %2",
                            {qint64(array.members.count(u'U')), qint64(array.members.size())}),
                fact.evidence);
    }
    if (fact.error && fact.error->kind != ErrorKind::Unreachable
        && fact.error->kind != ErrorKind::Cancelled)
        report.all << makeProblem(ProblemKind::StorageUnchecked, report.node.name.text(),
                                  fact.error->what, fact.evidence);
}

// Returns the volume groups of the failed pools. The ninth letter of lv_attr is the health
// (lvs(8)).
QStringList checkThinPools(StorageReport &report)
{
    const Observed<LogicalVolumes> &fact = report.node.logicalVolumes;
    const LogicalVolumes volumes = fact.value.value_or(LogicalVolumes());
    QStringList groups;
    for (const LogicalVolume &volume : volumes) {
        const QString health = volume.attributes.mid(8, 1);
        if (!volume.attributes.startsWith(u't')
            || (health != u"D" && health != u"M" && health != u"F"))
            continue;
        groups << volume.group;
        report.add(
            ProblemKind::ThinPoolFailed, pathOf(volume),
            health == u"D"
                ? Message::tr("it is out of space, so writes to its volumes fail")
                : Message::tr("its metadata is full or damaged, so writes to its volumes fail"),
            fact.evidence);
    }
    return groups;
}

// Proxmox VE reports the data of its own pools under the name of their storage.
bool isGroupOfPveStorage(const Machine &node, const QString &group)
{
    const GuestStorage *files = freshFact(node, node.guestStorage);
    return files && node.pveUsage.value
        && std::ranges::any_of(files->storages, [&](const Storage &storage) {
               return storage.type == u"lvmthin" && storage.volumeGroup == group
                   && node.pveUsage.value->activeStorages.contains(storage.id);
           });
}

void checkThinPoolUsage(StorageReport &report, const QStringList &failedGroups)
{
    const Observed<NodeStorage> &fact = report.node.nodeStorage;
    if (!fact.value)
        return;
    for (const ThinPoolUsage &pool : fact.value->thinPools) {
        const QString group = pool.path.section(u'/', 0, 0);
        if (failedGroups.contains(group))
            continue;
        if (pool.metadataPercent >= nearlyFullPercent)
            report.add(
                ProblemKind::StorageNearlyFull, pool.path,
                Message::tr("%1 % of its metadata space is used", {qint64(pool.metadataPercent)}),
                fact.evidence);
        else if (pool.dataPercent >= nearlyFullPercent && !isGroupOfPveStorage(report.node, group))
            report.add(ProblemKind::StorageNearlyFull, pool.path,
                       Message::tr("%1 % of its space is used", {qint64(pool.dataPercent)}),
                       fact.evidence);
    }
    QStringList unread;
    for (const LogicalVolume &volume :
         report.node.logicalVolumes.value.value_or(LogicalVolumes())) {
        if (volume.attributes.startsWith(u't') && isActive(volume)
            && !firstWith(fact.value->thinPools, &ThinPoolUsage::path, pathOf(volume))
            && !failedGroups.contains(volume.group)
            && !isGroupOfPveStorage(report.node, volume.group))
            unread << pathOf(volume);
    }
    if (!unread.isEmpty() && !fact.error)
        report.all << makeProblem(
            ProblemKind::StorageUnchecked, report.node.name.text(),
            Message::tr("dmsetup does not report the free space of %1", {unread.join(u", ")}),
            fact.evidence);
}

// ZFS pools have their own problems. Plain LVM reserves each volume in full, and is inactive on a
// DRBD Secondary.
void checkPveStorages(StorageReport &report, const QStringList &failedGroups)
{
    const Machine &node = report.node;
    const GuestStorage *files = freshFact(node, node.guestStorage);
    if (!files || !node.pveUsage.value || node.pveUsage.value->activeStorages.isEmpty())
        return;
    const PveUsage &usage = *node.pveUsage.value;
    const bool isSystemDiskListed = std::ranges::any_of(
        report.all, [](const Problem &problem) { return problem.subject.startsWith(u'/'); });
    for (const Storage &storage : files->storages) {
        if (storage.type == u"zfspool" || storage.type == u"lvm" || !isEnabledOn(storage, node.name)
            || failedGroups.contains(storage.volumeGroup)
            || (storage.id == u"local" && isSystemDiskListed))
            continue;
        const int used = usage.usedPercent.value(storage.id);
        const bool holdsDisks
            = std::ranges::count(files->disks, storage.id, &GuestDisk::storage) > 0;
        if (!usage.activeStorages.contains(storage.id))
            report.add(ProblemKind::StorageInactive, storage.id,
                       Message::tr("guests and backups cannot use it"), node.pveUsage.evidence);
        else if (used >= nearlyFullPercent)
            report.add(used >= fullPercent && holdsDisks ? ProblemKind::StorageFull
                                                         : ProblemKind::StorageNearlyFull,
                       storage.id, Message::tr("%1 % of its space is used", {qint64(used)}),
                       node.pveUsage.evidence);
    }
}
} // namespace

Problems nodeStorageProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const Machine &node : snapshot.machines) {
        if (node.kind != MachineKind::Node || !isMachineReachable(node))
            continue;
        StorageReport report{node};
        checkSystemStorage(report);
        const QStringList failedGroups = checkThinPools(report);
        checkThinPoolUsage(report, failedGroups);
        checkPveStorages(report, failedGroups);
        problems << report.all;
    }
    return problems;
}
} // namespace Core
