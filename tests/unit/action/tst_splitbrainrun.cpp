// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"
#include "core/stack/pve3/clusvcadm.h"
#include "tests/testmain.h"
#include "tests/unit/splitsample.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Sample;

namespace
{
QStringList withoutReports(const QStringList &sent)
{
    QStringList left;
    for (const QString &line : sent) {
        if (!line.contains(QStringLiteral("# lvs ")) && !line.contains(QStringLiteral("# vgs ")))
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
    void theOrderIsThatOfTheTrade();
    void aSideThatWaitsReconnectsByItself();
    void eachReleaseHasItsWords();
    void guestsOfTheVictimAreSavedStoppedAndStartedAgain();
    void rgmanagersWordIsUnderstood();
    void aGuestOutsideHaIsShutDown();
    void aGuestThatRunsTwiceGoesOnWhereItIsKept_data();
    void aGuestThatRunsTwiceGoesOnWhereItIsKept();
    void theOnlyProcessOfAGuestIsNotTakenForTheSecond();
    void aGuestOfTheOtherNodeStartsThereAgain();
    void aVolumeIsCopiedPieceByPiece();
};

void TstSplitBrainRun::theOrderIsThatOfTheTrade()
{
    const ActionPlan plan = planSplitBrain(wish(2), split());
    QVERIFY2(!plan.blocked(), words(plan).constData());
    FakeShell shell(split());
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), why(run).constData());
    QCOMPARE(withoutReports(shell.sent),
             QStringList({QStringLiteral("node2# vgchange -an r1vg"),
                          QStringLiteral("node2# drbdadm secondary r1"),
                          QStringLiteral("node2# drbdadm -- --discard-my-data connect r1"),
                          QStringLiteral("node1# drbdadm connect r1"),
                          QStringLiteral("node2# drbdadm primary r1"),
                          QStringLiteral("node2# vgscan")}));
    const QString name = QStringLiteral("r1");
    for (const int id : {1, 2}) {
        QCOMPARE(shell.side(node(id), name).disk, DiskState::UpToDate);
        QCOMPARE(shell.side(node(id), name).role, Role::Primary);
        QCOMPARE(shell.side(node(id), name).peers.first().connection, DrbdConnection::Connected);
    }
    QVERIFY(std::any_of(shell.told.cbegin(), shell.told.cend(), [](const StepProgress &one) {
        return one.fraction && *one.fraction > 0 && *one.fraction < 1;
    }));
}

void TstSplitBrainRun::aSideThatWaitsReconnectsByItself()
{
    ClusterSnapshot s = split();
    part(s, 1, waits, waits);
    const QStringList steps = previews(planSplitBrain(wish(2), s));
    QVERIFY(steps.contains(QStringLiteral("drbdadm disconnect r1")));
    QVERIFY(!steps.contains(QStringLiteral("drbdadm connect r1")));
    FakeShell shell(s);
    const FakeRun run = runPlan(planSplitBrain(wish(2), s), shell);
    QVERIFY2(run.done(), why(run).constData());
}

void TstSplitBrainRun::eachReleaseHasItsWords()
{
    ClusterSnapshot s = split();
    s.machines[node(2)].drbd.value->version = QStringLiteral("8.4.11-1");
    QVERIFY(previews(planSplitBrain(wish(2), s))
                .contains(QStringLiteral("drbdadm connect --discard-my-data r1")));
    s.machines[node(1)].drbd.value->version = QStringLiteral("8.3.13");
    QVERIFY(previews(planSplitBrain(wish(1, r2), s))
                .contains(QStringLiteral("drbdadm -- --discard-my-data connect r2")));
}

void TstSplitBrainRun::guestsOfTheVictimAreSavedStoppedAndStartedAgain()
{
    const ActionPlan plan = planSplitBrain(saving(2), bothWrote());
    QVERIFY2(!plan.blocked(), words(plan).constData());
    FakeShell shell(bothWrote());
    giveRoom(shell);
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), why(run).constData());
    const QStringList sent = withoutReports(shell.sent);
    const qsizetype stop = sent.indexOf(QStringLiteral("node2# clusvcadm -d pvevm:101"));
    QVERIFY(sent.indexOf(QStringLiteral("node2# df -P -k -- /var/saved")) < stop);
    QCOMPARE(sent.last(), QStringLiteral("node2# clusvcadm -e pvevm:101 -m node2"));
    const QString copy = QStringLiteral(
        "node2# dd 'if=/dev/r1vg/vm-101-disk-1' "
        "'of=/var/saved/r1-node2-r1vg-vm-101-disk-1.raw' 'bs=1M' 'count=1024' 'skip=0' 'seek=0' "
        "'conv=excl,fsync'");
    QVERIFY2(sent.contains(copy), qPrintable(sent.join(u'\n')));
    QVERIFY(stop < sent.indexOf(QStringLiteral("node2# lvchange -ay r1vg/vm-101-disk-1")));
    QVERIFY(sent.indexOf(copy) < sent.indexOf(QStringLiteral("node2# vgchange -an r1vg")));
    QCOMPARE(shell.picture.machines[node(1)].running.value->ids, QList<int>{100});
    QVERIFY(shell.picture.machines[node(2)].running.value->ids.contains(101));
}

void TstSplitBrainRun::rgmanagersWordIsUnderstood()
{
    const QString disable = QStringLiteral("clusvcadm -d pvevm:101");
    const ActionPlan plan = planSplitBrain(saving(2), bothWrote());
    QVERIFY2(has(plan, Severity::Note, "service.killed"), words(plan).constData());
    FakeShell frozen(bothWrote());
    giveRoom(frozen);
    frozen.answers[disable].exitCode = 245;
    const FakeRun refused = runPlan(plan, frozen);
    QVERIFY2(why(refused).contains("frozen"), why(refused).constData());
    FakeShell shell(bothWrote()); // disabled, with something left over
    giveRoom(shell);
    shell.beforeCommand = [disable, obeyed = false](FakeShell &to, const QString &line) mutable {
        if (obeyed || line != disable)
            return;
        obeyed = true;
        static_cast<void>(to.run(node(2), clusvcadm().command(ServiceOrder::Disable, 101, {}, {})));
        to.answers[line].exitCode = 237;
    };
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), why(run).constData());
}

void TstSplitBrainRun::aGuestOutsideHaIsShutDown()
{
    ClusterSnapshot s = bothWrote();
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services.removeIf(
            [](const HaService &one) { return one.guest == 101; });
    s.configuration->haGuests.removeIf([](const HaGuest &one) { return one.vmid == 101; });
    const QStringList steps = previews(planSplitBrain(saving(2), s));
    QVERIFY(steps.contains(QStringLiteral("qm shutdown 101 -timeout 120 -forceStop 1")));
    QVERIFY(steps.contains(QStringLiteral("qm start 101")));
}

// qm finds no file of it on the other node, and rgmanager stops the one that it knows: the good
// one.
void TstSplitBrainRun::aGuestThatRunsTwiceGoesOnWhereItIsKept_data()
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

void TstSplitBrainRun::aGuestThatRunsTwiceGoesOnWhereItIsKept()
{
    QFETCH(bool, managed);
    QFETCH(int, home);
    QFETCH(QStringList, sent);
    ClusterSnapshot s = bothWrote();
    s.machines[node(1)].running.value->ids << 101;
    setOwner(s, 101, home);
    if (!managed)
        takeOutOfHa(s, 101, home);
    const ActionPlan plan = planSplitBrain(saving(2), s);
    QVERIFY2(!plan.blocked(), words(plan).constData());
    FakeShell shell(s);
    giveRoom(shell);
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), why(run).constData());
    QStringList told;
    for (const QString &line : std::as_const(shell.sent)) {
        if (line.contains(QStringLiteral("101")) && !line.contains(QStringLiteral("vm-101")))
            told << line.section(QStringLiteral("# "), 1);
    }
    QCOMPARE(told, sent);
    QVERIFY(shell.picture.machines[node(1)].running.value->ids.contains(101));
    QVERIFY(!shell.picture.machines[node(2)].running.value->ids.contains(101));
}

void TstSplitBrainRun::theOnlyProcessOfAGuestIsNotTakenForTheSecond()
{
    ClusterSnapshot s = bothWrote();
    s.machines[node(1)].running.value->ids << 101;
    setOwner(s, 101, 1);
    const ActionPlan plan = planSplitBrain(saving(2), s);
    FakeShell shell(s);
    giveRoom(shell);
    shell.picture.machines[node(1)].running.value->ids.removeAll(101); // it died meanwhile
    QVERIFY(!runPlan(plan, shell).done());
    QVERIFY(shell.picture.machines[node(2)].running.value->ids.contains(101));
}

void TstSplitBrainRun::aGuestOfTheOtherNodeStartsThereAgain()
{
    ClusterSnapshot s = bothWrote();
    takeOutOfHa(s, 101, 1);
    const ActionPlan plan = planSplitBrain(saving(2), s);
    FakeShell shell(s);
    giveRoom(shell);
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), why(run).constData());
    QVERIFY(shell.sent.contains(QStringLiteral("node2# ") + endsProcess));
    QVERIFY(shell.sent.contains(QStringLiteral("node1# qm start 101")));
}

void TstSplitBrainRun::aVolumeIsCopiedPieceByPiece()
{
    FakeShell shell(bothWrote());
    giveRoom(shell);
    const FakeRun run = runPlan(planSplitBrain(saving(2), bothWrote()), shell);
    QVERIFY2(run.done(), why(run).constData());
    const QStringList parts = shell.sent.filter(QStringLiteral("# dd "));
    QCOMPARE(parts.size(), 16); // of two volumes of 8 GiB
    QVERIFY(parts.first().contains(QStringLiteral("'skip=0' 'seek=0' 'conv=excl,fsync'")));
    QVERIFY(parts.last().contains(QStringLiteral("'skip=7168' 'seek=7168' 'conv=notrunc,fsync'")));
    QVERIFY(std::any_of(shell.told.cbegin(), shell.told.cend(), [](const StepProgress &one) {
        return one.fraction == 0.5 && one.text.source == QByteArray("%1 of %2 are copied");
    }));
}

BINOME_TEST(TstSplitBrainRun)
#include "tst_splitbrainrun.moc"
