// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/acceptances.h"
#include "core/model/health/problem.h"
#include "core/model/health/problemrows.h"
#include "core/report/keyfigures.h"
#include "core/report/milestones.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/zfspair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Testing;

namespace
{
using Sample::TrackedCluster;

// web needs nfs-ip, which needs app. Both are stopped, and `change` describes app.
template <typename Change> ClusterSnapshot withBrokenChain(Change change)
{
    ClusterSnapshot snapshot = PacemakerPair::Outputs().snapshot();
    for (Machine &node : snapshot.machines) {
        PacemakerStatus &status = *node.pacemaker.value;
        for (PacemakerResource &resource : status.resources) {
            if (resource.id != u"app" && resource.id != u"nfs-ip" && resource.id != u"web")
                continue;
            resource.role = PacemakerRole::Stopped;
            resource.nodes.clear();
            if (resource.id == u"app")
                change(resource);
        }
        node.ha.value = haStatusOf(status);
        node.running.value = runningGuestsFromStatus(node.name, status);
        node.pacemakerConfig.value
            = PacemakerConfig{{{u"web"_s, {.agent = u"Dummy"_s, .needs = {u"nfs-ip"_s}}},
                               {u"nfs-ip"_s, {.agent = u"Dummy"_s, .needs = {u"app"_s}}}}};
    }
    return snapshot;
}
} // namespace

class TstOneCause : public QObject
{
    Q_OBJECT
private slots:
    void aBlockedResourceIsOneIncidentWithItsDependents()
    {
        const ClusterSnapshot healthy = PacemakerPair::Outputs().snapshot();
        for (const PacemakerRole target : {PacemakerRole::Started, PacemakerRole::Stopped}) {
            TrackedCluster cluster(healthy);
            cluster.show(healthy, 30);
            cluster.show(withBrokenChain([target](PacemakerResource &app) { app.target = target; }),
                         100);
            cluster.show(healthy, 30);
            QVERIFY2(cluster.messages.size() == 2, qPrintable(cluster.messages.join(u'\n')));
            const IncidentRecord incident = cluster.latest();
            QCOMPARE(incident.subject, u"app"_s);
            for (const QString &name : {u"nfs-ip"_s, u"web"_s}) {
                const IncidentOutage *outage
                    = firstWith(incident.outages, &IncidentOutage::guest, name);
                QVERIFY(outage);
                QCOMPARE(outage->from.secsTo(outage->until), 100);
            }
        }
    }

    void aFailedStartDoesNotEndAnOutage()
    {
        const ClusterSnapshot healthy = PacemakerPair::Outputs().snapshot();
        const ClusterSnapshot stopped = withBrokenChain([](PacemakerResource &) {});
        TrackedCluster cluster(healthy);
        cluster.show(healthy, 30);
        cluster.show(stopped, 4);
        cluster.show(withBrokenChain([](PacemakerResource &app) {
                         app.failed = true;
                         app.nodes = {PacemakerPair::n2};
                     }),
                     10);
        cluster.show(stopped, 92);
        cluster.show(healthy, 30);
        QCOMPARE(cluster.store().records().size(), 1);
        const IncidentRecord incident = cluster.latest();
        QCOMPARE(incident.outages.size(), 3);
        for (const IncidentOutage &outage : incident.outages)
            QCOMPARE(outage.from.secsTo(outage.until), 106);
    }

    void aCrashThatPacemakerRepairsAtOnceIsAnEstimatedOutage()
    {
        const ClusterSnapshot healthy = PacemakerPair::Outputs().snapshot();
        TrackedCluster cluster(healthy);
        cluster.show(healthy, 30);
        cluster.show(withBrokenChain([](PacemakerResource &app) {
                         app.role = PacemakerRole::Started;
                         app.failed = true;
                         app.nodes = {PacemakerPair::n1};
                     }),
                     40);
        cluster.show(healthy, 30);
        const IncidentRecord incident = cluster.latest();
        const IncidentOutage *app = firstWith(incident.outages, &IncidentOutage::guest, u"app"_s);
        QVERIFY(app);
        QCOMPARE(app->from.secsTo(app->until), 40);
        QCOMPARE(app->fromBasis, TimeBasis::Inferred);
    }

    void aRebootedNodeThatAwaitsFencingRunsNothing()
    {
        ClusterSnapshot snapshot = PacemakerPair::Outputs().snapshot();
        const auto hostsOfWeb = [&snapshot] {
            const QList<GuestView> guests = guestsOf(snapshot);
            return firstWith(guests, &GuestView::name, VmName(u"web"_s))->hosts;
        };
        PacemakerStatus &status = *snapshot.machines[PacemakerPair::n1].pacemaker.value;
        firstWith(status.nodes, &PacemakerNode::name, PacemakerPair::n2)->unclean = true;
        QCOMPARE(hostsOfWeb(), QList<NodeName>());
        firstWith(status.resources, &PacemakerResource::id, u"fence-n1"_s)->failed = true;
        QCOMPARE(hostsOfWeb(), QList{PacemakerPair::n2}); // it is fenced for a failed stop
    }

    void aNodeThatLeavesAgainBeforeItsGuestsStartIsOneIncident()
    {
        ClusterSnapshot back = Sample::proven();
        back.machines[Sample::node(1)].running.value->ids.clear();
        TrackedCluster cluster;
        cluster.show(Sample::proven(), 10);
        cluster.show(Sample::withLostNode(1, 10), 60);
        cluster.show(back, 40);
        cluster.show(Sample::withLostNode(1, 110, back), 60);
        QCOMPARE(cluster.messages, QStringList{u"opened Node node1 lost"_s});
        cluster.show(Sample::proven(), 60);
        QCOMPARE(cluster.messages.size(), 2);
        const IncidentOutage outage = cluster.latest().outages.value(0);
        QCOMPARE(outage.from.secsTo(outage.until), 160);
    }

    void aCutClientNetworkIsOneCriticalIncident()
    {
        ClusterSnapshot snapshot = PacemakerPair::Outputs().snapshot();
        TrackedCluster cluster(snapshot);
        cluster.show(snapshot, 30);
        snapshot.machines[PacemakerPair::n1].contact = {ContactState::Lost, Sample::at(30)};
        snapshot
            = ZfsPair::withOutput(snapshot, PacemakerPair::n2, "corosync-links",
                                  "Local node ID 2, transport knet\nnodeid: 1 reachable\n   LINK: "
                                  "0 udp (10.0.0.2->10.0.0.1) enabled mtu: 1397\n   LINK: 1 udp "
                                  "(10.1.0.2->10.1.0.1) enabled connected mtu: 1397\n");
        cluster.show(snapshot, 200);
        QCOMPARE(cluster.messages, QStringList{u"opened n1 has lost its network"_s});
        QCOMPARE(cluster.latest().severity, VerdictState::Bad);
        QVERIFY(logText(cluster.latest().cause).contains(u"nfs-ip"));
    }

    void aLoggedFaultLastsUntilItIsAcknowledged()
    {
        TrackedCluster cluster;
        cluster.show(Sample::proven(), 400);
        const IncidentRecord logged{.id = u"logged"_s,
                                    .type = IncidentType::Problem,
                                    .subject = u"node1"_s,
                                    .origin = IncidentOrigin::Logs,
                                    .from = Sample::at(5),
                                    .until = Sample::at(5),
                                    .causeEvidence = {{.at = Sample::at(5), .machine = u"node1"_s}},
                                    .problems = {u"logs.fault:node1"_s}};
        cluster.store().merge({logged});
        QTRY_VERIFY(firstWith(cluster.monitor.view().health.problems, &Problem::id,
                              logged.problems.first()));
        cluster.show(Sample::proven(), 100);
        cluster.store().merge({logged});
        QCOMPARE(cluster.store().records().size(), 1);
        QVERIFY(!cluster.latest().until.isValid());
        QVERIFY(cluster.store().acknowledge(logged.id, {Sample::at(500), u"root"_s}));
        cluster.show(Sample::proven(), 30);
        QVERIFY(cluster.latest().until.isValid());
    }

    void serviceCountsTheGuestsOutsideHa()
    {
        ClusterSnapshot before = Sample::proven();
        before.machines[Sample::node(1)].running.value->ids << 300 << 301;
        const Verdict service = healthOf(Sample::withLostNode(1, 0, before)).service;
        QCOMPARE(logText(service.headline), u"4 guests down"_s);
        QVERIFY(logText(service.reason).contains(u"without HA: 300, 301"));
    }

    void aGuestThatServiceCountsAsDownIsNotListedAsUnknown()
    {
        ClusterSnapshot before = Sample::proven();
        before.machines[Sample::node(1)].running.value->ids << 300;
        QStringList titles;
        for (const Problem &problem : healthOf(Sample::withLostNode(1, 0, before)).problems) {
            if (problem.guest > 0 && problem.verdict == VerdictKind::Service)
                titles << logText(problem.title);
        }
        QCOMPARE(titles.size(), 3);
        QCOMPARE(titles.filter(u" is down"_s), titles);
    }

    void theServiceIsDownOnceBothBmcsReportPowerOff()
    {
        TrackedCluster cluster;
        ClusterSnapshot snapshot = Sample::withoutAnyContact(0);
        Observed<BmcState> off;
        off.value = BmcState{PowerState::Off};
        for (const int id : {1, 2}) {
            QCOMPARE(healthOf(snapshot).service.state, VerdictState::Unknown);
            snapshot.machines[Sample::node(id)].bmc.insert(Workstation(), off);
            cluster.show(snapshot, 2);
        }
        const Health health = healthOf(snapshot);
        QCOMPARE(health.service.state, VerdictState::Bad);
        QCOMPARE(logText(health.service.headline), u"Both nodes are powered off"_s);
        QCOMPARE(health.problems.first().remedy, VerbKind::ColdStart);
        for (const Problem &problem : health.problems.sliced(1))
            QVERIFY2(problem.isAdvice() || !problem.explainedBy.isEmpty(),
                     qPrintable(problem.id()));
        QCOMPARE(cluster.messages.size(), 1);
        cluster.show(snapshot, 300);
        QCOMPARE(cluster.messages, QStringList{u"opened Both nodes are powered off"_s});
        QVERIFY(logText(cluster.latest().cause).contains(u"powered off"));
    }

    void problemsWithOneFixShareARowUnlessAccepted()
    {
        Problems problems{makeProblem(ProblemKind::NoDrbdFencing, u"r1"_s, {}),
                          makeProblem(ProblemKind::EndlessBootWait, u"r1"_s, {}),
                          makeProblem(ProblemKind::NoDrbdFencing, u"r2"_s, {})};
        QCOMPARE(problemRowsOf(problems).size(), 2);
        QCOMPARE(logText(problemRowsOf(problems).constFirst().title),
                 u"No DRBD fencing (r1, r2)"_s);
        problems.last().acceptance = Acceptance();
        QCOMPARE(problemRowsOf(problems).size(), 3);
    }

    void aRiskOfTheProfileIsAcceptedUntilItIsReopened()
    {
        const QStringList risks{u"cluster-link"_s};
        const QDateTime now = Sample::at(0);
        const Acceptance decision{.problem = u"failover.designRisk:cluster-link"_s, .at = now};
        QCOMPARE(acceptedRisksOf({}, risks, now), risks);
        QCOMPARE(acceptedRisksOf({decision}, {}, now), risks);
        QCOMPARE(acceptedRisksOf({revokedAcceptance(decision, now)}, risks, now), QStringList());
    }

    void theMilestonesOfAFailoverLoseNoEntry()
    {
        TrackedCluster cluster;
        cluster.show(Sample::proven(), 10);
        cluster.show(Sample::withLostNode(1, 10), 20);
        cluster.show(Sample::afterFailover(1, 10), 100);
        QCOMPARE(cluster.latest().dataLoss, DataLoss::None);
        cluster.show(Sample::proven(), 20);
        QStringList account;
        QList<TimelineEntry> unlisted = chronologyOf(cluster.latest());
        for (const Milestone &milestone : milestonesOf(cluster.latest())) {
            account << logText(milestone.entry.text);
            for (const TimelineEntry &entry : milestone.details + QList{milestone.entry})
                unlisted.removeOne(entry);
        }
        QVERIFY(unlisted.isEmpty() && account.size() <= maxMilestones);
        QCOMPARE(account.first(), u"Node node1 lost"_s);
        QCOMPARE(
            account
                .filter(QRegularExpression(u"fencing node1|Outage ended: 100|node2 sees node1"_s))
                .size(),
            3);
    }
};

BINOME_TEST(TstOneCause)
#include "tst_onecause.moc"
