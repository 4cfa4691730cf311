// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/copydisks.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"

namespace Core
{
namespace
{
const GuestStorage *guestConfigurations(const ClusterSnapshot &snapshot)
{
    const auto nodes = reportsOfFact(snapshot, &Machine::guestStorage);
    return nodes.empty() ? nullptr : &nodes.front().reported;
}
} // namespace

std::optional<QStringList> configuredDisksOf(int guest, const ClusterSnapshot &snapshot)
{
    const GuestStorage *files = guestConfigurations(snapshot);
    if (!files)
        return std::nullopt;
    QStringList disks;
    for (const GuestDisk &disk : files->disks) {
        if (disk.guest == guest && !disk.volume.startsWith(u"iso/") && disk.volume != u"cdrom")
            disks << disk.storage + u':' + disk.volume;
    }
    disks.sort();
    return disks;
}

QStringList detachedVolumesOf(const SavedCopy &copy, const ClusterSnapshot &snapshot)
{
    const GuestStorage *files = guestConfigurations(snapshot);
    if (!files || copy.owner.guest <= 0)
        return {};
    QStringList paths;
    for (const SavedVolume &volume : copy.volumes)
        paths << volume.path;
    for (const GuestDisk &disk : files->disks) {
        const Storage *storage = firstWith(files->storages, &Storage::id, disk.storage);
        if (storage && disk.guest == copy.owner.guest)
            paths.removeAll(QString(storage->volumeGroup + u'/' + disk.volume));
    }
    return paths;
}

QStringList addedDisksOf(const SavedCopy &copy, const ClusterSnapshot &snapshot)
{
    if (copy.disks.isEmpty())
        return {};
    QStringList disks = configuredDisksOf(copy.owner.guest, snapshot).value_or(QStringList());
    disks.removeIf([&copy](const QString &disk) { return copy.disks.contains(disk); });
    return disks;
}
} // namespace Core
