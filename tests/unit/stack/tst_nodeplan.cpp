// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/nodeplan.h"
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
ClusterSnapshot clusterWithRgmanager() // rgmanager runs on both nodes
{
    ClusterSnapshot s = drbdCluster();
    for (const int id : {1, 2}) {
        ClustatNode one;
        one.name = node(id);
        one.online = one.haManager = true;
        for (const int by : {1, 2})
            s.machines[node(by)].ha.value->nodes << one;
        s.machines[node(id)].uptime
            = observedFact(node(id), "uptime", Uptime{std::chrono::hours(9)});
        BmcState state;
        state.power = PowerState::On;
        s.machines[node(id)].bmc.insert(Workstation(), {state, std::nullopt, {}});
    }
    return s;
}

Verb makeNodeVerb(VerbKind kind, int id = 2)
{
    Verb verb;
    verb.kind = kind;
    verb.node = node(id);
    return verb;
}

ActionPlan plan(VerbKind kind, const ClusterSnapshot &s, int id = 2)
{
    return planNode(makeNodeVerb(kind, id), s);
}

// The Proxmox VE default: FENCE_JOIN is unset, so each `fence_tool ls` fails.
ClusterSnapshot outsideFenceDomain()
{
    ClusterSnapshot s = clusterWithRgmanager();
    for (const int id : {1, 2}) {
        s.machines[node(id)].fenceDomain.value->members.clear();
        s.machines[node(id)].fenceDomain.error
            = Error{ErrorKind::CommandFailed, message("no domain"), {}};
    }
    return s;
}

// rgmanager runs, and cluster.conf has no guest for it.
ClusterSnapshot withoutServices(bool rm = true)
{
    ClusterSnapshot s = clusterWithRgmanager();
    for (Machine &machine : s.machines) {
        if (machine.ha.value)
            machine.ha.value->services.clear();
    }
    ClusterConfig &config = *s.machines[node(1)].configuration.value;
    config.haGuests.clear();
    config.haManager = rm;
    return applied(s, QList<Patch>());
}

QByteArray errorOf(const FakeRun &run)
{
    return run.error ? logText(run.error->what).toUtf8() : QByteArray();
}

// A command that exits with 0 and does nothing.
CommandOutput emptySuccess()
{
    CommandOutput output;
    output.exitCode = 0;
    return output;
}

// All commands that were sent, except queries.
QStringList modifyingCommands(const FakeShell &shell)
{
    QStringList lines;
    for (const QString &line : shell.sent) {
        const QString words = line.section(u"# "_s, 1);
        if (!words.endsWith(u"status"_s) && !words.startsWith(u"qm config"_s)
            && !words.contains(u"meminfo"_s))
            lines << (words.contains(u"clusvcadm"_s) ? line.section(u'#', 0, 0) + u"# move"_s
                                                     : line);
    }
    return lines;
}
} // namespace

class TstNodePlan : public QObject
{
    Q_OBJECT
private slots:
    void maintenanceDrainsThenLeavesInOrder();
    void maintenanceEndsInTheReverseOrder();
    void aPartlyEndedMaintenanceCanBeFinished();
    void obstaclesBlockTheMigration_data();
    void obstaclesBlockTheMigration();
    void anUnmovableGuestBlocks();
    void theInterlockIsRecheckedBeforeLeaving();
    void oneMissedPollDoesNotAbortMaintenance();
    void aNewlyArrivedGuestKeepsRgmanagerRunning();
    void stoppingRgmanagerNamesTheMovedGuests();
    void stoppingTheLastRgmanagerWarnsThatNothingStarts();
    void leavingAndJoining();
    void startingRgmanagerWarnsOfStoppedGuests();
    void shutdownIsVerifiedByPowerState();
    void shutDownThatDoesNothingIsNotConfirmed();
    void rebootIsVerifiedByANewBoot();
    void theOnlyReplicaIsNotShutDown();
    void shuttingDownANodeInMaintenanceNeedsOneCommand();
    void nodeActionsWorkOutsideTheFenceDomain();
    void withoutServicesTheInitScriptIsQueried();
    void nothingIsStartedWithoutAnRmSection();
    void anUnresponsiveRgmanagerIsNotStopped();
    void anInitScriptFailureQuotesTheLastMessage();
    void theRebootImpactAccountsForGuestsThatStartAtBoot();
};

void TstNodePlan::maintenanceDrainsThenLeavesInOrder()
{
    const ActionPlan maintenance = plan(VerbKind::Maintenance, clusterWithRgmanager());
    QVERIFY2(!maintenance.blocked(), dumpPlan(maintenance).constData());
    QCOMPARE(maintenance.confirmation.expected, u"node2"_s);
    QVERIFY(has(maintenance, Severity::Note, "maintenance.ends"));
    QVERIFY(has(maintenance, Severity::Note, "maintenance.disk"));
    int moves = 0; // a cancel takes effect only between two guests
    for (const Step &step : maintenance.steps) {
        const bool moving = step.info.preview.contains(u"clusvcadm -M"_s)
            || step.info.preview.contains(u"qm migrate"_s);
        QCOMPARE(step.info.isSkippable, moving);
        moves += moving ? 1 : 0;
    }
    QVERIFY(moves > 0);
    FakeShell shell(clusterWithRgmanager());
    const FakeRun run = runPlan(maintenance, shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    QCOMPARE(modifyingCommands(shell),
             QStringList({u"node2# move"_s, u"node2# service rgmanager stop"_s,
                          u"node2# fence_tool leave -w 30"_s, u"node2# service cman stop"_s}));
    QVERIFY(shell.snap.machines[node(1)].running.value->ids.contains(102));
}

void TstNodePlan::maintenanceEndsInTheReverseOrder()
{
    FakeShell shell(clusterWithRgmanager());
    QVERIFY(runPlan(plan(VerbKind::Maintenance, clusterWithRgmanager()), shell).done());
    shell.sent.clear();
    const ActionPlan back = plan(VerbKind::EndMaintenance, shell.snap);
    QVERIFY2(!back.blocked(), dumpPlan(back).constData());
    QCOMPARE(back.confirmation.kind, ConfirmationKind::OneClick);
    const FakeRun run = runPlan(back, shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    QCOMPARE(modifyingCommands(shell),
             QStringList({u"node2# service cman start"_s, u"node2# fence_tool join -w 60"_s,
                          u"node2# service rgmanager start"_s}));
    QVERIFY(has(plan(VerbKind::EndMaintenance, shell.snap), Severity::Blocker, "node.member"));
}

void TstNodePlan::aPartlyEndedMaintenanceCanBeFinished()
{
    // node2 is a cluster member, but has not joined the fence domain or started rgmanager.
    ClusterSnapshot s = clusterWithRgmanager();
    s.machines[node(1)].fenceDomain.value->members = {1};
    for (const int by : {1, 2})
        s.machines[node(by)].ha.value->nodes[1].haManager = false;
    const QStringList steps = previews(plan(VerbKind::EndMaintenance, s));
    QCOMPARE(steps.mid(0, 2),
             QStringList({u"fence_tool join -w 60"_s, u"service rgmanager start"_s}));
}

void TstNodePlan::obstaclesBlockTheMigration_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<QString>("finding");
    const auto row = [](const char *name, const char *finding, const Change &change) {
        QTest::newRow(name) << change << QString::fromLatin1(finding);
    };
    row("quorum would be lost", "votes.lost", [](ClusterSnapshot &s) {
        for (const int id : {1, 2})
            s.machines[node(id)].quorum.value->totalVotes = 2;
    });
    row("the other is being fenced", "fencing.now",
        [](ClusterSnapshot &s) { s.machines[node(1)].fenceDomain.value->victimNow = 1; });
    row("no other node available", "node.alone", [](ClusterSnapshot &s) {
        s.machines[node(1)].quorum.error = Error{ErrorKind::Timeout, message("late"), {}};
    });
    row("silent", "node.silent", [](ClusterSnapshot &s) { silence(s, 2); });
    row("left already", "node.left", [](ClusterSnapshot &s) {
        (*s.machines[node(1)].members.value)[1].state = MemberState::Dead;
    });
}

void TstNodePlan::obstaclesBlockTheMigration()
{
    QFETCH(const std::function<void(ClusterSnapshot &)>, change);
    QFETCH(const QString, finding);
    ClusterSnapshot s = clusterWithRgmanager();
    change(s);
    for (const VerbKind kind : {VerbKind::Maintenance, VerbKind::LeaveCluster}) {
        const ActionPlan blocked = plan(kind, s);
        QVERIFY2(has(blocked, Severity::Blocker, finding.toLatin1().constData()),
                 dumpPlan(blocked).constData());
        QVERIFY(blocked.steps.empty());
    }
}

void TstNodePlan::anUnmovableGuestBlocks()
{
    // rgmanager is starting a guest on the node; the guest has no process yet.
    ClusterSnapshot s = clusterWithRgmanager();
    stopGuests(s, 2);
    for (const int by : {1, 2})
        s.machines[node(by)].ha.value->services[2].state = ServiceState::Starting;
    const ActionPlan blocked = plan(VerbKind::Maintenance, s);
    QVERIFY2(has(blocked, Severity::Blocker, "services.remain"), dumpPlan(blocked).constData());
    s = clusterWithRgmanager();
    disconnectDrbd(s, 2, DrbdConnection::StandAlone, DrbdConnection::StandAlone);
    QVERIFY(plan(VerbKind::Maintenance, s).blocked());
}

void TstNodePlan::theInterlockIsRecheckedBeforeLeaving()
{
    FakeShell shell(clusterWithRgmanager());
    shell.beforeCommand = [](FakeShell &sh, const QString &line) {
        if (line == u"service rgmanager stop"_s) // the quorum disk fails during the moves
            sh.snap.machines[node(1)].quorum.value->totalVotes = 2;
    };
    const FakeRun run = runPlan(plan(VerbKind::Maintenance, clusterWithRgmanager()), shell);
    QVERIFY(run.error);
    QCOMPARE(run.error->kind, ErrorKind::Refused);
    QVERIFY(!modifyingCommands(shell).contains(u"node2# fence_tool leave -w 30"_s));
    QVERIFY(!modifyingCommands(shell).contains(u"node2# service cman stop"_s));
}

void TstNodePlan::oneMissedPollDoesNotAbortMaintenance()
{
    FakeShell shell(clusterWithRgmanager());
    shell.patience = 500;
    shell.beforeEachPoll = [](FakeShell &sh) { // every second poll times out
        std::optional<Error> late;
        if (sh.pollCount % 2 == 1)
            late = Error{ErrorKind::Timeout, message("late"), {}};
        Machine &stays = sh.snap.machines[node(1)];
        stays.quorum.error = stays.ha.error = late;
        if (Machine &leaves = sh.snap.machines[node(2)]; !leaves.quorum.error)
            leaves.ha.error = late;
    };
    const FakeRun run = runPlan(plan(VerbKind::Maintenance, clusterWithRgmanager()), shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    shell.beforeEachPoll = [](FakeShell &sh) { sh.snap.machines[node(1)].quorum.value = {}; };
    shell.snap = clusterWithRgmanager(); // it never responds again
    const FakeRun blind = runPlan(plan(VerbKind::LeaveCluster, clusterWithRgmanager()), shell);
    QVERIFY(blind.error);
    QCOMPARE(blind.error->kind, ErrorKind::Refused);
    QVERIFY(modifyingCommands(shell).filter(u"service cman stop"_s).size() == 1);
}

void TstNodePlan::aNewlyArrivedGuestKeepsRgmanagerRunning()
{
    FakeShell shell(clusterWithRgmanager());
    shell.beforeEachPoll = [](FakeShell &sh) {
        for (Machine &machine : sh.snap.machines) {
            if (machine.ha.value)
                machine.ha.value->services[0].owner = node(2);
        }
    };
    const FakeRun run = runPlan(plan(VerbKind::Maintenance, clusterWithRgmanager()), shell);
    QVERIFY(run.error);
    QVERIFY(!modifyingCommands(shell).contains(u"node2# service rgmanager stop"_s));
}

void TstNodePlan::stoppingRgmanagerNamesTheMovedGuests()
{
    const ActionPlan stopping = plan(VerbKind::StopHa, clusterWithRgmanager());
    QVERIFY2(has(stopping, Severity::Warning, "services.move"), dumpPlan(stopping).constData());
    QVERIFY(dumpPlan(stopping).contains("102"));
    QCOMPARE(stopping.confirmation.kind, ConfirmationKind::TypeName);
    FakeShell shell(clusterWithRgmanager());
    QVERIFY(runPlan(stopping, shell).done());
    QVERIFY(has(plan(VerbKind::StopHa, shell.snap), Severity::Blocker, "rgmanager.stopped"));
    const ActionPlan starting = plan(VerbKind::StartHa, shell.snap);
    QVERIFY2(!starting.blocked(), dumpPlan(starting).constData());
    QVERIFY(runPlan(starting, shell).done());
}

void TstNodePlan::stoppingTheLastRgmanagerWarnsThatNothingStarts()
{
    ClusterSnapshot s = clusterWithRgmanager();
    for (const int by : {1, 2})
        s.machines[node(by)].ha.value->nodes[0].haManager = false;
    QVERIFY(has(plan(VerbKind::StopHa, s), Severity::Warning, "services.stop"));
}

void TstNodePlan::leavingAndJoining()
{
    const ActionPlan leaving = plan(VerbKind::LeaveCluster, clusterWithRgmanager());
    QVERIFY2(has(leaving, Severity::Warning, "services.move"), dumpPlan(leaving).constData());
    FakeShell shell(clusterWithRgmanager());
    const FakeRun left = runPlan(leaving, shell);
    QVERIFY2(left.done(), left.error ? qPrintable(logText(left.error->what)) : "");
    const ActionPlan joining = plan(VerbKind::JoinCluster, shell.snap);
    QVERIFY2(!joining.blocked(), dumpPlan(joining).constData());
    QVERIFY(runPlan(joining, shell).done());
    QVERIFY(has(plan(VerbKind::JoinCluster, shell.snap), Severity::Blocker, "node.member"));
}

void TstNodePlan::startingRgmanagerWarnsOfStoppedGuests()
{
    ClusterSnapshot s = clusterWithRgmanager();
    for (const int by : {1, 2})
        s.machines[node(by)].ha.value->nodes[1].haManager = false;
    s.machines[node(2)].running.value->ids << 100;
    const ActionPlan starting = plan(VerbKind::StartHa, s);
    QVERIFY2(has(starting, Severity::Warning, "services.ended"), dumpPlan(starting).constData());
}

void TstNodePlan::shutdownIsVerifiedByPowerState()
{
    const ActionPlan down = plan(VerbKind::ShutDownNode, clusterWithRgmanager());
    QVERIFY2(!down.blocked(), dumpPlan(down).constData());
    QVERIFY(has(down, Severity::Warning, "services.move"));
    QVERIFY(down.confirmation.reason);
    FakeShell shell(clusterWithRgmanager());
    const FakeRun run = runPlan(down, shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    QCOMPARE(modifyingCommands(shell),
             QStringList({u"node2# service rgmanager stop"_s, u"node2# fence_tool leave -w 30"_s,
                          u"node2# service cman stop"_s, u"node2# shutdown -h now"_s}));
}

void TstNodePlan::shutDownThatDoesNothingIsNotConfirmed()
{
    FakeShell shell(clusterWithRgmanager());
    shell.answers[u"shutdown -h now"_s] = emptySuccess();
    shell.powers[node(2)] = PowerState::On;
    const FakeRun run = runPlan(plan(VerbKind::ShutDownNode, clusterWithRgmanager()), shell);
    QVERIFY(run.error);
    QCOMPARE(run.error->kind, ErrorKind::Stale);
}

void TstNodePlan::rebootIsVerifiedByANewBoot()
{
    FakeShell shell(clusterWithRgmanager());
    const FakeRun run = runPlan(plan(VerbKind::RebootNode, clusterWithRgmanager()), shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    QVERIFY(modifyingCommands(shell).contains(u"node2# shutdown -r now"_s));
    FakeShell deaf(clusterWithRgmanager());
    deaf.answers[u"shutdown -r now"_s] = emptySuccess();
    const FakeRun stays = runPlan(plan(VerbKind::RebootNode, clusterWithRgmanager()), deaf);
    QVERIFY(stays.error);
    QCOMPARE(stays.error->kind, ErrorKind::Stale);
}

void TstNodePlan::theOnlyReplicaIsNotShutDown()
{
    ClusterSnapshot s = clusterWithRgmanager();
    setDisks(s, 1, DiskState::Inconsistent, DiskState::UpToDate);
    QVERIFY(has(plan(VerbKind::ShutDownNode, s), Severity::Blocker, "copy.only"));
    QVERIFY(has(plan(VerbKind::RebootNode, s), Severity::Blocker, "copy.only"));
}

void TstNodePlan::shuttingDownANodeInMaintenanceNeedsOneCommand()
{
    FakeShell shell(clusterWithRgmanager());
    QVERIFY(runPlan(plan(VerbKind::Maintenance, clusterWithRgmanager()), shell).done());
    QCOMPARE(previews(plan(VerbKind::ShutDownNode, shell.snap)),
             QStringList({u"shutdown -h now"_s}));
}

void TstNodePlan::nodeActionsWorkOutsideTheFenceDomain()
{
    for (const VerbKind kind : {VerbKind::Maintenance, VerbKind::LeaveCluster,
                                VerbKind::ShutDownNode, VerbKind::RebootNode}) {
        FakeShell shell(outsideFenceDomain());
        const FakeRun run = runPlan(plan(kind, outsideFenceDomain()), shell);
        QVERIFY2(run.done(), errorOf(run).constData());
    }
    QVERIFY(!has(plan(VerbKind::Maintenance, outsideFenceDomain()), Severity::Warning,
                 "fencing.unknown"));
    FakeShell shell(outsideFenceDomain());
    QVERIFY(runPlan(plan(VerbKind::Maintenance, outsideFenceDomain()), shell).done());
    for (const VerbKind kind : {VerbKind::EndMaintenance, VerbKind::JoinCluster}) {
        FakeShell back(shell.snap);
        const FakeRun run = runPlan(plan(kind, shell.snap), back);
        QVERIFY2(run.done(), errorOf(run).constData());
        QVERIFY(modifyingCommands(back).contains(u"node2# fence_tool join -w 60"_s));
    }
    FakeShell deaf(outsideFenceDomain()); // exits with 0, but does not join
    deaf.answers[u"fence_tool join -w 60"_s] = emptySuccess();
    QVERIFY(runPlan(plan(VerbKind::JoinCluster, outsideFenceDomain()), deaf).error);
}

void TstNodePlan::withoutServicesTheInitScriptIsQueried()
{
    FakeShell shell(withoutServices());
    const auto act = [&shell](VerbKind kind) {
        shell.sent.clear();
        return runPlan(plan(kind, *shell.freshSnapshot()), shell);
    };
    stopGuests(shell.snap, 2);
    const FakeRun left = act(VerbKind::Maintenance);
    QVERIFY2(left.done(), errorOf(left).constData());
    QCOMPARE(modifyingCommands(shell),
             QStringList({u"node2# service rgmanager stop"_s, u"node2# fence_tool leave -w 30"_s,
                          u"node2# service cman stop"_s}));
    const FakeRun back = act(VerbKind::EndMaintenance);
    QVERIFY2(back.done(), errorOf(back).constData());
    QCOMPARE(modifyingCommands(shell).last(), u"node2# service rgmanager start"_s);
    for (const VerbKind kind : {VerbKind::StopHa, VerbKind::StartHa}) {
        const FakeRun run = act(kind);
        QVERIFY2(run.done(), errorOf(run).constData());
        QCOMPARE(int(modifyingCommands(shell).size()), 1);
    }
    shell.answers[u"service rgmanager start"_s] = emptySuccess();
    QVERIFY(act(VerbKind::StopHa).done());
    QVERIFY(act(VerbKind::StartHa).error);
}

void TstNodePlan::nothingIsStartedWithoutAnRmSection()
{
    FakeShell shell(withoutServices(false));
    const ClusterSnapshot s = *shell.freshSnapshot();
    QVERIFY(has(plan(VerbKind::StartHa, s), Severity::Blocker, "rgmanager.unwanted"));
    QVERIFY(has(plan(VerbKind::EndMaintenance, s), Severity::Blocker, "node.member"));
}

void TstNodePlan::anUnresponsiveRgmanagerIsNotStopped()
{
    ClusterSnapshot s = clusterWithRgmanager(); // rgmanager hangs, with a guest
    for (const int id : {1, 2}) {
        s.machines[node(id)].ha.value->managerResponds = false;
        s.machines[node(id)].ha.value->services.clear();
    }
    FakeShell shell(s);
    QVERIFY(runPlan(plan(VerbKind::LeaveCluster, s), shell).error);
    QVERIFY(!modifyingCommands(shell).contains(u"node2# service rgmanager stop"_s));
}

void TstNodePlan::anInitScriptFailureQuotesTheLastMessage()
{
    FakeShell shell(clusterWithRgmanager());
    QVERIFY(runPlan(plan(VerbKind::LeaveCluster, clusterWithRgmanager()), shell).done());
    shell.answers[u"service cman start"_s] = {
        1,
        "Starting cluster: \n   Global setup... [  OK  ]\r\n   Starting cman... xmlconfig cannot "
        "find /etc/cluster/cluster.conf\n[FAILED]\r\n",
        {},
        {}};
    const FakeRun run = runPlan(plan(VerbKind::JoinCluster, shell.snap), shell);
    QVERIFY2(errorOf(run).endsWith(
                 "node2: Starting cman... xmlconfig cannot find /etc/cluster/cluster.conf"),
             errorOf(run).constData());
}

void TstNodePlan::theRebootImpactAccountsForGuestsThatStartAtBoot()
{
    ClusterSnapshot s = clusterWithRgmanager();
    s.machines[node(2)].running.value->ids << 103; // not under HA
    const auto impact = [&s] { return logText(plan(VerbKind::RebootNode, s).impact().text); };
    QVERIFY(impact().startsWith(u"Will stop without failover: 103. Will restart on node1: 102"));
    s.machines[node(2)].bootGuests
        = Sample::observedFact(node(2), "boot-guests", BootGuests{{103}});
    QVERIFY(impact().startsWith(u"Will be down until the node is back: 103."));
}

BINOME_TEST(TstNodePlan)
#include "tst_nodeplan.moc"
