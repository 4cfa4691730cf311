// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setupcommands.h"

#include "barefiles.h"
#include "localipmi.h"
#include "mechanisms/clusterconfig.h"
#include "setupdisks.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <sstream>

namespace Lab
{
namespace
{
Answer setupCommandError(const std::string &why)
{
    return {255, {}, why + "\n"};
}

Answer installPackages(const Call &call)
{
    static const std::map<std::string, std::vector<std::string>> packages{
        {"drbd8-utils", {"drbdadm", "drbdsetup"}},
        {"ipmitool", {"ipmitool"}},
        {"parted", {"parted"}},
        {"open-iscsi", {}},
        {"scsi-target-utils", {"tgtadm", "tgt-admin"}}};
    World &world = call.simulation.changeWorld();
    auto &missing = call.node ? world.node(call.node).installed.missingPrograms
                              : world.quorum.missingPrograms;
    Answer answer;
    auto name = std::ranges::find(call.arguments, "install");
    while (name != call.arguments.end() && ++name != call.arguments.end()) {
        if (!packages.contains(*name))
            return {100, answer.out, "E: Unable to locate package " + *name + "\n"};
        for (const std::string &program : packages.at(*name))
            missing.erase(program);
        answer.out += "Setting up " + *name + " ...\n";
    }
    return answer;
}

Answer loadModules(const Call &call)
{
    Node &node = call.simulation.changeWorld().node(call.node);
    node.installed.ipmiDriver = node.installed.ipmiDriver || call.has("ipmi_devintf");
    node.drbdLoaded = node.drbdLoaded || call.has("drbd");
    return {};
}

// Every simulated service that is configured starts at boot.
Answer enableService(const Call &)
{
    return {};
}

Answer userId(const Call &)
{
    return {0, "0\n", {}};
}

// Source: pve-cluster stable-3, pvecm.
std::string pvecmConf(const std::string &name, int version, const std::string &nodes)
{
    return stringPrintf("<?xml version=\"1.0\"?>\n<cluster name=\"%s\" config_version=\"%d\">\n\n"
                        "  <cman keyfile=\"/var/lib/pve-cluster/corosync.authkey\">\n  </cman>\n\n"
                        "  <clusternodes>\n%s  </clusternodes>\n\n</cluster>\n",
                        name.c_str(), version, nodes.c_str());
}

std::string nodeLine(const Node &node)
{
    return stringPrintf("  <clusternode name=\"%s\" votes=\"1\" nodeid=\"%d\"/>\n",
                        node.name.c_str(), node.id);
}

Answer startMember(const Call &call, const std::string &outputText)
{
    World &world = call.simulation.changeWorld();
    Node &node = world.node(call.node);
    node.installed.clustered = true;
    node.localConf.reset();
    node.confSeen = world.confSerial;
    call.simulation.machines().startCman(call.node);
    call.simulation.machines().startFenced(call.node);
    call.simulation.settle();
    return continueWhen([call] { return call.self().view.quorate; },
                        [outputText] {
                            return Answer{0, outputText, {}};
                        });
}

bool nodeFileContains(const Call &call, const Node &node, const std::string &path,
                      const std::string &line)
{
    return call.simulation.readFile(node.name, path).find(line) != std::string::npos;
}
} // namespace

const SetupCommands &setupCommands(bool onNode)
{
    static const SetupCommands ofNode{{"apt-get", installPackages},
                                      {"id", userId},
                                      {"modprobe", loadModules},
                                      {"update-rc.d", enableService},
                                      {"ipmitool", localIpmi},
                                      {"parted", parted},
                                      {"wipefs", wipefs},
                                      {"blkid", blkid},
                                      {"lsblk", lsblk},
                                      {"pvcreate", pvcreate},
                                      {"vgcreate", vgcreate},
                                      {"pvesm", pvesm}};
    static const SetupCommands ofServer{{"yum", installPackages},
                                        {"id", userId},
                                        {"chkconfig", enableService},
                                        {"service", service}};
    return onNode ? ofNode : ofServer;
}

Answer createCluster(const Call &call)
{
    World &world = call.simulation.changeWorld();
    if (call.self().installed.clustered)
        return setupCommandError("cluster config '/etc/pve/cluster.conf' already exists");
    if (world.node(World::peerOf(call.node)).installed.clustered)
        return setupCommandError("pvecm: the training cluster cannot hold a second cluster");
    const std::string text = pvecmConf(call.at(1), 1, nodeLine(call.self()));
    const std::optional<Settings> settings = readClusterConf(text, world.settings);
    if (!settings || call.at(1).empty() || call.at(1).size() > 15)
        return setupCommandError("400 Parameter verification failed.");
    world.committed = text;
    world.settings = *settings;
    world.settings.nodeVotes.at(static_cast<std::size_t>(World::peerOf(call.node) - 1)) = 0;
    return startMember(call, "Starting cluster: \n");
}

// Without both keys, the real ssh-copy-id would block on an interactive prompt.
Answer joinCluster(const Call &call)
{
    const World &world = call.world();
    const Node &peer = world.node(World::peerOf(call.node));
    if (call.self().installed.clustered)
        return setupCommandError("authentication key already exists");
    if (call.at(1) != peer.address || !clusterPath(world) || !peer.running()
        || !nodeFileContains(call, peer, "root/.ssh/authorized_keys",
                             publicKey(call.self(), "root"))
        || !nodeFileContains(call, call.self(), "root/.ssh/known_hosts",
                             peer.address + " " + publicKey(peer, "host")))
        return setupCommandError("unable to copy ssh ID");
    const Settings &settings = world.settings;
    const std::string text = pvecmConf(settings.clusterName, settings.configVersion + 1,
                                       nodeLine(peer) + nodeLine(call.self()));
    if (!call.simulation.pmxcfs().commit(peer.id, text))
        return setupCommandError("unable to add node: cluster not ready - no quorum?");
    return startMember(call, "successfully added node '" + call.self().name + "' to cluster.\n");
}

// "create ID --name NAME --memory MIB --virtio0 drbd1:GIB"
Answer createGuest(const Call &call)
{
    World &world = call.simulation.changeWorld();
    const std::vector<std::string> disk = splitAt(valueOf(call.arguments, "--virtio0"), ':');
    Guest guest;
    guest.vmid = std::atoi(call.at(1).c_str());
    if (world.guest(guest.vmid))
        return setupCommandError("unable to create vm " + call.at(1)
                                 + ": config file already exists");
    if (world.guests.size() == world.guests.capacity())
        return setupCommandError("qm: the training cluster has no room for another guest");
    Resource *resource = disk.size() == 2 && disk[0].starts_with("drbd")
        ? world.resource("r" + disk[0].substr(4))
        : nullptr;
    if (!resource || !resource->inStorageConfig)
        return setupCommandError("storage does not exists");
    const int sizeGiB = static_cast<int>(std::ceil(std::atof(disk[1].c_str())));
    const LogicalVolume volume = guestVolume(guest.vmid, volumeOf(guest.vmid), sizeGiB);
    if (volume.sizeKiB > freeKiB(*resource, call.node))
        return setupCommandError("create failed - not enough free space");
    if (const auto refusal
        = call.simulation.replication().createVolume(*resource, call.node, volume))
        return setupCommandError("create failed - " + *refusal);
    guest.name = valueOf(call.arguments, "--name");
    guest.memoryMiB = std::atoi(valueOf(call.arguments, "--memory").c_str());
    guest.homeNode = guest.configNode = call.node;
    guest.onboot = false;
    guest.disks = {{resource->name, volume.name, sizeGiB}};
    world.guests.push_back(guest);
    ++world.vmlistVersion;
    call.simulation.settle();
    return {0, "  Logical volume \"" + volume.name + "\" created\n", {}};
}

Answer targetService(const Call &call)
{
    QuorumServer &server = call.simulation.changeWorld().quorum;
    if (call.first() != "tgtd" || call.at(1) != "start"
        || server.missingPrograms.contains("tgtadm"))
        return {1, {}, call.first() + ": unrecognized service\n"};
    server.tgtd = true;
    call.simulation.settle();
    return {0, "Starting SCSI target daemon: [  OK  ]\n", {}};
}

// In the included folder, only the file named after the last part of the target's name is read.
Answer exportTarget(const Call &call)
{
    QuorumServer &server = call.simulation.changeWorld().quorum;
    const std::string name = call.at(1);
    const auto read
        = [&](const std::string &path) { return call.simulation.readFile(server.name, path); };
    const std::string conf = read("etc/tgt/conf.d/" + name.substr(name.find(':') + 1) + ".conf");
    if (!server.tgtd || read("etc/tgt/targets.conf").find("\ninclude ") == std::string::npos
        || conf.find("<target " + name + ">") == std::string::npos)
        return {};
    std::istringstream words(conf);
    for (std::string word; words >> word;) {
        if (word == "backing-store")
            words >> server.backingStore;
    }
    if (!read(server.backingStore).empty())
        server.target = name;
    return {};
}

// Without --force, a target that has a session is kept.
Answer deleteTarget(const Call &call)
{
    World &world = call.simulation.changeWorld();
    const bool isInUse = world.node(1).iscsi.loggedIn || world.node(2).iscsi.loggedIn;
    if (call.at(1) == world.quorum.target && (!isInUse || call.has("--force"))) {
        world.quorum.target.clear();
        world.diskLabels.clear();
    }
    return {};
}

bool isQuorumLun(const Call &call, const std::string &path)
{
    const QuorumServer &server = call.world().quorum;
    return iscsiPath(call.world(), call.node)
        && path
        == "/dev/disk/by-path/ip-" + server.address + ":3260-iscsi-" + server.target + "-lun-1";
}

Answer labelQuorumDisk(const Call &call)
{
    const std::string device = valueOf(call.arguments, "-c");
    if (!isQuorumLun(call, device))
        return setupCommandError("Could not open " + device);
    Answer question;
    question.prompt = "WARNING: About to destroy all data on " + device + "; proceed [N/y] ? ";
    question.next = [call](const std::string &line) {
        if (line != "y")
            return Answer{0, "Good thinking.\n", {}};
        call.simulation.changeWorld().diskLabels = {valueOf(call.arguments, "-l")};
        return Answer{0, "Initializing status block for node 1...\n", {}};
    };
    return question;
}
} // namespace Lab
