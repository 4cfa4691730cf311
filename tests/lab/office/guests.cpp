// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/guests.h"

#include <algorithm>

namespace Lab::Office
{
namespace
{
std::string beginGuestTask(Host host, int guest, const std::string &verb)
{
    return host.beginTask((host.guest(guest).isContainer ? "vz" : "qm") + verb, guest);
}

std::string startError(Host host, int id)
{
    const GuestConfig &guest = host.guest(id);
    if (!host.memory().corosync.quorate)
        return noQuorumError;
    if (guest.node != host.id())
        return "unable to find configuration file for " + guest.label() + " on node '" + host.name()
            + "'";
    if (host.memory().guests.contains(id))
        return guest.label() + " already running";
    // A stopped VM may start during its backup.
    if (!guest.lock.empty() && (guest.isContainer || guest.lock != "backup"))
        return lockError(guest);
    for (const std::string &volume : guest.volumes()) {
        if (!host.local().pool.volumes.contains(volume))
            return "zfs error: cannot open 'rpool/data/" + volume + "': dataset does not exist";
    }
    return resourceError(host, id);
}

void endGuestAfter(Host host, int guest, const std::string &verb, Time delay, const Done &done)
{
    const std::string task = beginGuestTask(host, guest, verb);
    std::string error = lockError(host.guest(guest));
    if (error.empty() && host.state().failingStops.erase(guest) > 0)
        error = "VM quit/powerdown failed";
    host.after(error.empty() ? delay : 1s, [=] {
        if (error.empty())
            killGuest(host, guest);
        host.endTask(task, error);
        done(error);
    });
}
} // namespace

std::string lockError(const GuestConfig &guest)
{
    if (guest.lock.empty())
        return {};
    return (guest.isContainer ? "CT is locked (" : "VM is locked (") + guest.lock + ")";
}

int freeMemoryMiB(Host host)
{
    constexpr int systemMiB = 6144; // including the ARC
    int free = host.machine().memoryMiB - systemMiB;
    for (const auto &[id, process] : host.memory().guests)
        free -= host.guest(id).memoryMiB;
    return std::max(free, 0);
}

std::string resourceError(Host host, int guest)
{
    const GuestConfig &config = host.guest(guest);
    const NodeState &local = host.local();
    if (local.pool.suspended)
        return "could not activate storage 'local-zfs', zfs error: pool I/O is currently suspended";
    if (!config.isContainer && config.cores > local.cpus)
        return "MAX " + std::to_string(local.cpus) + " vcpus allowed per VM on this node";
    if (!local.failingStarts.contains(guest)
        && (config.isContainer || config.memoryMiB <= freeMemoryMiB(host)))
        return {};
    return config.isContainer ? "startup for container '" + std::to_string(guest) + "' failed"
                              : "start failed: QEMU exited with code 1";
}

Process &launchGuest(Host host, int guest)
{
    State &state = host.state();
    bool lacksWrites = false;
    for (const std::string &name : host.guest(guest).volumes()) {
        const Writes &writes = host.local().pool.volumes.at(name).writes;
        lacksWrites = lacksWrites || writes != state.acknowledged[name];
        state.acknowledged[name] = writes;
    }
    if (lacksWrites)
        state.rolledBack.insert(guest);
    ++state.starts[guest];
    host.note(host.guest(guest).label() + (lacksWrites ? " started from older data" : " started"));
    return host.memory().guests[guest]
        = {.pid = host.newPid(), .since = host.now(), .run = ++state.serial};
}

void killGuest(Host host, int guest)
{
    if (host.memory().guests.erase(guest) > 0)
        host.note(host.guest(guest).label() + " stopped");
}

void startGuest(Host host, int guest, const Done &done)
{
    const std::string task = beginGuestTask(host, guest, "start");
    host.after(3s, [=] {
        const std::string error = startError(host, guest);
        if (error.empty())
            launchGuest(host, guest);
        host.endTask(task, error);
        done(error);
    });
}

void shutDownGuest(Host host, int guest, const Done &done)
{
    if (!host.memory().guests.contains(guest))
        return done({});
    endGuestAfter(host, guest, "shutdown", host.guest(guest).isContainer ? 3s : 8s, done);
}

void stopGuest(Host host, int guest, const Done &done)
{
    endGuestAfter(host, guest, "stop", 1s, done);
}

void stopGuestsOutsideHa(Host host, const Done &done)
{
    const std::string task = host.beginTask("stopall", 0);
    for (const auto &[id, process] : host.memory().guests) {
        if (!host.shared().resources.contains(id))
            shutDownGuest(host, id, [](const std::string &) {});
    }
    host.after(9s, [=] {
        host.endTask(task, {});
        done({});
    });
}

void tickGuests(Host host)
{
    Pool &pool = host.local().pool;
    if (host.now() % 5s >= 1s || pool.suspended) // once per transaction group
        return;
    for (const auto &[id, process] : host.memory().guests) {
        if (process.incoming)
            continue;
        if (host.peer().machine().running() && host.state().runsOn(id, host.peer().id()))
            host.state().ranTwice.insert(id);
        for (const std::string &name : host.guest(id).volumes()) {
            ++pool.volumes.at(name).writes[process.run];
            ++host.state().acknowledged[name][process.run];
        }
    }
}
} // namespace Lab::Office
