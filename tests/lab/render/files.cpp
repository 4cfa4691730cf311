// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "files.h"

#include "barefiles.h"
#include "commands.h"
#include "drbdtexts.h"
#include "mechanisms/clusterconfig.h"

#include <algorithm>

namespace Lab
{

std::string guestConfig(const Guest &guest)
{
    const std::string lock = guest.lock.empty() ? std::string() : "lock: " + guest.lock + "\n";
    std::string text = stringPrintf("bootdisk: virtio0\ncores: 1\n%smemory: %d\nname: %s\nnet0: "
                                    "virtio=52:54:00:4B:0A:%02d,bridge=vmbr0\n"
                                    "onboot: %d\nostype: l26\nsockets: 1\n",
                                    lock.c_str(), guest.memoryMiB, guest.name.c_str(),
                                    guest.vmid % 100, guest.onboot);
    int slot = 0;
    for (const GuestDisk &disk : guest.disks)
        text += stringPrintf("virtio%d: drbd%c:%s,size=%dG\n", slot++, disk.resource.back(),
                             disk.volume.c_str(), disk.sizeGiB);
    return text;
}

std::string vmlistFile(const World &world)
{
    std::string text = stringPrintf("{\n\"version\": %d,\n\"ids\": {", world.vmlistVersion);
    const char *separator = "\n";
    for (const Guest &guest : world.guests) {
        text += stringPrintf("%s\"%d\": { \"node\": \"%s\", \"type\": \"qemu\", \"version\": %d }",
                             separator, guest.vmid, world.nameOf(guest.configNode).c_str(),
                             world.vmlistVersion);
        separator = ",\n";
    }
    return text + "}\n\n}\n";
}

// One storage per replicated volume group, as PVE's dialogs write them.
std::string storageFile(const World &world)
{
    std::string text = "dir: local\n\tpath /var/lib/vz\n\tcontent images,iso,vztmpl,rootdir\n"
                       "\tmaxfiles 0\n\n";
    for (const Resource &resource : world.resources) {
        if (resource.inStorageConfig)
            text += stringPrintf("lvm: drbd%c\n\tvgname %s\n\tcontent images\n\tshared\n\n",
                                 resource.name.back(), resource.volumeGroup.c_str());
    }
    return text;
}

std::string uptimeFile(Time since, Time now)
{
    const auto seconds = static_cast<long long>((now - since).count() / 1000);
    return stringPrintf("%lld.00 %lld.00\n", seconds, seconds * 3);
}

// Source: fs/proc/meminfo.c of Linux 2.6.32.
std::string meminfoFile(const World &world, const Node &self)
{
    constexpr int systemMiB = 768; // the kernel and the daemons
    int free = self.memoryMiB;
    for (const Guest &guest : world.guests)
        free -= runsOn(guest, self.id) || guest.waiting.count(self.id) ? guest.memoryMiB : 0;
    return stringPrintf("MemTotal:       %8d kB\nMemFree:        %8d kB\n"
                        "Buffers:        %8d kB\nCached:         %8d kB\n",
                        (self.memoryMiB + systemMiB) * 1024, std::max(free, 0) * 1024, 0, 0);
}

std::string clusterConfFile(const World &world, const Node &self)
{
    return self.confSeen == world.confSerial ? committedConf(world) : localConf(world, self);
}

namespace
{

std::string members(const World &world, const Node &self)
{
    std::string text = stringPrintf("{\n\"nodename\": \"%s\",\n\"version\": %d,\n",
                                    self.name.c_str(), world.membersVersion);
    if (self.cman)
        text += stringPrintf(
            "\"cluster\": { \"name\": \"%s\", \"version\": %d, \"nodes\": 2, \"quorate\": %d },\n",
            world.settings.clusterName.c_str(), self.view.configVersion, self.view.quorate);
    if (!self.installed.clustered)
        return text.substr(0, text.size() - 2) + "\n}\n";
    text += "\"nodelist\": {\n";
    const char *separator = "";
    for (const Node &node : world.nodes) {
        const bool online = node.id == self.id || self.view.members.count(node.id);
        text += stringPrintf("%s  \"%s\": { \"id\": %d, \"online\": %d, \"ip\": \"%s\"}", separator,
                             node.name.c_str(), node.id, online, node.address.c_str());
        separator = ",\n";
    }
    return text + "\n  }\n}\n";
}

struct Interface {
    std::string name;
    std::string mac;
    int speed;
    bool carrier;
    std::uint64_t received;
    std::uint64_t sent;
};

void addInterface(Files &files, const Interface &one)
{
    const std::string folder = "sys/class/net/" + one.name + "/";
    files[folder + "carrier"] = one.carrier ? "1\n" : "0\n";
    files[folder + "operstate"] = one.carrier ? "up\n" : "down\n";
    files[folder + "speed"] = std::to_string(one.carrier ? one.speed : 65535) + "\n";
    files[folder + "address"] = one.mac + "\n";
    files[folder + "statistics/rx_bytes"] = std::to_string(one.received) + "\n";
    files[folder + "statistics/tx_bytes"] = std::to_string(one.sent) + "\n";
}

// The back-to-back cable loses its carrier when it is cut or the other machine is off.
bool drbdCarrier(const World &world, const Node &self)
{
    return drbdPath(world) && world.node(World::peerOf(self.id)).stage != Stage::Off;
}

void addNetwork(Files &files, const World &world, const Node &self, Time now)
{
    const auto seconds = static_cast<std::uint64_t>(now.count() / 1000);
    std::uint64_t received = 0;
    std::uint64_t sent = 0;
    for (const Resource &resource : world.resources) {
        received += resource.side(self.id).counters.nr * 1024;
        sent += resource.side(self.id).counters.ns * 1024;
    }
    const bool lan = linkUp(world, "lan:" + self.name);
    // Totem's token and the guests' traffic: a few packets a second each way.
    addInterface(
        files, {"eth0", self.mac, 1000, lan, 48211904 + seconds * 2310, 39120511 + seconds * 2280});
    // The bridge for the guests' interfaces.
    addInterface(files, {"vmbr0", self.mac, 0, true, 0, 0});
    addInterface(files, {"eth4", self.drbdMac, 10000, drbdCarrier(world, self), received, sent});
}

void addQemu(Files &files, const Guest &guest, int number, bool incoming)
{
    const std::string pid = std::to_string(number);
    const std::string id = std::to_string(guest.vmid);
    files["var/run/qemu-server/" + id + ".pid"] = pid + "\n";
    files["proc/" + pid + "/comm"] = "kvm\n";
    std::string words;
    for (const std::string &word :
         {std::string("/usr/bin/kvm"), std::string("-id"), id, std::string("-name"), guest.name})
        words += word + '\0';
    if (incoming)
        words += std::string("-incoming") + '\0' + "tcp:localhost:60000" + '\0' + "-S" + '\0';
    files["proc/" + pid + "/cmdline"] = words;
}

void addCapacity(Files &files, const World &world, const Node &self)
{
    files["proc/meminfo"] = meminfoFile(world, self);
    files["proc/cpuinfo"] = "processor\t: 0\nvendor_id\t: GenuineIntel\n"
                            "model name\t: Intel(R) Xeon(R) CPU E5-2620 0 @ 2.00GHz\n";
    files["sys/devices/system/cpu/online"] = "0-3\n"; // three of them are idle: see uptimeFile()
}

const char *qemuStateName(GuestState state)
{
    switch (state) {
    case GuestState::Stopped:
        return "stopped";
    case GuestState::Booting:
    case GuestState::Running:
        return "running";
    case GuestState::Paused:
        return "paused";
    case GuestState::IoError:
        return "io-error";
    }
    return "";
}

// The statistics that pvestatd collects from each QEMU every 10 s, after one line per node, as
// pmxcfs stores them for the cluster. Source: pve-manager 3.4, pvestatd, update_node_status and
// update_qemu_status; pve-cluster, status.c, cfs_rrd_dump.
std::string statistics(const World &world, Time now)
{
    std::string text;
    for (const Node &node : world.nodes) {
        const auto at = static_cast<long long>(world.wallOn(node.id, now)) / 10 * 10;
        if (node.running())
            text += stringPrintf("pve2-node/%s:1::%lld:0:1:0:0:1:1:0:0:1:1:0:0\n",
                                 world.nameOf(node.id).c_str(), at);
    }
    for (const Guest &guest : world.guests) {
        const auto instance = guest.on.find(guest.configNode);
        const GuestState state
            = instance == guest.on.end() ? GuestState::Stopped : instance->second.state;
        const auto at = static_cast<long long>(world.wallOn(guest.configNode, now)) / 10 * 10;
        // The guests that run from the start have run for three days.
        const Time since = state == GuestState::Stopped ? now : instance->second.since;
        const long long ran = (now - since).count() / 10'000 * 10 + (since == Time{0}) * 259'200LL;
        const bool works = state == GuestState::Running || state == GuestState::Booting;
        const long long memory = static_cast<long long>(guest.memoryMiB) << 20;
        text += stringPrintf("pve2.3-vm/%d:%lld:%s:%s:0:%lld:1:0.%02d:%lld:%lld:0:0:0:0:0:0\n",
                             guest.vmid, state == GuestState::Stopped ? 0 : 1 + ran,
                             guest.name.c_str(), qemuStateName(state), at,
                             works ? 5 + guest.vmid * 7 % 30 : 0, memory,
                             memory * (35 + guest.vmid * 13 % 45) / 100);
    }
    return text;
}

void addProcesses(Files &files, const World &world, const Node &self, Time now)
{
    if (self.drbdLoaded)
        files["proc/drbd"] = procDrbd(world, self.id, now);
    for (const Guest &guest : world.guests) {
        const auto waiting = guest.waiting.find(self.id);
        if (runsOn(guest, self.id))
            addQemu(files, guest, guest.on.at(self.id).pid, false);
        else if (waiting != guest.waiting.end())
            addQemu(files, guest, waiting->second, guest.configNode != self.id);
    }
}

void addDrbd(Files &files, const World &world, const Node &self)
{
    if (!world.bare) {
        files["etc/drbd.conf"] = drbdMainFile();
        files["etc/drbd.d/global_common.conf"] = drbdCommonFile();
    }
    for (const Resource &resource : world.resources) {
        if (!world.bare)
            files["etc/drbd.d/" + resource.name + ".res"]
                = drbdResourceFile(world, resource, self.id);
        if (self.drbdLoaded && !unconfigured(resource.side(self.id)))
            files[stringPrintf("sys/block/drbd%d/size", resource.minor)]
                = std::to_string(resource.sizeKiB * 2) + "\n";
    }
}

void addPve(Files &files, const World &world, const Node &self)
{
    files["etc/pve/.vmlist"] = vmlistFile(world);
    files["etc/pve/.members"] = members(world, self);
    if (self.installed.clustered)
        files["etc/pve/cluster.conf"] = clusterConfFile(world, self);
    files["etc/pve/storage.cfg"] = storageFile(world);
    if (world.pending)
        files["etc/pve/cluster.conf.new"] = *world.pending;
    for (const Guest &guest : world.guests) {
        const std::string file = "/qemu-server/" + std::to_string(guest.vmid) + ".conf";
        files["etc/pve/nodes/" + world.nameOf(guest.configNode) + file] = guestConfig(guest);
        if (guest.configNode == self.id)
            files["etc/pve" + file] = guestConfig(guest);
    }
    // pmxcfs stores all files except dot files in this database, so its content depends on theirs.
    std::size_t written = 0;
    for (auto it = files.lower_bound("etc/pve/"); it != files.lower_bound("etc/pve0"); ++it)
        written = 31 * written + std::hash<std::string>()(it->first + "\n" + it->second);
    files["var/lib/pve-cluster/config.db-wal"] = std::to_string(written) + "\n";
}

Files nodeFiles(const World &world, const Node &self, Time now)
{
    Files files;
    files["etc/hostname"] = self.name + "\n";
    if (self.installed.clustered)
        files["etc/cluster/cluster.conf"] = localConf(world, self);
    files["etc/default/redhat-cluster-pve"]
        = std::string(world.settings.fenceJoin ? "" : "# ") + "FENCE_JOIN=\"yes\"\n";
    if (world.bare)
        addBareFiles(files, self);
    for (const auto &[path, text] : self.logs)
        files[path] = text;
    if (self.stage != Stage::Up)
        return files;
    addPve(files, world, self);
    if (self.cman)
        files["var/run/cman.pid"] = std::to_string(1800 + self.cmanStart) + "\n";
    if (self.qdiskd)
        files["var/run/qdiskd.pid"]
            = std::to_string(2800 + self.cmanStart + self.qdiskdStart) + "\n";
    files["etc/pve/.rrd"] = statistics(world, now);
    addDrbd(files, world, self);
    addCapacity(files, world, self);
    addKernelFiles(files, world, self, now);
    addProcesses(files, world, self, now);
    return files;
}

Files quorumFiles(const World &world, Time now)
{
    Files files;
    files["etc/hostname"] = world.quorum.name + "\n";
    if (world.quorum.stage != Stage::Up)
        return files;
    files["proc/uptime"] = uptimeFile(world.quorum.upSince, now);
    const auto seconds = static_cast<std::uint64_t>(now.count() / 1000);
    addInterface(files,
                 {"eth0", "00:1e:67:3a:0f:10", 1000, linkUp(world, "lan:quorum"),
                  9120411 + seconds * 1040, 8824019 + seconds * 1040});
    return files;
}

} // namespace

void addKernelFiles(Files &files, const World &world, const Node &self, Time now)
{
    files["proc/uptime"] = uptimeFile(self.upSince, now);
    files["proc/sys/kernel/random/boot_id"]
        = stringPrintf("5b1e0c7a-000%d-4000-8000-%012d\n", self.id, self.boots);
    addNetwork(files, world, self, now);
}

Files filesOf(const World &world, const std::string &machine, Time now)
{
    for (const Node &node : world.nodes) {
        if (node.name == machine)
            return nodeFiles(world, node, now);
    }
    return quorumFiles(world, now);
}

} // namespace Lab
