// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QList>
#include <QMap>
#include <QStringList>

#include <optional>

// Where the disks of the guests lie: storage, volume group, logical volume.
namespace Core
{
// One storage of /etc/pve/storage.cfg. On DRBD lie LVM's, and "drbd", which is LINSTOR's.
struct Storage {
    QString id;
    QString type; // "lvm", "dir", "nfs", ...
    QString volumeGroup; // LVM only
    bool shared = false; // a person says that every node sees the same there
    QList<NodeName> nodes = {}; // that may use it; empty: all
    bool disabled = false;
    friend bool operator==(const Storage &, const Storage &) = default;
};
// As qm takes it: marked so, or of a kind that always is (pve-storage, Plugin.pm).
bool isShared(const Storage &storage);
// storage.cfg gives it to that node: without, no guest with a disk on it is started there.
bool isOn(const Storage &storage, const NodeName &node);
// One disk of a guest, as its file in /etc/pve says it ("virtio0: drbd1:vm-100-disk-1,size=8G").
struct GuestDisk {
    int guest = 0;
    QString slot; // "virtio0", "ide2"
    QString storage; // empty: a path on the node
    QString volume; // "vm-100-disk-1"; the path without a storage
    int line = 0; // of the answer that told it, from 1; 0: not known
    bool markedShared = false; // "shared=1": the administrator provides it on every node
    bool skipsReplication = false; // "replicate=0", or a CD image
    friend bool operator==(const GuestDisk &, const GuestDisk &) = default;
};
// Proxmox VE regenerates such a drive at each start.
bool isCloudInit(const GuestDisk &disk);
// Whether the guest needs this disk and only its own node has the original.
bool isLocal(const GuestDisk &disk, const Storage &storage);
// Whether a replication job of the guest includes this disk.
bool isReplicable(const GuestDisk &disk, const Storage &storage);
// LINSTOR makes a resource of each disk; empty: this one is on another storage.
ResourceName linstorResourceOf(const GuestDisk &disk, const Storage &storage);
// What a guest's file says about moving it (qm.conf(5)).
struct GuestSettings {
    std::optional<Bytes> memory; // configured; none: not in the file
    QString cpu; // "host", "qemu64,flags=..."; empty: kvm64, which every processor can be
    QString lock; // "backup", "migrate", "snapshot"; empty: not locked
    QStringList devices; // of its node: "hostpci0", "usb1", "serial0", "parallel0"; "ide2" (CD)
    int memoryLine = 0; // of the answer that told it, from 1; 0: not told
    int cpuLine = 0;
    int lockLine = 0;
    int deviceLine = 0; // of the first
    QStringList bridges = {}; // that its network cards hang on: "vmbr0"
    friend bool operator==(const GuestSettings &, const GuestSettings &) = default;
};
// A job of Proxmox VE's storage replication: the guest's volumes are copied to `target` on a
// schedule.
struct GuestCopy {
    int guest = 0;
    NodeName target;
    bool disabled = false;
    QString schedule = QStringLiteral("*/15"); // a calendar event
    friend bool operator==(const GuestCopy &, const GuestCopy &) = default;
};
struct GuestStorage {
    QList<Storage> storages;
    QList<GuestDisk> disks; // of all guests of the cluster; CD drives only when they hold an image
    QMap<int, GuestSettings> settings = {}; // by guest; without an entry: not told
    // Volumes that only snapshots name, or nothing any more ("unused0"): a migration counts them.
    QList<GuestDisk> kept = {};
    QList<GuestCopy> copies = {};
    friend bool operator==(const GuestStorage &, const GuestStorage &) = default;
};

struct LogicalVolume {
    QString name;
    QString group;
    Bytes size;
    QString attributes; // lv_attr, "-wi-ao--"
    friend bool operator==(const LogicalVolume &, const LogicalVolume &) = default;
};
using LogicalVolumes = QList<LogicalVolume>;
// The device is there, which holds the physical volume open (lvs(8): the fifth letter).
bool isActive(const LogicalVolume &volume);
// A guest or a mounted file system is using it (the sixth letter).
bool isOpen(const LogicalVolume &volume);
// Not a snapshot, an origin, a thin volume, a pool or a mirror (the first letter).
bool isPlain(const LogicalVolume &volume);
QString pathOf(const LogicalVolume &volume); // "GROUP/VOLUME"
} // namespace Core
