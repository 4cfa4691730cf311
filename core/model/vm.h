// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QList>
#include <QMap>

#include <optional>

namespace Core
{
// A guest of Pacemaker has a name alone: its number is made of that, beyond those of Proxmox VE.
int numberOfName(const QString &name);
bool isNumberOfName(int id);
QString shortGuestName(int id, const VmName &name); // "100", or "web" where there is no more
QString longGuestName(int id, const VmName &name); // "100 web", "100", "web"

enum class GuestState : quint8 { Unknown, Stopped, Running, Paused, IoError };
// It has a process, but stands still in it.
constexpr bool isHalted(GuestState state)
{
    return state == GuestState::Paused || state == GuestState::IoError;
}

// A guest as `qm list` of the machine that holds its configuration shows it. `qm list` says running
// for a paused guest too: see QemuState.
struct Vm {
    int id = 0;
    VmName name;
    GuestState state = GuestState::Unknown;
    Bytes memory;
    std::optional<Bytes> bootDisk;
    std::optional<int> pid;
    friend bool operator==(const Vm &, const Vm &) = default;
};

// What a node has for guests.
struct Capacity {
    Bytes freeMemory; // what the kernel can give away: free, and its caches
    QString processor; // "model name" of the first one; empty: not told
    std::optional<Bytes> usedMemory; // by all that runs there; none: not told
    friend bool operator==(const Capacity &, const Capacity &) = default;
};

// /etc/pve/.vmlist: which node's folder holds the configuration of which guest (QEMU or OpenVZ).
struct VmPlacement {
    int id = 0;
    NodeName node;
    bool container = false;
    friend bool operator==(const VmPlacement &, const VmPlacement &) = default;
};
using VmPlacements = QList<VmPlacement>;

// Guests of the whole cluster whose configuration in /etc/pve starts them with their node
// ("onboot: 1" of QEMU, "ONBOOT" of OpenVZ).
struct BootGuests {
    QList<int> ids; // ascending
    friend bool operator==(const BootGuests &, const BootGuests &) = default;
};

// Guests that live on this machine, by the QEMU process (pid files checked against /proc) or as a
// container of its kernel: the quick proof.
struct RunningGuests {
    QList<int> ids; // ascending
    friend bool operator==(const RunningGuests &, const RunningGuests &) = default;
};

// What QEMU says of a guest that has a process on this machine: a guest may stand still in it.
struct QemuState {
    int id = 0;
    GuestState state = GuestState::Unknown; // also while it is moved or saved: that ends by itself
    int line = 0; // of the answer, from 1
    friend bool operator==(const QemuState &, const QemuState &) = default;
};
using QemuStates = QList<QemuState>; // by ascending id
} // namespace Core
