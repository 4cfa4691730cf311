// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/nodestorage.h"
#include "core/parse/pacemakersimulation.h"
#include "core/stack/pacemaker/pacemakerfencing.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using PacemakerPair::freshHealth;

namespace
{
QByteArray fateAfterLossOf(const NodeName &node, int guest, const ClusterSnapshot &snapshot)
{
    const QList<Prediction> failures = freshHealth(snapshot).failures;
    const Prediction *loss
        = firstWith(failures, &Prediction::failures, QList<Failure>{{FailureKind::Hang, node}});
    const GuestFate *fate = loss ? firstWith(loss->guests, &GuestFate::id, guest) : nullptr;
    return fate ? word(fate->fate) : "";
}

// 101 runs on pve2, with its disk on the storage "nas". The real probes read the files.
ClusterSnapshot pvePairServedBy(const QByteArray &storages, const QByteArray &mount = {},
                                const QByteArray &disk = "scsi0: nas:vm-101-disk-0")
{
    const Box node;
    node.write(u"/etc/pve/storage.cfg"_s, "nfs: other\n\tserver 10.77.0.99\n\n" + storages);
    node.write(u"/etc/pve/nodes/pve1/qemu-server/100.conf"_s,
               "name: filer\nnet0: virtio=BC:24:11:00:00:0A\nscsi0: other:vm-100-disk-0\n");
    node.write(u"/etc/pve/nodes/pve2/qemu-server/101.conf"_s, disk + '\n');
    node.write(u"/proc/mounts"_s, "/dev/sda2 / ext4 rw 0 0\n" + mount + '\n');
    node.write(u"/proc/net/arp"_s,
               "IP address HW type Flags HW address Mask Device\n"
               "10.77.0.50 0x1 0x2 bc:24:11:00:00:0a * vmbr0\n"
               "10.77.0.60 0x1 0x2 bc:24:11:00:00:0b * vmbr0\n");
    node.write(u"/var/empty"_s, {});
    PvePair pair;
    pair.storage = node.run(u"guest-storage"_s, u"dash"_s).output;
    ClusterSnapshot snapshot = pair.snapshot();
    snapshot.machines[pve2].nodeStorage.value = NodeStorage{
        .mounts = parseNodeStorage(node.run(u"node-storage"_s, u"dash"_s).output)->mounts};
    return snapshot;
}

const Problem *redundancyProblemIn(const Health &health)
{
    return firstWith(health.problems, &Problem::kind, ProblemKind::RedundancyUnchecked);
}

ClusterSnapshot withNodeAddresses(ClusterSnapshot snapshot)
{
    snapshot.machines[PacemakerPair::n1].interfaces.value
        = NetInterfaces{{.name = u"eth0"_s, .addresses = {u"10.0.0.1"_s, u"10.0.0.100"_s}}};
    return snapshot;
}
} // namespace

// Whatever a failover needs fails with the node that provides it.
class TstStorageServers : public QObject
{
    Q_OBJECT
private slots:
    void aDiskIsLostWithItsServer_data()
    {
        QTest::addColumn<QByteArray>("storages");
        QTest::addColumn<QByteArray>("mount");
        QTest::addColumn<QByteArray>("fate");
        const auto row = [](const char *name, const char *storages, const char *mount,
                            const char *fate) {
            QTest::newRow(name) << QByteArray(storages) << QByteArray(mount) << QByteArray(fate);
        };
        const char *folder = "dir: nas\n\tpath /mnt/nas/vm\n\tshared 1\n";
        row("a mount from elsewhere", folder, "10.77.0.60:/x /mnt/nas nfs4 rw,addr=10.77.0.60 0 0",
            "goes-on");
        row("a mount from the node", folder, "a:/x /mnt/nas nfs4 rw,addr=10.77.0.11 0 0",
            "stays-down");
        row("a CIFS mount", folder, "//pve1/x /mnt/nas cifs rw 0 0", "stays-down");
        row("another folder", folder, "pve1:/x /mnt/na nfs4 rw 0 0", "goes-on");
        row("a name that resolves to the node", "nfs: nas\n\tserver a\n\tpath /mnt/pve/nas\n",
            "a:/x /mnt/pve/nas nfs4 rw,addr=10.77.0.11 0 0", "stays-down");
        row("a volume group on a LUN of the node",
            "iscsi: san\n\tportal 10.77.0.11\n\nlvm: nas\n\tbase san:0.0.0.scsi-1\n\tshared 1\n",
            "", "stays-down");
        row("NVMe over TCP", "nvmeof: nas\n\tportals 10.77.0.11:4420\n", "", "stays-down");
        row("the network card of an HA guest", "nfs: nas\n\tserver 10.77.0.50\n", "", "unknown");
        row("the name of an HA guest", "nfs: nas\n\tserver filer\n", "", "unknown");
        row("the network card of no guest", "nfs: nas\n\tserver 10.77.0.60\n", "", "goes-on");
    }

    void aDiskIsLostWithItsServer()
    {
        QFETCH(const QByteArray, storages);
        QFETCH(const QByteArray, mount);
        QFETCH(const QByteArray, fate);
        QCOMPARE(fateAfterLossOf(pve1, 101, pvePairServedBy(storages, mount)), fate);
    }

    void aPathOnTheNodeIsLostWithTheServerOfItsMount()
    {
        const ClusterSnapshot snapshot = pvePairServedBy({}, "pve1:/x /mnt/my\\040nas nfs4 rw 0 0",
                                                         "scsi0: /mnt/my nas/disk.raw,shared=1");
        QCOMPARE(fateAfterLossOf(pve1, 101, snapshot), "stays-down");
    }

    void aStorageThatReplicatesItselfIsNotChecked_data()
    {
        QTest::addColumn<QByteArray>("storages");
        QTest::addColumn<QByteArray>("mount");
        QTest::addColumn<bool>("runsOnNodes");
        QTest::newRow("Ceph on the nodes") << "rbd: nas\n\tpool vm\n"_ba
                                           << ""_ba << true;
        QTest::newRow("monitors on the nodes") << "rbd: nas\n\tmonhost 10.77.0.11 10.77.0.12\n"_ba
                                               << ""_ba << true;
        QTest::newRow("Ceph elsewhere") << "rbd: nas\n\tmonhost 10.9.0.1;10.9.0.2\n"_ba
                                        << ""_ba << false;
        QTest::newRow("GlusterFS in a folder")
            << "dir: nas\n\tpath /mnt/g\n\tshared 1\n"_ba
            << "localhost:/g /mnt/g fuse.glusterfs rw 0 0"_ba << true;
    }

    void aStorageThatReplicatesItselfIsNotChecked()
    {
        QFETCH(const QByteArray, storages);
        QFETCH(const QByteArray, mount);
        QFETCH(const bool, runsOnNodes);
        ClusterSnapshot snapshot = pvePairServedBy(storages, mount);
        const Health health = freshHealth(snapshot);
        const Problem *problem = redundancyProblemIn(health);
        QVERIFY(problem);
        QCOMPARE(problem->isAdvice(), !runsOnNodes);
        QCOMPARE(health.nextFailure.state, runsOnNodes ? VerdictState::Unknown : VerdictState::Ok);
        snapshot.acceptedSettings << problem->subject;
        QCOMPARE(freshHealth(snapshot).nextFailure.state, VerdictState::Ok);
    }

    void multipathIsNotChecked()
    {
        const Box node;
        node.write(u"/var/empty"_s, {});
        node.write(u"/sys/module/dm_multipath/refcnt"_s, "1\n");
        node.write(u"/sys/block/dm-0/dm/uuid"_s, "LVM-abc\n");
        node.write(u"/sys/block/dm-0/dm/name"_s, "pve-root\n");
        node.write(u"/sys/block/dm-1/dm/uuid"_s, "mpath-3600\n");
        node.write(u"/sys/block/dm-1/dm/name"_s, "mpatha\n");
        ClusterSnapshot snapshot = PvePair().snapshot();
        QVERIFY(!redundancyProblemIn(freshHealth(snapshot)));
        snapshot.machines[pve1].nodeStorage.value
            = parseNodeStorage(node.run(u"node-storage"_s, u"dash"_s).output).value();
        const Health health = freshHealth(snapshot);
        QVERIFY(redundancyProblemIn(health));
        QVERIFY(logText(redundancyProblemIn(health)->consequence).endsWith(u"to mpatha"));
    }

    void theReplicationOfADatabaseIsNotChecked()
    {
        PacemakerPair::Outputs outputs;
        QVERIFY(!redundancyProblemIn(freshHealth(outputs.snapshot())));
        const Health health = freshHealth(outputs.replace(":Stateful", ":pgsql").snapshot());
        QVERIFY(redundancyProblemIn(health));
        QVERIFY(logText(redundancyProblemIn(health)->title).contains(u"db-clone"));
        QCOMPARE(health.nextFailure.state, VerdictState::Ok);
    }

    void aResourceIsLostWithTheServerOfItsFileSystem_data()
    {
        QTest::addColumn<QByteArray>("device");
        QTest::addColumn<QByteArray>("fate");
        QTest::newRow("elsewhere") << "10.0.0.9:/srv"_ba
                                   << "restarts"_ba;
        QTest::newRow("the name of the node") << "n1:/srv"_ba
                                              << "stays-down"_ba;
        QTest::newRow("an address of the node") << "//10.0.0.1/srv"_ba
                                                << "stays-down"_ba;
        QTest::newRow("an address that moves") << "10.0.0.100:/srv"_ba
                                               << "restarts"_ba;
    }

    void aResourceIsLostWithTheServerOfItsFileSystem()
    {
        QFETCH(const QByteArray, device);
        QFETCH(const QByteArray, fate);
        const Box node;
        node.command(u"cibadmin"_s,
                     R"(cat <<END
<group id="nfs">
<primitive id="nfs-fs" type="Filesystem">
<nvpair name="device" value=")"
                         + device + R"("/>
</primitive>
<primitive id="nfs-ip" type="IPaddr2">
<nvpair name="ip" value="10.0.0.100"/>
</primitive>
</group>
END
)");
        ClusterSnapshot snapshot = withNodeAddresses(PacemakerPair::Outputs().snapshot());
        for (Machine &member : snapshot.machines)
            member.pacemakerConfig.value
                = parsePacemakerConfig(node.run(u"pacemaker-fencer"_s, u"dash"_s).output).value();
        for (const QString &resource : {u"nfs-fs"_s, u"nfs-ip"_s})
            QCOMPARE(fateAfterLossOf(PacemakerPair::n1, idFromGuestName(resource), snapshot), fate);
    }

    void aFenceDeviceIsLostWithItsNode_data()
    {
        QTest::addColumn<QString>("agent");
        QTest::addColumn<QString>("address");
        QTest::addColumn<bool>("works");
        QTest::newRow("another hypervisor") << "fence_virsh"
                                            << "10.0.0.9" << true;
        QTest::newRow("the node itself") << "fence_virsh"
                                         << "10.0.0.1" << false;
        QTest::newRow("SSH") << "external/ssh"
                             << "" << false;
        QTest::newRow("a BMC at the address of its node") << "fence_ipmilan"
                                                          << "10.0.0.1" << true;
    }

    void aFenceDeviceIsLostWithItsNode()
    {
        QFETCH(const QString, agent);
        QFETCH(const QString, address);
        QFETCH(const bool, works);
        using PacemakerPair::n1;
        using PacemakerPair::n2;
        ClusterSnapshot snapshot = withNodeAddresses(PacemakerPair::Outputs().snapshot());
        for (StonithDevice &device : snapshot.machines[n2].pacemakerFencer.value.value().devices) {
            device.agent = agent;
            device.parameters[u"ip"_s] = address;
        }
        QCOMPARE(pacemakerFencing(n1, false, n2, snapshot).state,
                 works ? VerdictState::Ok : VerdictState::Warning);
        QCOMPARE(freshHealth(snapshot).nextFailure.state == VerdictState::Ok, works);
    }
};

BINOME_TEST(TstStorageServers)
#include "tst_storageservers.moc"
