// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/layout.h"

#include "office/backups.h"
#include "office/cluster.h"
#include "office/guests.h"
#include "office/replication.h"
#include "office/systemd.h"
#include "office/zfs.h"
#include "render/text.h"

namespace Lab::Office
{
namespace
{
std::string initialCorosyncConf(const World &world)
{
    std::string text = "logging {\n  debug: off\n  to_syslog: yes\n}\n\nnodelist {\n";
    for (const Node &node : world.nodes)
        text += stringPrintf("  node {\n    name: %s\n    nodeid: %d\n    quorum_votes: 1\n    "
                             "ring0_addr: %s\n    ring1_addr: %s\n  }\n",
                             node.name.c_str(), node.id, node.address.c_str(),
                             node.drbdAddress.c_str());
    return text
        + stringPrintf(R"(}

quorum {
  device {
    model: net
    net {
      algorithm: ffsplit
      host: %s
      tls: on
    }
    votes: 1
  }
  provider: corosync_votequorum
}

totem {
  cluster_name: office
  config_version: 3
  interface {
    linknumber: 0
  }
  interface {
    linknumber: 1
  }
  ip_version: ipv4-6
  link_mode: passive
  secauth: on
  version: 2
}
)",
                       world.quorum.address.c_str());
}

void beginNode(Host host)
{
    host.machine().logs.clear();
    host.log("corosync", "[KNET  ] pmtud: Global data MTU changed to: 1397");
    NodeState &local = host.local();
    local.cpus = host.id() == 1 ? 16 : 8;
    local.pool.sizeGiB = host.id() == 1 ? 1780 : 890;
    local.atQuorumServer.value = true;

    SharedFiles &shared = host.shared();
    Memory &memory = host.memory();
    for (const char *unit : unitNames)
        memory.units[unit] = host.newPid();
    memory.backupsCheckedAt = host.wall();
    memory.corosync = {.conf = shared.corosyncConf,
                       .qdeviceConf = shared.corosyncConf,
                       .seesPeer = true,
                       .hasVote = true,
                       .quorate = true,
                       .links = {true, true}};
    memory.crm.nextRound = host.now() + host.world().chance.below(10s);
    memory.lrm.nextRound = host.now() + host.world().chance.below(10s);
    memory.lrm.watchdogFed = host.now();
    shared.lrms[host.id()] = memory.lrm.status
        = {.state = LrmState::Active, .written = host.wall()};
    shared.agentLocks[host.id()] = {memory.units["pve-ha-lrm"], host.now()};
    if (shared.manager.master != host.id())
        return;
    memory.crm.isMaster = true;
    memory.crm.lastOnline = {{1, host.now()}, {2, host.now()}};
    shared.managerLock = {memory.units["pve-ha-crm"], host.now()};
    shared.manager.written = host.wall();
}

void beginGuest(Host host, const GuestConfig &guest)
{
    SharedFiles &shared = host.shared();
    createVolumes(host, guest);
    if (guest.onboot)
        launchGuest(host, guest.id).since = host.machine().upSince + 19h * (guest.id % 13);
    if (shared.resources.contains(guest.id))
        shared.manager.services[guest.id]
            = {.node = guest.node, .uid = ++host.state().serial, .running = true};
    logEarlierBackup(host, guest.id);
    if (!shared.jobs.contains(guest.id))
        return;
    const std::time_t period = std::time_t{60} * shared.jobs.at(guest.id).minutes;
    const std::time_t last = host.wall() / period * period;
    host.local().jobs[guest.id]
        = {.lastSync = last, .lastTry = last, .lastNode = host.id(), .duration = 3s};
    for (const std::string &volume : guest.replicatedVolumes()) {
        takeSnapshot(host, volume, snapshotName(guest.id, last)).created = last;
        sendVolume(host, volume);
    }
}
} // namespace

World officeWorld(const std::string &network)
{
    World world = healthyWorld(network);
    world.resources.clear();
    world.guests.clear();
    world.services.clear();
    world.qdiskMaster = 0;
    world.quorum.tgtd = false;
    world.quorum.upSince = -41 * 24h;
    for (Node &node : world.nodes) {
        node.cman = node.qdiskd = node.fenced = node.rgmanager = node.drbdLoaded = false;
        node.view = {};
        node.fence = {};
        node.kernel = oldKernel;
        node.memoryMiB = node.id == 1 ? 65536 : 49152;
        node.upSince = -23 * 24h;
    }
    return world;
}

SharedFiles officeLayout()
{
    // ID, name, node, memory, cores, disks
    const std::vector<GuestConfig> guests{
        {100, "dc", 1, 4096, 2, {40}},         {101, "files", 1, 4096, 2, {16, 200}},
        {102, "erp", 1, 8192, 4, {80}},        {103, "mail", 2, 4096, 2, {64}},
        {104, "accounting", 1, 4096, 2, {32}}, {105, "print", 2, 1024, 1, {16}},
        {106, "test", 2, 2048, 2, {16}},       {200, "proxy", 1, 512, 1, {4}},
        {201, "dns", 2, 256, 1, {2}},          {202, "sensors", 2, 512, 1, {4}},
        {203, "media", 1, 2048, 2, {8}},       {204, "wiki", 2, 1024, 1, {8}}};
    SharedFiles layout;
    for (const GuestConfig &guest : guests)
        (layout.guests[guest.id] = guest).isContainer = guest.id >= 200;
    layout.guests[106].onboot = false;
    layout.guests[202].hasOptionalDevice = true;
    layout.guests[203].hasBindMount = true;
    for (const int id : {100, 101, 102, 103, 200, 201, 202})
        layout.resources[id] = HaRequest::Started;
    for (const int id : {100, 101, 102, 103, 105, 200, 201, 202})
        layout.jobs[id]
            = {.source = layout.guests[id].node, .minutes = id == 102 || id == 103 ? 5 : 15};
    return layout;
}

void beginHealthy(Cluster &cluster)
{
    State &state = cluster.state();
    state.shared.corosyncConf = initialCorosyncConf(cluster.simulation().world());
    state.nodesJoined.value = true;
    for (const Host host : cluster.hosts())
        beginNode(host);
    for (const auto &[id, guest] : state.shared.guests)
        beginGuest(cluster.host(guest.node), guest);
}
} // namespace Lab::Office
