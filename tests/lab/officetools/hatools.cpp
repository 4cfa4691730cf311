// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/guests.h"
#include "officetools/tools.h"

#include <cstdlib>

namespace Lab::Office
{
namespace
{
Answer haStatus(Host host)
{
    const SharedFiles &shared = host.shared();
    std::string text = host.memory().corosync.quorate
        ? "quorum OK\n"
        : "quorum No quorum on node '" + host.name() + "'!\n";
    const auto status = [host](const char *state, std::time_t written) {
        return stringPrintf(" (%s, %s)\n",
                            host.wall() - written > 30 ? "old timestamp - dead?" : state,
                            ctimeText(written).c_str());
    };
    text += "master " + host.world().nameOf(shared.manager.master)
        + status("active", shared.manager.written);
    for (const auto &[node, lrm] : shared.lrms)
        text += "lrm " + host.world().nameOf(node)
            + status(lrm.mode == LrmMode::Maintenance ? "maintenance mode" : word(lrm.state),
                     lrm.written);
    for (const auto &[guest, service] : shared.manager.services)
        text += stringPrintf("service %s (node%d, %s)\n", host.guest(guest).sid().c_str(),
                             service.node, word(service.state));
    return printed(text);
}

Answer queueCrmCommand(const Invocation &call)
{
    using enum CrmCommand::Kind;
    std::vector<CrmCommand> &commands = call.host.shared().commands;
    if (call.at(2) == "node-maintenance" && call.node(4) != 0
        && (call.at(3) == "enable" || call.at(3) == "disable"))
        commands.push_back(
            {call.at(3) == "enable" ? EnterMaintenance : LeaveMaintenance, call.node(4)});
    else if (call.at(2) == "disarm-ha" && call.at(3) == "freeze")
        commands.push_back({Disarm});
    else if (call.at(2) == "arm-ha")
        commands.push_back({Arm});
    else
        return call.notSimulated();
    return {};
}

Answer requestHaState(const Invocation &call, int guest)
{
    const std::string state
        = call.words.size() == 3 && call.at(1) == "add" ? "started" : call.option("--state");
    for (const HaRequest request : {HaRequest::Started, HaRequest::Stopped, HaRequest::Disabled}) {
        if (state == word(request) && call.words.size() <= 5) {
            call.host.shared().resources[guest] = request;
            return {};
        }
    }
    return call.notSimulated();
}

Answer setFailback(const Invocation &call, int guest)
{
    std::set<int> &guests = call.host.shared().withoutFailback;
    if (call.option("--failback") == "0")
        guests.insert(guest);
    else
        guests.erase(guest);
    return {};
}

Answer haManager(const Invocation &call)
{
    SharedFiles &shared = call.host.shared();
    const std::string verb = call.at(1);
    if (verb == "status")
        return haStatus(call.host);
    if (!call.host.memory().corosync.quorate)
        return failed(noQuorumError);
    if (verb == "crm-command")
        return queueCrmCommand(call);
    if (!has({"add", "set", "remove", "migrate", "relocate"}, verb))
        return call.notSimulated();
    const int guest = call.guest(2);
    if (guest == 0 || shared.resources.contains(guest) == (verb == "add"))
        return failed(guest != 0 && verb == "add"
                          ? "resource ID '" + call.at(2) + "' already defined"
                          : "no such resource '" + call.at(2) + "'");
    if (verb == "remove") {
        shared.resources.erase(guest);
        shared.preferredNodes.erase(guest);
        shared.withoutFailback.erase(guest);
        return {};
    }
    if (verb == "set" && (call.has("--failback") || call.option("--delete") == "failback"))
        return setFailback(call, guest);
    const auto service = shared.manager.services.find(guest);
    if (service != shared.manager.services.end() && service->second.state == HaState::Error
        && !call.has("disabled"))
        return failed("service '" + call.at(2)
                      + "' in error state, must be disabled and fixed first");
    if (verb == "add" || verb == "set")
        return requestHaState(call, guest);
    if (call.node(3) == 0)
        return failed("no such cluster node '" + call.at(3) + "'");
    shared.commands.push_back(
        {verb == "migrate" ? CrmCommand::Kind::Migrate : CrmCommand::Kind::Relocate, call.node(3),
         guest});
    return {};
}

Answer replicationStatus(Host host)
{
    std::string text
        = "JobID      Enabled    Target                       LastSync  FailCount State\n";
    for (const auto &[guest, job] : host.shared().jobs) {
        if (host.guest(guest).node != host.id())
            continue;
        const JobState state
            = host.local().jobs.contains(guest) ? host.local().jobs.at(guest) : JobState();
        const char *result = state.error.empty() ? "OK" : state.error.c_str();
        text += stringPrintf("%d-0      %-10s local/%-10s %20s %10d %s\n", guest,
                             job.disabled ? "No" : "Yes", host.peer().name().c_str(),
                             state.lastSync != 0 ? formatJoinTime(state.lastSync).c_str() : "-",
                             state.failures, state.pid != 0 ? "SYNCING" : result);
    }
    return printed(text);
}

Answer createReplicationJob(const Invocation &call, int guest)
{
    const std::string schedule = call.has("--schedule") ? call.option("--schedule") : "*/15";
    const long minutes
        = schedule.starts_with("*/") ? std::strtol(schedule.c_str() + 2, nullptr, 10) : 0;
    if (minutes < 1 || 60 % minutes != 0)
        return call.notSimulated();
    const int source = call.host.guest(guest).node;
    if (call.node(3) != World::peerOf(source))
        return failed("Source and target must not be identical");
    if (!call.host.shared()
             .jobs.insert({guest, {source, static_cast<int>(minutes), call.option("--comment")}})
             .second)
        return failed("replication job '" + call.at(2) + "' already exists");
    return {};
}

Answer replicationTool(const Invocation &call)
{
    const Host host = call.host;
    const std::string verb = call.at(1);
    const int guest = call.guest(2);
    if (verb == "status")
        return replicationStatus(host);
    if (!has({"create-local-job", "delete", "disable", "enable", "schedule-now"}, verb))
        return call.notSimulated();
    if (!host.memory().corosync.quorate)
        return failed(noQuorumError);
    if (verb == "create-local-job" && guest != 0)
        return createReplicationJob(call, guest);
    if (!host.shared().jobs.contains(guest))
        return failed("no such replication job '" + call.at(2) + "'");
    if (verb == "delete")
        host.shared().jobs.at(guest).removed = true;
    else if (verb != "schedule-now")
        host.shared().jobs.at(guest).disabled = verb == "disable";
    else if (host.memory().migrationLocks.contains(guest))
        return failed(stringPrintf(
            "can't lock file '/var/lock/pve-manager/pve-migrate-%d' - got timeout", guest));
    else if (host.local().jobs.contains(guest))
        host.local().jobs.at(guest).lastTry = 0;
    return {};
}
} // namespace

Tools haTools()
{
    return {{"ha-manager", haManager}, {"pvesr", replicationTool}};
}
} // namespace Lab::Office
