// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/expectedeffects.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentactions.h"
#include "core/incidents/incidentexchange.h"
#include "core/incidents/incidentfile.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/problem.h"
#include "core/model/health/problemlinks.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/replicationjob.h"
#include "core/stack/stacks.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/fencesample.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/migratesample.h"
#include "tests/unit/zfspair.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using Sample::TrackedCluster;
using Testing::ZfsPair;

namespace
{
ClusterSnapshot withPool(const QByteArray &pool, int node = 0)
{
    ZfsPair pair;
    pair.pools[node] = pool;
    return pair.snapshot();
}

Problem problemWithId(const TrackedCluster &cluster, const QString &id)
{
    const Problem *problem = firstWith(cluster.monitor.view().health.problems, &Problem::id, id);
    return problem ? *problem : Problem();
}

QStringList allProblemCodes()
{
    QStringList codes;
    for (const ProblemType &type : problemTypes())
        codes << QString::fromLatin1(type.code);
    return codes;
}
} // namespace

namespace
{
bool isEffectOfAction(const Verb &verb, Problem problem)
{
    const ClusterSnapshot healthy
        = verb.kind == VerbKind::Fence ? FenceSample::healthy() : Sample::haCluster();
    if (!problem.resource.isEmpty())
        problem.subject = problem.resource.text();
    return isAmongEffects(problem, expectedEffects(planVerb(verb, healthy), healthy));
}
} // namespace

class TstProblems : public QObject
{
    Q_OBJECT
private slots:
    void everyCodeIsInTheManual()
    {
        for (const QString &language : {u"en"_s, u"fr"_s}) {
            QFile page(Testing::source(u"docs/manual/%1/diagnosis.md"_s.arg(language)));
            QVERIFY(page.open(QIODevice::ReadOnly));
            const QString text = QString::fromUtf8(page.readAll());
            for (const QString &code : allProblemCodes())
                QVERIFY2(text.contains(u'`' + code + u'`'), qPrintable(language + u' ' + code));
        }
    }

    void aSuspendedPoolIsCriticalAtOnceAndStopsItsGuests()
    {
        TrackedCluster cluster(ZfsPair().snapshot());
        cluster.show(ZfsPair().snapshot(), 100);
        cluster.show(withPool("tank\tSUSPENDED\n", 1));
        QCOMPARE(cluster.messages.size(), 1);
        QCOMPARE(cluster.latest().severity, VerdictState::Bad);
        QCOMPARE(cluster.latest().guests, QStringList{u"101"_s});
        QCOMPARE(cluster.monitor.view().health.service.state, VerdictState::Bad);
        cluster.show(withPool("tank\tSUSPENDED\n", 1), 300);
        cluster.show(ZfsPair().snapshot(), 100);
        QCOMPARE(cluster.store().records().size(), 1);
        QVERIFY(cluster.latest().until.isValid());
    }

    void aWarningOpensAnIncidentAfterAMinute()
    {
        TrackedCluster cluster(ZfsPair().snapshot());
        cluster.show(ZfsPair().snapshot(), 100);
        cluster.show(withPool(ZfsPair::pool("DEGRADED")), 55);
        QCOMPARE(cluster.messages, QStringList());
        cluster.show(withPool(ZfsPair::pool("DEGRADED")), 10);
        QCOMPARE(cluster.latest().problems, QStringList{u"pool.degraded:tank@pve1"_s});
    }

    void theWarningDelayResumesOnlyAfterAQuickRestart()
    {
        const ClusterSnapshot degraded = withPool(ZfsPair::pool("DEGRADED"));
        for (const auto &[pause, incidents] : {std::pair(2, 1), {300, 0}}) {
            const QTemporaryDir folder;
            const QString file = folder.filePath(u"incidents.db"_s);
            {
                TrackedCluster before(degraded);
                QVERIFY(before.open(file));
                before.show(degraded, 50);
                QCOMPARE(before.messages, QStringList());
            }
            TrackedCluster after(degraded, 50 + pause);
            QVERIFY(after.open(file));
            after.show(degraded, 15);
            QCOMPARE(after.store().records().size(), incidents);
        }
    }

    void anOldProblemDoesNotHideANewOne()
    {
        ZfsPair pair;
        pair.pools[0] = ZfsPair::pool("DEGRADED");
        TrackedCluster cluster(pair.snapshot());
        cluster.show(pair.snapshot(), 100);
        pair.pools[1] = ZfsPair::pool("DEGRADED");
        cluster.show(pair.snapshot(), 100);
        QCOMPARE(cluster.store().records().size(), 2);
        QCOMPARE(cluster.latest().problems, QStringList{u"pool.degraded:tank@pve2"_s});
    }

    void anAcceptanceEndsTheIncidentUntilTheProblemGetsWorse()
    {
        const ClusterSnapshot degraded = withPool(ZfsPair::pool("DEGRADED"));
        TrackedCluster cluster(degraded);
        cluster.show(degraded, 100);
        const QString id = u"pool.degraded:tank@pve1"_s;
        cluster.store().mergeAcceptances({createAcceptance(problemWithId(cluster, id), u"root"_s,
                                                           u"disk ordered"_s, {}, Sample::at(100))
                                              .value()});
        cluster.show(degraded, 100);
        QVERIFY(cluster.latest().endedByAcceptance);
        QVERIFY(!cluster.monitor.leadingProblem());
        QCOMPARE(cluster.monitor.view().health.data.state, VerdictState::Warning);

        cluster.show(withPool("tank\tSUSPENDED\n"), 20);
        QVERIFY(!cluster.latest().until.isValid());
        cluster.show(degraded, 20);
        QVERIFY(!problemWithId(cluster, id).acceptance);
    }

    void anAcceptanceExpires()
    {
        const ClusterSnapshot degraded = withPool(ZfsPair::pool("DEGRADED"));
        TrackedCluster cluster(degraded);
        const Problem problem = problemWithId(cluster, u"pool.degraded:tank@pve1"_s);
        cluster.store().mergeAcceptances({createAcceptance(problem, u"root"_s, u"resilvering"_s,
                                                           std::chrono::seconds(300), Sample::at(0))
                                              .value()});
        cluster.show(degraded, 290);
        QCOMPARE(cluster.messages, QStringList());
        cluster.show(degraded, 80);
        QCOMPARE(cluster.messages.size(), 1);
    }

    void aReasonIsRequiredAndLimited()
    {
        QVERIFY(!createAcceptance({}, u"root"_s, u" "_s, {}, Sample::at(0)));
        QVERIFY(!createAcceptance({}, u"root"_s, QString(longestAcceptanceReason + 1, u'x'), {},
                                  Sample::at(0)));
    }

    void theWatcherReturnsTheNewestAcceptance()
    {
        const QTemporaryDir folder;
        IncidentFile file(folder.filePath(u"watcher.db"_s));
        const auto exchange = [&file](const QList<Acceptance> &acceptances) {
            const ExchangeRequest request
                = parseExchangeRequest(toJson(ExchangeRequest{.acceptances = acceptances})).value();
            return parseExchangeReply(toJson(answerExchange(file, request).value()))
                .value()
                .acceptances;
        };
        const Acceptance first = createAcceptance({.kind = ProblemKind::PoolDegraded}, u"root"_s,
                                                  u"known"_s, {}, Sample::at(0))
                                     .value();
        const Acceptance later = revokedAcceptance(first, Sample::at(5));
        exchange({first});
        QCOMPARE(exchange({}), QList{first});
        exchange({later});
        QCOMPARE(exchange({first}), QList{later});
    }

    void anOlderConsoleReceivesOnlyTheTypesThatItKnows()
    {
        const QTemporaryDir folder;
        IncidentFile file(folder.filePath(u"watcher.db"_s));
        IncidentRecord problem = IncidentSample::nodeFailure("new", 500, 600);
        problem.type = IncidentType::Problem;
        QVERIFY(
            file.write({{IncidentChange::Kind::Observe, IncidentSample::nodeFailure("old", 0, 100)},
                        {IncidentChange::Kind::Observe, problem}}));
        QCOMPARE(answerExchange(file, {}).value().records.size(), 1);
        QCOMPARE(answerExchange(file, {.acceptances = QList<Acceptance>()}).value().records.size(),
                 2);
    }

    void withheldIncidentsAreNotedAndSentAfterTheUpgradeOfTheConsole()
    {
        const QTemporaryDir folder;
        IncidentFile file(folder.filePath(u"watcher.db"_s));
        IncidentRecord problem = IncidentSample::nodeFailure("new", 500, 600);
        problem.type = IncidentType::Problem;
        QVERIFY(
            file.write({{IncidentChange::Kind::Observe, IncidentSample::nodeFailure("old", 0, 100)},
                        {IncidentChange::Kind::Observe, problem}}));
        ExchangeRequest request{.after = answerExchange(file, {}).value().cursor};
        QVERIFY(file.read().value().markers.contains(withheldIncidentsMarker()));
        QCOMPARE(answerExchange(file, request).value().records.size(), 0);
        request.acceptances = QList<Acceptance>();
        QCOMPARE(answerExchange(file, request).value().records.size(), 2);
    }

    void aFenceThatIsSeenBeforeTheNewMembershipIsTheSameIncident()
    {
        const ClusterSnapshot lost = Sample::withLostNode(1, 10);
        ClusterSnapshot early = Sample::withSilentNode(1, 10);
        early.machines[Sample::node(2)].fenceDomain = lost.machines[Sample::node(2)].fenceDomain;
        TrackedCluster cluster;
        cluster.show(Sample::proven(), 10);
        cluster.show(early, 2);
        cluster.show(lost, 20);
        QCOMPARE(cluster.store().records().size(), 1);
        QCOMPARE(cluster.latest().type, IncidentType::NodeFailure);
    }

    void aLostNodeHasANextStepEvenIfNoGuestIsDown()
    {
        ClusterSnapshot fenced = Sample::afterFailover(1, 10);
        fenced.machines[Sample::node(1)].bmc.clear(); // nothing proves that node1 is off
        TrackedCluster cluster;
        cluster.show(Sample::proven(), 10);
        cluster.show(fenced, 20);
        QCOMPARE(cluster.latest().type, IncidentType::NodeFailure);
        QCOMPARE(logText(cluster.latest().nextStep), u"Check the power and the network of node1"_s);
    }

    void aMissingFailoverWithAnotherCauseDoesNotHideABrokenFencePath()
    {
        const Problem path{.kind = ProblemKind::FencePathBroken, .subject = u"node1"_s};
        const Problem noFailover{.kind = ProblemKind::NoFailover,
                                 .unmet = {RequirementKind::Fencing}};
        Problems alone{noFailover, path};
        linkProblems(alone);
        QCOMPARE(alone.last().explainedBy, noFailover.id());

        Problems duringResync{{.kind = ProblemKind::Resync, .subject = u"r1"_s}, noFailover, path};
        linkProblems(duringResync);
        QCOMPARE(duringResync.last().explainedBy, QString());
    }

    void onlyTheLossOfTheTargetNodeIsAttributedToAFence()
    {
        const Verb fence{.kind = VerbKind::Fence, .node = Sample::node(1)};
        QVERIFY(isEffectOfAction(fence, {.kind = ProblemKind::NodeLost, .subject = u"node1"_s}));
        QVERIFY(!isEffectOfAction(fence, {.kind = ProblemKind::NodeLost, .subject = u"node2"_s}));
        QVERIFY(
            !isEffectOfAction(fence, {.kind = ProblemKind::FencingFails, .subject = u"node1"_s}));
        QVERIFY(!isEffectOfAction(fence, {.kind = ProblemKind::SplitBrain, .subject = u"r1"_s}));
    }

    void onlyProblemsOfItsResourceOrGuestAreAttributedToAnAction()
    {
        using enum ProblemKind;
        const ResourceName r1(u"r1"_s);
        const Verb disconnect{.kind = VerbKind::Disconnect, .resource = r1};
        QVERIFY(isEffectOfAction(disconnect, {.kind = Diverging, .resource = r1}));
        QVERIFY(isEffectOfAction(disconnect, {.kind = ReplicationInterrupted, .resource = r1}));
        QVERIFY(
            !isEffectOfAction(disconnect, {.kind = Diverging, .resource = ResourceName(u"r2"_s)}));
        QVERIFY(!isEffectOfAction(disconnect, {.kind = DiskLost, .resource = r1}));
        QVERIFY(!isEffectOfAction(disconnect, {.kind = SplitBrain, .resource = r1}));
        const Verb relocate{.kind = VerbKind::Relocate, .vmid = 100};
        QVERIFY(isEffectOfAction(relocate, {.kind = GuestDown, .guest = 100}));
        QVERIFY(!isEffectOfAction(relocate, {.kind = GuestDown, .guest = 101}));
        QVERIFY(!isEffectOfAction(relocate, {.kind = GuestFailed, .guest = 100}));
    }

    void aNodeLossRightAfterTheEndOfMaintenanceIsNotPlanned()
    {
        const auto done = [](VerbKind kind, int second) {
            JournalEntry action{.at = Sample::at(second),
                                .userRequest
                                = requestToJson({.kind = kind, .node = Sample::node(1)})};
            action.outcome = Outcome{.kind = OutcomeKind::Done};
            action.endedAt = Sample::at(second + 5);
            return action;
        };
        const IncidentCondition loss{.type = IncidentType::NodeFailure, .subject = u"node1"_s};
        QList<JournalEntry> actions{done(VerbKind::Maintenance, 0)};
        QVERIFY(findPlannedActionFor(actions, loss, Sample::at(30)));
        actions << done(VerbKind::EndMaintenance, 10);
        QVERIFY(findPlannedActionFor(actions, loss, Sample::at(8)));
        QVERIFY(!findPlannedActionFor(actions, loss, Sample::at(30)));
    }

    void aNodeLossDuringItsSetupFenceTestIsPlanned()
    {
        JournalEntry test{.at = Sample::at(0),
                          .title = message("Test fencing of %1", {u"node1"_s})};
        const auto lossOf = [](const QString &node) {
            return IncidentCondition{.type = IncidentType::NodeFailure, .subject = node};
        };
        QVERIFY(findPlannedActionFor({test}, lossOf(u"node1"_s), Sample::at(5)));
        QVERIFY(!findPlannedActionFor({test}, lossOf(u"node2"_s), Sample::at(5)));
        test.outcome = Outcome{.kind = OutcomeKind::Failed};
        test.endedAt = Sample::at(10);
        QVERIFY(!findPlannedActionFor({test}, lossOf(u"node1"_s), Sample::at(20)));
    }

    void aClusterStopIsIgnoredOnceTheClusterIsHealthyAgain()
    {
        JournalEntry stop{.at = Sample::at(0),
                          .userRequest
                          = requestToJson({.kind = VerbKind::StopBoth, .node = Sample::node(1)})};
        stop.outcome = Outcome{.kind = OutcomeKind::Done};
        stop.endedAt = Sample::at(20);
        const auto explainsIfHealthyAt = [&stop](const QDateTime &time) {
            return clusterStopIntent({stop}, time, Sample::at(60))
                == ClusterStop::Intent::Requested;
        };
        QVERIFY(explainsIfHealthyAt({}));
        QVERIFY(explainsIfHealthyAt(Sample::at(1)));
        QVERIFY(!explainsIfHealthyAt(Sample::at(50)));
    }

    void aDecisionReplacesTheStoredOneEvenIfThisClockIsBehind()
    {
        const Acceptance stored{.problem = u"pool.degraded"_s, .at = Sample::at(500)};
        const Acceptance decision{.problem = stored.problem, .at = Sample::at(0)};
        QVERIFY(withTimeAfterStoredDecision(decision, {stored}).at > stored.at);
        QCOMPARE(withTimeAfterStoredDecision(decision, {}), decision);
    }

    void aLostNodeWithManyGuestsIsOneIncident()
    {
        TrackedCluster cluster;
        cluster.show(Sample::withManyGuests(20), 10);
        cluster.show(Sample::withLostNode(1, 10, Sample::withManyGuests(20)), 200);
        QVERIFY2(cluster.store().records().size() == 1, qPrintable(cluster.messages.join(u'\n')));
        QCOMPARE(std::ranges::count_if(cluster.monitor.view().health.problems,
                                       [](const Problem &one) {
                                           return !one.isAdvice() && one.explainedBy.isEmpty();
                                       }),
                 1);
    }
};

BINOME_TEST(TstProblems)
#include "tst_problems.moc"
