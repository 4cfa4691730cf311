// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/simulation.h"
#include "text.h"

#include <string>
#include <vector>

namespace Lab
{

// One invocation of a node's command: the node, the time and the arguments, without the program
// name.
struct Call {
    Simulation &simulation;
    int node; // 0: the quorum server
    std::vector<std::string> arguments;

    const World &world() const { return simulation.world(); }
    const Node &self() const { return simulation.world().node(node); }
    Time now() const { return simulation.queue().now(); }
    bool has(const std::string &option) const { return Lab::has(arguments, option); }
    std::string first() const { return arguments.empty() ? std::string() : arguments.front(); }
    std::string at(std::size_t index) const
    {
        return index < arguments.size() ? arguments[index] : std::string();
    }
};

// Runs a command of that machine on the simulated state. An unknown command exits with 127.
Answer runCommand(Simulation &simulation, const std::string &machine,
                  const std::vector<std::string> &argv);
// Like runCommand, but advances virtual time in steps of 0.1 s until the command ends. Each prompt
// gets the next input line. If the command is still running at the limit, `next` is still set, and
// out and err hold its output so far.
Answer runToEnd(Simulation &simulation, const std::string &machine,
                const std::vector<std::string> &argv, Time limit,
                std::vector<std::string> input = {});
// The commands installed on a node or on the quorum server. A console chooses its probes from the
// commands that it finds.
std::vector<std::string> commandNames(bool onNode);

// Each family of commands has its own file.
Answer cmanTool(const Call &call);
Answer pvecm(const Call &call);
Answer clustat(const Call &call);
Answer clusvcadm(const Call &call);
Answer fenceTool(const Call &call);
Answer fenceNode(const Call &call);
Answer fenceAckManual(const Call &call);
Answer pvesh(const Call &call);
Answer service(const Call &call);
Answer qdiskd(const Call &call);
Answer ccsConfigValidate(const Call &call);
Answer ccsTool(const Call &call);
Answer drbdadm(const Call &call);
Answer drbdsetup(const Call &call);
Answer qm(const Call &call);
// GET /nodes/NODE/qemu/ID/status/current, as pvesh prints it. Empty for a guest of another node.
std::string currentStatus(const Call &call, int vmid);
Answer pvs(const Call &call);
Answer vgs(const Call &call);
Answer lvs(const Call &call);
Answer dd(const Call &call);
Answer df(const Call &call);
Answer vgchange(const Call &call);
Answer lvchange(const Call &call);
Answer vgscan(const Call &call);
Answer lvcreate(const Call &call);
Answer lvextend(const Call &call);
Answer blockdev(const Call &call);
Answer lvremove(const Call &call);
Answer tgtadm(const Call &call);
Answer tgtAdmin(const Call &call);
Answer iscsiadm(const Call &call);
Answer mkqdisk(const Call &call);
Answer ip(const Call &call);
Answer ping(const Call &call);
Answer uname(const Call &call);
Answer hostname(const Call &call);
Answer dmesg(const Call &call);
Answer shutdown(const Call &call);
Answer startStopDaemon(const Call &call);

// Output shared by several families of commands.
std::string procDrbd(const World &world, int node, Time now);
std::string guestConfig(const Guest &guest);
std::string clusterIdText(const World &world);
int clusterId(const std::string &name);

} // namespace Lab
