// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/storage.h"

namespace Core
{
bool isShared(const Storage &storage)
{
    static const QStringList types{
        QStringLiteral("nfs"),         QStringLiteral("glusterfs"), QStringLiteral("rbd"),
        QStringLiteral("iscsi"),       QStringLiteral("sheepdog"),  QStringLiteral("cifs"),
        QStringLiteral("iscsidirect"), QStringLiteral("cephfs"),    QStringLiteral("pbs"),
        QStringLiteral("zfs"),         QStringLiteral("drbd")};
    return storage.shared || types.contains(storage.type);
}

// "vm-100-disk-1" is its name; of "pm-12cf742a_100" what stands before the guest (linstor-proxmox).
ResourceName linstorResourceOf(const GuestDisk &disk, const Storage &storage)
{
    if (storage.type != u"drbd")
        return {};
    return ResourceName(disk.volume.startsWith(u"pm-") ? disk.volume.section(u'_', 0, 0)
                                                       : disk.volume);
}

bool isOn(const Storage &storage, const NodeName &node)
{
    return !storage.disabled && (storage.nodes.isEmpty() || storage.nodes.contains(node));
}

bool isOpen(const LogicalVolume &volume)
{
    return volume.attributes.mid(5, 1) == u'o';
}

bool isPlain(const LogicalVolume &volume)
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
