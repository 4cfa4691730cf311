// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/health/replicationjob.h"
#include "render/files.h"
#include "tests/faults/articlecluster.h"
#include "tests/faults/faultyconsole.h"
#include "tests/faults/officecluster.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QString noManagers = u"rgmanager-stop node1; wait 60; rgmanager-stop node2; wait 120; "_s;
const QString strayGuest = u"guest-start 101 node2; wait 60; "_s;
const Verb startManager{VerbKind::StartHa, NodeName(u"node1"_s)};

ActionResult runVerb(ArticleCluster &cluster, const Verb &verb, const Fault &fault = {})
{
    const ActionPlan plan = cluster.plan(verb);
    if (plan.blocked())
        return {{OutcomeKind::Refused, -1, Error{ErrorKind::Refused, plan.findings.first().text}}};
    const ActionResult result = FaultyConsole(cluster, fault).runPlan(plan);
    cluster.pass(5min);
    return result;
}
} // namespace

class TstSafeguards : public QObject
{
    Q_OBJECT
private slots:
    // This behaviour matches the logs of the real rgmanager.
    void trainingClusterStartsAGuestTwiceAndKeepsBoth()
    {
        ArticleCluster cluster(1);
        QCOMPARE(
            cluster.play(noManagers + strayGuest
                         + u"rgmanager-start node1; wait 30; rgmanager-start node2; wait 120"_s),
            QString());
        QVERIFY(Lab::runsOn(*cluster.world().guest(101), 1));
        QVERIFY(Lab::runsOn(*cluster.world().guest(101), 2));
    }

    void noVerbStartsASecondCopy_data()
    {
        QTest::addColumn<QString>("events");
        const QString stray = noManagers + strayGuest;
        QTest::newRow("no manager") << stray;
        QTest::newRow("guests on both") << stray + u"guest-start 100 node1"_s;
        QTest::newRow("host unreachable") << stray + u"cut ssh:node2"_s;
        QTest::newRow("peer off") << stray + u"shutdown node1; wait 200"_s;
        QTest::newRow("peer left") << stray + u"fence-leave node1; cman-stop node1; wait 30"_s;
        QTest::newRow("host left") << stray + u"fence-leave node2; cman-stop node2; wait 30"_s;
        QTest::newRow("manager on the peer only") << u"rgmanager-stop node2; wait 60"_s;
        QTest::newRow("disabled, started by hand")
            << u"service-disable 102; wait 30; guest-start 102 node1"_s;
        QTest::newRow("frozen, moved by hand")
            << u"service-freeze 102; guest-stop 102; guest-start 102 node1"_s;
    }

    void noVerbStartsASecondCopy()
    {
        QFETCH(QString, events);
        for (const VerbCase &verbCase : ArticleCluster(1).verbCases()) {
            for (const int node : {1, 2}) {
                Verb verb = verbCase.verb;
                if (!verb.resource.isEmpty())
                    continue;
                (verb.vmid != 0 ? verb.target : verb.node) = nodeName(node);
                ArticleCluster cluster(1);
                QCOMPARE(cluster.play(events), QString());
                runVerb(cluster, verb);
                QVERIFY2(cluster.guestsThatRanTwice().empty(),
                         qPrintable(QString::fromLatin1(entryOf(verb.kind).word) + u' '
                                    + nodeName(node).text()));
            }
        }
    }

    void aGuestStartedAfterTheConfirmationStopsTheStep()
    {
        ArticleCluster cluster(1);
        QCOMPARE(cluster.play(noManagers), QString());
        const ActionResult result
            = runVerb(cluster, startManager, {.step = 0, .events = strayGuest});
        QCOMPARE(result.outcome.kind, OutcomeKind::Failed);
        QVERIFY(!cluster.world().node(1).rgmanager);
    }

    void shuttingDownTheBlockingGuestLetsRgmanagerStart()
    {
        ArticleCluster cluster(1);
        QCOMPARE(cluster.play(noManagers + strayGuest + u"guest-start 100 node1"_s), QString());
        QCOMPARE(cluster.plan(startManager).findings.value(0).guest, 101);
        QCOMPARE(runVerb(cluster, {.kind = VerbKind::ShutdownGuest, .vmid = 101}).text(),
                 QString());
        QCOMPARE(runVerb(cluster, startManager).text(), QString());
        QCOMPARE(Lab::hostOf(*cluster.world().guest(100)), 1);
        QCOMPARE(Lab::hostOf(*cluster.world().guest(101)), 1);
        QVERIFY(cluster.guestsThatRanTwice().empty());
    }

    void theOnlyCopyOfAVolumeIsNotCalledAReplica()
    {
        OfficeCluster cluster(1);
        QCOMPARE(
            cluster.play(u"replica-destroy 102; power-cut node1; wait 400; boot node1; wait 200"_s),
            QString());
        const SnapshotPtr now = cluster.snapshot();
        const QList<GuestReplication> jobs = replicationJobsOf(*now);
        const ReplicationJob job
            = assessReplicationJob(*firstWith(jobs, &GuestReplication::guest, 102), *now);
        QVERIFY(!job.hasVolume(VolumeState::Diverged));
        QVERIFY2(logText(job.detail).contains(u"node1 has the only copy"),
                 qPrintable(logText(job.detail)));
    }

    void aDrillReportsASecondFault()
    {
        ArticleCluster cluster(1);
        const Verb drill{VerbKind::DrillPowerLoss, nodeName(1)};
        const QString text
            = runVerb(cluster, drill, {.step = 2, .events = u"guest-stop 103"_s}).text();
        QVERIFY2(text.count(u"Fault during the drill: Guest 103"_s) == 1, qPrintable(text));
        ArticleCluster undisturbed(1);
        QCOMPARE(runVerb(undisturbed, drill).text(), QString());
    }

    void aFailedDrainReturnsTheGuests()
    {
        using enum VerbKind;
        for (const VerbKind kind : {StopHa, LeaveCluster, RebootNode, ShutDownNode}) {
            ArticleCluster cluster(1);
            const ActionResult result = runVerb(cluster, {kind, nodeName(2)},
                                                {.step = 0, .events = u"memory node1 6200"_s});
            QVERIFY2(result.text().contains(u"Safe state reached"), qPrintable(result.text()));
            QCOMPARE(Lab::hostOf(*cluster.world().guest(102)), 2);
            QCOMPARE(cluster.world().node(2).boots, 1);
        }
    }

    void aGuestBoundToItsNodeIsAnnouncedAsStopped()
    {
        ArticleCluster cluster(1);
        QByteArray conf = QByteArray::fromStdString(
            Lab::filesOf(cluster.world(), "node1", cluster.now())["etc/pve/cluster.conf"]);
        conf.replace("config_version=\"", "config_version=\"1")
            .replace(R"(vmid="102")", R"(vmid="102" domain="own")")
            .replace("<rm>",
                     R"(<rm><failoverdomains><failoverdomain name="own" restricted="1">)"
                     R"(<failoverdomainnode name="node2"/></failoverdomain></failoverdomains>)");
        QVERIFY(cluster.simulation().pmxcfs().commit(1, conf.toStdString()));
        cluster.pass(30s);
        const Verb leave{VerbKind::LeaveCluster, nodeName(2)};
        QVERIFY(cluster.plan(leave).confirmation.stopsService);
        QCOMPARE(runVerb(cluster, leave).text(), QString());
        QCOMPARE(Lab::hostOf(*cluster.world().guest(102)), 0);
    }

    void onlyAnUnrequestedStopNeedsAnExplicitConfirmation()
    {
        ArticleCluster cluster(1);
        for (const VerbCase &verbCase : ArticleCluster(1).verbCases())
            QVERIFY2(!cluster.plan(verbCase.verb).confirmation.stopsService,
                     entryOf(verbCase.verb.kind).word);
        QCOMPARE(cluster.play(u"rgmanager-stop node1; wait 60"_s), QString());
        using enum VerbKind;
        for (const VerbKind kind : {StopHa, LeaveCluster, ShutDownNode})
            QVERIFY2(cluster.plan({kind, nodeName(2)}).confirmation.stopsService,
                     entryOf(kind).word);
    }
};

BINOME_TEST(TstSafeguards)
#include "tst_safeguards.moc"
