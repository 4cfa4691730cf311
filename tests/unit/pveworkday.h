// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/pvepair.h"

// A Proxmox VE pair with a history: HA gave up on VM 101, a migration of VM 100 failed, and last
// night's backup job failed for container 200. 900 is a template.
namespace Testing
{
struct TaskLine {
    QByteArray node;
    QByteArray type;
    QByteArray id;
    qint64 age = 0; // seconds between its start and PvePair::at()
    QByteArray status = "OK"; // empty while the task is running
    qint64 duration = 2;

    static QByteArray hex(qint64 number)
    {
        return QByteArray::number(number, 16).toUpper().rightJustified(8, '0');
    }
    QByteArray upid() const
    {
        return "UPID:" + node + ":00001F40:00A1B2C3:" + hex(PvePair::at().toSecsSinceEpoch() - age)
            + ':' + type + ':' + id + ":root@pam:";
    }
    QByteArray text() const
    {
        const qint64 end = PvePair::at().toSecsSinceEpoch() - age + duration;
        return upid() + (status.isEmpty() ? " 0" : ' ' + hex(end) + ' ' + status) + '\n';
    }
};

struct PveWorkday {
    static TaskLine failedStart()
    {
        return {"pve2", "qmstart", "101", 600, "zfs error: dataset does not exist"};
    }
    static TaskLine failedMigration()
    {
        return {"pve1", "qmigrate", "100", 1800, "migration problems", 14};
    }
    static QByteArray secondsAgo(qint64 age)
    {
        return QByteArray::number(PvePair::at().toSecsSinceEpoch() - age);
    }

    PveWorkday()
    {
        pair.serviceStates = {"started", "error"};
        pair.running[0] = "100\n200\n";
        pair.running[1].clear();
        pair.storage += "nodes/pve1/qemu-server/100.conf:memory: current=4096\n"
                        "nodes/pve1/qemu-server/100.conf:name: web\n"
                        "nodes/pve2/qemu-server/101.conf:memory: 8192\n"
                        "nodes/pve2/qemu-server/101.conf:name: db\n"
                        "nodes/pve1/lxc/200.conf:hostname: dns\n"
                        "nodes/pve1/lxc/200.conf:memory: 512\n"
                        "nodes/pve1/lxc/200.conf:[before-upgrade]\n"
                        "nodes/pve1/lxc/200.conf:hostname: old-name\n"
                        "nodes/pve2/qemu-server/900.conf:memory: 2048\n"
                        "nodes/pve2/qemu-server/900.conf:name: debian-13\n"
                        "nodes/pve2/qemu-server/900.conf:template: 1\n";
        pair.haRules = "node-affinity: web-on-pve1\n\tnodes pve2:1,pve1:2\n\tresources vm:100\n"
                       "resource-affinity: web-db\n\taffinity negative\n\tresources vm:100,vm:101";
        pair.moreHaLines = "datacenter.cfg:ha: shutdown_policy=migrate\n";
    }

    PvePair pair;
    QByteArray moreGuests; // extra members of "ids" in .vmlist, each preceded by a comma
    QByteArray tasks[2]
        = {TaskLine{"pve1", "vzdump", "200", 60, {}}.text() + failedMigration().text()
               + "before 2026-12-20 23:10:41 [pve2] bridge 'vmbr1' does not exist\n"
                 "error 2026-12-20 23:10:41 ERROR: online migrate failure - remote command failed\n"
               + TaskLine{"pve1", "vzstart", "200", 7200}.text()
               + TaskLine{"pve1", "aptupdate", "", 70'000}.text(),
           failedStart().text() + TaskLine{"pve2", "qmshutdown", "101", 900, "OK", 11}.text()};
    QByteArray haErrors[2]
        = {secondsAgo(580)
               + ".5 pve1 pve-ha-crm[9]: recovery policy for service vm:101 failed, entering error "
                 "state. Failed nodes: pve2\n",
           secondsAgo(570)
               + ".5 pve2 pve-ha-lrm[8]: service vm:101 is in an error state and needs manual "
                 "intervention.\n"};
    QByteArray backups[2]
        = {"written " + secondsAgo(20 * 3600) + " qemu-100.log\nwritten " + secondsAgo(19 * 3600)
               + " lxc-200.log\n"
                 "qemu-100.log:2026-12-20 03:40:30 INFO: Finished Backup of VM 100 (00:04:10)\n"
                 "lxc-200.log:2026-12-20 04:40:30 ERROR: Backup of VM 200 failed - No space left\n"
                 "E/"
               + TaskLine{"pve1", "vzdump", "", 3 * 86'400}.upid()
               + ":INFO: Finished Backup of VM 200 (00:00:31)\n",
           {}};

    Core::ClusterSnapshot snapshot() const
    {
        const QByteArray vmlist = R"({"version":9,"ids":{"100":{"node":"pve1","type":"qemu"},
"101":{"node":"pve2","type":"qemu"},"200":{"node":"pve1","type":"lxc"},
"900":{"node":"pve2","type":"qemu"})"
            + moreGuests + "}}";
        QList<Core::Patch> patches;
        for (int node = 0; node < 2; ++node) {
            const auto read = [&](const char *probe, const QByteArray &text) {
                Core::ProbeResult result = answer(QString::fromLatin1(probe), text);
                result.machine = node == 0 ? pve1 : pve2;
                patches << patchOf(result);
            };
            read("vmlist", vmlist);
            read("pve-tasks", tasks[node]);
            read("pve-ha-errors", haErrors[node]);
            read("pve-backups", backups[node]);
        }
        return Core::applied(pair.snapshot(), patches);
    }
};
} // namespace Testing
