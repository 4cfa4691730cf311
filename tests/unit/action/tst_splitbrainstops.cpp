// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"
#include "core/model/health/problemverdict.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
// The number of steps before the irreversible one.
int stepsBefore(const ActionPlan &plan)
{
    int count = 0;
    while (!plan.steps[size_t(count)].info.pointOfNoReturn)
        ++count;
    return count;
}
} // namespace

// The conditions that abort a repair before any data is discarded, and those that do not.
class TstSplitBrainStops : public QObject
{
    Q_OBJECT
private slots:
    void cancelBeforeTheDiscardLosesNothing_data();
    void cancelBeforeTheDiscardLosesNothing();
    void aLostLinkAtAnyStepIsSafe_data();
    void aLostLinkAtAnyStepIsSafe();
    void changedRolesAbortTheRepair_data();
    void changedRolesAbortTheRepair();
    void aSecondSplitBrainIsReported();
    void anUnreachableSideIsNotAssumedHealthy();
    void aMissedPollIsRetried();
    void aFailedGuestProbeIsRetried();
    void aNewVolumeAbortsTheRepair();
    void aCopyFromAnEarlierRepairAbortsTheRepair();
    void aTruncatedCopyAbortsTheRepair();
    void noSecondPrimaryWithoutTheLink();
    void aKeptSideThatStoppedWaitingIsConnected();
    void aResyncInTheWrongDirectionIsDisconnected();
    void anUnobservedReverseResyncFailsVerification();
    void aChangedChecksumLeavesALastingWarning();
    void aReverseResyncThatCannotBeStoppedAsksForHelp();
    void aVictimThatNeverConnectsIsNotLeftWaiting();
    void aNewGenerationOfTheVictimStopsTheDiscard();
    void differentVolumeGroupsAreNotDone();
};

void TstSplitBrainStops::cancelBeforeTheDiscardLosesNothing_data()
{
    QTest::addColumn<int>("at");
    const int steps = stepsBefore(planRepair(saving(2), bothWrote()));
    for (int i = 0; i <= steps; ++i)
        QTest::addRow("step %d", i) << i;
}

void TstSplitBrainStops::cancelBeforeTheDiscardLosesNothing()
{
    QFETCH(int, at);
    RepairShell shell(bothWrote());
    const FakeRun run = runPlan(planRepair(saving(2), bothWrote()), shell, at);
    QCOMPARE(run.step, at);
    QCOMPARE(run.error->kind, ErrorKind::Cancelled);
    QVERIFY(!shell.sent.contains(discard));
    QCOMPARE(shell.side(node(2), QStringLiteral("r1")).counters.outOfSync,
             std::optional(Bytes{3 * mib}));
}

void TstSplitBrainStops::aLostLinkAtAnyStepIsSafe_data()
{
    QTest::addColumn<int>("victim"); // the node whose link is cut
    QTest::addColumn<int>("at");
    const int steps = int(planRepair(saving(2), bothWrote()).steps.size());
    for (const int id : {1, 2}) {
        for (int i = 0; i < steps; ++i)
            QTest::addRow("node%d, step %d", id, i) << id << i;
    }
}

// At any step, the repair either stops or continues. It never reports success unless the last step
// was verified, and it loses no data before the discard step.
void TstSplitBrainStops::aLostLinkAtAnyStepIsSafe()
{
    QFETCH(int, victim);
    QFETCH(int, at);
    const ActionPlan plan = planRepair(saving(2), bothWrote());
    RepairShell shell(bothWrote());
    ActionPlan cut = plan;
    cut.steps[size_t(at)].execute
        = [&shell, execute = plan.steps[size_t(at)].execute, node = node(victim)](Shell &to) {
              shell.cut << node;
              return execute(to);
          };
    const FakeRun run = runPlan(cut, shell);
    QVERIFY(!run.done());
    QVERIFY(run.step >= at);
    if (at <= stepsBefore(plan))
        QVERIFY(!shell.sent.contains(discard));
}

void TstSplitBrainStops::changedRolesAbortTheRepair_data()
{
    QTest::addColumn<int>("what");
    int row = 0;
    for (const char *name :
         {"the victim is Primary again", "the kept copy is poor now", "they are connected now",
          "something wrote on the victim", "the victim fell silent", "the kept side fell silent"})
        QTest::newRow(name) << row++;
}

void TstSplitBrainStops::changedRolesAbortTheRepair()
{
    QFETCH(int, what);
    const ActionPlan plan = planRepair(discarding(2), split());
    RepairShell shell(split());
    const QString name = QStringLiteral("r1");
    const std::function<void(FakeShell &)> changes[]{
        [name](FakeShell &to) { to.side(node(2), name).role = Role::Primary; },
        [name](FakeShell &to) { to.side(node(1), name).disk = DiskState::Inconsistent; },
        [name](FakeShell &to) {
            to.side(node(1), name).peers.first().connection = DrbdConnection::Connected;
        },
        [name](FakeShell &to) { to.side(node(2), name).counters.dw = 70000; },
        [](FakeShell &to) { to.cut << node(2); },
        [](FakeShell &to) { to.cut << node(1); },
    };
    // The roles change after the step that reads them, just before the destructive command.
    ActionPlan changed = plan;
    const auto at = size_t(stepsBefore(plan));
    changed.steps[at].execute
        = [&shell, execute = plan.steps[at].execute, change = changes[what]](Shell &to) {
              change(shell);
              return execute(to);
          };
    const FakeRun run = runPlan(changed, shell);
    QCOMPARE(run.step, int(at));
    QVERIFY(!run.done());
    QVERIFY(!shell.sent.contains(discard));
}

void TstSplitBrainStops::aSecondSplitBrainIsReported()
{
    const ActionPlan plan = planRepair(discarding(2), split());
    RepairShell shell(split());
    shell.beforeEachPoll = [](FakeShell &to) {
        const QString name = QStringLiteral("r1");
        if (to.side(node(2), name).peers.first().connection == DrbdConnection::SyncTarget) {
            for (const int id : {1, 2}) {
                to.side(node(id), name).peers.first().connection = alone;
                to.side(node(id), name).peers.first().sync.reset();
            }
        }
    };
    const FakeRun run = runPlan(plan, shell);
    QVERIFY(!run.done());
    QVERIFY2(describeFakeRun(run).contains("new split brain"), describeFakeRun(run).constData());
    QVERIFY(!shell.sent.contains(QStringLiteral("node2# drbdadm primary r1")));
}

void TstSplitBrainStops::anUnreachableSideIsNotAssumedHealthy()
{
    RepairShell shell(split());
    shell.beforeEachPoll = [](FakeShell &to) {
        if (to.sent.contains(discard) && to.cut.isEmpty())
            to.cut << node(1);
    };
    const FakeRun run = runPlan(planRepair(discarding(2), split()), shell);
    QVERIFY(!run.done());
    QVERIFY(!shell.sent.contains(QStringLiteral("node2# drbdadm primary r1")));
}

// A busy node occasionally misses a poll. That proves nothing, and a retry is harmless.
void TstSplitBrainStops::aMissedPollIsRetried()
{
    RepairShell shell(split());
    shell.patience = 1000;
    shell.beforeEachPoll = [](FakeShell &to) {
        to.cut.clear();
        if (to.pollCount % 2 == 1)
            to.cut << node(to.pollCount % 4 == 1 ? 1 : 2);
    };
    shell.beforeCommand = [](FakeShell &to, const QString &) { to.cut.clear(); };
    const FakeRun run = runPlan(planRepair(discarding(2), split()), shell);
    QVERIFY2(run.done(), describeFakeRun(run).constData());
}

// A probe that timed out on a slow node does not mean that a guest is running.
void TstSplitBrainStops::aFailedGuestProbeIsRetried()
{
    RepairShell shell(split());
    const auto reported = shell.snap.machines[node(2)].running;
    shell.beforeEachPoll = [&reported](FakeShell &to) {
        auto &running = to.snap.machines[node(2)].running;
        running = reported;
        if (to.pollCount % 2 == 1)
            running.value.reset();
    };
    const FakeRun run = runPlan(planRepair(discarding(2), split()), shell);
    QVERIFY2(run.done(), describeFakeRun(run).constData());
}

void TstSplitBrainStops::aNewVolumeAbortsTheRepair()
{
    RepairShell shell(split());
    *shell.snap.machines[node(2)].logicalVolumes.value
        << logicalVolume("vm-109-disk-1", "r1vg", false);
    const FakeRun run = runPlan(planRepair(discarding(2), split()), shell);
    QCOMPARE(run.step, 0);
    QVERIFY2(describeFakeRun(run).contains("vm-109-disk-1"), describeFakeRun(run).constData());
}

void TstSplitBrainStops::aCopyFromAnEarlierRepairAbortsTheRepair()
{
    const QString file = QStringLiteral("/var/saved/r1-node2-r1vg-vm-101-disk-1.raw");
    RepairShell shell(bothWrote());
    shell.answers[QStringLiteral("test '!' -e ") + file] = {1, {}, {}, {}};
    const FakeRun run = runPlan(planRepair(saving(2), bothWrote()), shell);
    QVERIFY2(describeFakeRun(run).contains(file.toUtf8()), describeFakeRun(run).constData());
    QVERIFY(shell.sent.filter(QStringLiteral("# clusvcadm ")).isEmpty()); // no guest was stopped
    QVERIFY(shell.sent.filter(QStringLiteral("of=")).isEmpty());
    // The folder's contents are not listed.
    QCOMPARE(shell.sent.filter(QStringLiteral("# ls ")).filter(QStringLiteral("/var/saved")),
             QStringList{QStringLiteral("node2# ls -ldn /var/saved")});
}

void TstSplitBrainStops::aTruncatedCopyAbortsTheRepair()
{
    RepairShell shell(bothWrote());
    shell.answers[QStringLiteral("stat -c %s -- /var/saved/r1-node2-r1vg-vm-101-disk-1.raw")]
        = {0, "4096\n", {}, {}};
    const FakeRun run = runPlan(planRepair(saving(2), bothWrote()), shell);
    QVERIFY(!run.done());
    QVERIFY(!shell.sent.contains(QStringLiteral("node2# vgchange -an r1vg")));
}

// Two disconnected Primaries would cause another split brain.
void TstSplitBrainStops::noSecondPrimaryWithoutTheLink()
{
    RepairShell shell(split());
    ActionPlan plan = planRepair(discarding(2), split());
    for (Step &step : plan.steps) {
        if (step.info.preview != QStringLiteral("drbdadm primary r1"))
            continue;
        step.execute = [&shell, execute = step.execute](Shell &to) {
            for (const int id : {1, 2})
                shell.side(node(id), QStringLiteral("r1")).peers.first().connection = waits;
            return execute(to);
        };
    }
    const FakeRun run = runPlan(plan, shell);
    QVERIFY(!run.done());
    QVERIFY(!shell.sent.contains(QStringLiteral("node2# drbdadm primary r1")));
}

// The kept side contacted its peer after planning, and refused the connection.
void TstSplitBrainStops::aKeptSideThatStoppedWaitingIsConnected()
{
    ClusterSnapshot s = split();
    disconnectDrbd(s, 1, waits, alone);
    RepairShell shell(s);
    shell.before(u"drbdadm secondary"_s, [&shell] { peerIn(shell.snap, 1, 1).connection = alone; });
    VERIFY_DONE(shell.repair(discarding(2)));
    QVERIFY(shell.hasSent("node1# drbdadm connect r1"));
}

void TstSplitBrainStops::aResyncInTheWrongDirectionIsDisconnected()
{
    RepairShell shell;
    shell.reverses = true;
    VERIFY_FAILS(shell.repair(), "began to overwrite r1 on node1");
    QVERIFY(shell.hasSent("node1# drbdadm disconnect r1"));
    QCOMPARE(peerIn(shell.snap, 1, 1).connection, alone);
    QCOMPARE(peerIn(shell.snap, 2, 1).connection, alone);
    QCOMPARE(repairNotices(shell.snap).value(0).kind, ProblemKind::KeptChanged);
}

// A short resync can end between two polls.
void TstSplitBrainStops::anUnobservedReverseResyncFailsVerification()
{
    RepairShell shell;
    shell.before(u"get-gi"_s, [&shell, victim = shell.uuids[node(2)]] {
        if (shell.sent.contains(discard))
            shell.uuids[node(1)] = victim;
    });
    VERIFY_FAILS(shell.repair(), "wrong direction");
    QCOMPARE(repairNotices(shell.snap).value(0).kind, ProblemKind::KeptChanged);
}

void TstSplitBrainStops::aChangedChecksumLeavesALastingWarning()
{
    RepairShell shell;
    shell.before(u"--discard-my-data"_s, [&shell] { shell.write(node(1), disk101, "damaged"); });
    VERIFY_FAILS(shell.repair(), "r1vg/vm-101-disk-1 on node1 changed");
    VERIFY_DONE(shell.repair({.resource = r1}));
    const Verdict data = verdictOf(repairNotices(shell.snap).value(0));
    QCOMPARE(data.state, VerdictState::Bad);
    QCOMPARE(rendered(data.headline), u"Unexpected data change in r1"_s);
    QVERIFY(!savedVersions(shell.snap).constFirst().isRecommended());
}

void TstSplitBrainStops::aReverseResyncThatCannotBeStoppedAsksForHelp()
{
    RepairShell shell;
    shell.reverses = true;
    shell.before(u"--discard-my-data"_s,
                 [&shell] { shell.answers[u"drbdadm disconnect r1"_s].exitCode = 10; });
    VERIFY_FAILS(shell.repair(), "Disconnect the resource manually now");
    QCOMPARE(repairNotices(shell.snap).value(0).kind, ProblemKind::KeptChanged);
}

// It would be overwritten whenever the link returns.
void TstSplitBrainStops::aVictimThatNeverConnectsIsNotLeftWaiting()
{
    RepairShell shell;
    shell.before(u"--discard-my-data"_s, [&shell] { peerIn(shell.snap, 1, 1).connection = alone; });
    VERIFY_FAILS(shell.repair(), "failed to connect");
    QCOMPARE(peerIn(shell.snap, 2, 1).connection, alone);
}

// The nodes have connected and split again, so the saved copy lacks the later writes.
void TstSplitBrainStops::aNewGenerationOfTheVictimStopsTheDiscard()
{
    RepairShell shell;
    shell.before(u"drbdadm outdate"_s, [&shell] { shell.uuids[node(2)] = "C4C4C4C4C4C4C4C4"; });
    QVERIFY(!shell.repair().done());
    QVERIFY(shell.hasSent("drbdadm outdate"));
    QVERIFY(!shell.hasSent("--discard-my-data") && !shell.hasSent("invalidate"));
}

void TstSplitBrainStops::differentVolumeGroupsAreNotDone()
{
    RepairShell shell(split());
    shell.before(u"vgscan"_s, [&shell] {
        for (VolumeGroup &group : shell.snap.machines[node(2)].volumeGroups.value.value())
            ++group.seqno;
    });
    VERIFY_FAILS(shell.repair(discarding(2)), "volume groups on node2 and node1 differ");
}

BINOME_TEST(TstSplitBrainStops)
#include "tst_splitbrainstops.moc"
