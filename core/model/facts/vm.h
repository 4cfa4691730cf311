// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QList>
#include <QMap>
#include <QStringList>

#include <chrono>
#include <optional>

namespace Core
{
// A Pacemaker guest has only a name. Its id is derived from the name, above the range of Proxmox VE
// ids.
int idFromGuestName(const QString &name);
bool isIdFromGuestName(int id);
QString shortGuestName(int id, const VmName &name); // "100", or "web" if it has only a name
QString longGuestName(int id, const VmName &name); // "100 web", "100", "web"

enum class GuestState : quint8 { Unknown, Stopped, Running, Paused, IoError };
// Whether the guest has a process but is not executing.
constexpr bool isHalted(GuestState state)
{
    return state == GuestState::Paused || state == GuestState::IoError;
}

// A row of `qm list` on the node that holds the guest's configuration. `qm list` also shows a
// paused guest as running; see QemuState.
struct Vm {
    int id = 0;
    VmName name;
    GuestState state = GuestState::Unknown;
    Bytes memory;
    std::optional<Bytes> bootDisk;
    std::optional<int> pid;
    friend bool operator==(const Vm &, const Vm &) = default;
};

// A node's resources for guests.
struct Capacity {
    Bytes freeMemory; // free memory plus kernel caches
    QString processor; // "model name" of the first CPU; empty if not reported
    std::optional<Bytes> usedMemory; // memory used by all processes, if reported
    friend bool operator==(const Capacity &, const Capacity &) = default;
};

// /etc/pve/.vmlist: the node whose folder holds the configuration of a guest (QEMU or OpenVZ).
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

// The guests running on this machine, by QEMU process (pid files checked against /proc) or as
// containers. This is the fast check.
struct RunningGuests {
    QList<int> ids; // ascending
    friend bool operator==(const RunningGuests &, const RunningGuests &) = default;
};

// QEMU's status for a guest with a process on this machine; the guest may be halted.
struct QemuState {
    int id = 0;
    // Unknown during a migration or save, which ends by itself.
    GuestState state = GuestState::Unknown;
    int line = 0; // 1-based line number in the probe output
    friend bool operator==(const QemuState &, const QemuState &) = default;
};
using QemuStates = QList<QemuState>; // by ascending id

// Rounded down to coarse steps, so that a quiet guest's figures do not change.
struct GuestLoad {
    int cpuPercent = 0; // relative to the guest's own cores, in steps of 5
    int memoryPercent = 0; // relative to its configured memory, in steps of 5
    std::chrono::seconds uptime{0}; // whole minutes; hours from 2 h; days from 48 h
    friend bool operator==(const GuestLoad &, const GuestLoad &) = default;
};

// The values that pvestatd measured within the last minute.
struct PveUsage {
    QStringList activeStorages; // active on the queried node; empty if not reported
    // Memory in use, rounded up, for all containers of the cluster.
    QMap<int, Bytes> containerMemory;
    QMap<int, GuestLoad> loads = {}; // for the guests on the queried node
    QMap<QString, int> usedPercent = {}; // of the storages that are at least 90 % full
    friend bool operator==(const PveUsage &, const PveUsage &) = default;
};
} // namespace Core
