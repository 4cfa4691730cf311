// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/pvepair.h"

namespace Testing
{
// Guest 101 runs on pve2 and is replicated to pve1, on the pool "tank".
struct ZfsPair {
    static constexpr qint64 gibibyte = 1LL << 30;

    static qint64 now() { return PvePair::at().toSecsSinceEpoch(); }
    static QByteArray pool(const QByteArray &health = "ONLINE", qint64 freeGib = 600,
                           const QByteArray &name = "tank")
    {
        return name + '\t' + health + '\n' + name + '\t'
            + QByteArray::number((1000 - freeGib) * gibibyte) + '\t'
            + QByteArray::number(freeGib * gibibyte) + '\n';
    }
    // The state file after a run that began `age` seconds ago.
    static QByteArray stateFile(qint64 age, const QByteArray &more = {})
    {
        const QByteArray time = QByteArray::number(now() - age);
        return R"({"101":{"local/pve1":{"duration":4.2,"last_sync":)" + time + R"(,"last_try":)"
            + time + more + "}}}";
    }

    ZfsPair()
    {
        pve.storage = "storage.cfg:zfspool: tank\nstorage.cfg:\tpool tank/guests\n"
                      "storage.cfg:nfs: nas\nstorage.cfg:dir: local\n"
                      "nodes/pve1/qemu-server/100.conf:scsi0: nas:100/vm-100-disk-0.raw\n"
                      "nodes/pve2/qemu-server/101.conf:scsi0: tank:vm-101-disk-0,size=8G\n"
                      "replication.cfg:local: 101-0\nreplication.cfg:\ttarget pve1\n";
        pve.copies = stateFile(300);
    }

    Core::ClusterSnapshot snapshot() const
    {
        Core::ClusterSnapshot cluster = pve.snapshot();
        for (const int index : {0, 1}) {
            const Core::NodeName &node = index == 0 ? pve1 : pve2;
            if (node == pve.dead)
                continue;
            cluster = withOutput(cluster, node, "zfs-pools", pools[index], poolsExit);
            cluster = withOutput(cluster, node, "zfs-status", {});
        }
        return cluster;
    }
    static Core::ClusterSnapshot withOutput(const Core::ClusterSnapshot &cluster,
                                            const Core::NodeName &node, const char *probe,
                                            const QByteArray &output, int exitCode = 0)
    {
        Core::ProbeResult result = answer(QString::fromLatin1(probe), output, exitCode);
        result.machine = node;
        return Core::applied(cluster, patchOf(result));
    }

    PvePair pve;
    QByteArray pools[2] = {pool(), pool()};
    int poolsExit = 0;
};
} // namespace Testing
