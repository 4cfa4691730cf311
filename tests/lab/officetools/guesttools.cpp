// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/backups.h"
#include "office/guests.h"
#include "office/migration.h"
#include "officetools/pvefiles.h"
#include "officetools/tools.h"

namespace Lab::Office
{
namespace
{
Answer listGuests(Host host, bool containers)
{
    std::string text = containers
        ? "VMID       Status     Lock         Name\n"
        : "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID       \n";
    for (const auto &[id, guest] : host.shared().guests) {
        if (guest.node != host.id() || guest.isContainer != containers)
            continue;
        const int pid = host.memory().guests.contains(id) ? host.memory().guests.at(id).pid : 0;
        const char *state = pid != 0 ? "running" : "stopped";
        text += containers
            ? stringPrintf("%-10d %-10s %-12s %s\n", id, state, guest.lock.c_str(),
                           guest.name.c_str())
            : stringPrintf("%10d %-20s %-10s %-10d %9d.00 %-10d\n", id, guest.name.c_str(), state,
                           guest.memoryMiB, guest.disksGiB[0], pid);
    }
    return printed(text);
}

Answer monitorVm(const Invocation &call, int id)
{
    const auto obey = [=](const std::string &line) {
        if (line == "migrate_cancel")
            call.host.memory().cancelledMigrations.insert(id);
        else if (line == "system_powerdown")
            call.host.after(8s, [=] { killGuest(call.host, id); });
        else
            return call.notSimulated();
        return Answer();
    };
    return {.next = obey, .prompt = "qm> "};
}

Answer migrateByHand(const Invocation &call, const GuestConfig &guest)
{
    const Host host = call.host;
    if (call.node(3) != host.peer().id())
        return failed("target: target is local node, or unknown");
    if (!host.memory().corosync.seesPeer)
        return failed("target node is not online");
    const bool runs = host.state().runsOn(guest.id, host.id());
    if (runs && !call.has(guest.isContainer ? "--restart" : "--online"))
        return failed(guest.isContainer
                          ? "can't migrate running container without --online or --restart"
                          : "can't migrate running VM without --online");
    if (runs && !guest.isContainer && !call.has("--with-local-disks"))
        return failed("can't live migrate attached local disks without with-local-disks option");
    return awaitDone([&](const Done &done) { migrateGuest(host, guest.id, done); });
}

// With a short timeout the command fails, but the guest still shuts down.
Answer shutDownByHand(const Invocation &call, int id)
{
    return awaitDone([&](const Done &done) {
        shutDownGuest(call.host, id, done);
        if (call.option("--timeout") == "1")
            call.host.after(2s, [done] { done("VM quit/powerdown failed - got timeout"); });
    });
}

Answer changeGuest(const Invocation &call, GuestConfig &guest)
{
    const Host host = call.host;
    const std::string verb = call.at(1);
    const bool stops = verb == "stop" || verb == "shutdown";
    if (host.shared().resources.contains(guest.id)
        && (stops || verb == "start" || verb == "migrate"))
        return runCommand(host.cluster(), host.name(),
                          verb == "migrate" ? Words{"ha-manager", verb, guest.sid(), call.at(3)}
                                            : Words{"ha-manager", "set", guest.sid(), "--state",
                                                    stops ? "stopped" : "started"});
    if (verb == "shutdown")
        return shutDownByHand(call, guest.id);
    if (verb == "start" || verb == "stop")
        return awaitDone(
            [&](const Done &done) { (stops ? stopGuest : startGuest)(host, guest.id, done); });
    if (!host.memory().corosync.quorate)
        return failed(noQuorumError);
    if (verb == "migrate")
        return migrateByHand(call, guest);
    if (verb == "unlock") {
        guest.lock.clear();
        return {};
    }
    if (verb != "reset" || guest.isContainer)
        return call.notSimulated();
    if (!host.state().runsOn(guest.id, host.id()) || !guest.lock.empty())
        return failed(guest.lock.empty() ? guest.label() + " not running" : lockError(guest));
    ++host.state().starts[guest.id];
    host.endTask(host.beginTask("qmreset", guest.id), {});
    return {};
}

Answer guestTool(const Invocation &call)
{
    const Host host = call.host;
    const bool isContainer = call.at(0) == "pct";
    if (call.at(1) == "list")
        return listGuests(host, isContainer);
    const int id = call.guest(2);
    if (id == 0 && call.at(1) != "start" && call.at(1) != "status")
        return call.notSimulated();
    if (id == 0 || host.guest(id).node != host.id() || host.guest(id).isContainer != isContainer)
        return failed("Configuration file 'nodes/" + host.name()
                          + (isContainer ? "/lxc/" : "/qemu-server/") + call.at(2)
                          + ".conf' does not exist",
                      2);
    const auto isStopped = [=] { return !host.memory().guests.contains(id); };
    if (call.at(1) == "status")
        return printed(isStopped() ? "status: stopped\n" : "status: running\n");
    if (call.at(1) == "config")
        return printed(guestFiles(host).at(guestFilePath(host.guest(id), host.name())));
    if (call.at(1) == "wait")
        return continueWhen(isStopped, [] { return Answer(); });
    return call.at(1) == "monitor" ? monitorVm(call, id) : changeGuest(call, host.guest(id));
}

Answer migrationPreconditions(Host host, const GuestConfig &guest)
{
    if (!guest.lock.empty())
        return failed(lockError(guest));
    const int runs = host.state().runsOn(guest.id, host.id()) ? 1 : 0;
    if (guest.isContainer)
        return printed(
            stringPrintf(R"({"allowed-nodes":["%s"],"not-allowed-nodes":{},"running":%d})",
                         host.peer().name().c_str(), runs));
    std::string disks;
    auto size = guest.disksGiB.begin();
    for (const std::string &volume : guest.volumes())
        appendItem(disks,
                   stringPrintf(R"({"volid":"local-zfs:%s","size":%lld,"cdrom":0})", volume.c_str(),
                                static_cast<long long>(*size++) << 30));
    return printed(
        stringPrintf(R"({"allowed_nodes":["%s"],"local_disks":[%s],"local_resources":[],)"
                     R"("not_allowed_nodes":{},"running":%d})",
                     host.peer().name().c_str(), disks.c_str(), runs));
}

Answer setClusterOptions(const Invocation &call)
{
    const std::string start = "ha=static,ha-auto-rebalance=";
    const std::string crs = call.option("--crs");
    if (!has({start + '0', start + '1'}, crs))
        return call.notSimulated();
    if (!call.host.memory().corosync.quorate)
        return failed(noQuorumError);
    call.host.shared().balancer = crs.ends_with('1');
    return {};
}

Answer apiTool(const Invocation &call)
{
    if (call.at(1) == "set" && call.at(2) == "/cluster/options")
        return setClusterOptions(call);
    const Host host = call.host;
    const std::string node = "/nodes/" + host.name();
    if (call.at(1) == "create" && call.at(2) == node + "/stopall")
        return awaitDone([host](const Done &done) { stopGuestsOutsideHa(host, done); });
    for (const auto &[id, guest] : host.shared().guests) {
        if (call.at(1) == "get"
            && call.at(2)
                == stringPrintf("%s/%s/%d/migrate", node.c_str(),
                                guest.isContainer ? "lxc" : "qemu", id))
            return migrationPreconditions(host, guest);
    }
    return call.notSimulated();
}

Answer backupTool(const Invocation &call)
{
    if (call.at(1) == "-stop")
        stopBackup(call.host);
    else if (call.at(1) == "--all")
        startBackup(call.host);
    else
        return call.notSimulated();
    return continueWhen([host = call.host] { return !host.memory().backup; },
                        [] { return Answer(); });
}

Answer stopContainer(const Invocation &call)
{
    if (call.at(1) != "--name" || call.guest(2) == 0)
        return call.notSimulated();
    killGuest(call.host, call.guest(2));
    return {};
}
} // namespace

Tools guestTools()
{
    return {{"lxc-stop", stopContainer},
            {"pct", guestTool},
            {"pvesh", apiTool},
            {"qm", guestTool},
            {"vzdump", backupTool}};
}
} // namespace Lab::Office
