// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "render/commands.h"
#include "render/drbdtexts.h"
#include "render/files.h"
#include "tests/faults/articlecluster.h"

#include <QCryptographicHash>

#include <sstream>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace Faults
{
namespace
{
// Returns the guest files in the format of grep -H.
std::string guestFiles(const Lab::Files &files)
{
    const std::string folder = "etc/pve/";
    std::string output;
    for (const auto &[path, text] : files) {
        if (!path.starts_with(folder + "nodes/") && path != folder + "storage.cfg")
            continue;
        std::istringstream lines(text);
        for (std::string line; std::getline(lines, line);) {
            if (!line.empty())
                output.append(path, folder.size()).append(":").append(line).append("\n");
        }
    }
    return output;
}

// Keeps only the lines about verification and about the connection, to keep the parsing short.
std::string kernelLog(const Lab::World &world, int node)
{
    std::string log
        = "now " + std::to_string(world.wallOn(node, world.node(node).upSince)) + " +0000 0.00\n";
    for (const std::string &line : world.node(node).kernelRing) {
        if (line.find("erify") != std::string::npos || line.find(" conn( ") != std::string::npos)
            log += line + '\n';
    }
    return log;
}

// While a node is missing, the probe appends the last departure in fenced's own log.
Lab::Answer withLastDeparture(Lab::Answer domain, const Lab::World &world, int node)
{
    const Lab::FenceDomain &fenced = world.node(node).fence;
    std::string departure;
    for (const auto &[time, line] : fenced.dump) {
        if (fenced.members.size() == 1 && line.starts_with("add_change"))
            departure = '\n' + std::to_string(world.wallOn(node, time)) + ' ' + line + '\n';
    }
    domain.out += departure;
    return domain;
}
} // namespace

ProbeOutputs ArticleCluster::probeOutputs(int node)
{
    Lab::Simulation &simulation = this->simulation();
    const Lab::World &world = simulation.world();
    Lab::Files files = Lab::filesOf(world, world.nameOf(node), simulation.queue().now());
    const auto run = [&](const std::vector<std::string> &words) {
        return Lab::runCommand(simulation, world.nameOf(node), words);
    };
    const auto file = [&](const char *path) {
        return Lab::Answer{files[path].empty(), files[path], {}};
    };
    const QByteArray conf = QByteArray::fromStdString(files["etc/pve/cluster.conf"]);
    const QByteArray sum = QCryptographicHash::hash(conf, QCryptographicHash::Sha256).toHex();
    ProbeOutputs outputs{
        {"cman-status", run({"cman_tool", "status"})},
        {"cman-nodes", run({"cman_tool", "nodes"})},
        {"clustat", run({"clustat", "-f", "-x"})},
        {"fence-domain", withLastDeparture(run({"fence_tool", "ls"}), world, node)},
        {"iscsi-sessions", run({"iscsiadm", "-m", "session"})},
        {"net",
         {0,
          "if eth0 1 - 0 0\nif eth4 1 - 0 0\nif vmbr0 1 - 0 0\n" + run({"ip", "-o", "addr"}).out,
          {}}},
        {"drbd", file("proc/drbd")},
        {"drbd-config", file("etc/drbd.d/global_common.conf")},
        {"drbd-log", {0, kernelLog(world, node), {}}},
        {"uptime", file("proc/uptime")},
        {"capacity", file("proc/meminfo")},
        {"vmlist", file("etc/pve/.vmlist")},
        {"clusterconf", file("etc/pve/cluster.conf")},
        {"clusterconf-sum", {0, sum.toStdString() + "  -\n", {}}},
        {"guest-storage", {0, guestFiles(files), {}}},
        {"running-guests", {}}};
    for (const Lab::Guest &guest : world.guests) {
        if (Lab::holdsVolume(guest, node))
            outputs["running-guests"].out += std::to_string(guest.vmid) + '\n';
    }
    for (const Lab::Resource &resource : world.resources) {
        outputs["drbd-names"].out += resource.name + ' ' + std::to_string(resource.minor) + ' '
            + world.node(node).drbdAddress + '\n';
        outputs["drbd-config"].out += Lab::drbdResourceFile(world, resource, node);
        outputs["drbd-generations"].out
            += resource.name + ' ' + Lab::drbdGenerations(resource.side(node), false);
    }
    return outputs;
}
} // namespace Faults
