// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands.h"

#include "mechanisms/nodelog.h"
#include "setupcommands.h"

namespace Lab
{

namespace
{

// The messages and their order follow the init scripts of cman 3.2.0 and rgmanager 3.2.0. Proxmox
// VE leaves cman running when a later step fails.
const std::string good = "[  OK  ]\r\n";
const std::string bad = "[FAILED]\r\n";

Answer wait(const Call &call, Time delay, std::function<Answer()> then, std::string outputText = {})
{
    const Time end = call.now() + delay;
    return continueWhen([call, end] { return call.now() >= end; }, std::move(then),
                        std::move(outputText));
}

std::string step(const char *what)
{
    return std::string("   ") + what + "... ";
}

Answer prependOutput(const std::string &outputText, Answer answer)
{
    answer.out = outputText + answer.out;
    return answer;
}

// Waits until the condition holds or the limit expires.
Answer await(const Call &call, const std::function<bool()> &so, Time limit,
             const std::function<Answer(bool)> &then, std::string outputText = {})
{
    const Time end = call.now() + limit;
    return continueWhen([call, so, end] { return so() || call.now() >= end; },
                        [so, then] { return then(so()); }, std::move(outputText));
}

Answer joinDomain(const Call &call)
{
    call.simulation.machines().startFenced(call.node);
    call.simulation.settle();
    const std::string daemons = step("Starting fenced") + good + step("Starting dlm_controld")
        + good + step("Unfencing self") + good;
    if (!call.world().settings.fenceJoin)
        return {0, daemons, {}};
    const std::string outputText = daemons + step("Joining fence domain");
    return await(
        call, [call] { return call.self().fence.joined; }, Time{20000},
        [](bool joined) {
            return joined ? Answer{0, good, {}}
                          : Answer{1, "fence_tool: join not complete\n" + bad, {}};
        },
        outputText);
}

Answer awaitQuorum(const Call &call)
{
    return await(
        call, [call] { return call.self().view.quorate; }, Time{20000},
        [call](bool quorate) {
            return quorate ? prependOutput(good, joinDomain(call))
                           : Answer{1, "cman_tool: Timed-out waiting for cluster\n" + bad, {}};
        },
        step("Waiting for quorum"));
}

// Polls up to ten times, two seconds apart, then continues without the votes.
Answer startDisk(const Call &call)
{
    if (!call.self().conf.qdisk)
        return awaitQuorum(call);
    call.simulation.machines().startQdiskd(call.node);
    call.simulation.settle();
    const std::string outputText = step("Starting qdiskd");
    if (!call.self().qdiskError.empty())
        return {1, outputText + bad, {}};
    return await(
        call, [call] { return call.self().view.qdiskMember; }, Time{20000},
        [call](bool) { return prependOutput(good, awaitQuorum(call)); }, outputText);
}

Answer startCman(const Call &call)
{
    const std::string outputText = "Starting cluster: \n" + step("Checking Network Manager") + good
        + step("Global setup") + good + step("Loading kernel modules") + good
        + step("Mounting configfs") + good + step("Starting cman");
    const std::string error = call.simulation.machines().startCman(call.node);
    call.simulation.settle();
    if (!error.empty())
        return {1,
                outputText + error
                    + "\ncman_tool: corosync daemon didn't start Check cluster logs for details\n"
                    + bad,
                {}};
    const auto proceed
        = [call] { return prependOutput(good, call.at(2) == "join" ? Answer() : startDisk(call)); };
    return wait(call, Time{2000}, proceed, outputText);
}

Answer leaveCluster(const Call &call, bool removed)
{
    call.simulation.machines().leaveCluster(call.node, removed);
    call.simulation.settle();
    return wait(call, Time{2000}, [] {
        return Answer{0,
                      ".." + good + step("Unloading kernel modules") + good
                          + step("Unmounting configfs") + good,
                      {}};
    });
}

Answer stopQdiskdAndCman(const Call &call, bool removed)
{
    call.simulation.machines().stopFenced(call.node);
    call.simulation.settle();
    std::string outputText = good;
    outputText += call.self().conf.qdisk ? step("Stopping qdiskd") + good : std::string();
    outputText += step("Stopping cman");
    return wait(
        call, Time{1000},
        [call, removed] {
            return prependOutput(good + "   Waiting for corosync to shutdown:",
                                 leaveCluster(call, removed));
        },
        outputText);
}

// The script sends SIGTERM for 30 s. fenced ignores it while in the domain, and so does
// dlm_controld while rgmanager has its lock space. Source: cluster 3.2.0, fenced/main.c and
// cman.in.
Answer stopDaemons(const Call &call, bool removed)
{
    const auto stuck = [call](const std::string &outputText) {
        return wait(
            call, Time{30000},
            [] {
                return Answer{1, "\n" + bad, {}};
            },
            outputText);
    };
    if (call.self().rgmanager)
        return stuck(step("Stopping dlm_controld"));
    const std::string outputText = step("Stopping dlm_controld") + good + step("Stopping fenced");
    return call.self().fence.joined ? stuck(outputText)
                                    : prependOutput(outputText, stopQdiskdAndCman(call, removed));
}

// The script leaves the fence domain only if it is configured to join it.
Answer stopCman(const Call &call, bool removed)
{
    const std::string title = "Stopping cluster: \n";
    const bool leaves = call.world().settings.fenceJoin;
    const std::string outputText = title + (leaves ? step("Leaving fence domain") : std::string());
    if (!call.self().cman)
        return {0, outputText + (leaves ? good : std::string()) + step("Stopping cman") + good, {}};
    if (!leaves)
        return prependOutput(outputText, stopDaemons(call, removed));
    if (call.self().rgmanager)
        return {1,
                outputText
                    + "found dlm lockspace /sys/kernel/dlm/rgmanager\n"
                      "fence_tool: cannot leave due to active systems\n"
                    + bad,
                {}};
    call.simulation.fencing().leave(call.node);
    call.simulation.settle();
    return prependOutput(outputText + good, stopDaemons(call, removed));
}

// Runs `then` only if the answer is successful.
Answer chainOnSuccess(Answer answer, const std::function<Answer()> &then)
{
    if (!answer.next)
        return answer.exit == 0 ? prependOutput(answer.out, then()) : answer;
    answer.next = [inner = answer.next, then](const std::string &line) {
        return chainOnSuccess(inner(line), then);
    };
    return answer;
}

// Often mistaken for a configuration reload: it runs "leave remove", then stops and starts cman.
Answer restartCman(const Call &call)
{
    return chainOnSuccess(stopCman(call, true), [call] { return startCman(call); });
}

Answer cmanStatus(const Call &call)
{
    const Node &self = call.self();
    if (!self.cman)
        return {3, "cman is not running\n", {}};
    if (self.conf.qdisk && !self.qdiskd)
        return {1, "qdiskd is stopped\n", {}};
    if (!self.fenced)
        return {1, "fenced is stopped\n", {}};
    return {0, "cluster is running.\n", {}};
}

Answer cman(const Call &call, const std::string &action)
{
    if (action == "start")
        return startCman(call);
    if (action == "stop")
        return stopCman(call, call.at(2) == "remove");
    if (action == "restart" || action == "reload" || action == "force-reload")
        return restartCman(call);
    if (action == "status")
        return cmanStatus(call);
    return {2,
            "Usage: /etc/init.d/cman "
            "{start|stop|restart|reload|force-reload|condrestart|try-restart|status}\n",
            {}};
}

Answer startGroups(const Call &call)
{
    const std::string outputText = "Starting Cluster Service Manager: ";
    if (!call.self().cman)
        return {1, outputText + bad, {}};
    call.simulation.machines().startGroups(call.node);
    call.simulation.settle();
    return {0, outputText + good, {}};
}

// rgmanager first stops its services, in parallel.
Answer stopGroups(const Call &call)
{
    const std::string outputText = "Stopping Cluster Service Manager: ";
    if (!call.self().rgmanager)
        return {0, outputText + good, {}};
    call.simulation.groups().stop(call.node);
    call.simulation.settle();
    return continueWhen([call] { return !call.self().rgmanager; },
                        [call] {
                            return wait(call, Time{2000}, [] { return Answer{0, good, {}}; });
                        },
                        outputText);
}

// Lists two processes: the daemon and the parent that monitors it.
Answer groupsStatus(const Call &call)
{
    if (!call.self().rgmanager)
        return {1, "rgmanager is stopped\n", {}};
    const int daemon = processId(call.simulation.changeWorld(), call.node, "rgmanager");
    return {0, stringPrintf("rgmanager (pid %d %d) is running...\n", daemon, daemon - 1), {}};
}

Answer groups(const Call &call, const std::string &action)
{
    if (action == "start")
        return startGroups(call);
    if (action == "stop")
        return stopGroups(call);
    if (action == "restart")
        return chainOnSuccess(stopGroups(call), [call] { return startGroups(call); });
    if (action == "reload" || action == "force-reload")
        return {3, {}, {}};
    if (action == "status")
        return groupsStatus(call);
    return {1,
            "usage: /etc/init.d/rgmanager "
            "{start|stop|restart|condrestart|try-restart|reload|force-reload|status}\n",
            {}};
}

} // namespace

// qdiskd is started only by cman's init script or manually, and the file must name a disk. It
// checks for another instance before -Q silences its output.
Answer qdiskd(const Call &call)
{
    if (call.self().qdiskd)
        return {0, "QDisk services already running\n", {}};
    call.simulation.machines().startQdiskd(call.node);
    call.simulation.settle();
    return {};
}

Answer service(const Call &call)
{
    if (call.node == 0)
        return targetService(call);
    if (call.first() == "open-iscsi" && call.at(1) == "start")
        return {};
    if (call.first() == "cman")
        return cman(call, call.at(1));
    if (call.first() == "rgmanager")
        return groups(call, call.at(1));
    return {1, {}, call.first() + ": unrecognized service\n"};
}

} // namespace Lab
