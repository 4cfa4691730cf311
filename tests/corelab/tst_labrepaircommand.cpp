// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/midway.h"
#include "tests/corelab/splitlab.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Testing;
using namespace Qt::StringLiterals;

// binomectl split-brain. Guest 103 has written on node2, which the repair discards.
class TstLabRepairCommand : public QObject
{
    Q_OBJECT
private slots:
    void aSecondConsoleRestoresTheCopy();
    void aDroppedCopyRestartsTheGuestOnTheKeptData();
    void aSecondConsoleFinishesAKilledRepair();

private:
    static QStringList repairCommandArguments(const SplitLab &lab)
    {
        return {u"split-brain"_s, u"r2"_s,          u"--discard"_s, u"node2"_s,
                u"--folder"_s,    lab.copyFolder(), u"--give-up"_s, u"drbd2vg/vm-102-disk-1"_s};
    }
    // Runs a console that does not share its audit log with the console of act().
    static CtlRun secondConsole(const SplitLab &lab, const QStringList &words)
    {
        return ctl(actionArguments(lab, QStringList{u"split-brain"_s} + words),
                   lab.folder() + u"/second"_s);
    }
};

void TstLabRepairCommand::aSecondConsoleRestoresTheCopy()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites() && lab.splitUnderGuest103(), lab.lastOutput().constData());
    lab.close();
    const QString kept = lab.markOf103(node1);
    const QString newest = lab.markOf103(node2);
    const CtlRun repaired = act(lab, repairCommandArguments(lab) << u"--leave-copies"_s);
    QVERIFY2(repaired.exit == 0 && repaired.out.contains(" restore 103"),
             repaired.outputTail().constData());
    QCOMPARE(lab.markOf103(node2), kept);
    QVERIFY(!lab.runs(103, node2));

    const CtlRun restored = secondConsole(lab, {u"--restore"_s, u"103"_s});
    QVERIFY2(restored.exit == 0, restored.outputTail().constData());
    QCOMPARE(lab.markOf103(node1), newest);
    QVERIFY(lab.runs(103, node2));
}

void TstLabRepairCommand::aDroppedCopyRestartsTheGuestOnTheKeptData()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites() && lab.splitUnderGuest103(), lab.lastOutput().constData());
    lab.close();
    const QString kept = lab.markOf103(node1);
    const CtlRun repaired = act(lab, repairCommandArguments(lab));
    QVERIFY2(repaired.exit == 0, repaired.outputTail().constData());

    const CtlRun dropped = act(lab, {u"split-brain"_s, u"--drop"_s, u"103"_s});
    QVERIFY2(dropped.exit == 0, dropped.outputTail().constData());
    QCOMPARE(lab.markOf103(node2), kept);
    QVERIFY(lab.runs(103, node2));
    const CtlRun refused = act(lab, {u"split-brain"_s, u"--restore"_s, u"103"_s});
    QVERIFY2(refused.exit != 0 && refused.outputTail().contains("No saved copy of 103"),
             refused.outputTail().constData());
}

void TstLabRepairCommand::aSecondConsoleFinishesAKilledRepair()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites() && lab.splitUnderGuest103(), lab.lastOutput().constData());
    lab.close();
    const QString kept = lab.markOf103(node1);
    // Slow enough that the console is killed before the repair ends.
    QVERIFY(lab.event(u"set resync-rate 1"_s));
    MidwayConsole first(lab, repairCommandArguments(lab));
    QVERIFY(OpenLab::waitForLabState(
        [&] { return lab.copy(r2, node2)[u"connection"_s].toString() == u"SyncTarget"; }));
    QVERIFY(first.killProcess());
    QVERIFY(lab.event(u"set resync-rate 102400"_s));

    const CtlRun shown = secondConsole(lab, {});
    QVERIFY2(shown.out.contains(" finish r2") && shown.out.contains("103"),
             shown.outputTail().constData());
    CtlRun finished; // refused until the lease of the killed console has expired
    QVERIFY(OpenLab::waitForLabState([&] {
        finished = secondConsole(lab, {u"r2"_s, u"--finish"_s});
        return !lab.copy(r2, node2)[u"role"_s].toString().startsWith(u"Secondary");
    }));
    QVERIFY2(finished.exit == 0, finished.outputTail().constData());
    QVERIFY2(lab.isFullyRepaired(r2), lab.lastOutput().constData());
    QCOMPARE(lab.markOf103(node2), kept);
    QVERIFY(lab.runs(102, node2) && !lab.runs(103, node2));
}

BINOME_TEST(TstLabRepairCommand)
#include "tst_labrepaircommand.moc"
