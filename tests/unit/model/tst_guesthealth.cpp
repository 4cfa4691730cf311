// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
ClusterSnapshot withNode2Off(ClusterSnapshot s)
{
    silence(s, 2);
    return applied(s,
                   Patch{node(2), Workstation{}, {BmcFact{{BmcState{PowerState::Off}, {}, {}}}}});
}

// A guest outside HA that has no process anywhere.
ClusterSnapshot withStopped103()
{
    ClusterSnapshot s = healthy();
    for (const int id : {1, 2})
        s.machines[node(id)].placements.value->append({103, node(2), false});
    return s;
}

ClusterSnapshot withQemu(const QemuStates &states)
{
    ClusterSnapshot s = healthy();
    s.machines[node(1)].qemuStates = observedFact(node(1), "qemu-states", states);
    return s;
}
} // namespace

// Whether the guests that should run are running, as far as the facts show.
class TstGuestHealth : public QObject
{
    Q_OBJECT
private slots:
    void stoppedHaGuestIsBad();
    void aDisabledHaGuestIsNotExpectedToRun();
    void guestOfAnUnreachableOwnerIsUnknown();
    void nonHaGuestOnAnUnreachableNodeIsNotGreen();
    void nonHaGuestIsDownWithItsNode();
    void haGuestIsDownOnceItsNodeIsProvedOff();
    void allGuestsOfAnUnreachableNodeAreNamed();
    void severalStoppedGuestsAreAllNamed();
    void stoppedGuestThatStartsAtBootIsBad();
    void stoppedNonHaGuestIsIntentional();
    void bootSettingCountsOnlyFromReachableNodes();
    void aGuestOnBothNodesIsTheTopPriorityProblem();
    void migratingGuestMayHaveTwoProcesses();
    void stalledGuestIsBad_data();
    void stalledGuestIsBad();
    void allStalledGuestsAreNamed();
    void guestPausedOnRequestIsHealthy();
    void theQemuStateOfAnExitedProcessIsIgnored();
    void unknownQemuStateIsNotHealthy();
    void anUnlistedContainerIsNotDown();
    void frozenGuestIsAWarning();
};

void TstGuestHealth::stoppedHaGuestIsBad()
{
    ClusterSnapshot s = healthy();
    s.machines[node(1)].running.value->ids = {100};
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Bad);
    QVERIFY(rendered(verdict.headline).contains(QStringLiteral("101")));
}

void TstGuestHealth::aDisabledHaGuestIsNotExpectedToRun()
{
    ClusterSnapshot s = healthy();
    s.machines[node(1)].running.value->ids = {100};
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services[1].state = ServiceState::Disabled;
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Ok);
    QCOMPARE(rendered(verdict.headline), QStringLiteral("2 of 2 guest(s) running"));
}

// `qm list` shows only virtual machines.
void TstGuestHealth::anUnlistedContainerIsNotDown()
{
    ClusterSnapshot s = healthy();
    for (const int id : {1, 2})
        s.machines[node(id)].placements.value->append({103, node(2), true});
    s.machines[node(2)].bootGuests = observedFact(node(2), "boot-guests", BootGuests{{103}});
    QCOMPARE(healthOf(s).service.state, VerdictState::Bad); // known to be stopped
    Vm web;
    web.id = 102;
    web.state = GuestState::Running;
    s.machines[node(2)].vms = observedFact(node(2), "qm-list", QList<Vm>{web});
    s.machines[node(2)].running = {};
    QCOMPARE(healthOf(s).service.state, VerdictState::Unknown);
    s.machines[node(2)].running
        = observedFact(node(2), "running-guests", RunningGuests{{102, 103}});
    QCOMPARE(healthOf(s).service.state, VerdictState::Ok);
}

void TstGuestHealth::guestOfAnUnreachableOwnerIsUnknown()
{
    ClusterSnapshot s = healthy();
    silence(s, 2); // clustat on node1 still says started on node2 until fencing ends
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Unknown);
    QVERIFY(rendered(verdict.reason).contains(QStringLiteral("its node node2 is unreachable")));
}

void TstGuestHealth::nonHaGuestOnAnUnreachableNodeIsNotGreen()
{
    ClusterSnapshot s = healthy();
    for (const int id : {1, 2}) { // everything under HA has moved to node1
        s.machines[node(id)].ha.value->services[2].owner = node(1);
        s.machines[node(id)].placements.value->append({103, node(2), false});
    }
    s.machines[node(1)].running.value->ids = {100, 101, 102};
    silence(s, 2);
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Unknown);
    QVERIFY(rendered(verdict.headline).contains(QStringLiteral("103")));
}

void TstGuestHealth::nonHaGuestIsDownWithItsNode()
{
    ClusterSnapshot s = healthy();
    for (const int id : {1, 2}) { // everything under HA has moved to node1
        s.machines[node(id)].ha.value->services[2].owner = node(1);
        s.machines[node(id)].placements.value->append({103, node(2), false});
    }
    s.machines[node(1)].running.value->ids = {100, 101, 102};
    s.machines[node(2)].running.value->ids = {103};
    const Verdict verdict = healthOf(withNode2Off(s)).service;
    QCOMPARE(verdict.state, VerdictState::Bad);
    QCOMPARE(rendered(verdict.headline), QStringLiteral("Guest 103 is not running"));
    QCOMPARE(rendered(verdict.reason),
             QStringLiteral("it was running on node2, which is powered off"));
    s.machines[node(2)].running.value->ids = {}; // the user had stopped it
    QCOMPARE(healthOf(withNode2Off(s)).service.state, VerdictState::Ok);
}

void TstGuestHealth::haGuestIsDownOnceItsNodeIsProvedOff()
{
    QCOMPARE(healthOf(withNode2Off(healthy())).service.state, VerdictState::Bad);
    ClusterSnapshot s = healthy();
    silence(s, 2);
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Unknown);
    QVERIFY(rendered(verdict.reason).contains(QStringLiteral("its node node2 is unreachable")));
}

void TstGuestHealth::allGuestsOfAnUnreachableNodeAreNamed()
{
    ClusterSnapshot s = healthy();
    for (const int id : {1, 2})
        s.machines[node(id)].placements.value->append({103, node(2), false});
    silence(s, 2);
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Unknown);
    QCOMPARE(rendered(verdict.headline), QStringLiteral("State of 2 guest(s) unknown"));
    QCOMPARE(rendered(verdict.reason), QStringLiteral("102, 103"));
}

void TstGuestHealth::severalStoppedGuestsAreAllNamed()
{
    ClusterSnapshot s = healthy();
    s.machines[node(1)].running.value->ids = {};
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Bad);
    QCOMPARE(rendered(verdict.headline), QStringLiteral("2 guest(s) not running"));
    QCOMPARE(rendered(verdict.reason), QStringLiteral("100, 101"));
}

void TstGuestHealth::stoppedGuestThatStartsAtBootIsBad()
{
    ClusterSnapshot s = withStopped103();
    s.machines[node(1)].bootGuests = observedFact(node(1), "boot-guests", BootGuests{{103}});
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Bad);
    QVERIFY(rendered(verdict.headline).contains(QStringLiteral("103")));
}

void TstGuestHealth::stoppedNonHaGuestIsIntentional()
{
    ClusterSnapshot s = withStopped103();
    s.machines[node(1)].bootGuests = observedFact(node(1), "boot-guests", BootGuests{{}});
    QCOMPARE(healthOf(s).service.state, VerdictState::Ok);
}

void TstGuestHealth::bootSettingCountsOnlyFromReachableNodes()
{
    ClusterSnapshot s = withStopped103();
    s.machines[node(2)].bootGuests = observedFact(node(2), "boot-guests", BootGuests{{103}});
    QVERIFY(shouldRun(guestsOf(s).last()));
    silence(s, 2);
    QVERIFY(!shouldRun(guestsOf(s).last()));
}

void TstGuestHealth::aGuestOnBothNodesIsTheTopPriorityProblem()
{
    ClusterSnapshot s = healthy();
    s.machines[node(2)].running.value->ids = {100, 102};
    s.machines[node(1)].running.value->ids = {100}; // 101 is down as well
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Bad);
    QVERIFY(rendered(verdict.headline).contains(QStringLiteral("both nodes")));
}

void TstGuestHealth::migratingGuestMayHaveTwoProcesses()
{
    ClusterSnapshot s = healthy();
    s.machines[node(2)].running.value->ids = {100, 102};
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services[0].state = ServiceState::Migrating;
    QCOMPARE(healthOf(s).service.state, VerdictState::Ok);
}

void TstGuestHealth::stalledGuestIsBad_data()
{
    QTest::addColumn<GuestState>("state");
    QTest::newRow("io-error") << GuestState::IoError;
    QTest::newRow("paused") << GuestState::Paused;
}

void TstGuestHealth::stalledGuestIsBad()
{
    QFETCH(GuestState, state);
    const Verdict verdict
        = healthOf(withQemu({{100, GuestState::Running, 1}, {101, state, 2}})).service;
    QCOMPARE(verdict.state, VerdictState::Bad);
    QCOMPARE(rendered(verdict.headline), QStringLiteral("Guest 101 is paused"));
    const EvidenceRef line{node(1), ProbeId(QStringLiteral("qemu-states")), 2, 2};
    QCOMPARE(verdict.evidence.value(0), line);
}

void TstGuestHealth::allStalledGuestsAreNamed()
{
    const Verdict verdict
        = healthOf(withQemu({{100, GuestState::IoError, 1}, {101, GuestState::IoError, 2}}))
              .service;
    QCOMPARE(rendered(verdict.headline), QStringLiteral("2 guest(s) are paused"));
    QCOMPARE(rendered(verdict.reason), QStringLiteral("100, 101"));
}

void TstGuestHealth::guestPausedOnRequestIsHealthy()
{
    ClusterSnapshot s = withQemu({{103, GuestState::Paused, 1}});
    s.machines[node(1)].running.value->ids << 103;
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Ok);
    QCOMPARE(rendered(verdict.headline), QStringLiteral("3 of 3 guest(s) running"));
    s.machines[node(1)].qemuStates.value->first().state = GuestState::IoError;
    QCOMPARE(healthOf(s).service.state, VerdictState::Bad); // never intentional
}

void TstGuestHealth::theQemuStateOfAnExitedProcessIsIgnored()
{
    ClusterSnapshot s = withQemu({{100, GuestState::Paused, 1}});
    s.machines[node(1)].running.value->ids = {101};
    s.machines[node(2)].running.value->ids = {100, 102};
    QCOMPARE(healthOf(s).service.state, VerdictState::Ok);
}

void TstGuestHealth::unknownQemuStateIsNotHealthy()
{
    ClusterSnapshot s = withQemu({{100, GuestState::Running, 1}, {101, GuestState::IoError, 2}});
    Observed<QemuStates> &states = s.machines[node(1)].qemuStates;
    states.error = Error{ErrorKind::CommandFailed, message("pvestatd is silent"), {}};
    QCOMPARE(healthOf(s).service.state, VerdictState::Bad); // 101 counts as stalled until updated
    states.value->last().state = GuestState::Running;
    const Verdict verdict = healthOf(s).service;
    QCOMPARE(verdict.state, VerdictState::Unknown);
    QCOMPARE(rendered(verdict.headline), QStringLiteral("State of 2 guest(s) unknown"));
    QVERIFY(rendered(verdict.reason).contains(u"pvestatd on node1 has stopped reporting"));
    states.error->kind = ErrorKind::Timeout; // a single late reply
    QCOMPARE(healthOf(s).service.state, VerdictState::Ok);
}

void TstGuestHealth::frozenGuestIsAWarning()
{
    ClusterSnapshot s = healthy();
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services[0].frozen = true;
    QCOMPARE(healthOf(s).service.state, VerdictState::Warning);
}

BINOME_TEST(TstGuestHealth)
#include "tst_guesthealth.moc"
