// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray fenced = "ha node 'pve2': state changed from 'online' => 'unknown'\n"
                          "ha node 'pve2': state changed from 'unknown' => 'fence'\n"
                          "ha fencing: acknowledged - got agent lock for node 'pve2'\n"
                          "ha node 'pve2': state changed from 'fence' => 'unknown'\n";
const QByteArray replica = "replica tank/vm-102-disk-0@__replicate_102-0_1797809430__\n";
const QString moveFile = u"mv /etc/pve/nodes/pve2/qemu-server/102.conf "
                         "/etc/pve/nodes/pve1/qemu-server/102.conf"_s;

// pve2 is dead and HA has recovered its guest 101. Guest 102 is outside HA.
PvePair survivor()
{
    PvePair pair;
    pair.dead = pve2;
    pair.nodeStates = {"online", "unknown"};
    pair.services = PvePair::service("vm:100", "pve1", "started") + ','
        + PvePair::service("vm:101", "pve1", "started");
    pair.running[0] = "100\n101\n";
    pair.lrm[1] = PvePair::lrmStatus("active", "active", 300);
    pair.storage += "storage.cfg:zfspool: fast\nstorage.cfg:\tpool tank\n"
                    "nodes/pve2/qemu-server/102.conf:scsi0: fast:vm-102-disk-0,size=8G\n";
    return pair;
}

ClusterSnapshot with102On(const NodeName &node, const PvePair &pair = survivor())
{
    return withGuest(withGuest(pair.snapshot(), {101, pve1}), {102, node});
}

ActionPlan completed(const ActionPlan &plan, const QByteArray &evidence)
{
    const QByteArray output = "now 1797810030\n" + evidence + "end\n";
    return plan.query ? plan.query->complete(CommandOutput{.exitCode = 0, .out = output}) : plan;
}

ActionPlan takeOver(const QByteArray &evidence, const PvePair &pair = survivor())
{
    return completed(guestPlanOf(VerbKind::TakeOverGuest, 102, with102On(pve2, pair)), evidence);
}
} // namespace

// Proxmox VE without a BMC: shutting a node down, and guests while one node is dead.
class TstDeadNode : public QObject
{
    Q_OBJECT
private slots:
    void shutdownEndsWhenTheNodeHasLeftAndIsUnreachable()
    {
        PvePair pair;
        pair.running[1].clear();
        pair.services = PvePair::service("vm:100", "pve1", "started");
        const ActionPlan plan = nodePlanOf(VerbKind::ShutDownNode, pve2, pair.snapshot());
        QCOMPARE(blockersOf(plan), QString());
        QCOMPARE(commandsOf(plan), QStringList{u"shutdown -h now"_s});
        QVERIFY(findingTextOf(plan, "power.manual").contains(u"power it on by hand"));
        const auto isVerified = [&plan](const ClusterSnapshot &now) {
            FakeShell shell(now);
            return plan.steps.front().verify(shell).has_value();
        };
        ClusterSnapshot onlySilent = pair.snapshot();
        onlySilent.machines[pve2].contact.state = ContactState::Lost;
        QVERIFY(!isVerified(onlySilent));
        pair.dead = pve2;
        ClusterSnapshot onlyLeft = pair.snapshot();
        onlyLeft.machines[pve2].contact.state = ContactState::Connected;
        QVERIFY(!isVerified(onlyLeft));
        QVERIFY(isVerified(pair.snapshot()));
    }

    void bannerOffersNoPowerOnWithoutBmc()
    {
        ClusterSnapshot now = with102On(pve2);
        now.machines[pve2].order = PowerRequest{.off = true, .at = PvePair::at(), .seen = true};
        const Problem incident = urgentProblem(now, PvePair::at()).value_or(Problem());
        QCOMPARE(incident.kind, ProblemKind::SwitchedOff);
        QCOMPARE(incident.remedy, Remedy::None);
        QVERIFY(logText(incident.nextStep).contains(u"has no BMC"));
        now.machines[pve2].bmcEndpoint.host = u"192.0.2.12"_s;
        const Problem withoutPassword = urgentProblem(now, PvePair::at()).value_or(Problem());
        QVERIFY(logText(withoutPassword.nextStep).contains(u"BMC password"));
    }

    void guestOfTheSurvivorStartsAndStops()
    {
        FakeShell shell(with102On(pve1));
        const ActionPlan start = guestPlanOf(VerbKind::StartGuest, 102, shell.snap);
        QCOMPARE(commandsOf(start), QStringList{u"qm start 102"_s});
        QVERIFY(runPlan(start, shell).done());
        const ActionPlan stop = guestPlanOf(VerbKind::ShutdownGuest, 102, shell.snap);
        QCOMPARE(findingTextOf(stop, "guest.unseen"), QString());
        QCOMPARE(commandsOf(stop), QStringList{u"qm shutdown 102"_s});
        QVERIFY(runPlan(stop, shell).done());
    }

    void failedHaGuestOfTheSurvivorIsRecovered()
    {
        PvePair pair = survivor();
        pair.services = PvePair::service("vm:100", "pve1", "error", "");
        pair.running[0].clear();
        ClusterSnapshot now = pair.snapshot();
        QCOMPARE(commandsOf(guestPlanOf(VerbKind::RecoverService, 100, now)).size(), 2);
        now.configuration.value().twoNode = true; // the lost node may have quorum too
        QCOMPARE(blockersOf(guestPlanOf(VerbKind::RecoverService, 100, now)), u"guest.unknown"_s);
    }

    void nothingStartsWithoutQuorum()
    {
        PvePair pair = survivor();
        pair.thirdVote = "A,NV,NMW";
        QVERIFY(guestPlanOf(VerbKind::StartGuest, 102, with102On(pve1, pair)).blocked());
        QCOMPARE(blockersOf(takeOver(fenced + replica, pair)), u"node.unsound"_s);
    }

    void guestOfTheDeadNodeRequiresATakeover()
    {
        const ActionPlan plan = guestPlanOf(VerbKind::StartGuest, 102, with102On(pve2));
        QVERIFY(plan.steps.empty());
        QVERIFY(blockersOf(plan).startsWith(u"guest.lost"));
    }

    void takeOverAfterFencingWarnsOfDataLoss()
    {
        const ActionPlan plan = takeOver(fenced + replica);
        QCOMPARE(commandsOf(plan), QStringList({moveFile, u"qm start 102"_s}));
        QCOMPARE(plan.needs, UserRole::Administrator);
        QCOMPARE(plan.confirmation.expected, u"102"_s);
        QVERIFY(findingTextOf(plan, "takeover.loss").contains(u"exist only on pve2"));
        QVERIFY(findingTextOf(plan, "takeover.age").contains(u"10 min"));
        FakeShell shell(with102On(pve2));
        shell.beforeCommand = [](FakeShell &self, const QString &line) {
            if (line == moveFile)
                self.snap = withGuest(self.snap, {102, pve1});
        };
        QVERIFY(runPlan(plan, shell).done());
    }

    void takeOverSendsNothingIfTheNodeReturns()
    {
        FakeShell shell(withGuest(PvePair().snapshot(), {102, pve2}));
        QVERIFY(!runPlan(takeOver(fenced + replica), shell).done());
        QCOMPARE(shell.sent, QStringList());
    }

    void aCleanShutdownProvesTheNodeIsOff()
    {
        PvePair pair = survivor();
        pair.lrm[1] = PvePair::lrmStatus("wait_for_agent_lock", "shutdown", 300);
        QCOMPARE(takeOver(replica, pair).confirmation.expected, u"102"_s);
    }

    void withoutProofTheUserMustConfirm()
    {
        const QString vouched = u"absolutely pve2"_s;
        QCOMPARE(takeOver(replica).confirmation.expected, vouched);
        const QByteArray returned = "ha node 'pve2': state changed from 'unknown' => 'online'\n";
        QCOMPARE(takeOver(fenced + returned + replica).confirmation.expected, vouched);
        PvePair idle = survivor(); // its lock is free, but no watchdog was armed
        idle.lrm[1] = PvePair::lrmStatus("wait_for_agent_lock", "active", 300);
        QCOMPARE(takeOver(fenced + replica, idle).confirmation.expected, vouched);
        ClusterSnapshot forced = with102On(pve2);
        forced.machines[pve1].corosync.value.value().votes.value().expected = 1;
        const ActionPlan plan = guestPlanOf(VerbKind::TakeOverGuest, 102, forced);
        QCOMPARE(completed(plan, fenced + replica).confirmation.expected, vouched);
    }

    void takeOverIsBlockedWhileTheGuestMayRun()
    {
        QCOMPARE(blockersOf(takeOver(fenced + replica + "ping 10.77.0.12\n")), u"dead.pings"_s);
        PvePair pair = survivor();
        pair.services = PvePair::service("vm:101", "pve2", "fence");
        QCOMPARE(blockersOf(takeOver(replica, pair)), u"dead.fencing"_s);
        pair.dead = {};
        QCOMPARE(blockersOf(takeOver(fenced + replica, pair)), u"dead.answers"_s);
    }

    void takeOverNeedsAReplicaAndNoUnfinishedTask()
    {
        QCOMPARE(blockersOf(takeOver(fenced)), u"takeover.disk"_s);
        const auto blockersWith = [](const QByteArray &setting) {
            PvePair pair = survivor();
            pair.storage += "nodes/pve2/qemu-server/102.conf:" + setting + '\n';
            return blockersOf(takeOver(fenced + replica, pair));
        };
        QCOMPARE(blockersWith("lock: rollback"), u"takeover.locked"_s);
        QCOMPARE(blockersWith("scsi1: shared:vm-102-disk-1"), QString());
    }

    void aGuestThatCannotStartOnlyMoves_data()
    {
        QTest::addColumn<QByteArray>("setting");
        QTest::addColumn<QByteArray>("obstacle");
        const auto row = [](const char *setting, const char *obstacle) {
            QTest::newRow(setting) << QByteArray(setting) << QByteArray(obstacle);
        };
        row("scsi1: fast:vm-102-disk-1", "takeover.disk");
        row("scsi1: /dev/sdb", "takeover.disk");
        row("hostpci0: 01:00.0", "takeover.devices");
        row("template: 1", "guest.template");
    }

    void aGuestThatCannotStartOnlyMoves()
    {
        QFETCH(const QByteArray, setting);
        QFETCH(const QByteArray, obstacle);
        PvePair pair = survivor();
        pair.storage += "nodes/pve2/qemu-server/102.conf:" + setting + '\n';
        const ActionPlan plan = takeOver(fenced + replica, pair);
        QCOMPARE(blockersOf(plan), QString());
        QVERIFY(!findingTextOf(plan, obstacle.constData()).isEmpty());
        QCOMPARE(commandsOf(plan).constLast(), moveFile);
        QCOMPARE(plan.confirmation.expected, u"102 without start"_s);
        QVERIFY(takeOver(fenced, pair).blocked()); // no replica at all
    }

    void takeOverRemovesTheLockOfABackup()
    {
        PvePair pair = survivor();
        pair.storage += "nodes/pve2/qemu-server/102.conf:lock: backup\n";
        QCOMPARE(commandsOf(takeOver(fenced + replica, pair)),
                 QStringList({moveFile, u"qm unlock 102"_s, u"qm start 102"_s}));
    }

    void truncatedEvidenceBlocks()
    {
        const ActionPlan plan = guestPlanOf(VerbKind::TakeOverGuest, 102, with102On(pve2));
        const CommandOutput cut{.exitCode = 0, .out = "now 1797810030\n" + fenced + replica};
        QCOMPARE(blockersOf(plan.query.value().complete(cut)), u"takeover.evidence"_s);
    }

    void haGuestLeftOnTheDeadNodeGoesThroughHa()
    {
        const auto planIn = [](VerbKind kind, const QByteArray &state) {
            PvePair pair = survivor();
            pair.services = PvePair::service("vm:102", "pve2", state, "");
            return completed(guestPlanOf(kind, 102, with102On(pve2, pair)), replica);
        };
        const ActionPlan recover = planIn(VerbKind::RecoverService, "error");
        QCOMPARE(commandsOf(recover),
                 QStringList({u"ha-manager set vm:102 --state disabled"_s,
                              u"ha-manager set vm:102 --state started"_s}));
        QVERIFY(!findingTextOf(recover, "takeover.loss").isEmpty());
        QCOMPARE(commandsOf(planIn(VerbKind::EnableService, "stopped")).size(), 1);
        QCOMPARE(blockersOf(planIn(VerbKind::EnableService, "freeze")), u"service.frozen"_s);
        QCOMPARE(blockersOf(planIn(VerbKind::TakeOverGuest, "error")), u"guest.managed"_s);
    }
};

BINOME_TEST(TstDeadNode)
#include "tst_deadnode.moc"
