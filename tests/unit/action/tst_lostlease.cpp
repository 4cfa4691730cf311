// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionrunner.h"
#include "core/base/clock.h"
#include "tests/testmain.h"
#include "tests/unit/actionconsoles.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTest>
#include <QTimer>

#include <atomic>
#include <memory>

using namespace ActionTests;
using namespace Core;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// As on Linux, the steady clock does not count a suspend.
class LaptopClock final : public Clock
{
public:
    std::chrono::milliseconds elapsed() const override { return std::chrono::seconds(m_awake); }
    QDateTime now() const override
    {
        return QDateTime::fromSecsSinceEpoch(m_awake + m_suspended, Qt::UTC);
    }
    void run(std::chrono::seconds time) { m_awake += time.count(); }
    void suspend(std::chrono::seconds time) { m_suspended += time.count(); }

private:
    std::atomic<qint64> m_awake = 0;
    std::atomic<qint64> m_suspended = 0;
};

// Ann's action has two steps, and pauses in the first one until the test lets it finish.
struct PausedAction {
    PausedAction()
    {
        ann.during = [this](Shell &shell) {
            while (!resumed && shell.sleepFor(5ms)) { }
            return afterPause(shell);
        };
        ann.plan.steps.front().info.pointOfNoReturn = true;
        ann.plan.steps.push_back(step(u"second"_s, [this](Shell &) {
            secondStepRan = true;
            return Expected<void>();
        }));
    }
    bool start()
    {
        run = ann.start();
        return QTest::qWaitFor([this] { return ann.executed.load(); }, patience);
    }
    Outcome finish()
    {
        resumed = true;
        return Rig::waitForRunEnd(run) ? *run->outcome() : Outcome();
    }
    void expireLeases()
    {
        for (const NodeName &node : {node1, node2}) {
            QList<QByteArray> lines = nodes.leaseText(node).split('\n');
            lines[1] = QByteArray::number(Nodes::uptime() - 1);
            nodes.setLease(node, lines.join('\n'));
        }
    }
    void suspend()
    {
        clock->suspend(64s);
        expireLeases();
    }
    bool reboot(const NodeName &node)
    {
        return QFileInfo(nodes.lease(node)).dir().removeRecursively()
            && QDir(nodes.reach.roots.value(node) + u"/var/run"_s).removeRecursively();
    }
    OutcomeKind runSecondConsole()
    {
        Console bob(nodes, u"bob"_s);
        const OutcomeKind kind = bob.done().kind;
        const bool released
            = QTest::qWaitFor([&] { return bob.runner.released().isFinished(); }, patience);
        return released ? kind : OutcomeKind::Unknown;
    }
    // Lets the wait for a reconnection pass quickly.
    void fastForward()
    {
        QObject::connect(&ticker, &QTimer::timeout, &ticker, [this] { clock->run(1s); });
        ticker.start(10ms);
    }

    Nodes nodes;
    std::shared_ptr<LaptopClock> clock = std::make_shared<LaptopClock>();
    std::function<Expected<void>(Shell &)> afterPause = ok;
    std::atomic<bool> resumed = false;
    std::atomic<bool> secondStepRan = false;
    Console ann{nodes, u"ann"_s, nullptr, clock};
    ActionRunPtr run;
    QTimer ticker;
};

bool names(const Outcome &outcome, const QString &holder)
{
    return outcome.error && logText(outcome.error->what).contains(holder);
}
} // namespace

class TstLostLease : public QObject
{
    Q_OBJECT
private slots:
    void stopsBeforeTheNextStepAndNamesTheHolder()
    {
        PausedAction action;
        QVERIFY(action.start());
        const QByteArray bobsLease = action.nodes.heldUntil(Nodes::uptime() + 50);
        action.nodes.setLease(node2, bobsLease);
        const Outcome outcome = action.finish();
        QVERIFY(!action.secondStepRan);
        QCOMPARE(outcome.kind, OutcomeKind::Failed);
        QCOMPARE(outcome.step, 1);
        QVERIFY(names(outcome, u"bob@office"_s));
        QVERIFY(action.nodes.waitForLeaseRelease(node1));
        QCOMPARE(action.nodes.leaseText(node2), bobsLease);
    }

    void stopsIfAnotherConsoleActedAndFinishedDuringASuspend()
    {
        PausedAction action;
        QVERIFY(action.start());
        action.suspend();
        QCOMPARE(action.runSecondConsole(), OutcomeKind::Done);
        QVERIFY(names(action.finish(), u"bob@desk"_s));
        QVERIFY(!action.secondStepRan);
    }

    // An older release leaves no record of the holder either.
    void stopsIfTheLeaseFileWasRemoved()
    {
        PausedAction action;
        QVERIFY(action.start());
        QVERIFY(QFile::remove(action.nodes.lease(node1)));
        const Outcome outcome = action.finish();
        QCOMPARE(outcome.kind, OutcomeKind::Failed);
        QVERIFY(!names(outcome, u"ann@desk"_s));
        QVERIFY(!action.secondStepRan);
    }

    void isRefusedIfTheLeaseIsLostWhilePlanning()
    {
        PausedAction action;
        action.nodes.reach.holdFresh = true;
        action.run = action.ann.start();
        QVERIFY(QTest::qWaitFor([&] { return action.nodes.reach.freshAsked > 0; }, patience));
        action.nodes.setLease(node1, action.nodes.heldUntil(Nodes::uptime() + 50));
        action.nodes.reach.resolveFreshSnapshots();
        QCOMPARE(action.finish().kind, OutcomeKind::Refused);
        QVERIFY(!action.ann.executed);
    }

    void stopsBetweenTheCommandsOfAStep()
    {
        PausedAction action;
        const QString marker = action.nodes.folder.filePath(u"marker"_s);
        action.afterPause = [marker](Shell &sh) {
            return doneBy(sh.run(node1, shell(u"touch \"$1\""_s, {marker})));
        };
        QVERIFY(action.start());
        action.suspend();
        QCOMPARE(action.runSecondConsole(), OutcomeKind::Done);
        const Outcome outcome = action.finish();
        QVERIFY(!QFile::exists(marker));
        QCOMPARE(outcome.step, 0);
        QVERIFY(names(outcome, u"bob@desk"_s));
    }

    void aStepThatStoppedHalfwayFailsWithoutVerification()
    {
        PausedAction action;
        action.afterPause = [&action](Shell &sh) {
            const Expected<void> first = doneBy(sh.run(node1, shell(u"true"_s)));
            action.suspend();
            action.reboot(node1);
            action.reboot(node2);
            return first.and_then([&] { return doneBy(sh.run(node1, shell(u"true"_s))); });
        };
        QVERIFY(action.start());
        const Outcome outcome = action.finish();
        QCOMPARE(outcome.kind, OutcomeKind::Failed);
        QCOMPARE(outcome.step, 0);
    }

    void sendsNoPowerCommandAfterTheLoss()
    {
        PausedAction action;
        action.afterPause = [](Shell &sh) { return sh.setPower({node2}, PowerState::Off); };
        QVERIFY(action.start());
        action.suspend();
        QCOMPARE(action.runSecondConsole(), OutcomeKind::Done);
        const Outcome outcome = action.finish();
        QCOMPARE(outcome.kind, OutcomeKind::Failed);
        QCOMPARE(outcome.step, 0);
    }

    void skipsTheRecoveryStepAndWarns()
    {
        PausedAction action;
        action.ann.plan.steps.back().info.isRecoveryStep = true;
        action.afterPause
            = [](Shell &) -> Expected<void> { return failure(ErrorKind::CommandFailed, {}); };
        QVERIFY(action.start());
        action.suspend();
        QCOMPARE(action.runSecondConsole(), OutcomeKind::Done);
        QCOMPARE(action.finish().step, 0);
        QVERIFY(!action.secondStepRan);
        QCOMPARE(action.ann.notes,
                 QStringList({u"action.waybackSkipped"_s, u"action.leaseLost"_s}));
    }

    void stopsIfNoNodeIsReachableAfterASuspend()
    {
        PausedAction action;
        QVERIFY(action.start());
        action.suspend();
        action.nodes.reach.transport(node1)->close();
        action.nodes.reach.transport(node2)->close();
        action.fastForward();
        QCOMPARE(action.finish().kind, OutcomeKind::Failed);
        QVERIFY(!action.secondStepRan);
    }

    void stopsIfBothNodesRebootedDuringASuspend()
    {
        PausedAction action;
        QVERIFY(action.start());
        action.suspend();
        QVERIFY(action.reboot(node1) && action.reboot(node2));
        action.fastForward();
        QCOMPARE(action.finish().kind, OutcomeKind::Failed);
        QVERIFY(!action.secondStepRan);
    }

    void renewsAnExpiredLeaseThatNoOtherConsoleTook()
    {
        PausedAction action;
        qint64 leaseEnd = 0;
        action.ann.plan.steps.back().verify = [&](Shell &) {
            leaseEnd = action.nodes.leaseText(node1).split('\n').value(1).toLongLong();
            return Expected<void>();
        };
        QVERIFY(action.start());
        action.suspend();
        const qint64 resumedAt = Nodes::uptime();
        QCOMPARE(action.finish().kind, OutcomeKind::Done);
        QVERIFY(leaseEnd > resumedAt + 30);
    }

    void continuesAfterASuspendIfOneNodeConfirms()
    {
        PausedAction action;
        QVERIFY(action.start());
        action.suspend();
        action.nodes.reach.transport(node2)->close();
        QCOMPARE(action.finish().kind, OutcomeKind::Done);
    }

    void continuesIfANodeHangs()
    {
        PausedAction action;
        QVERIFY(action.start());
        action.nodes.reach.transport(node2)->setStalled(true);
        QCOMPARE(action.finish().kind, OutcomeKind::Done);
    }

    void continuesIfBothNodesArePoweredOff()
    {
        PausedAction action;
        QVERIFY(action.start());
        action.nodes.reach.transport(node1)->close();
        action.nodes.reach.transport(node2)->close();
        QCOMPARE(action.finish().kind, OutcomeKind::Done);
    }

    void restoresTheLeaseOnARebootedNode()
    {
        PausedAction action;
        action.ann.plan.steps.back().verify = [&](Shell &sh) {
            while (!action.nodes.leaseText(node2).contains("ann@desk")) {
                if (!sh.sleepFor(5ms))
                    return Expected<void>(failure(ErrorKind::Timeout, {}));
            }
            return Expected<void>();
        };
        QVERIFY(action.start());
        QVERIFY(action.reboot(node2));
        QCOMPARE(action.finish().kind, OutcomeKind::Done);
    }

    void continuesIfARefusedConsoleBrieflyHeldARebootedNode()
    {
        PausedAction action;
        QVERIFY(action.start());
        QVERIFY(action.reboot(node1));
        QCOMPARE(action.runSecondConsole(), OutcomeKind::Refused);
        QCOMPARE(action.finish().kind, OutcomeKind::Done);
    }
};

BINOME_TEST(TstLostLease)
#include "tst_lostlease.moc"
