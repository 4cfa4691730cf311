// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "officetools/events.h"

#include "office/cluster.h"
#include "office/guests.h"
#include "office/zfs.h"

#include <algorithm>

namespace Lab::Office
{
namespace
{
const Words machineEvents{"bmc-cut",  "bmc-heal",    "bmc-obey",      "bmc-refuse", "boot",
                          "cut",      "delay",       "hang",          "hang-sshd",  "heal",
                          "kill",     "memory",      "power-cut",     "power-off",  "power-on",
                          "shutdown", "switch-loss", "switch-return", "unhang",     "unhang-sshd"};

// The host of the call is the NODE of the usage, or else the node of the guest.
struct OfficeEvent {
    const char *usage;
    void (*apply)(const Invocation &call);
};

// A reinstalled node does not know the guests.
int guestOf(const Invocation &call)
{
    return std::stoi(call.at(1));
}

void addGuestDisk(const Invocation &call)
{
    GuestConfig &guest = call.host.guest(call.guest(1));
    if (!guest.lock.empty())
        return;
    guest.disksGiB.push_back(8);
    createVolumes(call.host, guest);
}

void addUnreplicatedDisk(const Invocation &call)
{
    GuestConfig &guest = call.host.guest(call.guest(1));
    if (guest.lock.empty())
        guest.unreplicatedDisks.insert(guest.disksGiB.size());
    addGuestDisk(call);
}

bool canChangeVolumes(Host host, const GuestConfig &guest)
{
    return host.machine().running() && host.canWrite() && !host.local().pool.suspended
        && guest.lock.empty() && !host.memory().migrationLocks.contains(guest.id)
        && std::ranges::all_of(guest.volumes(), [host](const std::string &name) {
               return host.local().pool.volumes.contains(name);
           });
}

void takeUserSnapshot(const Invocation &call)
{
    GuestConfig &guest = call.host.guest(call.guest(1));
    if (guest.hasSnapshot || !canChangeVolumes(call.host, guest))
        return;
    guest.hasSnapshot = true;
    for (const std::string &volume : guest.volumes())
        takeSnapshot(call.host, volume, userSnapshot);
}

// ZFS rolls back only to the newest snapshot, so Proxmox VE first destroys the replication's later
// ones, and afterwards schedules the job. Source: snapshot_rollback in AbstractConfig.pm.
void rollBack(const Invocation &call)
{
    const Host host = call.host;
    const GuestConfig &guest = host.guest(call.guest(1));
    const auto isAtSnapshot = [host](const std::string &name) {
        const std::vector<Snapshot> &snapshots = host.local().pool.volumes.at(name).snapshots;
        const auto last = std::find_if(snapshots.rbegin(), snapshots.rend(), [](const auto &one) {
            return !one.name.starts_with("__replicate_");
        });
        return last != snapshots.rend() && last->name == userSnapshot;
    };
    if (!canChangeVolumes(host, guest) || !std::ranges::all_of(guest.volumes(), isAtSnapshot))
        return;
    const bool wasRunning = host.memory().guests.contains(guest.id);
    killGuest(host, guest.id);
    for (const std::string &name : guest.volumes()) {
        Volume &volume = host.local().pool.volumes.at(name);
        while (volume.snapshots.back().name != userSnapshot)
            volume.snapshots.pop_back();
        host.state().acknowledged[name] = volume.writes = volume.snapshots.back().writes;
    }
    if (host.local().jobs.contains(guest.id))
        host.local().jobs.at(guest.id).lastTry = 0;
    if (wasRunning)
        startGuest(host, guest.id, [](const std::string &) {});
}

void recreatePool(const Invocation &call)
{
    while (!call.host.memory().guests.empty())
        killGuest(call.host, call.host.memory().guests.begin()->first);
    Pool &pool = call.host.local().pool;
    pool = {.sizeGiB = pool.sizeGiB};
}

void destroyReplica(const Invocation &call)
{
    if (call.host.peer().memory().guests.contains(call.guest(1))) // the volumes are busy
        return;
    for (const std::string &volume : call.host.guest(call.guest(1)).volumes())
        call.host.peer().local().pool.volumes.erase(volume);
}

void destroyOriginal(const Invocation &call)
{
    killGuest(call.host, call.guest(1));
    for (const std::string &volume : call.host.guest(call.guest(1)).volumes())
        call.host.local().pool.volumes.erase(volume);
}

// A rollback to a user's snapshot destroys the replication snapshots first.
void destroyReplicationSnapshots(const Invocation &call)
{
    for (auto &[name, volume] : call.host.local().pool.volumes) {
        if (has(call.host.guest(call.guest(1)).volumes(), name))
            std::erase_if(volume.snapshots,
                          [](const Snapshot &one) { return one.name.starts_with("__replicate_"); });
    }
}

void clearFaults(const Invocation &call)
{
    NodeState &local = call.host.local();
    local.pool.suspended = local.pool.full = local.upgradeFails = false;
    local.failingStarts.clear();
    call.host.state().failingStops.clear();
}

void setShutdownPolicy(const Invocation &call)
{
    using enum ShutdownPolicy;
    for (const ShutdownPolicy policy : {Conditional, Freeze, Failover, Migrate}) {
        if (call.at(1) == word(policy))
            call.host.state().shared.policy = policy;
    }
}

constexpr OfficeEvent officeEvents[]{
    {"clear-faults NODE", clearFaults},
    {"disk-fail NODE rpool",
     [](const Invocation &call) { call.host.local().pool.mirror = Mirror::Degraded; }},
    {"disk-replace NODE rpool", [](const Invocation &call) { beginResilver(call.host); }},
    {"guest-add-disk ID", addGuestDisk},
    {"guest-add-unreplicated-disk ID", addUnreplicatedDisk},
    {"guest-replicate-disks ID",
     [](const Invocation &call) {
         call.host.state().shared.guests.at(guestOf(call)).unreplicatedDisks.clear();
     }},
    {"guest-rollback ID", rollBack},
    {"guest-snapshot ID", takeUserSnapshot},
    {"guest-start-fails ID NODE",
     [](const Invocation &call) { call.host.local().failingStarts.insert(guestOf(call)); }},
    {"guest-stop ID", [](const Invocation &call) { killGuest(call.host, call.guest(1)); }},
    {"ha-prefer ID NODE",
     [](const Invocation &call) {
         call.host.state().shared.preferredNodes[guestOf(call)] = call.node(2);
     }},
    {"original-destroy ID", destroyOriginal},
    {"pool-full NODE", [](const Invocation &call) { call.host.local().pool.full = true; }},
    {"pool-recreate NODE", recreatePool},
    {"pool-suspend NODE", [](const Invocation &call) { call.host.local().pool.suspended = true; }},
    {"replica-destroy ID", destroyReplica},
    {"replication-snapshots-destroy ID", destroyReplicationSnapshots},
    {"service-stop-fails ID",
     [](const Invocation &call) { call.host.state().failingStops.insert(call.guest(1)); }},
    {"shutdown-policy conditional|freeze|failover|migrate", setShutdownPolicy},
    {"upgrade-fails NODE", [](const Invocation &call) { call.host.local().upgradeFails = true; }},
};

// Returns the node that the operands select, or 0 if they do not match the usage.
int nodeOfOperands(const Invocation &call, const Words &usage)
{
    int node = 1;
    for (std::size_t i = 1; i < usage.size() && node != 0; ++i) {
        if (usage[i] == "NODE")
            node = call.node(i);
        else if (usage[i] == "ID")
            node = call.guest(i) == 0 ? 0 : call.host.state().shared.guests.at(call.guest(i)).node;
        else if (!has(splitAt(usage[i], '|'), call.at(i)))
            node = 0;
    }
    return call.words.size() == usage.size() ? node : 0;
}

// Does not wait for the command to end.
std::optional<std::string> typeCommand(const Invocation &call)
{
    if (call.node(1) == 0 || !call.host.world().node(call.node(1)).running())
        return call.at(1) + " is not a running node";
    const Answer answer
        = runCommand(call.host.cluster(), call.at(1), {call.words.begin() + 2, call.words.end()});
    return answer.exit == 0 ? std::nullopt
                            : std::optional(answer.err.substr(0, answer.err.find('\n')));
}
} // namespace

std::optional<std::string> applyEvent(Cluster &cluster, Words words)
{
    const Invocation call{cluster.host(cluster.host(1).machine().installed.clustered ? 1 : 2),
                          words};
    if (call.at(0) == "on")
        return typeCommand(call);
    if (has(machineEvents, call.at(0))) {
        std::ranges::replace(words, std::string("sync"), std::string("drbd")); // the same cable
        return cluster.simulation().apply(words);
    }
    for (const OfficeEvent &event : officeEvents) {
        const Words usage = splitAt(event.usage, ' ');
        if (usage.front() != call.at(0))
            continue;
        const int node = nodeOfOperands(call, usage);
        if (node == 0)
            return std::string("usage: ") + event.usage;
        event.apply({cluster.host(node), words});
        return std::nullopt;
    }
    return "the Office cluster has no such event: " + call.at(0);
}

Words eventUsages()
{
    Words usages{"on NODE COMMAND..."};
    for (const OfficeEvent &event : officeEvents)
        usages.emplace_back(event.usage);
    return usages;
}
} // namespace Lab::Office
