// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/labprobes.h"

#include "core/stack/stacks.h"
#include "render/commands.h"
#include "render/drbdtexts.h"
#include "render/files.h"

#include <QCryptographicHash>

#include <sstream>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
using Outputs = std::map<std::string, Lab::Answer>; // by probe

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

// Keeps only the few lines about verification, because each poll parses the whole output again.
std::string kernelLog(const Lab::World &world, int node)
{
    std::string log
        = "now " + std::to_string(world.wallOn(node, world.node(node).upSince)) + " +0000 0.00\n";
    for (const std::string &line : world.node(node).kernelRing) {
        if (line.find("erify") != std::string::npos)
            log += line + '\n';
    }
    return log;
}

Outputs probeOutputs(Lab::Simulation &simulation, int node)
{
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
    Outputs outputs{
        {"cman-status", run({"cman_tool", "status"})},
        {"cman-nodes", run({"cman_tool", "nodes"})},
        {"clustat", run({"clustat", "-f", "-x"})},
        {"fence-domain", run({"fence_tool", "ls"})},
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

// The training cluster's LVM commands take virtual time, but a poll must not advance the clock.
Patch steadyFacts(const Lab::World &world, int node)
{
    PhysicalVolumes devices;
    VolumeGroups groups;
    for (const Lab::Resource &resource : world.resources) {
        const QString group = QString::fromStdString(resource.volumeGroup);
        devices << PhysicalVolume{.device = u"/dev/drbd%1"_s.arg(resource.minor), .group = group};
        groups << VolumeGroup{.name = group};
    }
    BootGuests boot;
    for (const Lab::Guest &guest : world.guests) {
        if (guest.onboot)
            boot.ids << guest.vmid;
    }
    return {nodeName(node),
            nodeName(node),
            {Observed<PhysicalVolumes>{devices}, Observed<VolumeGroups>{groups},
             Observed<BootGuests>{boot}}};
}

QList<Patch> contactAndPower(const Lab::World &world, int node, const Contact &contact)
{
    const BmcFact power{
        {BmcState{world.node(node).stage == Lab::Stage::Off ? PowerState::Off : PowerState::On}}};
    const BmcFact silence{{std::nullopt, Error{ErrorKind::Timeout, message("no reply"), {}}}};
    const int peer = Lab::World::peerOf(node);
    return {{nodeName(node),
             Workstation(),
             {ContactFact{contact}, world.node(node).bmc.powered ? power : silence}},
            {nodeName(node), nodeName(peer), {Lab::bmcPath(world, peer, node) ? power : silence}}};
}
} // namespace

NodeName nodeName(int node)
{
    return NodeName(u"node%1"_s.arg(node));
}

int nodeNumber(const NodeName &node)
{
    return node.text().endsWith(u'1') ? 1 : 2;
}

bool isReachable(const Lab::World &world, int node)
{
    return world.node(node).running() && Lab::sshPath(world, world.nameOf(node));
}

LabProbes::LabProbes(Lab::Simulation &simulation, LabBoard &board, const Clock &clock)
    : m_simulation(simulation), m_board(board), m_clock(clock), m_snapshot(withDetectedStack({}))
{
    for (const int node : {1, 2}) {
        m_snapshot.machines[nodeName(node)].name = nodeName(node);
        m_snapshot = applied(m_snapshot, steadyFacts(simulation.world(), node));
    }
}

QList<Patch> LabProbes::pollNode(int node)
{
    const auto state
        = isReachable(m_simulation.world(), node) ? ContactState::Connected : ContactState::Lost;
    Contact contact = m_snapshot.machines[nodeName(node)].contact;
    if (contact.state != state)
        contact = {state, m_clock.now()};
    QList<Patch> patches = contactAndPower(m_simulation.world(), node, contact);
    if (!isReachable(m_simulation.world(), node))
        return patches;
    Outputs outputs = probeOutputs(m_simulation, node);
    outputs["jobs"].out = m_board.probeOutput(node);
    for (const auto &[id, answer] : outputs) {
        const std::string output = std::to_string(answer.exit) + answer.out;
        if (std::exchange(m_lastOutputs[{node, id}], output) == output)
            continue;
        const ProbeId probe(QString::fromStdString(id));
        patches << probeOf(probe)->read({.machine = nodeName(node),
                                         .probe = probe,
                                         .exitCode = answer.exit,
                                         .output = QByteArray::fromStdString(answer.out),
                                         .errors = QByteArray::fromStdString(answer.err)});
    }
    return patches;
}

SnapshotPtr LabProbes::poll()
{
    m_snapshot = applied(m_snapshot, pollNode(1) + pollNode(2));
    for (Doubled &guest : m_snapshot.doubled) // all probes ran at the same moment
        guest.awaited.clear();
    return std::make_shared<const ClusterSnapshot>(m_snapshot);
}
} // namespace Faults
