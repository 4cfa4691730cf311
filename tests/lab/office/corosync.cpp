// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/corosync.h"

#include "office/cluster.h"
#include "render/text.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace Lab::Office
{
namespace
{
constexpr Time joinDelay = 2s;
constexpr Time qnetdTimeout = 12s;

void followCondition(Delayed &delayed, bool actual, Time lossDelay)
{
    delayed.differsFor = actual == delayed.value ? 0s : delayed.differsFor + 1s;
    if (delayed.differsFor >= (actual ? joinDelay : lossDelay))
        delayed = {.value = actual};
}

bool hasRoutingRule(Host host, const char *part)
{
    return std::ranges::any_of(host.memory().routingRules, [part](const std::string &rule) {
        return rule.find(part) != std::string::npos;
    });
}

bool reachesQnetd(Host host)
{
    const World &world = host.world();
    return host.runs("corosync-qdevice") && world.quorum.running()
        && !world.cut.contains("lan:quorum") && linkUp(world, "lan:" + host.name())
        && !hasRoutingRule(host, "dport 5403");
}

std::array<bool, 2> workingLinks(Host host)
{
    if (!host.runs("corosync") || !host.peer().runs("corosync"))
        return {};
    const bool isBlocked
        = hasRoutingRule(host, "ipproto 17") || hasRoutingRule(host.peer(), "ipproto 17");
    return {clusterPath(host.world()), drbdPath(host.world()) && !isBlocked};
}

void followLinks(Host host, const std::array<bool, 2> &links)
{
    Corosync &corosync = host.memory().corosync;
    for (std::size_t link = 0; link < links.size(); ++link) {
        if (std::exchange(corosync.links.at(link), links.at(link)) == links.at(link))
            continue;
        corosync.linkLosses.at(link) += links.at(link) ? 0 : 1;
        host.log("corosync",
                 stringPrintf(links.at(link) ? "[KNET  ] rx: host: %d link: %zu is up"
                                             : "[KNET  ] link: host: %d link: %zu is down",
                              host.peer().id(), link));
    }
}

void logMembers(Host host)
{
    host.log("corosync",
             host.memory().corosync.seesPeer ? std::string("[QUORUM] Members[2]: 1 2")
                                             : stringPrintf("[QUORUM] Members[1]: %d", host.id()));
}

void changeMembership(Host host, bool seesPeer)
{
    Corosync &corosync = host.memory().corosync;
    corosync.seesPeer = seesPeer;
    if (seesPeer)
        corosync.expectedVotes = 3;
    host.log("corosync",
             stringPrintf("[TOTEM ] A new membership (%d.%x) was formed. Members %s: %d",
                          seesPeer ? 1 : host.id(), static_cast<unsigned>(host.state().ring),
                          seesPeer ? "joined" : "left", host.peer().id()));
    host.note(host.peer().name() + (seesPeer ? " joined" : " left"));
}

void followMembership(Host host)
{
    const bool joined = host.state().nodesJoined.value;
    if (host.memory().corosync.seesPeer == joined)
        return;
    if (!joined)
        host.warn("corosync",
                  "[TOTEM ] A processor failed, forming new configuration: token timed out");
    changeMembership(host, joined);
    if (!joined)
        host.warn("corosync",
                  stringPrintf("[TOTEM ] Failed to receive the leave message. failed: %d",
                               host.peer().id()));
    logMembers(host);
}

void countVotes(Host host)
{
    Corosync &corosync = host.memory().corosync;
    const bool hasVote = host.runs("corosync-qdevice") && host.local().atQuorumServer.value
        && (corosync.seesPeer || host.state().favouredNode == host.id());
    if (std::exchange(corosync.hasVote, hasVote) != hasVote)
        logMembers(host);
    const bool quorate = host.runs("corosync") && totalVotes(corosync) >= neededVotes(corosync);
    if (std::exchange(corosync.quorate, quorate) == quorate)
        return;
    if (host.runs("corosync"))
        host.log(
            "corosync",
            quorate ? "[QUORUM] This node is within the primary component and will provide service."
                    : "[QUORUM] This node is within the non-primary component and will NOT provide "
                      "any services.");
    host.log("pmxcfs",
             quorate ? "[status] notice: node has quorum" : "[status] notice: node lost quorum");
    host.local().staleFiles = quorate ? std::nullopt : std::optional(host.state().shared);
}

void loadCorosyncConf(Host host)
{
    Corosync &corosync = host.memory().corosync;
    corosync.conf = host.shared().corosyncConf;
    corosync.expectedVotes = 3;
    corosync.deviceVotes = 1;
    host.log("corosync", stringPrintf("[CFG   ] Config reload requested by node %d", host.id()));
}

void followCorosyncConf(Host host)
{
    const std::string &file = host.shared().corosyncConf;
    const std::string &loaded = host.memory().corosync.conf;
    if (file != loaded
        && confNumber(file, "config_version", 0) > confNumber(loaded, "config_version", 0))
        loadCorosyncConf(host);
}
} // namespace

int totalVotes(const Corosync &corosync)
{
    return (corosync.seesPeer ? 2 : 1) + (corosync.hasVote ? corosync.deviceVotes : 0);
}

int neededVotes(const Corosync &corosync)
{
    return corosync.expectedVotes / 2 + 1;
}

int confNumber(const std::string &conf, const std::string &key, int otherwise)
{
    for (const char *indent : {" ", "\t"}) {
        if (const std::size_t at = conf.find(indent + key + ":"); at != std::string::npos)
            return static_cast<int>(std::strtol(conf.c_str() + at + key.size() + 2, nullptr, 10));
    }
    return otherwise;
}

Time tokenTimeout(const std::string &conf)
{
    return Time{confNumber(conf, "token", 3000)};
}

Time consensusTimeout(const std::string &conf)
{
    return Time{
        confNumber(conf, "consensus", static_cast<int>(tokenTimeout(conf).count() * 12 / 10))};
}

void recountVotes(Cluster &cluster)
{
    State &state = cluster.state();
    if (state.nodesJoined.value)
        state.favouredNode = 1;
    else if (!state.node(state.favouredNode).atQuorumServer.value)
        state.favouredNode = state.node(2).atQuorumServer.value ? 2 : 1;
    for (const Host host : cluster.hosts()) {
        if (host.machine().running())
            countVotes(host);
    }
}

void tickCorosync(Cluster &cluster)
{
    State &state = cluster.state();
    const std::array<bool, 2> links = workingLinks(cluster.host(1));
    const bool inContact = links[0] || links[1];
    const std::string &conf = state.shared.corosyncConf;
    Time lossDelay
        = !inContact && state.nodesJoined.value ? tokenTimeout(conf) + consensusTimeout(conf) : 0s;
    for (const Host host : cluster.hosts()) {
        Delayed &connection = host.local().atQuorumServer;
        const bool wasConnected = connection.value;
        followCondition(connection, reachesQnetd(host), qnetdTimeout);
        if (wasConnected && !connection.value && host.runs("corosync-qdevice"))
            host.warn("corosync-qdevice", "Server didn't send echo reply message on time");
        if (connection.value && connection.differsFor > 0s) // the new membership waits for qnetd
            lossDelay = std::max(lossDelay, qnetdTimeout);
    }
    const bool wereJoined = state.nodesJoined.value;
    followCondition(state.nodesJoined, inContact, lossDelay);
    if (wereJoined != state.nodesJoined.value)
        state.ring += 4;
    for (const Host host : cluster.hosts()) {
        if (!host.runs("corosync"))
            continue;
        followLinks(host, links);
        followMembership(host);
        followCorosyncConf(host);
    }
    recountVotes(cluster);
}

void leaveCorosync(Host host)
{
    const std::array<bool, 2> links = workingLinks(host);
    host.log("corosync", "[MAIN  ] Node was shut down by a signal");
    host.log("corosync", "[MAIN  ] Corosync Cluster Engine exiting normally");
    if (!std::exchange(host.memory().corosync.seesPeer, false) || !(links[0] || links[1]))
        return;
    host.state().nodesJoined = {};
    host.state().ring += 4;
    host.peer().log("corosync",
                    stringPrintf("[CFG   ] Node %d was shut down by sysadmin", host.id()));
    changeMembership(host.peer(), false);
    logMembers(host.peer());
}

void reloadCorosync(Host host)
{
    loadCorosyncConf(host);
    if (host.memory().corosync.seesPeer && host.peer().runs("corosync"))
        loadCorosyncConf(host.peer());
    recountVotes(host.cluster());
}

bool acquireLock(Host host, ClusterLock &lock, const std::string &unit)
{
    if (!host.canWrite())
        return false;
    const int process = host.memory().units.at(unit);
    if (lock.owner != 0 && host.now() - lock.renewed > 120s)
        lock = {};
    else if (lock.owner == 0 || lock.owner == process)
        lock = {process, host.now()};
    return lock.owner == process;
}

void releaseLock(Host host, ClusterLock &lock, const std::string &unit)
{
    if (host.canWrite() && lock.owner == host.memory().units.at(unit))
        lock = {};
}
} // namespace Lab::Office
