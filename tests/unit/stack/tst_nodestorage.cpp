// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/acceptances.h"
#include "core/model/health/diskproblems.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/probedpair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Testing;

namespace
{
void showSmart(ProbedPair &pair, const QByteArray &output)
{
    pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "disk-health", output);
}
} // namespace

class TstNodeStorage : public QObject
{
    Q_OBJECT
private slots:
    void aFaultOfTheSystemStorageIsNotGreen_data()
    {
        QTest::addColumn<QByteArray>("space");
        QTest::addColumn<QByteArray>("options");
        QTest::addColumn<QByteArray>("members");
        QTest::addColumn<QString>("problems");
        const auto row = [](const char *name, const char *space, const char *options,
                            const char *members, const char *problems) {
            QTest::newRow(name) << QByteArray(space) << QByteArray(options) << QByteArray(members)
                                << QString::fromLatin1(problems);
        };
        row("healthy", "9000000 50%", "rw,errors=remount-ro", "UU", "");
        row("a large disk", "90000000 95%", "rw", "UU", "");
        row("full", "0 100%", "rw", "UU", "storage.systemFull:/@pve1");
        row("read-only", "9000000 50%", "ro,relatime", "UU", "storage.readOnly:/@pve1");
        row("broken mirror", "9000000 50%", "rw", "U_", "storage.raid:md0@pve1");
    }

    void aFaultOfTheSystemStorageIsNotGreen()
    {
        QFETCH(const QByteArray, space);
        QFETCH(const QByteArray, options);
        QFETCH(const QByteArray, members);
        QFETCH(const QString, problems);
        ProbedPair pair;
        pair.box.command(u"df"_s, "echo Filesystem; echo /dev/md0 ext4 1 1 " + space + " /");
        pair.box.write(u"/proc/mounts"_s, "/dev/md0 / ext4 " + options + " 0 0\n");
        pair.box.write(u"/proc/mdstat"_s,
                       "Personalities : [raid1]\nmd0 : active raid1 sda2[0]\n  4096 blocks [2/1] ["
                           + members + "]\n");
        pair.probe("node-storage");
        QCOMPARE(pair.problems("storage."), problems);
        const Health health = pair.health();
        QCOMPARE(std::max(health.data.state, health.nextFailure.state) >= VerdictState::Warning,
                 !problems.isEmpty());
    }

    void aFullThinPoolIsCritical()
    {
        ProbedPair pair;
        pair.snapshot
            = ZfsPair::withOutput(pair.snapshot, pve2, "lvs",
                                  "  data|pve|4000|twi-aotzD-|7\n  good|pve|4000|twi-aotz--|7\n");
        QCOMPARE(pair.problems("storage."), u"storage.thinPool:pve/data@pve2"_s);
        QCOMPARE(pair.health().data.state, VerdictState::Bad);
    }

    void aThinPoolIsReportedBeforeItIsFull_data()
    {
        QTest::addColumn<QByteArray>("status");
        QTest::addColumn<QString>("problems");
        const auto row = [](const char *name, const char *blocks, const QString &problems) {
            QTest::newRow(name) << "vg--a-thin--1-tpool: 0 409600 thin-pool 1 " + QByteArray(blocks)
                    + " - rw no_discard_passdown queue_if_no_space - 256"
                                << problems;
        };
        row("half full", "110/1024 1600/3200", {});
        row("data", "110/1024 3000/3200", u"storage.nearlyFull:vg-a/thin-1@pve1"_s);
        row("metadata", "1000/1024 1600/3200", u"storage.nearlyFull:vg-a/thin-1@pve1"_s);
        QTest::newRow("not allowed") << QByteArray() << u"storage.unchecked:pve1"_s;
    }

    void aThinPoolIsReportedBeforeItIsFull()
    {
        QFETCH(const QByteArray, status);
        QFETCH(const QString, problems);
        ProbedPair pair;
        pair.snapshot
            = ZfsPair::withOutput(pair.snapshot, pve1, "lvs", "  thin-1|vg-a|4000|twi-aotz--|7\n");
        pair.box.command(u"df"_s, "echo Filesystem; echo /dev/md0 ext4 1 1 9000000 50% /");
        pair.box.write(u"/sys/module/dm_thin_pool/refcnt"_s, "1\n");
        pair.box.command(u"dmsetup"_s, status.isEmpty() ? "exit 1"_qba : "echo " + status);
        pair.probe("node-storage");
        QCOMPARE(pair.problems("storage."), problems);
    }

    void everyProxmoxStorageIsChecked()
    {
        ProbedPair pair;
        pair.snapshot.machines[pve1].guestStorage.value->storages
            = {{u"nas"_s, u"nfs"_s}, {u"pbs"_s, u"pbs"_s}, {u"iso"_s, u"dir"_s}};
        pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "qemu-states",
                                            "storage nas 93\nstorage iso\n");
        QCOMPARE(pair.problems("storage."),
                 u"storage.inactive:pbs@pve1 storage.nearlyFull:nas@pve1"_s);
    }

    void aDiskBehindAControllerIsNamedByItsSerialNumber()
    {
        ProbedPair pair;
        pair.box.write(u"/sys/block/sda/device"_s, {});
        pair.box.command(u"smartctl"_s,
                         "case $* in --scan) echo '/dev/bus/0 -d megaraid,1 # disk';;\n"
                         "*megaraid,1*) echo 'Serial number:   Z1X2'; exit 8;;\n"
                         "*) echo 'try adding -d megaraid,N'; exit 2;; esac");
        pair.probe("disk-health");
        QCOMPARE(pair.problems("disk."), u"disk.failing:Z1X2@pve1"_s);
    }

    void aFailingDiskIsReportedWithItsSize()
    {
        for (const QByteArray line : {"User Capacity:    2,000,398,934,016 bytes [2.00 TB]",
                                      "Namespace 1 Size/Capacity:   2 000 398 934 016 [2,00 TB]"}) {
            ProbedPair pair;
            pair.box.write(u"/sys/block/sda/device"_s, {});
            pair.box.command(u"smartctl"_s,
                             "case $* in --scan) exit;; esac\necho 'Serial Number: Z1X2'; echo '"
                                 + line + "'; exit 8");
            pair.probe("disk-health");
            QCOMPARE(logText(failingDiskProblems(pair.snapshot).value(0).nextStep),
                     u"Run “smartctl -a /dev/sda” on pve1, and replace the disk (1.8 TiB)"_s);
        }
    }

    void onlyAGoodReadingOfTheSameDiskEndsItsFault()
    {
        ProbedPair pair;
        Sample::TrackedCluster cluster(pair.snapshot);
        for (const char *output : {"sda failing Z1\n", "sdb failing Z1\n", "sda unknown\n",
                                   "sda asleep\n", "", "sda passed Z2\n"}) {
            showSmart(pair, output);
            cluster.show(pair.snapshot, 70);
            QVERIFY2(cluster.messages.size() == 1, output);
            QCOMPARE(cluster.monitor.view().health.data.state, VerdictState::Warning);
        }
        showSmart(pair, "sdc passed Z1\n");
        cluster.show(pair.snapshot, 20);
        QVERIFY(cluster.latest().until.isValid());
    }

    void anUpgradeAnnouncesNoDiskAgainAndKeepsItsAcceptance()
    {
        ProbedPair pair;
        Sample::TrackedCluster cluster(pair.snapshot);
        cluster.store().mergeAcceptances(
            {{u"disk.failing:sdb@pve1"_s, VerdictState::Warning, Sample::at(0)}});
        for (const char *output :
             {"sda failing\nsdb failing\n", "sda failing Z1\nsdb failing Z2\n"}) {
            showSmart(pair, output);
            cluster.show(pair.snapshot, 80);
            QCOMPARE(cluster.messages, QStringList{u"opened Disk sda failing on pve1"_s});
        }
    }

    void aDegradedPoolThatVanishesStaysUntilItIsAccepted()
    {
        ZfsPair pair;
        pair.pools[0] += ZfsPair::pool("DEGRADED", 900, "dr");
        Sample::TrackedCluster cluster(pair.snapshot());
        cluster.show(pair.snapshot(), 70);
        cluster.show(ZfsPair().snapshot(), 70);
        QCOMPARE(cluster.messages.size(), 1);
        cluster.store().mergeAcceptances(
            {{u"pool.degraded:dr@pve1"_s, VerdictState::Warning, Sample::at(140)}});
        cluster.show(ZfsPair().snapshot(), 20);
        QVERIFY(cluster.latest().until.isValid());
        QCOMPARE(cluster.monitor.view().health.data.state, VerdictState::Ok);
    }
};

BINOME_TEST(TstNodeStorage)
#include "tst_nodestorage.moc"
