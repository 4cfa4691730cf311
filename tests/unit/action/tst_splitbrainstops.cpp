// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"
#include "tests/testmain.h"
#include "tests/unit/splitsample.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Sample;

namespace
{
// How many steps come before the one that cannot be taken back.
int stepsBefore(const ActionPlan &plan)
{
    int count = 0;
    while (!plan.steps[size_t(count)].info.pointOfNoReturn)
        ++count;
    return count;
}
} // namespace

// What ends a repair before anything is thrown away, and what does not.
class TstSplitBrainStops : public QObject
{
    Q_OBJECT
private slots:
    void cancelledBeforeAnythingIsThrownAway_data();
    void cancelledBeforeAnythingIsThrownAway();
    void aLinkCutAtAnyStepStopsThere_data();
    void aLinkCutAtAnyStepStopsThere();
    void changedRolesStopIt_data();
    void changedRolesStopIt();
    void aSecondSplitBrainIsTold();
    void aSilentSideIsNotTakenForGood();
    void aMissingAnswerIsAskedForAgain();
    void guestsThatAreNotToldOnceAreAskedForAgain();
    void aNewVolumeStopsIt();
    void noRoomStopsIt();
    void aCopyOfAnEarlierRepairStopsIt();
    void aShortCopyStopsIt();
    void noSecondPrimaryWithoutTheLink();
    void aKeptSideThatWaitsNoMoreStopsIt();
};

void TstSplitBrainStops::cancelledBeforeAnythingIsThrownAway_data()
{
    QTest::addColumn<int>("at");
    const int steps = stepsBefore(planSplitBrain(saving(2), bothWrote()));
    for (int i = 0; i <= steps; ++i)
        QTest::addRow("step %d", i) << i;
}

void TstSplitBrainStops::cancelledBeforeAnythingIsThrownAway()
{
    QFETCH(int, at);
    FakeShell shell(bothWrote());
    giveRoom(shell);
    const FakeRun run = runPlan(planSplitBrain(saving(2), bothWrote()), shell, at);
    QCOMPARE(run.step, at);
    QCOMPARE(run.error->kind, ErrorKind::Cancelled);
    QVERIFY(!shell.sent.contains(discard));
    QCOMPARE(shell.side(node(2), QStringLiteral("r1")).counters.outOfSync,
             std::optional(Bytes{3 * mib}));
}

void TstSplitBrainStops::aLinkCutAtAnyStepStopsThere_data()
{
    QTest::addColumn<int>("victim"); // whose link is cut
    QTest::addColumn<int>("at");
    const int steps = int(planSplitBrain(saving(2), bothWrote()).steps.size());
    for (const int id : {1, 2}) {
        for (int i = 0; i < steps; ++i)
            QTest::addRow("node%d, step %d", id, i) << id << i;
    }
}

// Whichever step it is: it stops there or goes on, and is never told as done when the last step
// could not be seen; before the discard nothing is thrown away.
void TstSplitBrainStops::aLinkCutAtAnyStepStopsThere()
{
    QFETCH(int, victim);
    QFETCH(int, at);
    const ActionPlan plan = planSplitBrain(saving(2), bothWrote());
    FakeShell shell(bothWrote());
    giveRoom(shell);
    ActionPlan cut = plan;
    cut.steps[size_t(at)].execute
        = [execute = plan.steps[size_t(at)].execute, node = node(victim)](Shell &to) {
              static_cast<FakeShell &>(to).cut << node;
              return execute(to);
          };
    const FakeRun run = runPlan(cut, shell);
    const int last = int(plan.steps.size()) - 1;
    if (victim == 2) {
        QCOMPARE(run.step, at);
        QVERIFY(!run.done());
    } else {
        QVERIFY(run.step >= at);
        QVERIFY(!run.done() || at >= last - 2); // what is left is done on node2 alone
    }
    if (at <= stepsBefore(plan))
        QVERIFY(!shell.sent.contains(discard));
}

void TstSplitBrainStops::changedRolesStopIt_data()
{
    QTest::addColumn<int>("what");
    int row = 0;
    for (const char *name :
         {"the victim is Primary again", "the kept side is Secondary now",
          "the kept copy is poor now", "they are connected now", "a guest started on the victim",
          "the victim fell silent", "the kept side fell silent"})
        QTest::newRow(name) << row++;
}

void TstSplitBrainStops::changedRolesStopIt()
{
    QFETCH(int, what);
    const ActionPlan plan = planSplitBrain(wish(2), split());
    FakeShell shell(split());
    const QString name = QStringLiteral("r1");
    const std::function<void(FakeShell &)> changes[]{
        [name](FakeShell &to) { to.side(node(2), name).role = Role::Primary; },
        [name](FakeShell &to) { to.side(node(1), name).role = Role::Secondary; },
        [name](FakeShell &to) { to.side(node(1), name).disk = DiskState::Inconsistent; },
        [name](FakeShell &to) {
            to.side(node(1), name).peers.first().connection = DrbdConnection::Connected;
        },
        [](FakeShell &to) { to.picture.machines[node(2)].running.value->ids << 100; },
        [](FakeShell &to) { to.cut << node(2); },
        [](FakeShell &to) { to.cut << node(1); },
    };
    // Just before the destructive command, after the step that reads the roles.
    ActionPlan changed = plan;
    const auto at = size_t(stepsBefore(plan));
    changed.steps[at].execute
        = [execute = plan.steps[at].execute, change = changes[what]](Shell &to) {
              change(static_cast<FakeShell &>(to));
              return execute(to);
          };
    const FakeRun run = runPlan(changed, shell);
    QCOMPARE(run.step, int(at));
    QVERIFY(!run.done());
    QVERIFY(!shell.sent.contains(discard));
}

void TstSplitBrainStops::aSecondSplitBrainIsTold()
{
    const ActionPlan plan = planSplitBrain(wish(2), split());
    FakeShell shell(split());
    shell.beforeLook = [](FakeShell &to) {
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
    QVERIFY2(why(run).contains("new split brain"), why(run).constData());
    QVERIFY(!shell.sent.contains(QStringLiteral("node2# drbdadm primary r1")));
}

void TstSplitBrainStops::aSilentSideIsNotTakenForGood()
{
    FakeShell shell(split());
    shell.beforeLook = [](FakeShell &to) {
        if (to.sent.contains(QStringLiteral("node1# drbdadm connect r1")) && to.cut.isEmpty()
            && to.looks > 6)
            to.cut << node(1);
    };
    const FakeRun run = runPlan(planSplitBrain(wish(2), split()), shell);
    QVERIFY(!run.done());
    QVERIFY(!shell.sent.contains(QStringLiteral("node2# drbdadm primary r1")));
}

// A busy node misses a beat now and then: nothing is known by it, and nothing is lost by asking.
void TstSplitBrainStops::aMissingAnswerIsAskedForAgain()
{
    FakeShell shell(split());
    shell.patience = 1000;
    shell.beforeLook = [](FakeShell &to) {
        to.cut.clear();
        if (to.looks % 2 == 1)
            to.cut << node(to.looks % 4 == 1 ? 1 : 2);
    };
    shell.beforeCommand = [](FakeShell &to, const QString &) { to.cut.clear(); };
    const FakeRun run = runPlan(planSplitBrain(wish(2), split()), shell);
    QVERIFY2(run.done(), why(run).constData());
}

// A question that timed out on a slow node is no guest that runs.
void TstSplitBrainStops::guestsThatAreNotToldOnceAreAskedForAgain()
{
    FakeShell shell(split());
    const auto told = shell.picture.machines[node(2)].running;
    shell.beforeLook = [&told](FakeShell &to) {
        auto &running = to.picture.machines[node(2)].running;
        running = told;
        if (to.looks % 2 == 1)
            running.value.reset();
    };
    const FakeRun run = runPlan(planSplitBrain(wish(2), split()), shell);
    QVERIFY2(run.done(), why(run).constData());
}

void TstSplitBrainStops::aNewVolumeStopsIt()
{
    FakeShell shell(split());
    *shell.picture.machines[node(2)].logicalVolumes.value
        << logicalVolume("vm-109-disk-1", "r1vg", false);
    const FakeRun run = runPlan(planSplitBrain(wish(2), split()), shell);
    QCOMPARE(run.step, 0);
    QVERIFY2(why(run).contains("vm-109-disk-1"), why(run).constData());
}

void TstSplitBrainStops::noRoomStopsIt()
{
    FakeShell shell(bothWrote());
    giveRoom(shell);
    shell.answers[QStringLiteral("df -P -k -- /var/saved")]
        = {0,
           "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda3 99 9 90 10% /\n",
           {},
           {}};
    const FakeRun run = runPlan(planSplitBrain(saving(2), bothWrote()), shell);
    QCOMPARE(run.error->kind, ErrorKind::Refused);
    QVERIFY(shell.sent.filter(QStringLiteral("# clusvcadm ")).isEmpty()); // nobody was stopped
}

void TstSplitBrainStops::aCopyOfAnEarlierRepairStopsIt()
{
    const QString file = QStringLiteral("/var/saved/r1-node2-r1vg-vm-101-disk-1.raw");
    FakeShell shell(bothWrote());
    giveRoom(shell);
    shell.answers[QStringLiteral("test '!' -e ") + file] = {1, {}, {}, {}};
    const FakeRun run = runPlan(planSplitBrain(saving(2), bothWrote()), shell);
    QVERIFY2(why(run).contains(file.toUtf8()), why(run).constData());
    QVERIFY(shell.sent.filter(QStringLiteral("# clusvcadm ")).isEmpty()); // nobody was stopped
    QVERIFY(shell.sent.filter(QStringLiteral("# ls ")).isEmpty()); // nor is the folder told
}

void TstSplitBrainStops::aShortCopyStopsIt()
{
    FakeShell shell(bothWrote());
    giveRoom(shell);
    shell.answers[QStringLiteral("stat -c %s -- /var/saved/r1-node2-r1vg-vm-101-disk-1.raw")]
        = {0, "4096\n", {}, {}};
    const FakeRun run = runPlan(planSplitBrain(saving(2), bothWrote()), shell);
    QVERIFY(!run.done());
    QVERIFY(!shell.sent.contains(QStringLiteral("node2# vgchange -an r1vg")));
}

// Two Primaries that are not connected are the next split brain.
void TstSplitBrainStops::noSecondPrimaryWithoutTheLink()
{
    ActionPlan plan = planSplitBrain(wish(2), split());
    for (Step &step : plan.steps) {
        if (step.info.preview != QStringLiteral("drbdadm primary r1"))
            continue;
        step.execute = [execute = step.execute](Shell &to) {
            for (const int id : {1, 2})
                static_cast<FakeShell &>(to)
                    .side(node(id), QStringLiteral("r1"))
                    .peers.first()
                    .connection
                    = waits;
            return execute(to);
        };
    }
    FakeShell shell(split());
    const FakeRun run = runPlan(plan, shell);
    QVERIFY(!run.done());
    QVERIFY(!shell.sent.contains(QStringLiteral("node2# drbdadm primary r1")));
}

// The plan counts on the kept side to connect by itself; it met its peer meanwhile and refused it.
void TstSplitBrainStops::aKeptSideThatWaitsNoMoreStopsIt()
{
    ClusterSnapshot s = split();
    part(s, 1, waits, waits);
    FakeShell shell(s);
    shell.beforeCommand = [](FakeShell &to, const QString &line) {
        if (line == QStringLiteral("drbdadm secondary r1"))
            to.side(node(1), QStringLiteral("r1")).peers.first().connection = alone;
    };
    const FakeRun run = runPlan(planSplitBrain(wish(2), s), shell);
    QVERIFY(!run.done());
    QVERIFY2(run.error->kind == ErrorKind::Stale, why(run).constData());
    QVERIFY(shell.sent.filter(QStringLiteral("--discard-my-data")).isEmpty());
}

BINOME_TEST(TstSplitBrainStops)
#include "tst_splitbrainstops.moc"
