// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/moveobstacles.h"

#include "core/action/guest/migrateroom.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/steps.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/replicationjob.h"
#include "core/model/prediction/nodeprovisions.h"
#include "core/stack/pve/newerwriteschecks.h"

#include <QRegularExpression>

// The rules follow PVE/LXC/Migrate.pm and PVE/QemuMigrate.pm.
namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
struct CheckedMove {
    ActionPlan &plan;
    const GuestView &guest;
    MoveMode mode;
    const Machine &source;
    const Machine &target;
    const GuestStorage &files;
    const ClusterSnapshot &snapshot;

    // Does nothing if the reason is empty. Disks and their snapshots often share a reason.
    void blockFor(const char *id, const Message &reason, const EvidenceRef &evidence) const
    {
        if (reason.isEmpty())
            return;
        const Message text
            = Message::tr("%1 cannot move to %2: %3",
                          {guestName(guest), target.name.text(), MessageList{reason}});
        if (!firstWith(plan.findings, &Finding::text, text))
            block(plan, id, text, "P29", {evidence});
    }
};

bool isIsoVolume(const GuestDisk &disk)
{
    return disk.volume.startsWith(u"iso/");
}

Message hostPathObstacle(const CheckedMove &move, const GuestDisk &disk)
{
    const bool isIgnored = move.guest.isContainer && !move.files.disks.contains(disk);
    if (disk.markedShared || isIgnored)
        return {};
    if (disk.inSnapshot)
        return Message::tr("a snapshot refers to the local device %1. Delete that snapshot",
                           {disk.volume});
    return Message::tr("%1 is a local bind mount or device (%2). Remove it, or add shared=1 if "
                       "both nodes have the same data at this path",
                       {disk.slot, disk.volume});
}

Message storageObstacle(const CheckedMove &move, const GuestDisk &disk, const Storage &storage)
{
    for (const NodeName &node : {move.target.name, move.source.name}) {
        if (!isEnabledOn(storage, node))
            return Message::tr("storage %2 is not enabled for node %1 in storage.cfg",
                               {node.text(), storage.id});
    }
    const QString content = move.guest.isContainer ? u"rootdir"_s : u"images"_s;
    if (!isIsoVolume(disk) && !storage.contents.isEmpty() && !storage.contents.contains(content))
        return Message::tr("storage %1 lacks the content type “%2” in storage.cfg",
                           {storage.id, content});
    // A shared volume is not copied, so the target needs it only to run the guest.
    if (isShared(storage) && (move.mode == MoveMode::Stopped || !move.files.disks.contains(disk)))
        return {};
    for (const PoolStatus &status : poolsOf(move.snapshot)) {
        if (status.node == move.target.name && status.pool.name == poolOf(storage)
            && status.state >= PoolState::NotImported)
            return status.verdict.headline;
    }
    return inactiveStorageOn(move.target, storage.id).value_or(UnmetNeed()).why;
}

bool canMoveSnapshotsOf(const CheckedMove &move, const GuestDisk &disk, const Storage &storage)
{
    if (move.mode == MoveMode::Live)
        return isReplicable(disk, storage)
            && replicationJobTo(disk.guest, move.target.name, move.files);
    return storage.type == u"zfspool" || storage.type == u"btrfs"
        || disk.volume.endsWith(u".qcow2");
}

Message localVolumeObstacle(const CheckedMove &move, const GuestDisk &disk, const Storage &storage)
{
    static const QRegularExpression linkedClone(uR"((^|/)base(vol)?-\d+-[^/]*/)"_s);
    static const QRegularExpression ownerId(uR"(^(?:[a-z]+-)?(\d+)[-/])"_s);
    if (isShared(storage) || isCloudInit(disk))
        return {};
    const QString volume = disk.storage + u':' + disk.volume;
    if (isIsoVolume(disk) && disk.inSnapshot)
        return Message::tr("a snapshot refers to the local CD image %1. Delete that snapshot",
                           {volume});
    if (isIsoVolume(disk))
        return Message::tr("drive %1 contains the local CD image %2. Eject it first",
                           {disk.slot, volume});
    if (disk.volume.contains(linkedClone))
        return Message::tr("%1 is a linked clone on local storage. Move the volume to another "
                           "storage to make it a full copy",
                           {volume});
    const QString owner = ownerId.match(disk.volume).captured(1);
    if (!owner.isEmpty() && owner.toInt() != disk.guest)
        return Message::tr("the local volume %1 belongs to guest %2. Reassign or remove it",
                           {volume, owner});
    if (disk.inSnapshot && disk.slot != u"vmstate" && !canMoveSnapshotsOf(move, disk, storage))
        return Message::tr(
            "this migration cannot copy the snapshots of the local volume %1. Delete them first",
            {volume});
    return {};
}

void checkMovedVolume(const CheckedMove &move, const GuestDisk &disk)
{
    const EvidenceRef line = evidenceAtLine(move.source.guestStorage, disk.line);
    if (disk.storage.isEmpty())
        return move.blockFor("migrate.path", hostPathObstacle(move, disk), line);
    const Storage builtIn{.id = u"local"_s, .type = u"dir"_s, .volumeGroup = {}};
    const Storage *storage = firstWith(move.files.storages, &Storage::id, disk.storage);
    if (!storage && disk.storage == builtIn.id)
        storage = &builtIn;
    if (!storage)
        return move.blockFor(
            "migrate.storage",
            Message::tr("storage %1 is not defined in storage.cfg", {disk.storage}), line);
    move.blockFor("migrate.storage", storageObstacle(move, disk, *storage), line);
    move.blockFor("migrate.local", localVolumeObstacle(move, disk, *storage), line);
}

// Whether a mapped PCI device migrates live depends on its mapping.
void checkMovedDevices(const CheckedMove &move)
{
    const GuestSettings settings = move.files.settings.value(move.guest.id);
    QStringList devices = unmappedDevicesOf(settings);
    if (move.mode == MoveMode::Live)
        devices << settings.mappedDevices.filter(u"usb"_s);
    if (!devices.isEmpty())
        move.blockFor("migrate.devices",
                      Message::tr("it uses local devices on %1: %2",
                                  {move.source.name.text(), devices.join(u", ")}),
                      evidenceAtLine(move.source.guestStorage, settings.deviceLine));
}

void checkBridgesOnTarget(const CheckedMove &move)
{
    const NetInterfaces *here = freshFact(move.source, move.source.interfaces);
    const NetInterfaces *there = freshFact(move.target, move.target.interfaces);
    if (!here || !there)
        return;
    const GuestSettings settings = move.mode == MoveMode::Live
        ? move.files.settings.value(move.guest.id)
        : startupOf(move.guest.id, move.files).settings;
    for (const QString &bridge : settings.bridges) {
        if (firstWith(*here, &NetInterface::name, bridge)
            && !firstWith(*there, &NetInterface::name, bridge))
            move.blockFor(
                "migrate.bridge",
                Message::tr("bridge %1 exists only on %2", {bridge, move.source.name.text()}),
                move.target.interfaces.evidence);
    }
}

void checkNeedsOnTarget(const CheckedMove &move)
{
    const GuestNeeds *needs = freshFact(move.target, move.target.guestNeeds);
    if (!needs)
        return;
    const QStringList devices = unmappedDevicesOf(move.files.settings.value(move.guest.id));
    for (const GuestNeed &need : *needs) {
        if (need.guest != move.guest.id || need.state != NeedState::Missing)
            continue;
        const bool isReported = devices.contains(need.key) || need.name.contains(u":iso/");
        // A raw mount entry can be optional, and only a start generates the cloud-init drive.
        const bool mayBeUnneeded = need.key == u"lxc.mount.entry"
            || (need.key == u"cicustom" && move.mode == MoveMode::Live);
        if (!isReported && !mayBeUnneeded)
            move.blockFor("migrate.missing",
                          Message::tr("%1 (%2) is missing or unusable on %3",
                                      {need.name, need.key, move.target.name.text()}),
                          move.target.guestNeeds.evidence);
    }
}

void checkJobOfMove(const CheckedMove &move)
{
    const GuestReplication *removed
        = firstWith(move.files.removedCopies, &GuestReplication::guest, move.guest.id);
    if (removed && removed->target == move.target.name && !move.guest.isContainer)
        move.blockFor(
            "migrate.job",
            Message::tr("its replication job %1 is being removed. Wait until the job is gone",
                        {removed->id}),
            move.source.guestStorage.evidence);
    // The cause may have ended since that attempt, so this does not block.
    const GuestReplication *job = replicationJobTo(move.guest.id, move.target.name, move.files);
    const PveReplicationRun *run = job ? lastRunOf(*job, move.snapshot) : nullptr;
    if (run && run->failures > 0 && move.mode == MoveMode::Restart)
        warn(move.plan, "migrate.failing",
             Message::tr("The last replication of %1 failed. If it fails again, the migration "
                         "aborts after the guest has been stopped",
                         {guestName(move.guest)}),
             "P29");
}
} // namespace

void checkGuestCanMove(ActionPlan &plan, const GuestView &guest, const NodeName &target,
                       MoveMode mode, const ClusterSnapshot &snapshot)
{
    const Machine &source = machineOf(snapshot, guest.hosts.value(0, guest.home));
    if (source.name == target)
        return;
    warnOfErasedWrites(plan, guest.id, snapshot);
    const GuestStorage *files = freshFact(source, source.guestStorage);
    if (!files) {
        if (mode == MoveMode::Restart)
            block(plan, "migrate.disks",
                  Message::tr("The storage used by %1 is unknown", {guestName(guest)}), "P29");
        return;
    }
    const CheckedMove move{.plan = plan,
                           .guest = guest,
                           .mode = mode,
                           .source = source,
                           .target = machineOf(snapshot, target),
                           .files = *files,
                           .snapshot = snapshot};
    for (const GuestDisk &disk : files->disks + files->kept) {
        if (disk.guest == guest.id)
            checkMovedVolume(move, disk);
    }
    checkMovedDevices(move);
    checkJobOfMove(move);
    if (mode == MoveMode::Stopped)
        return;
    checkBridgesOnTarget(move);
    checkNeedsOnTarget(move);
}
} // namespace Core
