// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/systemd.h"

#include "office/backups.h"
#include "office/cluster.h"
#include "office/corosync.h"
#include "office/guests.h"
#include "office/lrm.h"

#include <utility>

namespace Lab::Office
{
namespace
{
// Binôme's drill delays corosync with this file, for five minutes at most.
constexpr auto corosyncDropIn = "etc/systemd/system/corosync.service.d/binome-drill.conf";

void startBootGuests(Host host)
{
    host.endTask(host.beginTask("startall", 0), {});
    for (auto &[id, guest] : host.shared().guests) {
        if (guest.node != host.id())
            continue;
        if (guest.lock == "backup" && !host.memory().backup)
            guest.lock.clear();
        if (guest.onboot && !host.shared().resources.contains(id)
            && !host.memory().guests.contains(id) && !host.memory().shuttingDown)
            startGuest(host, id, [](const std::string &) {});
    }
}

void stopUnitThen(Host host, const std::string &unit, const std::function<void()> &then)
{
    stopUnit(host, unit);
    host.when([=] { return !host.runs(unit); }, then);
}
} // namespace

void startUnit(Host host, const std::string &unit)
{
    Memory &memory = host.memory();
    if (memory.shuttingDown || !memory.units.emplace(unit, host.newPid()).second)
        return;
    if (unit == "corosync") {
        memory.corosync = {.conf = host.shared().corosyncConf};
        host.log(unit, "[MAIN  ] Corosync Cluster Engine  starting up");
    } else if (unit == "corosync-qdevice") {
        startUnit(host, "corosync");
        memory.corosync.qdeviceConf = memory.corosync.conf;
        if (memory.corosync.deviceVotes == 0)
            memory.units.erase(unit);
    } else if (unit == "pve-ha-crm") {
        memory.crm = {};
    } else if (unit == "pve-ha-lrm") {
        memory.lrm = {};
    }
}

void stopUnit(Host host, const std::string &unit)
{
    if (!host.runs(unit))
        return;
    if (unit == "pve-ha-lrm")
        return requestLrmStop(host);
    if (unit == "pve-ha-crm") {
        host.memory().crm.stopping = true;
        return;
    }
    if (unit == "corosync") {
        stopUnit(host, "corosync-qdevice");
        leaveCorosync(host);
    } else if (unit == "corosync-qdevice") {
        host.local().atQuorumServer = {};
    }
    host.memory().units.erase(unit);
    recountVotes(host.cluster());
}

void bootSystem(Host host)
{
    host.memory().backupsCheckedAt = host.wall();
    host.memory().corosyncHeld = true;
    startUnit(host, "pve-cluster");
    startUnit(host, "watchdog-mux");
    if (!host.machine().installed.clustered)
        return;
    const auto isReleased = [host, limit = host.now() + 300s] {
        return host.now() >= limit
            || host.cluster().simulation().readFile(host.name(), corosyncDropIn).empty();
    };
    const auto startCluster = [host] {
        host.cluster().removeFile(host.name(), corosyncDropIn);
        host.memory().corosyncHeld = false;
        for (const char *unit : unitNames)
            startUnit(host, unit);
        host.when([host] { return host.canWrite(); }, [host] { startBootGuests(host); });
    };
    host.after(3s, [=] { host.when(isReleased, startCluster); });
}

void joinCluster(Host host)
{
    host.machine().installed.clustered = true;
    host.memory().corosyncHeld = false;
    host.local().staleFiles = host.state().shared;
    for (const std::string unit : unitNames) {
        if (unit != "corosync-qdevice")
            startUnit(host, unit);
    }
}

void shutDownSystem(Host host, Halt halt, const std::function<void()> &then)
{
    if (std::exchange(host.memory().shuttingDown, true))
        return;
    host.memory().rebooting = halt == Halt::Reboot;
    host.log("systemd-logind",
             halt == Halt::Reboot ? "System is rebooting." : "System is powering down.");
    stopUnit(host, "pvescheduler");
    stopBackup(host);
    const auto leave = [=] {
        stopUnit(host, "corosync");
        host.after(3s, then);
    };
    stopGuestsOutsideHa(host, [=](const std::string &) {
        stopUnitThen(host, "pve-ha-lrm", [=] { stopUnitThen(host, "pve-ha-crm", leave); });
    });
}
} // namespace Lab::Office
