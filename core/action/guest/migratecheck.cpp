// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migratecheck.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

// The pre-checks of a live migration.
namespace Core
{
namespace
{
struct Draft {
    ActionPlan &plan;
    const Move &move;
    const ClusterSnapshot &snapshot;

    void block(const char *id, Message text, const char *rule = "P29") const
    {
        Core::block(plan, id, std::move(text), rule);
    }
    EvidenceRef evidenceOf(const GuestDisk &disk) const
    {
        return evidenceAtLine(snapshot.machines.value(move.source).guestStorage, disk.line);
    }
};

QString nameOf(const GuestDisk &disk)
{
    return disk.storage.isEmpty() ? disk.volume : disk.storage + u':' + disk.volume;
}

void checkService(const Draft &draft, const GuestView &guest)
{
    const Move &move = draft.move;
    const QString manager = kindOf(draft.snapshot).words().haManager;
    if (!guest.service) {
        if (guest.highlyAvailable)
            draft.block("migrate.service",
                        Message::tr("Cannot determine whether %2 is running HA guest %1",
                                    {move.name, manager}),
                        "P22");
        return;
    }
    const HaService &service = *guest.service;
    if (service.state != ServiceState::Started || service.owner != move.source)
        draft.block(
            "migrate.service",
            Message::tr(
                "%4 reports %1 as %2, and can only migrate a service that it has started on %3",
                {guest.service->name.text(), word(service), move.source.text(), manager}),
            "P22");
    if (service.frozen)
        draft.block("migrate.frozen",
                    Message::tr("%1 is frozen. Unfreeze it first", {guest.service->name.text()}),
                    "P22");
    if (hasHaManager(move.target, draft.snapshot) != true)
        addFinding(draft.plan, Severity::Blocker, "migrate.rgmanager",
                   managerNotRunningText(move.target, draft.snapshot), "P22");
}

// ---- disks

void checkRoles(const Draft &draft, const ReplicationView &view, const DrbdResource &here,
                const DrbdResource &there)
{
    if (here.protocol && *here.protocol != 'C')
        draft.block("migrate.protocol",
                    Message::tr("%1 does not use protocol C", {view.name.text()}), "P28");
    const bool opens = there.role == Role::Primary
        || becomesPrimary(draft.snapshot, draft.move.target, there.name);
    if (here.role != Role::Primary || !opens)
        draft.block("migrate.primary",
                    Message::tr("%1 must be Primary on both nodes for a live migration",
                                {view.name.text()}),
                    "P28");
}

// Both copies must be identical, because the guest switches to the target's copy at once.
void checkResource(const Draft &draft, const ReplicationView &view)
{
    const auto here = view.sides.constFind(draft.move.source);
    const auto there = view.sides.constFind(draft.move.target);
    if (here == view.sides.cend() || there == view.sides.cend()
        || !freshFact(draft.snapshot, draft.move.source, &Machine::drbd)
        || !freshFact(draft.snapshot, draft.move.target, &Machine::drbd))
        return draft.block(
            "migrate.drbd",
            Message::tr("Cannot determine the state of %1 on both nodes", {view.name.text()}),
            "P28");
    const auto connected = [](const DrbdResource &side) {
        // A verification only reads, and every write still reaches both disks.
        const DrbdConnection state = connectionOf(side);
        return state == DrbdConnection::Connected || state == DrbdConnection::VerifyS
            || state == DrbdConnection::VerifyT;
    };
    if (here->disk != DiskState::UpToDate || there->disk != DiskState::UpToDate)
        draft.block("migrate.disk",
                    Message::tr("%1 is %2 on %3 and %4 on %5",
                                {view.name.text(), word(here->disk), draft.move.source.text(),
                                 word(there->disk), draft.move.target.text()}),
                    "P28");
    else if (!connected(*here) || !connected(*there))
        draft.block("migrate.connected",
                    Message::tr("%1 is not in sync: it is not Connected, or a resync is running",
                                {view.name.text()}),
                    "P28");
    checkRoles(draft, view, *here, *there);
}

bool hasVolumeGroup(const NodeName &node, const QString &group, const ClusterSnapshot &snapshot)
{
    const VolumeGroups *groups = freshFact(snapshot, node, &Machine::volumeGroups);
    return groups && std::ranges::any_of(*groups, [&](const VolumeGroup &candidate) {
               return candidate.name == group;
           });
}

void blockLocalDisk(const Draft &draft, const GuestDisk &disk)
{
    const bool image = disk.volume.endsWith(QStringLiteral(".iso"), Qt::CaseInsensitive);
    block(draft.plan, "migrate.local",
          image ? Message::tr("Drive %1 of %2 has local media mounted (%3). Eject it first",
                              {disk.slot, draft.move.name, nameOf(disk)})
                : Message::tr("Disk %1 of %2 is on local storage: %3",
                              {disk.slot, draft.move.name, nameOf(disk)}),
          "P29", {draft.evidenceOf(disk)});
}

void blockLeftoverVolume(const Draft &draft, const GuestDisk &disk)
{
    block(draft.plan, "migrate.kept",
          Message::tr("%1 has the local volume %2, unused or held by a snapshot. qm cannot migrate "
                      "the guest live until that volume is deleted",
                      {draft.move.name, nameOf(disk)}),
          "P29", {draft.evidenceOf(disk)});
}

// Returns the DRBD resource under a volume group or a path, or null if the disk is not on DRBD.
const ReplicationView *resourceBelow(const QList<ReplicationView> &views, const GuestDisk &disk,
                                     const ClusterSnapshot &snapshot)
{
    // Another node may have reported the disk, at a different line.
    const auto same = [&](const GuestDisk &candidate) {
        return candidate.guest == disk.guest && candidate.slot == disk.slot
            && candidate.storage == disk.storage && candidate.volume == disk.volume;
    };
    for (const ReplicationView &view : views) {
        const QList<GuestDisk> disks = resourceUseOf(snapshot, view.name, view.minor).disks;
        if (std::ranges::any_of(disks, same))
            return &view;
    }
    return nullptr;
}

// qm relies on the shared flag in storage.cfg, regardless of the underlying device.
void checkSharedFlag(const Draft &draft, const GuestDisk &disk, const Storage *storage)
{
    if (disk.storage.isEmpty())
        draft.block("migrate.path",
                    Message::tr("Disk %1 of %2 is specified by path (%3). qm only migrates disks "
                                "that belong to a storage",
                                {disk.slot, draft.move.name, disk.volume}));
    else if (storage && !isShared(*storage))
        draft.block("migrate.unshared",
                    Message::tr("Storage %1 of %2 is not marked as shared, so qm treats its disks "
                                "as local. Run: pvesm set %1 --shared 1",
                                {disk.storage, draft.move.name}));
}

void checkNonDrbdDisk(const Draft &draft, const GuestDisk &disk, const Storage *storage)
{
    if (!storage || !isShared(*storage))
        return blockLocalDisk(draft, disk);
    if (storage->type != QStringLiteral("lvm"))
        return;
    if (!hasVolumeGroup(draft.move.target, storage->volumeGroup, draft.snapshot))
        draft.block(
            "migrate.volumes",
            Message::tr(
                "Cannot confirm that %1 has access to volume group %2, which holds disk %3 of %4",
                {draft.move.target.text(), storage->volumeGroup, disk.slot, draft.move.name}));
    else
        warn(draft.plan, "migrate.volumes",
             Message::tr("Disk %1 of %2 is in volume group %3, which is not on a DRBD resource. "
                         "Both nodes must share this volume group",
                         {disk.slot, draft.move.name, storage->volumeGroup}),
             "P29");
}

// qm applies the node restrictions in storage.cfg, whether or not the storage exists (pve-storage,
// storage_check_node).
void checkStorageEnabled(const Draft &draft, const GuestDisk &disk, const Storage *storage)
{
    for (const NodeName &node : {draft.move.source, draft.move.target}) {
        if (storage && !isEnabledOn(*storage, node))
            draft.block("migrate.storage",
                        Message::tr("Storage %1 of %2 is not enabled for %3 in storage.cfg (nodes, "
                                    "disable), so qm rejects the migration",
                                    {disk.storage, draft.move.name, node.text()}));
    }
}

// On Proxmox VE 3, qm treats any volume with the guest's ID on local storage as one of its disks,
// even if nothing refers to it any more (vdisk_list).
void checkLeftoverVolumes(const Draft &draft, const GuestStorage &files)
{
    const LogicalVolumes *volumes
        = freshFact(draft.snapshot, draft.move.source, &Machine::logicalVolumes);
    if (!volumes || kindOf(draft.snapshot).movesLocalDisks())
        return;
    const QString namePrefix = QStringLiteral("vm-%1-").arg(draft.move.vmid);
    const QList<GuestDisk> named = files.disks + files.kept;
    for (const Storage &storage : files.storages) {
        if (storage.volumeGroup.isEmpty() || isShared(storage)
            || !isEnabledOn(storage, draft.move.source))
            continue;
        for (const LogicalVolume &volume : *volumes) {
            const auto same = [&](const GuestDisk &disk) {
                return disk.storage == storage.id && disk.volume == volume.name;
            };
            if (volume.group == storage.volumeGroup && volume.name.startsWith(namePrefix)
                && std::ranges::none_of(named, same))
                blockLeftoverVolume(draft, {draft.move.vmid, {}, storage.id, volume.name, 0});
        }
    }
}

const Storage *storageOf(const GuestStorage &files, const GuestDisk &disk)
{
    return firstWith(files.storages, &Storage::id, disk.storage);
}

// The image in a CD drive is not copied.
bool isCopiedWithGuest(const GuestDisk &disk, const Storage *storage)
{
    return storage && !isShared(*storage) && !disk.volume.startsWith(QStringLiteral("iso/"));
}

void reportCopiedDisks(const Draft &draft, const QList<GuestDisk> &disks)
{
    QStringList names;
    QList<EvidenceRef> evidence;
    for (const GuestDisk &disk : disks) {
        if (disk.volume.contains(QStringLiteral("-cloudinit"))) // only a few MiB
            continue;
        names << nameOf(disk);
        evidence << draft.evidenceOf(disk);
    }
    if (!names.isEmpty())
        warn(draft.plan, "migrate.copied",
             Message::tr("%1 has local disks on %2 that will be copied to %3 first: %4. This can "
                         "take a long time, and the migration cannot be cancelled during the copy",
                         {draft.move.name, draft.move.source.text(), draft.move.target.text(),
                          names.join(QStringLiteral(", "))}),
             "P29", evidence);
}

// A guest with a snapshot can move only if storage replication has copied the snapshot to the other
// node.
bool preventsMigration(const Draft &draft, const GuestDisk &kept, const GuestStorage &files)
{
    if (const Storage *const storage = storageOf(files, kept); storage && isShared(*storage))
        return false;
    return !kindOf(draft.snapshot).movesLocalDisks()
        || (!kept.slot.startsWith(QStringLiteral("unused"))
            && std::ranges::none_of(files.copies, [&](const GuestReplication &copy) {
                   return copy.guest == kept.guest && copy.target == draft.move.target
                       && !copy.disabled;
               }));
}

void checkDisks(const Draft &draft)
{
    const GuestStorage *files
        = freshFact(draft.snapshot, draft.move.source, &Machine::guestStorage);
    if (!files)
        return draft.block("migrate.disks",
                           Message::tr("The storage used by %1 is unknown", {draft.move.name}));
    const QList<ReplicationView> views = replicationOf(draft.snapshot);
    QList<int> checked; // DRBD minors
    QList<GuestDisk> copied;
    for (const GuestDisk &disk : files->disks) {
        if (disk.guest != draft.move.vmid)
            continue;
        const Storage *const storage = storageOf(*files, disk);
        checkStorageEnabled(draft, disk, storage);
        if (const ReplicationView *view = resourceBelow(views, disk, draft.snapshot)) {
            if (!checked.contains(view->minor))
                checkResource(draft, *view);
            checked << view->minor;
            checkSharedFlag(draft, disk, storage);
        } else if (draft.move.copiesDisks && isCopiedWithGuest(disk, storage)) {
            copied << disk;
        } else {
            checkNonDrbdDisk(draft, disk, storage);
        }
    }
    reportCopiedDisks(draft, copied);
    for (const GuestDisk &disk : files->kept) {
        if (disk.guest == draft.move.vmid && preventsMigration(draft, disk, *files))
            blockLeftoverVolume(draft, disk);
    }
    checkLeftoverVolumes(draft, *files);
}
} // namespace

bool copiesDisks(int vmid, const NodeName &source, const ClusterSnapshot &snapshot)
{
    const GuestStorage *files = freshFact(snapshot, source, &Machine::guestStorage);
    return files && kindOf(snapshot).movesLocalDisks()
        && std::ranges::any_of(files->disks, [&](const GuestDisk &disk) {
               return disk.guest == vmid && isCopiedWithGuest(disk, storageOf(*files, disk));
           });
}

void addMigrationChecks(ActionPlan &plan, const Move &move, const GuestView &guest,
                        const ClusterSnapshot &snapshot)
{
    const Draft draft{plan, move, snapshot};
    checkProcesses(plan, guest, 1, snapshot);
    if (isContainer(move.vmid, snapshot)) // OpenVZ; LXC containers have their own plan
        return draft.block(
            "migrate.container",
            Message::tr(
                "%1 is a container, and Binôme does not check container migrations. To migrate it "
                "anyway, run on %2: pvectl migrate %3 %4 --online",
                {move.name, move.source.text(), QString::number(move.vmid), move.target.text()}));
    checkService(draft, guest);
    checkDisks(draft);
    if (guest.state == GuestState::IoError)
        warn(draft.plan, "migrate.ioerror",
             Message::tr("%1 is paused after an I/O error", {move.name}), "rule 19");
}
} // namespace Core
