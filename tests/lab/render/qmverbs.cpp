// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "qmverbs.h"

#include "mechanisms/tasklog.h"
#include "qmtask.h"

#include <cstdlib>
#include <map>

namespace Lab
{

namespace
{

constexpr Time startDuration{2000};
constexpr Time stopDuration{1000};

Answer qmFatalError(const std::string &why)
{
    return {255, {}, why + "\n"};
}

Answer after(Simulation &simulation, Time delay, const Answer &last)
{
    const Time end = simulation.queue().now() + delay;
    return continueWhen([&simulation, end] { return simulation.queue().now() >= end; },
                        [last] { return last; });
}

// Wraps a subcommand: prints `before` first, and reports a failure of the subcommand as qm does.
Answer wrapSubcommand(const std::string &before, const std::string &command, Answer inner)
{
    inner.out = before + inner.out;
    if (inner.next) {
        inner.next = [command, next = inner.next](const std::string &line) {
            return wrapSubcommand({}, command, next(line));
        };
    } else if (inner.exit != 0) {
        inner.err
            += "command '" + command + "' failed: exit code " + std::to_string(inner.exit) + "\n";
        inner.exit = 255;
    }
    return inner;
}

// Operations on an HA guest are delegated to rgmanager.
Answer delegateToRgmanager(const Call &call, const std::string &title,
                           const std::vector<std::string> &argv)
{
    std::string line;
    for (const std::string &word : argv)
        line += (line.empty() ? "" : " ") + word;
    return wrapSubcommand(title + "\n", line, runCommand(call.simulation, call.self().name, argv));
}

bool isRgmanagerGuest(const Call &call, const Guest &guest)
{
    for (const Service &service : call.world().services) {
        if (service.vmid == guest.vmid)
            return true;
    }
    return false;
}

std::string service(const Guest &guest)
{
    return "pvevm:" + std::to_string(guest.vmid);
}

std::string vm(const Guest &guest)
{
    return "VM " + std::to_string(guest.vmid);
}

bool apply(const Call &call, const char *event, const Guest &guest)
{
    return !call.simulation.apply({event, std::to_string(guest.vmid), call.self().name});
}

std::string lockRefusal(const Call &call, const Guest &guest)
{
    return guest.lock.empty() || call.has("--skiplock") ? std::string()
                                                        : "VM is locked (" + guest.lock + ")";
}

Answer startGuestLocally(const Call &call, const Guest &guest)
{
    if (!call.self().view.quorate)
        return qmFatalError("cluster not ready - no quorum?");
    if (const std::string why = lockRefusal(call, guest); !why.empty())
        return qmFatalError(why);
    if (runsOn(guest, call.node))
        return qmFatalError(vm(guest) + " already running");
    const std::string why = call.simulation.guests().startRefusal(guest, call.node);
    if (!why.empty())
        return qmFatalError(why);
    call.simulation.guests().launch(guest.vmid, call.node);
    call.simulation.settle();
    return after(call.simulation, startDuration, {});
}

Answer start(const Call &call, const Guest &guest)
{
    if (isRgmanagerGuest(call, guest))
        return asTask(call, "hastart", guest, [&] {
            return delegateToRgmanager(call, "Executing HA start for " + vm(guest),
                                       {"clusvcadm", "-e", service(guest), "-m", call.self().name});
        });
    return asTask(call, "qmstart", guest, [&] { return startGuestLocally(call, guest); });
}

// Stopping an HA guest disables it. Its agent tries the power button first.
Answer stop(const Call &call, const Guest &guest)
{
    if (isRgmanagerGuest(call, guest))
        return asTask(call, "hastop", guest, [&] {
            return delegateToRgmanager(call, "Executing HA stop for " + vm(guest),
                                       {"clusvcadm", "-d", service(guest)});
        });
    return asTask(call, "qmstop", guest, [&] {
        if (const std::string why = lockRefusal(call, guest); !why.empty())
            return qmFatalError(why);
        apply(call, "guest-stop", guest);
        return after(call.simulation, stopDuration, {});
    });
}

// Presses the power button and, if requested, sends SIGTERM to a guest that does not stop. Never
// delegated to rgmanager. Source: qemu-server stable-3, API2/Qemu.pm and QemuServer.pm, vm_stop.
Answer shutDownGuestLocally(const Call &call, const Guest &guest)
{
    if (!runsOn(guest, call.node))
        return {};
    if (const std::string why = lockRefusal(call, guest); !why.empty())
        return qmFatalError(why);
    apply(call, "guest-shutdown", guest);
    const std::string seconds = valueOf(call.arguments, "--timeout");
    const std::string force = valueOf(call.arguments, "--forceStop");
    const bool forced = call.has("--forceStop") && force != "0";
    const Time end = call.now() + Time{1000 * (seconds.empty() ? 60 : std::atoi(seconds.c_str()))};
    const auto gone
        = [call, vmid = guest.vmid] { return !runsOn(*call.world().guest(vmid), call.node); };
    return continueWhen([call, end, gone] { return gone() || call.now() >= end; },
                        [call, gone, forced, vmid = guest.vmid] {
                            if (gone()) {
                                call.simulation.guests().releaseGuestResources(vmid, call.node);
                                return Answer{};
                            }
                            if (!forced)
                                return qmFatalError("VM quit/powerdown failed - got timeout");
                            apply(call, "guest-stop", *call.world().guest(vmid));
                            return after(
                                call.simulation, stopDuration,
                                {0, "VM still running - terminating now with SIGTERM\n", {}});
                        });
}

Answer shutdown(const Call &call, const Guest &guest)
{
    return asTask(call, "qmshutdown", guest, [&] { return shutDownGuestLocally(call, guest); });
}

// Checks that the guest is running before it creates a task.
Answer runTaskOnRunningGuest(const Call &call, const Guest &guest, const char *type,
                             const char *event)
{
    if (!runsOn(guest, call.node))
        return qmFatalError(vm(guest) + " not running");
    return asTask(call, type, guest, [&] {
        apply(call, event, guest);
        return Answer{};
    });
}

Answer suspend(const Call &call, const Guest &guest)
{
    return runTaskOnRunningGuest(call, guest, "qmsuspend", "guest-pause");
}

Answer resume(const Call &call, const Guest &guest)
{
    return runTaskOnRunningGuest(call, guest, "qmresume", "guest-resume");
}

Answer reset(const Call &call, const Guest &guest)
{
    return runTaskOnRunningGuest(call, guest, "qmreset", "guest-reset");
}

// The run state follows "paused" if it is more specific. Source: QEMU's monitor.c
// (hmp_info_status).
std::string humanStatus(GuestState state)
{
    switch (state) {
    case GuestState::Paused:
        return "paused";
    case GuestState::IoError:
        return "paused (io-error)";
    case GuestState::Stopped:
    case GuestState::Booting:
    case GuestState::Running:
        break;
    }
    return "running";
}

// The few QEMU monitor commands that are used to troubleshoot a migration.
std::string monitorOutput(const Call &call, int vmid, const std::string &line)
{
    if (line == "migrate_cancel") {
        call.simulation.migrations().cancelCopy(vmid);
        return {};
    }
    if (line == "info status")
        return "VM status: " + humanStatus(call.world().guest(vmid)->on.at(call.node).state) + "\n";
    return "unknown command: '" + line + "'\n";
}

// Reads lines until the end of input or "quit". Source: PVE/CLI of qemu-server 3, qm monitor.
Answer runMonitorLoop(const Call &call, int vmid, const std::string &outputText)
{
    Answer answer{0, outputText, {}};
    answer.prompt = "qm> ";
    answer.next = [call, vmid](const std::string &line) {
        if (line.empty() || line == "quit" || line == "q")
            return Answer{};
        if (!runsOn(*call.world().guest(vmid), call.node))
            return runMonitorLoop(call, vmid,
                                  "ERROR: VM " + std::to_string(vmid) + " not running\n");
        return runMonitorLoop(call, vmid, monitorOutput(call, vmid, line));
    };
    return answer;
}

Answer humanMonitor(const Call &call, const Guest &guest)
{
    return runMonitorLoop(call, guest.vmid,
                          "Entering Qemu Monitor for VM " + std::to_string(guest.vmid)
                              + " - type 'help' for help\n");
}

Answer unlock(const Call &call, const Guest &guest)
{
    if (!call.self().view.quorate)
        return qmFatalError("unable to open file '/etc/pve/nodes/" + call.self().name
                            + "/qemu-server/" + std::to_string(guest.vmid) + ".conf.tmp."
                            + std::to_string(call.world().nextPid) + "' - Permission denied");
    call.simulation.apply({"guest-lock", std::to_string(guest.vmid)});
    return {};
}

std::string logFrom(const Migration &task, std::size_t line)
{
    std::string text;
    for (; line < task.log.size(); ++line)
        text += task.log[line] + "\n";
    return text;
}

// The worker cleans up after an interruption. After a broken pipe it writes no more lines, so the
// log ends there.
void interruptMigration(Simulation &simulation, int vmid, const std::string &why)
{
    const Migration &task = simulation.world().migrations.at(vmid);
    if (why == "broken pipe")
        endTask(simulation.changeWorld(), task.source, simulation.queue().now(), task.task, why);
    simulation.apply({"guest-migrate-cancel", std::to_string(vmid)});
}

// The worker runs in the foreground, so its lines are printed as it writes them.
Answer follow(Simulation &simulation, int vmid, std::size_t seen)
{
    const Migration &task = simulation.world().migrations.at(vmid);
    Answer answer{0, logFrom(task, seen), {}};
    if (task.end == MigrationEnd::Running) {
        answer.next = [&simulation, vmid, seen = task.log.size()](const std::string &) {
            return follow(simulation, vmid, seen);
        };
        answer.interrupt = [&simulation, vmid](const std::string &why) {
            interruptMigration(simulation, vmid, why);
        };
    } else if (task.end != MigrationEnd::Moved) {
        answer.exit = 255;
        answer.err
            = task.end == MigrationEnd::Aborted ? "migration aborted\n" : "migration problems\n";
    }
    return answer;
}

std::string migrationRefusal(const Call &call, const Guest &guest, const Node *target)
{
    if (!call.self().view.quorate)
        return "cluster not ready - no quorum?";
    if (!target)
        return "no such cluster node '" + call.at(2) + "'";
    if (!guest.lock.empty())
        return "VM is locked (" + guest.lock + ")";
    if (runsOn(guest, call.node) && !call.has("--online") && !call.has("-online"))
        return "cant migrate running VM without --online";
    return {};
}

Answer migrate(const Call &call, const Guest &guest)
{
    const Node *target = call.simulation.changeWorld().nodeNamed(call.at(2));
    if (call.at(2).empty() || call.at(2) == call.self().name)
        return qmFatalError(std::string("400 Parameter verification failed.\n")
                            + (call.at(2).empty()
                                   ? "target: property is missing and it is not optional"
                                   : "target: target is local node.")
                            + "\nqm migrate <vmid> <target> [OPTIONS]");
    if (const std::string why = migrationRefusal(call, guest, target); !why.empty())
        return qmFatalError(why);
    if (isRgmanagerGuest(call, guest))
        return asTask(call, "hamigrate", guest, [&] {
            return delegateToRgmanager(
                call, "Executing HA migrate for " + vm(guest) + " to node " + target->name,
                {"clusvcadm", "-M", service(guest), "-m", target->name});
        });
    const int vmid = guest.vmid;
    call.simulation.apply({"guest-migrate", std::to_string(vmid), target->name});
    return follow(call.simulation, vmid, 0);
}

} // namespace

std::optional<Answer> qmVerb(const Call &call, const Guest &guest)
{
    using Verb = Answer (*)(const Call &, const Guest &);
    static const std::map<std::string, Verb> verbs{
        {"start", start},     {"stop", stop},       {"shutdown", shutdown},
        {"suspend", suspend}, {"resume", resume},   {"reset", reset},
        {"unlock", unlock},   {"migrate", migrate}, {"monitor", humanMonitor},
    };
    const auto it = verbs.find(call.first());
    if (it == verbs.end())
        return std::nullopt;
    return it->second(call, guest);
}

} // namespace Lab
