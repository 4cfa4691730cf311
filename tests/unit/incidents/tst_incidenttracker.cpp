// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidenttracker.h"

#include "core/incidents/incidentstore.h"
#include "core/incidents/incidentsummary.h"
#include "core/monitor/clustermonitor.h"
#include "core/plan/verbs.h"
#include "core/stack/pve/pvestack.h"
#include "core/store/journal.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
ClusterSnapshot withSilentBmc(const ClusterSnapshot &s, int id)
{
    Observed<BmcState> silent;
    silent.error = Error{ErrorKind::Unreachable, message("no answer"), {}};
    return applied(s, Patch{node(id), node(3 - id), {BmcFact{silent}}});
}

ClusterSnapshot withoutServerVote()
{
    ClusterSnapshot s = proven();
    loseThirdVote(s);
    return s;
}

ClusterSnapshot withDisconnectedDrbd()
{
    ClusterSnapshot s = proven();
    for (const int id : {1, 2})
        drbd(s, id, 1).peers[0]
            = {node(3 - id), DrbdConnection::WFConnection, Role::Unknown, DiskState::DUnknown, {}};
    return s;
}

ClusterSnapshot withStoppedGuest(ServiceState state)
{
    ClusterSnapshot s = proven();
    s.machines[node(1)].running.value->ids = {100};
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services[1].state = state;
    return s;
}
} // namespace

class TstIncidentTracker : public QObject
{
    Q_OBJECT
private slots:
    void aFailoverIsOneIncidentWithMeasuredOutages()
    {
        TrackedCluster cluster;
        cluster.show(proven(), 10);
        cluster.show(withSilentNode(1, 9), 10);
        QVERIFY(cluster.messages.isEmpty());
        cluster.show(withLostNode(1, 9), 20);
        cluster.show(afterFailover(1, 9), 100);
        QVERIFY(!cluster.monitor.resolvedIncident());
        cluster.show(proven());
        QCOMPARE(cluster.messages,
                 (QStringList{u"opened Node node1 lost"_s, u"ended Node node1 lost"_s}));
        const IncidentRecord record = cluster.monitor.resolvedIncident().value();
        QCOMPARE(record.from, at(9));
        QCOMPARE(record.until, at(140));
        QVERIFY(logText(summaryOf(record)).endsWith(u"Downtime: 100 for 31 s, 101 for 31 s"));
        QVERIFY(record.outages.first().predicted);
        QCOMPARE(record.dataLoss, DataLoss::None);
        QVERIFY(record.causeEvidence.last().quote.contains(u"X 4 node1"));
        QVERIFY(std::ranges::any_of(record.timeline, [](const TimelineEntry &entry) {
            return logText(entry.text) == u"node2 is fencing node1";
        }));
        QVERIFY(record.before.at.isValid() && record.after.at.isValid());
        QVERIFY(cluster.store().acknowledge(record.id, {at(141), u"root"_s}));
        QVERIFY(!cluster.monitor.resolvedIncident());
    }

    void guestsAwaitingTheHaLockBelongToTheNodeFailure()
    {
        for (const auto &[secondsDown, guestIncidents] : {std::pair(150, 0), std::pair(300, 1)}) {
            TrackedCluster cluster;
            cluster.show(proven(), 10);
            cluster.show(withLostNode(1, 9), 20);
            ClusterSnapshot rejoined = withStoppedGuest(ServiceState::Started);
            rejoined.kind = &pveStack();
            cluster.show(rejoined, secondsDown);
            QCOMPARE(std::ranges::count(cluster.store().records(), IncidentType::GuestFailure,
                                        &IncidentRecord::type),
                     guestIncidents);
        }
    }

    void aNodeFailureLastsWhileItsGuestsKeepStarting()
    {
        TrackedCluster cluster;
        cluster.show(withManyGuests(20), 10);
        cluster.show(withLostNode(1, 9, withManyGuests(20)), 20);
        for (int running = 0; running <= 20; running += 4)
            cluster.show(withManyGuests(running), 50);
        QCOMPARE(std::ranges::count(cluster.store().records(), IncidentType::GuestFailure,
                                    &IncidentRecord::type),
                 0);
        QCOMPARE(cluster.messages.filter(u"Node node1"_s),
                 (QStringList{u"opened Node node1 lost"_s, u"ended Node node1 lost"_s}));
    }

    void theSummaryNamesOnlyTheLongestOutages()
    {
        IncidentRecord record;
        for (int guest = 1; guest <= 50; ++guest)
            record.outages << IncidentOutage{
                .guest = u"vm%1"_s.arg(guest), .from = at(0), .until = at(guest)};
        QCOMPARE(
            logText(summaryOf(record)).section(u"Downtime: "_s, 1),
            u"vm50 for 50 s, vm49 for 49 s, vm48 for 48 s, vm47 for 47 s, vm46 for 46 s and 45 more"_s);
    }

    void simultaneousIncidentsAreOneChangeOfTheStore()
    {
        TrackedCluster cluster;
        cluster.show(withManyGuests(20), 10);
        const QSignalSpy changes(&cluster.store(), &IncidentStore::changed);
        cluster.show(withManyGuests(0), 90);
        QCOMPARE(cluster.messages.size(), 20);
        QCOMPARE(changes.size(), 1);
    }

    // No guest restarts on the older copy here, so no loss is certain.
    void dataIsAtRiskOnlyIfReplicationFailedBeforeTheNode()
    {
        for (const auto &[lastSignOfLife, loss] :
             {std::pair(9, DataLoss::None), std::pair(11, DataLoss::Unknown)}) {
            TrackedCluster cluster;
            cluster.show(proven(), 10);
            ClusterSnapshot s = proven();
            drbd(s, 2, 1).peers = drbd(s, 2, 2).peers
                = {{node(1), DrbdConnection::WFConnection, Role::Unknown, DiskState::DUnknown, {}}};
            cluster.show(s, 2);
            cluster.show(withLostNode(1, lastSignOfLife), 20);
            cluster.show(proven());
            QCOMPARE(cluster.latest().dataLoss, loss);
        }
    }

    void failuresSecondsApartAreSeparateIncidents()
    {
        TrackedCluster cluster;
        for (const int id : {1, 2, 2}) {
            cluster.show(proven(), 2);
            const qint64 since = cluster.second() - 1;
            cluster.show(withLostNode(id, since), 5);
            cluster.show(afterFailover(id, since), 5);
        }
        QStringList subjects;
        for (const IncidentRecord &record : cluster.store().records())
            subjects << record.subject + u':' + QString::number(record.outages.size());
        QCOMPARE(subjects, (QStringList{u"node2:1"_s, u"node2:1"_s, u"node1:2"_s}));
    }

    void failedFencingWorsensTheIncident()
    {
        TrackedCluster cluster;
        cluster.show(withLostNode(1, 0), 5);
        cluster.show(withSilentBmc(withLostNode(1, 0), 1), 60);
        QCOMPARE(cluster.messages,
                 (QStringList{u"opened Node node1 lost"_s, u"worsened Fencing of node1 failed"_s}));
        QVERIFY(logText(cluster.latest().cause).contains(u"node1 and its BMC both stopped"));
    }

    void theQuorumServerAndThenANodeAreTwoIncidents()
    {
        TrackedCluster cluster;
        cluster.show(withoutServerVote(), 100);
        ClusterSnapshot s = withLostNode(1, 99, withoutServerVote());
        s.machines[node(2)].quorum.value->quorate = false;
        cluster.show(s, 100);
        QCOMPARE(cluster.store().records().size(), 2);
        QCOMPARE(cluster.store().records().last().type, IncidentType::QuorumServerLost);
        QVERIFY(cluster.store().records().last().outages.isEmpty());
        QCOMPARE(cluster.latest().type, IncidentType::QuorumLost);
        QCOMPARE(logText(cluster.latest().cause),
                 u"node1 was lost while node2 had no vote from the quorum server"_s);
        cluster.show(proven(), 20);
        QCOMPARE(cluster.messages.filter(u"ended"_s).size(), 2);
    }

    void aFenceLoopIsOneIncidentWithThatName()
    {
        TrackedCluster cluster;
        for (const int id : {1, 2, 1, 2}) {
            const qint64 since = cluster.second();
            cluster.show(withLostNode(id, since), 10);
            cluster.show(afterFailover(id, since), 80);
        }
        QCOMPARE(cluster.store().records().size(), 1);
        QCOMPARE(cluster.latest().type, IncidentType::FenceLoop);
        QCOMPARE(cluster.latest().from, at(0));
    }

    void onlyAPersistentFaultOpensAnIncident()
    {
        const QList<std::pair<ClusterSnapshot, IncidentType>> cases{
            {withoutServerVote(), IncidentType::QuorumServerLost},
            {withDisconnectedDrbd(), IncidentType::ReplicationLost},
            {withStoppedGuest(ServiceState::Failed), IncidentType::GuestFailure},
            {withStoppedGuest(ServiceState::Started), IncidentType::GuestFailure},
            {withSilentBmc(proven(), 1), IncidentType::FailoverNotReady},
            {withoutAnyContact(0), IncidentType::ClusterUnreachable}};
        for (const auto &[state, type] : cases) {
            TrackedCluster cluster;
            cluster.show(state, 4);
            cluster.show(proven(), 60);
            QCOMPARE(cluster.messages, QStringList());
            cluster.show(state, 120);
            cluster.show(proven(), 15);
            QCOMPARE(cluster.store().records().size(), 1);
            QCOMPARE(cluster.latest().type, type);
            QCOMPARE(cluster.latest().from, at(64));
            QCOMPARE(cluster.latest().until, at(184));
            QCOMPARE(cluster.messages.size(), 2);
        }
    }

    void aGuestRelocatedByHaOpensNoIncident()
    {
        for (const ServiceState state : {ServiceState::Stopping, ServiceState::Migrating}) {
            TrackedCluster cluster;
            cluster.show(withStoppedGuest(state), 50);
            cluster.show(proven(), 15);
            QCOMPARE(cluster.messages, QStringList());
        }
    }

    void losingContactEndsNoIncident()
    {
        TrackedCluster cluster;
        cluster.show(withoutServerVote(), 20);
        cluster.show(withoutAnyContact(19), 300);
        QCOMPARE(cluster.messages,
                 (QStringList{u"opened Quorum server lost"_s, u"opened Cluster unreachable"_s}));
        QCOMPARE(cluster.latest().severity, VerdictState::Bad);
        QVERIFY(cluster.latest().outages.isEmpty());
    }

    void aNodeThatOnlyThisComputerCannotReachIsAWarningWithoutOutages()
    {
        TrackedCluster cluster;
        cluster.show(withSilentNode(1, 0), 300);
        cluster.show(proven(), 60);
        QCOMPARE(cluster.messages,
                 (QStringList{u"opened node1 is unreachable"_s, u"ended node1 is unreachable"_s}));
        QCOMPARE(cluster.latest().severity, VerdictState::Warning);
        QVERIFY(cluster.latest().outages.isEmpty());
    }

    void failoverThatIsNotReadyAtStartupOpensAnIncident()
    {
        TrackedCluster cluster(withSilentBmc(proven(), 1));
        cluster.show(withSilentBmc(proven(), 1), 300);
        QCOMPARE(cluster.monitor.view().health.nextFailure.state, VerdictState::Warning);
        QCOMPARE(cluster.messages.size(), 1);
        QCOMPARE(cluster.latest().type, IncidentType::FailoverNotReady);
    }

    void aDeletedGuestIsNotDowntime()
    {
        TrackedCluster cluster;
        ClusterSnapshot s = withStoppedGuest(ServiceState::Stopping);
        cluster.show(s, 2);
        for (Machine &one : s.machines) {
            if (one.kind != MachineKind::Node)
                continue;
            one.ha.value->services.removeAt(1);
            one.placements.value->removeAt(1);
            if (one.configuration.value)
                one.configuration.value->haGuests.removeAt(1);
        }
        cluster.show(s, 5);
        cluster.show(withLostNode(1, 6, s), 60);
        QCOMPARE(cluster.store().records().size(), 1);
        QCOMPARE(cluster.latest().outages.size(), 1);
        QCOMPARE(cluster.latest().outages.first().guest, u"100"_s);
    }

    void disarmedHaOpensAPlannedMaintenanceIncident()
    {
        TrackedCluster cluster;
        ClusterSnapshot s = proven();
        for (const int id : {1, 2})
            s.machines[node(id)].ha.value->disarmed = true;
        cluster.show(s, 120);
        QCOMPARE(cluster.messages, QStringList{u"opened Cluster maintenance"_s});
        QVERIFY(cluster.latest().planned);
    }

    void anActionIsPlannedOnlyIfItPrecedesTheFailure_data()
    {
        QTest::addColumn<int>("actionAt");
        QTest::addColumn<bool>("planned");
        QTest::newRow("before") << 8 << true;
        QTest::newRow("in response") << 18 << false;
    }

    void anActionIsPlannedOnlyIfItPrecedesTheFailure()
    {
        QFETCH(const int, actionAt);
        QFETCH(const bool, planned);
        const QTemporaryDir folder;
        Journal journal(folder.filePath(u"journal.db"_s));
        TrackedCluster cluster;
        cluster.monitor.followAuditLog(journal, u"lab"_s);
        cluster.show(proven(), 10);
        cluster.show(withSilentNode(1, 9), 10);
        const JournalEntry action{.user = u"root"_s,
                                  .cluster = u"lab"_s,
                                  .at = at(actionAt),
                                  .title = message("Fence node1"),
                                  .steps = {{message("Fence"), u"fence_node node1"_s}},
                                  .reason = u"test"_s,
                                  .userRequest
                                  = requestToJson({.kind = VerbKind::Fence, .node = node(1)})};
        const qint64 id = journal.recordIntent(action).result().value();
        journal.add(id, {.event = JournalEvent::StepBegan, .at = at(actionAt), .step = 0});
        QVERIFY(journal.recordFinalOutcome(id, {.kind = OutcomeKind::Done}, at(19)).result());
        cluster.show(withLostNode(1, 9));
        QTRY_COMPARE(cluster.messages.size(), 1);
        QCOMPARE(cluster.latest().planned, planned);
        QList<TimelineEntry> entries = cluster.latest().timeline;
        entries.removeIf([](const TimelineEntry &entry) { return entry.actor != Actor::Person; });
        QCOMPARE(entries.size(), 2);
        QCOMPARE(entries.first().source, u"root"_s);
        QCOMPARE(entries.first().quote, u"test"_s);
        QCOMPARE(entries.last().commands, QStringList{u"fence_node node1"_s});
    }

    void anOpenLoggedIncidentIsClosedIfTheClusterIsHealthy()
    {
        TrackedCluster cluster(proven(), 1000);
        IncidentRecord logged = IncidentSample::nodeFailure("a", 0, -1, IncidentOrigin::Logs);
        logged.type = IncidentType::ReplicationLost;
        cluster.store().merge({logged});
        QCOMPARE(cluster.latest().until, at(5));
        QCOMPARE(cluster.messages, QStringList());
    }
};

BINOME_TEST(TstIncidentTracker)
#include "tst_incidenttracker.moc"
