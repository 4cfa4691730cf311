// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/powerfailure.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
ActionPlan wholeClusterPlan(VerbKind kind, const NodeName &first, const ClusterSnapshot &now)
{
    return planVerb({.kind = kind, .node = first}, now);
}

QStringList stepTitles(const ActionPlan &plan)
{
    QStringList titles;
    for (const Step &step : plan.steps)
        titles << logText(step.info.title);
    return titles;
}

ClusterSnapshot bothNodesOff()
{
    ClusterSnapshot now = PvePair().snapshot();
    for (const NodeName &node : {pve1, pve2}) {
        now.machines[node] = {};
        now.machines[node].name = node;
        now.machines[node].contact.state = ContactState::Lost;
    }
    return now;
}
} // namespace

class TstWholeCluster : public QObject
{
    Q_OBJECT
private slots:
    void proxmoxRestoresRequestedStatesOnlyAfterHaHasStopped()
    {
        const ActionPlan plan = wholeClusterPlan(VerbKind::StopBoth, pve2, PvePair().snapshot());
        QCOMPARE(stepTitles(plan),
                 (QStringList{u"Cancel any running backup on pve2"_s,
                              u"Cancel any running backup on pve1"_s,
                              u"Ask the HA manager to stop its guests"_s,
                              u"Wait until the HA guests have stopped"_s,
                              u"Check that no guest is running on either node"_s,
                              u"Stop pve-ha-lrm on pve2"_s, u"Stop pve-ha-lrm on pve1"_s,
                              u"Wait until the HA guests are frozen"_s,
                              u"Stop pve-ha-crm on pve2"_s, u"Stop pve-ha-crm on pve1"_s,
                              u"Restore the requested state of the HA guests"_s,
                              u"Shut down pve2 and wait until it stops responding"_s,
                              u"Shut down pve1 and wait until it stops responding"_s}));
        QVERIFY(plan.steps.at(2).info.preview.endsWith(u"vm:100 vm:101"));
        QCOMPARE(plan.impact().harm, Harm::Down);
    }

    void onBatteryNothingIsAwaitedUntilAllGuestsWereAskedToStop()
    {
        PvePair pair;
        pair.running[0] += "102\n";
        pair.running[1] += "103\n";
        const ActionPlan plan = planVerb(
            {.kind = VerbKind::StopBoth, .node = pve1, .onBattery = true}, pair.snapshot());
        QCOMPARE(stepTitles(plan).mid(2, 5),
                 (QStringList{u"Ask the guests of pve1 that are not under HA to shut down"_s,
                              u"Ask the guests of pve2 that are not under HA to shut down"_s,
                              u"Ask the HA manager to stop its guests"_s,
                              u"Wait until the HA guests have stopped"_s,
                              u"Check that no guest is running on either node"_s}));
    }

    void aDisarmedManagerBlocksTheStop()
    {
        PvePair pair;
        pair.disarmed = true;
        QVERIFY(wholeClusterPlan(VerbKind::StopBoth, pve1, pair.snapshot()).blocked());
    }

    void aSilentManagerBlocksTheStopWhileItsGuestsRun()
    {
        PvePair pair;
        pair.haIsOld = true;
        pair.moreHaLines = "ha/resources.cfg:vm: 101\n";
        const ActionPlan plan = wholeClusterPlan(VerbKind::StopBoth, pve1, pair.snapshot());
        QVERIFY(plan.blocked());
        QVERIFY(PvePair::planSummaryText(plan).contains("The HA manager is not active"));

        pair.running[1].clear(); // as after a stop that was interrupted
        QVERIFY(!wholeClusterPlan(VerbKind::StopBoth, pve1, pair.snapshot()).blocked());
    }

    void theLastNodeCanBeStoppedAlone()
    {
        PvePair pair;
        pair.dead = pve2;
        const ActionPlan plan = wholeClusterPlan(VerbKind::StopBoth, pve2, pair.snapshot());
        QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
        QCOMPARE(plan.touches, QList{pve1});
        QVERIFY(PvePair::planSummaryText(plan).contains(
            "pve2 is unreachable and will not be shut down"));
    }

    void aMemberWithoutSshBlocksTheStop()
    {
        ClusterSnapshot now = PvePair().snapshot();
        now.machines[pve2].contact.state = ContactState::Lost;
        const ActionPlan plan = wholeClusterPlan(VerbKind::StopBoth, pve1, now);
        QVERIFY(plan.blocked());
        QVERIFY(PvePair::planSummaryText(plan).contains("pve2 is a cluster member"));
    }

    void everyStepSuggestsAClusterStartAsRecovery()
    {
        for (const ClusterSnapshot &now :
             {PvePair().snapshot(), PacemakerPair::Outputs().snapshot()}) {
            const QList<NodeName> nodes = nodesOf(now);
            const ActionPlan plan = wholeClusterPlan(VerbKind::StopBoth, nodes.first(), now);
            QVERIFY(!plan.steps.empty());
            for (const Step &step : plan.steps)
                QCOMPARE(step.info.safeState.command,
                         u"binomectl cluster CLUSTER start "_s + nodes.last().text());
            for (const Step &step : withBatterySafeStates(plan).steps)
                QVERIFY(step.info.safeState.command.isEmpty() && !step.recover);
        }
    }

    void theStartUsesTheLastKnownClusterType()
    {
        const ActionPlan plan = wholeClusterPlan(VerbKind::ColdStart, pve2, bothNodesOff());
        QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
        QVERIFY(stepTitles(plan).contains(u"Restore the requested state of the HA guests"_s));
    }

    void thePeerIsNotPoweredOnBeforeANodeWithoutBmc()
    {
        ClusterSnapshot now = bothNodesOff();
        now.machines[pve1].bmc[Workstation()].value = BmcState{PowerState::Off};
        const ActionPlan plan = wholeClusterPlan(VerbKind::ColdStart, pve2, now);
        QCOMPARE(stepTitles(plan).value(0), u"Wait for pve2 to boot and respond"_s);
        QCOMPARE(plan.steps.at(1).info.preview, u"ipmi chassis power on"_s);
    }

    void shutdownTimersNeedOnlyOneReachableNode()
    {
        PvePair pair;
        pair.dead = pve2;
        pair.registered[0] = false; // no quorum either
        const ActionPlan plan = planShutdownTimers(pair.snapshot(), PowerDeadline(60s));
        QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
        QCOMPARE(plan.touches, QList{pve1});
        QVERIFY(planShutdownTimers(bothNodesOff(), PowerDeadline(60s)).blocked());
    }

    void powerFailurePlansAlwaysWarnOfAnOutage()
    {
        PvePair pair;
        const ActionPlan timers = planShutdownTimers(pair.snapshot(), PowerDeadline(60s));
        const ActionPlan shutdown
            = planImmediateShutdown(pair.snapshot(), {pve1, pve2}, PowerDeadline(60s));
        QCOMPARE(timers.impact().harm, Harm::Down);
        QCOMPARE(shutdown.impact().harm, Harm::Down);
        pair.running[0].clear();
        pair.dead = pve2;
        QVERIFY(shutdown.sameAs(
            planImmediateShutdown(pair.snapshot(), {pve1, pve2}, PowerDeadline(60s))));
    }

    void theStartAnnouncesNoRestartOfARunningNode()
    {
        PvePair pair;
        pair.dead = pve2;
        const ActionPlan plan = wholeClusterPlan(VerbKind::ColdStart, pve1, pair.snapshot());
        QCOMPARE(plan.changes.nodes.value(pve1), NodeChange::ServesAgain);
        QCOMPARE(plan.changes.nodes.value(pve2), NodeChange::Joins);
    }

    void passingTimeDoesNotChangeTheTimerPlan()
    {
        const ClusterSnapshot now = PvePair().snapshot();
        PowerDeadline later(60s);
        later.halt = later.off = QDeadlineTimer(10s);
        QVERIFY(planShutdownTimers(now, PowerDeadline(60s)).sameAs(planShutdownTimers(now, later)));
    }
};

BINOME_TEST(TstWholeCluster)
#include "tst_wholecluster.moc"
