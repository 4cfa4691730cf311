// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionrunner.h"
#include "core/action/engine/clusterlock.h"
#include "tests/testmain.h"
#include "tests/unit/actionconsoles.h"

#include <QLockFile>
#include <QTest>

#include <thread>

using namespace ActionTests;
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

class TstActionLock : public QObject
{
    Q_OBJECT
private slots:
    void leaseIsHeldOnlyDuringTheAction();
    void slowLeaseReleaseCanBeAwaited();
    void aConsoleTakesOverItsOwnLeftoverLease();
    void refusalOfASecondWorkstationNamesTheLeaseOwner();
    void aForeignLeaseOnOneNodeBlocksTheAction();
    void expiredLeaseIsTakenOver();
    void leaseFromBeforeARebootIsTakenOver();
    void damagedLeaseIsTakenOver();
    void atMostOneOfTwoConsolesGetsTheLease();
    void anUnreachableNodeIsSkippedWithAWarning();
    void refreshExtendsTheLease();
    void lateRefreshDoesNotRecreateTheLease();
    void anActionIsRefusedWhileAnotherProgramHoldsTheLock();
    void deadProgramsLockIsTakenOver();
    void readOnlyUserChangesNothing();
    void overrideNeedsAnAdministrator();
};

void TstActionLock::leaseIsHeldOnlyDuringTheAction()
{
    Nodes nodes;
    Console console(nodes, u"ann"_s);
    QByteArray meanwhile;
    console.during = [&](Shell &) {
        meanwhile = nodes.leaseText(node1) + nodes.leaseText(node2);
        return Expected<void>();
    };
    QCOMPARE(console.done().kind, OutcomeKind::Done);
    QCOMPARE(meanwhile.count("ann@desk\n"), 2);
    QVERIFY(nodes.waitForLeaseRelease(node1));
    QVERIFY(nodes.waitForLeaseRelease(node2));
    QVERIFY(console.notes.isEmpty());
}

// A program that exited as soon as the outcome is reported would leave the lease behind.
void TstActionLock::slowLeaseReleaseCanBeAwaited()
{
    Nodes nodes;
    Console console(nodes, u"ann"_s);
    QVERIFY(console.runner.released().isFinished()); // no lease was taken
    const ActionRunPtr run = console.start();
    connect(run.get(), &ActionRun::stepEnded, this,
            [&] { nodes.reach.transport(node1)->setStalled(true); });
    QVERIFY(QTest::qWaitFor([&] { return run->outcome().has_value(); }, patience));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QVERIFY(!console.runner.released().isFinished());
    nodes.reach.transport(node1)->setStalled(false);
    QVERIFY(QTest::qWaitFor([&] { return console.runner.released().isFinished(); }, patience));
    QVERIFY(!QFile::exists(nodes.lease(node1)));
    QVERIFY(!QFile::exists(nodes.lease(node2)));
}

// On a slow connection, the release may still be pending when the next action begins.
void TstActionLock::aConsoleTakesOverItsOwnLeftoverLease()
{
    Nodes nodes;
    Console ann(nodes, u"ann"_s), bob(nodes, u"bob"_s);
    QByteArray meanwhile;
    ann.during = [&](Shell &) {
        meanwhile = nodes.leaseText(node1);
        return Expected<void>();
    };
    QCOMPARE(ann.done().kind, OutcomeKind::Done);
    QVERIFY(nodes.waitForLeaseRelease(node1) && nodes.waitForLeaseRelease(node2));
    nodes.setLease(node1, meanwhile);
    QCOMPARE(bob.done().kind, OutcomeKind::Refused);
    QCOMPARE(nodes.leaseText(node1), meanwhile);
    QCOMPARE(ann.done().kind, OutcomeKind::Done);
    QVERIFY(nodes.waitForLeaseRelease(node1));
}

void TstActionLock::refusalOfASecondWorkstationNamesTheLeaseOwner()
{
    Nodes nodes;
    Console ann(nodes, u"ann"_s), bob(nodes, u"bob"_s);
    std::optional<Outcome> second;
    ann.during = [&](Shell &shell) {
        while (!second) {
            if (!shell.sleepFor(10ms))
                return Expected<void>(failure(ErrorKind::Timeout, message("waited too long")));
        }
        return Expected<void>();
    };
    const ActionRunPtr first = ann.start();
    QVERIFY(QTest::qWaitFor([&] { return first->step() == 0; }, patience));
    const Outcome refused = bob.done();
    QCOMPARE(refused.kind, OutcomeKind::Refused);
    QVERIFY(logText(refused.error->what).contains(u"ann@desk"_s));
    QVERIFY(!bob.executed);
    second = refused;
    QVERIFY(QTest::qWaitFor([&] { return first->outcome().has_value(); }, patience));
    QCOMPARE(first->outcome()->kind, OutcomeKind::Done);
    QCOMPARE(bob.done().kind, OutcomeKind::Done);
}

void TstActionLock::aForeignLeaseOnOneNodeBlocksTheAction()
{
    Nodes nodes;
    nodes.setLease(node2, nodes.heldUntil(Nodes::uptime() + 50));
    Console console(nodes, u"ann"_s);
    const Outcome outcome = console.done();
    QCOMPARE(outcome.kind, OutcomeKind::Refused);
    QVERIFY(logText(outcome.error->what).contains(u"bob@office"_s));
    QVERIFY(!console.executed);
    QVERIFY(nodes.waitForLeaseRelease(node1)); // the acquired lease is released
    QCOMPARE(nodes.leaseText(node2).count("bob@office"), 1);
}

void TstActionLock::expiredLeaseIsTakenOver()
{
    Nodes nodes;
    nodes.setLease(node1, nodes.heldUntil(Nodes::uptime() - 1));
    Console console(nodes, u"ann"_s);
    QCOMPARE(console.done().kind, OutcomeKind::Done);
    QVERIFY(nodes.waitForLeaseRelease(node1));
}

void TstActionLock::leaseFromBeforeARebootIsTakenOver()
{
    Nodes nodes;
    nodes.setLease(node1, nodes.heldUntil(Nodes::uptime() + 100'000));
    QCOMPARE(Console(nodes, u"ann"_s).done().kind, OutcomeKind::Done);
}

void TstActionLock::damagedLeaseIsTakenOver()
{
    for (const QByteArray &text :
         {QByteArray(), QByteArray("x\n$(touch y)\n"), QByteArray("x"), QByteArray(10'000, '\n')}) {
        Nodes nodes;
        nodes.setLease(node1, text);
        QCOMPARE(Console(nodes, u"ann"_s).done().kind, OutcomeKind::Done);
    }
}

void TstActionLock::atMostOneOfTwoConsolesGetsTheLease()
{
    for (int round = 0; round < 5; ++round) {
        Nodes nodes;
        std::atomic<int> inside = 0, most = 0;
        const auto count = [&](Shell &shell) {
            most = std::max(most.load(), ++inside);
            shell.sleepFor(20ms);
            --inside;
            return Expected<void>();
        };
        Console ann(nodes, u"ann"_s), bob(nodes, u"bob"_s);
        ann.during = bob.during = count;
        const ActionRunPtr a = ann.start(), b = bob.start();
        QVERIFY(QTest::qWaitFor([&] { return a->outcome() && b->outcome(); }, patience));
        QVERIFY(most <= 1);
    }
}

void TstActionLock::anUnreachableNodeIsSkippedWithAWarning()
{
    Nodes nodes;
    nodes.reach.transport(node2)->close();
    Console console(nodes, u"ann"_s);
    QCOMPARE(console.done().kind, OutcomeKind::Done);
    QCOMPARE(console.notes, QStringList({u"action.notLocked"_s}));
}

void TstActionLock::refreshExtendsTheLease()
{
    Nodes nodes;
    ClusterLock lock({{}, {{node1, nodes.lease(node1)}}, u"ann@desk"_s});
    QObject main;
    std::atomic<bool> acquired = false;
    std::thread worker([&] {
        ActionShell shell(main, nodes.reach, {}, {});
        acquired = lock.acquire(shell).has_value();
    });
    QVERIFY(QTest::qWaitFor([&] { return QFile::exists(nodes.lease(node1)); }, patience));
    QVERIFY(QTest::qWaitFor([&] { return acquired.load(); }, patience));
    worker.join();
    // Simulate a lease that has almost expired.
    QList<QByteArray> lines = nodes.leaseText(node1).split('\n');
    lines[1] = QByteArray::number(Nodes::uptime() + 1);
    nodes.setLease(node1, lines.join('\n'));
    lock.refresh(nodes.reach);
    QVERIFY(QTest::qWaitFor(
        [&] {
            return nodes.leaseText(node1).split('\n').value(1).toLongLong() > Nodes::uptime() + 30;
        },
        patience));
}

void TstActionLock::lateRefreshDoesNotRecreateTheLease()
{
    Nodes nodes;
    ClusterLock lock({{}, {{node1, nodes.lease(node1)}}, u"ann@desk"_s});
    QObject main;
    std::atomic<bool> acquired = false;
    std::thread worker([&] {
        ActionShell shell(main, nodes.reach, {}, {});
        acquired = lock.acquire(shell).has_value();
    });
    QVERIFY(QTest::qWaitFor([&] { return acquired.load(); }, patience));
    worker.join();
    QVERIFY(QFile::remove(nodes.lease(node1)));
    lock.refresh(nodes.reach);
    QCOMPARE(nodes.reach.transport(node1)->started, 2);
    QVERIFY(QTest::qWaitFor([&] { return nodes.reach.transport(node1)->alive() == 0; }, patience));
    QVERIFY(nodes.waitForLeaseRelease(node1));
}

void TstActionLock::anActionIsRefusedWhileAnotherProgramHoldsTheLock()
{
    Nodes nodes;
    Console console(nodes, u"ann"_s);
    const QString path = lockFileOf(nodes.folder.filePath(u"ann"_s), u"a/b c"_s);
    QVERIFY(QDir().mkpath(QFileInfo(path).path()));
    QLockFile other(path);
    QVERIFY(other.tryLock());
    const Outcome outcome = console.done();
    QCOMPARE(outcome.kind, OutcomeKind::Refused);
    QVERIFY(!console.executed);
    QVERIFY(nodes.waitForLeaseRelease(node1));
    other.unlock();
    QCOMPARE(console.done().kind, OutcomeKind::Done);
}

void TstActionLock::deadProgramsLockIsTakenOver()
{
    Nodes nodes;
    Console console(nodes, u"ann"_s);
    const QString path = lockFileOf(nodes.folder.filePath(u"ann"_s), u"a/b c"_s);
    QVERIFY(QDir().mkpath(QFileInfo(path).path()));
    QFile file(path); // PID, program, host, as QLockFile writes them
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("4194999\nbinome\n" + QSysInfo::machineHostName().toLocal8Bit() + '\n');
    file.close();
    QCOMPARE(console.done().kind, OutcomeKind::Done);
}

void TstActionLock::readOnlyUserChangesNothing()
{
    Nodes nodes;
    Console console(nodes, u"ann"_s);
    console.runner.setRole(UserRole::Viewer);
    QCOMPARE(console.done().kind, OutcomeKind::Refused);
    QVERIFY(!console.executed);
    QCOMPARE(nodes.reach.transport(node1)->started, 0);
}

void TstActionLock::overrideNeedsAnAdministrator()
{
    Nodes nodes;
    Console console(nodes, u"ann"_s);
    console.plan.needs = UserRole::Administrator;
    console.runner.setRole(UserRole::Operator);
    QCOMPARE(console.done().kind, OutcomeKind::Refused);
    console.runner.setRole(UserRole::Administrator);
    QCOMPARE(console.done().kind, OutcomeKind::Done);
}

BINOME_TEST(TstActionLock)
#include "tst_actionlock.moc"
