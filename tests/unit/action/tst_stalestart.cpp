// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"
#include "core/stack/pve3/fenceplan.h"
#include "core/stack/stacks.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/drbdsample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
ClusterSnapshot drbdClusterWithRgmanager()
{
    ClusterSnapshot s = drbdCluster();
    addRgmanager(s);
    return s;
}

void addOutOfSyncWrites(ClusterSnapshot &s, int id, int minor)
{
    drbd(s, id, minor).counters.outOfSync = Bytes{3LL << 20};
}

// r1 has been disconnected since 02:14, and guest 100 still runs on node1. Only 102 uses r2.
ClusterSnapshot disconnectedR1()
{
    ClusterSnapshot s = drbdClusterWithRgmanager();
    disconnectDrbd(s, 1, DrbdConnection::WFConnection, DrbdConnection::WFConnection);
    addOutOfSyncWrites(s, 1, 1);
    for (const int id : {1, 2}) {
        DrbdLogEntry lost;
        lost.kind = DrbdLogKind::ConnectionLost;
        lost.at = QDateTime(QDate(2013, 10, 22), QTime(2, 14)).toUTC();
        lost.minor = 1;
        s.machines[node(id)].drbdLog = observedFact(node(id), "drbd-log", DrbdLog{{lost}});
    }
    return s;
}

void disable(ClusterSnapshot &s, int vmid)
{
    for (Machine &machine : s.machines) {
        if (machine.running.value)
            machine.running.value->ids.removeAll(vmid);
        for (qsizetype i = 0; machine.ha.value && i < machine.ha.value->services.size(); ++i) {
            HaService &service = machine.ha.value->services[i];
            if (service.guest == vmid)
                service.state = ServiceState::Disabled;
        }
    }
}

Verb makeGuestVerb(VerbKind kind, int vmid, int target = 0)
{
    Verb verb;
    verb.kind = kind;
    verb.vmid = vmid;
    if (target)
        verb.target = node(target);
    return verb;
}

ActionPlan enableServicePlan(const ClusterSnapshot &s, int vmid, int target)
{
    return planVerb(makeGuestVerb(VerbKind::EnableService, vmid, target), s);
}

// The step of a fence of node1, on any platform.
ActionPlan guardedFailover(const ClusterSnapshot &s)
{
    ActionPlan plan;
    plan.steps = {{.info = {.copies = CopyEffects::resets(node(1))}}};
    guardCopies(plan, s);
    return plan;
}

bool namesTimeOfLoss(const ActionPlan &plan)
{
    return dumpPlan(plan).contains("only node1 received, since 2013-10-22");
}

bool mentionsReplicas(const ActionPlan &plan)
{
    return dumpPlan(plan).contains(": copy.");
}
} // namespace

class TstStaleStart : public QObject
{
    Q_OBJECT
private slots:
    void connectedReplicasCauseNoFinding();
    void nothingStartsOnTheOlderReplica();
    void aGuestMayStartOnTheNodeWithItsLatestWrites();
    void aStaleStartAfterNodeLossNeedsAnAdministrator();
    void aReplicaLostWithItsNodeIsReported();
    void aReplicaConnectedUntilTheFailureIsNotStale();
    void aSyncTargetReadsFromItsPeer();
    void withoutAGoodReplicaNothingStarts();
    void stoppingRgmanagerCountsAsAStartOnThePeer_data();
    void stoppingRgmanagerCountsAsAStartOnThePeer();
    void startingRgmanagerOnAStaleReplicaNamesTheLoss();
    void fencingNamesTheGuestsToDisable();
    void eachHaManagerHasItsOwnWayToKeepAGuestStopped_data();
    void eachHaManagerHasItsOwnWayToKeepAGuestStopped();
    void aGuestOutsideHaIsNotRestarted();
    void theOutageIsEstimated();
};

void TstStaleStart::connectedReplicasCauseNoFinding()
{
    ClusterSnapshot s = drbdClusterWithRgmanager();
    const ActionPlan relocate = planVerb(makeGuestVerb(VerbKind::Relocate, 100), s);
    QVERIFY2(!relocate.blocked() && !mentionsReplicas(relocate), dumpPlan(relocate).constData());
    s = disconnectedR1(); // 102 uses the other resource
    const ActionPlan other = planVerb(makeGuestVerb(VerbKind::Relocate, 102), s);
    QVERIFY2(!other.blocked() && !mentionsReplicas(other), dumpPlan(other).constData());
}

void TstStaleStart::nothingStartsOnTheOlderReplica()
{
    ClusterSnapshot s = disconnectedR1();
    const ActionPlan relocate = planVerb(makeGuestVerb(VerbKind::Relocate, 100), s);
    QVERIFY2(has(relocate, Severity::Blocker, "copy.loss"), dumpPlan(relocate).constData());
    QVERIFY2(namesTimeOfLoss(relocate), dumpPlan(relocate).constData());
    drbd(s, 1, 1).counters.outOfSync = Bytes{0}; // the guest still writes until it stops
    QVERIFY(planVerb(makeGuestVerb(VerbKind::Relocate, 100), s).blocked());
    s = disconnectedR1();
    disable(s, 100);
    QVERIFY(has(enableServicePlan(s, 100, 2), Severity::Blocker, "copy.loss"));
}

void TstStaleStart::aGuestMayStartOnTheNodeWithItsLatestWrites()
{
    ClusterSnapshot s = disconnectedR1();
    disable(s, 100);
    const ActionPlan enable = enableServicePlan(s, 100, 1);
    QVERIFY2(!enable.blocked() && !mentionsReplicas(enable), dumpPlan(enable).constData());
    QCOMPARE(enable.confirmation.kind, ConfirmationKind::OneClick);
    addOutOfSyncWrites(s, 2, 1); // both sides have written
    QVERIFY(!mentionsReplicas(enableServicePlan(s, 100, 1)));
    drbd(s, 1, 1).counters.outOfSync = Bytes{0}; // only the peer wrote: a start would diverge
    QVERIFY(has(enableServicePlan(s, 100, 1), Severity::Blocker, "copy.loss"));
}

void TstStaleStart::aStaleStartAfterNodeLossNeedsAnAdministrator()
{
    ClusterSnapshot s = disconnectedR1();
    disable(s, 100);
    silence(s, 1);
    s.machines[node(1)].bmc.insert(Workstation(), {BmcState{PowerState::Off}, std::nullopt, {}});
    const ActionPlan enable = enableServicePlan(s, 100, 2);
    QVERIFY2(!enable.blocked(), dumpPlan(enable).constData());
    QVERIFY2(has(enable, Severity::Error, "copy.loss"), dumpPlan(enable).constData());
    QVERIFY2(namesTimeOfLoss(enable), dumpPlan(enable).constData());
    QCOMPARE(enable.needs, UserRole::Administrator);
    QCOMPARE(enable.confirmation,
             (Confirmation{ConfirmationKind::TypeName, u"lose writes of 100 on node1"_s, true}));
}

void TstStaleStart::aReplicaLostWithItsNodeIsReported()
{
    // The replicas stay connected until the node fails.
    ClusterSnapshot s = drbdClusterWithRgmanager();
    disable(s, 100);
    silence(s, 1);
    s.machines[node(1)].bmc.insert(Workstation(), {BmcState{PowerState::Off}, std::nullopt, {}});
    peerIn(s, 2, 1)
        = {node(1), DrbdConnection::WFConnection, Role::Unknown, DiskState::DUnknown, {}};
    const ActionPlan enable = enableServicePlan(s, 100, 2);
    QVERIFY2(has(enable, Severity::Error, "copy.loss"), dumpPlan(enable).constData());
    QCOMPARE(enable.needs, UserRole::Operator);
    QVERIFY(!enable.blocked());
}

// node1 lost power while replicating, as its last status and the time of both disconnections show.
void TstStaleStart::aReplicaConnectedUntilTheFailureIsNotStale()
{
    // `before` is the time from the last contact with the node to DRBD's disconnection.
    const auto died = [](qint64 before) {
        ClusterSnapshot s = disconnectedR1();
        disconnectDrbd(s, 1, DrbdConnection::Connected, DrbdConnection::WFConnection);
        drbd(s, 1, 1).counters.outOfSync = Bytes{0};
        peerIn(s, 1, 1).disk = DiskState::UpToDate;
        silence(s, 1);
        const QDateTime lost = s.machines[node(2)].drbdLog.value->entries.constFirst().at;
        s.machines[node(1)].contact.since = lost.addSecs(-before);
        return s;
    };
    Verb verb;
    verb.node = node(1);
    const ActionPlan fence = planVerb(verb, died(8));
    QVERIFY2(!mentionsReplicas(fence), dumpPlan(fence).constData());
    QVERIFY(!has(fence, Severity::Note, "services.disable"));
    ClusterSnapshot s = died(8);
    disable(s, 100);
    s.machines[node(1)].bmc.insert(Workstation(), {BmcState{PowerState::Off}, std::nullopt, {}});
    const ActionPlan enable = enableServicePlan(s, 100, 2);
    QVERIFY2(!enable.blocked() && !mentionsReplicas(enable), dumpPlan(enable).constData());
    // Contact was lost ten minutes before DRBD disconnected, so its writes meanwhile are unknown.
    QVERIFY(has(planVerb(verb, died(600)), Severity::Warning, "copy.apart"));
}

void TstStaleStart::aSyncTargetReadsFromItsPeer()
{
    ClusterSnapshot s = drbdClusterWithRgmanager();
    setDisks(s, 1, DiskState::UpToDate, DiskState::Inconsistent);
    peerIn(s, 1, 1).connection = DrbdConnection::SyncSource;
    peerIn(s, 2, 1).connection = DrbdConnection::SyncTarget;
    const ActionPlan relocate = planVerb(makeGuestVerb(VerbKind::Relocate, 100), s);
    QVERIFY2(has(relocate, Severity::Warning, "copy.incomplete"), dumpPlan(relocate).constData());
    QVERIFY(!relocate.blocked());
}

void TstStaleStart::withoutAGoodReplicaNothingStarts()
{
    ClusterSnapshot s = disconnectedR1();
    drbd(s, 2, 1).disk = DiskState::Outdated;
    QVERIFY(
        has(planVerb(makeGuestVerb(VerbKind::Relocate, 100), s), Severity::Blocker, "copy.none"));
    s = drbdClusterWithRgmanager();
    s.machines[node(2)].drbd.error = Error{ErrorKind::Timeout, message("late"), {}};
    QVERIFY(
        has(planVerb(makeGuestVerb(VerbKind::Relocate, 100), s), Severity::Blocker, "copy.none"));
}

void TstStaleStart::stoppingRgmanagerCountsAsAStartOnThePeer_data()
{
    QTest::addColumn<int>("kind");
    QTest::newRow("rgmanager") << int(VerbKind::StopHa);
    QTest::newRow("cman") << int(VerbKind::LeaveCluster);
    QTest::newRow("the node") << int(VerbKind::RebootNode);
}

void TstStaleStart::stoppingRgmanagerCountsAsAStartOnThePeer()
{
    QFETCH(int, kind);
    Verb verb;
    verb.kind = VerbKind(kind);
    verb.node = node(1);
    ClusterSnapshot s = disconnectedR1();
    const ActionPlan stop = planVerb(verb, s);
    QVERIFY2(has(stop, Severity::Blocker, "copy.loss"), dumpPlan(stop).constData());
    QVERIFY2(has(stop, Severity::Note, "services.disable"), dumpPlan(stop).constData());
    QVERIFY2(dumpPlan(stop).contains("100, 101 would start on node2"), dumpPlan(stop).constData());
    disable(s, 100);
    disable(s, 101);
    const ActionPlan after = planVerb(verb, s);
    QVERIFY2(!after.blocked(), dumpPlan(after).constData());
}

void TstStaleStart::startingRgmanagerOnAStaleReplicaNamesTheLoss()
{
    ClusterSnapshot s = disconnectedR1();
    disable(s, 100);
    for (const int by : {1, 2}) {
        s.machines[node(by)].ha.value->services[0].state = ServiceState::Stopped;
        s.machines[node(by)].ha.value->nodes[1].haManager = false;
    }
    Verb verb;
    verb.kind = VerbKind::StartHa;
    verb.node = node(2);
    const ActionPlan start = planVerb(verb, s);
    QVERIFY2(has(start, Severity::Error, "copy.loss"), dumpPlan(start).constData());
    QVERIFY(!start.blocked());
}

void TstStaleStart::fencingNamesTheGuestsToDisable()
{
    const ActionPlan fence = guardedFailover(disconnectedR1());
    QVERIFY(!fence.blocked());
    QVERIFY2(dumpPlan(fence).contains("100, 101 would start on node2") && namesTimeOfLoss(fence),
             dumpPlan(fence).constData());
    QVERIFY(dumpPlan(fence).contains("clusvcadm -d"));
    QVERIFY(dumpPlan(fence).contains("autostart")); // disabling alone does not persist
}

void TstStaleStart::eachHaManagerHasItsOwnWayToKeepAGuestStopped_data()
{
    QTest::addColumn<QString>("provider");
    QTest::addColumn<QByteArray>("how");
    QTest::newRow("Proxmox VE 3") << u"rgmanager"_s << QByteArray("clusvcadm -d");
    QTest::newRow("Proxmox VE") << u"proxmoxve"_s << QByteArray("--state stopped");
    QTest::newRow("Pacemaker") << u"pacemaker"_s << QByteArray("target-role=Stopped");
}

void TstStaleStart::eachHaManagerHasItsOwnWayToKeepAGuestStopped()
{
    QFETCH(QString, provider);
    QFETCH(QByteArray, how);
    ClusterSnapshot s = disconnectedR1();
    s.machines[node(2)].providers << provider;
    const ActionPlan fence = guardedFailover(withDetectedStack(s));
    QVERIFY2(has(fence, Severity::Note, "services.disable"), dumpPlan(fence).constData());
    QVERIFY2(dumpPlan(fence).contains(how), dumpPlan(fence).constData());
    QCOMPARE(dumpPlan(fence).contains("clusvcadm"), how.startsWith("clusvcadm"));
}

void TstStaleStart::aGuestOutsideHaIsNotRestarted()
{
    // Guest 102 is the only guest on node2 and on r2.
    ClusterSnapshot s = drbdClusterWithRgmanager();
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services.removeLast();
    s.machines[node(1)].configuration.value->haGuests.removeLast();
    s = applied(s, QList<Patch>());
    Verb fence;
    fence.node = node(2);
    const ActionPlan plan = planVerb(fence, s);
    QVERIFY2(dumpPlan(plan).contains("will not fail over: 102"), dumpPlan(plan).constData());
    QVERIFY(!has(plan, Severity::Warning, "guests.stop"));
    setRoles(s, 2, Role::Secondary, Role::Primary);
    const ActionPlan disconnect = planDrbd(verb(VerbKind::Disconnect, 2, "r2"), s);
    QVERIFY2(!has(disconnect, Severity::Warning, "drbd.stale"), dumpPlan(disconnect).constData());
}

void TstStaleStart::theOutageIsEstimated()
{
    ClusterSnapshot s = drbdClusterWithRgmanager();
    s.configuration->totemToken = 54s;
    Verb verb;
    verb.node = node(1);
    QVERIFY2(dumpPlan(planVerb(verb, s)).contains("61 s to 120 s"),
             dumpPlan(planVerb(verb, s)).constData());
    QVERIFY(has(planVerb(makeGuestVerb(VerbKind::Relocate, 100), s), Severity::Note, "outage"));
    QVERIFY(
        has(planVerb(makeGuestVerb(VerbKind::RestartService, 100), s), Severity::Note, "outage"));
    verb.kind = VerbKind::StopHa;
    QVERIFY(has(planVerb(verb, s), Severity::Note, "outage"));
    disable(s, 100);
    disable(s, 101);
    QVERIFY(!has(planVerb(verb, s), Severity::Note, "outage"));
}

BINOME_TEST(TstStaleStart)
#include "tst_stalestart.moc"
