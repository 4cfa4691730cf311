// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/failedoffice.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QString pausedProblem = u"pve.failbackPaused"_s;
const QString withRule = u"ha-prefer 101 node1"_s;
const QString withBalancer
    = u"on node2 pvesh set /cluster/options --crs ha=static,ha-auto-rebalance=1"_s;
const QMap<QString, QString> placements{{u"rule"_s, withRule},
                                        {u"balancer"_s, withBalancer},
                                        {u"both"_s, withRule + u"; "_s + withBalancer}};

// HA moves a guest to node1 by itself, once that node is back.
struct EagerOffice : FailedOffice {
    explicit EagerOffice(const QString &placement)
        : FailedOffice(Watched::No,
                       u"wait 100; power-off node1; wait 300; %1; wait 20"_s.arg(placement))
    {
    }

    bool isPaused() const
    {
        const Office::SharedFiles &shared = cluster.state().shared;
        return !shared.withoutFailback.empty() || shared.balancer == false
            || !shared.pauses.empty();
    }

    bool isPauseShown()
    {
        return std::ranges::any_of(problems(), [](const Problem &problem) {
            return !problem.isAdvice()
                && (problem.remedy == VerbKind::RestoreNode || problem.remedy == Remedy::ResumeJob);
        });
    }
};

void addPlacements()
{
    QTest::addColumn<QString>("placement");
    for (const auto &[name, events] : placements.asKeyValueRange())
        QTest::newRow(qPrintable(name)) << events;
}
} // namespace

// A migration replicates even while the job is paused.
class TstOfficeFailback : public QObject
{
    Q_OBJECT
private slots:
    void aReturnThatHaWouldOutrunNamesTheLoss_data() { addPlacements(); }

    void aReturnThatHaWouldOutrunNamesTheLoss()
    {
        QFETCH(const QString, placement);
        EagerOffice office(placement);
        const ActionPlan plan = office.plan(VerbKind::PowerOn);
        QCOMPARE(office.run(plan), QString());
        office.cluster.pass(5min);
        const QStringList erased = office.erasedVolumes();
        QVERIFY(!erased.isEmpty());
        for (const QString &volume : erased)
            QVERIFY2(plan.confirmation.expected.contains(volume.section(u'-', 1, 1)),
                     qPrintable(volume));
    }

    void aRestorationSavesTheWritesFirst_data() { addPlacements(); }

    void aRestorationSavesTheWritesFirst()
    {
        QFETCH(const QString, placement);
        EagerOffice office(placement);
        const ActionPlan plan = office.cluster.plan(restoreNode1);
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
        // A real copy takes longer than the balancer waits.
        office.beforeCommand = [&office](const Command &command) {
            if (command.shownAs.startsWith(u"zfs get written"))
                office.cluster.pass(2min);
        };
        QCOMPARE(office.run(plan), QString());
        office.cluster.pass(5min);
        QCOMPARE(office.erasedVolumes(), QStringList());
        QVERIFY(!office.isPaused());
        QVERIFY(!office.cluster.state().node(1).memory.guests.empty());
    }

    void aPauseAlsoKeepsHaFromErasingTheWrites_data() { addPlacements(); }

    void aPauseAlsoKeepsHaFromErasingTheWrites()
    {
        QFETCH(const QString, placement);
        EagerOffice office(placement);
        QCOMPARE(office.run(office.plan(VerbKind::PauseReplication)), QString());
        office.cluster.play(u"power-on node1; wait 600"_s);
        QCOMPARE(office.erasedVolumes(), QStringList());
        QCOMPARE(std::ranges::count(office.problems(), pausedProblem, &Problem::code), 0);
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        office.cluster.pass(5min);
        QCOMPARE(office.erasedVolumes(), QStringList());
        QVERIFY(!office.isPaused());
    }

    void aPauseIsOfferedAgainIfOnlyTheJobsWerePaused()
    {
        EagerOffice office(withRule
                           + u"; on node2 pvesr disable 101-0; on node2 pvesr disable 200-0"_s);
        QCOMPARE(office.run(office.plan(VerbKind::PauseReplication)), QString());
        office.cluster.play(u"power-on node1; wait 600"_s);
        QCOMPARE(office.erasedVolumes(), QStringList());
    }

    void anInterruptedRestorationLeavesNoPause_data()
    {
        QTest::addColumn<int>("step");
        QTest::addColumn<bool>("getsGuest");
        const size_t steps
            = EagerOffice(placements[u"both"_s]).cluster.plan(restoreNode1).steps.size();
        for (int step = 0; step < int(steps); ++step) {
            QTest::addRow("%d", step) << step << false;
            QTest::addRow("%d, with a guest on the node", step) << step << true;
        }
    }

    // A node that runs a guest cannot be held.
    void anInterruptedRestorationLeavesNoPause()
    {
        QFETCH(const int, step);
        QFETCH(const bool, getsGuest);
        EagerOffice office(placements[u"both"_s]);
        office.run(office.cluster.plan(restoreNode1), {step, FaultKind::KilledConsole, {}, true});
        office.cluster.pass(6min);
        if (getsGuest && office.cluster.world().node(1).running())
            office.cluster.play(
                u"on node2 ha-manager remove vm:103; wait 30; "
                "on node2 qm migrate 103 node1 --online --with-local-disks; wait 200"_s);
        QVERIFY(!office.isPaused() || office.isPauseShown());
        if (const ActionPlan again = office.cluster.plan(restoreNode1); !again.blocked())
            QCOMPARE(office.run(again), QString());
        office.cluster.pass(5min);
        QVERIFY(!office.isPaused());
        QCOMPARE(office.erasedVolumes(), QStringList());
    }

    void aPauseThatWasLeftBehindIsAProblemWithAFix()
    {
        EagerOffice office(placements[u"both"_s]);
        QCOMPARE(office.run(office.plan(VerbKind::PauseReplication)), QString());
        office.cluster.play(u"power-on node1; wait 300; on node2 pvesr enable 101-0; "
                            "on node2 pvesr enable 200-0; wait 1200"_s);
        const Problems problems = office.problems();
        const Problem *paused = firstWith(problems, &Problem::code, pausedProblem);
        QVERIFY(paused && !paused->isAdvice());
        QCOMPARE(paused->remedy, VerbKind::RestoreNode);
        const ActionPlan plan = office.cluster.plan({VerbKind::RestoreNode, paused->node});
        QCOMPARE(plan.steps.size(), 1U);
        QCOMPARE(office.run(plan), QString());
        QVERIFY(!office.isPaused());
        QCOMPARE(std::ranges::count(office.problems(), pausedProblem, &Problem::code), 0);
    }

    void whatTheAdministratorTurnedOffStaysOff()
    {
        EagerOffice office(withRule + u"; on node2 ha-manager set vm:101 --failback 0; "_s
                           + withBalancer.chopped(1) + u'0');
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QVERIFY(office.cluster.state().shared.withoutFailback.contains(101));
        QVERIFY(office.cluster.state().shared.balancer == false);
    }
};

BINOME_TEST(TstOfficeFailback)
#include "tst_officefailback.moc"
