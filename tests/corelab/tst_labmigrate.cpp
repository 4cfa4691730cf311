// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/guestping.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests migrating, starting and stopping guests on the simulated cluster.
class TstLabMigrate : public QObject
{
    Q_OBJECT
private slots:
    void haGuestMigratesLiveAndBack();
    void plainGuestMigratesByQmUnlessLocked();
    void aNodeIsDrained();
    void aServiceIsRelocatedFrozenAndRecovered();
    void aPlainGuestIsStoppedAndStarted();
};

void TstLabMigrate::haGuestMigratesLiveAndBack()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    GuestPing ping(lab, 100);
    QVERIFY(ping.answers());
    const CtlRun there = act(lab, {u"migrate"_s, u"100"_s});
    ENDED(there, 0);
    QVERIFY2(there.out.contains("clusvcadm -M pvevm:100 -m node2"), there.out.constData());
    QVERIFY2(there.out.contains(", downtime "), there.out.constData());
    const CtlRun back = act(lab, {u"migrate"_s, u"100"_s, u"node1"_s});
    ENDED(back, 0);
    // The simulated handover takes at most 0.1 s plus 130 ms, at tenfold speed.
    QVERIFY2(ping.answers(), "the guest is gone");
    qInfo("longest ping outage of guest 100: %lld ms", ping.longestSilence());
    QVERIFY(ping.longestSilence() < 2000);
}

void TstLabMigrate::plainGuestMigratesByQmUnlessLocked()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"do"_s, u"guest-lock"_s, u"103"_s, u"backup"_s}));
    const CtlRun locked = act(lab, {u"migrate"_s, u"103"_s});
    QVERIFY2(locked.exit == 77, locked.outputTail().constData()); // blocked by the plan's checks
    QVERIFY2(locked.out.contains("is locked (backup)"), locked.out.constData());
    QVERIFY2(locked.out.contains("qm unlock 103"), locked.out.constData());
    QVERIFY(lab.lab({u"do"_s, u"guest-lock"_s, u"103"_s}));
    const CtlRun run = act(lab, {u"migrate"_s, u"103"_s, u"node1"_s});
    ENDED(run, 0);
    QVERIFY2(run.out.contains("qm migrate 103 node1 --online"), run.out.constData());
    const CtlRun again = act(lab, {u"migrate"_s, u"103"_s, u"node1"_s});
    QVERIFY2(again.exit == 77, again.outputTail().constData());
}

void TstLabMigrate::aNodeIsDrained()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    ENDED(act(lab, {u"migrate"_s, u"--empty"_s, u"node1"_s}), 0);
    QVERIFY(lab.settled());
    QVERIFY(OpenLab::within([&] {
        const auto running = lab.machine(u"node2"_s).running.value;
        return running && running->ids == QList<int>({100, 101, 102, 103})
            && lab.machine(u"node1"_s).running.value->ids.isEmpty();
    }));
    const CtlRun nothing = act(lab, {u"migrate"_s, u"--empty"_s, u"node1"_s});
    QVERIFY2(nothing.exit == 77, nothing.outputTail().constData());
}

void TstLabMigrate::aServiceIsRelocatedFrozenAndRecovered()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    ENDED(act(lab, {u"ha"_s, u"relocate"_s, u"100"_s, u"node2"_s}), 0);
    ENDED(act(lab, {u"ha"_s, u"freeze"_s, u"100"_s}), 0);
    const CtlRun frozen = act(lab, {u"migrate"_s, u"100"_s});
    QVERIFY2(frozen.exit == 77, frozen.outputTail().constData());
    ENDED(act(lab, {u"ha"_s, u"thaw"_s, u"100"_s}), 0);
    QVERIFY(lab.lab({u"do"_s, u"service-stop-fails"_s, u"100"_s}));
    const CtlRun stuck = act(lab, {u"ha"_s, u"disable"_s, u"100"_s});
    QVERIFY2(stuck.exit == 1, stuck.outputTail().constData());
    const CtlRun runs = act(lab, {u"ha"_s, u"recover"_s, u"100"_s}); // its process still runs
    QVERIFY2(runs.exit == 77, runs.outputTail().constData());
    ENDED(act(lab, {u"ha"_s, u"stop"_s, u"100"_s}), 0);
    ENDED(act(lab, {u"ha"_s, u"recover"_s, u"100"_s}), 0);
}

void TstLabMigrate::aPlainGuestIsStoppedAndStarted()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    ENDED(act(lab, {u"ha"_s, u"shutdown"_s, u"103"_s}), 0);
    ENDED(act(lab, {u"ha"_s, u"start"_s, u"103"_s}), 0);
    ENDED(act(lab, {u"ha"_s, u"reset"_s, u"103"_s}), 0);
    ENDED(act(lab, {u"ha"_s, u"disable"_s, u"100"_s}), 0);
    ENDED(act(lab, {u"ha"_s, u"enable"_s, u"100"_s}), 0);
    ENDED(act(lab, {u"ha"_s, u"restart"_s, u"100"_s}), 0);
    const CtlRun managed = act(lab, {u"ha"_s, u"stop"_s, u"100"_s});
    QVERIFY2(managed.exit == 77, managed.outputTail().constData());
}

BINOME_TEST(TstLabMigrate)
#include "tst_labmigrate.moc"
