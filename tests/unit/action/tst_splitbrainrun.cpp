// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/dismissplans.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/model/health/savedcopies.h"
#include "core/stack/pve3/clusvcadm.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
QStringList withoutReadOnlyCommands(const QStringList &sent)
{
    static const QRegularExpression report(
        u"# (lvs|vgs|cat|drbdsetup|drbdadm get-gi) |sha256sum"_s);
    QStringList left;
    for (const QString &line : sent) {
        if (!line.contains(report))
            left << line;
    }
    return left;
}

void setOwner(ClusterSnapshot &s, int guest, int owner)
{
    for (const int id : {1, 2}) {
        for (HaService &service : s.machines[node(id)].ha.value->services) {
            if (service.guest == guest)
                service.owner = node(owner);
        }
    }
}

void takeOutOfHa(ClusterSnapshot &s, int guest, int home)
{
    for (const int id : {1, 2}) {
        s.machines[node(id)].ha.value->services.removeIf(
            [guest](const HaService &one) { return one.guest == guest; });
        for (VmPlacement &placement : *s.machines[node(id)].placements.value) {
            if (placement.id == guest)
                placement.node = node(home);
        }
    }
    s.configuration->haGuests.removeIf([guest](const HaGuest &one) { return one.vmid == guest; });
}

const QString endsProcess
    = QStringLiteral("start-stop-daemon --stop --retry TERM/60/KILL/5 --pidfile "
                     "/var/run/qemu-server/101.pid --name kvm");
} // namespace

class TstSplitBrainRun : public QObject
{
    Q_OBJECT
private slots:
    void stepsFollowTheStandardProcedure();
    void aWaitingSideReconnectsAutomatically();
    void eachReleaseGetsItsOwnSyntax();
    void rgmanagerOutputIsInterpreted();
    void aGuestOutsideHaIsShutDown();
    void aDuplicateGuestKeepsRunningOnTheKeptSide_data();
    void aDuplicateGuestKeepsRunningOnTheKeptSide();
    void aSingleProcessIsNotMistakenForADuplicate();
    void aNonHaGuestRestartsOnItsConfiguredNode();
    void aGuestWithOnlyAStrayProcessIsAlsoDisabled();
    void aGuestOnTheKeptSideIsNotStartedTwice();
    void aVolumeIsCopiedInChunks();
    void aRepairSavesTheVictimAndKeepsTheOtherSide();
    void volumesToSaveAreChosenAfterTheGuestsStop();
    void anInterruptedRepairIsFinishedFromTheRecord_data();
    void anInterruptedRepairIsFinishedFromTheRecord();
};

void TstSplitBrainRun::stepsFollowTheStandardProcedure()
{
    const ActionPlan plan = planRepair(discarding(2), split());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    RepairShell shell(split());
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), describeFakeRun(run).constData());
    QCOMPARE(withoutReadOnlyCommands(shell.sent),
             QStringList({QStringLiteral("node2# vgchange -an r1vg"),
                          QStringLiteral("node2# drbdadm secondary r1"),
                          QStringLiteral("node2# drbdadm outdate r1"),
                          QStringLiteral("node1# drbdadm connect r1"), discard,
                          QStringLiteral("node2# drbdadm primary r1"),
                          QStringLiteral("node2# vgscan")}));
    const QString name = QStringLiteral("r1");
    for (const int id : {1, 2}) {
        QCOMPARE(shell.side(node(id), name).disk, DiskState::UpToDate);
        QCOMPARE(shell.side(node(id), name).role, Role::Primary);
        QCOMPARE(shell.side(node(id), name).peers.first().connection, DrbdConnection::Connected);
    }
    QVERIFY(std::any_of(shell.progressReports.cbegin(), shell.progressReports.cend(),
                        [](const StepProgress &one) {
                            return one.fraction && *one.fraction > 0 && *one.fraction < 1;
                        }));
}

void TstSplitBrainRun::aWaitingSideReconnectsAutomatically()
{
    ClusterSnapshot s = split();
    disconnectDrbd(s, 1, waits, alone);
    RepairShell shell(s);
    VERIFY_DONE(shell.repair(discarding(2)));
    QVERIFY(!shell.hasSent("node1# drbdadm connect"));
}

void TstSplitBrainRun::eachReleaseGetsItsOwnSyntax()
{
    ClusterSnapshot s = split();
    s.machines[node(2)].drbd.value->version = QStringLiteral("8.4.11-1");
    QCOMPARE(previews(planRepair(discarding(2), s))
                 .filter(QStringLiteral("drbdadm connect --discard-my-data r1"))
                 .size(),
             1);
    s.machines[node(1)].drbd.value->version = QStringLiteral("8.3.13");
    QCOMPARE(previews(planRepair(discarding(1, r2), s))
                 .filter(QStringLiteral("drbdadm -- --discard-my-data connect r2"))
                 .size(),
             1);
}

void TstSplitBrainRun::rgmanagerOutputIsInterpreted()
{
    const QString disable = QStringLiteral("clusvcadm -d pvevm:101");
    const ActionPlan plan = planRepair(saving(2), bothWrote());
    QVERIFY2(has(plan, Severity::Note, "service.killed"), dumpPlan(plan).constData());
    RepairShell frozen(bothWrote());
    frozen.answers[disable].exitCode = 245;
    const FakeRun refused = runPlan(plan, frozen);
    QVERIFY2(describeFakeRun(refused).contains("frozen"), describeFakeRun(refused).constData());
    RepairShell shell(bothWrote()); // disabled, with a leftover process
    shell.beforeCommand = [disable, obeyed = false](FakeShell &to, const QString &line) mutable {
        if (obeyed || line != disable)
            return;
        obeyed = true;
        static_cast<void>(
            to.run(node(2), clusvcadm().command(ServiceCommand::Disable, 101, {}, {})));
        to.answers[line].exitCode = 237;
    };
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), describeFakeRun(run).constData());
}

void TstSplitBrainRun::aGuestOutsideHaIsShutDown()
{
    ClusterSnapshot s = bothWrote();
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services.removeIf(
            [](const HaService &one) { return one.guest == 101; });
    s.configuration->haGuests.removeIf([](const HaGuest &one) { return one.vmid == 101; });
    RepairShell shell(s);
    VERIFY_DONE(shell.repair());
    QVERIFY(shell.hasSent("node2# qm shutdown 101 -timeout 120 -forceStop 1"));
    VERIFY_DONE(shell.perform(planDrop({.owner = {.guest = 101}}, shell.snap)));
    QVERIFY(shell.hasSent("node2# qm start 101"));
}

// On the other node, qm finds no configuration for the guest. rgmanager would stop the instance
// that it manages, which is the one to keep.
void TstSplitBrainRun::aDuplicateGuestKeepsRunningOnTheKeptSide_data()
{
    QTest::addColumn<bool>("managed");
    QTest::addColumn<int>("home");
    QTest::addColumn<QStringList>("sent");
    QTest::newRow("HA, owner kept") << true << 1 << QStringList{endsProcess};
    QTest::newRow("HA, owner given up")
        << true << 2
        << QStringList{QStringLiteral("clusvcadm -d pvevm:101"),
                       QStringLiteral("clusvcadm -e pvevm:101 -m node1")};
    QTest::newRow("file kept") << false << 1 << QStringList{endsProcess};
    QTest::newRow("file given up")
        << false << 2 << QStringList{QStringLiteral("qm shutdown 101 -timeout 120 -forceStop 1")};
}

void TstSplitBrainRun::aDuplicateGuestKeepsRunningOnTheKeptSide()
{
    QFETCH(bool, managed);
    QFETCH(int, home);
    QFETCH(QStringList, sent);
    ClusterSnapshot s = bothWrote();
    s.machines[node(1)].running.value->ids << 101;
    setOwner(s, 101, home);
    if (!managed)
        takeOutOfHa(s, 101, home);
    const ActionPlan plan = planRepair(saving(2), s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    RepairShell shell(s);
    // FakeShell ends both processes, but rgmanager stops only the owner's process.
    shell.beforeEachPoll = [disables = managed && home == 2](FakeShell &to) {
        QList<int> &running = to.snap.machines[node(1)].running.value->ids;
        if (disables && !running.contains(101))
            running << 101;
    };
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), describeFakeRun(run).constData());
    QStringList progressReports;
    for (const QString &line : std::as_const(shell.sent)) {
        if (line.contains(QStringLiteral("101")) && !line.contains(QStringLiteral("vm-101")))
            progressReports << line.section(QStringLiteral("# "), 1);
    }
    QCOMPARE(progressReports, sent);
    QVERIFY(shell.snap.machines[node(1)].running.value->ids.contains(101));
    QVERIFY(!shell.snap.machines[node(2)].running.value->ids.contains(101));
}

void TstSplitBrainRun::aSingleProcessIsNotMistakenForADuplicate()
{
    ClusterSnapshot s = bothWrote();
    s.machines[node(1)].running.value->ids << 101;
    setOwner(s, 101, 1);
    const ActionPlan plan = planRepair(saving(2), s);
    RepairShell shell(s);
    shell.snap.machines[node(1)].running.value->ids.removeAll(101); // it died meanwhile
    QVERIFY(!runPlan(plan, shell).done());
    QVERIFY(shell.snap.machines[node(2)].running.value->ids.contains(101));
}

void TstSplitBrainRun::aNonHaGuestRestartsOnItsConfiguredNode()
{
    ClusterSnapshot s = bothWrote();
    takeOutOfHa(s, 101, 1);
    const ActionPlan plan = planRepair(saving(2), s);
    RepairShell shell(s);
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), describeFakeRun(run).constData());
    QVERIFY(shell.sent.contains(QStringLiteral("node2# ") + endsProcess));
    VERIFY_DONE(shell.perform(planDrop({.owner = {.guest = 101}}, shell.snap)));
    QVERIFY(shell.sent.contains(QStringLiteral("node1# qm start 101")));
}

void TstSplitBrainRun::aGuestWithOnlyAStrayProcessIsAlsoDisabled()
{
    ClusterSnapshot s = bothWrote();
    setOwner(s, 101, 1);
    RepairShell shell(s);
    VERIFY_DONE(shell.repair());
    QVERIFY(shell.sent.contains(u"node2# "_s + endsProcess));
    QVERIFY(shell.hasSent("clusvcadm -d pvevm:101"));
}

void TstSplitBrainRun::aGuestOnTheKeptSideIsNotStartedTwice()
{
    ClusterSnapshot s = bothWrote();
    takeOutOfHa(s, 101, 2);
    const RepairRecord attempt{.resource = r1,
                               .number = 1,
                               .revision = 1,
                               .discarded = node(2),
                               .kept = node(1),
                               .stopped = {{101, false, node(2)}}};
    s.machines[node(1)].repairRecords
        = observedFact(node(1), "repair-records", RepairRecords{attempt});
    s.machines[node(1)].running.value->ids << 101;
    const ActionPlan plan = planRepair(saving(2), s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(std::ranges::none_of(plan.steps, [](const Step &step) {
        return step.info.effect.kind == EffectKind::StartGuest;
    }));
}

void TstSplitBrainRun::aVolumeIsCopiedInChunks()
{
    RepairShell shell(bothWrote());
    const FakeRun run = runPlan(planRepair(saving(2), bothWrote()), shell);
    QVERIFY2(run.done(), describeFakeRun(run).constData());
    const QStringList parts = shell.sent.filter(u"of="_s + copy101);
    QCOMPARE(parts.size(), 8); // 1 GiB each
    QVERIFY(parts.first().contains(QStringLiteral("'skip=0' 'seek=0' 'conv=excl,fsync'")));
    QVERIFY(parts.last().contains(QStringLiteral("'skip=7168' 'seek=7168' 'conv=notrunc,fsync'")));
    QVERIFY(std::any_of(
        shell.progressReports.cbegin(), shell.progressReports.cend(), [](const StepProgress &one) {
            return one.fraction == 0.5 && one.text.source == QByteArray("Copied %1 of %2");
        }));
}

void TstSplitBrainRun::aRepairSavesTheVictimAndKeepsTheOtherSide()
{
    RepairShell shell;
    VERIFY_DONE(shell.repair());
    QCOMPARE(shell.read(node(2), copy101), "node2");
    for (const int id : {1, 2}) {
        QCOMPARE(shell.read(node(id), disk100), "node1");
        QCOMPARE(shell.read(node(id), disk101), "node1");
    }
    QVERIFY(!shell.hasSent("of=/dev/"));
    QVERIFY(shell.runs(1, 100));
    QVERIFY(!shell.runs(2, 101));
    QVERIFY(waitsForSavedCopy(101, shell.snap));
    QVERIFY(unfinishedRepairs(shell.snap).isEmpty());
}

void TstSplitBrainRun::volumesToSaveAreChosenAfterTheGuestsStop()
{
    for (const qint64 written : {qint64(0), mib}) {
        RepairShell shell;
        wrote(shell.snap, 1, 40 * mib, 0);
        shell.before(u"clusvcadm -d"_s, [&] { wrote(shell.snap, 1, 40 * mib, written); });
        VERIFY_DONE(shell.repair());
        QCOMPARE(shell.hasSent("of=/var/saved/r1-node2-r1vg-vm-100"), written > 0);
        QCOMPARE(savedVersions(shell.snap).size(), 1);
    }
}

void TstSplitBrainRun::anInterruptedRepairIsFinishedFromTheRecord_data()
{
    QTest::addColumn<int>("at");
    const int steps = int(planRepair(saving(2), bothWrote()).steps.size());
    for (int i = 0; i < steps; ++i)
        QTest::addRow("before step %d", i) << i;
}

void TstSplitBrainRun::anInterruptedRepairIsFinishedFromTheRecord()
{
    QFETCH(const int, at);
    RepairShell shell;
    ActionPlan plan = planRepair(saving(2), shell.snap);
    plan.steps.erase(plan.steps.begin() + at, plan.steps.end());
    VERIFY_DONE(shell.perform(plan));
    const bool recorded = !unfinishedRepairs(shell.snap).isEmpty();
    QVERIFY(recorded || shell.runs(2, 101));
    VERIFY_DONE(shell.repair(recorded ? RepairRequest{.resource = r1} : saving(2)));
    QVERIFY(unfinishedRepairs(shell.snap).isEmpty());
    QCOMPARE(shell.side(node(2), u"r1"_s).role, Role::Primary);
    QCOMPARE(shell.read(node(1), disk100), "node1");
    const QList<SavedVersion> versions = savedVersions(shell.snap);
    QCOMPARE(versions.size(), 1);
    QVERIFY2(versions.first().isRecommended(), qPrintable(logText(versions.first().objection)));
    QCOMPARE(shell.read(node(2), versions.first().volumes().constFirst().file), "node2");
}

BINOME_TEST(TstSplitBrainRun)
#include "tst_splitbrainrun.moc"
