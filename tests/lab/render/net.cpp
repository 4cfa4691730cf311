// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands.h"

#include "mechanisms/note.h"

#include <algorithm>
#include <iterator>

namespace Lab
{

namespace
{

struct NetworkIdentity {
    std::string name;
    std::string address;
};

NetworkIdentity callerIdentity(const Call &call)
{
    if (call.node == 0)
        return {call.world().quorum.name, call.world().quorum.address};
    return {call.self().name, call.self().address};
}

std::string addressLine(int index, const char *device, const std::string &address)
{
    const std::string broadcast = address.substr(0, address.rfind('.')) + ".255";
    return stringPrintf("%d: %s    inet %s/24 brd %s scope global %s\n", index, device,
                        address.c_str(), broadcast.c_str(), device);
}

// Whether the calling machine can reach that address on the cluster network.
bool lanReaches(const Call &call, const std::string &address)
{
    const World &world = call.world();
    const bool selfUp = linkUp(world, "lan:" + callerIdentity(call).name);
    if (address == callerIdentity(call).address)
        return true;
    if (address == world.quorum.address)
        return selfUp && world.quorum.stage == Stage::Up && linkUp(world, "lan:quorum");
    for (const Node &node : world.nodes) {
        const bool between = call.node == 0 || linkUp(world, "lan");
        if (address == node.address)
            return selfUp && between && node.stage == Stage::Up
                && linkUp(world, "lan:" + node.name);
        if (address == node.bmc.address)
            return selfUp && node.bmc.powered && linkUp(world, "ipmi:" + node.name);
    }
    return false;
}

bool reaches(const Call &call, const std::string &address)
{
    if (call.node == 0)
        return lanReaches(call, address);
    const Node &peer = call.world().node(World::peerOf(call.node));
    if (address == peer.drbdAddress)
        return peer.stage == Stage::Up && drbdPath(call.world());
    return address == call.self().drbdAddress || lanReaches(call, address);
}

std::string addressOf(const Call &call, const std::string &name)
{
    const World &world = call.world();
    if (name == world.quorum.name)
        return world.quorum.address;
    for (const Node &node : world.nodes) {
        if (name == node.name)
            return node.address;
    }
    return name;
}

bool isAbbreviationOf(const std::string &word, const std::string &object)
{
    return !word.empty() && object.rfind(word, 0) == 0;
}

std::string networkOf(const std::string &address)
{
    return address.substr(0, address.rfind('.'));
}

// "link set [dev] eth0 down"
Answer setLink(const Call &call, std::vector<std::string> words)
{
    words.erase(std::remove(words.begin(), words.end(), "dev"), words.end());
    if (words.size() != 4 || words[1] != "set" || (words[3] != "up" && words[3] != "down"))
        return {255, {}, "ip: of links only set NAME up|down is known here\n"};
    const std::string &name = words[2];
    if (call.node == 0 || (name != "eth0" && name != "eth4"))
        return {1, {}, "Cannot find device \"" + name + "\"\n"};
    std::set<std::string> &down = call.simulation.changeWorld().node(call.node).linksDown;
    const bool changed = words[3] == "up" ? down.erase(name) > 0 : down.insert(name).second;
    if (changed)
        note(call.simulation.changeWorld(), call.now(),
             callerIdentity(call).name + ": " + name + " " + words[3]);
    call.simulation.settle();
    return {};
}

// "route get ADDRESS", "route show dev eth0", "route replace ... dev eth0". The loss of routes when
// a link goes down is not simulated.
Answer route(const Call &call, const std::vector<std::string> &words)
{
    const std::string what = words.size() > 1 ? words[1] : "show";
    const std::string &last = words.back();
    const bool cable
        = call.node && (last == "eth4" || networkOf(last) == networkOf(call.self().drbdAddress));
    const std::string address = cable ? call.self().drbdAddress : callerIdentity(call).address;
    if (what == "get")
        return {0,
                last + " dev " + (cable ? "eth4" : "eth0") + "  src " + address + " \n    cache \n",
                {}};
    if (what == "show")
        return {0,
                (cable ? std::string() : "default via " + networkOf(address) + ".1 \n")
                    + networkOf(address) + ".0/24  proto kernel  scope link  src " + address
                    + " \n",
                {}};
    if (call.node && call.self().linksDown.count(last))
        return {2, {}, "RTNETLINK answers: Network is down\n"};
    return {};
}

// "address replace|del ADDRESS/PREFIX dev eth4"
Answer changeAddress(const Call &call, const std::vector<std::string> &words)
{
    if (call.node == 0 || words[4] != "eth4")
        return {1, {}, "ip: only the address of eth4 can be changed here\n"};
    call.simulation.changeWorld().node(call.node).drbdAddress
        = words[1] == "del" ? std::string() : words[2].substr(0, words[2].find('/'));
    call.simulation.settle();
    return {};
}

// "neigh show ADDRESS" prints the entry as if the node had just tried to reach that address.
Answer neighbour(const Call &call, const std::string &address)
{
    for (const Node &node : call.world().nodes) {
        const bool cable = address == node.drbdAddress;
        if (node.id == call.node || (!cable && address != node.address))
            continue;
        const std::string start = address + (cable ? " dev eth4 " : " dev eth0 ");
        if (!reaches(call, address))
            return {0, start + " FAILED\n", {}};
        return {0, start + "lladdr " + (cable ? node.drbdMac : node.mac) + " REACHABLE\n", {}};
    }
    return {};
}

} // namespace

Answer ip(const Call &call)
{
    std::vector<std::string> words;
    std::copy_if(call.arguments.begin(), call.arguments.end(), std::back_inserter(words),
                 [](const std::string &word) { return !word.empty() && word[0] != '-'; });
    const std::string object = words.empty() ? std::string() : words.front();
    if (isAbbreviationOf(object, "link") && words.size() == 1)
        return {0,
                call.node ? "1: lo: <LOOPBACK,UP>\n2: eth0: <BROADCAST,UP>\n6: eth4: <BROADCAST>\n"
                          : "1: lo: <LOOPBACK,UP>\n2: eth0: <BROADCAST,UP>\n",
                {}};
    if (isAbbreviationOf(object, "link"))
        return setLink(call, words);
    if (isAbbreviationOf(object, "route"))
        return route(call, words);
    if (isAbbreviationOf(object, "neighbour"))
        return neighbour(call, words.back());
    if (!isAbbreviationOf(object, "address"))
        return {1, {}, "ip: only addresses, links, neighbours and routes are known here\n"};
    if (words.size() == 5 && (words[1] == "replace" || words[1] == "del"))
        return changeAddress(call, words);
    std::string text = "1: lo    inet 127.0.0.1/8 scope host lo\n"
        + addressLine(2, "eth0", callerIdentity(call).address);
    if (call.node && !call.self().drbdAddress.empty())
        text += addressLine(6, "eth4", call.self().drbdAddress);
    return {0, text, {}};
}

Answer ping(const Call &call)
{
    if (call.arguments.empty())
        return {2, {}, "Usage: ping [-c count] [-W timeout] destination\n"};
    const std::string name = call.arguments.back();
    const std::string address = addressOf(call, name);
    std::string text = "PING " + name + " (" + address + ") 56(84) bytes of data.\n";
    if (!reaches(call, address))
        return {1,
                text + "\n--- " + name
                    + " ping statistics ---\n1 packets transmitted, 0 received, 100% packet loss, "
                      "time 0ms\n\n",
                {}};
    text += "64 bytes from " + address + ": icmp_req=1 ttl=64 time=0.184 ms\n\n--- " + name
        + " ping statistics ---\n1 packets transmitted, 1 received, 0% packet loss, time 0ms\n"
          "rtt min/avg/max/mdev = 0.184/0.184/0.184/0.000 ms\n";
    return {0, text, {}};
}

Answer uname(const Call &call)
{
    const std::string release = call.node ? call.self().kernel : "2.6.32-358.el6.x86_64";
    if (call.has("-n"))
        return {0, callerIdentity(call).name + "\n", {}};
    if (call.has("-r"))
        return {0, release + "\n", {}};
    if (call.has("-m"))
        return {0, "x86_64\n", {}};
    if (call.has("-a"))
        return {0,
                "Linux " + callerIdentity(call).name + " " + release
                    + " #1 SMP Mon Oct 14 08:22:20 CEST 2013 x86_64 GNU/Linux\n",
                {}};
    return {0, "Linux\n", {}};
}

Answer hostname(const Call &call)
{
    if (call.has("-i"))
        return {0, callerIdentity(call).address + "\n", {}};
    const bool full = call.has("-f") || call.has("--fqdn");
    return {0, callerIdentity(call).name + (full ? ".example.net\n" : "\n"), {}};
}

} // namespace Lab
