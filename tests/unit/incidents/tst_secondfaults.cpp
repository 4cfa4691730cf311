// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/acceptances.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/problemlinks.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using Sample::TrackedCluster;

// A fault that appears while another one lasts.
class TstSecondFaults : public QObject
{
    Q_OBJECT
    static Problem stoppedClone(const QString &name)
    {
        return {.kind = ProblemKind::ResourceStopped,
                .subject = name,
                .verdict = VerdictKind::Service,
                .state = VerdictState::Bad,
                .title = message("Stopped on every node: %1", {name})};
    }

    // The clone "local" may run only on node 1, which is lost for ten minutes.
    static void loseNodeWithClone(TrackedCluster &cluster)
    {
        cluster.show(Sample::proven(), 10);
        cluster.show(Sample::withLostNode(1, 10), 100);
        cluster.monitor.setSetupProblems({stoppedClone(u"local"_s)});
        cluster.show(Sample::afterFailover(1, 10), 500);
    }

    static ClusterSnapshot withBrokenPathToNode1(ErrorKind error = ErrorKind::Timeout)
    {
        ClusterSnapshot snapshot = Sample::proven();
        snapshot.machines[Sample::node(1)].bmc[Observer(Sample::node(2))].error
            = Error{error, message("no answer")};
        return snapshot;
    }

    static ClusterSnapshot withSplitResource()
    {
        ClusterSnapshot snapshot = Sample::proven();
        for (const int id : {1, 2}) {
            DrbdResource &side = Sample::drbd(snapshot, id, 1);
            side.peers = {{Sample::node(3 - id),
                           DrbdConnection::StandAlone,
                           Role::Unknown,
                           DiskState::DUnknown,
                           {}}};
            side.counters.dw = 65536;
            side.counters.outOfSync = Bytes{1 << 20};
        }
        DrbdLogEntry line;
        line.kind = DrbdLogKind::SplitBrain;
        line.minor = 1;
        DrbdLog log;
        log.entries << line;
        snapshot.machines[Sample::node(1)].drbdLog
            = Sample::observedFact(Sample::node(1), "drbd-log", log);
        return snapshot;
    }

private slots:
    void aCloneThatStopsOnTheSurvivorAlertsAndLeadsTheBanner()
    {
        const ClusterSnapshot alone = Sample::afterFailover(1, 10);
        TrackedCluster cluster;
        loseNodeWithClone(cluster);
        QCOMPARE(cluster.store().records().size(), 1);
        QCOMPARE(cluster.monitor.leadingProblem().value().problem.kind, ProblemKind::NodeLost);

        cluster.monitor.setSetupProblems({stoppedClone(u"local"_s), stoppedClone(u"db"_s)});
        cluster.show(alone, 40);
        QCOMPARE(cluster.store().records().size(), 2);
        QCOMPARE(cluster.latest().problems, QStringList{u"resource.stopped:db"_s});
        QCOMPARE(cluster.latest().severity, VerdictState::Bad);
        QCOMPARE(cluster.monitor.leadingProblem().value().problem.subject, u"db"_s);

        cluster.monitor.setSetupProblems({stoppedClone(u"local"_s)});
        cluster.show(alone, 40);
        QVERIFY(cluster.latest().until.isValid());
    }

    void theStoppedCloneIsRememberedAcrossARestart()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"incidents.db"_s);
        {
            TrackedCluster before;
            QVERIFY(before.open(file));
            loseNodeWithClone(before);
        }
        TrackedCluster after(ClusterSnapshot(), 700);
        after.monitor.setSetupProblems({stoppedClone(u"local"_s), stoppedClone(u"db"_s)});
        QVERIFY(after.open(file));
        after.show(Sample::afterFailover(1, 10), 100);
        QCOMPARE(after.store().records().size(), 2);
        QCOMPARE(after.latest().problems, QStringList{u"resource.stopped:db"_s});
    }

    void anUnobservedSplitBrainStaysOneIncidentWhileACopyIsPending()
    {
        TrackedCluster cluster;
        cluster.show(withSplitResource(), 60);
        const QString id = cluster.latest().id;
        QCOMPARE(cluster.latest().type, IncidentType::SplitBrain);
        cluster.monitor.setSetupProblems(
            {{.kind = ProblemKind::SavedCopy, .state = VerdictState::Ok}});
        cluster.show(Sample::withoutAnyContact(60), 5);
        cluster.show(withSplitResource(), 60);
        QVERIFY2(!cluster.store().find(id).value().until.isValid(),
                 qPrintable(cluster.messages.join(u'\n')));
    }

    void aCriticalSummaryPrecedesAWarning()
    {
        const Problems problems{{.kind = ProblemKind::NodeLost, .summary = message("lost")},
                                {.kind = ProblemKind::RepairUnfinished,
                                 .state = VerdictState::Bad,
                                 .summary = message("unfinished")}};
        QCOMPARE(urgentProblem(problems).value().kind, ProblemKind::RepairUnfinished);
    }

    void aBlockedFailoverIsLinkedOnlyToItsCause()
    {
        Problems problems{{.kind = ProblemKind::NoFailover,
                           .subject = u"node1"_s,
                           .unmet = {RequirementKind::Fencing}},
                          {.kind = ProblemKind::FencePathBroken, .subject = u"node2"_s},
                          {.kind = ProblemKind::FencePathBroken, .subject = u"node1"_s},
                          {.kind = ProblemKind::NoThirdVote, .subject = u"node2"_s},
                          {.kind = ProblemKind::HaServicesDown, .subject = u"node2"_s}};
        linkProblems(problems);
        QCOMPARE(problems[1].explainedBy, problems[0].id());
        for (const Problem &other : problems.mid(2))
            QCOMPARE(other.explainedBy, QString());
    }

    void aBrokenFencePathIsOneIncident()
    {
        TrackedCluster cluster;
        cluster.show(Sample::proven(), 100);
        cluster.show(withBrokenPathToNode1(), 200);
        QVERIFY(
            firstWith(cluster.monitor.view().health.problems, &Problem::id, u"fence.path:node2"_s));
        QVERIFY2(cluster.store().records().size() == 1, qPrintable(cluster.messages.join(u'\n')));
        QCOMPARE(cluster.latest().type, IncidentType::FailoverNotReady);
    }

    void anAcceptedBlockedFailoverDoesNotHideALaterFault()
    {
        const ClusterSnapshot blocked = withBrokenPathToNode1();
        TrackedCluster cluster(blocked);
        const Problem *problem = firstWith(cluster.monitor.view().health.problems, &Problem::kind,
                                           ProblemKind::NoFailover);
        QVERIFY(problem);
        cluster.store().mergeAcceptances(
            {createAcceptance(*problem, u"root"_s, u"known"_s, {}, Sample::at(0)).value()});
        cluster.show(blocked, 200);
        QCOMPARE(cluster.messages, QStringList());
        cluster.monitor.setSetupProblems(
            {{.kind = ProblemKind::FenceDeviceFailed, .subject = u"pdu"_s}});
        cluster.show(withBrokenPathToNode1(ErrorKind::Unreachable), 70); // any new snapshot
        QCOMPARE(cluster.latest().problems, QStringList{u"pacemaker.fencedevice:pdu"_s});
    }
};

BINOME_TEST(TstSecondFaults)
#include "tst_secondfaults.moc"
