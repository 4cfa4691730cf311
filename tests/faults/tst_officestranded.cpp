// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"
#include "tests/faults/failedoffice.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr int files = 101; // two disks, on node1
const Verb takeOverFiles{.kind = VerbKind::TakeOverGuest, .vmid = files};

bool hasRunOnAllItsWrites(FailedOffice &office)
{
    const Office::State &state = office.cluster.state();
    return state.hostOf(files) == 1 && !state.rolledBack.contains(files);
}

void addObstacles()
{
    QTest::addColumn<QString>("obstacle");
    QTest::newRow("new disk") << u"guest-add-disk 101"_s;
    QTest::newRow("replicate=0") << u"guest-add-unreplicated-disk 101"_s;
    QTest::newRow("failing start") << u"guest-start-fails 101 node2"_s;
}

FailedOffice failedAfter(const QString &obstacle)
{
    return FailedOffice(Watched::No,
                        u"wait 100; %1; wait 10; power-off node1; wait 400"_s.arg(obstacle));
}
} // namespace

// The guest's configuration is on one node, and its best disks are on the other.
class TstOfficeStranded : public QObject
{
    Q_OBJECT
private slots:
    void aGuestWithoutItsVolumesStartsFromItsReplica_data()
    {
        QTest::addColumn<QString>("loss");
        QTest::addColumn<int>("guest");
        QTest::newRow("HA VM") << u"original-destroy 101"_s << files;
        QTest::newRow("HA container") << u"original-destroy 200"_s << 200;
        QTest::newRow("outside HA")
            << u"on node1 ha-manager remove ct:200; wait 30; original-destroy 200"_s << 200;
        QTest::newRow("whole pool") << u"pool-recreate node1"_s << files;
    }

    void aGuestWithoutItsVolumesStartsFromItsReplica()
    {
        QFETCH(const QString, loss);
        QFETCH(const int, guest);
        FailedOffice office(Watched::No, u"wait 100; %1; wait 200"_s.arg(loss));
        QCOMPARE(office.problem(u"replica.only-copy:%1"_s.arg(guest)).remedy,
                 VerbKind::TakeOverGuest);
        const ActionPlan plan
            = office.cluster.plan({.kind = VerbKind::TakeOverGuest, .vmid = guest});
        QCOMPARE(plan.confirmation.expected, u"lose writes of %1 on node1"_s.arg(guest));
        QCOMPARE(office.run(plan), QString());
        QCOMPARE(office.cluster.state().hostOf(guest), 2);
        QVERIFY(office.cluster.state().isReplicated(guest));
        QVERIFY(office.cluster.plan({.kind = VerbKind::TakeOverGuest, .vmid = guest}).blocked());
    }

    void theDisksThatRemainAreSavedBeforeTheirJobRuns()
    {
        FailedOffice office(Watched::No, u"wait 100"_s);
        office.cluster.play(
            u"guest-start-fails 101 node1; guest-start-fails 101 node2; guest-stop 101"_s);
        office.cluster.office().state().node(1).pool.volumes.erase("vm-101-disk-1");
        office.cluster.play(u"wait 200; clear-faults node1; clear-faults node2"_s);
        office.noteLastWrites();
        QCOMPARE(office.run(office.cluster.plan(takeOverFiles)), QString());
        office.cluster.pass(20min);
        QCOMPARE(office.cluster.state().node(1).pool.volumes.at("vm-101-disk-0").writes,
                 office.lastWrites.at("vm-101-disk-0").writes);
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QVERIFY(office.isSaved("vm-101-disk-0"));
        QVERIFY(office.cluster.state().isReplicated(files));
    }

    void aRestorationReturnsAGuestThatNeverStarted_data() { addObstacles(); }

    void aRestorationReturnsAGuestThatNeverStarted()
    {
        QFETCH(const QString, obstacle);
        FailedOffice office = failedAfter(obstacle);
        const ActionPlan plan = office.cluster.plan(restoreNode1);
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
        QCOMPARE(office.run(plan), QString());
        QVERIFY(hasRunOnAllItsWrites(office));
        QCOMPARE(office.cluster.troubles(), QStringList());
    }

    void aRestorationWaitsUntilHaHasGivenUp()
    {
        FailedOffice office(
            Watched::No, u"wait 100; guest-add-unreplicated-disk 101; wait 10; power-off node1"_s);
        while (office.cluster.state().shared.guests.at(files).node == 1)
            office.cluster.pass(1s);
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QVERIFY(hasRunOnAllItsWrites(office));
    }

    void afterPowerOnItIsTakenOverWithoutALoss_data() { addObstacles(); }

    void afterPowerOnItIsTakenOverWithoutALoss()
    {
        QFETCH(const QString, obstacle);
        FailedOffice office = failedAfter(obstacle);
        QCOMPARE(office.run(office.plan(VerbKind::PowerOn)), QString());
        office.cluster.pass(20min);
        QCOMPARE(office.problem(u"guest.failed:101"_s).remedy, VerbKind::TakeOverGuest);
        const ActionPlan reset
            = office.cluster.plan({.kind = VerbKind::RecoverService, .vmid = files});
        QVERIFY(reset.blocked() || losesWrites(reset));
        const ActionPlan plan = office.cluster.plan(takeOverFiles);
        QVERIFY(!losesWrites(plan));
        QCOMPARE(office.run(plan), QString());
        QVERIFY(hasRunOnAllItsWrites(office));
    }

    void aKilledTakeOverLosesNothing()
    {
        for (int step = 0;; ++step) {
            FailedOffice office = failedAfter(u"guest-add-unreplicated-disk 101"_s);
            QCOMPARE(office.run(office.plan(VerbKind::PowerOn)), QString());
            office.cluster.pass(3min);
            const ActionPlan plan = office.cluster.plan(takeOverFiles);
            QVERIFY(!plan.steps.empty());
            if (step == int(plan.steps.size()))
                break;
            office.run(plan, {.step = step, .kind = FaultKind::KilledConsole});
            office.cluster.pass(20min);
            for (const VerbKind kind : {VerbKind::TakeOverGuest, VerbKind::EnableService})
                office.run(office.cluster.plan({.kind = kind, .vmid = files}));
            QVERIFY2(hasRunOnAllItsWrites(office), qPrintable(QString::number(step)));
        }
    }

    void aGuestThatStaysOnItsLostNodeAddsNoConfirmation()
    {
        FailedOffice office(
            Watched::No,
            u"on node1 ha-manager remove ct:200; wait 100; power-off node1; wait 300"_s);
        office.cluster.reopenConsole();
        const ActionPlan plan = office.cluster.plan(restoreNode1);
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
        QCOMPARE(office.run(plan), QString());
    }

    void aHealthyGuestIsNotTakenOver()
    {
        FailedOffice office(Watched::No,
                            u"on node1 ha-manager set vm:101 --state stopped; wait 200"_s);
        QVERIFY(office.cluster.plan(takeOverFiles).blocked());
    }
};

BINOME_TEST(TstOfficeStranded)
#include "tst_officestranded.moc"
