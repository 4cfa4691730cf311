// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/corelab/midway.h"
#include "tests/testmain.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests ending the program in the middle of an action. After SIGKILL, the next start checks the
// action's result on the cluster.
class TstLabKilled : public QObject
{
    Q_OBJECT
private slots:
    void interruptedWhileAwaitingRejoin();
    void killedInTheMiddleOfAFence();
    void killedInTheMiddleOfAMigration();
    void killedInTheMiddleOfAnAcknowledgement();
    void killedInTheMiddleOfLoweringVotes();
    void aKilledActionIsReportedAtTheNextStart_data();
    void aKilledActionIsReportedAtTheNextStart();
};

void TstLabKilled::interruptedWhileAwaitingRejoin()
{
    OpenLab lab;
    // The node does not come back during the test.
    QVERIFY2(lab.started(3000), lab.lastOutput().constData());
    MidwayConsole console(lab, {u"fence"_s, u"node2"_s});
    QVERIFY2(console.waitForConsoleOutput("\n2. Wait for node2 to rejoin\n"),
             console.lastOutput().constData());
    const QString lock = lab.folder() + u"/nodes/node1/var/lock/binome/action"_s;
    QVERIFY(QFile::exists(lock));
    QVERIFY2(console.interruptAndWait() == 130, console.lastOutput().constData());
    QVERIFY2(console.lastOutput().contains("Monitoring stopped on request"),
             console.lastOutput().constData());
    QVERIFY(!QFile::exists(lock));
}

void TstLabKilled::killedInTheMiddleOfAFence()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"set"_s, u"fence-action"_s, u"off"_s}), lab.lastOutput().constData());
    MidwayConsole console(lab, {u"fence"_s, u"node2"_s});
    QVERIFY2(console.waitForConsoleOutput("\n1. Fence node2 from node1\n"),
             console.lastOutput().constData());
    QVERIFY(OpenLab::waitForLabState(
        [&] { return lab.lab({u"status"_s}) && lab.lastOutput().contains("node2   off"); }));
    QVERIFY2(console.killProcess(), console.lastOutput().constData());
    QVERIFY(lab.open());
    std::optional<MemberState> then; // as node1 reported it at the check
    connect(&lab.session().actions(), &ActionRunner::unfinishedChecked, this, [&] {
        for (const Member &member : lab.machine(u"node1"_s).members.value.value_or(Members())) {
            if (member.name.text() == u"node2"_s)
                then = member.state;
        }
    });
    const std::optional<JournalEntry> entry = waitForRecheckedEntry(lab);
    QVERIFY(entry);
    QCOMPARE(entry->outcome->kind, OutcomeKind::Unknown);
    QCOMPARE(entry->outcome->step, 0);
    const QString truth = logText(entry->lines.constLast().message);
    QVERIFY(then);
    QVERIFY2(truth.contains(*then == MemberState::Member ? u"node2 has been a member since"_s
                                                         : u"node2 is not a cluster member"_s),
             qPrintable(truth));
}

void TstLabKilled::killedInTheMiddleOfAMigration()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    MidwayConsole console(lab, {u"migrate"_s, u"103"_s});
    QVERIFY2(console.waitForConsoleOutput("\n2. Migrate"), console.lastOutput().constData());
    QVERIFY2(console.killProcess(), console.lastOutput().constData());
    QVERIFY(lab.open());
    const std::optional<JournalEntry> entry = waitForRecheckedEntry(lab);
    QVERIFY(entry);
    QCOMPARE(entry->outcome->kind, OutcomeKind::Unknown);
    QCOMPARE(entry->outcome->step, 1);
    const QString truth = logText(entry->lines.constLast().message);
    QVERIFY2(truth.startsWith(u"guest 103 is running on node"_s), qPrintable(truth));
    // The guest runs on exactly one node.
    QVERIFY(OpenLab::within([&] {
        const auto one = lab.machine(u"node1"_s).running;
        const auto two = lab.machine(u"node2"_s).running;
        return one.known() && two.known()
            && one.value->ids.contains(103) != two.value->ids.contains(103);
    }));
}

void TstLabKilled::killedInTheMiddleOfAnAcknowledgement()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    // The BMC loses power too. fenced retries forever, and accepts an override between attempts.
    QVERIFY2(lab.lab({u"power-cut"_s, u"node2"_s, u"--with-bmc"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto domain = lab.machine(u"node1"_s).fenceDomain;
        return domain.known() && domain.value->victimNow == 2;
    }));
    lab.close();
    MidwayConsole console(
        lab, {u"fence"_s, u"node2"_s, u"--acknowledge"_s, u"--confirm"_s, u"absolutely node2"_s});
    QVERIFY2(console.waitForConsoleOutput("\n1. Confirm to the fence daemon on node1"),
             console.lastOutput().constData());
    QVERIFY2(console.killProcess(), console.lastOutput().constData());
    QVERIFY(lab.open());
    const std::optional<JournalEntry> entry = waitForRecheckedEntry(lab);
    QVERIFY(entry);
    QCOMPARE(entry->outcome->kind, OutcomeKind::Unknown);
    const QString truth = logText(entry->lines.constLast().message);
    QVERIFY2(truth.contains(u"confirmation had no effect"_s)
                 || truth.contains(u"no fencing is pending"_s),
             qPrintable(truth));
}

void TstLabKilled::killedInTheMiddleOfLoweringVotes()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    QVERIFY2(lab.lab({u"power-cut"_s, u"quorum"_s}), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"power-cut"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto quorum = lab.machine(u"node1"_s).quorum;
        return quorum.known() && !quorum.value->quorate;
    }));
    lab.close();
    MidwayConsole console(lab,
                          {u"node"_s, u"quorum-alone"_s, u"node1"_s, u"--confirm"_s, u"node1"_s});
    QVERIFY2(console.waitForConsoleOutput("\n1. Verify that"), console.lastOutput().constData());
    QVERIFY2(console.killProcess(), console.lastOutput().constData());
    QVERIFY(lab.open());
    const std::optional<JournalEntry> entry = waitForRecheckedEntry(lab);
    QVERIFY(entry);
    QCOMPARE(entry->outcome->kind, OutcomeKind::Unknown);
    const QString truth = logText(entry->lines.constLast().message);
    QVERIFY2(truth.startsWith(u"node1 has"_s) && truth.contains(u"quorum (votes: "_s)
                 && truth.contains(u", required: "_s),
             qPrintable(truth));
}

void TstLabKilled::aKilledActionIsReportedAtTheNextStart_data()
{
    QTest::addColumn<QStringList>("before"); // a lab command to run first, if any
    QTest::addColumn<QStringList>("words");
    QTest::addColumn<QByteArray>("line"); // binomectl is killed after this output
    QTest::addColumn<int>("step");
    QTest::addColumn<QStringList>("truth"); // all must be reported
    const QStringList nothing;
    QTest::newRow("relocate") << nothing << QStringList{u"ha"_s, u"relocate"_s, u"100"_s}
                              << QByteArray("\n1. Relocate pvevm:100") << 0
                              << QStringList{u"guest 100 is "_s, u"running on "_s,
                                             u"(HA service: "_s};
    QTest::newRow("disable") << nothing << QStringList{u"ha"_s, u"disable"_s, u"100"_s}
                             << QByteArray("\n1. Stop and disable pvevm:100") << 0
                             << QStringList{u"guest 100 is "_s, u"running on "_s,
                                            u"(HA service: "_s};
    QTest::newRow("guest") << nothing << QStringList{u"ha"_s, u"shutdown"_s, u"103"_s}
                           << QByteArray("\n1. Shut down 103") << 0
                           << QStringList{u"guest 103 is "_s, u"running on "_s};
    QTest::newRow("maintenance") << nothing << QStringList{u"node"_s, u"maintenance"_s, u"node2"_s}
                                 << QByteArray("\n2. Migrate 102") << 1
                                 << QStringList{u"node2 has been a member since"_s,
                                                u"guests still running on node2: "_s};
    QTest::newRow("shutdown") << nothing << QStringList{u"node"_s, u"shutdown"_s, u"node2"_s}
                              << QByteArray("\n2. Leave the fence domain on node2") << 1
                              << QStringList{u"the BMC reports that node2 is powered on"_s};
    QTest::newRow("both") << nothing << QStringList{u"node"_s, u"stop-both"_s, u"node1"_s}
                          << QByteArray("\n1. Stop and disable pvevm:100") << 0
                          << QStringList{u"the BMC reports that node1 is powered on"_s,
                                         u"the BMC reports that node2 is powered on"_s};
    QTest::newRow("power on") << QStringList{u"power-off"_s, u"node2"_s}
                              << QStringList{u"power"_s, u"node2"_s, u"on"_s}
                              << QByteArray("\n2. Wait for node2 to boot and join") << 1
                              << QStringList{u"the BMC reports that node2 is powered on"_s};
    QTest::newRow("reset") << QStringList{u"hang-sshd"_s, u"node2"_s}
                           << QStringList{u"power"_s, u"node2"_s, u"reset"_s}
                           << QByteArray("\n2. Wait for node2 to boot and join") << 1
                           << QStringList{u"node1 reports that node2 "_s};
}

void TstLabKilled::aKilledActionIsReportedAtTheNextStart()
{
    QFETCH(const QStringList, before);
    QFETCH(const QStringList, words);
    QFETCH(const QByteArray, line);
    QFETCH(const int, step);
    QFETCH(const QStringList, truth);
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    if (!before.isEmpty()) {
        QVERIFY2(lab.lab({u"set"_s, u"fence-action"_s, u"off"_s}), lab.lastOutput().constData());
        QVERIFY2(lab.lab(QStringList{u"do"_s} + before), lab.lastOutput().constData());
    }
    MidwayConsole console(lab, words);
    QVERIFY2(console.waitForConsoleOutput(line), console.lastOutput().constData());
    QVERIFY2(console.killProcess(), console.lastOutput().constData());
    QVERIFY(lab.open());
    const std::optional<JournalEntry> entry = waitForRecheckedEntry(lab);
    QVERIFY(entry);
    QCOMPARE(entry->outcome->kind, OutcomeKind::Unknown);
    QCOMPARE(entry->outcome->step, step);
    const QString lastMessage = logText(entry->lines.constLast().message);
    for (const QString &part : truth)
        QVERIFY2(lastMessage.contains(part), qPrintable(lastMessage));
    // The guest runs on exactly one node. Poll, because the nodes are read at different times and a
    // command that was sent may still be running.
    QVERIFY(OpenLab::within([&] {
        const auto one = lab.machine(u"node1"_s).running.value.value_or(RunningGuests());
        const auto two = lab.machine(u"node2"_s).running.value.value_or(RunningGuests());
        return std::none_of(one.ids.cbegin(), one.ids.cend(),
                            [&](int id) { return two.ids.contains(id); });
    }));
}

BINOME_TEST(TstLabKilled)
#include "tst_labkilled.moc"
