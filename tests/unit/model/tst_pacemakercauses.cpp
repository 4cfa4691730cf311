// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/guesttext.h"
#include "core/model/health/problemrows.h"
#include "core/plan/problemfix.h"
#include "tests/testmain.h"
#include "tests/unit/cablepair.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using CablePair::Cable;
using CablePair::n1;
using CablePair::n2;
using PacemakerPair::Outputs;

namespace
{
Outputs withStoppedVm2(const QByteArray &managed = "true")
{
    return CablePair::outputsWith(Cable::Connected)
        .replace(CablePair::activeResource("vm2", "ocf:heartbeat:VirtualDomain", "Started", "n1"),
                 "<resource id='vm2' resource_agent='ocf:heartbeat:VirtualDomain' role='Stopped' "
                 "active='false' failed='false' managed='"
                     + managed + "'/>");
}

ClusterSnapshot withStatusChange(ClusterSnapshot snapshot,
                                 const std::function<void(PacemakerStatus &)> &change)
{
    for (Machine &machine : snapshot.machines) {
        if (machine.pacemaker.value)
            change(*machine.pacemaker.value);
    }
    return snapshot;
}

Problem listedProblem(const QString &id, const ClusterSnapshot &snapshot)
{
    const Problems problems = healthOf(snapshot).problems;
    const Problem *found = firstWith(problems, &Problem::id, id);
    return found ? *found : Problem();
}

bool isAcceptedFix(const Problem &problem, const ClusterSnapshot &snapshot)
{
    const std::optional<Verb> fix = fixOf(problem, snapshot);
    return fix && !planVerb(*fix, snapshot).blocked();
}

// n1 does not answer, and n2 lists it as unclean.
ClusterSnapshot withUncleanN1(Outputs outputs)
{
    outputs.replace(R"(name="n1" id="1" online="true")", R"(name="n1" id="1" online="false")");
    outputs.byNode[n1].clear();
    ClusterSnapshot snapshot = withStatusChange(outputs.snapshot(), [](PacemakerStatus &status) {
        firstWith(status.nodes, &PacemakerNode::name, n1)->unclean = true;
    });
    snapshot.machines[n1].contact = {ContactState::Lost, Sample::at(0), {}};
    return snapshot;
}

ClusterSnapshot withVm1Suspended()
{
    Outputs outputs = CablePair::outputsWith(Cable::Connected);
    outputs.byNode[n2][u"drbd"_s].replace(
        "0: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r",
        "0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s");
    return outputs.snapshot();
}
} // namespace

class TstPacemakerCauses : public QObject
{
    Q_OBJECT
private slots:
    void theExitReasonIsTheCause_data()
    {
        QTest::addColumn<int>("failCount");
        QTest::addColumn<bool>("isCause");
        QTest::newRow("the failure keeps it off the node") << 3 << true;
        QTest::newRow("Pacemaker has recovered from the failure") << 1 << false;
    }

    void theExitReasonIsTheCause()
    {
        QFETCH(const int, failCount);
        QFETCH(const bool, isCause);
        const ClusterSnapshot snapshot
            = withStatusChange(withStoppedVm2().snapshot(), [&](PacemakerStatus &status) {
                  status.failures << PacemakerFailure{u"vm2"_s, u"start"_s, n1, u"no such image"_s};
                  status.failCounts << PacemakerFailCount{u"vm2"_s, n1, failCount, 3};
              });
        const Problem down = listedProblem(u"guest.down:vm2"_s, snapshot);
        QCOMPARE(logText(down.cause).contains(u"no such image"), isCause);
        QCOMPARE(logText(healthOf(snapshot).service.reason).contains(u"no such image"), isCause);
        QCOMPARE(down.remedy == VerbKind::RecoverService, isCause);
    }

    void bansOnEveryNodeAreTheCause_data()
    {
        QTest::addColumn<QList<NodeName>>("banned");
        QTest::newRow("both nodes") << QList{n1, n2};
        QTest::newRow("one node") << QList{n1};
    }

    void bansOnEveryNodeAreTheCause()
    {
        QFETCH(const QList<NodeName>, banned);
        const ClusterSnapshot snapshot
            = withStatusChange(withStoppedVm2().snapshot(), [&](PacemakerStatus &status) {
                  for (const NodeName &node : banned)
                      status.bans << PacemakerBan{u"cli-ban-vm2-on-"_s + node.text(), u"vm2"_s,
                                                  node, -1'000'000};
              });
        const Problem down = listedProblem(u"guest.down:vm2"_s, snapshot);
        const bool isCause = banned.size() == 2;
        QCOMPARE(logText(down.cause).contains(u"banned vm2 from n1, n2"), isCause);
        QCOMPARE(isAcceptedFix(down, snapshot), isCause);
        const auto isAboutBan
            = [](const ProblemRow &row) { return row.id.startsWith(u"pacemaker.ban"); };
        QCOMPARE(std::ranges::none_of(problemRowsOf(healthOf(snapshot).problems), isAboutBan),
                 isCause);
    }

    void aFailedStartOfDrbdIsOneRowWithItsCause_data()
    {
        QTest::addColumn<bool>("isStillListed");
        QTest::newRow("before Pacemaker has stopped it") << true;
        QTest::newRow("afterwards") << false;
    }

    void aFailedStartOfDrbdIsOneRowWithItsCause()
    {
        QFETCH(const bool, isStillListed);
        Outputs outputs = CablePair::outputsWith(Cable::Connected);
        const QByteArray connected = "0: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r";
        outputs.byNode[n2][u"drbd"_s].replace(
            connected, "0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/Outdated C r");
        QByteArray &onN1 = outputs.byNode[n1][u"drbd"_s];
        onN1.remove(onN1.indexOf(" 0: "), onN1.indexOf(" 1: ") - onN1.indexOf(" 0: "));
        const ClusterSnapshot snapshot
            = withStatusChange(outputs.snapshot(), [&](PacemakerStatus &status) {
                  PacemakerResource *agent = firstOf(status.resources, [](const auto &resource) {
                      return resource.id == u"drbd-vm1" && resource.nodes.contains(n1);
                  });
                  agent->failed = isStillListed;
                  agent->role = isStillListed ? PacemakerRole::Unpromoted : PacemakerRole::Stopped;
                  agent->nodes.resize(isStillListed ? 1 : 0);
                  status.failures << PacemakerFailure{u"drbd-vm1"_s, u"start"_s, n1, u"no disk"_s};
                  status.failCounts << PacemakerFailCount{u"drbd-vm1"_s, n1, 3, 3};
              });
        QStringList rows;
        for (const ProblemRow &row : problemRowsOf(healthOf(snapshot).problems)) {
            const Problem lead = row.lead();
            if (row.needsAttention() && lead.state != VerdictState::Unknown)
                rows << logText(lead.title) + u" / "_s + logText(lead.cause);
        }
        QCOMPARE(rows.join(u'\n'),
                 u"vm1: not replicating, DRBD is stopped on n1 / "
                 u"Failed action: start of drbd-vm1 on n1 (no disk)"_s);
    }

    void anUnmanagedResourceSaysWhyItStaysStopped()
    {
        const ClusterSnapshot snapshot = withStoppedVm2("false").snapshot();
        const Problem down = listedProblem(u"guest.down:vm2"_s, snapshot);
        QVERIFY(logText(down.cause).contains(u"does not manage"));
        QVERIFY(isAcceptedFix(down, snapshot));
    }

    void aLoneNodeThatWaitsForAllFencesNothing()
    {
        Outputs outputs = withStoppedVm2();
        outputs.replace("Quorate Qdevice", "2Node WaitForAll")
            .replace("Quorate:          Yes", "Quorate: No");
        const ClusterSnapshot snapshot = withStatusChange(
            withUncleanN1(outputs), [](PacemakerStatus &status) { status.quorate = false; });
        QCOMPARE(listedProblem(u"node.fencing:n1"_s, snapshot).subject, QString());
        const Problem waiting = listedProblem(u"quorum.lost:n2"_s, snapshot);
        QVERIFY(logText(waiting.cause).contains(u"wait_for_all"));
        QCOMPARE(waiting.remedy, VerbKind::LowerVotes);
    }

    void aRestartIsPromisedOnlyWithAUsableCopy_data()
    {
        QTest::addColumn<bool>("isPulled");
        QTest::newRow("in sync") << false;
        QTest::newRow("the cable was out") << true;
    }

    void aRestartIsPromisedOnlyWithAUsableCopy()
    {
        QFETCH(const bool, isPulled);
        const ClusterSnapshot snapshot
            = withUncleanN1(CablePair::outputsWith(isPulled ? Cable::Pulled : Cable::Connected));
        const QString next = logText(listedProblem(u"node.fencing:n1"_s, snapshot).nextStep);
        QVERIFY2(next.contains(u"expected at") != isPulled, qPrintable(next));
        QVERIFY2(next.contains(u"no usable copy of vm2") == isPulled, qPrintable(next));
    }

    void aRestartThatIsLateIsNoLongerPromised()
    {
        const Problems problems
            = healthWithContext({.now = Sample::at(170)},
                                withUncleanN1(CablePair::outputsWith(Cable::Connected)))
                  .problems;
        const Problem *fencing = firstWith(problems, &Problem::kind, ProblemKind::Fencing);
        QVERIFY(fencing);
        QCOMPARE(logText(fencing->nextStep),
                 u"The restart on n2 is taking longer than predicted"_s);
    }

    void anOldLossOfSshIsNoFailedFence()
    {
        const Problems problems
            = healthWithContext({.now = Sample::at(3600)},
                                withUncleanN1(CablePair::outputsWith(Cable::Connected)))
                  .problems;
        QVERIFY(firstWith(problems, &Problem::kind, ProblemKind::Fencing));
    }

    void suspendedIoIsAnOutage()
    {
        const ClusterSnapshot healthy = CablePair::outputsWith(Cable::Connected).snapshot();
        Sample::TrackedCluster cluster(healthy);
        cluster.show(healthy, 10);
        cluster.show(withVm1Suspended(), 100);
        QVERIFY(
            logText(cluster.monitor.view().health.service.reason).contains(u"Not responding: vm1"));
        const GuestView *vm1
            = firstWith(cluster.monitor.view().guests, &GuestView::isSuspended, true);
        QVERIFY(vm1);
        QCOMPARE(guestTone(*vm1), Tone::Bad);
        QCOMPARE(logText(Ctl::guestStateText(*vm1)), u"suspended by DRBD"_s);
        cluster.show(healthy, 100);
        QList<IncidentOutage> outages;
        for (const IncidentRecord &record : cluster.store().records())
            outages << record.outages;
        QCOMPARE(outages.size(), 1);
        QCOMPARE(outages.first().guest, u"vm1"_s);
        QCOMPARE(outages.first().from.secsTo(outages.first().until), 100);
    }

    void aSuspendedSideWithoutItsGuestIsNoOutage()
    {
        Outputs outputs = CablePair::outputsWith(Cable::Connected);
        outputs.byNode[n1][u"drbd"_s].replace(
            "0: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r",
            "0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s");
        QCOMPARE(healthOf(outputs.snapshot()).service.state, VerdictState::Ok);
    }

    void aReplicationIncidentLastsUntilTheCopiesAreInSync_data()
    {
        QTest::addColumn<ClusterSnapshot>("meanwhile");
        Outputs resync = CablePair::outputsWith(Cable::Connected);
        const QByteArray inSync = "Connected ro:Primary/Primary ds:UpToDate/UpToDate";
        Outputs stopped = resync;
        resync.byNode[n1][u"drbd"_s].replace(
            "1: cs:" + inSync, "1: cs:SyncSource ro:Primary/Primary ds:UpToDate/Inconsistent");
        resync.byNode[n2][u"drbd"_s].replace(
            "1: cs:" + inSync, "1: cs:SyncTarget ro:Primary/Primary ds:Inconsistent/UpToDate");
        for (const NodeName &node : {n1, n2})
            stopped.byNode[node][u"drbd"_s] = "version: 8.4.11 (api:1/proto:86-101)\n";
        QTest::newRow("a resync") << resync.snapshot();
        QTest::newRow("DRBD is stopped") << stopped.snapshot();
    }

    void aReplicationIncidentLastsUntilTheCopiesAreInSync()
    {
        QFETCH(const ClusterSnapshot, meanwhile);
        const ClusterSnapshot healthy = CablePair::outputsWith(Cable::Connected).snapshot();
        Sample::TrackedCluster cluster(healthy);
        const auto end = [&cluster] {
            return firstWith(cluster.store().records(), &IncidentRecord::type,
                             IncidentType::ReplicationLost)
                ->until;
        };
        cluster.show(CablePair::outputsWith(Cable::Pulled).snapshot(), 60);
        cluster.show(meanwhile, 50);
        QVERIFY(!end().isValid());
        cluster.show(healthy, 60);
        QVERIFY(end() >= Sample::at(109));
    }

    void anUnreadLogDoesNotProveThatTheAbsentNodeIsBehind()
    {
        Outputs outputs = CablePair::outputsWith(Cable::Connected);
        outputs.byNode[n2][u"drbd"_s].replace(
            "Connected ro:Primary/Primary ds:UpToDate/UpToDate",
            "WFConnection ro:Primary/Unknown ds:UpToDate/Outdated");
        const QList<ReplicationView> copies = replicationOf(withUncleanN1(outputs));
        QCOMPARE(copies.size(), 2);
        for (const ReplicationView &view : copies)
            QCOMPARE(view.copies.order, CopyOrder::Unknown);
    }
};

BINOME_TEST(TstPacemakerCauses)
#include "tst_pacemakercauses.moc"
