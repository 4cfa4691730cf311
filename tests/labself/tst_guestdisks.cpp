// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario.h"
#include "tests/testmain.h"

#include <QRegularExpression>
#include <QTest>

#include <cstdint>

using namespace Lab;
using namespace Qt::StringLiterals;

// Tests guests with several disks, volumes without a guest, and the tools that a repair uses on
// them.
class TstGuestDisks : public QObject
{
    Q_OBJECT

private slots:
    void aGuestWritesToAllItsDisks();
    void aGuestNeedsAllItsDisksToStart();
    void growingKeepsTheContent();
    void aMountedVolumeIsOpen();
    void lvsShowsTheVolumeType();
    void everyStartLeavesATask_data();
    void everyStartLeavesATask();
    void aFailedStartRecordsItsErrorInTheTaskIndex();
    void dfShowsFileSystemsInMemory();
    void neighbourStateFollowsTheLink();
    void extendingAVolumeChangesTheDiskContent();
    void theDiscardNodePolicyOverwritesTheNamedNode();
    void anInvalidatedSideLosesWhateverThePolicy();

private:
    static std::uint64_t mark(const Scenario &s, int node, const char *resource, const char *name)
    {
        return s.side(node, resource).group.find(name)->mark;
    }
    static void splitAsSecondaries(Scenario &s, const std::string &policy)
    {
        s.event("set resync-rate 1048576");
        s.event("drbd-option r1 after-sb-0pri " + policy);
        s.event("split-brain r1 4096 4096");
        s.event("service-disable 100");
        s.event("service-disable 101");
        s.run(20);
        s.event("drbd-secondary node1 r1");
        s.event("drbd-secondary node2 r1");
    }
};

void TstGuestDisks::aGuestWritesToAllItsDisks()
{
    Scenario s;
    QCOMPARE(s.event("guest-add-disk 100 r2 2"), QString());
    const std::uint64_t before = mark(s, 2, "r2", "vm-100-disk-2");
    s.run(5);
    QVERIFY(mark(s, 2, "r2", "vm-100-disk-2") != before);
    QVERIFY(s.out("node1", "qm config 100").contains(u"virtio1: drbd2:vm-100-disk-2,size=2G"_s));
    QVERIFY(s.out("node1", "lvs drbd2vg").contains(u"vm-100-disk-2 drbd2vg -wi-ao--"_s));
}

void TstGuestDisks::aGuestNeedsAllItsDisksToStart()
{
    Scenario s;
    s.event("guest-add-disk 103 r1 2");
    s.event("guest-stop 103");
    QCOMPARE(s.event("drbd-secondary node2 r1"), QString());
    QVERIFY(s.command("node2", "qm start 103").err.find("drbd1vg/vm-103-disk-2")
            != std::string::npos);
}

void TstGuestDisks::growingKeepsTheContent()
{
    Scenario s;
    s.event("guest-stop 103");
    s.event("split-brain r2 4 4");
    s.run(1);
    const std::uint64_t before = mark(s, 2, "r2", "vm-103-disk-1");
    QCOMPARE(s.command("node2", "lvextend -L 9437184k drbd2vg/vm-103-disk-1").exit, 0);
    QCOMPARE(mark(s, 2, "r2", "vm-103-disk-1"), before);
    QCOMPARE(s.side(2, "r2").group.find("vm-103-disk-1")->sizeKiB, std::uint64_t{9} << 20);
    QCOMPARE(s.side(1, "r2").group.find("vm-103-disk-1")->sizeKiB, std::uint64_t{8} << 20);
    QVERIFY(!s.event("volume-extend node2 drbd2vg/vm-103-disk-1 9").isEmpty());
}

void TstGuestDisks::aMountedVolumeIsOpen()
{
    Scenario s;
    QCOMPARE(s.command("node1", "lvcreate -Zn -n backup -L 1048576k drbd1vg").exit, 0);
    QCOMPARE(s.event("volume-mount node1 drbd1vg/backup"), QString());
    QVERIFY(s.out("node1", "lvs drbd1vg/backup").contains(u"-wi-ao--"_s));
    QCOMPARE(s.command("node1", "lvchange -an drbd1vg/backup").exit, 5);
    QVERIFY(s.out("node1", "df -P -T -k -- /mnt/backup/x").contains(u"drbd1vg-backup ext4"_s));
    QCOMPARE(s.event("volume-unmount node1 drbd1vg/backup"), QString());
    QCOMPARE(s.command("node1", "lvchange -an drbd1vg/backup").exit, 0);
}

void TstGuestDisks::lvsShowsTheVolumeType()
{
    Scenario s;
    s.event("volume-create node1 drbd1vg/pool 1");
    QCOMPARE(s.event("volume-type drbd1vg/pool thin-pool"), QString());
    QVERIFY(s.out("node2", "lvs drbd1vg/pool").contains(u"twi---t-"_s));
}

void TstGuestDisks::everyStartLeavesATask_data()
{
    QTest::addColumn<QString>("before");
    QTest::addColumn<QString>("start");
    QTest::newRow("by hand") << u"guest-stop 103"_s << u"guest-start 103 node1"_s;
    QTest::newRow("rgmanager") << u"service-disable 102"_s << u"service-enable 102 node1"_s;
    QTest::newRow("migration") << u"guest-resume 103"_s << u"guest-migrate 103 node1"_s;
}

void TstGuestDisks::everyStartLeavesATask()
{
    QFETCH(QString, before);
    QFETCH(QString, start);
    Scenario s;
    s.event(before.toStdString());
    s.run(20);
    s.event(start.toStdString());
    s.run(20);
    const QRegularExpression line(
        u"^UPID:node1(:[0-9A-F]{8}){3}:qmstart:10[23]:root@pam: [0-9A-F]{8} OK\n$"_s);
    const QString index = s.file("node1", "var/log/pve/tasks/index");
    QVERIFY2(line.match(index).hasMatch(), qPrintable(index));
}

void TstGuestDisks::aFailedStartRecordsItsErrorInTheTaskIndex()
{
    Scenario s;
    s.event("drbd-secondary node1 r2");
    QVERIFY(!s.event("guest-start 103 node1").isEmpty());
    QVERIFY(s.file("node1", "var/log/pve/tasks/index").contains(u" can't activate LV"_s));
}

void TstGuestDisks::dfShowsFileSystemsInMemory()
{
    Scenario s;
    QVERIFY(s.out("node1", "df -P -T -k -- /run/copies").simplified().contains(u"tmpfs tmpfs"_s));
    QVERIFY(s.out("node1", "df -P -T -k -- /running").contains(u"pve-root ext3"_s));
    QCOMPARE(s.out("node1", "df -P -T -k -l").count(u'\n'), 5);
}

void TstGuestDisks::neighbourStateFollowsTheLink()
{
    Scenario s;
    QCOMPARE(s.command("node1", "ping -c 1 -W 3 192.168.99.2").exit, 0);
    QVERIFY(s.out("node1", "ip neigh show 192.168.99.2").endsWith(u"REACHABLE\n"_s));
    s.event("cut drbd");
    QCOMPARE(s.command("node1", "ping -c 1 -W 3 192.168.99.2").exit, 1);
    QVERIFY(s.out("node1", "ip neigh show 192.168.99.2").endsWith(u"FAILED\n"_s));
}

void TstGuestDisks::extendingAVolumeChangesTheDiskContent()
{
    Scenario s;
    const QString before = s.out("node1", "dd /dev/sdb1");
    QCOMPARE(s.out("node2", "dd /dev/sdb1"), before);
    s.event("volume-extend node1 drbd1vg/vm-100-disk-1 21");
    QVERIFY(s.out("node1", "dd /dev/sdb1") != before);
    QVERIFY(s.out("node1", "blockdev --getsize64 /dev/sdb1").toLongLong()
            > s.file("node1", "sys/block/drbd1/size").toLongLong() * 512);
}

void TstGuestDisks::theDiscardNodePolicyOverwritesTheNamedNode()
{
    Scenario s;
    splitAsSecondaries(s, "discard-node-node1");
    const std::uint64_t winner = mark(s, 2, "r1", "vm-100-disk-1");
    s.event("drbd-release node2 84");
    s.event("drbd-connect node1 r1");
    s.event("drbd-discard node2 r1");
    QVERIFY(s.out("node1", "drbdsetup /dev/drbd1 show").contains(u"\tdiscard-local;"_s));
    QVERIFY(s.out("node2", "drbdsetup show r1").contains(u"\tdiscard-remote;"_s));
    s.run(20);
    QCOMPARE(mark(s, 1, "r1", "vm-100-disk-1"), winner);
}

void TstGuestDisks::anInvalidatedSideLosesWhateverThePolicy()
{
    Scenario s;
    splitAsSecondaries(s, "discard-node-node1");
    const std::uint64_t kept = mark(s, 1, "r1", "vm-100-disk-1");
    QCOMPARE(s.command("node2", "drbdadm outdate r1").exit, 0);
    QCOMPARE(s.command("node2", "drbdadm invalidate r1").exit, 0);
    s.event("drbd-connect node1 r1");
    s.event("drbd-discard node2 r1");
    s.run(600);
    QCOMPARE(mark(s, 2, "r1", "vm-100-disk-1"), kept);
    QCOMPARE(s.out("node2", "drbdadm get-gi r1").left(16),
             s.out("node1", "drbdadm get-gi r1").left(16));
}

BINOME_TEST(TstGuestDisks)
#include "tst_guestdisks.moc"
