// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/guestfit.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/poolhealth.h"
#include "core/model/prediction/hardwarefit.h"
#include "core/model/prediction/nodeprovisions.h"

#include <QRegularExpression>

namespace Core
{
namespace
{
struct ArrivingGuest {
    int id;
    GuestArrival arrival;
    GuestStartup configuration;
    const Machine &source;
    const Machine &target;
};

GuestStartup configurationOnArrival(int guest, GuestStorage files, GuestArrival arrival)
{
    if (arrival == GuestArrival::LiveMigration)
        files.pending.clear();
    return startupOf(guest, files);
}

std::optional<Misfit> inactiveStorageOn(const Machine &node, const QString &storage)
{
    const PveUsage *usage = freshFact(node, node.pveUsage);
    if (!usage || usage->activeStorages.isEmpty() || usage->activeStorages.contains(storage))
        return std::nullopt;
    return Misfit{.aspect = FitAspect::Storage,
                  .why = Message::tr("storage %1 is not active on %2", {storage, node.name.text()}),
                  .evidence = node.pveUsage.evidence};
}

std::optional<Misfit> absentStorageOn(const Machine &node, const Storage &storage)
{
    if (!isEnabledOn(storage, node.name))
        return Misfit{.aspect = FitAspect::StorageScope,
                      .why = Message::tr("storage %1 is not enabled for %2 in storage.cfg",
                                         {storage.id, node.name.text()}),
                      .evidence = node.guestStorage.evidence};
    if (isPoolDown(storage, node))
        return Misfit{.aspect = FitAspect::Storage,
                      .why = Message::tr("pool %1 is not available on %2",
                                         {poolOf(storage), node.name.text()}),
                      .evidence = node.zfsPools.evidence};
    return std::nullopt;
}

Misfits storageMisfits(const ArrivingGuest &guest, const QList<Storage> &storages)
{
    Misfits misfits;
    for (const GuestDisk &disk : guest.configuration.disks) {
        const Storage *storage = firstWith(storages, &Storage::id, disk.storage);
        if (!storage)
            continue;
        // For a replicated disk, the state of its copy is more precise than pvestatd's report.
        const bool mayBeOnDrbd = storage->type == u"drbd"
            || (!storage->volumeGroup.isEmpty() && mayUseDrbd(guest.target));
        const std::optional<Misfit> misfit
            = mayBeOnDrbd || !(isShared(*storage) || isCloudInit(disk))
            ? absentStorageOn(guest.target, *storage)
            : storageMisfitOn(guest.target, *storage);
        if (!misfit)
            continue;
        misfits << *misfit;
        misfits.last().key = disk.slot;
    }
    return misfits;
}

// A list of interfaces that lacks even the bridge in use proves nothing about the other node.
Misfits bridgeMisfits(const ArrivingGuest &guest)
{
    const NetInterfaces *there = freshFact(guest.target, guest.target.interfaces);
    const std::optional<NetInterfaces> &here = guest.source.interfaces.value;
    Misfits misfits;
    for (const QString &bridge : guest.configuration.settings.bridges) {
        if (there && firstWith(*there, &NetInterface::name, bridge))
            continue;
        const bool isMissing = there && here && firstWith(*here, &NetInterface::name, bridge);
        const QList<Argument> names{guest.target.name.text(), bridge};
        misfits << Misfit{.aspect = FitAspect::Bridge,
                          .effect = isMissing ? FitEffect::PreventsStart : FitEffect::Unknown,
                          .why = isMissing
                              ? Message::tr("%1 has no bridge %2", names)
                              : Message::tr("bridge %2 could not be checked on %1", names),
                          .evidence = guest.target.interfaces.evidence};
    }
    return misfits;
}

FitAspect aspectOfNeed(const GuestNeed &need)
{
    static const QRegularExpression disk(QStringLiteral(R"(^[^:/]+:\d+/)"));
    static const QRegularExpression file(
        QStringLiteral(R"(^((ide|sata|scsi|virtio|mp)\d+|rootfs|hookscript|cicustom)$)"));
    if (need.name.contains(disk))
        return FitAspect::Storage;
    return need.key.contains(file) ? FitAspect::File : FitAspect::Device;
}

std::optional<Misfit> misfitOfNeed(const GuestNeed &need, const Machine &node)
{
    const EvidenceRef &evidence = node.guestNeeds.evidence;
    switch (need.state) {
    case NeedState::Missing:
        return Misfit{.aspect = aspectOfNeed(need),
                      .key = need.key,
                      .why = Message::tr("%1 (%2) is missing or unusable on %3",
                                         {need.name, need.key, node.name.text()}),
                      .evidence = evidence};
    case NeedState::Shared:
        return inactiveStorageOn(node, need.name.section(u':', 0, 0));
    case NeedState::Unchecked:
        return Misfit{.effect = FitEffect::Unchecked, .key = need.key, .evidence = evidence};
    case NeedState::Present:
    case NeedState::Optional:
        break;
    }
    return std::nullopt;
}

Misfits fileAndDeviceMisfits(const ArrivingGuest &guest)
{
    const Observed<GuestNeeds> &report = guest.target.guestNeeds;
    Misfits misfits;
    if (report.error)
        misfits << Misfit{.aspect = FitAspect::File,
                          .effect = FitEffect::Unknown,
                          .why = report.error->what,
                          .evidence = report.evidence};
    // Proxmox VE 3 reports no needs.
    QStringList unreported = guest.configuration.settings.devices.filter(QStringLiteral("hostpci"));
    QStringList lost;
    for (const GuestNeed &need : needsOfGuest(guest.id, guest.target)) {
        unreported.removeAll(need.key);
        const bool isOutdated = report.error && need.state != NeedState::Unchecked;
        // Only a start generates the cloud-init drive.
        if (isOutdated || (need.key == u"cicustom" && guest.arrival == GuestArrival::LiveMigration))
            continue;
        if (const std::optional<Misfit> misfit = misfitOfNeed(need, guest.target))
            misfits << *misfit;
        if (need.state == NeedState::Optional
            && !needsOfGuest(guest.id, guest.source).contains(need))
            lost << need.name;
    }
    for (const QString &key : std::as_const(unreported))
        misfits << Misfit{.effect = FitEffect::Unchecked,
                          .key = key,
                          .evidence = guest.source.guestStorage.evidence};
    if (!lost.isEmpty())
        misfits << Misfit{.effect = FitEffect::StartsWithout,
                          .why = Message::tr("it starts on %1 without %2",
                                             {guest.target.name.text(), shortList(lost)}),
                          .evidence = report.evidence};
    return misfits;
}

// Leaves one misfit for each unchecked key. Those that are not accepted share one sentence.
Misfits withAcceptancesApplied(const Misfits &found, const ArrivingGuest &guest,
                               const QStringList &accepted)
{
    Misfits misfits;
    QStringList seen;
    QStringList open;
    for (Misfit misfit : found) {
        if (misfit.effect == FitEffect::Unchecked) {
            if (seen.contains(misfit.key))
                continue;
            seen << misfit.key;
            if (accepted.contains(settingId(guest.id, misfit.key)))
                misfit.effect = FitEffect::Accepted;
            else
                open << misfit.key;
        }
        misfits << misfit;
    }
    for (Misfit &misfit : misfits) {
        if (misfit.effect == FitEffect::Unchecked)
            misfit.why = Message::tr("settings unchecked on %1: %2",
                                     {guest.target.name.text(), shortList(open)});
    }
    return misfits;
}
} // namespace

Misfits misfitsOn(const NodeName &node, const GuestView &guest, const GuestStorage &files,
                  const ClusterSnapshot &snapshot, GuestArrival arrival)
{
    const ArrivingGuest arriving{.id = guest.id,
                                 .arrival = arrival,
                                 .configuration = configurationOnArrival(guest.id, files, arrival),
                                 .source = machineOf(snapshot, guest.hosts.value(0, guest.home)),
                                 .target = machineOf(snapshot, node)};
    Misfits found = storageMisfits(arriving, files.storages) + bridgeMisfits(arriving)
        + fileAndDeviceMisfits(arriving)
        + hardwareMisfits(guest.id, arriving.source, arriving.target, arrival);
    if (arrival == GuestArrival::LiveMigration) {
        if (const std::optional<Misfit> misfit = runningProcessorMisfit(
                arriving.configuration.settings, arriving.source, arriving.target))
            found << *misfit;
    }
    return withAcceptancesApplied(found, arriving, snapshot.acceptedSettings);
}

std::optional<Misfit> storageMisfitOn(const Machine &node, const Storage &storage)
{
    const std::optional<Misfit> absent = absentStorageOn(node, storage);
    return absent ? absent : inactiveStorageOn(node, storage.id);
}

bool concernsStorage(const Misfit &misfit)
{
    return misfit.aspect == FitAspect::StorageScope || misfit.aspect == FitAspect::Storage
        || misfit.aspect == FitAspect::File;
}

QString settingId(int guest, const QString &key)
{
    return QString::number(guest) + u'/' + key;
}
} // namespace Core
