// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/moveobstacles.h"

#include "core/action/guest/migrateroom.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/steps.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/replicationjob.h"
#include "core/model/prediction/guestfit.h"
#include "core/model/prediction/hardwarefit.h"
#include "core/model/prediction/memorycheck.h"
#include "core/model/prediction/nodeprovisions.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/replicateplan.h"

#include <QRegularExpression>

// The rules follow PVE/LXC/Migrate.pm and PVE/QemuMigrate.pm.
namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
struct CheckedMove {
    ActionPlan &plan;
    MessageList &permanent; // the reasons that are part of the design, and not faults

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

    void blockPermanently(const char *id, const Message &reason, const EvidenceRef &evidence) const
    {
        blockFor(id, reason, evidence);
        if (!reason.isEmpty())
            permanent << reason;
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
    for (const Machine *node : {&move.target, &move.source}) {
        const std::optional<Misfit> misfit = storageMisfitOn(*node, storage);
        if (misfit && misfit->aspect == FitAspect::StorageScope)
            return misfit->why;
    }
    const QString content = move.guest.isContainer ? u"rootdir"_s : u"images"_s;
    if (!isIsoVolume(disk) && !storage.contents.isEmpty() && !storage.contents.contains(content))
        return Message::tr("storage %1 lacks the content type “%2” in storage.cfg",
                           {storage.id, content});
    // A shared volume is not copied, so the target needs it only to run the guest.
    if (isShared(storage))
        return {};
    return storageMisfitOn(move.target, storage).value_or(Misfit()).why;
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

// A replicated or stopped volume is sent as a snapshot, which needs space on both nodes.
void checkPoolsOfVolume(const CheckedMove &move, const GuestDisk &disk, const Storage &storage)
{
    const bool needsSnapshot
        = move.mode != MoveMode::Live || replicationJobTo(disk.guest, move.target.name, move.files);
    const QString pool = poolOf(storage);
    if (isPoolDown(storage, move.source))
        return move.blockFor(
            "migrate.pool",
            Message::tr("pool %1 is not available on %2", {pool, move.source.name.text()}),
            move.source.zfsPools.evidence);
    for (const Machine *node : {&move.source, &move.target}) {
        if (isPoolFull(storage, *node) && (needsSnapshot || node == &move.target))
            move.blockFor("migrate.pool",
                          Message::tr("pool %1 is full on %2. Free some space first",
                                      {pool, node->name.text()}),
                          node->zfsPools.evidence);
    }
}

void checkMovedVolume(const CheckedMove &move, const GuestDisk &disk)
{
    const EvidenceRef line = evidenceAtLine(move.source.guestStorage, disk.line);
    if (disk.storage.isEmpty())
        return move.blockPermanently("migrate.path", hostPathObstacle(move, disk), line);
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
    checkPoolsOfVolume(move, disk, *storage);
}

QStringList unmovableDevicesOf(const CheckedMove &move)
{
    const GuestSettings settings = move.files.settings.value(move.guest.id);
    QStringList devices = unmappedDevicesOf(settings);
    if (move.mode != MoveMode::Live)
        return devices;
    for (const GuestNeed &need : needsOfGuest(move.guest.id, move.target)) {
        if (need.key.startsWith(u"virtiofs"))
            devices << need.key;
    }
    return devices + settings.mappedDevices.filter(u"usb"_s);
}

void checkMovedDevices(const CheckedMove &move)
{
    const GuestSettings settings = move.files.settings.value(move.guest.id);
    const auto reasonFor = [&move](const QStringList &devices) {
        return Message::tr("it uses local devices on %1: %2",
                           {move.source.name.text(), devices.join(u", ")});
    };
    if (const QStringList devices = unmovableDevicesOf(move); !devices.isEmpty())
        move.blockPermanently("migrate.devices", reasonFor(devices),
                              evidenceAtLine(move.source.guestStorage, settings.deviceLine));
    // Few mapped PCI devices migrate live, and only Proxmox VE's pre-check knows which.
    if (move.mode == MoveMode::Live && !settings.mappedDevices.isEmpty())
        move.permanent << reasonFor(settings.mappedDevices);
}

// A running VM keeps the machine version with which it was started.
void warnOfOlderQemu(const CheckedMove &move)
{
    if (mayRunNewerMachine(move.guest.id, move.source, move.target))
        warn(move.plan, "migrate.release",
             Message::tr("%2 has an older QEMU than %3. The live migration of %1 fails if the VM "
                         "was started with the newer one",
                         {guestName(move.guest), move.target.name.text(), move.source.name.text()}),
             "P29", {move.target.hypervisor.evidence});
}

void blockForMisfit(const CheckedMove &move, const Misfit &misfit)
{
    switch (misfit.aspect) {
    case FitAspect::StorageScope:
        return move.blockPermanently("migrate.storage", misfit.why, misfit.evidence);
    case FitAspect::Storage:
        return move.blockFor("migrate.storage", misfit.why, misfit.evidence);
    case FitAspect::File:
        return move.blockFor("migrate.missing", misfit.why, misfit.evidence);
    case FitAspect::Bridge:
        return move.blockFor("migrate.bridge", misfit.why, misfit.evidence);
    case FitAspect::Device:
        return move.blockPermanently("migrate.missing", misfit.why, misfit.evidence);
    case FitAspect::Processor:
        return move.blockPermanently("migrate.processor", misfit.why, misfit.evidence);
    case FitAspect::MachineVersion:
        return move.blockPermanently("migrate.machine", misfit.why, misfit.evidence);
    }
}

void checkFitOfTarget(const CheckedMove &move)
{
    const bool isLive = move.mode == MoveMode::Live;
    QStringList reported = unmovableDevicesOf(move);
    for (const GuestDisk &disk : move.files.disks) {
        if (disk.guest == move.guest.id && isIsoVolume(disk))
            reported << disk.slot;
    }
    const QString name = guestName(move.guest);
    ActionPlan doubts;
    for (const Misfit &misfit :
         misfitsOn(move.target.name, move.guest, move.files, move.snapshot,
                   isLive ? GuestArrival::LiveMigration : GuestArrival::Start)) {
        const bool isNeed = misfit.aspect == FitAspect::File || misfit.aspect == FitAspect::Device;
        if (isNeed && reported.contains(misfit.key))
            continue;
        if (misfit.effect == FitEffect::PreventsStart) {
            blockForMisfit(move, misfit);
        } else if (misfit.effect == FitEffect::StartsWithout) {
            warn(doubts, "migrate.optional", Message::tr("%1: %2", {name, MessageList{misfit.why}}),
                 "P29");
        } else if (misfit.effect == FitEffect::Unknown && misfit.aspect == FitAspect::Processor) {
            warn(doubts, "migrate.processor",
                 Message::tr("%1: %2", {name, MessageList{misfit.why}}), "P29", {misfit.evidence});
        } else if (misfit.effect != FitEffect::Accepted) {
            // A failed live migration leaves the guest running, and a missing fact may arrive
            // before the plan runs.
            const bool isRisk = !isLive && misfit.effect == FitEffect::Unchecked;
            addFinding(doubts, isRisk ? Severity::Warning : Severity::Note, "migrate.unchecked",
                       Message::tr("%1 may not start on %2: %3",
                                   {name, move.target.name.text(), MessageList{misfit.why}}),
                       "P29");
        }
    }
    addFindingsOnce(move.plan, doubts.findings);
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

// Returns the permanent obstacles.
MessageList addMoveObstacles(ActionPlan &plan, const GuestView &guest, const NodeName &target,
                             MoveMode mode, const ClusterSnapshot &snapshot)
{
    const Machine &source = machineOf(snapshot, guest.hosts.value(0, guest.home));
    const GuestStorage *files = freshFact(source, source.guestStorage);
    if (!files) {
        if (mode == MoveMode::Restart)
            block(plan, "migrate.disks",
                  Message::tr("The storage used by %1 is unknown", {guestName(guest)}), "P29");
        return {};
    }
    MessageList permanent;
    const CheckedMove move{.plan = plan,
                           .permanent = permanent,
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
    if (mode == MoveMode::Live)
        warnOfOlderQemu(move);
    if (mode != MoveMode::Stopped)
        checkFitOfTarget(move);
    return permanent;
}
} // namespace

void checkGuestCanMove(ActionPlan &plan, const GuestView &guest, const NodeName &target,
                       MoveMode mode, const ClusterSnapshot &snapshot)
{
    if (guest.hosts.value(0, guest.home) == target)
        return;
    requireOriginals(plan, guest.id, snapshot);
    adviseSavingWrites(plan, guest.id, snapshot);
    addMoveObstacles(plan, guest, target, mode, snapshot);
}

void warnIfMemoryIsShort(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &target,
                         MoveMode modeOfVms, const ClusterSnapshot &snapshot)
{
    const Machine &node = machineOf(snapshot, target);
    const GuestStorage *files = freshFact(node, node.guestStorage);
    const Capacity *capacity = freshFact(node, node.capacity);
    const Finding *earlier = firstWith(plan.findings, &Finding::id, u"migrate.memory"_s);
    if (!files || !capacity || (earlier && earlier->severity == Severity::Blocker))
        return;
    Bytes needed;
    for (const GuestView &guest : guests) {
        const bool isLive = modeOfVms == MoveMode::Live && !guest.isContainer;
        if (!guest.hosts.isEmpty() && !guest.hosts.contains(target))
            needed.value
                += memoryNeededBy({guest.id}, node, *files,
                                  isLive ? GuestArrival::LiveMigration : GuestArrival::Start)
                       .value;
    }
    if (needed <= capacity->freeMemory)
        return;
    plan.findings.removeIf([](const Finding &finding) { return finding.id == u"migrate.memory"; });
    // Without figures, because a warning that changes would need a new confirmation.
    warn(plan, "migrate.memory",
         Message::tr("%1 does not have enough free memory for %2. Stop a guest on that node first",
                     {target.text(), namesOf(guests)}),
         "P29", {node.capacity.evidence});
}

Message permanentMoveObstacleOf(const GuestView &guest, const NodeName &target,
                                const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = guest.service ? currentHaStatus(snapshot) : nullptr;
    if (const PveHaRule *rule
        = status ? findRuleAgainstEvacuation(guest.service->name, target, *status) : nullptr)
        return Message::tr("a rule bans it from %1: %2", {target.text(), rule->name});
    ActionPlan trial;
    const MoveMode mode = guest.isContainer ? MoveMode::Restart : MoveMode::Live;
    return addMoveObstacles(trial, guest, target, mode, snapshot).value(0);
}
} // namespace Core
