// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/savedcopies.h"
#include "tests/histories/history.h"
#include "tests/histories/operator.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Histories;
using namespace Qt::StringLiterals;
using Core::OutcomeKind;

#define VERIFY_NO_FAULT(history)                                                                   \
    QVERIFY2((history).faults().isEmpty(),                                                         \
             qPrintable(u'\n' + (history).faults() + u'\n' + (history).logAsText()))

// Histories in which a repair has lost data on real DRBD. Guests 100 and 101 have their disks on
// r1, and the repair keeps node1.
class TstKnownLosses : public QObject
{
    Q_OBJECT

private slots:
    void thePolicyCannotReverseTheResync_data();
    void thePolicyCannotReverseTheResync();
    void aKeptSideWithoutWritesIsNotOverwritten();
    void aStoppedGuestOfTheKeptSideKeepsItsDisk();
    void aMountedVolumeOfTheKeptSideIsNotOverwritten();
    void anOldCopyNeverReplacesNewerData();
    void anInterruptedRepairNamesTheWaitingGuest();
    void aGuestComesBackWithAllItsDisks();
    void haDoesNotRestartACrashedGuestOnStaleData();
    void aWholeDiskCopyIsTrackedWithOtherCopies();
    void finishingARepairStartsNoGuestWithAPendingCopy();
    void aSavedCopyIsStillReportedAfterItsDiskIsResized();
    void aGuestStartedByHandIsNotStartedAgain();
    void aFailedRepairNamesItsSafeState();

private:
    static void play(History &history, const QStringList &events)
    {
        for (const QString &event : events) {
            QVERIFY2(history.applyHistoryEvent(event), qPrintable(history.logAsText()));
            history.pass(20);
        }
    }
    // Guest 100 writes on node1 and guest 101 on node2.
    static void split(History &history, const QStringList &meanwhile = {})
    {
        if (!Lab::runsOn(*history.world().guest(101), 2))
            play(history, {u"service-migrate 101 node2"_s});
        play(history, QStringList{u"cut drbd"_s} + meanwhile + QStringList{u"heal drbd"_s});
    }
    static OutcomeKind repairAndRestore(History &history)
    {
        const OutcomeKind outcome = repair(history, {u"r1"_s}).kind;
        restoreRecommended(history);
        history.pass(20);
        return outcome;
    }
    static void repairUntilResynced(History &history)
    {
        history.disturbance = [&history](const Core::Command &) {
            const Lab::DrbdSide &side = history.world().resource("r1")->side(2);
            return side.connection == Lab::Connection::Connected ? CommandFault::Killed
                                                                 : CommandFault::None;
        };
        QCOMPARE(repair(history, {u"r1"_s}).kind, OutcomeKind::Unknown);
    }
    static Mark content(const History &history, int node, const char *volume)
    {
        return history.world().resource("r1")->side(node).group.find(volume)->mark;
    }
};

void TstKnownLosses::thePolicyCannotReverseTheResync_data()
{
    QTest::addColumn<QString>("policy");
    for (const char *policy : {"discard-least-changes", "discard-node-node1"})
        QTest::newRow(policy) << QString::fromLatin1(policy);
}

void TstKnownLosses::thePolicyCannotReverseTheResync()
{
    QFETCH(QString, policy);
    History history;
    play(history, {u"drbd-option r1 after-sb-0pri "_s + policy, u"set guest-write-rate 101:512"_s});
    split(history);
    play(history,
         {u"service-disable 100"_s, u"service-disable 101"_s, u"drbd-secondary node1 r1"_s});
    const OutcomeKind outcome = repair(history, {u"r1"_s}).kind;
    VERIFY_NO_FAULT(history);
    QCOMPARE(outcome, OutcomeKind::Done);
}

// With discard-zero-changes, DRBD prefers the side that was written to.
void TstKnownLosses::aKeptSideWithoutWritesIsNotOverwritten()
{
    History history;
    play(history, {u"service-disable 100"_s});
    split(history);
    play(history, {u"drbd-secondary node1 r1"_s});
    const Mark kept = content(history, 1, "vm-101-disk-1");
    const OutcomeKind outcome = repair(history, {u"r1"_s}).kind;
    VERIFY_NO_FAULT(history);
    QCOMPARE(outcome, OutcomeKind::Done);
    QCOMPARE(content(history, 1, "vm-101-disk-1"), kept);
}

void TstKnownLosses::aStoppedGuestOfTheKeptSideKeepsItsDisk()
{
    History history;
    split(history);
    play(history, {u"service-disable 100"_s});
    const Mark kept = content(history, 1, "vm-100-disk-1");
    const OutcomeKind outcome = repairAndRestore(history);
    VERIFY_NO_FAULT(history);
    QCOMPARE(outcome, OutcomeKind::Done);
    QCOMPARE(content(history, 2, "vm-100-disk-1"), kept);
    QVERIFY2(Lab::runsOn(*history.world().guest(101), 2), qPrintable(history.logAsText()));
}

void TstKnownLosses::aMountedVolumeOfTheKeptSideIsNotOverwritten()
{
    History history;
    play(history,
         {u"volume-create node1 drbd1vg/backup 1"_s, u"volume-mount node1 drbd1vg/backup"_s});
    split(history, {u"volume-write node1 drbd1vg/backup 64"_s});
    const OutcomeKind outcome = repairAndRestore(history);
    VERIFY_NO_FAULT(history);
    QCOMPARE(outcome, OutcomeKind::Done);
}

void TstKnownLosses::anOldCopyNeverReplacesNewerData()
{
    History history;
    split(history);
    repairUntilResynced(history);
    play(history, {u"drbd-primary node2 r1"_s, u"service-enable 101 node2"_s});
    split(history);
    play(history, {u"service-disable 101"_s});
    const Mark newest = content(history, 2, "vm-101-disk-1");
    const OutcomeKind outcome = repairAndRestore(history);
    VERIFY_NO_FAULT(history);
    QCOMPARE(outcome, OutcomeKind::Done);
    QVERIFY2(content(history, 1, "vm-101-disk-1") == newest
                 || Lab::hostOf(*history.world().guest(101)) != 0,
             qPrintable(history.logAsText()));
}

void TstKnownLosses::anInterruptedRepairNamesTheWaitingGuest()
{
    History history;
    split(history);
    repairUntilResynced(history);
    VERIFY_NO_FAULT(history);
    QCOMPARE(finish(history, u"r1"_s).kind, OutcomeKind::Done);
    QCOMPARE(Lab::hostOf(*history.world().guest(101)), 0);
    restoreRecommended(history);
    VERIFY_NO_FAULT(history);
    QVERIFY2(Lab::runsOn(*history.world().guest(101), 2), qPrintable(history.logAsText()));
}

void TstKnownLosses::aGuestComesBackWithAllItsDisks()
{
    History history;
    play(history, {u"guest-add-disk 101 r1 1"_s});
    split(history, {u"volume-extend node2 drbd1vg/vm-101-disk-2 2"_s});
    const OutcomeKind outcome = repairAndRestore(history);
    VERIFY_NO_FAULT(history);
    QCOMPARE(outcome, OutcomeKind::Done);
    QVERIFY2(Lab::runsOn(*history.world().guest(101), 2), qPrintable(history.logAsText()));
}

void TstKnownLosses::haDoesNotRestartACrashedGuestOnStaleData()
{
    History history;
    split(history);
    QVERIFY(history.applyHistoryEvent(u"guest-stop 101"_s));
    const OutcomeKind outcome = repair(history, {u"r1"_s}).kind;
    history.pass(120);
    VERIFY_NO_FAULT(history);
    QCOMPARE(outcome, OutcomeKind::Done);
    QCOMPARE(Lab::hostOf(*history.world().guest(101)), 0);
}

// The snapshot makes the repair of r2 save the whole disk.
void TstKnownLosses::aWholeDiskCopyIsTrackedWithOtherCopies()
{
    History history;
    play(history,
         {u"guest-add-disk 101 r2 1"_s, u"volume-create node1 drbd2vg/snapshot 1"_s,
          u"volume-type drbd2vg/snapshot snapshot"_s});
    split(history);
    QCOMPARE(repair(history, {u"r1"_s}).kind, OutcomeKind::Done);
    QCOMPARE(repair(history, {u"r2"_s}).kind, OutcomeKind::Done);
    restoreRecommended(history);
    VERIFY_NO_FAULT(history);
}

// The larger volume has another checksum, so the copy counts as superseded.
void TstKnownLosses::finishingARepairStartsNoGuestWithAPendingCopy()
{
    History history;
    split(history);
    repairUntilResynced(history);
    play(history, {u"volume-extend node1 drbd1vg/vm-101-disk-1 3"_s});
    finish(history, u"r1"_s);
    for (const Core::SavedVersion &version : Core::savedVersions(*history.snapshot()))
        restore(history, version);
    QCOMPARE(finish(history, u"r1"_s).kind, OutcomeKind::Done);
    VERIFY_NO_FAULT(history);
}

void TstKnownLosses::aSavedCopyIsStillReportedAfterItsDiskIsResized()
{
    History history;
    split(history);
    QCOMPARE(repair(history, {u"r1"_s}).kind, OutcomeKind::Done);
    play(history,
         {u"cut drbd"_s, u"volume-extend node2 drbd1vg/vm-101-disk-1 3"_s, u"heal drbd"_s});
    QCOMPARE(repairAndRestore(history), OutcomeKind::Done);
    VERIFY_NO_FAULT(history);
    const QString advice = logText(Core::savedVersions(*history.snapshot()).constFirst().objection);
    QVERIFY2(advice.endsWith(u"r1-node2-drbd1vg-vm-101-disk-1.raw"), qPrintable(advice));
}

void TstKnownLosses::aGuestStartedByHandIsNotStartedAgain()
{
    History history;
    split(history);
    QCOMPARE(repair(history, {u"r1"_s}).kind, OutcomeKind::Done);
    history.beforeStep = [&history](int, const Core::StepInfo &step) {
        if (step.effect.kind == Core::EffectKind::StartGuest)
            history.applyHistoryEvent(u"service-enable 101 node%1"_s.arg(
                Lab::World::peerOf(nodeNumber(step.effect.node))));
        history.pass(10);
    };
    restoreRecommended(history);
    QVERIFY2(history.logAsText().contains(u"is already running on"),
             qPrintable(history.logAsText()));
}

void TstKnownLosses::aFailedRepairNamesItsSafeState()
{
    History history;
    split(history);
    history.disturbance = [](const Core::Command &command) {
        return command.arguments.contains(u"secondary"_s) ? CommandFault::Fails
                                                          : CommandFault::None;
    };
    QCOMPARE(repair(history, {u"r1"_s}).kind, OutcomeKind::Failed);
    QVERIFY2(history.logAsText().contains(u"safe state", Qt::CaseInsensitive),
             qPrintable(history.logAsText()));
}

BINOME_TEST(TstKnownLosses)
#include "tst_knownlosses.moc"
