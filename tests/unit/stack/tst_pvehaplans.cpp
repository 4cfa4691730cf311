// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

#define VERIFY_HAS(text, part)                                                                     \
    do {                                                                                           \
        const QByteArray &whole(text);                                                             \
        QVERIFY2(whole.contains(part), whole.constData());                                         \
    } while (false)

namespace
{
using Change = std::function<void(PvePair &)>;

ActionPlan guestPlan(VerbKind kind, int guest, const PvePair &pair)
{
    Verb verb;
    verb.kind = kind;
    verb.vmid = guest;
    return planVerb(verb, pair.snapshot());
}

ActionPlan planOfPve1(VerbKind kind, const PvePair &pair)
{
    Verb verb;
    verb.kind = kind;
    verb.node = pve1;
    ClusterSnapshot now = pair.snapshot();
    now.machines[pve1].bmc.insert(Observer(Workstation()), {BmcState{PowerState::On}, {}, {}});
    return planVerb(verb, now);
}

QByteArray impactOf(const ActionPlan &plan)
{
    return logText(plan.impact().text).toUtf8();
}

// Sets HA service `name` to `state` on `node`, and runs guest 100 on the node named by `process`.
Change serviceStateChange(const QByteArray &node, const QByteArray &state, const QByteArray &more,
                          const QByteArray &process, const QByteArray &name = "vm:100")
{
    return [=](PvePair &pair) {
        pair.services = PvePair::service(name, node, state, more);
        pair.running[0] = process == "pve1" ? "100\n" : "";
        pair.running[1] = process == "pve2" ? "100\n" : "";
    };
}

void enterMaintenance(PvePair &pair)
{
    pair.maintenanceOf = "pve1";
    pair.nodeStates[0] = "maintenance";
}

// Runs the last step of a plan. Each poll sees one more round of the manager, and the next change.
class SimulatedHaStack : public FakeShell
{
public:
    SimulatedHaStack(const PvePair &pair, QList<Change> rounds)
        : FakeShell(pair.snapshot()), m_pair(pair), m_rounds(std::move(rounds))
    {
        commandsTakeEffect = false;
        beforeEachPoll = [this](FakeShell &) {
            if (!m_rounds.isEmpty())
                m_rounds.takeFirst()(m_pair);
            m_pair.managerTime += 10;
            snap = m_pair.snapshot();
        };
    }
    SnapshotPtr latestSnapshot() override { return std::make_shared<ClusterSnapshot>(snap); }
    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        if (command.program == u"journalctl")
            return CommandOutput{0, on == pve1 ? journal : QByteArray(), {}, {}};
        if (command.shownAs.startsWith(u"tail"))
            return CommandOutput{0, sent.isEmpty() ? earlierTask : task, {}, {}};
        return FakeShell::run(on, command);
    }
    QByteArray outcomeOf(const ActionPlan &plan)
    {
        if (plan.blocked())
            return "blocked: " + PvePair::planSummaryText(plan);
        if (const Expected<void> sentOff = plan.steps.back().execute(*this); !sentOff)
            return "failed: " + logText(sentOff.error().what).toUtf8();
        const Expected<void> seen = plan.steps.back().verify(*this);
        return seen ? "done"_qba : "not confirmed: " + logText(seen.error().what).toUtf8();
    }

    QByteArray journal;
    QByteArray earlierTask; // the newest migration log before the command
    QByteArray task; // the newest migration log after the command

private:
    PvePair m_pair;
    QList<Change> m_rounds;
};

const QByteArray confirmed = R"("running":1)";
const QByteArray toPve2 = R"("target":"pve2","uid":"a")";
const QByteArray failedTask = "UPID:new\n2026-01-02 03:04:05 [pve2] kvm: out of memory\n"
                              "2026-01-02 03:04:05 ERROR: online migrate failure\n"
                              "TASK ERROR: migration problems\n";
} // namespace

// Commands to the Proxmox VE HA manager: their plans, blockers and outcomes.
class TstPveHaPlans : public QObject
{
    Q_OBJECT
private slots:
    void maintenanceEndsWhenTheContainerRunsAgain();
    void endOfMaintenanceBringsGuestsBack();
    void theBalancerMayMoveAReturnedGuestAgain();
    void companionsDoNotReturnAfterMaintenance();
    void aDrainSeparatesOnlyRunningGuests();
    void failedMigrationEndsWithItsReason();
    void anEarlierFailedTaskIsIgnored();
    void retriedMigrationFailsTheMaintenance();
    void maintenanceWaitsForALockedGuest();
    void maintenanceNamesALeftoverLock();
    void droppedCommandEndsWithTheManagersReason();
    void aFailedStartIsReportedAsFailed();
    void deadLrmEndsTheWait();
    void commandsTheManagerWouldDropAreBlocked();
    void failbackBlocksAMove_data();
    void failbackBlocksAMove();
    void affinityMovesContainersAlong();
    void shutdownFollowsTheHaShutdownPolicy_data();
    void shutdownFollowsTheHaShutdownPolicy();
    void rebootEndsWhenFrozenGuestsRun();
    void stopAndRemovalNameTheirSideEffects();
    void replicatedDisksCauseNoSlowMigrationWarning();
};

void TstPveHaPlans::maintenanceEndsWhenTheContainerRunsAgain()
{
    PvePair pair;
    serviceStateChange("pve1", "started", confirmed, "pve1", "ct:100")(pair);
    const ActionPlan plan = planOfPve1(VerbKind::Maintenance, pair);
    QCOMPARE(plan.impact().harm, Harm::Outage);
    VERIFY_HAS(impactOf(plan), "Will restart on pve2: 100");
    QList<Change> rounds{enterMaintenance,
                         serviceStateChange("pve1", "relocate", toPve2, "", "ct:100")};
    QCOMPARE(SimulatedHaStack(pair, rounds).outcomeOf(plan),
             "not confirmed: ct:100 is moving from pve1 to pve2");
    rounds << serviceStateChange("pve2", "started", "", "pve2", "ct:100");
    VERIFY_HAS(SimulatedHaStack(pair, rounds).outcomeOf(plan), "is starting on pve2");
    rounds << serviceStateChange("pve2", "started", confirmed, "pve2", "ct:100");
    QCOMPARE(SimulatedHaStack(pair, rounds).outcomeOf(plan), "done");
}

void TstPveHaPlans::endOfMaintenanceBringsGuestsBack()
{
    PvePair pair;
    enterMaintenance(pair);
    serviceStateChange("pve2", "started", R"("running":1,"maintenance_node":"pve1")", "pve2",
                       "ct:100")(pair);
    const ActionPlan plan = planOfPve1(VerbKind::EndMaintenance, pair);
    VERIFY_HAS(impactOf(plan), "Will restart on pve1: 100");
    QList<Change> rounds{[](PvePair &now) {
        now.maintenanceOf.clear();
        now.nodeStates[0] = "online";
    }};
    rounds << serviceStateChange("pve2", "relocate", R"("target":"pve1")", "", "ct:100");
    VERIFY_HAS(SimulatedHaStack(pair, rounds).outcomeOf(plan), "not confirmed");
    rounds << serviceStateChange("pve1", "started", confirmed, "pve1", "ct:100");
    QCOMPARE(SimulatedHaStack(pair, rounds).outcomeOf(plan), "done");
    pair.haRules = "ct: 100\n\tfailback 0\n";
    QCOMPARE(planOfPve1(VerbKind::EndMaintenance, pair).impact().harm, Harm::None);
}

void TstPveHaPlans::theBalancerMayMoveAReturnedGuestAgain()
{
    PvePair pair;
    pair.moreHaLines = "datacenter.cfg:crs: ha=static,ha-auto-rebalance=1\n";
    const auto drainText
        = [&pair] { return PvePair::planSummaryText(planOfPve1(VerbKind::Maintenance, pair)); };
    VERIFY_HAS(drainText(), "decide which ones return");
    pair.haRules = "node-affinity: home\n\tnodes pve1\n\tresources vm:100\n";
    VERIFY_HAS(drainText(), "return to their original node");
    pair.haRules.clear();
    enterMaintenance(pair);
    serviceStateChange("pve2", "started", R"("running":1,"maintenance_node":"pve1")", "pve2")(pair);
    const ActionPlan plan = planOfPve1(VerbKind::EndMaintenance, pair);
    VERIFY_HAS(PvePair::planSummaryText(plan), "node.balanced");
    QList<Change> rounds{[](PvePair &now) {
        now.maintenanceOf.clear();
        now.nodeStates[0] = "online";
    }};
    VERIFY_HAS(SimulatedHaStack(pair, rounds).outcomeOf(plan), "vm:100 is in state");
    rounds << serviceStateChange("pve2", "migrate", R"("target":"pve1","uid":"b")", "pve2")
           << serviceStateChange("pve1", "migrate", toPve2, "pve1")
           << serviceStateChange("pve2", "started", confirmed, "pve2");
    QCOMPARE(SimulatedHaStack(pair, rounds).outcomeOf(plan), "done");
}

void TstPveHaPlans::companionsDoNotReturnAfterMaintenance()
{
    PvePair pair;
    enterMaintenance(pair);
    const QByteArray fromPve1 = R"("running":1,"maintenance_node":"pve1")";
    pair.services = PvePair::service("vm:100", "pve2", "started", fromPve1) + ','
        + PvePair::service("vm:101", "pve2", "started", fromPve1);
    pair.running[0] = "";
    pair.running[1] = "100\n101\n";
    QCOMPARE(planOfPve1(VerbKind::EndMaintenance, pair).changes.guests.size(), 2);
    pair.haRules = "resource-affinity: both\n\taffinity positive\n\tresources vm:100,vm:101\n";
    QCOMPARE(planOfPve1(VerbKind::EndMaintenance, pair).changes.guests.size(), 0);
}

void TstPveHaPlans::aDrainSeparatesOnlyRunningGuests()
{
    PvePair pair;
    pair.haRules = "resource-affinity: apart\n\taffinity negative\n\tresources vm:100,vm:101\n";
    const auto moved
        = [&pair] { return planOfPve1(VerbKind::Maintenance, pair).changes.guests.keys(); };
    QCOMPARE(moved(), QList<int>());
    pair.serviceStates[1] = "stopped";
    pair.running[1] = "";
    QCOMPARE(moved(), QList<int>{100});
    QVERIFY(guestPlan(VerbKind::Migrate, 100, pair).blocked());
    pair.services = PvePair::service("vm:100", "pve1", "started") + ','
        + PvePair::service("vm:101", "pve1", "started");
    pair.running[0] = "100\n101\n";
    QCOMPARE(moved(), QList<int>{100});
}

void TstPveHaPlans::failedMigrationEndsWithItsReason()
{
    const ActionPlan plan = guestPlan(VerbKind::Migrate, 100, {});
    const Change moving = serviceStateChange("pve1", "migrate", toPve2, "pve1");
    SimulatedHaStack byTask({}, {moving});
    byTask.task = failedTask;
    QCOMPARE(byTask.outcomeOf(plan),
             "failed: Moving vm:100 to pve2 failed: [pve2] kvm: out of memory; online migrate "
             "failure");
    SimulatedHaStack byState({}, {moving, serviceStateChange("pve1", "started", "", "pve1")});
    byState.journal = "service 'vm:100' - migration failed (exit code 1)\n";
    VERIFY_HAS(byState.outcomeOf(plan), "failed: Moving vm:100 to pve2 failed: service 'vm:100'");
    QCOMPARE(byState.pollCount, 2);
}

void TstPveHaPlans::anEarlierFailedTaskIsIgnored()
{
    SimulatedHaStack manager({},
                             {serviceStateChange("pve1", "migrate", toPve2, "pve1"),
                              serviceStateChange("pve2", "started", "", "pve2")});
    manager.earlierTask = manager.task = failedTask;
    QCOMPARE(manager.outcomeOf(guestPlan(VerbKind::Migrate, 100, {})), "done");
}

void TstPveHaPlans::retriedMigrationFailsTheMaintenance()
{
    SimulatedHaStack manager(
        {},
        {enterMaintenance, serviceStateChange("pve1", "migrate", toPve2, "pve1"),
         serviceStateChange("pve1", "migrate", R"("target":"pve2","uid":"b")", "pve1")});
    VERIFY_HAS(manager.outcomeOf(planOfPve1(VerbKind::Maintenance, {})), "failed: Moving vm:100");
}

void TstPveHaPlans::maintenanceWaitsForALockedGuest()
{
    PvePair pair;
    serviceStateChange("pve1", "started", confirmed, "pve1")(pair);
    for (const char *error :
         {"can't lock file '/var/lock/pve-manager/pve-migrate-100' - got timeout",
          "VM is locked (backup)"}) {
        SimulatedHaStack manager(
            pair,
            {enterMaintenance, serviceStateChange("pve1", "migrate", toPve2, "pve1"),
             serviceStateChange("pve1", "migrate", R"("target":"pve2","uid":"b")", "pve1"),
             serviceStateChange("pve2", "started", confirmed, "pve2")});
        manager.journal = error;
        QCOMPARE(manager.outcomeOf(planOfPve1(VerbKind::Maintenance, pair)), "done");
        VERIFY_HAS(logText(manager.progressReports.last().text).toUtf8(),
                   "vm:100 is locked by its");
    }
}

void TstPveHaPlans::maintenanceNamesALeftoverLock()
{
    PvePair pair;
    pair.storage += "nodes/pve1/qemu-server/100.conf:lock: backup\n";
    SimulatedHaStack manager(
        pair,
        {enterMaintenance, serviceStateChange("pve1", "migrate", toPve2, "pve1"),
         serviceStateChange("pve1", "migrate", R"("target":"pve2","uid":"b")", "pve1"),
         serviceStateChange("pve2", "started", confirmed, "pve2")});
    manager.beforeEachPoll = [round = manager.beforeEachPoll](FakeShell &shell) {
        round(shell);
        shell.snap.machines[pve1].pveTasks.value = PveTasks();
    };
    manager.journal = "VM is locked (backup)";
    QCOMPARE(manager.outcomeOf(planOfPve1(VerbKind::Maintenance, pair)), "done");
    VERIFY_HAS(logText(manager.progressReports.last().text).toUtf8(), "qm unlock 100");
}

void TstPveHaPlans::droppedCommandEndsWithTheManagersReason()
{
    for (const ActionPlan &plan :
         {guestPlan(VerbKind::Migrate, 100, {}), guestPlan(VerbKind::DisableService, 100, {}),
          guestPlan(VerbKind::ReleaseGuest, 100, {}), planOfPve1(VerbKind::Maintenance, {}),
          planOfPve1(VerbKind::DisarmHa, {})}) {
        SimulatedHaStack manager({}, {});
        manager.journal = "crm command error\n";
        const QByteArray outcome = manager.outcomeOf(plan);
        VERIFY_HAS(outcome, "failed: The HA manager has not reached");
        VERIFY_HAS(outcome, "crm command error");
        QCOMPARE(manager.pollCount, 3);
    }
}

void TstPveHaPlans::aFailedStartIsReportedAsFailed()
{
    PvePair pair;
    serviceStateChange("pve1", "stopped", "", "")(pair);
    const ActionPlan plan = guestPlan(VerbKind::EnableService, 100, pair);
    const Change starting = serviceStateChange("pve1", "started", "", "pve1");
    const Change retried = serviceStateChange("pve1", "started", R"("failed_nodes":["pve1"])", "");
    QCOMPARE(SimulatedHaStack(pair, {starting, retried}).outcomeOf(plan),
             "failed: vm:100 failed to start on pve1");
    VERIFY_HAS(SimulatedHaStack(pair, {starting, serviceStateChange("pve1", "error", "", "")})
                   .outcomeOf(plan),
               "failed: vm:100 is in state “error”");
}

void TstPveHaPlans::deadLrmEndsTheWait()
{
    const Change dies
        = [](PvePair &pair) { pair.lrm[0] = PvePair::lrmStatus("active", "restart"); };
    SimulatedHaStack manager({}, {serviceStateChange("pve1", "migrate", toPve2, "pve1"), dies});
    VERIFY_HAS(manager.outcomeOf(guestPlan(VerbKind::Migrate, 100, {})), "pve-ha-lrm on pve1");
    QVERIFY(manager.pollCount < manager.patience);
}

void TstPveHaPlans::commandsTheManagerWouldDropAreBlocked()
{
    const auto blockerOf = [](const ActionPlan &plan) {
        return plan.blocked() && plan.steps.empty() ? plan.findings.first().id.toUtf8() : "none";
    };
    PvePair pair;
    pair.nodeStates[1] = "maintenance";
    QCOMPARE(blockerOf(guestPlan(VerbKind::Migrate, 100, pair)), "service.target");
    QCOMPARE(blockerOf(planOfPve1(VerbKind::Maintenance, pair)), "service.target");
    pair = {};
    pair.disarmed = true; // in mode "ignore" the services are not frozen
    QCOMPARE(blockerOf(planOfPve1(VerbKind::Maintenance, pair)), "service.disarmed");
    for (const VerbKind kind :
         {VerbKind::Migrate, VerbKind::DisableService, VerbKind::ReleaseGuest})
        QCOMPARE(blockerOf(guestPlan(kind, 100, pair)), "service.disarmed");
    pair = {};
    pair.lrm[1] = PvePair::lrmStatus("active", "active", 600);
    QCOMPARE(blockerOf(guestPlan(VerbKind::Migrate, 100, pair)), "service.lrm");
    QCOMPARE(blockerOf(guestPlan(VerbKind::DisableService, 101, pair)), "service.lrm");
    QCOMPARE(blockerOf(planOfPve1(VerbKind::DisarmHa, pair)), "service.lrm");
    pair = {};
    serviceStateChange("pve1", "migrate", toPve2, "pve1")(pair);
    QCOMPARE(blockerOf(guestPlan(VerbKind::ReleaseGuest, 100, pair)), "service.state");
    pair = {};
    pair.moreHaLines = "datacenter.cfg:ha: shutdown_policy=migrate\n";
    pair.haRules = "node-affinity: here\n\tnodes pve1\n\tresources vm:100\n\tstrict 1\n";
    QCOMPARE(blockerOf(planOfPve1(VerbKind::RebootNode, pair)), "node.pinned");
}

void TstPveHaPlans::failbackBlocksAMove_data()
{
    QTest::addColumn<QByteArray>("rules");
    QTest::addColumn<bool>("blocked");
    const QByteArray rule = "node-affinity: home\n\tresources vm:100\n\tnodes ";
    const QByteArray group = "vm: 100\n\tgroup home\ngroup: home\n\tnodes pve1:2,pve2:1\n";
    QTest::newRow("higher priority here") << rule + "pve1:2,pve2:1\n" << true;
    QTest::newRow("only this node is listed") << rule + "pve1\n" << true;
    QTest::newRow("higher priority there") << rule + "pve1:1,pve2:2\n" << false;
    QTest::newRow("equal") << rule + "pve1,pve2\n" << false;
    QTest::newRow("no failback") << rule + "pve1\nvm: 100\n\tfailback 0\n" << false;
    QTest::newRow("group") << group << true;
    QTest::newRow("group with nofailback") << group + "\tnofailback 1\n" << false;
    QTest::newRow("through positive affinity")
        << "node-affinity: home\n\tresources vm:7\n\tnodes pve1\n"
           "resource-affinity: both\n\taffinity positive\n\tresources vm:7,vm:100\n"_qba
        << true;
}

void TstPveHaPlans::failbackBlocksAMove()
{
    QFETCH(QByteArray, rules);
    QFETCH(bool, blocked);
    PvePair pair;
    pair.haRules = rules;
    const ActionPlan plan = guestPlan(VerbKind::Migrate, 100, pair);
    QCOMPARE(plan.blocked(), blocked);
    QCOMPARE(PvePair::planSummaryText(plan).contains("service.failback"), blocked);
}

void TstPveHaPlans::affinityMovesContainersAlong()
{
    PvePair pair;
    pair.services = PvePair::service("vm:100", "pve1", "started") + ','
        + PvePair::service("ct:200", "pve1", "started");
    pair.running[0] = "100\n200\n";
    pair.haRules = "resource-affinity: both\n\taffinity positive\n\tresources ct:200,vm:100\n";
    VERIFY_HAS(impactOf(guestPlan(VerbKind::Migrate, 100, pair)), "Will restart on pve2: 200");
}

void TstPveHaPlans::shutdownFollowsTheHaShutdownPolicy_data()
{
    QTest::addColumn<QByteArray>("reboot");
    QTest::addColumn<QByteArray>("shutdown");
    const QByteArray frozen = "Will be down until the node is back: 100";
    const QByteArray recovered = "Will restart on pve2: 100";
    QTest::newRow("conditional") << frozen << recovered;
    QTest::newRow("freeze") << frozen << frozen;
    QTest::newRow("failover") << recovered << recovered;
    QTest::newRow("migrate") << "Will migrate live to pve2"_qba
                             << "Will migrate live to pve2"_qba;
}

void TstPveHaPlans::shutdownFollowsTheHaShutdownPolicy()
{
    QFETCH(QByteArray, reboot);
    QFETCH(QByteArray, shutdown);
    PvePair pair;
    pair.moreHaLines = "datacenter.cfg:ha: shutdown_policy="_qba + QTest::currentDataTag() + '\n';
    VERIFY_HAS(impactOf(planOfPve1(VerbKind::RebootNode, pair)), reboot);
    VERIFY_HAS(impactOf(planOfPve1(VerbKind::ShutDownNode, pair)), shutdown);
}

void TstPveHaPlans::rebootEndsWhenFrozenGuestsRun()
{
    const ActionPlan plan = planOfPve1(VerbKind::RebootNode, {});
    QList<Change> rounds{serviceStateChange("pve1", "freeze", "", "")};
    VERIFY_HAS(SimulatedHaStack({}, rounds).outcomeOf(plan), "vm:100 is in state “freeze”");
    rounds << serviceStateChange("pve1", "started", confirmed, "pve1");
    QCOMPARE(SimulatedHaStack({}, rounds).outcomeOf(plan), "done");
}

void TstPveHaPlans::stopAndRemovalNameTheirSideEffects()
{
    PvePair pair;
    pair.haRules = "node-affinity: home\n\tnodes pve1\n\tresources vm:100\n";
    VERIFY_HAS(PvePair::planSummaryText(guestPlan(VerbKind::DisableService, 100, pair)),
               "after 60 s");
    VERIFY_HAS(PvePair::planSummaryText(guestPlan(VerbKind::ReleaseGuest, 100, pair)),
               "home will be deleted");
}

void TstPveHaPlans::replicatedDisksCauseNoSlowMigrationWarning()
{
    PvePair pair;
    pair.storage = "storage.cfg:zfspool: tank\n"
                   "replication.cfg:local: 101-0\nreplication.cfg:\ttarget pve1\n"
                   "nodes/pve2/qemu-server/101.conf:scsi0: tank:vm-101-disk-0,size=8G\n";
    VERIFY_HAS(PvePair::planSummaryText(guestPlan(VerbKind::Migrate, 101, pair)),
               "can take a long time");
    pair.copies = R"({"101":{"local/pve1":{"last_sync":1797810000}}})";
    for (const char *services : {"", " "}) { // with and without HA
        pair.services = services;
        const QByteArray findings
            = PvePair::planSummaryText(guestPlan(VerbKind::Migrate, 101, pair));
        VERIFY_HAS(findings, "only the changes are sent");
        QVERIFY(!findings.contains("can take a long time"));
    }
    pair.services.clear();
    VERIFY_HAS(PvePair::planSummaryText(guestPlan(VerbKind::Relocate, 101, pair)),
               "only the changes");
}

BINOME_TEST(TstPveHaPlans)
#include "tst_pvehaplans.moc"
