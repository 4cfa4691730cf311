// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officeoperator.h"
#include "tests/testmain.h"
#include "tests/unit/pvetrio.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using Testing::blockersOf;

#define VERIFY_MENTIONS(text, part)                                                                \
    do {                                                                                           \
        const QString &whole(text);                                                                \
        QVERIFY2(whole.contains(QStringLiteral(part)), qPrintable(whole));                         \
    } while (false)

namespace
{
const QString firstTurn = u"node1 out, node1 upgrade, node1 reboot, node1 in"_s;
const QString secondTurn = u"node2 out, node2 upgrade, node2 reboot, node2 in"_s;
const QString wholeUpdate = firstTurn + u", "_s + secondTurn;

QString findingsOf(const ActionPlan &plan)
{
    return QString::fromUtf8(Testing::PvePair::planSummaryText(plan));
}

QString outageOf(const ActionPlan &plan)
{
    QStringList rows;
    for (const PlanTable &table : plan.tables) {
        for (const QList<Message> &row : table.rows) {
            if (table.id == u"outage")
                rows << listOf(row, logText);
        }
    }
    return rows.join(u'\n');
}

// The index of the step whose title begins with these words.
int stepOf(const ActionPlan &plan, QStringView title)
{
    const auto step = std::ranges::find_if(
        plan.steps, [title](const Step &one) { return logText(one.info.title).startsWith(title); });
    return int(step - plan.steps.cbegin());
}

Fault consoleClosedBefore(int step)
{
    return {.step = step, .kind = FaultKind::KilledConsole};
}

void setUpToDate(OfficeOperator &office, int node)
{
    office.cluster.office().state().node(node).packages = Office::Packages::Upgraded;
    office.cluster.office().host(node).machine().kernel = Office::newKernel;
}

void addHaRule(ClusterSnapshot &now, const PveHaRule &rule)
{
    for (Machine &node : now.machines) {
        if (node.pveHa.value)
            node.pveHa.value->rules << rule;
    }
}

const QList<ServiceName> bothVms{ServiceName(u"vm:100"_s), ServiceName(u"vm:103"_s)};
} // namespace

class TstOfficeUpdate : public QObject
{
    Q_OBJECT
private slots:
    void theNodesAreUpdatedOneAfterTheOtherDespiteLostConnections()
    {
        OfficeOperator office;
        const ActionPlan plan = office.plan();
        QVERIFY(office.changes.isEmpty());
        office.lostConnections = 3;
        QCOMPARE(office.run(plan), QString());
        QCOMPARE(office.history(), wholeUpdate);
        VERIFY_MENTIONS(findingsOf(office.plan()), "Both nodes are up to date");
    }

    void anUnmovableGuestIsShutDownWhileItsNodeIsUpdated()
    {
        OfficeOperator office({203});
        setUpToDate(office, 2);
        office.cluster.play(u"upgrade-fails node1"_s);
        VERIFY_MENTIONS(office.run(office.plan()), "upgrade of node1 failed");
        office.cluster.forgetFaults();
        QCOMPARE(office.run(office.plan()), QString());
        QCOMPARE(office.history(),
                 u"ct:203 stopped, node1 out, node1 upgrade, node1 upgrade, node1 reboot, "
                 "node1 in, ct:203 started"_s);
        QCOMPARE(office.cluster.state().hostOf(203), 1);
    }

    void guestsThatARuleKeepsApartAreNeverDownTogether()
    {
        OfficeOperator office;
        office.editSnapshot = [](ClusterSnapshot &now) {
            addHaRule(now, {u"dns"_s, PveRuleKind::Apart, bothVms, {}});
        };
        QCOMPARE(office.run(office.plan()), QString());
        QCOMPARE(office.changes.filter(u"vm:"_s).join(u", "_s),
                 u"vm:100 stopped, vm:100 started, vm:103 stopped, vm:103 started"_s);
    }

    void aThirdNodeCanProvideTheVote()
    {
        OfficeOperator office;
        office.editSnapshot = [](ClusterSnapshot &now) {
            now = Testing::QuorumNode().joinedTo(now);
            addHaRule(now,
                      {.name = u"pair"_s,
                       .services = bothVms,
                       .priorities = {{nodeName(1), 0}, {nodeName(2), 0}},
                       .strict = true});
        };
        QCOMPARE(office.run(office.plan()), QString());
        QCOMPARE(office.history(), wholeUpdate);
    }

    void aNodeThatIsUpToDateStaysInService()
    {
        OfficeOperator office;
        setUpToDate(office, 1);
        QCOMPARE(office.run(office.plan()), QString());
        QCOMPARE(office.history(), secondTurn);
    }

    void aRunningBackupIsNeverInterrupted()
    {
        OfficeOperator office;
        setUpToDate(office, 2);
        int pollsLeft = 10;
        office.editSnapshot = [&](ClusterSnapshot &now) {
            if (office.changes.endsWith(u"node1 upgrade"_s) && --pollsLeft == 0)
                office.changes << u"backup ends"_s;
            if (pollsLeft > 0)
                now.machines[nodeName(1)].pveTasks.value
                    = PveTasks{PveTask{.type = u"vzdump"_s, .state = PveTaskState::Running}};
        };
        const ActionPlan plan = office.plan();
        office.run(plan, consoleClosedBefore(stepOf(plan, u"Return node1")));
        QCOMPARE(office.history(), u"node1 out, node1 upgrade, backup ends, node1 reboot"_s);
    }

    void aReplicationInProgressDelaysTheDrainOfItsNode()
    {
        OfficeOperator office;
        const Lab::Time end = office.cluster.now() + std::chrono::seconds(40);
        office.editSnapshot = [&](ClusterSnapshot &now) {
            if (office.cluster.now() < end)
                now.machines[nodeName(1)].pveReplicationRuns.value.value().first().running = true;
            else if (office.changes.isEmpty())
                office.changes << u"replication ends"_s;
        };
        const ActionPlan plan = office.plan();
        office.run(plan, consoleClosedBefore(stepOf(plan, u"Upgrade")));
        QCOMPARE(office.history(), u"replication ends, node1 out"_s);
    }

    void theSecondNodeWaitsForFailover()
    {
        OfficeOperator office;
        const ActionPlan plan = office.plan();
        const Fault lostVote{.step = stepOf(plan, u"Drain node2"),
                             .events = u"power-cut quorum; wait 60"_s};
        VERIFY_MENTIONS(office.run(plan, lostVote), "Failover: ");
        QVERIFY2(office.history().startsWith(firstTurn), qPrintable(office.history()));
        QVERIFY2(!office.changes.contains(u"node2 out"), qPrintable(office.history()));
    }

    void packagesThatWereNotShownAreNotInstalled()
    {
        OfficeOperator office;
        const ActionPlan plan = office.plan();
        office.editSurvey = [](const NodeName &, QByteArray &survey) {
            survey.prepend("Inst corosync [3.1.9] (3.1.10 Proxmox:13 [amd64])\n");
        };
        VERIFY_MENTIONS(office.run(plan), "packages of node1 have changed");
        QCOMPARE(office.history(), u"node1 out"_s);
    }

    void maintenanceCanEndUntilTheUpgradeStarts()
    {
        OfficeOperator office;
        const auto stopAfterDrain = [&office] {
            const ActionPlan plan = office.plan();
            office.editSurvey = [](const NodeName &, QByteArray &survey) {
                survey.prepend("Inst libc6 [1] (2 Debian:13 [amd64])\n");
            };
            const QString result = office.run(plan);
            office.editSurvey = {};
            return result;
        };
        VERIFY_MENTIONS(stopAfterDrain(), "have changed");
        QCOMPARE(blockersOf(office.plan(VerbKind::EndMaintenance)), QString());
        office.cluster.play(u"upgrade-fails node1"_s);
        VERIFY_MENTIONS(office.run(office.plan()), "upgrade of node1 failed");
        QCOMPARE(blockersOf(office.plan(VerbKind::EndMaintenance)), u"job.unfinished"_s);
        VERIFY_MENTIONS(stopAfterDrain(), "have changed");
        QCOMPARE(blockersOf(office.plan(VerbKind::EndMaintenance)), u"job.unfinished"_s);
    }

    void aFailedUpgradeLeavesTheNodeDrainedAndResumes()
    {
        OfficeOperator office;
        office.cluster.play(u"upgrade-fails node1"_s);
        const QString error = office.run(office.plan());
        VERIFY_MENTIONS(error, "failed at package pve-manager");
        VERIFY_MENTIONS(error,
                        "node1 is in standby or maintenance; node2 is in service and runs 100");
        QCOMPARE(office.history(), u"node1 out, node1 upgrade"_s);
        QVERIFY(office.cluster.state().shared.manager.maintenanceRequests.contains(1));

        office.cluster.forgetFaults();
        office.changes.removeLast();
        const ActionPlan resumed = office.plan();
        QCOMPARE(outageOf(resumed),
                 u"103 mail, 2, none (live migration)\n100 dc, 1, none (live migration)"_s);
        QCOMPARE(office.run(resumed), QString());
        QCOMPARE(office.history(), wholeUpdate);
    }

    void aKernelWithoutZfsIsNotBooted()
    {
        OfficeOperator office;
        bool isLoaded = true;
        office.editSurvey = [&](const NodeName &, QByteArray &survey) {
            if (office.changes.contains(u"node1 upgrade"))
                survey.replace("module zfs 2.3.4-pve1\n", "");
            if (!isLoaded)
                survey.replace("loaded zfs 2.3.4-pve1\n", "");
        };
        VERIFY_MENTIONS(office.run(office.plan()), "-pve on node1 has no zfs module");
        isLoaded = false; // the update record still lists the module
        VERIFY_MENTIONS(office.run(office.plan()), "has no zfs module");
        QCOMPARE(office.history(), u"node1 out, node1 upgrade"_s);
    }

    void aNodeThatDoesNotComeBackStopsTheUpdate()
    {
        OfficeOperator office;
        office.cluster.watcherTick = [&office] {
            if (office.changes.endsWith(u"node1 reboot"_s)
                && !office.cluster.world().node(1).running())
                office.cluster.play(u"power-cut node1"_s);
        };
        VERIFY_MENTIONS(office.run(office.plan()), "node1 has not come back from its reboot");
        const ActionPlan meanwhile = office.plan();
        QVERIFY(meanwhile.blocked());
        VERIFY_MENTIONS(findingsOf(meanwhile),
                        "stopped while upgrading node1. Current state: node1 is unreachable");
        office.cluster.watcherTick = [] {};
        QCOMPARE(office.cluster.play(u"boot node1; wait 300"_s), QString());
        QCOMPARE(office.run(office.plan()), QString());
        QCOMPARE(office.history(), wholeUpdate);
    }

    // A resumed plan ends with the same steps, so each console gets one step further.
    void aConsoleClosedAfterAnyStepCanResume()
    {
        OfficeOperator office;
        for (int left = int(office.plan().steps.size()) - 1; left > 0; --left) {
            const ActionPlan plan = office.plan();
            QVERIFY2(!plan.blocked(), qPrintable(findingsOf(plan)));
            QCOMPARE(office.run(plan, consoleClosedBefore(int(plan.steps.size()) - left)),
                     u"not done: "_s);
        }
        QCOMPARE(office.run(office.plan()), QString());
        QCOMPARE(office.history(), wholeUpdate);
        QVERIFY(office.cluster.effectTest()({VerbKind::AbandonUpdate})); // no record is left
    }
};

BINOME_TEST(TstOfficeUpdate)
#include "tst_officeupdate.moc"
