// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>

namespace Core
{
enum class NeedState : quint8 {
    Present,
    Missing,
    Shared, // it is on a shared storage, which must be active
    Unchecked,
    Optional // it is missing, and the guest starts without it
};

// A file, device or mapping that a Proxmox VE guest needs besides its disks and bridges, as found
// on the queried node.
struct GuestNeed {
    int guest = 0;
    QString key; // the key in the guest's configuration: "hookscript", "usb0"
    NeedState state = NeedState::Unchecked;
    QString name; // "local:snippets/hook.sh"; empty if unchecked, as the value may be a secret
    friend bool operator==(const GuestNeed &, const GuestNeed &) = default;
};
using GuestNeeds = QList<GuestNeed>;

// The processor and the machine that QEMU must provide for a VM.
struct VirtualHardware {
    int cpus = 1; // sockets times cores
    QString machine = {}; // "9.2+pve1"; empty if the VM takes the newest version of its node
    QString cpuModel = {}; // for a custom model, the model that it is based on
    QStringList cpuFlags = {}; // "+aes", "-pcid"; a later one overrides an earlier one
    friend bool operator==(const VirtualHardware &, const VirtualHardware &) = default;
};

// What a Proxmox VE node offers to VMs, and what the VMs of the cluster require. A value that the
// node does not report is empty or 0.
struct Hypervisor {
    int cpus = 0;
    QStringList cpuFlags = {}; // sorted; as named in /proc/cpuinfo
    QString release = {}; // the version of pve-manager
    QString qemu = {}; // "10.0.2"
    QStringList machines = {}; // the machine versions that QEMU supports: "9.2"
    QStringList revisions = {}; // the highest of each version that has any: "9.2+pve1"
    QMap<int, VirtualHardware> nextHardware = {}; // by guest, with the pending changes
    QMap<int, VirtualHardware> currentHardware = {}; // only where it differs
    friend bool operator==(const Hypervisor &, const Hypervisor &) = default;
};
} // namespace Core
