// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/uncheckedsetting.h"

#include <QList>
#include <QMap>
#include <QStringList>

#include <optional>

// Where guest disks are stored: storage, volume group and logical volume.
namespace Core
{
// One storage in /etc/pve/storage.cfg. LVM storages and type "drbd" (LINSTOR) can be backed by
// DRBD.
struct Storage {
    QString id;
    QString type; // "lvm", "dir", "nfs", ...
    QString volumeGroup; // LVM only
    bool shared = false; // declared by the administrator to be the same on every node
    QList<NodeName> nodes = {}; // the nodes that may use it; empty means all
    bool disabled = false;
    QString dataset = {}; // "zfspool" only: "rpool/data"
    QStringList contents = {}; // "images", "rootdir"; empty if not reported
    QStringList controllers = {}; // "drbd" only: the addresses of the LINSTOR controllers
    QString server = {}; // the host that serves it over the network, if any
    QString path = {}; // the folder of a "dir" or "btrfs" storage
    friend bool operator==(const Storage &, const Storage &) = default;
};
// Whether the storage is marked as shared or has a type that is always shared. This is the rule
// that qm uses (pve-storage, Plugin.pm).
bool isShared(const Storage &storage);
// Whether storage.cfg enables the storage on the node. If not, guests with a disk on it cannot
// start there.
bool isEnabledOn(const Storage &storage, const NodeName &node);
// One disk in a guest's configuration in /etc/pve ("virtio0: drbd1:vm-100-disk-1,size=8G").
struct GuestDisk {
    int guest = 0;
    QString slot; // "virtio0", "ide2"
    QString storage; // empty if the disk is a path on the node
    QString volume; // "vm-100-disk-1"; the path if `storage` is empty
    int line = 0; // 1-based line in the probe output; 0 if unknown
    bool markedShared = false; // "shared=1": the administrator provides it on every node
    bool skipsReplication = false; // "replicate=0", or a CD image
    bool inSnapshot = false; // the line belongs to a snapshot of the guest
    friend bool operator==(const GuestDisk &, const GuestDisk &) = default;
};
// Proxmox VE regenerates such a drive at each start.
bool isCloudInit(const GuestDisk &disk);
// Whether the guest needs this disk and only its own node has the original.
bool isLocal(const GuestDisk &disk, const Storage &storage);
// Whether a replication job of the guest includes this disk.
bool isReplicable(const GuestDisk &disk, const Storage &storage);
// LINSTOR creates one resource per disk. Empty if the disk is on another type of storage.
ResourceName linstorResourceOf(const GuestDisk &disk, const Storage &storage);
// The settings in a guest's configuration file (qm.conf(5), pct.conf(5)).
struct GuestSettings {
    std::optional<Bytes> memory; // the configured memory; unset if the file has no value
    QString cpu; // "host" or "qemu64,flags=..."; empty means kvm64, which every processor supports
    QString lock; // "backup", "migrate", "snapshot"; empty if not locked
    QStringList devices; // host devices: "hostpci0", "usb1", "serial0", "parallel0"; "ide2" (CD)
    int memoryLine = 0; // 1-based line in the probe output; 0 if not reported
    int cpuLine = 0;
    int lockLine = 0;
    int deviceLine = 0; // the line of the first device
    QStringList bridges = {}; // the bridges of its network cards, such as "vmbr0"
    QStringList serialSockets = {}; // "serial0"; only Proxmox VE 3 treats them as host devices
    QStringList mappedDevices = {}; // those of `devices` that use a cluster-wide mapping
    VmName name = {}; // for a container, its host name
    bool isTemplate = false;
    QStringList addresses = {}; // the static ones, of a container or from cloud-init
    friend bool operator==(const GuestSettings &, const GuestSettings &) = default;
};
// A job of Proxmox VE's storage replication: the guest's volumes are copied to `target` on a
// schedule.
struct GuestReplication {
    int guest = 0;
    NodeName target;
    bool disabled = false;
    QString schedule = QStringLiteral("*/15"); // a calendar event
    QString id = {}; // "100-0"
    bool isOurs = false; // created by Binôme
    friend bool operator==(const GuestReplication &, const GuestReplication &) = default;
};
// The configuration with which a guest starts next. A start applies the pending changes.
struct GuestStartup {
    QList<GuestDisk> disks = {};
    GuestSettings settings = {};
    friend bool operator==(const GuestStartup &, const GuestStartup &) = default;
};
struct GuestStorage {
    QList<Storage> storages;
    // The disks of all guests of the cluster. CD drives are listed only if they hold an image.
    QList<GuestDisk> disks;
    QMap<int, GuestSettings> settings = {}; // by guest; no entry if not reported
    // Volumes that are unused ("unused0") or referenced only by snapshots. A migration includes
    // them.
    QList<GuestDisk> kept = {};
    QList<GuestReplication> copies = {};
    QMap<int, GuestStartup> pending = {}; // only the guests that have pending changes
    QList<GuestReplication> removedCopies = {}; // the jobs that are marked for removal
    UncheckedSettings unchecked = {}; // in storage.cfg and replication.cfg
    friend bool operator==(const GuestStorage &, const GuestStorage &) = default;
};
GuestStartup startupOf(int guest, const GuestStorage &files);

struct LogicalVolume {
    QString name;
    QString group;
    Bytes size;
    QString attributes; // lv_attr, "-wi-ao--"
    friend bool operator==(const LogicalVolume &, const LogicalVolume &) = default;
};
using LogicalVolumes = QList<LogicalVolume>;
// Whether the device exists, which holds the physical volume open (lvs(8): the fifth letter).
bool isActive(const LogicalVolume &volume);
// Whether a guest or a mounted file system is using the volume (sixth letter of lv_attr).
bool isOpen(const LogicalVolume &volume);
// False for a snapshot, an origin, a thin volume, a pool or a mirror (first letter of lv_attr).
bool isPlainVolume(const LogicalVolume &volume);
QString pathOf(const LogicalVolume &volume); // "GROUP/VOLUME"
} // namespace Core
