// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/storage.h"

#include <QRegularExpression>

namespace Core
{
bool isShared(const Storage &storage)
{
    static const QStringList types{
        QStringLiteral("nfs"),         QStringLiteral("glusterfs"), QStringLiteral("rbd"),
        QStringLiteral("iscsi"),       QStringLiteral("sheepdog"),  QStringLiteral("cifs"),
        QStringLiteral("iscsidirect"), QStringLiteral("cephfs"),    QStringLiteral("pbs"),
        QStringLiteral("zfs"),         QStringLiteral("drbd"),      QStringLiteral("nvmeof")};
    return storage.shared || types.contains(storage.type);
}

bool isCloudInit(const GuestDisk &disk)
{
    static const QRegularExpression name(QStringLiteral(R"((^|/)(vm-\d+-)?cloudinit(\.\w+)?$)"));
    return !disk.storage.isEmpty() && name.match(disk.volume).hasMatch();
}

bool isLocal(const GuestDisk &disk, const Storage &storage)
{
    return !isShared(storage) && !disk.markedShared && !isCloudInit(disk);
}

// Of the built-in storage types only local ZFS can be replicated, and a job skips the volumes that
// another guest owns. A linked clone is named "base-9000-disk-0/vm-100-disk-0".
bool isReplicable(const GuestDisk &disk, const Storage &storage)
{
    const QString owner = disk.volume.section(u'/', -1).section(u'-', 1, 1);
    return storage.type == u"zfspool" && !disk.skipsReplication && owner.toInt() == disk.guest;
}

// The volume name, such as "vm-100-disk-1"; for "pm-12cf742a_100", the part before the guest id
// (linstor-proxmox).
ResourceName linstorResourceOf(const GuestDisk &disk, const Storage &storage)
{
    if (storage.type != u"drbd")
        return {};
    return ResourceName(disk.volume.startsWith(u"pm-") ? disk.volume.section(u'_', 0, 0)
                                                       : disk.volume);
}

bool isEnabledOn(const Storage &storage, const NodeName &node)
{
    return !storage.disabled && (storage.nodes.isEmpty() || storage.nodes.contains(node));
}

GuestStartup startupOf(int guest, const GuestStorage &files)
{
    if (files.pending.contains(guest))
        return files.pending.value(guest);
    GuestStartup startup{.settings = files.settings.value(guest)};
    for (const GuestDisk &disk : files.disks) {
        if (disk.guest == guest)
            startup.disks << disk;
    }
    return startup;
}

bool isOpen(const LogicalVolume &volume)
{
    return volume.attributes.mid(5, 1) == u'o';
}

bool isPlainVolume(const LogicalVolume &volume)
{
    return volume.attributes.isEmpty() || volume.attributes.front() == u'-';
}

QString pathOf(const LogicalVolume &volume)
{
    return volume.group + u'/' + volume.name;
}

bool isActive(const LogicalVolume &volume)
{
    return volume.attributes.size() > 4 && volume.attributes[4] != u'-';
}
} // namespace Core
