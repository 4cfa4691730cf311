// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/backups.h"
#include "office/zfs.h"
#include "officetools/nodefiles.h"
#include "officetools/pvefiles.h"
#include "tests/faults/officecluster.h"
#include "tests/place.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace Faults
{
using Office::printed;

// Starting the probes' scripts would take too long, so this file imitates their output.
namespace
{
std::string grepped(const Lab::Files &files, const std::string &part = {})
{
    std::string text;
    for (const auto &[path, content] : files)
        text += linesWith(content, part, path + ":");
    return text;
}

// No event changes this output, so the real script runs once.
std::string guestNeedsOutput(Office::Host host)
{
    static std::map<std::vector<int>, std::string> outputs;
    std::vector<int> nodeAndGuests{host.id()};
    for (const auto &[id, guest] : host.shared().guests)
        nodeAndGuests.push_back(id);
    std::string &output = outputs[nodeAndGuests];
    if (!output.empty())
        return output;
    const QTemporaryDir root;
    for (const auto &[path, text] : Office::filesOf(host)) {
        QFile file(root.filePath(QString::fromStdString(path)));
        if (QDir().mkpath(file.fileName().section(u'/', 0, -2)) && file.open(QIODevice::WriteOnly))
            file.write(text.c_str());
    }
    QProcess perl;
    perl.start(u"perl"_s,
               {Testing::source(u"resources/node/guest-needs.pl"_s), root.path(),
                nodeName(host.id()).text()});
    if (!perl.waitForFinished(-1) || perl.exitCode() != 0)
        qFatal("guest-needs.pl: %s", perl.readAllStandardError().constData());
    return output = perl.readAllStandardOutput().toStdString();
}

const char *replicationRole(Office::Host host, int guest)
{
    const auto job = host.local().jobs.find(guest);
    if (host.guest(guest).node != host.id())
        return "moving";
    if (job == host.local().jobs.end() || job->second.lastSync == 0)
        return "unsynced";
    return job->second.lastNode == host.id() ? "owner" : "migrated";
}

std::string volumesOutput(Office::Host host)
{
    std::string text = "volumes\t" + std::to_string(host.wall()) + "\n";
    if (host.local().pool.suspended)
        return text + "unavailable\trpool/data\nlisted\t0\t0\n";
    text += "storage\trpool/data\n";
    std::set<std::uint64_t> savedGuids;
    for (const auto &[name, copy] :
         host.local().pool.saved.value_or(decltype(Office::Pool::volumes)())) {
        text += Lab::stringPrintf("saved\t%lld\trpool/data/binome-saved/%s\n",
                                  Office::usedBytes(copy), name.c_str());
        savedGuids.insert(copy.snapshots.back().guid);
    }
    for (const auto &[name, volume] : host.local().pool.volumes) {
        text += "volume\trpool/data/" + name + "\n";
        for (auto one = volume.snapshots.rbegin(); one != volume.snapshots.rend(); ++one) {
            if (Office::isJobSnapshot(*one) || savedGuids.contains(one->guid))
                text += Lab::stringPrintf("snapshot\t%s\t%llu\t%lld\n", one->name.c_str(),
                                          static_cast<unsigned long long>(one->guid),
                                          Office::bytesWritten(volume.writes, one->writes));
        }
    }
    for (const auto &[id, guest] : host.shared().guests) {
        if (guest.node == host.id() || host.memory().guests.contains(id))
            text += Lab::stringPrintf("guest\t%d\t%s\n", id, replicationRole(host, id));
    }
    return text + "listed\t0\t0\n";
}

std::string backupsOutput(Office::Host host)
{
    std::string times;
    std::string results;
    for (const auto &[guest, time] : host.local().backupLogTimes) {
        const std::string name = Office::backupLogName(host.guest(guest));
        times += "written " + std::to_string(time) + " " + name + "\n";
        const std::string &log = host.machine().logs["var/log/vzdump/" + name];
        if (log.find("Starting") == std::string::npos)
            results += linesWith(log, {}, name + ":");
    }
    return times + results;
}

void addGuestOutputs(ProbeOutputs &outputs, Office::Host host)
{
    const Lab::Files files = Office::guestFiles(host);
    outputs["guest-storage"].out = grepped(files);
    outputs["guest-needs"].out = guestNeedsOutput(host);
    outputs["vmlist"].out = Office::vmlistFile(host);
    std::string &boot = outputs["boot-guests"].out;
    for (const auto &[id, guest] : host.shared().guests) {
        if (guest.onboot)
            boot += Office::guestFilePath(guest, host.world().nameOf(guest.node)).substr(6)
                + ":onboot: 1\n";
    }
    std::string &running = outputs["running-guests"].out;
    std::string &states = outputs["qemu-states"].out = "storage local\nstorage local-zfs\n";
    for (const auto &[id, process] : host.memory().guests) {
        running += std::to_string(id) + "\n";
        states += process.incoming ? "" : std::to_string(id) + " qmpstatus: running\n";
    }
    Lab::Files hardware = Office::hardwareFiles(host);
    outputs["capacity"].out = hardware["proc/meminfo"]
        + hardware["proc/cpuinfo"].substr(0, hardware["proc/cpuinfo"].find("flags"))
        + hardware["sys/devices/system/cpu/online"];
}

void addHistoryOutputs(ProbeOutputs &outputs, Office::Host host)
{
    const std::string &active = host.machine().logs["var/log/pve/tasks/active"];
    // The script adds the older tasks from the index.
    std::string &tasks = outputs["pve-tasks"].out = active;
    const QByteArrayList index
        = QByteArray::fromStdString(host.machine().logs["var/log/pve/tasks/index"]).split('\n');
    for (const QByteArray &line : QByteArrayList(index.crbegin(), index.crend()).mid(0, 500)) {
        if (!line.isEmpty()
            && active.find(line.first(line.indexOf(' ')).toStdString()) == std::string::npos)
            tasks += line.toStdString() + "\n";
    }
    outputs["guest-tasks"].out
        = linesWith(active, ":qm") + linesWith(active, ":vzs") + linesWith(active, ":vzm");
    outputs["pve-backups"].out = backupsOutput(host);
    outputs["pve-backup-jobs"].out = linesWith(Office::backupJobsFile(), {}, "jobs.cfg:")
        + "changed:" + std::to_string(host.world().wallStart) + ":jobs.cfg\nnow "
        + std::to_string(host.wall() / 300 * 300) + " +0000\n";
    std::string &copies = outputs["pve-copies"].out = Office::replicationStateFile(host) + "\n";
    for (const auto &[guest, job] : host.local().jobs) {
        if (!job.error.empty())
            copies += linesWith(
                host.machine().logs[Lab::stringPrintf("var/log/pve/replicate/%d-0", guest)], {},
                "log ");
    }
    copies += "now " + std::to_string(host.wall()) + " +0000\n";
}

void addHaOutputs(ProbeOutputs &outputs, Office::Host host, const OfficeScripts &shell)
{
    const std::string members = outputs["pve-members"].out = Office::membersFile(host);
    std::string &status = outputs["pve-ha"].out = "now " + std::to_string(host.wall()) + "\n";
    for (const std::string unit : {"pve-ha-lrm", "pve-ha-crm"})
        status += host.runs(unit) ? "" : "stopped " + unit + "\n";
    status += ".members:{\n" + linesWith(members, "{ \"", ".members:")
        + grepped(Office::haFiles(host));
    const auto journalIf = [&](const char *word, const char *options) {
        return status.find(word) == std::string::npos
            ? std::string()
            : shell.type(std::string("journalctl ") + options).out;
    };
    outputs["pve-modes"].out
        = linesWith(journalIf("\"maintenance\"", "-t pve-ha-crm"), "'maintenance'")
        + linesWith(journalIf("\"disarm\"", "-t pve-ha-crm"), "arm-ha");
    outputs["pve-ha-errors"].out = journalIf("\"error\"", "-p warning -t pve-ha-crm -t pve-ha-lrm");
    outputs["corosync-departures"].out
        = journalIf("\"online\": 0", "-b -o cat -t corosync -g formed|leave");
}
} // namespace

ProbeOutputs OfficeCluster::probeOutputs(int node)
{
    const Office::Host host = m_office.host(node);
    const OfficeScripts &shell = m_scripts.at(host.name());
    const Office::Pool &pool = host.local().pool;
    const std::string &conf = host.shared().corosyncConf;
    const Lab::Answer qdevice = shell.type("corosync-qdevice-tool -s -v");
    const bool hasCarrier
        = Lab::drbdPath(world()) && host.peer().machine().stage != Lab::Stage::Off;
    ProbeOutputs outputs{
        {"corosync-quorum", shell.type("corosync-quorumtool -s")},
        {"corosync-links", shell.type("corosync-cfgtool -n")},
        {"corosync-versions", shell.type("corosync-cmapctl runtime.members")},
        {"corosync-conf", printed(conf)},
        {"corosync-startup",
         printed(qdevice.exit == 0 ? "\n==> qdevice\n" + qdevice.out + "\n==> qdevice-file\n" + conf
                                   : "")},
        {"net",
         printed(Lab::stringPrintf("if eth0 1 - 0 0\nif eth4 %d - 0 0\nif vmbr0 1 - 0 0\n",
                                   int(hasCarrier))
                 + shell.type("ip -o addr").out)},
        {"uptime", printed(std::to_string((now() - host.machine().upSince) / 1s) + ".00 0.00\n")},
        {"qm-list", shell.type("qm list")},
        {"zfs-pools",
         printed(std::string("rpool\t") + Office::poolHealth(pool) + "\n"
                 + (pool.suspended ? "" : shell.type("zfs list -Hp -d 0 -o name,used,avail").out))},
        {"zfs-status", pool.suspended ? Lab::Answer() : shell.type("zpool status -v")},
        {"zfs-replicas", printed(volumesOutput(host))}};
    if (int &status = outputs["corosync-quorum"].exit; status == 2) // no quorum
        status = 0;
    addGuestOutputs(outputs, host);
    addHistoryOutputs(outputs, host);
    addHaOutputs(outputs, host, shell);
    return outputs;
}
} // namespace Faults
