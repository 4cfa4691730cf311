// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Lab;

// LVM on DRBD: a copy of the volume group and of the volumes' content on each side.
class TstVolumes : public QObject
{
    Q_OBJECT

private slots:
    void bothSidesHaveTheSameContent();
    void theSidesDivergeAfterASplit();
    void aRepairDiscardsOnlyTheVictimsWrites();
    void differentVictimsForTwoResources();
    void aStoppedGuestsVolumeIsDeactivated_data();
    void aStoppedGuestsVolumeIsDeactivated();
    void anActiveVolumeHoldsTheDevice();
    void aReadingCommandHoldsTheDevice();
    void aVolumeCreatedDuringASplitExistsOnOneSideOnly();
    void volumesInUseCannotBeRemoved();
    void duplicatesAreReportedWithoutAFilter();
    void aSyncTargetListsTheVolumesOfTheSource();

private:
    static LogicalVolume volume(const Scenario &s, int node, const char *name,
                                const char *resource = "r1")
    {
        return *s.side(node, resource).group.find(name);
    }
    static bool waitForReconnect(Scenario &s, const char *resource)
    {
        return s.when(
                   [&] {
                       return s.side(1, resource).connection == Connection::Connected
                           && s.side(1, resource).peerDisk == Disk::UpToDate
                           && s.side(1, resource).disk == Disk::UpToDate;
                   },
                   600)
            > 0;
    }
    static void repair(Scenario &s, const std::string &victim, const std::string &kept,
                       const std::string &resource)
    {
        s.command(victim, "drbdadm disconnect " + resource);
        s.command(victim, "drbdadm secondary " + resource);
        s.command(victim, "drbdadm -- --discard-my-data connect " + resource);
        s.command(kept, "drbdadm connect " + resource);
    }
};

void TstVolumes::bothSidesHaveTheSameContent()
{
    Scenario s;
    s.run(60);
    const LogicalVolume here = volume(s, 1, "vm-100-disk-1");
    QVERIFY(here.writtenKiB > 3000);
    QCOMPARE(here.unreplicatedKiB, std::uint64_t{0});
    QVERIFY(here == volume(s, 2, "vm-100-disk-1"));
    QVERIFY(here.mark != volume(s, 1, "vm-101-disk-1").mark);
}

void TstVolumes::theSidesDivergeAfterASplit()
{
    Scenario s;
    s.run(5);
    s.event("cut drbd");
    s.run(60);
    QVERIFY(volume(s, 1, "vm-100-disk-1").unreplicatedKiB > 2000);
    QCOMPARE(volume(s, 2, "vm-100-disk-1").unreplicatedKiB, std::uint64_t{0});
    QVERIFY(volume(s, 1, "vm-100-disk-1").mark != volume(s, 2, "vm-100-disk-1").mark);
    QCOMPARE(s.side(1).outOfSyncKiB,
             volume(s, 1, "vm-100-disk-1").unreplicatedKiB
                 + volume(s, 1, "vm-101-disk-1").unreplicatedKiB);
}

void TstVolumes::aRepairDiscardsOnlyTheVictimsWrites()
{
    Scenario s;
    s.event("split-brain r1 400000 8000");
    s.run(1);
    for (const char *guest : {"100", "101"})
        s.event(std::string("set guest-write-rate ") + guest + ":0");
    const auto kept = s.side(1).group.volumes;
    QVERIFY(s.side(2).group.volumes != kept);
    repair(s, "node2", "node1", "r1");
    QVERIFY(waitForReconnect(s, "r1"));
    // The kept side is unchanged, and the other side now matches it.
    QVERIFY(s.side(1).group.find("vm-100-disk-1")->mark == kept.front().mark);
    QCOMPARE(volume(s, 1, "vm-100-disk-1").writtenKiB, kept.front().writtenKiB);
    QVERIFY(s.side(1).group.volumes == s.side(2).group.volumes);
    QCOMPARE(s.side(1).outOfSyncKiB + s.side(2).outOfSyncKiB, std::uint64_t{0});
}

void TstVolumes::differentVictimsForTwoResources()
{
    Scenario s;
    for (const char *guest : {"100", "101", "102", "103"})
        s.event(std::string("set guest-write-rate ") + guest + ":0");
    s.event("split-brain r1 40000 0");
    s.event("split-brain r2 0 40000");
    s.run(1);
    const auto first = s.side(1, "r1").group.volumes;
    const auto second = s.side(2, "r2").group.volumes;
    repair(s, "node2", "node1", "r1");
    repair(s, "node1", "node2", "r2");
    QVERIFY(waitForReconnect(s, "r1") && waitForReconnect(s, "r2"));
    QCOMPARE(s.side(2, "r1").group.volumes.front().mark, first.front().mark);
    QCOMPARE(s.side(1, "r2").group.volumes.front().mark, second.front().mark);
    for (const char *node : {"node1", "node2"}) {
        for (const char *resource : {"r1", "r2"})
            s.event(std::string("drbd-primary ") + node + " " + resource);
    }
    QVERIFY(s.file("node1", "proc/drbd").count(QStringLiteral("ro:Primary/Primary")) == 2);
}

// QemuServer.pm of PVE 3, vm_stop_cleanup: stopping a guest deactivates its volumes, so they cannot
// be copied. A guest that powers itself off leaves them active.
void TstVolumes::aStoppedGuestsVolumeIsDeactivated_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<int>("guest");
    QTest::addColumn<bool>("active");
    QTest::newRow("qm stop") << QStringLiteral("qm stop 103") << 103 << false;
    QTest::newRow("qm shutdown") << QStringLiteral("qm shutdown 103") << 103 << false;
    QTest::newRow("of HA") << QStringLiteral("clusvcadm -d pvevm:102") << 102 << false;
    QTest::newRow("by itself") << QString() << 103 << true;
}

void TstVolumes::aStoppedGuestsVolumeIsDeactivated()
{
    QFETCH(QString, command);
    QFETCH(int, guest);
    Scenario s;
    if (command.isEmpty())
        s.event("guest-shutdown 103");
    else
        s.command("node2", command.toStdString());
    s.run(10);
    QCOMPARE(hostOf(*s.world().guest(guest)), 0);
    const QString volumes = s.out("node2", "lvs --noheadings -o lv_name,lv_attr --separator |");
    const bool active = volumes.contains(QStringLiteral("vm-%1-disk-1|-wi-a---").arg(guest));
    QTEST(active, "active");
}

void TstVolumes::anActiveVolumeHoldsTheDevice()
{
    Scenario s;
    s.event("service-disable 102");
    s.event("guest-stop 103");
    s.run(10);
    QCOMPARE(s.command("node2", "lvchange -ay /dev/drbd2vg/vm-103-disk-1").exit, 0);
    QVERIFY(s.event("drbd-secondary node2 r2").contains(QStringLiteral("(-12)")));
    QCOMPARE(s.out("node2", "vgchange -an drbd2vg"),
             QStringLiteral("  0 logical volume(s) in volume group \"drbd2vg\" now active\n"));
    QCOMPARE(s.event("drbd-secondary node2 r2"), QString());
    QCOMPARE(s.command("node2", "vgchange -ay drbd2vg").exit, 5); // cannot be read any more
    QCOMPARE(s.event("drbd-primary node2 r2"), QString());
    QCOMPARE(s.command("node2", "lvchange -ay /dev/drbd2vg/vm-103-disk-1").exit, 0);
    QVERIFY(s.event("drbd-secondary node2 r2").contains(QStringLiteral("(-12)")));
}

void TstVolumes::aReadingCommandHoldsTheDevice()
{
    Scenario s;
    s.run(1);
    const Answer begun = runCommand(s.simulation(), "node2", {"vgs", "--noheadings"});
    QVERIFY(begun.next);
    QVERIFY(s.event("drbd-secondary node2 r1").contains(QStringLiteral("(-12)")));
    s.run(0.4);
    QVERIFY(!begun.next({}).next);
    QCOMPARE(s.event("drbd-secondary node2 r1"), QString());
}

void TstVolumes::aVolumeCreatedDuringASplitExistsOnOneSideOnly()
{
    Scenario s;
    s.event("cut drbd");
    s.run(20);
    QCOMPARE(s.out("node1", "lvcreate -n vm-110-disk-1 -L 4G --addtag pve-vm-110 drbd1vg"),
             QStringLiteral("  Logical volume \"vm-110-disk-1\" created\n"));
    const QString query = QStringLiteral("vgs --noheadings -o vg_seqno,lv_count drbd1vg");
    QCOMPARE(s.out("node1", query.toStdString()).simplified(), QStringLiteral("8 3"));
    QCOMPARE(s.out("node2", query.toStdString()).simplified(), QStringLiteral("7 2"));
    QVERIFY(
        s.out("node1", "lvs drbd1vg").contains(QStringLiteral("vm-110-disk-1 drbd1vg -wi-a---")));
    QCOMPARE(s.out("node2", "lvremove -f drbd1vg/vm-101-disk-1"),
             QStringLiteral("  Logical volume \"vm-101-disk-1\" successfully removed\n"));
    s.event("heal drbd");
    s.run(5);
    repair(s, "node2", "node1", "r1");
    QVERIFY(waitForReconnect(s, "r1"));
    s.event("drbd-primary node2 r1");
    QCOMPARE(s.out("node2", query.toStdString()).simplified(), QStringLiteral("8 3"));
    QVERIFY(s.out("node2", "vgscan")
                .contains(
                    QStringLiteral("  Found volume group \"drbd1vg\" using metadata type lvm2\n")));
}

void TstVolumes::volumesInUseCannotBeRemoved()
{
    Scenario s;
    s.run(1);
    const Answer busy = s.command("node1", "vgchange -an drbd1vg");
    QCOMPARE(busy.exit, 5);
    QCOMPARE(busy.err,
             std::string("  Can't deactivate volume group \"drbd1vg\" with 2 open logical "
                         "volume(s)\n"));
    QCOMPARE(s.command("node1", "lvchange -an drbd1vg/vm-100-disk-1").err,
             std::string("  LV drbd1vg/vm-100-disk-1 in use: not deactivating\n"));
    QCOMPARE(s.command("node1", "lvremove -f drbd1vg/vm-100-disk-1").exit, 5);
    QCOMPARE(s.command("node1", "lvs nosuch").err,
             std::string("  Volume group \"nosuch\" not found\n"));
    QCOMPARE(s.command("node1", "lvcreate -n big -L 900G drbd1vg").exit, 5);
}

void TstVolumes::duplicatesAreReportedWithoutAFilter()
{
    Scenario s;
    QVERIFY(s.command("node1", "pvs").err.empty());
    s.event("set lvm-filter 0");
    QVERIFY(QString::fromStdString(s.command("node1", "pvs").err)
                .contains(QStringLiteral(": using /dev/drbd1 not /dev/sdb1\n")));
}

void TstVolumes::aSyncTargetListsTheVolumesOfTheSource()
{
    Scenario s;
    s.event("cut drbd");
    s.run(20);
    s.command("node1", "lvcreate -n extra -L 1G drbd1vg");
    s.event("heal drbd");
    s.run(5);
    s.event("set resync-rate 512");
    repair(s, "node2", "node1", "r1");
    QVERIFY(s.when([&] { return s.side(2).connection == Connection::SyncTarget; }, 10) > 0);
    QVERIFY(s.side(2).group.find("extra") == nullptr);
    s.event("drbd-primary node2 r1");
    QVERIFY(s.out("node2", "lvs").contains(QStringLiteral("extra")));
}

BINOME_TEST(TstVolumes)
#include "tst_volumes.moc"
