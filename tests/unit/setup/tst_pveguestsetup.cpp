// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/setup/pvesample.h"

#include <QTest>

using namespace Core;
using namespace PveSample;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray guestFile = "nodes/pve1/qemu-server/100.conf:";

Pair beforeHa()
{
    Pair pair = Pair("guest").fact(pve1, "ha-resources", "").fact(pve1, "record", "");
    pair.monitored.services = Testing::PvePair::service("vm:101", "pve2", "started");
    return pair;
}

Pair beforeReplication()
{
    return beforeHa().edit("storages", "replication.cfg:local: 100-0",
                           "replication.cfg:local: 7-0");
}

Pair beforeDrill()
{
    return Pair("guest").fact(pve1, "record", "migration-100-pve1:ok\nmigration-100-pve2:ok");
}

// Both nodes have the pool, and storage.cfg has these lines.
Pair withStorages(const QByteArrayList &lines)
{
    const QByteArray text = "storage.cfg:" + lines.join("\nstorage.cfg:") + '\n';
    return Pair("storage")
        .fact(pve1, "storages", text.toBase64().constData())
        .fact(pve1, "record", "");
}
} // namespace

class TstPveGuestSetup : public QObject
{
    Q_OBJECT
private slots:
    void newPoolsAreConfirmedWithTheSerialNumbers()
    {
        const ActionPlan plan = Pair("cluster").plan("storage");
        QCOMPARE(plan.confirmation.expected, u"SER-pve1 SER-pve2"_s);
        QVERIFY(commands(plan).contains("pve2# pvesh create /nodes/pve2/disks/zfs --name tank"));
        QVERIFY(commands(plan).contains("--nodes pve1,pve2"));
    }

    void anExistingPoolIsNotCreatedAgain()
    {
        const ActionPlan plan = Pair("cluster").fact(pve1, "zpool", "tank ONLINE").plan("storage");
        QCOMPARE(plan.confirmation.expected, u"SER-pve2"_s);
        QVERIFY(!commands(plan).contains("pve1# pvesh"));
    }

    void aUsedDiskOrABrokenPoolIsRefused()
    {
        QCOMPARE(findings(Pair("cluster").fact(pve2, "disk-use", "signature ext4").plan("storage")),
                 "setup.disk.used");
        QCOMPARE(findings(Pair("cluster").fact(pve2, "zfs", "").plan("storage")),
                 "setup.zfs.missing");
        QCOMPARE(findings(Pair("storage").fact(pve2, "zpool", "tank SUSPENDED").plan("storage")),
                 "setup.zfs.health");
        QCOMPARE(findings(Pair("cluster").setting("zfsPool", "").plan("storage")),
                 "setup.zfs.unnamed");
    }

    void aStorageMadeByHandIsUsedButNeverChanged()
    {
        Pair pair = withStorages({"zfspool: local-zfs", "\tpool tank/data"});
        QCOMPARE(findings(pair.fact(pve1, "dataset", "tank/data").plan("storage")),
                 "setup.zfs.dataset");
        QCOMPARE(pair.fact(pve2, "dataset", "tank/data").summary("storage"),
                 "ZFS storage local-zfs");
        QCOMPARE(findings(pair.undo("storage")), "setup.nothing");
        QCOMPARE(
            findings(
                withStorages({"zfspool: tank", "\tpool tank", "\tnodes pve1"}).plan("storage")),
            "setup.zfs.storage");
        QCOMPARE(findings(withStorages({"dir: tank"}).plan("storage")), "setup.zfs.name");
    }

    void onlyAnUnusedStorageIsRemoved()
    {
        QVERIFY(commands(Pair("storage").undo("storage")).contains("pvesm remove tank"));
        QCOMPARE(findings(Pair("guest").undo("storage")), "setup.zfs.used");
    }

    void aNewVmGetsItsImage()
    {
        Pair pair("storage");
        QVERIFY(commands(pair.plan("guest"))
                    .contains("'tank:0,import-from=/srv/disk.img' && qm resize 100 scsi0 1024M"));
        pair.setting("guestImage", "local:iso/debian.iso").setting("guestDisk", "512M");
        QVERIFY(commands(pair.plan("guest"))
                    .contains("--ide2 'local:iso/debian.iso,media=cdrom' --scsi0 tank:0.5"));
    }

    void aVmThatCouldNotWorkIsNotCreated()
    {
        QCOMPARE(findings(Pair("storage").fact(pve1, "image-size", "").plan("guest")),
                 "setup.guest.image");
        QCOMPARE(findings(Pair("storage").fact(pve1, "image-size", "1073741825").plan("guest")),
                 "setup.guest.size");
        QCOMPARE(findings(Pair("storage").setting("guestBridge", "vmbr9").plan("guest")),
                 "setup.guest.bridge");
        QCOMPARE(findings(beforeHa().setting("guestName", "web").plan("guest")),
                 "setup.guest.other");
    }

    void replicationComesBeforeHa()
    {
        const QByteArray first = commands(beforeReplication().plan("guest"));
        QVERIFY(first.contains("pvesr create-local-job 100-0 pve2 --schedule '*/5'"));
        QVERIFY(!first.contains("ha-manager"));
        QVERIFY(
            commands(beforeHa().plan("guest")).contains("ha-manager add vm:100 --state started"));
    }

    void aJobWithoutACurrentReplicaIsRunAgain()
    {
        for (const Pair &pair :
             {beforeHa().fact(pve2, "replica", ""), beforeHa().fact(pve1, "replicas", ""),
              beforeHa().edit("replicas", "\"fail_count\":0", "\"fail_count\":1"),
              beforeHa().edit("replicas", "now 17", "now 18"),
              beforeHa().edit("guest-files", {}, guestFile + "scsi1: tank:vm-100-disk-1\n")})
            QCOMPARE(commands(pair.plan("guest")), "pve1# pvesr schedule-now 100-0\n");
    }

    void volumesThatReplicationWouldSkipAreRefused_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("blocker");
        QTest::newRow("replicate=0") << "scsi1: tank:vm-100-disk-1,replicate=0"
                                     << "skipped";
        QTest::newRow("CD image") << "ide2: local:iso/debian.iso,media=cdrom"
                                  << "cd";
        QTest::newRow("another owner") << "scsi1: tank:vm-101-disk-0"
                                       << "local";
        QTest::newRow("EFI disk") << "efidisk0: local:100/vm-100-disk-1.raw"
                                  << "local";
        QTest::newRow("unused volume") << "unused0: local:100/vm-100-disk-1.raw"
                                       << "local";
        QTest::newRow("device") << "scsi1: /dev/sdc"
                                << "local";
        QTest::newRow("one node's storage") << "scsi1: single:vm-100-disk-1"
                                            << "storage";
        QTest::newRow("bridge") << "net1: virtio=BC:24:11:00:00:02,bridge=vmbr1"
                                << "bridge";
    }
    void volumesThatReplicationWouldSkipAreRefused()
    {
        QFETCH(const QString, line);
        QFETCH(const QString, blocker);
        Pair pair = beforeHa().edit("guest-files", {}, guestFile + line.toUtf8() + '\n');
        pair.edit("storages", {}, "storage.cfg:zfspool: single\nstorage.cfg:\tnodes pve1\n");
        QCOMPARE(findings(pair.plan("guest")), "setup.guest." + blocker.toUtf8());
    }

    void needsThatCouldNotBeReadAreAWarning()
    {
        const ActionPlan plan = beforeHa().fact(pve2, "guest-needs-failed", "yes").plan("guest");
        QVERIFY(!plan.blocked());
        QVERIFY(findings(plan, Severity::Warning).contains("setup.guest.unchecked"));
    }

    void aGuestOnSharedStorageNeedsNoJob()
    {
        Pair pair = beforeReplication().edit("guest-files", " tank:", " nas:");
        QCOMPARE(pair.edit("storages", {}, "storage.cfg:nfs: nas\n").summary("guest"),
                 "HA not enabled");
    }

    void haIsRefusedWithoutAQdeviceOrAWatchdog()
    {
        QCOMPARE(findings(beforeHa().withCorosyncOf(Pair("cluster")).plan("guest")),
                 "setup.guest.votes");
        QCOMPARE(findings(beforeHa().fact(pve2, "active", "pvescheduler").plan("guest")),
                 "setup.watchdog.stopped");
    }

    void aJobThatCannotRunIsReported()
    {
        QCOMPARE(findings(Pair("guest")
                              .edit("storages", "\ttarget", "\tdisable\nreplication.cfg:\ttarget")
                              .plan("guest")),
                 "setup.guest.job");
        QCOMPARE(findings(Pair("guest").fact(pve2, "active", "").plan("guest")),
                 "setup.guest.scheduler");
    }

    void undoRemovesOnlyWhatSetupAdded()
    {
        const QByteArray text = commands(Pair("guest").undo("guest"));
        QVERIFY(text.contains("ha-manager remove vm:100"));
        QVERIFY(text.indexOf("ha-manager remove") < text.indexOf("pvesr delete 100-0"));
        Pair byHand = Pair("guest").fact(pve1, "record", "");
        QCOMPARE(findings(byHand.undo("guest")), "setup.guest.managed");
        QCOMPARE(findings(byHand.edit("storages", "binome-setup", "mine").undo("guest")),
                 "setup.nothing");
    }

    void eachMigrationIsRecordedAfterItWasVerified()
    {
        const QByteArray text = commands(Pair("guest").plan("migration"));
        QVERIFY(text.contains("ha-manager migrate vm:100 pve2"));
        QVERIFY(text.indexOf("ha-manager migrate") < text.indexOf("migration-100-pve2"));
        QCOMPARE(
            Pair("complete").fact(pve1, "record", "migration-100-pve2:ok").summary("migration"),
            "Migration to pve1 not tested");
        QCOMPARE(Pair("guest").fact(pve1, "running", "").summary("migration"),
                 "Requires a running guest");
    }

    void theDrillResetsOnceAndRecordsItsResult()
    {
        const ActionPlan plan = beforeDrill().plan("drill");
        QCOMPARE(plan.confirmation, (Confirmation{ConfirmationKind::TypeName, u"pve1"_s, false}));
        QCOMPARE(plan.impact().harm, Harm::Outage);
        const QByteArray text = commands(plan);
        QCOMPARE(plan.verb.value().kind, VerbKind::DrillPowerLoss);
        QCOMPARE(text.count("sysrq-trigger"), 1);
        QVERIFY(text.indexOf("drill-100") > text.indexOf("sysrq-trigger"));
    }

    void anUnsafeDrillIsRefused()
    {
        QCOMPARE(findings(beforeDrill().fact(pve1, "running", "100\n200").plan("drill")),
                 "setup.drill.guests");
        QCOMPARE(findings(beforeDrill().withCorosyncOf(Pair("cluster")).plan("drill")),
                 "setup.fence.quorum");
        QCOMPARE(findings(beforeDrill().fact(pve2, "replica", "").plan("drill")), "setup.waiting");
        Pair pair = beforeDrill();
        pair.monitored.disarmed = true;
        QVERIFY(pair.plan("drill").blocked());
        pair = beforeDrill();
        pair.monitored.nodeStates[1] = "maintenance";
        QCOMPARE(findings(pair.plan("drill")), "drill.foretold");
    }

    void theDrillResultComesFromTheCluster()
    {
        Pair pair = beforeDrill();
        const QByteArray migrations = pair.of(pve1).values("record").join(u'\n').toUtf8();
        pair.fact(pve1, "record", (migrations + "\ndrill-100:nonsense").constData());
        QCOMPARE(pair.summary("drill"), "Failover not tested");
        pair.fact(pve1, "record", (migrations + "\ndrill-100:131 1798330000").constData());
        QCOMPARE(pair.summary("drill"), "Failover in 131 s");
        QCOMPARE(commands(pair.undo("drill")), "pve1# rm -f /etc/pve/binome/drill-100\n");
    }
};

BINOME_TEST(TstPveGuestSetup)
#include "tst_pveguestsetup.moc"
