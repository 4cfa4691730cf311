// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/guestfitness.h"

#include "core/model/facts/calendarevent.h"
#include "core/model/facts/firstof.h"
#include "core/parse/gueststorage.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
Expected<GuestStorage> surveyedGuestStorage(const SetupState &state)
{
    return parseGuestStorage(pveGuestFiles(state.of(state.spec.nodes[0].name)));
}

Storage storageForGuestDisk(const GuestDisk &disk, const GuestStorage &files)
{
    const Storage *storage = firstWith(files.storages, &Storage::id, disk.storage);
    return storage ? *storage : Storage();
}

void checkGuestDisk(const GuestDisk &disk, const Storage &storage, const NodeName &peer,
                    StageReport &report)
{
    const QString volume = disk.storage.isEmpty() ? disk.volume : disk.storage + u':' + disk.volume;
    if (!isEnabledOn(storage, peer))
        report.block("setup.guest.storage",
                     Message::tr("%1 (%2) is on a storage that is not enabled on %3. Move it to "
                                 "the ZFS storage.",
                                 {disk.slot, volume, peer.text()}));
    else if (!isLocal(disk, storage) || isReplicable(disk, storage))
        return;
    else if (disk.volume.endsWith(u".iso", Qt::CaseInsensitive))
        report.block("setup.guest.cd",
                     Message::tr("The CD image in %1 (%2) is not replicated. Finish installing the "
                                 "guest, then eject the image.",
                                 {disk.slot, volume}));
    else if (storage.type == u"zfspool" && disk.skipsReplication)
        report.block("setup.guest.skipped",
                     Message::tr("%1 (%2) has replicate=0, so the guest could not start on %3. "
                                 "Enable replication for this disk.",
                                 {disk.slot, volume, peer.text()}));
    else
        report.block("setup.guest.local",
                     Message::tr("%1 (%2) cannot be replicated, because it is not a ZFS volume of "
                                 "this guest. Move it to the ZFS storage.",
                                 {disk.slot, volume}));
}

void checkGuestSettings(const GuestSettings &settings, const NodeName &peer,
                        const MachineSurvey &survey, StageReport &report)
{
    for (const QString &bridge : settings.bridges) {
        if (!survey.values("interface").contains(bridge))
            report.block("setup.guest.bridge",
                         Message::tr("%1 has no bridge %2. Create it there, or choose another "
                                     "bridge for the guest.",
                                     {peer.text(), bridge}));
    }
    if (!settings.devices.isEmpty())
        report.warn("setup.guest.devices",
                    Message::tr("The guest uses host devices (%1). It can only start on %2 if the "
                                "same devices exist there.",
                                {settings.devices.join(u", "), peer.text()}));
    const Bytes available = fromKiB(survey.value("free-memory").left(12).toLongLong());
    if (settings.memory && available.value > 0 && available < *settings.memory)
        report.warn("setup.guest.memory",
                    Message::tr("The guest needs %1 of memory, and %2 has %3 available.",
                                {*settings.memory, peer.text(), available}));
}

// A job may start late and run for a long time, so it is overdue only after an hour.
bool isOverdue(const PveReplicationRun &copy, const QString &schedule)
{
    const auto event
        = CalendarEvent::parse(schedule.isEmpty() ? GuestReplication().schedule : schedule);
    if (!event || !copy.last || copy.running || !copy.readAt.isValid())
        return false;
    const QDateTime due
        = event->nextRunAfter(copy.last->toOffsetFromUtc(copy.readAt.offsetFromUtc()));
    return due.isValid() && std::chrono::seconds(due.secsTo(copy.readAt)) > 1h + copy.duration;
}
} // namespace

void checkGuestFitness(const PveSetupGuest &guest, const SetupState &state, StageReport &report)
{
    const Expected<GuestStorage> files = surveyedGuestStorage(state);
    if (!files)
        return report.block("setup.guest.files", files.error().what);
    const NodeName &peer = state.spec.peerOf(guest.node).name;
    // A job also fails on an unused volume that it cannot replicate.
    for (const GuestDisk &disk : files->disks + files->kept) {
        const bool isOnlyKept = files->kept.contains(disk);
        if (disk.guest == guest.id && !(isOnlyKept && disk.skipsReplication))
            checkGuestDisk(disk, storageForGuestDisk(disk, *files), peer, report);
    }
    checkGuestSettings(files->settings.value(guest.id), peer, state.of(peer), report);
}

QStringList replicableVolumesOf(const PveSetupGuest &guest, const SetupState &state)
{
    const GuestStorage files = surveyedGuestStorage(state).value_or(GuestStorage());
    QStringList volumes;
    for (const GuestDisk &disk : files.disks) {
        const Storage storage = storageForGuestDisk(disk, files);
        if (disk.guest == guest.id && isLocal(disk, storage) && isReplicable(disk, storage))
            volumes << disk.volume.section(u'/', -1);
    }
    return volumes;
}

Message replicaFaultOf(const PveSetupGuest &guest, const SetupState &state)
{
    const NodeName &peer = state.spec.peerOf(guest.node).name;
    const PveReplicationRun copy
        = lastPveReplicationRun(guest, state).value_or(PveReplicationRun());
    const PveSection job = pveReplicationJobOf(guest, state).value_or(PveSection());
    if (copy.failures > 0)
        return Message::tr("The last replication failed: %1", {copy.reason()});
    if (!copy.last)
        return Message::tr("The first replication has not completed.");
    if (isOverdue(copy, job.value("schedule")))
        return Message::tr("Replication is overdue. The replica is from %1.", {*copy.last});
    const QStringList snapshots = state.of(peer).values("replica");
    for (const QString &volume : replicableVolumesOf(guest, state)) {
        if (snapshots.filter(u"/%1@__replicate_%2_"_s.arg(volume, job.name)).isEmpty())
            return Message::tr("%1 has no replica of %2.", {peer.text(), volume});
    }
    return {};
}
} // namespace Core
