// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/cluster.h"
#include "office/corosync.h"
#include "officetools/tools.h"

#include <algorithm>
#include <sstream>

namespace Lab::Office
{
namespace
{
Answer corosyncIsDown()
{
    return failed("Cannot initialize CMAP service", 1);
}

std::vector<Host> membersSeenBy(Host host)
{
    if (!host.memory().corosync.seesPeer)
        return {host};
    return {host.cluster().host(1), host.cluster().host(2)};
}

// A member that has just died keeps its last flags.
const char *qdeviceFlags(Host member)
{
    if (member.memory().corosync.hasVote
        || (!member.runs("corosync") && member.local().atQuorumServer.value))
        return "A,V,NMW";
    return member.runs("corosync") && !member.runs("corosync-qdevice") ? "NR" : "A,NV,NMW";
}

Answer quorumStatus(Host host)
{
    const Corosync &corosync = host.memory().corosync;
    const std::vector<Host> members = membersSeenBy(host);
    std::string text = stringPrintf(
        R"(Quorum information
------------------
Quorum provider:  corosync_votequorum
Nodes:            %zu
Node ID:          %d
Ring ID:          %d.%x
Quorate:          %s

Votequorum information
----------------------
Expected votes:   %d
Highest expected: %d
Total votes:      %d
Quorum:           %d %s
Flags:            %s%s

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
)",
        members.size(), host.id(), members.front().id(), static_cast<unsigned>(host.state().ring),
        corosync.quorate ? "Yes" : "No", corosync.expectedVotes, corosync.expectedVotes,
        totalVotes(corosync), neededVotes(corosync), corosync.quorate ? " " : "Activity blocked",
        corosync.quorate ? "Quorate " : "", host.runs("corosync-qdevice") ? "Qdevice " : "");
    for (const Host member : members)
        text += stringPrintf("%10d %10d %10s %s%s\n", member.id(), 1, qdeviceFlags(member),
                             member.name().c_str(), member.id() == host.id() ? " (local)" : "");
    text += corosync.hasVote ? std::string("         0          1            Qdevice\n")
                             : stringPrintf("         0          0            Qdevice (votes %d)\n",
                                            corosync.deviceVotes);
    return {.exit = corosync.quorate ? 0 : 2, .out = text};
}

Answer quorumTool(const Invocation &call)
{
    if (!call.host.runs("corosync"))
        return corosyncIsDown();
    if (call.at(1) == "-s" || call.at(1) == "status")
        return quorumStatus(call.host);
    if ((call.at(1) != "-e" && call.at(1) != "expected") || call.at(2) != "1")
        return call.notSimulated();
    Corosync &corosync = call.host.memory().corosync;
    if (totalVotes(corosync) > 1)
        return failed("Unable to set expected votes: CS_ERR_INVALID_PARAM", 1);
    corosync.expectedVotes = 1 + corosync.deviceVotes;
    recountVotes(call.host.cluster());
    return {};
}

Answer configurationTool(const Invocation &call)
{
    const Host host = call.host;
    if (!host.runs("corosync"))
        return corosyncIsDown();
    if (call.at(1) == "-R") {
        reloadCorosync(host);
        return printed("Reloading corosync.conf...\nDone\n");
    }
    if (call.at(1) != "-n")
        return call.notSimulated();
    const std::string head = stringPrintf("Local node ID %d, transport knet\n", host.id());
    const std::array<bool, 2> &links = host.memory().corosync.links;
    if (!links[0] && !links[1])
        return printed(head);
    const auto line = [&](std::size_t link, const std::string Node::*address) {
        return stringPrintf("   LINK: %zu udp (%s->%s) enabled%s mtu: 1397\n", link,
                            (host.machine().*address).c_str(),
                            (host.peer().machine().*address).c_str(),
                            links.at(link) ? " connected" : "");
    };
    return printed(head + stringPrintf("nodeid: %d reachable\n", host.peer().id())
                   + line(0, &Node::address) + line(1, &Node::drbdAddress));
}

std::string linkStatistics(Host host)
{
    const Corosync &corosync = host.memory().corosync;
    std::string text;
    for (std::size_t link = 0; link < corosync.links.size(); ++link) {
        const int connected = corosync.links.at(link) ? 1 : 0;
        const int losses = corosync.linkLosses.at(link);
        const std::map<std::string, int> values{{"connected (u8)", connected},
                                                {"down_count (u32)", losses + 1},
                                                {"enabled (u8)", 1},
                                                {"latency_ave (u32)", 240},
                                                {"latency_max (u32)", 910},
                                                {"latency_min (u32)", 120},
                                                {"latency_samples (u32)", 2048},
                                                {"mtu (u32)", 1397},
                                                {"up_count (u32)", losses + connected}};
        for (const auto &[key, value] : values)
            text += stringPrintf("stats.knet.node%d.link%zu.%s = %d\n", host.peer().id(), link,
                                 key.c_str(), value);
    }
    return text;
}

Answer loadedValue(const std::string &conf, const std::string &key)
{
    std::string section;
    for (const std::string &line : splitAt(conf, '\n')) {
        std::string name;
        std::string value;
        std::istringstream(line) >> name >> value;
        if (value == "{")
            section += "." + name;
        else if (name == "}")
            section = section.substr(0, section.rfind('.'));
        else if (stringPrintf("%s.%s", section.c_str(), name.c_str()) == "." + key + ":")
            return printed(stringPrintf("%s (str) = %s\n", key.c_str(), value.c_str()));
    }
    return failed("Can't get key " + key + ". Error CS_ERR_NOT_EXIST", 1);
}

Answer mapTool(const Invocation &call)
{
    Corosync &corosync = call.host.memory().corosync;
    if (!call.host.runs("corosync"))
        return corosyncIsDown();
    if (call.option("-m") == "stats")
        return printed(linkStatistics(call.host));
    if (call.has("-g"))
        return loadedValue(corosync.conf, call.option("-g"));
    if (call.option("-s") == "quorum.device.votes" && call.at(4) == "0") {
        corosync.deviceVotes = 0;
        return {};
    }
    if (call.at(1) != "runtime.members")
        return call.notSimulated();
    std::string text;
    for (const Host member : membersSeenBy(call.host)) {
        const std::string key = "runtime.members." + std::to_string(member.id());
        text += stringPrintf("%s.config_version (u64) = %d\n%s.ip (str) = r(0) ip(%s) r(1) ip(%s) "
                             "\n%s.status (str) = joined\n",
                             key.c_str(), confNumber(corosync.conf, "config_version", 0),
                             key.c_str(), member.machine().address.c_str(),
                             member.machine().drbdAddress.c_str(), key.c_str());
    }
    return printed(text + "runtime.config.totem.consensus (u32) = "
                   + std::to_string(consensusTimeout(corosync.conf).count())
                   + "\nruntime.config.totem.token (u32) = "
                   + std::to_string(tokenTimeout(corosync.conf).count()) + "\n");
}

Answer qdeviceTool(const Invocation &call)
{
    if (!call.host.runs("corosync-qdevice"))
        return failed("corosync-qdevice-tool: Can't connect to QDevice socket (is QDevice "
                      "running?): No such file or directory",
                      3);
    const std::string &conf = call.host.memory().corosync.qdeviceConf;
    return printed(stringPrintf("HB interval:\t\t%dms\nSync HB interval:\t%dms\n\nQNetd "
                                "host:\t\t%s:5403\nAlgorithm:\t\tFifty-Fifty "
                                "split\nTie-breaker:\t\tNode with lowest node ID\n",
                                confNumber(conf, "timeout", 10000),
                                confNumber(conf, "sync_timeout", 30000),
                                call.host.world().quorum.address.c_str()));
}

// Only checks the braces.
Answer testCorosyncConf(const Invocation &call)
{
    if (call.has("-v"))
        return printed("Corosync Cluster Engine, version '3.1.9'\n");
    const std::string path = call.option("-c");
    const std::size_t start = path.rfind("etc/");
    if (!call.has("-t") || start == std::string::npos)
        return call.notSimulated();
    const std::string text
        = call.host.cluster().simulation().readFile(call.host.name(), path.substr(start));
    if (text.empty() || std::ranges::count(text, '{') != std::ranges::count(text, '}'))
        return failed("parser error: Missing closing brace", 8);
    return {};
}
} // namespace

Answer qnetdTool(Cluster &cluster)
{
    std::string clients;
    for (const Host host : cluster.hosts()) {
        if (host.local().atQuorumServer.value)
            clients += stringPrintf("    Node ID %d:\n        Client address:\t\t::ffff:%s:54960\n "
                                    "       Vote:\t\t\tNo change (%s)\n",
                                    host.id(), host.machine().address.c_str(),
                                    host.memory().corosync.hasVote ? "ACK" : "NACK");
    }
    return printed(
        clients.empty()
            ? clients
            : "Cluster \"office\":\n    Algorithm:\t\tFifty-Fifty split (KAP Tie-breaker)\n"
                + clients);
}

Tools corosyncTools()
{
    return {{"corosync", testCorosyncConf},      {"corosync-cfgtool", configurationTool},
            {"corosync-cmapctl", mapTool},       {"corosync-qdevice-tool", qdeviceTool},
            {"corosync-quorumtool", quorumTool}, {"pvecm", quorumTool}};
}
} // namespace Lab::Office
