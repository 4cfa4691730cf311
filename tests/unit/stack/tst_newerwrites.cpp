// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/newerwrites.h"

#include "core/action/node/restoreplan.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/monitor/clustermonitor.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/zfspair.h"

#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Guest 101 has failed over from pve1 to pve2, whose first replication found pve1 down.
ZfsPair pairAfterFailover()
{
    ZfsPair pair;
    pair.pve.copies = R"({"101":{"local/pve1":{"last_sync":0,"last_try":1797810000,)"
                      R"("fail_count":1,"error":"No route to host"}}})";
    return pair;
}

ClusterSnapshot withListedReplica(const ZfsPair &pair, const QByteArray &time = "1797809000")
{
    return withOutput(pair.snapshot(), pve2, "zfs-replicas",
                      "tank/guests/vm-101-disk-0@__replicate_101-0_" + time + "__\n");
}

Problem problemAfterFailover(const QString &id, const ClusterSnapshot &snapshot)
{
    const auto noAge = [](const EvidenceRef &) { return std::chrono::milliseconds(0); };
    const Problems problems = healthOf(snapshot, noAge).problems;
    const Problem *problem = firstWith(problems, &Problem::id, id);
    return problem ? *problem : Problem();
}

const QString newerWritesId = u"data.newerWrites:101"_s;
const QString pauseOfJob = u"or on pve2: pvesr disable 101-0"_s;
} // namespace

class TstNewerWrites : public QObject
{
    Q_OBJECT
private slots:
    void theProblemReplacesTheAdviceToReplicate()
    {
        const ClusterSnapshot now = withListedReplica(pairAfterFailover());
        QVERIFY(logText(problemAfterFailover(newerWritesId, now).consequence)
                    .contains(u"pve1 may hold newer writes"));
        const Problem failing = problemAfterFailover(u"replica.failing:101"_s, now);
        QCOMPARE(failing.explainedBy, newerWritesId);
        QVERIFY(logText(failing.nextStep).endsWith(pauseOfJob));
        QVERIFY(logText(problemAfterFailover(u"failover.guest:101"_s, now).consequence)
                    .contains(u"data from before the failover"));
    }

    void theIncidentOfTheLostNodeGivesTheCommand()
    {
        ZfsPair pair;
        pair.pve.dead = pve1;
        pair.pve.copies = "{}";
        pair.pve.storage.replace("target pve1", "target pve2"); // not reversed yet
        const auto shown = std::make_shared<const ClusterSnapshot>(withListedReplica(pair));
        QDateTime now = PvePair::at();
        ClusterMonitor monitor(
            shown, [&now] { return now; },
            [](const EvidenceRef &) { return std::optional(std::chrono::milliseconds(0)); });
        for (int step = 0; step < 4; ++step) {
            now = now.addSecs(5);
            monitor.update(shown, {});
        }
        const QList<IncidentRecord> records = monitor.incidents().records();
        const IncidentRecord *record
            = firstWith(records, &IncidentRecord::type, IncidentType::NodeFailure);
        QVERIFY(record && record->problems.contains(newerWritesId));
        QVERIFY(logText(record->nextStep).endsWith(pauseOfJob));
    }

    void aPausedJobKeepsTheWarning()
    {
        ZfsPair pair = pairAfterFailover();
        pair.pve.storage += "replication.cfg:\tdisable 1\n";
        const ClusterSnapshot now = withListedReplica(pair);
        QVERIFY(logText(problemAfterFailover(newerWritesId, now).nextStep)
                    .contains(u"node CLUSTER restore pve1"));
        QVERIFY(findingTextOf(guestPlanOf(VerbKind::Migrate, 101, now), "copy.loss")
                    .contains(u"101 would lose any writes that only pve1 received"));
    }

    void plansThatEraseTheWritesNeedATypedName()
    {
        const ClusterSnapshot now = withListedReplica(pairAfterFailover());
        for (const ActionPlan &plan :
             {guestPlanOf(VerbKind::Replicate, 101, now), guestPlanOf(VerbKind::Migrate, 101, now),
              guestPlanOf(VerbKind::Relocate, 101, now),
              guestPlanOf(VerbKind::ProtectGuest, 101, now),
              nodePlanOf(VerbKind::Maintenance, pve2, now),
              nodePlanOf(VerbKind::EmptyNode, pve2, now)}) {
            QVERIFY2(findingTextOf(plan, "data.newerWrites").endsWith(u"Restore redundancy first"),
                     qPrintable(logText(plan.title)));
            QVERIFY2(plan.confirmation.expected.endsWith(u"lose writes of 101 on pve1"),
                     qPrintable(logText(plan.title)));
        }
        QCOMPARE(findingTextOf(guestPlanOf(VerbKind::Migrate, 100, now), "data.newerWrites"),
                 QString());
    }

    void aReturnThatFailbackWouldOutrunNeedsATypedName()
    {
        ZfsPair pair = pairAfterFailover();
        pair.pve.dead = pve1;
        pair.pve.haRules = "node-affinity: home\n\tresources vm:101\n\tnodes pve1\n";
        const ActionPlan plan = nodePlanOf(VerbKind::ColdStart, pve1, withListedReplica(pair));
        QVERIFY(commandsOf(plan).value(0).contains(u"pvesr disable 101-0"));
        QVERIFY(plan.confirmation.expected.endsWith(u"lose writes of 101 on pve1"));
        QVERIFY(findingTextOf(plan, "data.failback").contains(u"back to pve1 (home)"));
    }

    void aRestorationWarnsOfAFailbackThatItCannotHold()
    {
        ZfsPair pair = pairAfterFailover();
        pair.pve.haRules = "node-affinity: home\n\tresources vm:101\n\tnodes pve1\n";
        const ActionPlan plan = nodePlanOf(VerbKind::RestoreNode, pve1, withListedReplica(pair));
        QVERIFY2(!plan.blocked(), qPrintable(logText(plan.findings.value(0).text)));
        QVERIFY(findingTextOf(plan, "data.failback").contains(u"back to pve1 (home)"));
    }

    void aRestorationKeepsFailbackFromErasingTheWrites()
    {
        ZfsPair pair = pairAfterFailover();
        pair.pve.haRules = "node-affinity: home\n\tresources vm:101\n\tnodes pve1\n";
        pair.pve.running[0].clear();
        pair.pve.serviceStates[0] = "stopped";
        const ActionPlan plan = nodePlanOf(VerbKind::RestoreNode, pve1, withListedReplica(pair));
        QVERIFY2(!plan.blocked(), qPrintable(logText(plan.findings.value(0).text)));
        QString text;
        for (const Step &step : plan.steps)
            text += step.info.preview + u' ';
        const QRegularExpression order(
            u"--failback 0.*maintenance enable pve1.*--delete failback.*zfs send.*maintenance disable"_s,
            QRegularExpression::DotMatchesEverythingOption);
        QVERIFY2(text.contains(order), qPrintable(text));
        QCOMPARE(findingTextOf(plan, "data.failback"), QString());
    }

    void aRestorationWaitsForAnUnfinishedReplacement()
    {
        ZfsPair pair = pairAfterFailover();
        pair.pve.running[0].clear();
        pair.pve.serviceStates[0] = "stopped";
        const Job join{.intent = {.kind = JobKind::Setup, .subject = u"replace-node"_s}};
        for (const ContactState contact : {ContactState::Connected, ContactState::Refused}) {
            ClusterSnapshot now = withListedReplica(pair);
            now.machines[pve1].contact.state = contact;
            now.machines[pve2].jobs.value = NodeJobs{.action = {}, .records = {join}};
            now.machines[pve2].jobs.error.reset();
            QCOMPARE(stageBeforeRestoration(nodePlanOf(VerbKind::RestoreNode, pve1, now)),
                     u"replace-node"_s);
        }
    }

    void aMigrationIsNotAFailover()
    {
        QVERIFY(newerWritesOf(withListedReplica(ZfsPair())).isEmpty());
        ClusterSnapshot withoutState = withListedReplica(pairAfterFailover());
        PveTask task;
        task.type = u"qmigrate"_s;
        task.guest = 101;
        task.state = PveTaskState::Succeeded;
        task.ended = PvePair::at();
        withoutState.machines[pve1].pveTasks.value = PveTasks{task};
        QVERIFY(newerWritesOf(withoutState).isEmpty());
        task.ended = task.ended.addDays(-1);
        withoutState.machines[pve1].pveTasks.value = PveTasks{task};
        QCOMPARE(newerWritesOf(withoutState).size(), 1);
    }

    void aNewJobIsNotAFailover()
    {
        QVERIFY(newerWritesOf(pairAfterFailover().snapshot()).isEmpty());
        QVERIFY(newerWritesOf(withListedReplica(pairAfterFailover(), "1797810000")).isEmpty());
    }
};

BINOME_TEST(TstNewerWrites)
#include "tst_newerwrites.moc"
