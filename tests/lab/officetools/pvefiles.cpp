// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "officetools/pvefiles.h"

#include "office/corosync.h"
#include "render/text.h"

namespace Lab::Office
{
namespace
{
const char *replicationOption(const GuestConfig &guest, std::size_t disk)
{
    return guest.unreplicatedDisks.contains(disk) ? "replicate=0," : "";
}

std::string vmSettings(const GuestConfig &guest)
{
    std::string text = stringPrintf(
        "agent: 1\nboot: order=scsi0\ncpu: x86-64-v2-AES\nname: %s\nnet0: "
        "virtio=BC:24:11:00:01:%02d,bridge=vmbr0\nostype: l26\nscsihw: virtio-scsi-single\n",
        guest.name.c_str(), guest.id % 100);
    const std::vector<std::string> volumes = guest.volumes();
    for (std::size_t disk = 0; disk < volumes.size(); ++disk)
        text += stringPrintf("scsi%zu: local-zfs:%s,%ssize=%dG\n", disk, volumes[disk].c_str(),
                             replicationOption(guest, disk), guest.disksGiB[disk]);
    return text;
}

std::string containerSettings(const GuestConfig &guest)
{
    const std::vector<std::string> volumes = guest.volumes();
    std::string text
        = stringPrintf("arch: amd64\nhostname: %s\nnet0: "
                       "name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:02:%02d,ip=dhcp,type="
                       "veth\nostype: debian\nrootfs: local-zfs:%s,size=%dG\n",
                       guest.name.c_str(), guest.id % 100, volumes[0].c_str(), guest.disksGiB[0]);
    for (std::size_t disk = 1; disk < volumes.size(); ++disk)
        text += stringPrintf("mp%zu: local-zfs:%s,mp=/srv/%zu,%ssize=%dG\n", disk,
                             volumes[disk].c_str(), disk, replicationOption(guest, disk),
                             guest.disksGiB[disk]);
    if (guest.hasBindMount)
        text += "mp0: /srv/media,mp=/media,replicate=0\n";
    if (guest.hasOptionalDevice)
        text += "lxc.mount.entry: /dev/ttyUSB0 dev/ttyUSB0 none bind,optional,create=file\n";
    return text;
}

std::string replicationConfig(Host host)
{
    std::string text;
    for (const auto &[guest, job] : host.shared().jobs) {
        text += stringPrintf("local: %d-0\n\ttarget node%d\n\tschedule */%d\n\tsource node%d\n",
                             guest, World::peerOf(job.source), job.minutes, job.source);
        if (!job.comment.empty())
            text += "\tcomment " + job.comment + "\n";
        text += job.disabled ? "\tdisable\n" : "";
        text += job.removed ? "\tremove_job full\n\n" : "\n";
    }
    return text;
}

std::string haServiceJson(const HaService &service)
{
    std::string text = stringPrintf(R"({"node":"node%d","state":"%s","uid":"%d")", service.node,
                                    word(service.state), service.uid);
    if (service.running)
        text += R"(,"running":1)";
    if (service.isMoving())
        text += stringPrintf(R"(,"target":"node%d")", World::peerOf(service.node));
    if (service.maintenanceNode != 0)
        text += stringPrintf(R"(,"maintenance_node":"node%d")", service.maintenanceNode);
    std::string failed;
    for (const int node : service.failedNodes)
        appendItem(failed, stringPrintf(R"("node%d")", node));
    return text + (failed.empty() ? "}" : R"(,"failed_nodes":[)" + failed + "]}");
}

std::string managerStatusJson(Host host)
{
    const ManagerStatus &manager = host.shared().manager;
    std::string services;
    for (const auto &[guest, service] : manager.services)
        appendItem(services, '"' + host.guest(guest).sid() + "\":" + haServiceJson(service));
    std::string requests;
    for (const int node : manager.maintenanceRequests)
        appendItem(requests, stringPrintf(R"("node%d":{"maintenance":1})", node));
    std::string text = stringPrintf(R"({"timestamp":%lld,"master_node":"node%d",)"
                                    R"("node_status":{"node1":"%s","node2":"%s"})",
                                    static_cast<long long>(manager.written), manager.master,
                                    word(manager.nodes.at(1)), word(manager.nodes.at(2)));
    if (!requests.empty())
        text += R"(,"node_request":{)" + requests + "}";
    if (manager.arming != Arming::Armed)
        text += stringPrintf(R"(,"disarm":{"mode":"freeze","state":"%s"})",
                             manager.arming == Arming::Disarmed ? "disarmed" : "disarming");
    return text + R"(,"service_status":{)" + services + "}}";
}

// The load changes each minute, differently for each guest.
std::string guestStatistics(Host host, const GuestConfig &guest, long long at)
{
    const long long memory = static_cast<long long>(guest.memoryMiB) << 20;
    if (!host.state().runsOn(guest.id, host.id()))
        return stringPrintf("pve-vm-9.0/%d:0:%s:stopped:0:%lld:%d:U:%lld:U\n", guest.id,
                            guest.name.c_str(), at, guest.cores, memory);
    const long long uptime = 1 + (host.now() - host.memory().guests.at(guest.id).since) / 1s;
    const long long cpuPercent = 5 + guest.id * 7 % 30 + (at / 60 * guest.id) % 11;
    return stringPrintf("pve-vm-9.0/%d:%lld:%s:running:0:%lld:%d:0.%02lld:%lld:%lld\n", guest.id,
                        uptime, guest.name.c_str(), at, guest.cores, cpuPercent, memory,
                        memory * (35 + guest.id * 13 % 45) / 100);
}
} // namespace

std::string guestFilePath(const GuestConfig &guest, const std::string &node)
{
    return stringPrintf("nodes/%s/%s/%d.conf", node.c_str(),
                        guest.isContainer ? "lxc" : "qemu-server", guest.id);
}

Files guestFiles(Host host)
{
    Files files{{"storage.cfg",
                 "dir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup\n\nzfspool: "
                 "local-zfs\n\tpool rpool/data\n\tsparse\n\tcontent images,rootdir\n"},
                {"replication.cfg", replicationConfig(host)}};
    for (const auto &[id, guest] : host.shared().guests) {
        std::string &text = files[guestFilePath(guest, host.world().nameOf(guest.node))];
        text = stringPrintf("cores: %d\nmemory: %d\nonboot: %d\n", guest.cores, guest.memoryMiB,
                            guest.onboot ? 1 : 0);
        if (!guest.lock.empty())
            text += "lock: " + guest.lock + "\n";
        const std::string settings
            = guest.isContainer ? containerSettings(guest) : vmSettings(guest);
        text += settings;
        if (guest.hasSnapshot)
            text += stringPrintf("parent: %s\n\n[%s]\n", userSnapshot, userSnapshot) + settings;
    }
    return files;
}

Files haFiles(Host host)
{
    const SharedFiles &shared = host.shared();
    Files files{{"ha/manager_status", managerStatusJson(host)},
                {"datacenter.cfg",
                 stringPrintf("ha: shutdown_policy=%s\nmigration: secure,network=192.168.99.0/24\n",
                              word(shared.policy))}};
    std::string &resources = files["ha/resources.cfg"];
    for (const auto &[guest, request] : shared.resources)
        resources += stringPrintf(
            "%s: %d\n%s\tstate %s\n\n", host.guest(guest).isContainer ? "ct" : "vm", guest,
            shared.withoutFailback.contains(guest) ? "\tfailback 0\n" : "", word(request));
    for (const auto &[guest, node] : shared.preferredNodes)
        files["ha/rules.cfg"]
            += stringPrintf("node-affinity: home-%d\n\tnodes node%d\n\tresources %s\n\n", guest,
                            node, host.guest(guest).sid().c_str());
    if (shared.balancer)
        files["datacenter.cfg"]
            += stringPrintf("crs: ha=static,ha-auto-rebalance=%d\n", *shared.balancer ? 1 : 0);
    files.insert(shared.pauses.begin(), shared.pauses.end());
    for (const auto &[node, lrm] : shared.lrms)
        files[stringPrintf("nodes/node%d/lrm_status", node)]
            = stringPrintf(R"({"timestamp":%lld,"state":"%s","mode":"%s","results":{}})",
                           static_cast<long long>(lrm.written), word(lrm.state), word(lrm.mode));
    if (shared.stoppedGuests)
        files["binome-stopped-guests"] = *shared.stoppedGuests;
    return files;
}

std::string membersFile(Host host)
{
    const Corosync &corosync = host.memory().corosync;
    const std::string start = stringPrintf("{\n\"nodename\": \"%s\",\n\"version\": %d",
                                           host.name().c_str(), host.state().ring);
    if (corosync.conf.empty()) // corosync has not run since the boot
        return start + "\n}\n";
    std::string nodes;
    for (const Node &node : host.world().nodes)
        appendItem(nodes,
                   stringPrintf("\n  \"%s\": { \"id\": %d, \"online\": %d, \"ip\": \"%s\"}",
                                node.name.c_str(), node.id,
                                node.id == host.id() || corosync.seesPeer ? 1 : 0,
                                node.address.c_str()));
    return start
        + stringPrintf(",\n\"cluster\": { \"name\": \"office\", \"version\": %d, \"nodes\": 2, "
                       "\"quorate\": %d },\n\"nodelist\": {%s\n  }\n}\n",
                       confNumber(corosync.conf, "config_version", 0), corosync.quorate ? 1 : 0,
                       nodes.c_str());
}

std::string vmlistFile(Host host)
{
    std::string guests;
    for (const auto &[id, guest] : host.shared().guests)
        appendItem(
            guests,
            stringPrintf("\n\"%d\": { \"node\": \"node%d\", \"type\": \"%s\", \"version\": 1 }", id,
                         guest.node, guest.isContainer ? "lxc" : "qemu"));
    return "{\n\"version\": 1,\n\"ids\": {" + guests + "}\n\n}\n";
}

std::string statisticsFile(Host host)
{
    const long long at = host.wall() / 10 * 10;
    std::string text;
    for (const Host node : {host, host.peer()}) {
        if (node.id() != host.id() && !host.memory().corosync.seesPeer)
            continue;
        text += stringPrintf("pve-node-9.0/%s:1::%lld:0.8:%d\n", node.name().c_str(), at,
                             node.local().cpus);
        const long long size = static_cast<long long>(node.local().pool.sizeGiB) << 30;
        for (const char *storage : {"local", "local-zfs"})
            text += stringPrintf("pve-storage-9.0/%s/%s:%lld:%lld:%lld\n", node.name().c_str(),
                                 storage, at, size, node.local().pool.full ? size : size / 5);
        for (const auto &[id, guest] : host.shared().guests) {
            if (guest.node == node.id())
                text += guestStatistics(node, guest, at);
        }
    }
    return text;
}

std::string backupJobsFile()
{
    return "vzdump: backup-all\n\tschedule hourly\n\tall 1\n\tenabled 1\n\tmode "
           "snapshot\n\tstorage local\n";
}

bool editSharedFile(Host host, const std::string &path, const std::optional<std::string> &text)
{
    if (!host.memory().corosync.quorate)
        return false;
    SharedFiles &shared = host.shared();
    if (path == "binome-stopped-guests")
        shared.stoppedGuests = text;
    else if (path.starts_with("binome/paused-") && text)
        shared.pauses[path] = *text;
    else if (path.starts_with("binome/paused-"))
        shared.pauses.erase(path);
    else if (text && path == "corosync.conf")
        shared.corosyncConf = *text;
    for (auto &[id, guest] : shared.guests) {
        if (text && path == guestFilePath(guest, host.name()))
            guest.node = host.id();
    }
    return true;
}
} // namespace Lab::Office
