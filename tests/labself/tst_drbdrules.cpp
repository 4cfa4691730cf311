// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "mechanisms/drbdhandshake.h"
#include "mechanisms/drbdrefusal.h"
#include "mechanisms/syncrun.h"
#include "scenario.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Lab;

// Tests each of DRBD's rules and its effect on the simulated cluster.
class TstDrbdrules : public QObject
{
    Q_OBJECT
private slots:
    void fencingOutdatesThePeer();
    void fencingWithoutHandlerSuspendsIo();
    void aDisconnectedSideWithFencingIsOnlyConsistent();
    void stateTransitionsOccurInOrder();
    void aFailedDiskFallsBackToThePeer();
    void aNewDiskGetsAFullResync();
    void withoutAnyDataGuestsGetErrors();
    void refusalsNameTheirReason_data();
    void refusalsNameTheirReason();
    void oneResourceWaitsForTheOther();
    void busyDisksThrottleToTheMinimumRate();
    void aSlowDiskSlowsTheResync();
    void aRateChangesOnTheFly();
    void speedsAreComputedFromSyncMarks();
    void adjustReconnectsWhenTheNetworkPartChanged();
    void theLogPrefixDependsOnTheRelease_data();
    void theLogPrefixDependsOnTheRelease();
};

void TstDrbdrules::fencingOutdatesThePeer()
{
    Scenario s;
    s.event("drbd-secondary node2 r1");
    for (const char *line :
         {"drbd-option r1 fencing resource-only", "drbd-option r1 fence-peer outdate",
          "drbd-adjust node1 r1", "drbd-adjust node2 r1"})
        QCOMPARE(s.event(line), QString());
    s.event("cut drbd");
    s.run(12);
    QVERIFY(s.side(2).disk == Disk::Outdated);
    QVERIFY(s.side(1).peerDisk == Disk::Outdated);
    QVERIFY(s.event("drbd-primary node2 r1").contains(QStringLiteral("(-2)")));
    s.event("heal drbd");
    QVERIFY(s.when([&] { return s.both(Connection::Connected); }, 10) > 0);
    QVERIFY(s.side(2).disk == Disk::UpToDate);
}

void TstDrbdrules::fencingWithoutHandlerSuspendsIo()
{
    Scenario s;
    s.event("drbd-secondary node2 r1");
    s.event("drbd-option r1 fencing resource-and-stonith");
    s.event("drbd-adjust node1 r1");
    s.event("cut drbd");
    s.run(12);
    QVERIFY(s.file("node1", "proc/drbd").contains(QStringLiteral("ds:UpToDate/DUnknown C s-----")));
    const auto written = s.side(1).counters.dw;
    s.run(60);
    QCOMPARE(s.side(1).counters.dw, written);
    QCOMPARE(s.event("drbd-resume-io node1 r1"), QString());
    s.run(10);
    QVERIFY(s.side(1).counters.dw > written);
}

void TstDrbdrules::aDisconnectedSideWithFencingIsOnlyConsistent()
{
    Scenario s;
    for (const char *line :
         {"drbd-secondary node2 r1", "drbd-option r1 fencing resource-only",
          "drbd-disconnect node2 r1", "drbd-down node2 r1", "cut drbd", "drbd-up node2 r1"})
        QCOMPARE(s.event(line), QString());
    s.run(1);
    QVERIFY(s.side(2).disk == Disk::Consistent);
    QVERIFY(s.event("drbd-primary node2 r1").contains(QStringLiteral("(-2)")));
}

void TstDrbdrules::stateTransitionsOccurInOrder()
{
    Scenario s;
    s.event("service-disable 100");
    s.event("service-disable 101");
    s.run(10);
    s.command("node1", "vgchange -an drbd1vg");
    s.event("drbd-secondary node1 r1");
    QStringList seen;
    const auto watch = [&](double seconds) {
        for (double at = 0; at < seconds; at += 0.005) {
            s.run(0.005);
            const QString now = QString::fromLatin1(word(s.side(1).connection)) + QLatin1Char(' ')
                + QString::fromLatin1(word(s.side(1).disk));
            if (seen.isEmpty() || seen.last() != now)
                seen += now;
        }
    };
    s.event("cut drbd");
    watch(11);
    s.event("set resync-rate 4096");
    s.event("drbd-primary node2 r1");
    s.event("set guest-write-rate 100:64");
    s.change().resource("r1")->side(2).outOfSyncKiB = 8192;
    s.event("heal drbd");
    watch(6);
    QCOMPARE(seen.join(QLatin1String(", ")),
             QStringLiteral("Connected UpToDate, NetworkFailure UpToDate, WFConnection UpToDate, "
                            "WFReportParams UpToDate, WFBitMapT Outdated, SyncTarget "
                            "Inconsistent, Connected UpToDate"));
}

void TstDrbdrules::aFailedDiskFallsBackToThePeer()
{
    Scenario s;
    s.event("drbd-option r1 on-io-error detach");
    s.event("drbd-adjust node1 r1");
    s.event("disk-fail node1 r1");
    s.run(5);
    QVERIFY(s.file("node1", "proc/drbd")
                .contains(QStringLiteral("cs:Connected ro:Primary/Primary ds:Diskless/UpToDate")));
    const auto sent = s.side(1).counters.ns;
    s.run(10);
    QVERIFY(s.side(1).counters.ns > sent);
    QVERIFY(s.side(2).outOfSyncKiB > 0); // writes that the broken disk missed
    QVERIFY(s.event("disk-attach node1 r1").contains(QStringLiteral("(118)")));
}

void TstDrbdrules::aNewDiskGetsAFullResync()
{
    Scenario s;
    s.event("drbd-option r1 on-io-error detach");
    s.event("drbd-adjust node2 r1");
    s.event("disk-fail node2 r1");
    s.event("disk-replace node2 r1");
    s.run(1);
    QVERIFY(s.event("disk-attach node2 r1").contains(QStringLiteral("(119)")));
    QCOMPARE(s.command("node2", "drbdadm create-md r1").exit, 0);
    QCOMPARE(s.command("node2", "drbdadm attach r1").exit, 0);
    s.run(2);
    QVERIFY(s.side(2).connection == Connection::SyncTarget);
    QCOMPARE(s.side(2).sync.totalKiB, s.world().resource("r1")->sizeKiB);
    s.run(3000);
    QVERIFY(s.side(2).disk == Disk::UpToDate);
    QVERIFY(s.side(1).generations.history == s.side(2).generations.history);
}

void TstDrbdrules::withoutAnyDataGuestsGetErrors()
{
    Scenario s;
    s.event("drbd-option r1 on-io-error detach");
    s.event("drbd-adjust node1 r1");
    s.event("disk-fail node1 r1");
    s.run(1);
    s.event("cut drbd");
    s.run(12);
    QVERIFY(s.world().guest(100)->on.at(1).state == GuestState::IoError);
    QVERIFY(s.world().guest(102)->on.at(2).state == GuestState::Running);
}

void TstDrbdrules::refusalsNameTheirReason_data()
{
    QTest::addColumn<QStringList>("events");
    QTest::addColumn<QString>("command");
    QTest::addColumn<int>("exit");
    QTest::addColumn<QString>("error");
    const auto row = [](const char *name, const QStringList &events, const char *command, int exit,
                        const char *error) {
        QTest::newRow(name) << events << QString::fromLatin1(command) << exit
                            << QString::fromLatin1(error);
    };
    const QString apart = QStringLiteral("drbd-disconnect node1 r1");
    row("in use", {}, "drbdadm secondary r1", 11,
        "1: State change failed: (-12) Device is held open by someone\n"
        "Command '/sbin/drbdsetup 1 secondary' terminated with exit code 11\n");
    row("last disk", {apart}, "drbdadm detach r1", 17, "(-2) Need access to UpToDate data\n");
    row("verify alone", {apart}, "drbdadm verify r1", 11,
        "(-15) Need a connection to start verify or resync\n");
    row("twice", {QStringLiteral("drbd-verify node1 r1")}, "drbdadm verify r1", 11,
        "(-8) Can not start OV/resync since it is already active\n");
    row("connected", {}, "drbdadm connect r1", 10,
        "1: Failure: (125) Device has a net-config (use disconnect first)\nCommand "
        "'/sbin/drbdsetup 1 net ipv4:192.168.99.1:7788 ipv4:192.168.99.2:7788 C --set-defaults ");
    row("discard as primary", {apart}, "drbdadm -- --discard-my-data connect r1", 10,
        "(123) --discard-my-data not allowed when primary.\n");
    row("outdate connected", {}, "drbdadm outdate r1", 11,
        "(-6) Refusing to be Outdated while Connected\n");
    row("attached", {}, "drbdadm attach r1", 10,
        "(124) Device is attached to a disk (use detach first)\n");
    row("paused twice", {QStringLiteral("drbd-pause node1 r1")}, "drbdadm pause-sync r1", 10,
        "(134) Sync-pause flag is already set\n");
    row("not paused", {}, "drbdadm resume-sync r1", 10,
        "(135) Sync-pause flag is already cleared\n");
    row("peer diskless", {QStringLiteral("disk-detach node2 r1")}, "drbdadm verify r1", 11,
        "(-10) State change was refused by peer node\n");
    row("unknown", {}, "drbdadm role r9", 10, "'r9' not defined in your config.\n");
    row("by minor", {}, "drbdsetup /dev/drbd1 secondary", 11,
        "/dev/drbd1: State change failed: (-12) Device is held open by someone\n");
}

void TstDrbdrules::refusalsNameTheirReason()
{
    QFETCH(QStringList, events);
    QFETCH(QString, command);
    QFETCH(int, exit);
    QFETCH(QString, error);
    Scenario s;
    s.run(1);
    for (const QString &event : events)
        QCOMPARE(s.event(event.toStdString()), QString());
    const Answer answer = s.command("node1", command.toStdString());
    QCOMPARE(answer.exit, exit);
    QVERIFY2(QString::fromStdString(answer.err).contains(error), answer.err.c_str());
}

void TstDrbdrules::oneResourceWaitsForTheOther()
{
    Scenario s;
    s.event("drbd-option r2 after r1");
    s.event("drbd-syncer node1 r2");
    s.event("drbd-syncer node2 r2");
    s.event("drbd-invalidate node2 r1");
    s.event("drbd-invalidate node1 r2");
    s.run(3);
    QVERIFY(s.side(1, "r1").connection == Connection::SyncSource);
    const QString text = s.file("node1", "proc/drbd");
    QVERIFY2(text.contains(QStringLiteral(
                 " 2: cs:PausedSyncT ro:Primary/Primary ds:Inconsistent/UpToDate C rap---")),
             qPrintable(text));
    QVERIFY(QString::fromStdString(s.command("node1", "drbdadm resume-sync r2").err)
                .contains(QStringLiteral("Resync pause caused by a local sync-after dependency.")));
    s.run(3000);
    QVERIFY(s.side(1, "r2").connection == Connection::SyncTarget);
}

void TstDrbdrules::busyDisksThrottleToTheMinimumRate()
{
    Scenario s;
    s.event("drbd-invalidate node2 r1");
    s.run(10);
    const auto before = s.side(2).sync.leftKiB;
    s.event("set guest-write-rate 100:2000");
    s.run(10);
    QCOMPARE(before - s.side(2).sync.leftKiB, std::uint64_t{40960});
    s.event("drbd-option r1 c-min-rate 0");
    s.event("drbd-syncer node2 r1");
    const auto later = s.side(2).sync.leftKiB;
    s.run(10);
    QCOMPARE(later - s.side(2).sync.leftKiB, std::uint64_t{307200});
}

void TstDrbdrules::aSlowDiskSlowsTheResync()
{
    Scenario s;
    QCOMPARE(s.event("disk-slow node1 r1 5M"), QString());
    s.event("drbd-invalidate node2 r1");
    s.run(30.3);
    const QString text = s.file("node2", "proc/drbd");
    QVERIFY2(text.contains(QStringLiteral("speed: 5,120 (5,120) want: 30,720 K/sec")),
             qPrintable(text));
}

void TstDrbdrules::aRateChangesOnTheFly()
{
    Scenario s;
    s.event("drbd-invalidate node2 r1");
    s.run(30.3);
    QCOMPARE(s.command("node2", "drbdsetup 1 syncer -r 60M").exit, 0);
    s.run(30);
    const QString text = s.file("node2", "proc/drbd");
    QVERIFY2(text.contains(QStringLiteral("speed: 61,440 (")), qPrintable(text));
    QVERIFY(text.contains(QStringLiteral(") want: 61,440 K/sec")));
    QVERIFY(
        s.out("node2", "drbdsetup 1 show").contains(QStringLiteral("\trate            \t61440k;")));
    QCOMPARE(s.command("node2", "drbdadm adjust r1").exit, 0);
    QVERIFY(s.file("node2", "proc/drbd").contains(QStringLiteral("want: 30,720 K/sec")));
}

void TstDrbdrules::speedsAreComputedFromSyncMarks()
{
    SyncRun run = makeSyncRun(1024000, Time{0});
    const auto moved = [&](Time from, Time to, std::uint64_t kib) {
        const std::uint64_t before = run.leftKiB;
        run.leftKiB -= kib;
        setMarks(run, {from, to, before, run.leftKiB});
    };
    moved(Time{0}, Time{30000}, 30000 / 10 * 40); // 4000 KiB a second
    QCOMPARE(figuresOf(run, Time{30000}).speed, std::uint64_t{4000});
    QCOMPARE(figuresOf(run, Time{30000}).average, std::uint64_t{4000});
    moved(Time{30000}, Time{60000}, 8000 * 30);
    QCOMPARE(figuresOf(run, Time{60000}).speed, std::uint64_t{8000});
    QCOMPARE(figuresOf(run, Time{60000}).average, std::uint64_t{6000});
    QVERIFY(!figuresOf(run, Time{60000}).stalled);
    QVERIFY(figuresOf(run, Time{300000}).stalled);
}

// 8.3 cannot change a connection's options, so "adjust" with two Primaries causes a split brain.
void TstDrbdrules::adjustReconnectsWhenTheNetworkPartChanged()
{
    Scenario s;
    s.event("drbd-option r1 after-sb-2pri violently-as0p");
    QCOMPARE(s.command("node1", "drbdadm adjust r1").exit, 0);
    s.run(5);
    QVERIFY(s.both(Connection::StandAlone));
    QVERIFY(s.file("node1", "etc/drbd.d/r1.res")
                .contains(QStringLiteral("        after-sb-2pri    violently-as0p;\n")));
}

void TstDrbdrules::theLogPrefixDependsOnTheRelease_data()
{
    QTest::addColumn<QString>("release");
    QTest::addColumn<QString>("prefix");
    QTest::newRow("8.2") << QStringLiteral("80") << QStringLiteral("] drbd1: ");
    QTest::newRow("8.3") << QStringLiteral("83") << QStringLiteral("] block drbd1: ");
    QTest::newRow("8.4") << QStringLiteral("84") << QStringLiteral("] drbd r1/0 drbd1: ");
    QTest::newRow("9") << QStringLiteral("90") << QStringLiteral("] drbd r1/0 drbd1 node2: ");
}

void TstDrbdrules::theLogPrefixDependsOnTheRelease()
{
    QFETCH(QString, release);
    QFETCH(QString, prefix);
    Scenario s;
    s.event("set drbd-prefix " + release.toStdString());
    s.event("split-brain r1 4 4");
    const QString log = s.file("node1", "var/log/kern.log");
    QVERIFY2(log.contains(prefix + QStringLiteral("Handshake successful")), qPrintable(log));
}

BINOME_TEST(TstDrbdrules)
#include "tst_drbdrules.moc"
