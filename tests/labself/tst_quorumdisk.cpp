// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Lab;

// Tests qdiskd's startup rules, heuristics and evictions, and the start and stop of cman.
class TstQuorumdisk : public QObject
{
    Q_OBJECT

private slots:
    void qdiskdRejectsBadSettingsAtStart_data();
    void qdiskdRejectsBadSettingsAtStart();
    void newTimingsApplyAtTheNextStart();
    void theVoteLapsesAfterQuorumDevPoll();
    void aShortDiskOutageKeepsTheVote();
    void aStoppedQdiskdLeavesItsVoteForQuorumDevPoll();
    void withMasterWinsOnlyTheMasterGetsVotes();
    void aLostMasterIsReplaced_data();
    void aLostMasterIsReplaced();
    void onlyCmanOrAUserStartsQdiskd();
    void aLostPingRebootsTheNode();
    void aFailedHeuristicLowersTheScore();
    void withAllowKillTheMasterEvicts();
    void stoppingCmanIsRefusedWhileRgmanagerRuns();
    void reloadLeavesAndRejoinsTheCluster();
    void theSurvivorOfALeaveExpectsFewerVotes();
    void startWithoutQuorumStopsBeforeFenced();
    void leaveIsRefusedWhileDaemonsRun();
    void aKilledCmanIsFenced();
    void theNodeWithTheFenceDelaySurvivesTheRace();
};

void TstQuorumdisk::qdiskdRejectsBadSettingsAtStart_data()
{
    QTest::addColumn<QString>("event");
    QTest::addColumn<QString>("says");
    QTest::newRow("token") << QStringLiteral("set token 9000")
                           << QStringLiteral("Token timeout 9000 is too fast to use with qdiskd!");
    QTest::newRow("timings") << QStringLiteral("set token 17000")
                             << QStringLiteral("please set token timeout to at least 18000ms");
    QTest::newRow("label") << QStringLiteral("qdisk-labels another")
                           << QStringLiteral("Unable to match label 'pve_quorum' to any device");
    QTest::newRow("twice") << QStringLiteral("qdisk-labels pve_quorum pve_quorum")
                           << QStringLiteral("Multiple partitions matching label 'pve_quorum'");
}

void TstQuorumdisk::qdiskdRejectsBadSettingsAtStart()
{
    QFETCH(QString, event);
    QFETCH(QString, says);
    Scenario s;
    s.event("qdiskd-stop node2");
    QCOMPARE(s.event(event.toStdString()), QString());
    s.event("qdiskd-start node2");
    s.run(20);
    QVERIFY(!s.node(2).qdiskd);
    QVERIFY2(s.log().contains(says), qPrintable(s.log()));
    s.event("set token 54000");
    s.event("qdisk-labels pve_quorum");
    s.event("qdiskd-start node2");
    s.run(60);
    QVERIFY(s.node(2).qdiskd && s.node(2).view.qdiskMember);
}

void TstQuorumdisk::newTimingsApplyAtTheNextStart()
{
    Scenario s;
    QCOMPARE(s.event("conf-new node1 qdisk-tko 20"), QString());
    QCOMPARE(s.event("conf-activate node1"), QString());
    QCOMPARE(s.node(1).conf.qdiskTko, 20);
    QCOMPARE(s.node(1).qdiskConf.qdiskTko, 10);
    s.event("qdiskd-stop node1");
    s.event("qdiskd-start node1");
    QCOMPARE(s.node(1).qdiskConf.qdiskTko, 20);
}

void TstQuorumdisk::theVoteLapsesAfterQuorumDevPoll()
{
    Scenario s;
    QCOMPARE(s.event("set quorum-dev-poll 20000"), QString());
    s.event("cut iscsi:node1");
    s.run(18.9);
    QVERIFY(s.node(1).view.qdiskMember);
    s.run(1.2);
    QVERIFY(!s.node(1).view.qdiskMember && s.node(2).view.qdiskMember);
}

void TstQuorumdisk::aShortDiskOutageKeepsTheVote()
{
    Scenario s;
    s.event("set quorum-dev-poll 0");
    s.event("cut iscsi:node1");
    s.run(40); // far beyond interval times tko
    s.event("heal iscsi:node1");
    s.run(60);
    QVERIFY(s.node(1).view.qdiskMember);
    QVERIFY2(!s.log().contains(QStringLiteral("quorum disk lost")), qPrintable(s.log()));
}

// cman 3.2.0 returns -EBUSY when a device that is a member is unregistered. Source: commands.c,
// do_cmd_unregister_quorum_device.
void TstQuorumdisk::aStoppedQdiskdLeavesItsVoteForQuorumDevPoll()
{
    Scenario s;
    s.event("set quorum-dev-poll 0");
    s.event("qdiskd-stop node1");
    s.run(52.9);
    QVERIFY(s.node(1).view.qdiskMember && s.node(1).view.totalVotes == 3);
    s.run(1.2);
    QVERIFY(!s.node(1).view.qdiskMember && s.node(1).view.totalVotes == 2);
}

// qdiskd 3.2.0 registers 0 votes unless it is the master (main.c, register_device). cman_tool
// prints the line for every device that is a member (cman_tool/main.c).
void TstQuorumdisk::withMasterWinsOnlyTheMasterGetsVotes()
{
    Scenario s;
    s.event("set master-wins 1");
    s.run(1.1); // an interval
    QVERIFY(s.out("node1", "cman_tool status")
                .contains(QStringLiteral("\nQuorum device votes: 1\nTotal votes: 3\n")));
    QVERIFY(s.out("node2", "cman_tool status")
                .contains(QStringLiteral("\nQuorum device votes: 0\nTotal votes: 2\n")));
    QVERIFY(s.out("node2", "clustat").contains(QStringLiteral("0 Online, Quorum Disk\n")));
    QVERIFY(s.out("node2", "cman_tool nodes").contains(QStringLiteral("   0   M ")));
}

// qdiskd's main.c: a master that exits cleanly calls quorum_reelect_master. Otherwise the election
// starts after a timeout of tko intervals.
void TstQuorumdisk::aLostMasterIsReplaced_data()
{
    QTest::addColumn<QString>("event");
    QTest::addColumn<double>("from");
    QTest::addColumn<double>("until");
    QTest::newRow("stopped") << QStringLiteral("qdiskd-stop node1") << 0.0 << 1.2;
    QTest::newRow("dead") << QStringLiteral("power-cut node1 --with-bmc") << 15.0 << 16.2;
}

void TstQuorumdisk::aLostMasterIsReplaced()
{
    QFETCH(QString, event);
    Scenario s;
    s.event("set master-wins 1");
    s.run(5);
    const double begin = s.now();
    s.event(event.toStdString());
    const double taken = s.when([&] { return s.node(2).view.qdiskVotes == 1; }, 60) - begin;
    QFETCH(double, from);
    QFETCH(double, until);
    QVERIFY2(taken >= from && taken <= until, qPrintable(QString::number(taken)));
    QVERIFY(s.node(2).view.quorate);
}

// cman.in starts qdiskd with -Q. qdiskd has no init script, so adding a <quorumd> does not start
// it.
void TstQuorumdisk::onlyCmanOrAUserStartsQdiskd()
{
    Scenario s;
    s.event("set qdisk 0");
    s.event("set expected-votes 2");
    QCOMPARE(s.event("conf-new node1 qdisk 1 expected-votes 3"), QString());
    QCOMPARE(s.event("conf-activate node1"), QString());
    s.run(120);
    QVERIFY(!s.node(1).qdiskd && !s.node(1).view.qdiskMember);
    QVERIFY(s.command("node1", "service qdiskd start").exit != 0);
    QCOMPARE(s.command("node1", "qdiskd -Q").exit, 0);
    s.run(5);
    QVERIFY(s.node(1).view.qdiskMember && !s.node(2).view.qdiskMember);
    QCOMPARE(s.out("node1", "qdiskd -Q"), QStringLiteral("QDisk services already running\n"));
}

void TstQuorumdisk::aLostPingRebootsTheNode()
{
    Scenario s;
    QCOMPARE(s.event("set heuristic 2:3:1:ping_-c1_-w1_10.0.0.254"), QString());
    s.run(30);
    QCOMPARE(s.node(1).boots, 1);
    s.event("cut lan:node1");
    QVERIFY2(s.when([&] { return s.node(1).stage == Stage::Booting; }, 20) > 5,
             qPrintable(s.log()));
    QCOMPARE(s.node(2).boots, 1);
}

void TstQuorumdisk::aFailedHeuristicLowersTheScore()
{
    Scenario s;
    s.event("set heuristic 2:1:1:/bin/a");
    s.event("set heuristic 2:1:2:/bin/b");
    s.event("heuristic-fail node1 /bin/a");
    s.run(60);
    QCOMPARE(s.node(1).boots, 1); // a score of 2 out of 3 is enough
    s.event("heuristic-heal node1");
    s.event("heuristic-fail node1 /bin/b");
    QVERIFY(s.when([&] { return s.node(1).boots > 1; }, 60) > 0);
}

void TstQuorumdisk::withAllowKillTheMasterEvicts()
{
    Scenario s;
    s.event("cut iscsi:node2");
    s.run(60);
    QVERIFY(s.node(2).cman);
    s.event("heal iscsi:node2");
    s.run(30);
    s.event("set allow-kill 1");
    s.event("cut iscsi:node2");
    QVERIFY2(s.when([&] { return !s.node(2).cman; }, 30) > 0, qPrintable(s.log()));
    QVERIFY(s.log().contains(QStringLiteral("node1: qdiskd: Writing eviction notice for node 2")));
}

void TstQuorumdisk::stoppingCmanIsRefusedWhileRgmanagerRuns()
{
    Scenario s;
    const Answer answer = s.command("node1", "service cman stop");
    QCOMPARE(answer.exit, 1);
    QVERIFY2(answer.out.find("   Leaving fence domain... found dlm lockspace "
                             "/sys/kernel/dlm/rgmanager\n")
                 != std::string::npos,
             answer.out.c_str());
    QVERIFY(s.node(1).cman && s.node(1).fence.joined);
}

void TstQuorumdisk::reloadLeavesAndRejoinsTheCluster()
{
    Scenario s;
    QCOMPARE(s.command("node1", "service rgmanager stop").exit, 0);
    const int starts = s.node(1).cmanStart;
    const Answer answer = s.command("node1", "service cman reload");
    QVERIFY2(answer.exit == 0, answer.out.c_str());
    QCOMPARE(s.node(1).cmanStart, starts + 1);
    QVERIFY(answer.out.find("Stopping cluster: \n") == 0);
    QVERIFY(answer.out.find("   Starting qdiskd... [  OK  ]\r\n") != std::string::npos);
    QVERIFY(answer.out.find("   Joining fence domain... [  OK  ]\r\n") != std::string::npos);
    QVERIFY2(s.node(1).fence.joined && s.node(1).view.quorate, qPrintable(s.log()));
    QCOMPARE(s.command("node1", "service cman status").out, std::string("cluster is running.\n"));
}

void TstQuorumdisk::theSurvivorOfALeaveExpectsFewerVotes()
{
    Scenario s;
    s.event("qdisk-loss");
    s.run(60);
    s.command("node1", "service rgmanager stop");
    QCOMPARE(s.command("node1", "service cman stop").exit, 0);
    s.run(5);
    QVERIFY(!s.node(2).view.quorate); // without remove, quorum is not lowered
    Scenario other;
    other.event("qdisk-loss");
    other.run(60);
    other.command("node1", "service rgmanager stop");
    QCOMPARE(other.command("node1", "service cman stop remove").exit, 0);
    other.run(5);
    QVERIFY(other.node(2).view.quorate);
    QVERIFY(other.out("node2", "cman_tool status").contains(QStringLiteral("Expected votes: 1\n")));
}

void TstQuorumdisk::startWithoutQuorumStopsBeforeFenced()
{
    Scenario s;
    s.event("qdisk-loss");
    s.event("power-cut node2 --with-bmc");
    s.event("rgmanager-stop node1");
    s.event("cman-stop node1");
    s.run(60); // its guests shut down, and the other half of the votes is gone as well
    const Answer answer = s.command("node1", "service cman start");
    QCOMPARE(answer.exit, 1);
    QVERIFY2(answer.out.find("   Waiting for quorum... cman_tool: Timed-out waiting for cluster\n"
                             "[FAILED]\r\n")
                 != std::string::npos,
             answer.out.c_str());
    QVERIFY(s.node(1).cman && !s.node(1).fenced);
}

void TstQuorumdisk::leaveIsRefusedWhileDaemonsRun()
{
    Scenario s;
    const Answer answer = s.command("node2", "cman_tool leave");
    QCOMPARE(answer.exit, 1);
    QCOMPARE(answer.err,
             std::string("cman_tool: Error leaving cluster: Device or resource busy\n"));
    s.event("rgmanager-stop node2");
    s.run(10);
    s.event("fence-leave node2");
    s.event("qdiskd-stop node2");
    QCOMPARE(s.command("node2", "cman_tool leave remove").exit, 0);
    QVERIFY(!s.node(2).cman && s.node(1).fence.victims.empty());
}

void TstQuorumdisk::aKilledCmanIsFenced()
{
    Scenario s;
    QCOMPARE(s.command("node1", "cman_tool kill -n node2").exit, 0);
    QVERIFY(!s.node(2).cman);
    QVERIFY2(s.when([&] { return s.node(2).boots > 1; }, 100) > 0, qPrintable(s.log()));
    QCOMPARE(s.command("node1", "cman_tool kill -n nobody").err,
             std::string("Can't kill node nobody : No such file or directory\n"));
}

void TstQuorumdisk::theNodeWithTheFenceDelaySurvivesTheRace()
{
    Scenario s;
    s.event("set qdisk 0");
    s.event("set expected-votes 1");
    s.event("set two-node 1");
    FenceSetup setup = bmcFencing(s.world());
    setup.methods["node2"][0].devices[0].attributes = {{"delay", "15"}};
    for (Node &node : s.change().nodes)
        node.conf.fencing = setup;
    s.run(15);
    s.event("cut lan");
    s.run(75);
    QVERIFY2(s.node(1).boots > 1 && s.node(2).boots == 1, qPrintable(s.log()));
}

BINOME_TEST(TstQuorumdisk)
#include "tst_quorumdisk.moc"
