// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace Core
{
// The file system of / or /var.
struct SystemVolume {
    QString mountPoint;
    int usedPercent = 0; // 0 below 90, so that the fact rarely changes
    int freeMib = 0; // in steps of 32, and at most 4096
    bool isReadOnly = false;
    friend bool operator==(const SystemVolume &, const SystemVolume &) = default;
};

struct RaidArray {
    QString name; // "md0"
    QString members; // as in /proc/mdstat: "U_"
    friend bool operator==(const RaidArray &, const RaidArray &) = default;
};

// An active LVM thin pool. Both figures are 0 below 90, so that the fact rarely changes.
struct ThinPoolUsage {
    QString path; // "GROUP/POOL"
    int dataPercent = 0;
    int metadataPercent = 0;
    friend bool operator==(const ThinPoolUsage &, const ThinPoolUsage &) = default;
};

// A mounted file system that another machine serves.
struct NetworkMount {
    QString mountPoint;
    QString type; // "nfs4", "cifs", "ceph"
    QString server;
    friend bool operator==(const NetworkMount &, const NetworkMount &) = default;
};

// The storage of a node outside ZFS and DRBD.
struct NodeStorage {
    QList<SystemVolume> volumes;
    QList<RaidArray> arrays;
    QString linstorPlugin = {}; // the version of linstor-proxmox; empty if unknown
    QList<ThinPoolUsage> thinPools = {};
    QList<NetworkMount> mounts = {};
    QStringList multipathDevices = {}; // "mpatha"
    friend bool operator==(const NodeStorage &, const NodeStorage &) = default;
};
} // namespace Core
