// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/planrunbook.h"
#include "core/incidents/incidentstore.h"
#include "office/zfs.h"
#include "tests/faults/failedoffice.h"
#include "tests/testmain.h"

#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TstOfficeRestore : public QObject
{
    Q_OBJECT
private slots:
    void theIncidentSaysWhatBecameOfTheLastWrites_data()
    {
        QTest::addColumn<bool>("restores");
        QTest::addColumn<int>("erased");
        QTest::addColumn<QString>("fate");
        QTest::newRow("unattended")
            << false << 3 << u"erased any newer writes of these guests: 101, 200"_s;
        QTest::newRow("restore") << true << 0 << u"has a saved copy of these guests: 101, 200"_s;
    }

    void theIncidentSaysWhatBecameOfTheLastWrites()
    {
        QFETCH(const bool, restores);
        QFETCH(const int, erased);
        QFETCH(const QString, fate);
        FailedOffice office(Watched::Yes);
        const ActionPlan plan = office.cluster.plan(restoreNode1);
        if (restores)
            QVERIFY(FaultyConsole(office.cluster).runJob(plan).outcome.kind == OutcomeKind::Done);
        else
            office.cluster.play(u"power-on node1; wait 120"_s);
        office.cluster.pass(10min);
        QCOMPARE(office.erasedVolumes().size(), erased);
        const QList<IncidentRecord> &incidents = office.watcher->monitor().incidents().records();
        QCOMPARE(incidents.size(), 1);
        const QString loss = logText(incidents.first().dataLossDetail);
        QVERIFY2(loss.endsWith(fate), qPrintable(loss));
    }

    void theRunbookHasTheCommandsInOrder()
    {
        const QString runbook = planRunbook(FailedOffice().cluster.plan(restoreNode1), u"hq"_s);
        const QRegularExpression order(
            u"pvesr disable 101-0.*power on.*zfs send rpool/data/vm-101-disk-1@.*pvesr enable 101-0"_s,
            QRegularExpression::DotMatchesEverythingOption);
        QVERIFY2(runbook.contains(order), qPrintable(runbook));
    }

    void theJobSavesTheLastWritesAndStopsNoGuest()
    {
        FailedOffice office;
        const std::map<int, int> starts = office.cluster.state().starts;
        QCOMPARE(office.problem(u"node.lost:node1"_s).remedy, VerbKind::RestoreNode);
        const ActionPlan plan = office.cluster.plan(restoreNode1);
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
        const ActionResult result = FaultyConsole(office.cluster).runPlan(plan);
        QVERIFY2(result.outcome.kind == OutcomeKind::Done, qPrintable(result.text()));
        QVERIFY2(result.text().contains(u"after their last replication"),
                 qPrintable(result.text()));
        for (const auto &[name, volume] : office.lastWrites)
            QVERIFY2(office.isSaved(name), name.c_str());
        QCOMPARE(office.cluster.troubles(), QStringList());
        QVERIFY(office.cluster.state().starts == starts);
        QVERIFY(std::ranges::all_of(office.problems(), &Problem::isAdvice));
        QVERIFY(office.cluster.plan(restoreNode1).blocked());

        const Problem saved = office.problem(u"data.savedWrites:200@node1"_s);
        QVERIFY(logText(saved.nextStep).contains(u"zfs mount rpool/data/binome-saved/"));
        // A crashed file system needs a writable device to replay its journal.
        const QString reading = logText(office.problem(u"data.savedWrites:101@node1"_s).nextStep);
        const QRegularExpression clone(
            uR"(zfs clone (rpool/data/binome-saved/\S+)@binome-saved (\1-read).*/dev/zvol/\2)"_s);
        QVERIFY2(reading.contains(clone), qPrintable(reading));
        const ActionPlan discard
            = office.cluster.plan({.kind = VerbKind::DiscardWrites, .vmid = 200});
        QCOMPARE(discard.confirmation.expected, u"200"_s);
        QCOMPARE(office.run(discard), QString());
        QCOMPARE(office.erasedVolumes(), QStringList{u"subvol-200-disk-0"_s});
    }

    void aPauseKeepsTheWritesOfANodeThatReturnsByItself()
    {
        FailedOffice office;
        QCOMPARE(office.problem(u"data.newerWrites:101"_s).remedy, VerbKind::PauseReplication);
        QCOMPARE(office.run(office.plan(VerbKind::PauseReplication)), QString());
        office.cluster.play(u"power-on node1; wait 1200"_s);
        QCOMPARE(office.erasedVolumes(), QStringList());
        const Problem paused = office.problem(u"data.newerWrites:101"_s);
        QCOMPARE(paused.remedy, VerbKind::RestoreNode);
        QVERIFY(!paused.isAdvice());
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QCOMPARE(office.erasedVolumes(), QStringList());
        QCOMPARE(office.cluster.troubles(), QStringList());
    }

    void withoutRoomNothingIsCopiedAndReplicationStaysPaused()
    {
        FailedOffice office;
        Office::Pool &pool = office.cluster.office().host(1).local().pool;
        pool.sizeGiB = int(Office::allocatedBytes(pool) >> 30) + 8;
        const QString result = office.run(office.cluster.plan(restoreNode1));
        QVERIFY2(result.contains(u"Not enough space in rpool on node1"), qPrintable(result));
        office.cluster.pass(20min);
        QVERIFY(!pool.saved);
        QCOMPARE(office.erasedVolumes(), QStringList());

        const ActionPlan giveUp = office.cluster.plan({.kind = VerbKind::Replicate, .vmid = 200});
        QCOMPARE(giveUp.confirmation.kind, ConfirmationKind::TypeName);
        QCOMPARE(office.run(giveUp), QString());
        QCOMPARE(office.erasedVolumes(), QStringList{u"subvol-200-disk-0"_s});
    }

    void onlyVmsAreMovedBack()
    {
        FailedOffice office;
        Verb verb = restoreNode1;
        verb.moreGuests = {101, 200};
        const ActionPlan plan = office.cluster.plan(verb);
        QCOMPARE(plan.changes.guests.keys(), QList{101});
        QCOMPARE(office.run(plan), QString());
        QCOMPARE(office.cluster.state().hostOf(101), 1);
        QCOMPARE(office.cluster.state().hostOf(200), 2);
    }

    void aJobThatTheAdministratorDisabledStaysSo()
    {
        FailedOffice office;
        office.cluster.play(u"on node2 pvesr disable 103-0"_s);
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QVERIFY(office.cluster.state().shared.jobs.at(103).disabled);
    }

    void anInterruptedJobErasesNothingAndResumes_data()
    {
        QTest::addColumn<int>("step");
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("events");
        const int steps = int(FailedOffice().cluster.plan(restoreNode1).steps.size());
        for (int step = 0; step < steps; ++step) {
            QTest::addRow("killed console %d", step)
                << step << int(FaultKind::KilledConsole) << QString();
            QTest::addRow("failing command %d", step)
                << step << int(FaultKind::FailingCommand) << QString();
            QTest::addRow("reset %d", step) << step << int(FaultKind::Events) << u"kill node1"_s;
        }
    }

    void anInterruptedJobErasesNothingAndResumes()
    {
        QFETCH(const int, step);
        QFETCH(const int, kind);
        QFETCH(const QString, events);
        FailedOffice office;
        const bool midway = FaultKind(kind) == FaultKind::KilledConsole;
        office.run(office.cluster.plan(restoreNode1), {step, FaultKind(kind), events, midway});
        office.cluster.pass(6min);
        QCOMPARE(office.erasedVolumes(), QStringList());
        if (!office.cluster.troubles().isEmpty())
            QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QCOMPARE(office.erasedVolumes(), QStringList());
        QCOMPARE(office.cluster.troubles(), QStringList());
    }

    void anInterruptedDiskReplacementContinuesWithItsDisk_data()
    {
        QTest::addColumn<int>("step");
        for (int step = 0; step < 3; ++step)
            QTest::addRow("%d", step) << step;
    }

    void anInterruptedDiskReplacementContinuesWithItsDisk()
    {
        QFETCH(const int, step);
        OfficeOperator office;
        office.cluster.play(u"disk-fail node1 rpool; wait 70"_s);
        const Fault killed{.step = step, .kind = FaultKind::KilledConsole};
        QVERIFY(!office.run(office.plan(VerbKind::ReplaceDisk), killed).isEmpty());
        const ActionPlan again = office.plan(VerbKind::ReplaceDisk);
        QCOMPARE(again.confirmation.expected, u"NEW1"_s);
        QCOMPARE(office.run(again), QString());
        QVERIFY(office.cluster.state().node(1).pool.mirror == Office::Mirror::Resilvered);
    }
};

BINOME_TEST(TstOfficeRestore)
#include "tst_officerestore.moc"
