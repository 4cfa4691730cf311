// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/guestverbs.h"
#include "core/stack/pve3/haplan.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/drbdsample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
Verb makeHaVerb(VerbKind kind, int vmid, int target = 0)
{
    Verb verb;
    verb.kind = kind;
    verb.vmid = vmid;
    if (target)
        verb.target = node(target);
    return verb;
}

// rgmanager runs on both nodes; 103 is a guest of node2 outside HA.
ClusterSnapshot rgmanagerCluster()
{
    ClusterSnapshot s = drbdCluster();
    addRgmanager(s);
    for (const int by : {1, 2})
        *s.machines[node(by)].placements.value << VmPlacement{103, node(2), false};
    s.machines[node(2)].running.value->ids << 103;
    return s;
}

void setService(ClusterSnapshot &s, int vmid, ServiceState state, int owner)
{
    for (const int by : {1, 2}) {
        for (HaService &service : s.machines[node(by)].ha.value->services) {
            if (service.guest != vmid)
                continue;
            service.state = state;
            service.owner = owner ? std::optional(node(owner)) : std::nullopt;
        }
    }
}

ClusterSnapshot clusterWithFailedService()
{
    ClusterSnapshot s = rgmanagerCluster();
    setService(s, 100, ServiceState::Failed, 0);
    s.machines[node(1)].running.value->ids.removeAll(100);
    return s;
}

// node1 was fenced and stays off; node2 has taken over its guests.
ClusterSnapshot clusterWithNode1Off()
{
    ClusterSnapshot s = rgmanagerCluster();
    silence(s, 1);
    s.machines[node(1)].bmc.insert(Workstation(), {BmcState{PowerState::Off}, std::nullopt, {}});
    Machine &left = s.machines[node(2)];
    (*left.members.value)[0].state = MemberState::Dead;
    left.ha.value->nodes[0].online = left.ha.value->nodes[0].haManager = false;
    for (const int minor : {1, 2})
        peerIn(s, 2, minor)
            = {node(1), DrbdConnection::WFConnection, Role::Unknown, DiskState::DUnknown, {}};
    return s;
}

bool isGuestRunningOnNode(const FakeShell &shell, int vmid, int id)
{
    return shell.snap.machines[node(id)].running.value->ids.contains(vmid);
}
} // namespace

class TstHaPlan : public QObject
{
    Q_OBJECT
private slots:
    void aPlainGuestIsStoppedAndStarted();
    void anHaGuestIsNotStoppedOutsideRgmanager();
    void aResetUnderHaRequiresAReason();
    void aServiceIsDisabledAndEnabled();
    void relocatingNamesTheOutage();
    void freezeAndUnfreezeAreVerified();
    void failedServiceIsCheckedDisabledAndEnabled();
    void recoveryIsBlockedByALeftoverProcess();
    void aFailedServiceMayBeStoppedManually();
    void recoveryIsBlockedByAnUnreachableNode();
    void aProcessThatAppearsStopsTheRecovery();
    void guestsStopAndStartWhileThePeerIsOff();
    void aPeerFoundPoweredOnPreventsTheStart();
    void anUnreachableNodeMayStillRunTheGuest();
    void aServiceOnAnUnreachableNodeIsNotStopped();
    void invalidRequestsAreBlocked_data();
    void invalidRequestsAreBlocked();
    void anUnreadGuestIsNotSaidToBeMissing();
    void theImpactOnUsersComesFirst_data();
    void theImpactOnUsersComesFirst();
    void refusalOfRgmanagerIsExplained();
    void aLeftoverProcessAfterDisableIsNotARefusal();
    void anUnchangedGuestDoesNotVerifyTheStep_data();
    void anUnchangedGuestDoesNotVerifyTheStep();
};

void TstHaPlan::aPlainGuestIsStoppedAndStarted()
{
    FakeShell shell(rgmanagerCluster());
    const ActionPlan stop = planGuest(makeHaVerb(VerbKind::StopGuest, 103), shell.snap);
    QVERIFY2(!stop.blocked(), dumpPlan(stop).constData());
    QCOMPARE(stop.confirmation, (Confirmation{ConfirmationKind::TypeName, u"103"_s, true}));
    QCOMPARE(previews(stop), QStringList{u"qm stop 103"_s});
    QVERIFY(runPlan(stop, shell).done());
    QVERIFY(!isGuestRunningOnNode(shell, 103, 2));
    const ActionPlan start = planGuest(makeHaVerb(VerbKind::StartGuest, 103), shell.snap);
    QVERIFY2(!start.blocked(), dumpPlan(start).constData());
    QVERIFY(runPlan(start, shell).done());
    QVERIFY(isGuestRunningOnNode(shell, 103, 2));
}

void TstHaPlan::anHaGuestIsNotStoppedOutsideRgmanager()
{
    for (const VerbKind kind :
         {VerbKind::StartGuest, VerbKind::ShutdownGuest, VerbKind::StopGuest}) {
        const ActionPlan plan = planGuest(makeHaVerb(kind, 100), rgmanagerCluster());
        QVERIFY(has(plan, Severity::Blocker, "guest.managed"));
        QVERIFY(plan.steps.empty());
    }
}

void TstHaPlan::aResetUnderHaRequiresAReason()
{
    const ActionPlan plan = planGuest(makeHaVerb(VerbKind::ResetGuest, 100), rgmanagerCluster());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(plan.confirmation.reason);
    QCOMPARE(previews(plan), QStringList{u"qm reset 100"_s});
}

void TstHaPlan::aServiceIsDisabledAndEnabled()
{
    FakeShell shell(rgmanagerCluster());
    const ActionPlan off = planService(makeHaVerb(VerbKind::DisableService, 100), shell.snap);
    QVERIFY2(!off.blocked(), dumpPlan(off).constData());
    QVERIFY(has(off, Severity::Warning, "service.outage"));
    QVERIFY(has(off, Severity::Note, "service.killed"));
    QVERIFY(runPlan(off, shell).done());
    QVERIFY(!isGuestRunningOnNode(shell, 100, 1));
    const ActionPlan on = planService(makeHaVerb(VerbKind::EnableService, 100, 2), shell.snap);
    QVERIFY2(!on.blocked(), dumpPlan(on).constData());
    QCOMPARE(previews(on), QStringList{u"clusvcadm -e pvevm:100 -m node2"_s});
    QVERIFY(runPlan(on, shell).done());
    QVERIFY(isGuestRunningOnNode(shell, 100, 2));
}

void TstHaPlan::relocatingNamesTheOutage()
{
    FakeShell shell(rgmanagerCluster());
    const ActionPlan plan = planService(makeHaVerb(VerbKind::Relocate, 100), shell.snap);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Warning, "service.outage"));
    QCOMPARE(previews(plan), QStringList{u"clusvcadm -r pvevm:100 -m node2"_s});
    QVERIFY(runPlan(plan, shell).done());
    QVERIFY(isGuestRunningOnNode(shell, 100, 2));
}

void TstHaPlan::freezeAndUnfreezeAreVerified()
{
    FakeShell shell(rgmanagerCluster());
    const ActionPlan freeze = planService(makeHaVerb(VerbKind::FreezeService, 101), shell.snap);
    QVERIFY(has(freeze, Severity::Warning, "service.unprotected"));
    QVERIFY(runPlan(freeze, shell).done());
    const ActionPlan disable = planService(makeHaVerb(VerbKind::DisableService, 101), shell.snap);
    QVERIFY(has(disable, Severity::Blocker, "service.frozen"));
    QVERIFY(runPlan(planService(makeHaVerb(VerbKind::ThawService, 101), shell.snap), shell).done());
    QVERIFY(!planService(makeHaVerb(VerbKind::DisableService, 101), shell.snap).blocked());
}

void TstHaPlan::failedServiceIsCheckedDisabledAndEnabled()
{
    FakeShell shell(clusterWithFailedService());
    const ActionPlan plan = planService(makeHaVerb(VerbKind::RecoverService, 100), shell.snap);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QCOMPARE(previews(plan).mid(1),
             QStringList({u"clusvcadm -d pvevm:100"_s, u"clusvcadm -e pvevm:100 -m node1"_s}));
    QVERIFY(runPlan(plan, shell).done());
    QVERIFY(isGuestRunningOnNode(shell, 100, 1));
}

void TstHaPlan::recoveryIsBlockedByALeftoverProcess()
{
    ClusterSnapshot s = clusterWithFailedService();
    s.machines[node(2)].running.value->ids << 100;
    const ActionPlan plan = planService(makeHaVerb(VerbKind::RecoverService, 100), s);
    QVERIFY(has(plan, Severity::Blocker, "guest.runs"));
    QVERIFY(plan.steps.empty());
}

void TstHaPlan::aFailedServiceMayBeStoppedManually()
{
    ClusterSnapshot s = clusterWithFailedService();
    s.machines[node(1)].running.value->ids << 100;
    const ActionPlan stop = planGuest(makeHaVerb(VerbKind::StopGuest, 100), s);
    QVERIFY2(!stop.blocked(), dumpPlan(stop).constData());
    // `qm stop` would go through rgmanager, which waits 75 s for the guest to shut down.
    QCOMPARE(previews(stop), QStringList{u"qm shutdown 100 --timeout 0 --forceStop 1"_s});
    QVERIFY(stop.steps.front().info.timeout >= std::chrono::seconds(75));
    QVERIFY(planGuest(makeHaVerb(VerbKind::StartGuest, 100), clusterWithFailedService()).blocked());
}

void TstHaPlan::recoveryIsBlockedByAnUnreachableNode()
{
    ClusterSnapshot s = clusterWithFailedService();
    silence(s, 2);
    QVERIFY(has(planService(makeHaVerb(VerbKind::RecoverService, 100), s), Severity::Blocker,
                "guest.unknown"));
}

void TstHaPlan::aProcessThatAppearsStopsTheRecovery()
{
    FakeShell shell(clusterWithFailedService());
    const ActionPlan plan = planService(makeHaVerb(VerbKind::RecoverService, 100), shell.snap);
    shell.snap.machines[node(2)].running.value->ids << 100;
    const FakeRun run = runPlan(plan, shell);
    QCOMPARE(run.step, 0);
    QVERIFY(shell.sent.isEmpty());
}

void TstHaPlan::guestsStopAndStartWhileThePeerIsOff()
{
    FakeShell shell(clusterWithNode1Off());
    shell.powers[node(1)] = PowerState::Off;
    const auto act = [&](const ActionPlan &plan) {
        const FakeRun run = runPlan(plan, shell);
        return run.done() ? QByteArray()
                          : dumpPlan(plan) + (run.error ? logText(run.error->what).toUtf8() : "");
    };
    QCOMPARE(act(planGuest(makeHaVerb(VerbKind::ShutdownGuest, 103), shell.snap)), QByteArray());
    QVERIFY(!isGuestRunningOnNode(shell, 103, 2));
    const ActionPlan start = planGuest(makeHaVerb(VerbKind::StartGuest, 103), shell.snap);
    QCOMPARE(previews(start), QStringList({u"ipmi chassis power status"_s, u"qm start 103"_s}));
    QCOMPARE(act(start), QByteArray());
    QVERIFY(isGuestRunningOnNode(shell, 103, 2));
    QCOMPARE(act(planService(makeHaVerb(VerbKind::DisableService, 102), shell.snap)), QByteArray());
    const ActionPlan enable = planService(makeHaVerb(VerbKind::EnableService, 102), shell.snap);
    QCOMPARE(previews(enable).constFirst(), u"ipmi chassis power status"_s);
    QCOMPARE(act(enable), QByteArray());
    QVERIFY(isGuestRunningOnNode(shell, 102, 2));
}

void TstHaPlan::aPeerFoundPoweredOnPreventsTheStart()
{
    ClusterSnapshot s = clusterWithNode1Off();
    s.machines[node(2)].running.value->ids.removeAll(103);
    FakeShell shell(s);
    shell.powers[node(1)] = PowerState::On; // powered on after the snapshot
    QCOMPARE(runPlan(planGuest(makeHaVerb(VerbKind::StartGuest, 103), s), shell).step, 0);
    QVERIFY(shell.sent.isEmpty());
}

void TstHaPlan::anUnreachableNodeMayStillRunTheGuest()
{
    ClusterSnapshot s = clusterWithNode1Off();
    BmcState on;
    on.power = PowerState::On;
    for (const Observed<BmcState> &view :
         {Observed<BmcState>(), Observed<BmcState>{on, std::nullopt, {}},
          Observed<BmcState>{BmcState{}, Error{ErrorKind::Timeout, message("late"), {}}, {}}}) {
        s.machines[node(1)].bmc[Workstation()] = view;
        s.machines[node(2)].running.value->ids = {102, 103};
        const ActionPlan shutdown = planGuest(makeHaVerb(VerbKind::ShutdownGuest, 103), s);
        QVERIFY(has(shutdown, Severity::Warning, "guest.unseen"));
        s.machines[node(2)].running.value->ids = {102};
        const ActionPlan start = planGuest(makeHaVerb(VerbKind::StartGuest, 103), s);
        QVERIFY2(has(start, Severity::Blocker, "guest.unknown"), dumpPlan(start).constData());
    }
}

// rgmanager on node1 would accept the command, but the result could not be verified.
void TstHaPlan::aServiceOnAnUnreachableNodeIsNotStopped()
{
    ClusterSnapshot s = rgmanagerCluster();
    setService(s, 100, ServiceState::Started, 2);
    silence(s, 2);
    for (const VerbKind kind :
         {VerbKind::RestartService, VerbKind::DisableService, VerbKind::Relocate})
        QVERIFY(planService(makeHaVerb(kind, 100, 1), s).blocked());
    QVERIFY(!planService(makeHaVerb(VerbKind::FreezeService, 100), s).blocked());
}

void TstHaPlan::invalidRequestsAreBlocked_data()
{
    QTest::addColumn<int>("kind");
    QTest::addColumn<int>("vmid");
    QTest::addColumn<QString>("finding");
    const auto row = [](const char *name, VerbKind kind, int vmid, const char *finding) {
        QTest::newRow(name) << int(kind) << vmid << QString::fromLatin1(finding);
    };
    row("no such guest", VerbKind::DisableService, 999, "guest.none");
    row("not under HA", VerbKind::DisableService, 103, "service.none");
    row("enable what runs", VerbKind::EnableService, 100, "service.state");
    row("recover what is well", VerbKind::RecoverService, 100, "service.state");
    row("thaw what is not frozen", VerbKind::ThawService, 100, "service.frozen");
    row("start what runs", VerbKind::StartGuest, 103, "guest.runs");
}

void TstHaPlan::invalidRequestsAreBlocked()
{
    QFETCH(int, kind);
    QFETCH(int, vmid);
    QFETCH(QString, finding);
    const Verb verb = makeHaVerb(VerbKind(kind), vmid);
    const ActionPlan plan = verb.kind == VerbKind::StartGuest
        ? planGuest(verb, rgmanagerCluster())
        : planService(verb, rgmanagerCluster());
    QVERIFY2(has(plan, Severity::Blocker, finding.toLatin1().constData()),
             dumpPlan(plan).constData());
    QVERIFY(plan.steps.empty());
}

void TstHaPlan::anUnreadGuestIsNotSaidToBeMissing()
{
    ClusterSnapshot s = rgmanagerCluster();
    silence(s, 1);
    silence(s, 2);
    const ActionPlan plan = planGuest(makeHaVerb(VerbKind::StartGuest, 999), s);
    QVERIFY(plan.blocked());
    QVERIFY2(dumpPlan(plan).contains("no node is reachable"), dumpPlan(plan).constData());
}

void TstHaPlan::theImpactOnUsersComesFirst_data()
{
    QTest::addColumn<VerbKind>("kind");
    QTest::addColumn<int>("vmid");
    QTest::addColumn<Harm>("harm");
    QTest::addColumn<int>("noReturn"); // index of the point of no return, or -1
    QTest::newRow("freeze") << VerbKind::FreezeService << 100 << Harm::None << -1;
    QTest::newRow("relocate") << VerbKind::Relocate << 100 << Harm::Outage << 0;
    QTest::newRow("disable") << VerbKind::DisableService << 100 << Harm::Down << 0;
    QTest::newRow("reset") << VerbKind::ResetGuest << 103 << Harm::Outage << 0;
    QTest::newRow("shut down") << VerbKind::ShutdownGuest << 103 << Harm::Down << 0;
}

// A point of no return is marked only where something is stopped.
void TstHaPlan::theImpactOnUsersComesFirst()
{
    QFETCH(const VerbKind, kind);
    QFETCH(const int, vmid);
    QFETCH(const Harm, harm);
    QFETCH(const int, noReturn);
    const bool plain = kind == VerbKind::ResetGuest || kind == VerbKind::ShutdownGuest;
    const ActionPlan plan = plain ? planGuest(makeHaVerb(kind, vmid), rgmanagerCluster())
                                  : planService(makeHaVerb(kind, vmid), rgmanagerCluster());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QCOMPARE(plan.impact().harm, harm);
    if (kind == VerbKind::DisableService)
        QVERIFY(dumpPlan(plan).contains("or the cluster loses and regains quorum"));
    QCOMPARE(plan.pointOfNoReturnStep(), noReturn);
}

void TstHaPlan::refusalOfRgmanagerIsExplained()
{
    FakeShell shell(rgmanagerCluster());
    CommandOutput refused;
    refused.exitCode = 245;
    shell.answers[u"clusvcadm -R pvevm:100"_s] = refused;
    const FakeRun run
        = runPlan(planService(makeHaVerb(VerbKind::RestartService, 100), shell.snap), shell);
    QCOMPARE(run.step, 0);
    QVERIFY(logText(run.error->what).contains(u"frozen"_s));
}

void TstHaPlan::aLeftoverProcessAfterDisableIsNotARefusal()
{
    FakeShell shell(clusterWithFailedService());
    shell.beforeCommand = [](FakeShell &to, const QString &line) {
        if (!line.startsWith(u"clusvcadm -d"_s))
            return;
        to.answers[line].exitCode = 237;
        setService(to.snap, 100, ServiceState::Disabled, 0);
    };
    const FakeRun run
        = runPlan(planService(makeHaVerb(VerbKind::RecoverService, 100), shell.snap), shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    QVERIFY(logText(shell.progressReports.last().text).contains(u"a process may remain"_s));
}

void TstHaPlan::anUnchangedGuestDoesNotVerifyTheStep_data()
{
    QTest::addColumn<VerbKind>("kind");
    QTest::newRow("reset") << VerbKind::ResetGuest;
    QTest::newRow("restart") << VerbKind::RestartService;
}

void TstHaPlan::anUnchangedGuestDoesNotVerifyTheStep()
{
    QFETCH(const VerbKind, kind);
    FakeShell shell(rgmanagerCluster());
    const Verb verb = makeHaVerb(kind, 100);
    const ActionPlan plan = kind == VerbKind::ResetGuest ? planGuest(verb, shell.snap)
                                                         : planService(verb, shell.snap);
    const Step &step = plan.steps.at(0);
    shell.cut = {node(1)}; // the reply is lost, and the guest is unchanged
    QVERIFY(!step.execute(shell));
    shell.cut.clear();
    QVERIFY(!step.verify(shell));
    QVERIFY(runPlan(plan, shell).done());
}

BINOME_TEST(TstHaPlan)
#include "tst_haplan.moc"
