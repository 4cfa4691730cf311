// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/guestfitness.h"

#include "core/model/facts/calendarevent.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/prediction/guestfit.h"
#include "core/model/prediction/memorycheck.h"
#include "core/model/prediction/nodeprovisions.h"
#include "core/parse/guestneeds.h"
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

void addSurveyedNeeds(Machine &node, const MachineSurvey &survey)
{
    const QByteArray text = survey.decoded("guest-needs");
    const Expected<GuestNeeds> needs = parseGuestNeeds(text);
    const Expected<Hypervisor> hypervisor = parseHypervisor(text);
    if (needs && hypervisor && !survey.has("guest-needs-failed")) {
        node.guestNeeds.value = *needs;
        node.hypervisor.value = *hypervisor;
        return;
    }
    node.guestNeeds.error
        = Error{ErrorKind::CommandFailed,
                Message::tr("Cannot read the guest configuration files on %1", {node.name.text()}),
                {}};
}

// The facts that misfitsOn() reads, as the probes would report them.
Machine surveyedPveNode(const NodeName &name, const MachineSurvey &survey,
                        const QStringList &moreInterfaces)
{
    Machine node;
    node.name = name;
    node.contact.state = ContactState::Connected;
    NetInterfaces interfaces;
    for (const QString &interfaceName : survey.values("interface") + moreInterfaces)
        interfaces.emplace_back().name = interfaceName;
    node.interfaces.value = interfaces;
    ZfsPools pools;
    for (const QString &line : survey.values("zpool"))
        pools << ZfsPool{.name = line.section(u' ', 0, 0), .health = line.section(u' ', 1, 1)};
    if (!pools.isEmpty())
        node.zfsPools.value = pools;
    addSurveyedNeeds(node, survey);
    return node;
}

// A survey lists every interface, so a bridge is missing even if the guest's own node lacks it too.
ClusterSnapshot surveyedPvePair(const NodeName &home, const QStringList &bridges,
                                const SetupState &state)
{
    ClusterSnapshot pair;
    for (const NodeName &name : state.spec.nodeNames())
        pair.machines.insert(
            name, surveyedPveNode(name, state.of(name), name == home ? bridges : QStringList()));
    return pair;
}

// Blockers: setup.guest.bridge setup.guest.devices setup.guest.storage setup.guest.unfit
const char *setupCheckIdOf(const Misfit &misfit)
{
    if (misfit.effect == FitEffect::Unchecked || misfit.effect == FitEffect::Unknown)
        return misfit.aspect == FitAspect::Device ? "setup.guest.devices" : "setup.guest.unchecked";
    switch (misfit.aspect) {
    case FitAspect::StorageScope:
    case FitAspect::Storage:
        return "setup.guest.storage";
    case FitAspect::Bridge:
        return "setup.guest.bridge";
    case FitAspect::Device:
        return "setup.guest.devices";
    case FitAspect::File:
    case FitAspect::Processor:
    case FitAspect::MachineVersion:
        break;
    }
    return "setup.guest.unfit";
}

void reportSetupMisfit(const Misfit &misfit, const PveSetupGuest &guest, const NodeName &peer,
                       StageReport &report)
{
    const MessageList why{misfit.why};
    Message text = Message::tr("%1 may not start on %2: %3", {guest.idText(), peer.text(), why});
    if (misfit.effect == FitEffect::PreventsStart)
        text = Message::tr("%1 could not start on %2: %3", {guest.idText(), peer.text(), why});
    else if (misfit.effect == FitEffect::StartsWithout)
        text = Message::tr("%1: %2", {guest.idText(), why});
    if (firstWith(report.findings, &Finding::text, text))
        return;
    if (misfit.effect == FitEffect::PreventsStart)
        report.block(setupCheckIdOf(misfit), text);
    else
        report.warn(setupCheckIdOf(misfit), text);
}

void checkVolumeIsReplicated(const GuestDisk &disk, const Storage &storage, const Machine &node,
                             StageReport &report)
{
    const NodeName &peer = node.name;
    const QString volume = disk.storage.isEmpty() ? disk.volume : disk.storage + u':' + disk.volume;
    const std::optional<Misfit> misfit = storageMisfitOn(node, storage);
    if (misfit && misfit->aspect == FitAspect::StorageScope)
        report.block("setup.guest.storage",
                     Message::tr("%1 (%2) is on a storage that is not enabled on %3. Move it to "
                                 "the ZFS storage.",
                                 {disk.slot, volume, peer.text()}));
    else if (!isLocal(disk, storage) || isReplicable(disk, storage) || providesImage(node, disk))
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
    const GuestStartup startup = startupOf(guest.id, *files);
    const ClusterSnapshot pair = surveyedPvePair(guest.node, startup.settings.bridges, state);
    const Machine &target = machineOf(pair, peer);
    GuestView view;
    view.id = guest.id;
    view.home = guest.node;
    QStringList refusedSlots;
    // A job also fails on an unused volume that it cannot replicate.
    for (const GuestDisk &disk : files->disks + files->kept) {
        const bool isOnlyKept = files->kept.contains(disk) && !startup.disks.contains(disk);
        if (disk.guest != guest.id || (isOnlyKept && disk.skipsReplication))
            continue;
        const qsizetype known = report.findings.size();
        checkVolumeIsReplicated(disk, storageForGuestDisk(disk, *files), target, report);
        if (report.findings.size() > known)
            refusedSlots << disk.slot;
    }
    for (const Misfit &misfit : misfitsOn(peer, view, *files, pair)) {
        if (!refusedSlots.contains(misfit.key))
            reportSetupMisfit(misfit, guest, peer, report);
    }
    const Bytes available = fromKiB(state.of(peer).value("free-memory").left(12).toLongLong());
    if (available.value > 0 && available < memoryNeededBy({guest.id}, target, *files))
        report.warn("setup.guest.memory",
                    Message::tr("%1 does not have enough free memory for %2. Stop a guest on that "
                                "node first",
                                {peer.text(), guest.idText()}));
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
