// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/restoreplan.h"
#include "core/parse/drbdadm.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The output of DRBD 8.4. DRBD 9 prints the same lines.
constexpr auto shown = R"(resource r1 {
    _this_host {
        volume 0 {
            device			minor 11;
            disk			"/dev/other";
        }
        volume 1 {
            device			minor 1;
            disk			"/dev/vdb";
            meta-disk			"/dev/vdc" [ 0 ];
            disk {
                resync-rate     	20480k; # bytes/second
            }
        }
        volume 2 {
            device			minor 2;
        }
        volume 3 {
            device			minor 3;
            disk			"/dev/vdd";
        }
    }
}
)";

// A Pacemaker cluster that demoted node2 after it wrote 3 MiB while disconnected.
ClusterSnapshot clusterWithDemotedNode2()
{
    ClusterSnapshot s = bothWrote();
    s.kind = &pacemakerStack();
    drbd(s, 2, 1).role = Role::Secondary;
    drbd(s, 2, 1).counters.dw = 3072;
    return s;
}

struct Pair : RepairShell {
    Pair() : RepairShell(clusterWithDemotedNode2()) { fileBytes = 3LL << 29; }
};
} // namespace

// Split-brain repair of a resource without known guests or LVM.
class TstWholeRepair : public QObject
{
    Q_OBJECT
private slots:
    void theDiskBelowAMinorIsFound()
    {
        QCOMPARE(backingDiskOfMinor(1, shown), u"/dev/vdb"_s);
        QCOMPARE(backingDiskOfMinor(2, shown), QString()); // no backing disk
        QCOMPARE(backingDiskOfMinor(4, shown), QString());
    }

    void theWholeDiskIsCopiedBeforeItIsOverwritten()
    {
        Pair pair;
        QVERIFY(!planRepair(saving(2), pair.snap).blocked());
        const FakeRun run = pair.repair();
        QVERIFY2(run.done(), describeFakeRun(run).constData());
        const QStringList copies
            = pair.sent.filter(u"dd 'if=/dev/vdb' 'of=/var/saved/r1-node2-drbd1.raw'"_s);
        QCOMPARE(copies.size(), 2); // 1 GiB each
        QCOMPARE(copies.filter(u"iflag=direct"_s), copies);
        QVERIFY(pair.sent.indexOf(copies.last()) < pair.sent.indexOf(discard));
        QVERIFY(!pair.hasSent("drbdadm primary") && !pair.hasSent("drbdadm secondary"));
        QVERIFY(pair.sent.contains(discard));
    }

    void withoutAFolderDiscardedVolumesMustBeNamed()
    {
        QVERIFY(has(planRepair(discarding(2), clusterWithDemotedNode2()), Severity::Blocker,
                    "splitbrain.save"));
        RepairRequest givenUp = discarding(2);
        givenUp.giveUp = {u"drbd1"_s};
        const ActionPlan plan = planRepair(givenUp, clusterWithDemotedNode2());
        QVERIFY2(!plan.blocked() && has(plan, Severity::Warning, "splitbrain.givenup"),
                 dumpPlan(plan).constData());
    }

    void nothingIsDiscardedWithoutItsCopy_data()
    {
        QTest::addColumn<QString>("trouble");
        QTest::addColumn<QByteArray>("said");
        QTest::newRow("too large") << u"room"_s << QByteArray("Not enough space");
        QTest::newRow("no disk reported") << u"disk"_s << QByteArray("backing disk");
        QTest::newRow("Primary for a moment") << u"written"_s << QByteArray("was modified on");
        QTest::newRow("Primary again") << u"promoted"_s << QByteArray("Primary");
    }
    void nothingIsDiscardedWithoutItsCopy()
    {
        QFETCH(QString, trouble);
        QFETCH(QByteArray, said);
        Pair pair;
        if (trouble == u"room")
            pair.fileBytes = 1LL << 40;
        pair.beforeCommand = [&trouble](FakeShell &shell, const QString &line) {
            if (line.startsWith(u"drbdsetup") && trouble == u"disk")
                shell.answers[line].exitCode = 0;
            DrbdResource &victim = drbd(shell.snap, 2, 1);
            if (line.contains(u"of=/var/saved") && trouble == u"written")
                *victim.counters.dw += 4;
            if (line.contains(u"of=/var/saved") && trouble == u"promoted")
                victim.role = Role::Primary;
        };
        const FakeRun run = pair.repair();
        QVERIFY2(describeFakeRun(run).contains(said), describeFakeRun(run).constData());
        QVERIFY(!pair.sent.contains(discard));
    }

    // DRBD would discard both volumes, although the first one alone shows no loss.
    void writesToAnotherVolumeAreDetected()
    {
        ClusterSnapshot s = split();
        for (const int id : {1, 2}) {
            drbd(s, id, 2).name = r1;
            drbd(s, id, 2).volume = 1;
            drbd(s, id, 1).role = drbd(s, id, 2).role = id == 1 ? Role::Primary : Role::Secondary;
        }
        const SplitBrain brain = splitBrainOf(s, r1).value();
        QCOMPARE(brain.sides.last().lost, Bytes{40 * mib});
        QVERIFY(!brain.proposed);
        QVERIFY(has(planRepair(discarding(2), s), Severity::Blocker, "splitbrain.save"));
    }

    void snapshotsAndThinVolumesAreDetectedInThePlan_data()
    {
        QTest::addColumn<QString>("attributes");
        QTest::addColumn<int>("on");
        QTest::newRow("snapshot") << u"swi-a-s---"_s << 2;
        QTest::newRow("origin") << u"owi-a-s---"_s << 2;
        QTest::newRow("thin pool") << u"twi-aotz--"_s << 2;
        QTest::newRow("thin volume") << u"Vwi-a-tz--"_s << 2;
        QTest::newRow("snapshot on the kept side") << u"swi-a-s---"_s << 1;
    }
    void snapshotsAndThinVolumesAreDetectedInThePlan()
    {
        QFETCH(const QString, attributes);
        QFETCH(const int, on);
        RepairShell shell;
        LogicalVolume special = logicalVolume("special", "r1vg", true);
        special.attributes = attributes;
        *shell.snap.machines[node(on)].logicalVolumes.value << special;
        VERIFY_FINDING(planRepair(saving(2), shell.snap), Warning, "splitbrain.whole");
        QVERIFY(
            dumpPlan(planRepair(saving(2), shell.snap)).contains("extract their data manually"));
        VERIFY_DONE(shell.repair());
        QCOMPARE(shell.read(node(2), u"/var/saved/r1-node2-drbd1.raw"_s), "node2");
        QVERIFY(!shell.hasSent("node2# lvchange"));
        VERIFY_FINDING(planRestore({.owner = {.guest = 101}, .force = true}, shell.snap), Blocker,
                       "restore.impossible");
    }

    void aKeptSecondaryIsVerifiedThroughItsBackingDisk()
    {
        Pair pair;
        drbd(pair.snap, 1, 1).role = Role::Secondary;
        pair.before(u"--discard-my-data"_s,
                    [&pair] { pair.write(node(1), u"/dev/vdb"_s, "damaged"); });
        VERIFY_FAILS(pair.repair(), "drbd1 on node1 changed");
    }

    void aDiskOfUnknownSizeIsNeverCalledUnchanged()
    {
        Pair pair;
        drbd(pair.snap, 1, 1).role = Role::Secondary;
        pair.beforeCommand = [](FakeShell &shell, const QString &line) {
            if (line.contains(u"/sys/block/drbd1/size") && shell.sent.last().startsWith(u"node1"))
                shell.answers[line].exitCode = 0;
        };
        VERIFY_FAILS(pair.repair(), "node1 does not report the size of /dev/vdb");
        QVERIFY(!pair.hasSent("--discard-my-data"));
    }

    // A promotion while disconnected would call the fence-peer handler.
    void aSecondaryWithFencingIsNotPromotedForReading()
    {
        ClusterSnapshot s = bothWrote();
        secondarySides(s);
        setOption(s, 2, "disk/fencing", "resource-and-stonith");
        const ActionPlan plan = planRepair(saving(2), s);
        VERIFY_FINDING(plan, Warning, "splitbrain.whole");
        QVERIFY(!previews(plan).contains(u"drbdadm primary r1"_s));
    }
};

BINOME_TEST(TstWholeRepair)
#include "tst_wholerepair.moc"
