// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/savedwrites.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/problem.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

Bytes SavedWrites::size() const
{
    Bytes sum;
    for (const ZfsSavedCopy &copy : copies)
        sum.value += copy.size.value;
    return sum;
}

QStringList SavedWrites::datasets() const
{
    QStringList names;
    for (const ZfsSavedCopy &copy : copies)
        names << copy.dataset;
    return names;
}

QList<SavedWrites> savedWritesOf(const ClusterSnapshot &snapshot)
{
    QList<SavedWrites> all;
    for (const Machine &node : snapshot.machines) {
        if (!node.zfsVolumes.value)
            continue;
        QMap<int, QList<ZfsSavedCopy>> byGuest;
        for (const ZfsSavedCopy &copy : node.zfsVolumes.value->savedCopies)
            byGuest[copy.guest] << copy;
        for (const auto &[guest, copies] : byGuest.asKeyValueRange())
            all << SavedWrites{node.name, guest, copies};
    }
    return all;
}

QList<ReplicatedVolume> replicatedVolumesOf(int guest, const GuestStorage &files)
{
    QList<ReplicatedVolume> volumes;
    for (const GuestDisk &disk : startupOf(guest, files).disks + files.kept) {
        if (disk.guest != guest)
            continue;
        const Storage *storage = firstWith(files.storages, &Storage::id, disk.storage);
        if (!storage || !isReplicable(disk, *storage) || isCloudInit(disk))
            continue;
        const ReplicatedVolume volume{disk.storage + u':' + disk.volume,
                                      storage->dataset + u'/' + disk.volume.section(u'/', -1)};
        if (!volumes.contains(volume))
            volumes << volume;
    }
    return volumes;
}

QStringList replicatedDatasetsOf(int guest, const ClusterSnapshot &snapshot)
{
    const auto nodes = reportsOfFact(snapshot, &Machine::guestStorage);
    if (nodes.empty())
        return {};
    QStringList datasets;
    for (const ReplicatedVolume &volume : replicatedVolumesOf(guest, nodes.front().reported))
        datasets << volume.dataset;
    return datasets;
}

QStringList listedDatasetsOf(int guest, const Machine &node, const ClusterSnapshot &snapshot)
{
    QStringList datasets = replicatedDatasetsOf(guest, snapshot);
    datasets.removeIf([&node](const QString &dataset) {
        return !node.zfsVolumes.value || !node.zfsVolumes.value->volumes.contains(dataset);
    });
    return datasets;
}

bool areWritesSaved(int guest, const Machine &node, const ClusterSnapshot &snapshot)
{
    // The guest may have run there again since an earlier listing.
    const ZfsVolumes *listing = freshFact(node, node.zfsVolumes);
    if (!listing || listing->savedVolumes.isEmpty() || listing->roles.contains(guest))
        return false;
    const QStringList datasets = listedDatasetsOf(guest, node, snapshot);
    return !datasets.isEmpty() && std::ranges::all_of(datasets, [listing](const QString &dataset) {
        return listing->savedVolumes.contains(dataset);
    });
}

Message savedWritesReadingAdvice(const SavedWrites &saved)
{
    const ZfsSavedCopy &newest
        = *std::ranges::max_element(saved.copies, std::ranges::less(), &ZfsSavedCopy::takenAt);
    const QList<Argument> place{saved.node.text(), newest.dataset};
    return newest.volume.section(u'/', -1).startsWith(u"subvol-")
        ? Message::tr("To read the files, run “zfs mount %2” on %1. Discard the copy when you no "
                      "longer need it",
                      place)
        // The file system has crashed, and replays its journal only on a writable device.
        : Message::tr("To read the disk, run “zfs clone %2@binome-saved %2-read” on %1, and mount "
                      "a partition of /dev/zvol/%2-read. Once it is unmounted, Discard destroys "
                      "the clone with the copy",
                      place);
}

Problems savedWritesProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const SavedWrites &saved : savedWritesOf(snapshot)) {
        const QString guest = QString::number(saved.guest);
        Problem problem = makeProblem(
            ProblemKind::SavedWrites, guest + u'@' + saved.node.text(),
            Message::tr("%1 keeps its disks from before a failover, read-only (%2): %3",
                        {saved.node.text(), saved.size(), saved.datasets().join(u", ")}),
            machineOf(snapshot, saved.node).zfsVolumes.evidence);
        problem.title.args = {guest};
        problem.nextStep = savedWritesReadingAdvice(saved);
        problem.node = saved.node;
        problem.guest = saved.guest;
        problems << problem;
    }
    return problems;
}
} // namespace Core
