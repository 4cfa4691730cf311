// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/articleprobes.h"

#include "render/commands.h"
#include "render/drbdtexts.h"
#include "render/files.h"
#include "render/lvmreport.h"

#include <QCryptographicHash>

#include <sstream>

namespace Faults
{
namespace
{
// In the format of grep -H.
std::string withFileName(const std::string &file, const std::string &text)
{
    std::string output;
    std::istringstream lines(text); // at each poll, where std::views::split is too slow unoptimized
    for (std::string line; std::getline(lines, line);) {
        if (!line.empty())
            output.append(file).append(":").append(line).append("\n");
    }
    return output;
}

std::string guestFiles(const Lab::World &world)
{
    std::map<std::string, std::string> files{{"storage.cfg", Lab::storageFile(world)}};
    for (const Lab::Guest &guest : world.guests)
        files["nodes/" + world.nameOf(guest.configNode) + "/qemu-server/"
              + std::to_string(guest.vmid) + ".conf"]
            = Lab::guestConfig(guest);
    std::string output;
    for (const auto &[file, text] : files)
        output += withFileName(file, text);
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

ProbeOutputs articleOutputs(Lab::Simulation &simulation, int node)
{
    const Lab::World &world = simulation.world();
    const Lab::Node &self = world.node(node);
    const Lab::Time now = simulation.queue().now();
    const auto run = [&](const std::vector<std::string> &words) {
        return Lab::runCommand(simulation, self.name, words);
    };
    const auto file = [](const std::string &text) { return Lab::Answer{text.empty(), text, {}}; };
    const std::string conf = self.installed.clustered ? Lab::clusterConfFile(world, self) : "";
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
        {"drbd", file(self.drbdLoaded ? Lab::procDrbd(world, node, now) : "")},
        {"drbd-config", file(Lab::drbdCommonFile())},
        {"drbd-log", {0, kernelLog(world, node), {}}},
        {"uptime", file(Lab::uptimeFile(self.upSince, now))},
        {"capacity", file(Lab::meminfoFile(world, self))},
        {"vmlist", file(Lab::vmlistFile(world))},
        {"clusterconf", file(conf)},
        {"clusterconf-sum", {0, sum.toStdString() + "  -\n", {}}},
        {"guest-storage", {0, guestFiles(world), {}}},
        {"running-guests", {}}};
    for (const Lab::Guest &guest : world.guests) {
        if (Lab::holdsVolume(guest, node))
            outputs["running-guests"].out += std::to_string(guest.vmid) + '\n';
    }
    for (const Lab::Resource &resource : world.resources) {
        outputs["drbd-names"].out
            += resource.name + ' ' + std::to_string(resource.minor) + ' ' + self.drbdAddress + '\n';
        outputs["drbd-config"].out += Lab::drbdResourceFile(world, resource, node);
        outputs["drbd-generations"].out
            += resource.name + ' ' + Lab::drbdGenerations(resource.side(node), false);
    }
    return outputs;
}

void addVolumes(ProbeOutputs &outputs, const Lab::World &world, int node)
{
    std::ostringstream groups;
    std::ostringstream devices;
    std::ostringstream volumes;
    for (const Lab::Resource &resource : world.resources) {
        if (!Lab::lvmReadable(resource, node))
            continue;
        const Lab::VolumeGroup &group = Lab::visibleVolumeGroup(resource, node);
        const std::string sizes = resource.volumeGroup + '|'
            + std::to_string(resource.sizeKiB * 1024) + '|'
            + std::to_string(Lab::freeKiB(resource, node) * 1024);
        groups << sizes << "|wz--n-|" << group.seqno << '\n';
        devices << "/dev/drbd" << resource.minor << '|' << sizes << "|a--\n";
        for (const Lab::LogicalVolume &volume : group.volumes)
            volumes << volume.name << '|' << resource.volumeGroup << '|' << volume.sizeKiB * 1024
                    << '|' << volume.type << "wi-"
                    << (resource.side(node).active.contains(volume.name) ? 'a' : '-')
                    << (Lab::isOpen(world, resource, node, volume.name) ? 'o' : '-') << "--|"
                    << group.seqno << '\n';
    }
    outputs["vgs"].out = groups.str();
    outputs["pvs"].out = devices.str();
    outputs["lvs"].out = volumes.str();
}

LabProbes articleProbes(Lab::Simulation &simulation)
{
    return {simulation, [&simulation](int node) {
                ProbeOutputs outputs = articleOutputs(simulation, node);
                addVolumes(outputs, simulation.world(), node);
                return outputs;
            }};
}
} // namespace Faults
