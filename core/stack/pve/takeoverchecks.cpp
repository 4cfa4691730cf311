// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/takeoverchecks.h"

#include "core/action/guest/migrateroom.h"
#include "core/action/node/overrideplan.h"
#include "core/base/nodescript.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/forcedquorum.h"
#include "core/model/health/replicationjob.h"
#include "core/model/prediction/guestfit.h"
#include "core/model/prediction/nodeprovisions.h"
#include "core/stack/pve/haservices.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr auto lostNodeRule = "rule 7";
constexpr auto lostDataRule = "rule 13";

std::optional<QDateTime> replicaTimeOf(const GuestDisk &disk, const Storage &storage,
                                       const TakeoverEvidence &evidence)
{
    // A linked clone is named "base-9000-disk-0/vm-100-disk-0".
    const QString dataset = storage.dataset + u'/' + disk.volume.section(u'/', -1);
    for (auto it = evidence.replicas.cbegin(); it != evidence.replicas.cend(); ++it) {
        if (it.key().endsWith(dataset))
            return it.value();
    }
    return std::nullopt;
}

// Returns the time of the disk's replica, if the guest would start from one.
std::optional<QDateTime> checkTakeoverDisk(GuestDraft &draft, const GuestDisk &disk,
                                           const Storage &storage, const NodeName &survivor,
                                           const TakeoverEvidence *evidence)
{
    if (!isLocal(disk, storage) || providesImage(machineOf(draft.snapshot, survivor), disk))
        return std::nullopt;
    const QList<Argument> args{disk.slot, draft.name(), disk.volume, survivor.text()};
    if (disk.volume.startsWith(u"iso/")) {
        draft.warn("takeover.image",
                   Message::tr("Drive %1 of %2 contains %3. The start will fail unless %4 has the "
                               "same image",
                               args));
        return std::nullopt;
    }
    const bool isReplicated = isReplicable(disk, storage);
    if (isReplicated && !evidence)
        return std::nullopt;
    const std::optional<QDateTime> taken
        = isReplicated ? replicaTimeOf(disk, storage, *evidence) : std::nullopt;
    if (!taken)
        draft.block("takeover.disk",
                    Message::tr("Disk %1 of %2 (%3) has no replica on %4. Repair the failed node, "
                                "or restore the guest from a backup",
                                args),
                    lostDataRule);
    return taken;
}

void reportTakeoverMisfit(GuestDraft &draft, const Misfit &misfit, const GuestSettings &settings,
                          const NodeName &survivor)
{
    const QList<Argument> args{draft.name(), survivor.text(), MessageList{misfit.why}};
    ActionPlan found;
    if (misfit.effect == FitEffect::PreventsStart) {
        block(found, concernsStorage(misfit) ? "takeover.storage" : "takeover.devices",
              Message::tr("%1 could not start on %2: %3", args));
    } else if (misfit.effect == FitEffect::Unchecked
               && unmappedDevicesOf(settings).contains(misfit.key)) {
        // The same address may be a different device on the surviving node.
        block(found, "takeover.devices",
              Message::tr("%1 uses local devices on %2: %3",
                          {draft.name(), draft.guest.home.text(), misfit.key}));
    } else if (misfit.effect >= FitEffect::Unchecked) {
        warn(found, "takeover.unchecked", Message::tr("%1 may not start on %2: %3", args));
    } else if (misfit.effect == FitEffect::StartsWithout) {
        warn(found, "takeover.optional",
             Message::tr("%1: %2", {draft.name(), MessageList{misfit.why}}));
    }
    addFindingsOnce(draft.plan, found.findings);
}

void reportLostChanges(GuestDraft &draft, const QDateTime &taken, const QDateTime &now)
{
    // The age is in a note, because a warning must not change between the plan and its execution.
    draft.warn("takeover.loss",
               Message::tr("%1 will start from its replica of %2. Later changes exist only on %3, "
                           "and replication will overwrite them when %3 returns",
                           {draft.name(), taken, draft.guest.home.text()}),
               lostDataRule);
    for (const GuestReplication &job : replicationJobsOf(draft.snapshot)) {
        if (job.guest == draft.guest.id && !job.disabled)
            draft.note(
                "takeover.pause",
                Message::tr(
                    "To keep those changes, pause replication before %1 returns: pvesr disable %2",
                    {draft.guest.home.text(), job.id}),
                lostDataRule);
    }
    const std::chrono::milliseconds age(std::max<qint64>(taken.msecsTo(now), 0));
    draft.note("takeover.age", Message::tr("The replica is %1 old", {age}), lostDataRule);
}

// The HA manager also acquires the lock of a node whose pve-ha-lrm was idle, although no watchdog
// resets such a node. A node that may have quorum itself keeps its watchdog fed.
bool isFencingConfirmed(const NodeName &lost, const TakeoverEvidence &evidence,
                        const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const std::optional<PveHaNode> node = haNodeOf(lost, snapshot);
    const bool hasMajority = snapshot.configuration && !snapshot.configuration->twoNode
        && !isQuorumForced(machineOf(snapshot, peerOf(snapshot, lost)));
    return evidence.fenced && hasMajority && status && node && node->state == PveNodeState::Absent
        && firstWith(status->lrms, &PveLrm::node, lost) && isWatchdogArmed(lost, *status);
}

// pve-ha-lrm writes this mode after the guests outside HA have stopped. If the node boots again, it
// needs quorum to start them.
bool wasShutDownCleanly(const NodeName &lost, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const PveLrm *lrm = status ? firstWith(status->lrms, &PveLrm::node, lost) : nullptr;
    return lrm && lrm->mode == u"shutdown" && snapshot.configuration
        && !snapshot.configuration->twoNode
        && !isQuorumForced(machineOf(snapshot, peerOf(snapshot, lost)));
}

bool isAboutToBeFenced(const NodeName &lost, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    return status && !status->disarmed
        && std::ranges::any_of(status->services, [&lost](const PveHaService &service) {
               return service.node == lost
                   && (service.state == PveServiceState::Started
                       || service.state == PveServiceState::Fence);
           });
}
} // namespace

Command takeoverEvidenceCommand(const NodeName &lost, int vmid, const ClusterSnapshot &snapshot)
{
    QStringList addresses;
    for (const ConfiguredNode &node : snapshot.configuration.value_or(ClusterConfig()).nodes) {
        if (node.name == lost)
            addresses << node.address << node.otherAddresses;
    }
    addresses.removeAll(QString());
    Command command
        = scriptCommand(nodeScript(u"zfs-snapshots.sh"_s) + nodeScript(u"takeover-evidence.sh"_s),
                        QStringList{lost.text(), QString::number(vmid)} + addresses);
    command.shownAs = u"journalctl -t pve-ha-crm; zfs list -t snapshot; ping; ssh-keyscan"_s;
    return command;
}

void checkTakeoverFit(GuestDraft &draft, const NodeName &to, const GuestStorage &files)
{
    const GuestSettings settings = startupOf(draft.guest.id, files).settings;
    for (const Misfit &misfit : misfitsOn(to, draft.guest, files, draft.snapshot))
        reportTakeoverMisfit(draft, misfit, settings, to);
}

void checkTakeoverData(GuestDraft &draft, const NodeName &survivor,
                       const TakeoverEvidence *evidence)
{
    const GuestStorage *files = freshFact(draft.snapshot, survivor, &Machine::guestStorage);
    if (!files || !files->settings.contains(draft.guest.id))
        return draft.block("takeover.disks",
                           Message::tr("The storage used by %1 is unknown", {draft.name()}));
    std::optional<QDateTime> oldest;
    const GuestStartup startup = startupOf(draft.guest.id, *files);
    const Misfits misfits = misfitsOn(survivor, draft.guest, *files, draft.snapshot);
    checkTakeoverFit(draft, survivor, *files);
    for (const GuestDisk &disk : startup.disks) {
        const Misfit *reported = firstWith(misfits, &Misfit::key, disk.slot);
        if (reported && reported->effect == FitEffect::PreventsStart)
            continue;
        const Storage *storage = firstWith(files->storages, &Storage::id, disk.storage);
        const std::optional<QDateTime> taken
            = checkTakeoverDisk(draft, disk, storage ? *storage : Storage(), survivor, evidence);
        if (taken && (!oldest || *taken < *oldest))
            oldest = taken;
    }
    if (oldest && evidence)
        reportLostChanges(draft, *oldest, evidence->now);
}

void checkLostNodeIsDown(GuestDraft &draft, const NodeName &lost, const TakeoverEvidence *evidence)
{
    const ClusterSnapshot &snapshot = draft.snapshot;
    const QList<Argument> args{lost.text(), draft.name()};
    if (evidence && !evidence->pinged.isEmpty())
        return draft.block("dead.pings",
                           Message::tr("%1 still replies to ping or SSH at %2. Repair its cluster "
                                       "connection, or power it off",
                                       {lost.text(), evidence->pinged.first()}),
                           lostNodeRule);
    if (powerProof(lost, snapshot) != PowerProof::NotReported)
        return checkNodeIsDead(draft.plan, lost, snapshot, lostNodeRule);
    if (isAboutToBeFenced(lost, snapshot))
        return draft.block("dead.fencing",
                           Message::tr("HA has not fenced %1 yet, so %2 may still be running "
                                       "there. Fencing takes two to three minutes",
                                       args),
                           lostNodeRule);
    if (!evidence)
        return;
    if (isFencingConfirmed(lost, *evidence, snapshot))
        return draft.note(
            "dead.fenced",
            Message::tr("HA has fenced %1. Its watchdog has reset it, which stopped %2", args),
            lostNodeRule);
    if (wasShutDownCleanly(lost, snapshot))
        return draft.note("dead.shutdown",
                          Message::tr("%1 reported a clean shutdown, which stopped %2", args),
                          lostNodeRule);
    draft.warn("dead.unfenced",
               Message::tr("Nothing proves that a watchdog has reset %1, so %2 may still be "
                           "running there",
                           args),
               lostNodeRule);
    checkNodeIsDead(draft.plan, lost, snapshot, lostNodeRule);
}
} // namespace Core
