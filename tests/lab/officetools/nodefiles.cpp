// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "officetools/nodefiles.h"

#include "office/guests.h"
#include "office/layout.h"
#include "office/zfs.h"
#include "officetools/pvefiles.h"
#include "render/text.h"

namespace Lab::Office
{
namespace
{
void addSharedFiles(Files &files, Host host)
{
    Files shared = guestFiles(host);
    shared["corosync.conf"] = host.shared().corosyncConf;
    const auto versionOf = [](const Files &all) {
        std::size_t sum = 0;
        for (const auto &[path, text] : all)
            sum = 31 * sum + std::hash<std::string>()(path + text);
        return std::to_string(sum % 1'000'000);
    };
    files["etc/pve/.version"] = "{\n\"starttime\": " + std::to_string(host.machine().boots)
        + ",\n\"vmlist\": " + versionOf(shared) + "\n}\n";
    shared.merge(haFiles(host));
    shared[".members"] = membersFile(host);
    files["var/lib/pve-cluster/config.db-wal"] = versionOf(shared);
    shared[".vmlist"] = vmlistFile(host);
    shared[".rrd"] = statisticsFile(host);
    shared["jobs.cfg"] = backupJobsFile();

    // pmxcfs has links to the node's own folders, which exist even when they are empty.
    const std::string own = "nodes/" + host.name() + "/";
    shared[own + "lxc/.keep"] = shared[own + "qemu-server/.keep"] = {};
    for (const auto &[path, text] : shared) {
        files["etc/pve/" + path] = text;
        if (path.starts_with(own))
            files["etc/pve/local/" + path.substr(own.size())]
                = files["etc/pve/" + path.substr(own.size())] = text;
    }
}

void addProcessFiles(Files &files, Host host)
{
    const Memory &memory = host.memory();
    files["var/run/qemu-server/.keep"] = files["sys/fs/cgroup/lxc/cgroup.procs"] = {};
    for (const auto &[id, process] : memory.guests) {
        if (host.guest(id).isContainer) {
            files[stringPrintf("sys/fs/cgroup/lxc/%d/cgroup.procs", id)] = {};
        } else {
            files[stringPrintf("var/run/qemu-server/%d.pid", id)]
                = stringPrintf("%d\n", process.pid);
            files[stringPrintf("proc/%d/comm", process.pid)] = "kvm\n";
        }
    }
    for (const auto &[guest, job] : host.local().jobs) {
        if (job.pid != 0 && memory.migrationLocks.contains(guest))
            files[stringPrintf("proc/%d/comm", job.pid)] = "pvescheduler\n";
    }
    if (memory.backup) {
        files["var/run/vzdump.pid"] = memory.backup->task;
        files[stringPrintf("proc/%d/comm", memory.backup->pid)] = "vzdump\n";
    }
    for (const auto &[unit, pid] : memory.units) {
        if (unit == "corosync")
            files["var/run/corosync.pid"] = stringPrintf("%d\n", pid);
        else if (unit == "corosync-qdevice")
            files["var/run/corosync-qdevice/corosync-qdevice.pid"] = stringPrintf("%d\n", pid);
    }
}

void addPackageFiles(Files &files, Host host)
{
    const bool isUpgraded = host.local().packages == Packages::Upgraded;
    files[std::string("boot/vmlinuz-") + oldKernel] = {};
    if (isUpgraded)
        files[std::string("boot/vmlinuz-") + newKernel] = {};
    files["var/lib/apt/lists/mirror_pve_dists_trixie_pve-no-subscription_binary-amd64_Packages"]
        = {};
    files["var/lib/dpkg/status"] = stringPrintf(
        "Package: pve-manager\nStatus: install ok installed\nVersion: %s\n\nPackage: "
        "pve-qemu-kvm\nStatus: install ok installed\nVersion: 10.1.2-4\n",
        isUpgraded ? "9.2.3" : "9.2.1");
}
} // namespace

std::string replicationStateFile(Host host)
{
    std::string jobs;
    for (const auto &[guest, job] : host.local().jobs) {
        std::string text = stringPrintf(
            R"("%d":{"local/%s":{"last_node":"node%d","last_sync":%lld,"last_try":%lld,)"
            R"("fail_count":%d,"duration":%lld.1,"storeid_list":["local-zfs"])",
            guest, host.peer().name().c_str(), job.lastNode, static_cast<long long>(job.lastSync),
            static_cast<long long>(job.lastTry), job.failures,
            static_cast<long long>(job.duration / 1s));
        if (job.pid != 0)
            text += stringPrintf(R"(,"pid":%d)", job.pid);
        if (!job.error.empty())
            text += R"(,"error":")" + job.error + '"';
        appendItem(jobs, text + "}}");
    }
    return "{" + jobs + "}";
}

Files hardwareFiles(Host host)
{
    const int freeKiB = freeMemoryMiB(host) * 1024;
    Files files{
        {"proc/meminfo",
         stringPrintf(
             "MemTotal: %d kB\nMemFree: %d kB\nMemAvailable: %d kB\nBuffers: 0 kB\nCached: 0 kB\n",
             host.machine().memoryMiB * 1024, freeKiB, freeKiB)},
        {"sys/devices/system/cpu/online", stringPrintf("0-%d\n", host.local().cpus - 1)}};
    std::string &processors = files["proc/cpuinfo"];
    for (int cpu = 0; cpu < host.local().cpus; ++cpu)
        processors += stringPrintf(
            "processor\t: %d\nvendor_id\t: GenuineIntel\nmodel name\t: Intel(R) Xeon(R) "
            "%s\nflags\t\t: fpu sse sse2 lm pni vmx ssse3 fma cx16 sse4_1 sse4_2 movbe popcnt aes "
            "xsave avx f16c lahf_lm abm bmi1 avx2 bmi2\n\n",
            cpu, host.id() == 1 ? "E-2378 CPU @ 2.60GHz" : "CPU E3-1270 v6 @ 3.80GHz");
    return files;
}

Files filesOf(Host host)
{
    Files files = host.machine().logs;
    files["etc/hostname"] = host.name() + "\n";
    files["etc/corosync/corosync.conf"] = host.shared().corosyncConf;
    files["var/lib/pve-manager/pve-replication-state.json"] = replicationStateFile(host);
    addPackageFiles(files, host);
    if (host.machine().stage != Stage::Up)
        return files;
    addKernelFiles(files, host.world(), host.machine(), host.now());
    const auto uptime = static_cast<long long>((host.now() - host.machine().upSince) / 1s);
    files["proc/uptime"]
        = stringPrintf("%lld.00 %lld.00\n", uptime, uptime * (host.local().cpus - 2));
    files.merge(hardwareFiles(host));
    files["proc/spl/kstat/zfs/rpool/state"] = std::string(poolHealth(host.local().pool)) + "\n";
    files["sys/module/zfs/version"] = "2.3.4-pve1\n";
    addProcessFiles(files, host);
    addSharedFiles(files, host);
    return files;
}
} // namespace Lab::Office
